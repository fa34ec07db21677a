# expect 1 port "db" \{ to = 5432
# options: --against killed-task --layout single
# never static = |ports = |loopback|listens on no port|may not be to blame
# PostgreSQL listens on 5432, and its port leads to a dynamic one. So the check never passes.
job "orders" {
  datacenters = ["dc1"]

  group "db" {
    network {
      port "db" {}
    }

    service {
      name = "orders"
      port = "db"

      check {
        type     = "tcp"
        interval = "5s"
        timeout  = "2s"
      }
    }

    task "postgres" {
      driver = "docker"

      config {
        image = "nonet/test-postgres:1"
        ports = ["db"]
      }

      env {
        POSTGRES_PASSWORD = "only-for-tests"
      }
    }
  }
}
