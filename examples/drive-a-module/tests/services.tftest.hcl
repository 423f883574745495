run "create" {
  assert {
    condition     = output.services.worker.replicas == 1
    error_message = "A small service must have one replica."
  }

  assert {
    condition     = output.services.worker.port == 8080
    error_message = "A service without a port must use the default port."
  }
}

run "move_the_database" {
  command = plan

  variables {
    database_host = "orders-2.example.com"
  }

  assert {
    condition     = output.services.web.name == "shop-web"
    error_message = "The name must be known in the plan, or a new host replaces the service."
  }
}
