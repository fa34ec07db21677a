# It is due every five seconds, and never ends.
job "no-overlap" {
  datacenters = ["dc1"]

  type = "batch"

  periodic {
    cron             = "*/5 * * * * * *"
    prohibit_overlap = true
  }

  group "no-overlap" {
    task "task" {
      driver = "raw_exec"

      config {
        command = "sleep"
        args    = ["9999"]
      }

      resources {
        cpu    = 20
        memory = 32
      }
    }
  }
}
