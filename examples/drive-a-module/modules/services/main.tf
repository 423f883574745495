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

variable "secret_parameters" {
  description = "The parameters that may read the password."
  type        = any
}

locals {
  resolved = {
    for name, service in var.services : name => provider::paramresolver::resolve({
      resource = {
        name        = name
        properties  = service
        connections = { database = { properties = { host = var.database_host } } }
      }
    }, var.parameters, { strict = true })
  }

  # One sensitive argument makes the whole result sensitive, so resolve secrets separately.
  secrets = {
    for name, service in var.services : name => provider::paramresolver::resolve({
      resource = {
        name        = name
        properties  = service
        connections = { database = { properties = { host = var.database_host, password = var.database_password } } }
      }
    }, var.secret_parameters, { strict = true })
  }
}

# Like most cloud resources, this one is replaced if its name changes.
resource "terraform_data" "service" {
  for_each = var.services

  triggers_replace = local.resolved[each.key].name
  input            = local.resolved[each.key]
}

# Keep secrets out of "input", because terraform_data copies it to "output", which plans show.
resource "terraform_data" "secret" {
  for_each = var.services

  triggers_replace = local.secrets[each.key]
}

output "resolved" {
  value = local.resolved
}
