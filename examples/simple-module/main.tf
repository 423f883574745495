module "services" {
  source = "./modules/services"

  services = {
    worker = { size = "S" }
    web    = { size = "L" }
  }

  parameters = {
    name     = "shop-{{context.resource.name}}"
    replicas = "{{context.resource.properties.size == \"S\" ? 1 : 3}}"
  }
}

output "settings" {
  value = module.services.settings
}
