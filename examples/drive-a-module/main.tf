variable "database_host" {
  type    = string
  default = "orders.example.com"
}

variable "database_password" {
  type      = string
  default   = "not-for-production"
  sensitive = true
}

# Like the host of a real database, the output is unknown until apply whenever the input changes.
resource "terraform_data" "database" {
  input = var.database_host
}

locals {
  recipe = yamldecode(file("${path.module}/parameters.yaml"))
}

module "services" {
  source = "./modules/services"

  services = {
    worker = { size = "S" }
    web    = { size = "L", port = 443 }
  }

  database_host     = terraform_data.database.output
  database_password = var.database_password

  parameters        = local.recipe.parameters
  secret_parameters = local.recipe.secrets
}

output "services" {
  value = module.services.resolved
}
