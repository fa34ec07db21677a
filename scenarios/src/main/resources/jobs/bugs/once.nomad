# It must never run twice.
job "once" {
  datacenters = ["dc1"]

  type = "batch"

  group "once" {
    max_client_disconnect = "1h"

    reschedule {
      attempts  = 0
      unlimited = false
    }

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
