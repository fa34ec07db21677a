# expect 1 task "quotes" \{ shutdown_delay
# options: --against rolling-update --layout single
# The program ends at once when it is stopped, and cuts off the answers that are under way. It needs a shutdown_delay.
# Its service is in the task, so that of the group would not help: Nomad waits for it before it removes this service.
job "quotes" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "1s"
  }

  group "api" {
    count = 2

    network {
      port "http" {
        to = 8000
      }
    }

    task "quotes" {
      driver = "docker"

      config {
        image = "nonet/test-python:1"
        ports = ["http"]
        args  = ["python3", "/local/quotes.py"]
      }

      service {
        name = "quotes"
        port = "http"

        check {
          type     = "http"
          path     = "/"
          interval = "1s"
          timeout  = "2s"
        }
      }

      template {
        destination = "local/quotes.py"
        data        = <<-EOT
          import http.server, os, signal, time

          class Quotes(http.server.BaseHTTPRequestHandler):
              def do_GET(self):
                  time.sleep(0.4)
                  self.send_response(200)
                  self.send_header("Content-Length", "0")
                  self.end_headers()

          class Server(http.server.ThreadingHTTPServer):
              request_queue_size = 128

          signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
          Server(("", 8000), Quotes).serve_forever()
        EOT
      }
    }
  }
}
