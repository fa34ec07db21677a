# RabbitMQ on a host volume, without a "hostname". Its node is named after the container, so each new container opens a new
# database beside the old ones.
job "rabbitmq" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  migrate {
    min_healthy_time = "1s"
  }

  group "rabbitmq" {
    network {
      port "amqp" {
        static = 5672
      }
    }

    volume "mq" {
      type   = "host"
      source = "mq"
    }

    service {
      name = "rabbitmq"
      port = "amqp"

      check {
        type     = "tcp"
        interval = "2s"
        timeout  = "2s"
      }
    }

    task "rabbitmq" {
      driver       = "docker"
      kill_timeout = "30s"

      config {
        image = "nonet/test-rabbitmq:1"
        ports = ["amqp"]
      }

      env {
        RABBITMQ_DEFAULT_USER = "shop"
        RABBITMQ_DEFAULT_PASS = "rabbit-in-the-shop"
      }

      volume_mount {
        volume      = "mq"
        destination = "/var/lib/rabbitmq"
      }

      resources {
        cpu    = 500
        memory = 512
      }
    }
  }
}
