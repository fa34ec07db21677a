name: seventh
drivers: ["docker", "exec"]
versions:
  consul: ["1.14.3"]
  nomad: ["1.6.3"]
groups:
  nomad-clients:
    names: ["node-0"]
    runs: ["consul-server", "nomad-server", "nomad-client"]
like:
  - nodes: ["node-0"]
    consul: ""
  - nodes: ["node-0"]
    nomad: |
      client {
        drain_on_shutdown {
          deadline = "1m"
        }
      }
      leave_on_interrupt = true
