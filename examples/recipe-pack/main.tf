# Checks the recipes of pack.bicep against the resource types in types/.
# To try your own pack, replace those files and the resource below.

terraform {
  required_version = ">= 1.7" # Terraform 1.8 or OpenTofu 1.7
  required_providers {
    paramresolver = {
      source  = "paramresolver/paramresolver"
      version = "~> 0.1.0"
    }
  }
}

locals {
  names = setunion(fileset(path.module, "*.bicep"), fileset(path.module, "types/*.yaml"))
  files = { for name in local.names : name => file("${path.module}/${name}") }

  # A developer adds a cache of size M to the application.
  type       = "Radius.Data/redisCaches"
  properties = { size = "M" }

  group = "/planes/radius/local/resourceGroups/shop/providers"
  context = provider::paramresolver::context({
    resource_id    = "${local.group}/${local.type}/carts"
    application_id = "${local.group}/Radius.Core/applications/shop"
    environment_id = "${local.group}/Radius.Core/environments/production"
    azure_scope    = "/subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/shop"
    properties     = local.properties
    resource_types = local.files
  })
}

# Outputs are printed in alphabetical order: the request comes first, and the findings come last.

output "developer_asks_for" {
  value = { (local.type) = local.properties }
}

output "module_gets" {
  value = try(provider::paramresolver::resolve(local.context, provider::paramresolver::recipes(local.files)[local.type].parameters), "see to_fix")
}

output "sizes" {
  value = yamlencode({
    for type, sizes in provider::paramresolver::matrix(local.files) :
    type => { for size, parameters in sizes : size => parameters if size != "" }
  })
}

output "to_fix" {
  value = provider::paramresolver::check(local.files)[*].formatted
}
