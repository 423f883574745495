"Radius.Data/postgreSqlDatabases":
  "":
    "administratorLogin": "{{context.resource.properties.username}}"
    "administratorLoginPassword": "{{context.resource.properties.password}}"
    "authConfig":
      "activeDirectoryAuth": "Disabled"
      "passwordAuth": "Enabled"
    "availabilityZone": -1
    "enableTelemetry": false
    "highAvailability": "Disabled"
    "name": "psql-{{context.azure.resourceNameHash}}"
  "size = L":
    "skuName": "Standard_D4ds_v5"
    "storageSizeGB": 256
    "tier": "GeneralPurpose"
  "size = M":
    "skuName": "Standard_D4ds_v5"
    "storageSizeGB": 256
    "tier": "GeneralPurpose"
  "size = S":
    "skuName": "Standard_B2s"
    "storageSizeGB": 32
    "tier": "Burstable"
