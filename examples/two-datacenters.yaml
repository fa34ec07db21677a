# Three machines that are servers of both systems, and clients in two of Nomad's datacenters.
groups:
  core:
    count: 3
    runs: [consul-server, nomad-server]
  east:
    count: 2
    runs: [nomad-client]
    datacenter: east
    class: storage
    meta: {rack: a}
    host-volumes: {data: /srv/data}
  west:
    runs: [nomad-client]
    datacenter: west
    host-networks: [public]
