# More instances than clients, which may share them.
job "same-hosts" {
  datacenters = ["dc1"]

  group "same-hosts" {
    count = 4

    constraint {
      operator = "distinct_hosts"
      value    = "false"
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
