# Two services in the mesh. "front" takes plain requests, and passes them through the sidecars to "api", which listens only on loopback.
job "mesh" {
  datacenters = ["dc1"]

  dynamic "group" {
    for_each = {
      api   = { count = 2, listen = "127.0.0.1:", upstreams = [], answer = "return 200 'api {{ env `NOMAD_ALLOC_ID` }}';" }
      front = { count = 1, listen = "", upstreams = ["api"], answer = "proxy_pass http://127.0.0.1:9000; proxy_http_version 1.1;" }
    }
    labels = [group.key]

    content {
      count          = group.value.count
      shutdown_delay = "3s"

      # Longer than the 10 s between Consul's checks of a sidecar, so that it notices a dead one.
      restart {
        delay = "15s"
      }

      network {
        mode = "bridge"
        port "http" {}
      }

      service {
        name = group.key
        port = "http"

        connect {
          sidecar_service {
            proxy {
              dynamic "upstreams" {
                for_each = group.value.upstreams

                content {
                  destination_name = upstreams.value
                  local_bind_port  = 9000
                }
              }
            }
          }
        }
      }

      task "nginx" {
        driver = "raw_exec"

        config {
          command = "/usr/sbin/nginx"
          args    = ["-e", "stderr", "-c", "${NOMAD_TASK_DIR}/nginx.conf"]
        }

        template {
          destination = "local/nginx.conf"
          data        = <<-EOT
            daemon off;
            master_process off;
            pid {{ env "NOMAD_SECRETS_DIR" }}/nginx.pid;
            events {}
            http {
              access_log off;
              server {
                listen ${group.value.listen}{{ env "NOMAD_PORT_http" }};
                location / { ${group.value.answer} }
              }
            }
          EOT
        }

        resources {
          cpu    = 50
          memory = 128
        }
      }
    }
  }
}
