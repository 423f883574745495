# Test data contains deliberate mistakes.
exclude:
  - "**/testdata"
