# The job as it runs in production. OrdersIT replaces its artifact with the jar of the build.
job "orders" {
  datacenters = ["dc1"]

  group "orders" {
    network {
      port "http" {}
    }

    service {
      name = "orders"
      port = "http"

      check {
        type     = "http"
        path     = "/orders"
        interval = "2s"
        timeout  = "2s"
      }
    }

    task "orders" {
      driver = "java"

      artifact {
        source = "https://repository.example/releases/orders-1.4.jar"
      }

      config {
        jar_path    = "local/orders-1.4.jar"
        jvm_options = ["-Xmx128m"]
        # Here Nomad registers the service.
        args = ["--server.port=${NOMAD_PORT_http}", "--spring.cloud.consul.enabled=false"]
      }

      resources {
        memory = 512
      }
    }
  }
}
