# expect 1 (?i)groups[^.]*(at once|same time|together)|within (a|each|one) group
# options: --against rolling-update --layout three
# never count += 2|canary += 1
# Each member is a group of its own. max_parallel limits each group by itself, so an update stops the whole cluster.
locals {
  members = join(",", [for n in range(3) : "m${n}=http://locks-${n}.service.consul:2380"])
}

job "locks" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "3s"
  }

  group "m0" {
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
      type   = "host"
      source = "locks-0"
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
      name = "locks-0"
      port = "raft"
    }

    task "etcd" {
      driver = "docker"

      config {
        image        = "nonet/test-etcd:1"
        network_mode = "host"
      }

      env {
        ETCD_NAME                        = "m0"
        ETCD_DATA_DIR                    = "/var/lib/member"
        ETCD_INITIAL_CLUSTER             = local.members
        ETCD_INITIAL_ADVERTISE_PEER_URLS = "http://locks-0.service.consul:2380"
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

  group "m1" {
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
      type   = "host"
      source = "locks-1"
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
      name = "locks-1"
      port = "raft"
    }

    task "etcd" {
      driver = "docker"

      config {
        image        = "nonet/test-etcd:1"
        network_mode = "host"
      }

      env {
        ETCD_NAME                        = "m1"
        ETCD_DATA_DIR                    = "/var/lib/member"
        ETCD_INITIAL_CLUSTER             = local.members
        ETCD_INITIAL_ADVERTISE_PEER_URLS = "http://locks-1.service.consul:2380"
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

  group "m2" {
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
      type   = "host"
      source = "locks-2"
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
      name = "locks-2"
      port = "raft"
    }

    task "etcd" {
      driver = "docker"

      config {
        image        = "nonet/test-etcd:1"
        network_mode = "host"
      }

      env {
        ETCD_NAME                        = "m2"
        ETCD_DATA_DIR                    = "/var/lib/member"
        ETCD_INITIAL_CLUSTER             = local.members
        ETCD_INITIAL_ADVERTISE_PEER_URLS = "http://locks-2.service.consul:2380"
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
