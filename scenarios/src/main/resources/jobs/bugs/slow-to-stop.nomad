# It ignores its stop signal.
job "slow-to-stop" {
  datacenters = ["dc1"]

  update {
    min_healthy_time = "1s"
  }

  group "slow-to-stop" {
    task "task" {
      driver = "raw_exec"

      kill_timeout = "15s"

      config {
        command = "perl"
        args    = ["-e", "$SIG{INT} = $SIG{TERM} = 'IGNORE'; sleep 1 while 1"]
      }

      resources {
        cpu    = 20
        memory = 32
      }
    }
  }
}
