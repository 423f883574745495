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

variable "strict" {
  description = "Whether likely mistakes in the parameters are errors instead of warnings."
  type        = bool
  default     = false
}

variable "nonsensitive_parameters" {
  description = "The parameters that only look like secrets, such as imagePullSecret."
  type        = set(string)
  default     = []
}

locals {
  database = { host = var.database_host, password = var.database_password }
}

data "paramresolver_parameters" "service" {
  for_each = var.services

  context = {
    resource = {
      name        = each.key
      properties  = each.value
      connections = { database = { name = "database", properties = local.database } }
    }
  }

  parameters   = var.parameters
  strict       = var.strict
  strict_paths = true

  # The data source cannot tell which values are sensitive, so list whichever the caller has marked.
  # Look each one up by its key: the values of a for expression lose the mark of their collection.
  sensitive_parameters = [for k in keys(var.parameters) : k if issensitive(jsonencode(var.parameters[k]))]
  sensitive_paths = concat(
    [for k in keys(each.value) : "context.resource.properties.${k}" if issensitive(jsonencode(each.value[k]))],
    [for k in keys(local.database) : "context.resource.connections.database.properties.${k}" if issensitive(jsonencode(local.database[k]))],
  )

  nonsensitive_parameters = var.nonsensitive_parameters
}

# Like most cloud resources, this one is replaced if its name changes.
resource "terraform_data" "service" {
  for_each = var.services

  # While a new password is unknown, so is all of "resolved". Resolve the name without the database, so that it stays known.
  triggers_replace = provider::paramresolver::resolve(
    { resource = { name = each.key, properties = each.value } }, var.parameters.name, { strict_paths = true },
  )

  input = data.paramresolver_parameters.service[each.key].resolved
}

output "resolved" {
  value = { for name, service in data.paramresolver_parameters.service : name => service.resolved }
}

output "secrets" {
  value     = { for name, service in data.paramresolver_parameters.service : name => service.sensitive_resolved }
  sensitive = true
}
