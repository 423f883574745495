terraform {
  required_providers {
    paramresolver = {
      source = "paramresolver/paramresolver"
      # A minor release can add a warning, which strict turns into an error.
      version = "~> 0.1.0"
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

  contexts = { for name, service in var.services : name => {
    resource = {
      name        = name
      properties  = service
      connections = { database = { name = "database", properties = local.database } }
    }
  } }

  # Whether the caller has marked any part of each parameter as sensitive.
  is_sensitive = { for k in keys(var.parameters) : k => issensitive(jsonencode(var.parameters[k])) }
}

data "paramresolver_parameters" "service" {
  for_each = var.services

  context      = local.contexts[each.key]
  parameters   = var.parameters
  strict       = var.strict
  strict_paths = true

  # The data source cannot tell which values are sensitive, so list them.
  sensitive_parameters = [for k in keys(var.parameters) : k if local.is_sensitive[k]]
  sensitive_paths = concat(
    [for k in keys(each.value) : "context.resource.properties.${k}" if issensitive(jsonencode(each.value[k]))],
    [for k in keys(local.database) : "context.resource.connections.database.properties.${k}" if issensitive(jsonencode(local.database[k]))],
  )

  nonsensitive_parameters = var.nonsensitive_parameters
}

locals {
  # One object for each service, with every parameter. Only the secret ones are sensitive.
  settings = { for name, result in data.paramresolver_parameters.service : name => {
    for k in keys(var.parameters) : k => try(result.resolved[k], result.sensitive_resolved[k])
  } }

  # Nothing reads this value. It makes an invalid expression fail the plan, even if the data source waits until apply.
  # tflint-ignore: terraform_unused_declarations
  checked = [for context in local.contexts : provider::paramresolver::resolve(
    context,
    { for k in keys(var.parameters) : k => local.is_sensitive[k] ? null : var.parameters[k] },
    { strict = var.strict, strict_paths = true },
  )]
}

# These two resources stand in for a service and its configuration. Like most cloud resources, the service is replaced if its name changes.
resource "terraform_data" "service" {
  for_each = var.services

  # While a new password is unknown, so are all settings. Resolve the name without the database, so that it stays known.
  triggers_replace = provider::paramresolver::resolve(
    { resource = { name = each.key, properties = each.value } }, var.parameters.name, { strict_paths = true },
  )
}

resource "terraform_data" "configuration" {
  for_each = var.services

  # Never pass a secret to "input", which terraform_data copies to "output", where it is no longer sensitive.
  triggers_replace = local.settings[each.key]
}

output "settings" {
  value = local.settings
}
