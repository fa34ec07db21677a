# Answers with two secrets, of both versions of the key-value engine.
variable "parallel" { default = 1 }
variable "change_mode" { default = "signal" }

job "secretive" {
  datacenters = ["dc1"]

  vault {
    policies = ["shop"]
  }

  update {
    max_parallel     = var.parallel
    min_healthy_time = "1s"
  }

  group "web" {
    count          = 2
    shutdown_delay = "4s"

    constraint {
      distinct_hosts = true
    }

    migrate {
      min_healthy_time = "1s"
    }

    reschedule {
      delay          = "5s"
      delay_function = "constant"
      unlimited      = true
    }

    network {
      port "http" {}
    }

    service {
      name = "secretive"
      port = "http"

      check {
        type     = "http"
        path     = "/secrets"
        interval = "1s"
        timeout  = "1s"
      }
    }

    task "nginx" {
      driver = "raw_exec"

      config {
        command = "/bin/sh"
        args    = ["-c", "cat secrets/secrets; sleep 1; exec nginx -e stderr -p $PWD -c local/nginx.conf"]
      }

      template {
        destination   = "secrets/secrets"
        change_mode   = var.change_mode
        change_signal = "SIGUSR1"
        splay         = "1s"
        data          = <<-EOT
          {{ with secret "kv/data/shop/db" }}{{ .Data.data.password }}{{ end }}
          {{ (secret (printf "old/%s" (env "NOMAD_JOB_NAME"))).Data.token }}
        EOT
      }

      template {
        destination = "local/nginx.conf"
        data        = <<-EOT
          daemon off; master_process off; pid secrets/nginx.pid; events {}
          http { access_log off; server { listen {{ env "NOMAD_PORT_http" }}; root secrets; } }
        EOT
      }
    }
  }
}
