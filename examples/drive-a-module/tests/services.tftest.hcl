run "create" {
  assert {
    condition     = output.settings.worker.replicas == 1
    error_message = "A small service must have one replica."
  }

  assert {
    condition     = output.settings.worker.port == 8080
    error_message = "A service without a port must use the default port."
  }

  assert {
    condition     = output.settings.web.databaseUrl == "postgres://web:not-for-production@orders.example.com"
    error_message = "The URL must contain the password."
  }

  assert {
    condition     = issensitive(module.services.settings.web.databaseUrl)
    error_message = "The URL must not appear in plans."
  }
}
