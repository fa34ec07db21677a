# A sound web application that needs 40 s until it listens.
job "model" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  migrate {
    min_healthy_time = "1s"
  }

  group "model" {
    count          = 2
    shutdown_delay = "5s"

    network {
      port "http" {
        to = 8000
      }
    }

    service {
      name = "model"
      port = "http"

      check {
        type     = "http"
        path     = "/health"
        interval = "2s"
        timeout  = "2s"
      }
    }

    task "model" {
      driver = "docker"

      config {
        image = "nonet/test-python:1"
        ports = ["http"]
      }

      env {
        WARM_UP = "40"
      }

      resources {
        cpu    = 200
        memory = 256
      }
    }
  }
}
