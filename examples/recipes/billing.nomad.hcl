job "billing" {
  group "billing" {
    task "worker" {
      driver = "exec"

      config {
        command = "/bin/sh"
        args    = ["-c", "test -n \"$PASSWORD\" && exec sleep infinity"]
      }

      vault {
        policies = ["billing"]
      }

      template {
        destination = "secrets/env"
        env         = true
        data        = "PASSWORD={{ with secret \"kv/data/billing\" }}{{ .Data.data.password }}{{ end }}"
      }
    }
  }
}
