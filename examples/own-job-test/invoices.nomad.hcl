# A batch job that works for ten seconds.
job "invoices" {
  datacenters = ["dc1"]
  type        = "batch"

  group "invoices" {
    task "send" {
      driver = "raw_exec"

      config {
        command = "sh"
        args    = ["-c", "sleep 10 && echo sent"]
      }
    }
  }
}
