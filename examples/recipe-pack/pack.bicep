extension radius

@description('The region that everything is deployed to.')
param location string = 'northeurope'

resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = {
  name: 'shop'
  properties: {
    recipes: {
      'Radius.Data/postgreSqlDatabases': {
        kind: 'bicep'
        source: 'mcr.microsoft.com/bicep/avm/res/db-for-postgre-sql/flexible-server:0.15.2'
        parameters: {
          name: 'psql-{{context.azure.resourceNameHash}}'
          location: location
          administratorLogin: '{{context.resource.properties.username}}'
          administratorLoginPassword: '{{context.resource.properties.password}}'
          authConfig: { activeDirectoryAuth: 'Disabled', passwordAuth: 'Enabled' }
          databases: [
            { name: '{{context.resource.properties.database}}' }
          ]
          tier: '{{context.resource.properties.size == "S" ? "Burstable" : "GeneralPurpose"}}'
          skuName: '{{context.resource.properties.size == "S" ? "Standard_B2s" : context.resource.properties.size == "M" ? "Standard_D4ds_v5" : "Standard_D8ds_v5"}}'
          storageSizeGB: '{{context.resource.properties.size == "S" ? 32 : context.resource.properties.size == "M" ? 256 : 1024}}'
          highAvailability: '{{context.resource.properties.size == "S" ? "Disabled" : "ZoneRedundant"}}'
          availabilityZone: -1
          // Without this, Azure Verified Modules are reported to fail in Radius (its issues 11940 and 12280).
          enableTelemetry: false
        }
        outputs: {
          host: 'fqdn'
        }
      }
      'Radius.Data/redisCaches': {
        kind: 'bicep'
        source: 'mcr.microsoft.com/bicep/avm/res/cache/redis-enterprise:0.5.1'
        parameters: {
          name: 'redis-{{context.azure.resourceNameHash}}'
          location: location
          skuName: '{{context.resource.properties.size == "S" ? "Balanced_B0" : context.resource.properties.size == "M" ? "Balanced_B5" : "Balanced_B20"}}'
          highAvailability: '{{context.resource.properties.size == "S" ? "Disabled" : "Enabled"}}'
          tags: {
            team: 'shop'
            environment: '{{context.environment.name}}'
          }
          enableTelemetry: false
        }
        outputs: {
          host: 'hostName'
          port: 'port'
          secrets: {
            url: 'primaryConnectionString'
          }
        }
      }
    }
  }
}
