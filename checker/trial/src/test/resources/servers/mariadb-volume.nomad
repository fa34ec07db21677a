# MariaDB on a host volume and a dynamic port. The user "shop" has rights in its own database only.
job "mariadb" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  migrate {
    min_healthy_time = "1s"
  }

  group "mariadb" {
    network {
      port "db" {
        to = 3306
      }
    }

    volume "mariadb" {
      type   = "host"
      source = "mariadb"
    }

    service {
      name = "mariadb"
      port = "db"

      check {
        type     = "tcp"
        interval = "2s"
        timeout  = "2s"
      }
    }

    task "mariadb" {
      driver       = "docker"
      kill_timeout = "30s"

      config {
        image = "nonet/test-mariadb:1"
        ports = ["db"]
      }

      env {
        MARIADB_ROOT_PASSWORD = "sea-lion-at-the-root"
        MARIADB_DATABASE      = "shop"
        MARIADB_USER          = "shop"
        MARIADB_PASSWORD      = "sea-lion-in-the-shop"
      }

      volume_mount {
        volume      = "mariadb"
        destination = "/var/lib/mysql"
      }

      resources {
        cpu    = 500
        memory = 512
      }
    }
  }
}
