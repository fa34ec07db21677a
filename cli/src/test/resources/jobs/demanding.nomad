variable "dc" {}
variable "more" {}
variable "replicas" { type = number }
variable "limits" {
  type = object({ cpu = number, tags = list(string) })
  validation {
    condition     = var.limits.cpu > 5000
    error_message = "Too small."
  }
}
job "sink" {
  region      = "eu"
  datacenters = ["home", var.dc]
  node_pool   = "big"
  constraint {
    attribute = "${attr.os.name}"
    value     = "ubuntu"
  }
  group "web" {
    count = var.replicas
    constraint {
      attribute = "${attr.unique.hostname}"
      operator  = "regexp"
      value     = "^Web_[0-9]+$"
    }
    constraint {
      attribute = "${meta.disk.kind}"
      operator  = "set_contains"
      value     = "ssd,fast"
    }
    volume "data" {
      type            = "csi"
      source          = "nfs-data"
      access_mode     = "multi-node-multi-writer"
      attachment_mode = "file-system"
    }
    network {
      port "web-ui" {
        to           = 80
        host_network = "vpn"
      }
      port "tls" { static = 443 }
      port "rpc" {}
    }
    service {
      name = "web"
      port = "web-ui"
      check {
        type     = "http"
        path     = "/x"
        interval = "1s"
        timeout  = "1s"
      }
      check {
        name     = "tls"
        type     = "http"
        protocol = "https"
        port     = "tls"
        path     = "/x"
        interval = "1s"
        timeout  = "1s"
      }
      check {
        name     = "rpc"
        type     = "grpc"
        port     = "rpc"
        interval = "1s"
        timeout  = "1s"
      }
      check {
        name     = "script"
        type     = "script"
        task     = "app"
        command  = "pg_isready"
        interval = "1s"
        timeout  = "1s"
      }
    }
    task "init" {
      driver = "podman"
      lifecycle { hook = "prestart" }
      config { image = "busybox" }
    }
    task "app" {
      driver = "docker"
      user   = "postgres"
      config {
        image      = "registry.invalid/app:1"
        privileged = true
        ports      = ["web-ui", "tls", "rpc"]
        volumes    = ["/:/host:ro,rslave", "/srv/app:/app"]
        mount {
          type   = "bind"
          source = "/etc/app/app.conf"
          target = "/etc/app.conf"
        }
        logging { type = "journald" }
      }
      volume_mount {
        volume      = "data"
        destination = "/data"
      }
      artifact { source = "https://example.invalid/a.tgz" }
      template {
        destination = "local/env"
        env         = true
        data        = <<-EOT
          {{ key "app/env" }}
          ${var.more}
          {{ $line := key "app/line" | trimSpace }}{{ $line }}
          {{ range safeTree "app/tree" }}{{ .Key }}="{{ .Value }}"{{ end }}
          N={{ key "app/n" | parseInt | add 1 }}
          M={{ key (printf "app/%s" (env "NOMAD_JOB_NAME")) }}
          O={{ printf "app/%s" "o" | key }}
          {{ with nomadVar "nomad/jobs/sink" }}P={{ .password }}{{ end }}
        EOT
      }
      resources {
        cpu    = 9000
        memory = 40000
      }
    }
  }
  group "side" {
    constraint {
      attribute = "${node.unique.name}"
      value     = "pi-98"
    }
    network {
      mode = "bridge"
      port "http" { to = 8080 }
    }
    service {
      name = "side"
      port = "http"
      provider = "nomad"
      check {
        type     = "http"
        path     = "/"
        interval = "1s"
        timeout  = "1s"
      }
    }
    task "jar" {
      driver = "java"
      config { jar_path = "local/a.jar" }
    }
    task "worker" {
      driver = "raw_exec"
      config { command = "/opt/worker" }
    }
  }
}
