# expect 0 writes acknowledged, \d+ there\.
# options: --against rolling-update --max-outage 45s --layout single --verbose
# never (?i)data was lost|Change (volume|ephemeral_disk)
# The primary keeps its files in a host volume. The standby copies the primary whenever it starts, so it needs none.
job "accounts" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "1s"
  }

  group "primary" {
    network {
      port "sql" {
        static = 5432
      }
    }

    volume "data" {
      type   = "host"
      source = "accounts"
    }

    service {
      name = "accounts"
      port = "sql"

      check {
        name     = "accepts connections"
        type     = "script"
        task     = "postgres"
        command  = "bash"
        args     = ["-c", "pg_isready -h 127.0.0.1 || exit 2"]
        interval = "2s"
        timeout  = "3s"
      }
    }

    task "postgres" {
      driver = "docker"

      config {
        image = "nonet/test-postgres:1"
        ports = ["sql"]
        args  = ["-c", "hba_file=/local/hba.conf"]
      }

      env {
        POSTGRES_PASSWORD = "not-a-secret"
      }

      volume_mount {
        volume      = "data"
        destination = "/var/lib/postgresql/data"
      }

      template {
        destination = "local/hba.conf"
        data        = <<-EOT
          local all         all     trust
          host  all         all all scram-sha-256
          host  replication all all scram-sha-256
        EOT
      }
    }
  }

  group "standby" {
    network {
      port "sql" {
        to = 5432
      }
    }

    service {
      name = "accounts-standby"
      port = "sql"

      check {
        name     = "accepts connections"
        type     = "script"
        task     = "postgres"
        command  = "bash"
        args     = ["-c", "pg_isready -h 127.0.0.1 || exit 2"]
        interval = "2s"
        timeout  = "3s"
      }
    }

    task "postgres" {
      driver = "docker"

      config {
        image = "nonet/test-postgres:1"
        ports = ["sql"]
        args  = ["bash", "/local/standby.sh"]
      }

      env {
        POSTGRES_PASSWORD = "not-a-secret"
      }

      template {
        destination = "local/standby.sh"
        data        = <<-EOT
          export PGPASSWORD=$POSTGRES_PASSWORD PGCONNECT_TIMEOUT=3
          until pg_basebackup -h accounts.service.consul -U postgres -D "$PGDATA" --checkpoint fast --no-sync --write-recovery-conf; do
            sleep 1
          done
          exec docker-entrypoint.sh postgres
        EOT
      }
    }
  }
}
