extension radius

resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = {
  name: 'services'
  properties: {
    recipes: {
      'Acme.Cloud/services': {
        kind: 'terraform'
        source: 'git::https://github.com/acme/platform.git//modules/service'
        parameters: {
          name: 'shop-{{context.resource.name}}'
          replicas: '{{context.resource.properties.size == "S" ? 1 : 3}}'
          // Connections and sensitive properties are null on delete, so each needs a guard.
          database_host: '{{context.resource.connections.database.name == null ? "" : context.resource.connections.database.properties.host}}'
          api_token: '{{context.resource.properties.apiToken == null ? "" : context.resource.properties.apiToken}}'
        }
      }
    }
  }
}
