# It makes a folder for its files at its start, and writes nothing. Its volume is mounted elsewhere.
job "files" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  group "web" {
    network {
      port "http" { to = 8000 }
    }

    volume "files" {
      type   = "host"
      source = "files"
    }

    service {
      name = "files"
      port = "http"
      check {
        type     = "http"
        path     = "/"
        interval = "1s"
        timeout  = "1s"
      }
    }

    task "web" {
      driver      = "docker"
      kill_signal = "SIGINT"
      config {
        image      = "nonet/test-python:1"
        entrypoint = ["sh", "-c", "mkdir -p /var/lib/files/public && exec python3 -m http.server -d /var/lib/files/public"]
        ports      = ["http"]
      }
      volume_mount {
        volume      = "files"
        destination = "/data"
      }
    }
  }
}
