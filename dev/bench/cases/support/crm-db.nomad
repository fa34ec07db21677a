# The database of renamed-column.nomad.
job "crm-db" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "1s"
  }

  group "db" {
    network {
      port "sql" {
        static = 5432
      }
    }

    volume "data" {
      type   = "host"
      source = "crm"
    }

    service {
      name = "crm-db"
      port = "sql"

      check {
        type     = "tcp"
        interval = "1s"
        timeout  = "2s"
      }
    }

    task "postgres" {
      driver = "docker"

      config {
        image = "nonet/test-postgres:1"
        ports = ["sql"]
      }

      env {
        POSTGRES_PASSWORD = "not-a-secret"
      }

      volume_mount {
        volume      = "data"
        destination = "/var/lib/postgresql/data"
      }
    }
  }
}
