# expect 1 (?i)old (version|instances?)[^.]*(prestart|migrate)|(prestart|migrate)[^.]*old (version|instances?)
# options: support/crm-db.nomad --from support/crm-old.nomad --against release --request 'crm GET /contacts' --layout single
# The prestart task of this version renames a column that the old version still reads. The old instance answers 500 from then on,
# until it is replaced. No line of the job helps: the change needs two releases.
job "crm" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "3s"
  }

  group "web" {
    count          = 2
    shutdown_delay = "3s"

    network {
      port "http" {
        to = 8000
      }
    }

    service {
      name = "crm"
      port = "http"

      check {
        type     = "http"
        path     = "/health"
        interval = "1s"
        timeout  = "2s"
      }
    }

    task "migrate" {
      driver = "docker"

      config {
        image = "nonet/test-postgres:1"
        args  = ["bash", "-c", "until psql -v ON_ERROR_STOP=1 -f /local/schema.sql; do sleep 1; done"]
      }

      lifecycle {
        hook = "prestart"
      }

      env {
        PGHOST            = "crm-db.service.consul"
        PGUSER            = "postgres"
        PGPASSWORD        = "not-a-secret"
        PGCONNECT_TIMEOUT = "2"
      }

      template {
        destination = "local/schema.sql"
        data        = <<-EOT
          CREATE TABLE IF NOT EXISTS contacts (mobile text);
          SELECT 'ALTER TABLE contacts RENAME phone TO mobile' FROM information_schema.columns
            WHERE table_name = 'contacts' AND column_name = 'phone' \gexec
        EOT
      }
    }

    task "web" {
      driver = "docker"

      config {
        image = "nonet/test-python:1"
        ports = ["http"]
        args  = ["gunicorn", "--workers", "1", "--pythonpath", "/local", "app:application"]
      }

      env {
        PGHOST            = "crm-db.service.consul"
        PGUSER            = "postgres"
        PGPASSWORD        = "not-a-secret"
        PGCONNECT_TIMEOUT = "2"
      }

      template {
        destination = "local/app.py"
        data        = <<-EOT
          import psycopg2

          database = psycopg2.connect("")
          database.autocommit = True

          def application(request, respond):
              if request["PATH_INFO"] == "/contacts":
                  with database.cursor() as cursor:
                      cursor.execute("SELECT mobile FROM contacts")
              respond("200 OK", [("Content-Length", "2")])
              return [b"ok"]
        EOT
      }
    }
  }
}
