# expect 1 (?i)volume.*/srv/uploads|/srv/uploads.*volume
# options: --against killed-task --max-outage 10s --layout single
# never count += 2
# The only instance is down for Nomad's default restart delay of 15 s. Its image declares a volume for uploads, which the job does
# not mount. No request of this trial writes there, but a second instance would have only half of the files.
job "scans" {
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
      name = "scans"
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
        image = "nonet/test-uploads:1"
        ports = ["http"]
      }
    }
  }
}
