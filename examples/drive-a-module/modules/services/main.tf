terraform {
  required_providers {
    paramresolver = {
      source  = "paramresolver/paramresolver"
      version = "~> 0.1"
    }
  }
}

variable "services" {
  type = map(object({
    size = string
    port = optional(number)
  }))
}

variable "database_host" {
  type = string
}

variable "database_password" {
  type      = string
  sensitive = true
}

variable "parameters" {
  type = any
}

variable "nonsensitive_parameters" {
  description = "The parameters that only look like secrets, such as imagePullSecret."
  type        = set(string)
  default     = []
}

data "paramresolver_parameters" "service" {
  for_each = var.services

  context = {
    resource = {
      name       = each.key
      properties = each.value
      connections = {
        database = { properties = { host = var.database_host, password = var.database_password } }
      }
    }
  }

  parameters      = var.parameters
  sensitive_paths = ["context.resource.connections.database.properties.password"]
  strict          = true
  strict_paths    = true

  nonsensitive_parameters = var.nonsensitive_parameters
}

# Like most cloud resources, this one is replaced if its name changes.
resource "terraform_data" "service" {
  for_each = var.services

  triggers_replace = data.paramresolver_parameters.service[each.key].resolved.name
  input            = data.paramresolver_parameters.service[each.key].resolved
}

output "resolved" {
  value = { for name, service in data.paramresolver_parameters.service : name => service.resolved }
}

output "secrets" {
  value     = { for name, service in data.paramresolver_parameters.service : name => service.sensitive_resolved }
  sensitive = true
}
