data_dir = "/opt/nomad/data"

# The vendor's systemd unit stops the agent with SIGINT, also for a restart.
leave_on_interrupt = true

client {
  enabled = true

  drain_on_shutdown {
    deadline = "1m"
  }
}
