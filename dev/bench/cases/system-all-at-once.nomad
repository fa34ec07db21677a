# expect 1 max_parallel += 1
# options: --against rolling-update --layout three
# A system job without an update block is replaced on all clients at the same time, so nobody answers meanwhile.
job "edge" {
  datacenters = ["dc1"]
  type        = "system"

  group "edge" {
    shutdown_delay = "3s"

    network {
      port "http" {
        static = 8080
        to     = 80
      }
    }

    service {
      name = "edge"
      port = "http"

      check {
        type     = "http"
        path     = "/"
        interval = "1s"
        timeout  = "2s"
      }
    }

    task "nginx" {
      driver = "docker"

      config {
        image = "nonet/test-nginx:1"
        ports = ["http"]
      }
    }
  }
}
