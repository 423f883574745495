// The declarations that the expressions in table tests may refer to.

@description('''
It's several lines, and no } or ) counts here.
''')
@allowed([
  'eu' // the default :)
  'us'
])
param region string = 'eu'
@secure()
param password string
param optional string[]? // is it there?
param notOptional string // is it there?
param settings {
  zones: string[]
  *: { a: int? }
} = { zones: ['1', '2'] }
type size = 'S' | 'M'
type subnet = {
  cidr: string
}
type sizes = // of machines
  // the small ones
  | 'S' /* or */
  | 'M'
  // the others
  | 'L'
type account = resourceInput<
  'Microsoft.Storage/storageAccounts@2024-01-01'
>.properties
func prefixed(name string) string => 'x-${name}'
func twice(
  a string, // the first
  b { c: string }?
) string => // both
  '${a}${a}'
import { shared } from 'shared.bicep'
import * as other from 'other.bicep'
metadata owner = { name: 'team' }
resource store 'Acme.Data/stores@2025-01-01' existing = {
  name: 'store-${region}'
}
module network 'network.bicep' = { name: 'network' }
module more 'more.bicep' = /* only then */ if (region == 'eu') {
  name: 'more'
}
@batchSize(1)
resource many 'Acme.Data/stores@2025-01-01' = [for i in range(0, 2): if (i > 0) {
  name: 'many-${i}'
  resource inner 'parts' = {
    name: 'inner'
  }
}]
output id string = store.id

/* Variables. */
var five = 5
var object = {
  a: 1 // one
  /* b: 2 */
  'c-d': { e: [1, 2], f: {} }, g: null

  '${region}x': /* why */ true
}
var array = [
  'a', 'b'
  'c' // d
  []
]
var spreadLater = [{ a: 1, ...notOptional, b: 2 }, [1, ...notOptional]]
