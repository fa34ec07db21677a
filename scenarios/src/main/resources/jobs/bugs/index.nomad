# An update with a canary that also raises the count.
variable "count" { default = 3 }
variable "seconds" { default = "9999" }

job "index" {
  datacenters = ["dc1"]

  update {
    canary           = 1
    auto_promote     = true
    max_parallel     = 3
    min_healthy_time = "1s"
  }

  group "index" {
    count = var.count

    task "task" {
      driver = "raw_exec"

      config {
        command = "sleep"
        args    = [var.seconds]
      }

      resources {
        cpu    = 20
        memory = 32
      }
    }
  }
}
