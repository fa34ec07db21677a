# A sound web service in a real image, for dev/bench/try.
job "web" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "5s"
    auto_revert      = true
  }

  group "web" {
    count          = 2
    shutdown_delay = "5s"

    network {
      port "http" { to = 8000 }
    }
    service {
      name = "web"
      port = "http"
      check {
        type     = "http"
        path     = "/health"
        interval = "5s"
        timeout  = "2s"
      }
    }
    task "web" {
      driver = "docker"
      config {
        image = "nonet/bench-web:1"
        ports = ["http"]
      }
      resources {
        cpu    = 200
        memory = 256
      }
    }
  }
}
