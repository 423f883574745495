terraform {
  required_providers {
    paramresolver = { source = "paramresolver/paramresolver" }
  }
}

locals {
  names = setunion(fileset(path.module, "*.bicep"), fileset(path.module, "types/*.yaml"))
  files = { for name in local.names : name => file("${path.module}/${name}") }
  sizes = yamlencode(provider::paramresolver::matrix(local.files))
}

output "to_fix" {
  value = provider::paramresolver::check(local.files)[*].formatted
}

output "sizes" {
  value = local.sizes
}

output "sizes_are_reviewed" {
  value = try(yamldecode(file("${path.module}/sizes.yaml")), null) == yamldecode(local.sizes)
}
