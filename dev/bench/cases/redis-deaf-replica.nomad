# expect 1 stopped copying.*SIGHUP
# options: --against drained-client --max-outage 60s
# never count += 2|canary += 1
# The primary moves with its data, and the replica gets SIGHUP, which Redis ignores. So it serves old data, and passes its check. A later
# drain of the replica's own client heals that.
job "carts" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "3s"
  }
  constraint {
    operator = "distinct_hosts"
    value    = "true"
  }

  group "primary" {
    migrate {
      min_healthy_time = "2s"
    }

    ephemeral_disk {
      sticky  = true
      migrate = true
    }

    network {
      port "db" { to = 6379 }
    }

    service {
      name     = "carts-primary"
      port     = "db"
      provider = "nomad"
      check {
        type     = "tcp"
        interval = "2s"
        timeout  = "2s"
      }
    }

    task "redis" {
      driver = "docker"
      config {
        image   = "nonet/test-redis:1"
        ports   = ["db"]
        command = "redis-server"
        args    = ["--protected-mode", "no", "--dir", "/alloc/data", "--appendonly", "yes", "--appendfsync", "always", "--repl-diskless-sync-delay", "0"]
      }
      resources {
        cpu    = 100
        memory = 256
      }
    }
  }

  group "replica" {
    migrate {
      min_healthy_time = "2s"
    }

    ephemeral_disk {
      sticky  = true
      migrate = true
    }

    network {
      port "db" { to = 6379 }
    }

    service {
      name     = "carts-replica"
      port     = "db"
      provider = "nomad"
      check {
        type     = "tcp"
        interval = "2s"
        timeout  = "2s"
      }
    }

    task "wait-for-primary" {
      driver = "docker"
      lifecycle {
        hook = "prestart"
      }
      config {
        image   = "nonet/test-redis:1"
        command = "sh"
        args    = ["-c", "until grep -q : /local/primary; do sleep 1; done"]
      }
      template {
        destination = "local/primary"
        change_mode = "noop"
        data        = <<-EOT
          {{ range nomadService "carts-primary" }}{{ .Address }}:{{ .Port }}{{ end }}
        EOT
      }
    }

    task "redis" {
      driver = "docker"
      config {
        image   = "nonet/test-redis:1"
        ports   = ["db"]
        command = "redis-server"
        args    = ["/local/redis.conf"]
      }
      template {
        destination   = "local/redis.conf"
        change_mode   = "signal"
        change_signal = "SIGHUP"
        data          = <<-EOT
          protected-mode no
          dir /alloc/data
          appendonly yes
          {{ range nomadService "carts-primary" }}
          replicaof {{ .Address }} {{ .Port }}
          {{ else }}
          # Stay read-only while there is no primary.
          replicaof 127.0.0.1 1
          {{ end }}
        EOT
      }
      resources {
        cpu    = 100
        memory = 256
      }
    }
  }
}
