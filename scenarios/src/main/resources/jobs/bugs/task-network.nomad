# A bridge network in a task, and none in its group.
job "task-network" {
  datacenters = ["dc1"]

  group "task-network" {
    task "task" {
      driver = "raw_exec"

      config {
        command = "sleep"
        args    = ["9999"]
      }

      resources {
        cpu    = 20
        memory = 32

        network {
          mode = "bridge"
        }
      }
    }
  }
}
