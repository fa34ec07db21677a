# Workers on a list in redis-cache.nomad. Each stop loses a message, which only a check of the lists shows.
job "worker" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  migrate {
    min_healthy_time = "1s"
  }

  group "worker" {
    count = 2

    task "worker" {
      driver = "docker"

      config {
        image   = "nonet/test-python:1"
        command = "python3"
        args    = ["worker.py"]
      }

      template {
        destination = "local/redis.env"
        env         = true

        data = <<-EOT
          {{ range service "redis-cache" }}
          REDIS_HOST={{ .Address }}
          REDIS_PORT={{ .Port }}
          {{ end }}
        EOT
      }
    }
  }
}
