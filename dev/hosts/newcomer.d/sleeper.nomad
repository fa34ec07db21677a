# A job whose image is in no registry.
job "sleeper" {
  group "sleeper" {
    task "sleep" {
      driver = "docker"

      config {
        image = "ada/sleeper:1"
        init  = true
      }
    }

    restart {
      delay = "1s"
    }

    update {
      min_healthy_time = "1s"
    }
  }
}
