# One task for each driver. It reads /dev/zero again and again, until the file "enough" appears in the folder of its allocation.
# Then it reads /dev/zero once more, and ends.
locals {
  script = <<-EOT
    reads() { head -c 4096 /dev/zero >/dev/null || exit 3; }
    until test -e "$NOMAD_ALLOC_DIR/enough"; do reads; sleep 0.2; done
    reads
  EOT
}

job "tasks" {
  datacenters = ["dc1"]
  type        = "batch"

  group "docker" {
    restart { attempts = 0 }
    reschedule { attempts = 0 }
    task "reads" {
      driver = "docker"
      config {
        image   = "shell:1"
        command = "bash"
        args    = ["-c", local.script]
      }
      resources {
        cpu    = 50
        memory = 64
      }
    }
  }

  group "exec" {
    restart { attempts = 0 }
    reschedule { attempts = 0 }
    task "reads" {
      driver = "exec"
      config {
        command = "bash"
        args    = ["-c", local.script]
      }
      resources {
        cpu    = 50
        memory = 64
      }
    }
  }

  group "raw_exec" {
    restart { attempts = 0 }
    reschedule { attempts = 0 }
    task "reads" {
      driver = "raw_exec"
      config {
        command = "bash"
        args    = ["-c", local.script]
      }
      resources {
        cpu    = 50
        memory = 64
      }
    }
  }
}
