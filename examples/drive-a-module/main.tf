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

# In a root module, an output must be sensitive if any part of it is.
output "settings" {
  value     = module.services.settings
  sensitive = true
}
