terraform {
  required_providers {
    paramresolver = { source = "paramresolver/paramresolver" }
  }
}

variable "password" {
  type      = string
  default   = "not-for-production"
  ephemeral = true
}

ephemeral "paramresolver_parameters" "orders" {
  context = {
    resource = { name = "orders", properties = { password = var.password } }
  }

  parameters = {
    administratorLoginPassword = "{{context.resource.properties.password}}"
  }
}

# This command stands in for a database resource that accepts the password in a write-only argument.
resource "terraform_data" "orders" {
  provisioner "local-exec" {
    command     = "test -n \"$PGPASSWORD\""
    environment = { PGPASSWORD = ephemeral.paramresolver_parameters.orders.resolved.administratorLoginPassword }
  }
}
