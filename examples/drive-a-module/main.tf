variable "database_password" {
  type      = string
  default   = "not-for-production"
  sensitive = true
}

module "services" {
  source = "./modules/services"

  services = {
    worker = { size = "S" }
    web    = { size = "L", port = 443 }
  }

  database_host     = "orders.example.com"
  database_password = var.database_password

  parameters = yamldecode(file("${path.module}/parameters.yaml"))
  strict     = true
}

output "services" {
  value = module.services.resolved
}

output "secrets" {
  value     = module.services.secrets
  sensitive = true
}
