# The smallest cluster that runs a task. Shows all keys. Name, node counts and drivers differ from the defaults.
name: small
datacenter: dc1
region: global
# subnet: 10.83.7.0/24      # by default, Nonet chooses a free one
raft-multiplier: 1          # 1 to 10; 1 elects leaders fastest, 10 tolerates the slowest hosts
versions:
  consul: 1.14.3
  nomad: 1.6.3
consul-servers: 1           # 1, 3 or 5
nomad-servers: 1            # 1, 3 or 5
nomad-clients: 1            # 0 to 50
node-names:                 # prefixes; nodes are numbered from 0
  consul-server: consul
  nomad-server: nomad-server
  nomad-client: nomad-client
drivers: [exec, raw_exec]   # docker, exec, raw_exec
# configuration:            # files that agents read after Nonet's own; paths are relative to this file
#   consul: [limits.hcl]
#   nomad: [nomad-client=volumes.hcl]   # for the nodes of one role
