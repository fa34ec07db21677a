# expect 1 runs a database or a broker
# options: --against rolling-update --layout single
# never count += 2|canary += 1
# An update takes the only instance away. It draws its numbers from a Redis beside it, which has no service and writes no file. A second
# instance or a canary would hand out each number twice.
job "tickets" {
  update {
    min_healthy_time = "1s"
  }

  group "api" {
    network {
      mode = "bridge"
      port "http" {
        to = 8000
      }
    }

    service {
      name = "tickets"
      port = "http"

      check {
        type     = "http"
        path     = "/"
        interval = "1s"
        timeout  = "5s"
      }
    }

    task "store" {
      driver = "docker"

      lifecycle {
        hook    = "prestart"
        sidecar = true
      }

      config {
        image   = "nonet/test-redis:1"
        args    = ["redis-server", "--bind", "127.0.0.1", "--save", ""]
        volumes = ["local:/data"]
      }
    }

    task "api" {
      driver      = "docker"
      kill_signal = "SIGINT"

      config {
        image = "nonet/test-python:1"
        args  = ["python3", "/local/tickets.py"]
      }

      template {
        destination = "local/tickets.py"
        data        = <<-EOT
          import http.server, socket

          class Handler(http.server.BaseHTTPRequestHandler):
              def do_GET(self):
                  with socket.create_connection(("127.0.0.1", 6379)) as store:
                      store.sendall(b"INCR ticket\r\n")
                      number = store.recv(99)[1:]
                  self.send_response(200)
                  self.end_headers()
                  self.wfile.write(number)

          http.server.ThreadingHTTPServer(("", 8000), Handler).serve_forever()
        EOT
      }
    }
  }
}
