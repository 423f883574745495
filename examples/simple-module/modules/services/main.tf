terraform {
  required_providers {
    paramresolver = { source = "paramresolver/paramresolver" }
  }
}

variable "services" { type = map(object({ size = string })) }
variable "parameters" { type = any }

data "paramresolver_parameters" "service" {
  for_each = var.services

  context      = { resource = { name = each.key, properties = each.value } }
  parameters   = var.parameters
  strict_paths = true
}

output "settings" {
  value = { for name, service in data.paramresolver_parameters.service : name => service.resolved }
}
