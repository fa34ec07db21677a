# An API that would stop gracefully, but its start script does not pass the signal on. Nomad kills it after "kill_timeout".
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
    shutdown_delay = "5s"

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
        image   = "nonet/test-node:1"
        ports   = ["http"]
        command = "./start.sh"
      }

      env {
        GRACEFUL = "1"
      }

      resources {
        cpu    = 200
        memory = 256
      }
    }
  }
}
