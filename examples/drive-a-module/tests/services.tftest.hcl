run "create" {
  assert {
    condition     = output.services.worker.replicas == 1
    error_message = "A small service must have one replica."
  }

  assert {
    condition     = output.services.worker.port == 8080
    error_message = "A service without a port must use the default port."
  }

  assert {
    condition     = output.secrets.web.databaseUrl == "postgres://web:not-for-production@orders.example.com"
    error_message = "The URL must contain the password."
  }

  assert {
    condition     = !contains(keys(output.services.web), "databaseUrl")
    error_message = "The URL must not appear in plans."
  }
}
