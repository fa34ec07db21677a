consul-servers: 1
nomad-servers: 1
client-disks: true
groups:
  east: {count: 1, runs: [nomad-client], datacenter: east}
  west: {count: 2, runs: [nomad-client], datacenter: west}
versions: {nomad: 1.6.3}
