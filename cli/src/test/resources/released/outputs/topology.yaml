# The cluster that Nonet assumed for web.nomad.hcl.
versions:
  consul: ["1.14.3"]
  nomad: ["1.6.3"]
groups:
  consul-servers:
    names: ["consul-0", "consul-1", "consul-2"]
    runs: ["consul-server"]
  nomad-servers:
    names: ["nomad-server-0", "nomad-server-1", "nomad-server-2"]
    runs: ["nomad-server"]
  nomad-clients:
    names: ["nomad-client-0", "nomad-client-1", "nomad-client-2"]
    runs: ["nomad-client"]
