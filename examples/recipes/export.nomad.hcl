job "export" {
  type = "batch"

  group "export" {
    restart {
      attempts = 0
    }

    reschedule {
      attempts = 0
    }

    task "export" {
      driver = "exec"

      config {
        command = "/bin/sh"
        args    = ["-c", "sleep 10; echo exported"]
      }
    }
  }
}
