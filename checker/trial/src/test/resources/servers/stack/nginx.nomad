# The shop's proxy. It reloads its configuration when the instances of "web" change.
job "nginx" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  migrate {
    min_healthy_time = "1s"
  }

  group "nginx" {
    count          = 2
    shutdown_delay = "5s"

    network {
      port "http" {
        static = 8080
      }
    }

    service {
      name = "nginx"
      port = "http"

      check {
        type     = "http"
        path     = "/health"
        interval = "2s"
        timeout  = "2s"
      }
    }

    task "nginx" {
      driver = "docker"

      config {
        image   = "nonet/test-nginx:1"
        ports   = ["http"]
        volumes = ["local/conf.d:/etc/nginx/conf.d"]
      }

      template {
        destination   = "local/conf.d/shop.conf"
        change_mode   = "signal"
        change_signal = "SIGHUP"

        data = <<-EOT
          upstream web {
            {{- range service "web" }}
            server {{ .Address }}:{{ .Port }};
            {{- else }}
            server 127.0.0.1:1 down;
            {{- end }}
          }

          server {
            listen 8080;

            location / {
              proxy_pass http://web;
            }
          }
        EOT
      }
    }
  }
}
