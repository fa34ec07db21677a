# A task that starts, runs for a second, and ends while other tasks are running.
job "visitor" {
  datacenters = ["dc1"]
  type        = "batch"

  group "raw_exec" {
    restart { attempts = 0 }
    reschedule { attempts = 0 }
    task "visits" {
      driver = "raw_exec"
      config {
        command = "sleep"
        args    = ["1"]
      }
      resources {
        cpu    = 50
        memory = 64
      }
    }
  }
}
