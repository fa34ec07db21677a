name: mixed
consul-servers: 1
nomad-servers: 1
nomad-clients: 1
drivers: [raw_exec]
versions:
  consul: 1.14.3
  nomad: [1.6.1, nomad-client=1.4.3]
configuration:
  consul: limits.hcl
  nomad: [nomad-client=meta.json]
