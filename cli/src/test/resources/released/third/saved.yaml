name: "third"
subnet: "10.83.7.0/24"
acl: true
plain-api: true
offline: true
connect: true
vault: true
client-disks: true
versions:
  consul: ["1.14.3"]
  nomad: ["1.6.3"]
  vault: "1.13.2"
groups:
  nomad-servers:
    names: ["core-0"]
    runs: ["consul-server", "nomad-server"]
  nomad-clients:
    names: ["pi-98"]
    runs: ["nomad-client"]
    datacenter: "east"
    class: "small"
    pool: "edge"
    meta:
      "rack": "a"
    drivers: ["docker", "raw_exec"]
    host-volumes:
      "data": "/srv/data"
      "certs": {path: "/etc/ssl/certs", read-only: true}
    host-networks: ["public"]
    cpu: 2000
    memory: 1024
    privileged: true
    capabilities: ["net_admin"]
