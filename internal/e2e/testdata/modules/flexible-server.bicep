// The inputs and outputs of mcr.microsoft.com/bicep/avm/res/db-for-postgre-sql/flexible-server:0.15.2.
param administratorLogin string?
param administratorLoginPassword string?
param administrators array?
param authConfig object?
param autoGrow 'Disabled' | 'Enabled'?
param availabilityZone -1 | 1 | 2 | 3
param backupRetentionDays int?
param configurations array?
param createMode 'Create' | 'Default' | 'GeoRestore' | 'PointInTimeRestore' | 'Replica' | 'Update'?
param customerManagedKey object?
param databases array?
param delegatedSubnetResourceId string?
param diagnosticSettings array?
param enableAdvancedThreatProtection bool?
param enableTelemetry bool?
param firewallRules array?
param geoRedundantBackup 'Disabled' | 'Enabled'?
param highAvailability 'Disabled' | 'SameZone' | 'ZoneRedundant'?
param highAvailabilityZone -1 | 1 | 2 | 3?
param location string?
param lock object?
param maintenanceWindow object?
param managedIdentities object?
param name string
param pointInTimeUTC string?
param privateDnsZoneArmResourceId string?
param privateEndpoints array?
param publicNetworkAccess 'Disabled' | 'Enabled'?
param replica object?
param replicationRole 'Primary' | 'AsyncReplica' | 'GeoAsyncReplica' | 'None'?
param roleAssignments array?
param serverThreatProtection 'Disabled' | 'Enabled'?
param skuName string
param sourceServerResourceId string?
param storageSizeGB 32 | 64 | 128 | 256 | 512 | 1024 | 2048 | 4096 | 8192 | 16384?
param tags object?
param tier 'GeneralPurpose' | 'Burstable' | 'MemoryOptimized'
param version '11' | '12' | '13' | '14' | '15' | '16' | '17' | '18'?
output fqdn string = ''
output location string = ''
output name string = ''
output privateEndpoints string = ''
output resourceGroupName string = ''
output resourceId string = ''
output systemAssignedMIPrincipalId string = ''
