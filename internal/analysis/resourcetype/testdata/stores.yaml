# A valid manifest that uses the special cases of YAML.
namespace: Acme.Data
types:
  stores:
    description: |
      A store: with "quotes", # signs
      and - dashes.
    capabilities: [ManualResourceProvisioning]
    apiVersions:
      2025-12-31: { schema: { properties: { older: { default: 1 } } } }
      2026-01-01-preview: { schema: { properties: { preview: { default: 1 } } } }
      2026-01-01:
        schema:
          type: object
          properties:
            NO: { type: string, enum: [NO, on, off, y, n], default: on }
            n: { type: integer, default: 010 }
            "version": { type: string, "enum": ["8.0", '8.4'], default: "8.0", description: 'it''s: new' }
            day: { type: string, default: 2026-01-01 }
            large: { type: integer, default: 9007199254740993 }
            tenth: { type: number, default: 0.1, minimum: 0, x-other: [] }
            a.b: &text
              type: string
              default: text
              description: >-
                Folded,
                and long.
            alias: *text
            merged: { <<: *text, default: other }
            host: { type: string, readOnly: true }
            mb: { type: integer, enum: [512000, 1048576] }
          required: []
  others:
    defaultApiVersion: 2025-01-01
    apiVersions: { 2025-01-01: { schema: { properties: { first: { default: 1 } } } }, 2026-01-01: { schema: {} } }
