# expect 0 came back with its data
# options: --against drained-client --max-outage 30s --layout three --request 'votes POST /votes yes'
# never (?i)left behind|without its data
# The database is a file in alloc/data, which Nomad copies to the new client in a drain. The outage is accepted.
job "votes" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "1s"
  }

  migrate {
    min_healthy_time = "1s"
  }

  group "web" {
    ephemeral_disk {
      sticky  = true
      migrate = true
    }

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
          database = sqlite3.connect("/alloc/data/votes.db", isolation_level=None, check_same_thread=False)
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
