# A service of a group, in Consul.
job "ghost" {
  datacenters = ["dc1"]

  constraint {
    attribute = "${node.unique.name}"
    value     = "nomad-client-0"
  }

  group "ghost" {
    network {
      port "http" {}
    }

    service {
      name = "ghost"
      port = "http"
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
