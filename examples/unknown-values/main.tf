terraform {
  required_providers {
    paramresolver = {
      source  = "paramresolver/paramresolver"
      version = "~> 0.1.0"
    }
  }
}

# Like the host of a real database, the output is unknown until apply.
resource "terraform_data" "database" {
  input = "orders.example.com"
}

locals {
  context = {
    resource = {
      name        = "web"
      connections = { database = { properties = { host = terraform_data.database.output } } }
    }
  }

  parameters = {
    name         = "shop-{{context.resource.name}}"
    databaseHost = "{{context.resource.connections.database.properties.host}}"
  }
}

output "service" {
  value = provider::paramresolver::resolve(local.context, local.parameters, { strict = true, strict_paths = true })
}
