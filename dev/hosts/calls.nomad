# A service, and a caller of each driver on the node's own network. Only their control groups tell them apart. Each caller keeps the
# outcome of its last call in the file "outcome" of its allocation.
#
# An emulated host has little processor time left for the agents, so the calls are rare, and there are no processes that collect logs.
# Nomad also fails a Docker task whose collector takes a minute to start.
locals {
  script = <<-EOT
    while sleep 5; do
      if (: <>"/dev/tcp/$NODE/7000"); then outcome=answered; else outcome=refused; fi
      echo "$NOMAD_GROUP_NAME $outcome" >"$NOMAD_ALLOC_DIR/outcome"
    done
  EOT
}

job "calls" {
  datacenters = ["dc1"]

  reschedule {
    attempts  = 0
    unlimited = false
  }

  group "db" {
    network {
      port "db" { static = 7000 }
    }
    service {
      name = "db"
      port = "db"
    }
    task "listens" {
      driver = "raw_exec"
      config {
        command = "perl"
        args    = ["-MIO::Socket::INET", "-e", "$s = IO::Socket::INET->new(Listen => 99, LocalPort => 7000); while ($c = $s->accept) { 1 while <$c> }"]
      }
      logs { disabled = true }
      restart { attempts = 0 }
      resources {
        cpu    = 50
        memory = 64
      }
    }
  }

  group "docker" {
    task "calls" {
      driver = "docker"
      env { NODE = "${attr.unique.network.ip-address}" }
      config {
        image        = "shell:1"
        network_mode = "host"
        command      = "bash"
        args         = ["-c", local.script]
      }
      logs { disabled = true }
      restart { attempts = 0 }
      resources {
        cpu    = 50
        memory = 64
      }
    }
  }

  dynamic "group" {
    for_each = ["exec", "raw_exec"]
    labels   = [group.value]
    content {
      task "calls" {
        driver = group.value
        env { NODE = "${attr.unique.network.ip-address}" }
        config {
          command = "bash"
          args    = ["-c", local.script]
        }
        logs { disabled = true }
        restart { attempts = 0 }
        resources {
          cpu    = 50
          memory = 64
        }
      }
    }
  }
}
