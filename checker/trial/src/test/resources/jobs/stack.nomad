# "web" answers by a call to "db". A careful one gives that call up, tries once more, and then answers without it.
variable "name" { default = "stack" }
variable "part" {}
variable "careful" { default = true }
variable "driver" { default = "raw_exec" }
variable "mode" { default = "host" }
variable "provider" { default = "consul" }
variable "check" { default = "/health" }
variable "middleware" { default = "login@file" }

locals {
  lookup = var.provider == "consul" ? "service" : "nomadService"
  care   = "proxy_connect_timeout 400ms; proxy_read_timeout 400ms; proxy_next_upstream_tries 2; error_page 502 504 = /health;"
  groups = {
    db  = { upstream = "", answer = "return 200 db;", tags = [] }
    web = {
      upstream = "upstream db { server 127.0.0.1:1 down; {{ range ${local.lookup} `${var.name}-db` }}server {{ .Address }}:{{ .Port }} max_fails=0;{{ end }} }"
      answer   = "proxy_pass http://db; ${var.careful ? local.care : ""}"
      tags = [
        "traefik.enable=true",
        "traefik.http.routers.${var.name}.rule=Host(`${var.name}.example`)",
        "traefik.http.routers.${var.name}.entrypoints=websecure",
        "traefik.http.routers.${var.name}.tls.certresolver=le",
        "traefik.http.routers.${var.name}.middlewares=${var.middleware}",
        "traefik.http.middlewares.closed.basicauth.users=nobody:none",
        "urlprefix-${var.name}.example/shop strip=/shop",
      ]
    }
  }
}

job "stack" {
  id          = "${var.name}-${var.part}"
  name        = "${var.name}-${var.part}"
  datacenters = ["*"]

  dynamic "group" {
    for_each = { (var.part) = local.groups[var.part] }
    labels   = [group.key]

    content {
      count          = 2
      shutdown_delay = "3s"

      constraint {
        distinct_hosts = true
      }

      restart {
        delay = "2s"
      }

      update {
        min_healthy_time = "1s"
      }

      network {
        mode = var.mode
        port "http" {}
      }

      service {
        name     = "${var.name}-${group.key}"
        port     = "http"
        provider = var.provider
        tags     = group.value.tags

        check {
          type     = "http"
          path     = var.check
          interval = "1s"
          timeout  = "1s"
        }
      }

      task "nginx" {
        driver = var.driver

        dynamic "config" {
          for_each = var.driver == "docker" ? [1] : []

          content {
            image   = "nonet/sound:1"
            ports   = ["http"]
            command = "/usr/sbin/nginx"
            args    = ["-e", "stderr", "-p", "${NOMAD_SECRETS_DIR}", "-c", "nginx.conf"]
          }
        }

        dynamic "config" {
          for_each = var.driver == "docker" ? [] : [1]

          content {
            command = "/usr/sbin/nginx"
            args    = ["-e", "stderr", "-p", "${NOMAD_SECRETS_DIR}", "-c", "nginx.conf"]
          }
        }

        template {
          destination   = "secrets/nginx.conf"
          change_mode   = "signal"
          change_signal = "SIGHUP"
          splay         = "100ms"
          data          = <<-EOT
            daemon off; pid nginx.pid; events {}
            # {{ keyOrDefault "stack/level" "" }}
            http {
              access_log off;
              client_body_temp_path t; fastcgi_temp_path t; proxy_temp_path t; scgi_temp_path t; uwsgi_temp_path t;
              ${group.value.upstream}
              server {
                listen {{ env "NOMAD_PORT_http" }};
                location = /health { return 200 alone; }
                location / { ${group.value.answer} }
              }
            }
          EOT
        }

        resources {
          cpu    = 50
          memory = 64
        }
      }
    }
  }
}
