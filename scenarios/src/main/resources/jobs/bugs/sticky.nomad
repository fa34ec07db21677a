# Its replacement takes over its disk, on the same client.
variable "version" { default = "1" }

job "sticky" {
  datacenters = ["dc1"]

  constraint {
    attribute = "${node.unique.name}"
    value     = "nomad-client-0"
  }

  group "sticky" {
    ephemeral_disk {
      sticky = true
    }

    task "task" {
      driver = "raw_exec"

      config {
        command = "bash"
        args    = ["-c", "echo version ${var.version}; exec sleep 9999"]
      }

      resources {
        cpu    = 20
        memory = 32
      }
    }
  }
}
