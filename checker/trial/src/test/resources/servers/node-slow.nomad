# An API that exits at once when it is stopped. GET /export takes longer than the "shutdown_delay", so a stop cuts it off.
job "api" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  migrate {
    min_healthy_time = "1s"
  }

  group "api" {
    count          = 2
    shutdown_delay = "2s"

    network {
      port "http" {
        to = 3000
      }
    }

    service {
      name = "api"
      port = "http"

      check {
        type     = "http"
        path     = "/health"
        interval = "2s"
        timeout  = "2s"
      }
    }

    task "api" {
      driver = "docker"

      config {
        image = "nonet/test-node:1"
        ports = ["http"]
      }

      env {
        EXPORT_SECONDS = "5"
      }

      resources {
        cpu    = 200
        memory = 256
      }
    }
  }
}
