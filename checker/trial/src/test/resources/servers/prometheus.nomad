# Prometheus with a disk that follows it. That does not help: its storage is in the image's volume, not in /alloc/data.
job "prometheus" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  migrate {
    min_healthy_time = "1s"
  }

  group "monitoring" {
    network {
      port "ui" {
        to = 9090
      }
    }

    ephemeral_disk {
      sticky  = true
      migrate = true
    }

    service {
      name = "prometheus"
      port = "ui"

      check {
        type     = "http"
        path     = "/-/healthy"
        interval = "2s"
        timeout  = "2s"
      }
    }

    task "prometheus" {
      driver = "docker"

      config {
        image   = "nonet/test-prometheus:1"
        ports   = ["ui"]
        volumes = ["local/scrape.yml:/etc/prometheus/prometheus.yml"]
      }

      template {
        destination = "local/scrape.yml"
        change_mode = "noop"

        data = <<-EOT
          scrape_configs:
            - job_name: prometheus
              scrape_interval: 2s
              static_configs:
                - targets: ["127.0.0.1:9090"]
        EOT
      }
    }
  }
}
