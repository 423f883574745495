# Quote every expression: YAML reads an unquoted {{ as the start of a map.
name: 'shop-{{context.resource.name}}'
replicas: '{{context.resource.properties.size == "S" ? 1 : 3}}'
# An optional attribute that is not set is null, so it needs a default.
port: '{{context.resource.properties.port == null ? 8080 : context.resource.properties.port}}'
databaseHost: '{{context.resource.connections.database.properties.host}}'
databaseUrl: 'postgres://{{context.resource.name}}:{{context.resource.connections.database.properties.password}}@{{context.resource.connections.database.properties.host}}'
