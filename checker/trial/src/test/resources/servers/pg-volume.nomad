# PostgreSQL on a host volume: it keeps its data, but can run only where that volume is.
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

    volume "pgdata" {
      type   = "host"
      source = "pgdata"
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

      volume_mount {
        volume      = "pgdata"
        destination = "/var/lib/postgresql/data"
      }

      resources {
        cpu    = 500
        memory = 512
      }
    }
  }
}
