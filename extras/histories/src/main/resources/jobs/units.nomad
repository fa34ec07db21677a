# Runs a unit of work for each dispatch. Each attempt writes a key of its own to Consul, so the keys show how often each
# unit ran, and where. If Consul does not accept a key, the attempt writes it again. That still counts as one attempt.
job "units" {
  datacenters = ["dc1"]
  type        = "batch"

  parameterized {
    meta_required = ["unit", "marks"]
  }

  group "units" {
    # Retry the unit as long as there is a client that can run it.
    restart {
      attempts = 10
      interval = "30m"
      delay    = "1s"
      mode     = "delay"
    }

    reschedule {
      attempts       = 0
      delay          = "5s"
      delay_function = "constant"
      unlimited      = true
    }

    task "unit" {
      driver = "raw_exec"

      config {
        command = "bash"
        args = ["-c", <<-EOT
          echo >> $NOMAD_ALLOC_DIR/attempts
          attempt=$NOMAD_ALLOC_ID.$(wc -l < $NOMAD_ALLOC_DIR/attempts)
          until consul kv put $NOMAD_META_marks$NOMAD_META_unit/$attempt $(hostname); do sleep 1; done
        EOT
        ]
      }

      resources {
        cpu    = 20
        memory = 128
      }
    }
  }
}
