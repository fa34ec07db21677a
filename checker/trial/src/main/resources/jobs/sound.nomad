# A web service that is made to survive disturbances. KnownGoodJob replaces the words that begin with an at sign.
job "@name" {
  datacenters = ["@datacenter"]
  type        = "@type"
  @pool

  update {
    max_parallel = 1
    @update
  }

  group "web" {
    @placement
    shutdown_delay = "4s"

    restart {
      attempts = @attempts
      delay    = "1s"
      mode     = "@restart"
    }

    network {
      mode = "@mode"
      port "http" {}
    }

    service {
      name     = "@name"
      port     = "http"
      provider = "@provider"
      @connect
      @watch

      check {
        type     = "http"
        path     = "/"
        interval = "1s"
        timeout  = "1s"
      }
    }

    task "nginx" {
      driver = "@driver"
      @vault
      @key
      @artifact

      config {
        @image
        command = "/usr/sbin/nginx"
        args    = ["-e", "stderr", "-c", "${NOMAD_TASK_DIR}/nginx.conf"]
      }

      # A single process, which writes only to the task's folder: it runs as any user, and in an image with nothing else.
      template {
        destination = "local/nginx.conf"
        data        = <<-EOT
          {{ $folder := env "NOMAD_TASK_DIR" }}
          daemon off;
          master_process off;
          # Otherwise root gives its folder to nobody, which needs a capability that a client may forbid.
          user root;
          pid {{ $folder }}/nginx.pid;
          error_log stderr notice;
          events {}
          http {
            access_log off;
            client_body_temp_path {{ $folder }}/temporary;
            fastcgi_temp_path {{ $folder }}/temporary;
            proxy_temp_path {{ $folder }}/temporary;
            scgi_temp_path {{ $folder }}/temporary;
            uwsgi_temp_path {{ $folder }}/temporary;
            server {
              listen {{ env "NOMAD_PORT_http" }};
              location / { return 200 "sound\n"; }
            }
          }
        EOT
      }

      resources {
        cpu    = 50
        memory = 128
      }
    }
  }
}
