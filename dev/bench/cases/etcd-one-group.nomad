# expect 0 Result: survived
# options: --against rolling-update --layout three
# never Change (check|service)
# Nomad replaces one member at a time, and each finds its volume again, so two of three always have a quorum.
# The services for Raft only give the members names. They get no requests, so they need no check.
locals {
  members = join(",", [for n in range(3) : "m${n}=http://locks-${n}.service.consul:2380"])
}

job "locks" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "3s"
  }

  group "member" {
    count          = 3
    shutdown_delay = "3s"

    network {
      port "api" {
        static = 2379
      }

      port "raft" {
        static = 2380
      }
    }

    volume "data" {
      type      = "host"
      source    = "locks"
      per_alloc = true
    }

    service {
      name = "locks"
      port = "api"

      check {
        type     = "http"
        path     = "/health"
        interval = "1s"
        timeout  = "2s"
      }
    }

    service {
      name = "locks-${NOMAD_ALLOC_INDEX}"
      port = "raft"
    }

    task "etcd" {
      driver = "docker"

      config {
        image        = "nonet/test-etcd:1"
        network_mode = "host"
      }

      env {
        ETCD_NAME                        = "m${NOMAD_ALLOC_INDEX}"
        ETCD_DATA_DIR                    = "/var/lib/member"
        ETCD_INITIAL_CLUSTER             = local.members
        ETCD_INITIAL_ADVERTISE_PEER_URLS = "http://locks-${NOMAD_ALLOC_INDEX}.service.consul:2380"
        ETCD_LISTEN_PEER_URLS            = "http://0.0.0.0:2380"
        ETCD_ADVERTISE_CLIENT_URLS       = "http://${NOMAD_ADDR_api}"
        ETCD_LISTEN_CLIENT_URLS          = "http://0.0.0.0:2379"
      }

      volume_mount {
        volume      = "data"
        destination = "/var/lib/member"
      }
    }
  }
}
