# An ingress gateway in front of the service "api", and a terminating one in front of a service without a sidecar.
job "gateways" {
  datacenters = ["dc1"]

  group "ingress" {
    network {
      mode = "bridge"
      port "in" { to = 8080 }
    }

    service {
      name = "entrance"
      port = "in"

      connect {
        gateway {
          ingress {
            listener {
              port     = 8080
              protocol = "http"

              service {
                name  = "api"
                hosts = ["api.example"]
              }
            }
          }
        }
      }
    }
  }

  group "terminating" {
    network {
      mode = "bridge"
    }

    service {
      name = "exit"

      connect {
        gateway {
          terminating {
            service {
              name = "nonet-sound-raw-exec"
            }
          }
        }
      }
    }
  }
}
