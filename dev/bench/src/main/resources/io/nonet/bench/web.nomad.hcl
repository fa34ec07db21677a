variable "release" {
  default = "1"
}

# A web service with two instances and a health check. It runs nginx, which is installed on Nonet's machines, so it
# needs no image.
job "shop" {
  datacenters = ["dc1"]

  meta {
    release = var.release
  }

  update {
    min_healthy_time = "1s"
  }

  # When a client is drained, move one instance at a time. Continue when the new instance has passed its check for 1 s.
  migrate {
    max_parallel     = 1
    health_check     = "checks"
    min_healthy_time = "1s"
    healthy_deadline = "20s"
  }

  group "shop" {
    count = 2

    # Deregister from Consul 2 s before the task gets its stop signal, so that clients that have just looked it up still
    # get an answer.
    shutdown_delay = "2s"

    spread {
      attribute = "${node.unique.name}"
    }

    network {
      port "http" {}
    }

    service {
      name = "shop"
      port = "http"

      check {
        type     = "http"
        path     = "/"
        interval = "1s"
        timeout  = "1s"
      }
    }

    task "nginx" {
      driver      = "raw_exec"
      kill_signal = "SIGQUIT"

      config {
        command = "nginx"
        args    = ["-c", "${NOMAD_TASK_DIR}/nginx.conf"]
      }

      template {
        destination = "local/nginx.conf"
        data        = <<-EOT
          daemon off;
          pid {{ env "NOMAD_TASK_DIR" }}/nginx.pid;
          error_log stderr;
          events {}
          http {
            access_log off;
            server {
              listen {{ env "NOMAD_ADDR_http" }};
              location / { return 200 "open\n"; }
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
