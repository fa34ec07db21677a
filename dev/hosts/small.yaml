# One server of each kind and one client, with all drivers.
name: small
consul-servers: 1
nomad-servers: 1
nomad-clients: 1
configuration:
  nomad: [nomad-client=nomad-client.hcl]
