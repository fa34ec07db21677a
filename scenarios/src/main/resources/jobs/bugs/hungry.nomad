# It takes eight times the memory that it may.
job "hungry" {
  datacenters = ["dc1"]

  type = "batch"

  group "hungry" {
    restart {
      attempts = 0
    }

    reschedule {
      attempts  = 0
      unlimited = false
    }

    task "task" {
      driver = "exec"

      config {
        command = "/usr/bin/perl"
        args    = ["-e", "push @all, 'x' x 1048576 for 1 .. 256; sleep 5"]
      }

      resources {
        cpu    = 20
        memory = 32
      }
    }
  }
}
