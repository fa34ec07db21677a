# A job whose image is in a registry with a login.
job "private" {
  datacenters = ["dc1"]

  group "web" {
    count = 2

    network {
      mode = "bridge"
      port "http" { to = 8080 }
    }

    service {
      name = "private"
      port = "http"
      check {
        type     = "http"
        path     = "/"
        interval = "1s"
        timeout  = "1s"
      }
    }

    update { min_healthy_time = "1s" }
    restart { delay = "1s" }

    task "web" {
      driver       = "docker"
      kill_timeout = "1s"
      config {
        image      = "127.0.0.1:5001/shop/web:1"
        force_pull = true
      }
    }
  }
}
