# expect 1 told to stop.*/var/lib/visits/count
# options: --against killed-task --layout single
# never count += 2|canary += 1
# The only instance is down for Nomad's default restart delay of 15 s. It counts visits in its memory, and saves the number only
# when it is stopped. So nothing on its disk shows that it has state, but a second instance would count only half of the visits.
job "visits" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  group "web" {
    network {
      port "http" {
        to = 8000
      }
    }

    service {
      name = "visits"
      port = "http"

      check {
        type     = "http"
        path     = "/"
        interval = "1s"
        timeout  = "2s"
      }
    }

    task "web" {
      driver = "docker"

      config {
        image = "nonet/test-python:1"
        ports = ["http"]
        args  = ["python3", "/local/visits.py"]
      }

      template {
        destination = "local/visits.py"
        data        = <<-EOT
          import http.server, pathlib, signal, sys

          saved = pathlib.Path("/var/lib/visits/count")
          visits = int(saved.read_text()) if saved.exists() else 0

          class Handler(http.server.BaseHTTPRequestHandler):
              def do_GET(self):
                  global visits
                  visits += 1
                  self.send_response(200)
                  self.end_headers()

              do_POST = do_GET

          def stop(number, frame):
              saved.parent.mkdir(exist_ok=True)
              saved.write_text(str(visits))
              sys.exit()

          signal.signal(signal.SIGTERM, stop)
          http.server.ThreadingHTTPServer(("", 8000), Handler).serve_forever()
        EOT
      }
    }
  }
}
