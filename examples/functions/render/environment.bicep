extension radius

resource production 'Radius.Core/environments@2025-08-01-preview' = {
  name: 'production'
  properties: {
    recipePacks: [pack.id]
    providers: {
      azure: { subscriptionId: '00000000-0000-0000-0000-000000000000', resourceGroupName: 'shop' }
    }
  }
}

resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = {
  name: 'shop'
  properties: {
    recipes: {
      'Radius.Data/postgreSqlDatabases': {
        kind: 'bicep'
        source: 'mcr.microsoft.com/bicep/avm/res/db-for-postgre-sql/flexible-server:0.15.2'
        parameters: {
          name: 'psql-{{context.azure.resourceNameHash}}'
          administratorLogin: 'shop'
          administratorLoginPassword: '{{context.resource.properties.password}}'
          authConfig: { activeDirectoryAuth: 'Disabled', passwordAuth: 'Enabled' }
          tier: '{{context.resource.properties.size == "S" ? "Burstable" : "GeneralPurpose"}}'
          skuName: '{{context.resource.properties.size == "S" ? "Standard_B2s" : "Standard_D4ds_v5"}}'
          storageSizeGB: '{{context.resource.properties.size == "S" ? 32 : 256}}'
          highAvailability: 'Disabled'
          availabilityZone: -1
          enableTelemetry: false
        }
        outputs: { host: 'fqdn' }
      }
    }
  }
}
