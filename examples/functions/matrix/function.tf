terraform {
  required_providers {
    paramresolver = { source = "paramresolver/paramresolver" }
  }
}

locals {
  pack = <<-EOT
    resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = {
      name: 'shop'
      properties: {
        recipes: {
          'Radius.Data/redisCaches': {
            kind: 'bicep'
            source: 'mcr.microsoft.com/bicep/avm/res/cache/redis-enterprise:0.5.1'
            parameters: {
              name: 'redis-{{context.resource.name}}'
              skuName: '{{context.resource.properties.size == "S" ? "Balanced_B0" : "Balanced_B5"}}'
              enableTelemetry: false
            }
          }
        }
      }
    }
  EOT
  type = <<-EOT
    namespace: Radius.Data
    types:
      redisCaches:
        apiVersions:
          '2025-08-01-preview':
            schema:
              type: object
              properties:
                size: { type: string, enum: [S, M, L], default: S }
  EOT
}

output "sizes" {
  value = provider::paramresolver::matrix([local.pack, local.type])
}
