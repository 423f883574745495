terraform {
  required_providers {
    paramresolver = {
      source  = "paramresolver/paramresolver"
      version = "~> 0.1.0"
    }
  }
}

variable "password" {
  type      = string
  default   = "not-for-production"
  sensitive = true
}

data "paramresolver_parameters" "orders" {
  context = {
    resource = { name = "orders", properties = { password = var.password } }
  }

  parameters = {
    name                       = "psql-{{context.resource.name}}"
    administratorLoginPassword = "{{context.resource.properties.password}}"
    replicationPassword        = var.password
  }

  sensitive_paths      = ["context.resource.properties.password"]
  sensitive_parameters = ["replicationPassword"]
  strict               = true
}

output "resolved" {
  value = data.paramresolver_parameters.orders.resolved
}

output "sensitive_resolved" {
  value     = data.paramresolver_parameters.orders.sensitive_resolved
  sensitive = true
}
