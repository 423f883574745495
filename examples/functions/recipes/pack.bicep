extension radius

param location string = 'northeurope'

resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = {
  name: 'shop'
  properties: {
    recipes: {
      'Radius.Data/redisCaches': {
        kind: 'bicep'
        source: 'mcr.microsoft.com/bicep/avm/res/cache/redis-enterprise:0.5.1'
        parameters: {
          name: 'redis-{{context.resource.name}}'
          location: location
          skuName: 'Balanced_B0'
          enableTelemetry: false
        }
      }
    }
  }
}

resource production 'Radius.Core/environments@2025-08-01-preview' = {
  name: 'production'
  properties: {
    recipePacks: [pack.id]
    recipeParameters: {
      'Radius.Data/redisCaches': { skuName: 'Balanced_B5' }
    }
  }
}
