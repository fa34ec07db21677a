# expect 1 GET /shop.*template restarted
# options: --against changed-key --layout single
# never only TCP connections|was seen to render
# The flag does not exist at first, and setting it restarts both instances at once. Only the tag shows that they speak HTTP, and its
# path answers with 404.
job "front" {
  datacenters = ["dc1"]

  group "front" {
    count = 2

    network {
      port "http" {
        to = 80
      }
    }

    service {
      name = "front"
      port = "http"
      tags = ["urlprefix-/shop"]

      check {
        type     = "tcp"
        interval = "5s"
        timeout  = "2s"
      }
    }

    task "nginx" {
      driver = "docker"

      config {
        image = "nonet/test-nginx:1"
        ports = ["http"]
      }

      template {
        destination = "local/sale.html"
        data        = "{{ if keyExists \"front/sale\" }}Half price{{ else }}Welcome{{ end }}"
      }
    }
  }
}
