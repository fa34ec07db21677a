# A nightly script that runs once, and is done.
job "cleanup" {
  datacenters = ["dc1"]
  type        = "batch"

  periodic {
    cron             = "30 2 * * *"
    prohibit_overlap = true
  }

  group "cleanup" {
    task "cleanup" {
      driver = "docker"

      config {
        image   = "nonet/test-python:1"
        command = "python3"
        args    = ["cleanup.py"]
      }

      env {
        KEEP_DAYS = "14"
      }
    }
  }
}
