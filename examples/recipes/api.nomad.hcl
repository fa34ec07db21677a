job "api" {
  group "api" {
    network {
      mode = "bridge"
    }

    service {
      name = "api"
      port = "80"

      connect {
        sidecar_service {}
      }
    }

    task "nginx" {
      driver = "docker"

      config {
        image = "nginx:stable"
      }
    }
  }
}
