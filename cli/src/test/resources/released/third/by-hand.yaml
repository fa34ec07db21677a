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
    drivers: [docker, raw_exec]
    privileged: true
    capabilities: [net_admin]
    host-volumes: {data: /srv/data, certs: {path: /etc/ssl/certs, read-only: true}}
    host-networks: [public]
    cpu: 2000
    memory: 1024
acl: true
offline: true
vault: true
connect: true
client-disks: true
plain-api: true
subnet: 10.83.7.0/24
