# expect 1 (?i)left behind.*/tmp/photos
# options: --against rolling-update --layout single --request 'photos POST /files picture'
# Each instance keeps its uploads under /tmp of its container, so an update throws all of them away. No request fails.
job "photos" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "1s"
  }

  group "web" {
    count          = 2
    shutdown_delay = "3s"

    network {
      port "http" {
        to = 8000
      }
    }

    service {
      name = "photos"
      port = "http"

      check {
        type     = "http"
        path     = "/health"
        interval = "1s"
        timeout  = "2s"
      }
    }

    task "web" {
      driver = "docker"

      config {
        image = "nonet/test-python:1"
        ports = ["http"]
        args  = ["gunicorn", "--workers", "1", "--pythonpath", "/local", "app:application"]
      }

      template {
        destination = "local/app.py"
        data        = <<-EOT
          import pathlib, uuid

          folder = pathlib.Path("/tmp/photos")
          folder.mkdir(exist_ok=True)

          def application(request, respond):
              method, path = request["REQUEST_METHOD"], request["PATH_INFO"]
              file = folder / (uuid.uuid4().hex if method == "POST" else path.split("/")[-1])
              status, body = "200 OK", b"ok"
              if method in ("POST", "PUT"):
                  file.write_bytes(request["wsgi.input"].read())
              elif path != "/health":
                  status, body = ("200 OK", file.read_bytes()) if file.is_file() else ("404 Not Found", b"")
              respond(status, [("Content-Length", str(len(body)))])
              return [body]
        EOT
      }
    }
  }
}
