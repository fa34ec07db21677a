# PostgreSQL without a volume: each new container starts with an empty database.
job "postgres" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  migrate {
    min_healthy_time = "1s"
  }

  group "postgres" {
    network {
      port "db" {
        static = 5432
      }
    }

    service {
      name = "postgres"
      port = "db"

      check {
        type     = "tcp"
        interval = "2s"
        timeout  = "2s"
      }
    }

    task "postgres" {
      driver       = "docker"
      kill_timeout = "30s"

      config {
        image = "nonet/test-postgres:1"
        ports = ["db"]
      }

      env {
        POSTGRES_PASSWORD = "elephant-in-the-shop"
      }

      resources {
        cpu    = 500
        memory = 512
      }
    }
  }
}
