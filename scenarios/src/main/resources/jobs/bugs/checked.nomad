# A web server with a service and a check of Nomad's own.
variable "path" { default = "/health" }
variable "by_attribute" { default = false }

job "checked" {
  datacenters = ["dc1"]

  group "checked" {
    network {
      port "http" {}
    }

    service {
      name     = "checked"
      provider = "nomad"
      port     = "http"
      address  = var.by_attribute ? "$${attr.unique.network.ip-address}" : ""

      check {
        type     = "http"
        path     = var.path
        interval = "1s"
        timeout  = "1s"
      }
    }

    task "task" {
      driver = "raw_exec"

      template {
        destination = "local/nginx.conf"
        data        = <<-EOT
          daemon off; pid {{ env "NOMAD_TASK_DIR" }}/pid; error_log stderr; events {}
          http {
            access_log off;
            server { listen {{ env "NOMAD_ADDR_http" }}; location = /health { return 200 ok; } location / { return 404; } }
          }
        EOT
      }

      config {
        command = "nginx"
        args    = ["-c", "${NOMAD_TASK_DIR}/nginx.conf"]
      }

      resources {
        cpu    = 20
        memory = 64
      }
    }
  }
}
