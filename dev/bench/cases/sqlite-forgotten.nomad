# expect 1 (?i)left behind.*votes\.db
# options: --against rolling-update --max-outage 30s --layout single --request 'votes POST /votes yes'
# The database is a file in the task's folder. The disk is not sticky, so the new instance starts with an empty one.
job "votes" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "1s"
  }

  group "web" {
    network {
      port "http" {
        to = 8000
      }
    }

    service {
      name = "votes"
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
          import sqlite3, threading

          lock = threading.Lock()
          database = sqlite3.connect("/local/votes.db", isolation_level=None, check_same_thread=False)
          database.executescript("PRAGMA journal_mode = WAL; CREATE TABLE IF NOT EXISTS votes (choice)")

          def application(request, respond):
              if request["REQUEST_METHOD"] == "POST":
                  with lock:
                      database.execute("INSERT INTO votes VALUES (?)", [request["wsgi.input"].read()])
              respond("200 OK", [("Content-Length", "2")])
              return [b"ok"]
        EOT
      }
    }
  }
}
