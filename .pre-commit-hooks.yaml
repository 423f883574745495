- id: paramresolver
  name: Check Radius recipe packs
  description: Finds mistakes in recipe packs, environments, applications and resource types.
  language: golang
  entry: terraform-provider-paramresolver check
  files: (?i)\.(bicep|bicepparam|json|tf|ya?ml)$
  # Types and packs belong together, so the whole repository is checked and not only what has changed.
  pass_filenames: false
  # Warnings are worth a look, too.
  verbose: true
