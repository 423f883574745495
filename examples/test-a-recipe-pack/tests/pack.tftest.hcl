run "nothing_to_fix" {
  command = plan

  assert {
    condition     = length(output.to_fix) == 0
    error_message = join("\n", output.to_fix)
  }
}

run "sizes_are_reviewed" {
  command = plan

  assert {
    # Fix findings first, so that incorrect parameters are not recorded in sizes.yaml.
    condition     = length(output.to_fix) > 0 || output.sizes_are_reviewed
    error_message = "The sizes have changed. Run: terraform apply -auto-approve && terraform output -raw sizes > sizes.yaml && git diff sizes.yaml"
  }
}
