namespace: Acme.Cloud
types:
  services:
    apiVersions:
      2025-08-01-preview:
        schema:
          type: object
          required: [environment]
          properties:
            environment: { type: string }
            application: { type: string }
            connections:
              type: object
              additionalProperties:
                type: object
                required: [source]
                properties:
                  source: { type: string }
            size: { type: string, enum: [S, M, L], default: S }
            apiToken: { type: string, x-radius-sensitive: true }
            url: { type: string, readOnly: true }
