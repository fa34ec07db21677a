# A web service with a defect that Nomad accepts without a warning. docs/tutorial.md finds and fixes it.
# It runs nginx, which is installed on Nonet's nodes, so it needs no image.
job "web" {
  datacenters = ["dc1"]

  group "web" {
    count          = 2
    shutdown_delay = "2s"

    update {
      max_parallel     = 2
      min_healthy_time = "2s"
    }

    migrate {
      min_healthy_time = "2s"
    }

    spread {
      attribute = "${node.unique.name}"
    }

    network {
      port "http" {}
    }

    service {
      name = "web"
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
              location / { return 200 "hello\n"; }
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
