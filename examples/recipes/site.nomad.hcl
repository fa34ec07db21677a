job "site" {
  group "site" {
    count = 2

    network {
      port "http" {}
    }

    service {
      name = "site"
      port = "http"

      check {
        type     = "http"
        path     = "/"
        interval = "5s"
        timeout  = "2s"
      }
    }

    task "nginx" {
      driver = "docker"

      config {
        image = "nginx:stable"
        ports = ["http"]
      }
    }
  }
}
