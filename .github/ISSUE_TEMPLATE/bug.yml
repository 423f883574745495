name: Bug
description: Report an incorrect result, a failure or an unclear message.
labels: [bug]
body:
  - type: textarea
    attributes:
      label: Configuration and recipe pack
      description: The smallest that show it, without secrets.
    validations:
      required: true
  - type: textarea
    attributes:
      label: What happens, and what you expected
      description: If Radius does something else, say in which release.
    validations:
      required: true
  - type: textarea
    attributes:
      label: Output of `terraform version` or `tofu version`
    validations:
      required: true
