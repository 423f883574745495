terraform {
  required_providers {
    paramresolver = {
      source = "paramresolver/paramresolver"
      # A minor release can add a warning, with which strict would fail a delete.
      version = "~> 0.1.0"
    }
  }
}

# Radius sets this variable, but only after terraform get, which in Terraform 1.15 fails without a default.
variable "context" {
  type    = any
  default = null
}

# Each of these receives an expression as a string, so none can be a number or a bool.
variable "name" {
  type = any
}

variable "replicas" {
  type = any
}

variable "database_host" {
  type = any
}

variable "api_token" {
  type = any
}

data "paramresolver_parameters" "this" {
  context = var.context

  parameters = {
    name          = var.name
    replicas      = var.replicas
    database_host = var.database_host
    api_token     = var.api_token
  }

  sensitive_paths      = ["context.resource.properties.apiToken"]
  sensitive_parameters = ["api_token"]
  strict               = true
}

locals {
  settings = data.paramresolver_parameters.this.resolved
  secrets  = data.paramresolver_parameters.this.sensitive_resolved
}

# These two resources stand in for a service and its secret.
resource "terraform_data" "service" {
  triggers_replace = local.settings.name
  input            = local.settings

  lifecycle {
    # Unlike the data source, a precondition does not fail a delete.
    precondition {
      condition     = local.settings.database_host != ""
      error_message = "The service needs a connection named \"database\"."
    }
  }
}

resource "terraform_data" "token" {
  triggers_replace = local.secrets.api_token
}

output "result" {
  value = { values = { url = "http://${local.settings.name}" } }
}
