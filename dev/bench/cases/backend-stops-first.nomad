# expect 1 stopped task app.*before task proxy
# options: --against rolling-update --request 'reports GET /report'
# The proxy has the service and a shutdown_delay, but the application behind it has none. So that ends at once, with the requests that are
# under way.
job "reports" {
  update {
    min_healthy_time = "2s"
  }

  group "web" {
    count = 2

    network {
      mode = "bridge"
      port "http" {
        to = 80
      }
    }

    task "proxy" {
      driver         = "docker"
      shutdown_delay = "4s"

      service {
        name = "reports"
        port = "http"

        check {
          type     = "http"
          path     = "/"
          interval = "1s"
          timeout  = "5s"
        }
      }

      config {
        image = "nonet/test-nginx:1"
        args  = ["nginx", "-c", "/local/nginx.conf"]
      }

      template {
        destination = "local/nginx.conf"
        data        = <<-EOT
          daemon off;
          events {}
          http {
            server {
              location / { proxy_pass http://127.0.0.1:8000; }
            }
          }
        EOT
      }
    }

    task "app" {
      driver      = "docker"
      kill_signal = "SIGINT"

      config {
        image = "nonet/test-python:1"
        args  = ["python3", "/local/app.py"]
      }

      template {
        destination = "local/app.py"
        data        = <<-EOT
          import http.server, time

          class Handler(http.server.BaseHTTPRequestHandler):
              def do_GET(self):
                  time.sleep(1 if self.path == "/report" else 0)
                  self.send_response(200)
                  self.end_headers()

          http.server.ThreadingHTTPServer(("", 8000), Handler).serve_forever()
        EOT
      }
    }
  }
}
