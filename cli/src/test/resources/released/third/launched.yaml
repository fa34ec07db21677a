name: third
groups:
  core: {runs: [consul-server, nomad-server]}
  east:
    names: [pi-98]
    runs: [nomad-client]
    datacenter: east
    class: small
    pool: edge
    meta: {rack: a}
    drivers: [raw_exec]
    host-volumes: {data: /srv/data, certs: {path: /etc/ssl/certs, read-only: true}}
    host-networks: [public]
    cpu: 2000
    memory: 1024
acl: true
offline: true
