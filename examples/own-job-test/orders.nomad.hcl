# A service that is healthy only while it can talk to PostgreSQL at db.service.consul:5432. HAProxy stands in for your
# application: it is installed on Nonet's machines, so the job needs no image.
job "orders" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  group "orders" {
    network {
      port "http" {}
    }

    service {
      name = "orders"
      port = "http"

      check {
        type     = "http"
        path     = "/health"
        interval = "1s"
        timeout  = "1s"
      }
    }

    task "haproxy" {
      driver = "raw_exec"

      config {
        command = "haproxy"
        args    = ["-f", "${NOMAD_TASK_DIR}/haproxy.cfg"]
      }

      template {
        destination = "local/haproxy.cfg"
        data        = <<-EOT
          global
            maxconn 100
          defaults
            timeout connect 2s
            timeout client 10s
            timeout server 10s
          frontend orders
            mode http
            bind {{ env "NOMAD_ADDR_http" }}
            monitor-uri /health
            monitor fail if { nbsrv(db) eq 0 }
          backend db
            option pgsql-check user postgres
            server db db.service.consul:5432 check inter 1s fall 2 rise 1
        EOT
      }

      resources {
        cpu    = 50
        memory = 128
      }
    }
  }
}
