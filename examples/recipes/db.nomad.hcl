job "db" {
  group "db" {
    network {
      port "sql" { to = 5432 }
    }

    service {
      name = "db"
      port = "sql"

      check {
        type     = "tcp"
        interval = "5s"
        timeout  = "2s"
      }
    }

    task "postgres" {
      driver = "docker"

      config {
        image = "postgres:15"
        ports = ["sql"]
      }

      env {
        POSTGRES_PASSWORD = "only-for-tests"
      }
    }
  }
}
