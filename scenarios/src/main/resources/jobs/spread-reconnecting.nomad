# For Nomad before 1.8; later versions need spread-disconnect.nomad. Runs one task on each of three clients. The number
# of each task is in its command line, so the process list of a client shows which tasks run there.
job "spread-reconnecting" {
  datacenters = ["dc1"]

  group "sleepers" {
    count = 3

    # For this long, the tasks of a disconnected client count as unknown instead of lost.
    max_client_disconnect = "10m"

    # Newer versions of Nomad do not replace unknown tasks during a deployment. This turns deployments off.
    update {
      max_parallel = 0
    }

    # Some versions of Nomad wait this long before they replace unknown tasks.
    reschedule {
      delay          = "5s"
      delay_function = "constant"
      unlimited      = true
    }

    spread {
      attribute = "${node.unique.name}"
    }

    task "sleeper" {
      driver = "raw_exec"

      config {
        command = "sleep"
        args    = ["86421", "${NOMAD_ALLOC_INDEX}"]
      }

      resources {
        cpu    = 50
        memory = 128
      }
    }
  }
}
