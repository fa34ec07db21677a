# A web application with a secret from Vault. When that changes, both instances restart at nearly the same time.
job "billing" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  migrate {
    min_healthy_time = "1s"
  }

  group "billing" {
    count          = 2
    shutdown_delay = "5s"

    network {
      port "http" {
        to = 8000
      }
    }

    service {
      name = "billing"
      port = "http"

      check {
        type     = "http"
        path     = "/health"
        interval = "2s"
        timeout  = "2s"
      }
    }

    task "billing" {
      driver = "docker"

      config {
        image = "nonet/test-python:1"
        ports = ["http"]
      }

      vault {
        policies = ["billing"]
      }

      template {
        destination = "secrets/billing.env"
        env         = true

        data = <<-EOT
          {{ with secret "kv/data/billing" }}
          PAYMENT_KEY={{ .Data.data.payment_key }}
          {{ end }}
        EOT
      }

      resources {
        cpu    = 200
        memory = 256
      }
    }
  }
}
