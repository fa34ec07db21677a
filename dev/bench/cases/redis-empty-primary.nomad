# expect 1 writes acknowledged, \d+ there, \d+ lost
# options: --against killed-task --max-outage 20s --layout single
# The primary keeps its keys only in memory. Nomad restarts it empty, and its replicas then drop their keys to match it.
# The read-only replicas share its service, which must not keep Nonet from writing.
job "carts" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "1s"
  }

  group "primary" {
    restart {
      delay = "1s"
    }

    network {
      port "redis" {
        static = 6379
      }
    }

    service {
      name = "carts"
      port = "redis"
      tags = ["primary"]

      check {
        type     = "tcp"
        interval = "1s"
        timeout  = "2s"
      }
    }

    task "redis" {
      driver = "docker"

      config {
        image = "nonet/test-redis:1"
        ports = ["redis"]
        args  = ["--save", "", "--repl-diskless-sync-delay", "0"]
      }
    }
  }

  group "replicas" {
    count = 2

    restart {
      delay = "1s"
    }

    network {
      port "redis" {
        to = 6379
      }
    }

    service {
      name = "carts"
      port = "redis"

      check {
        type     = "tcp"
        interval = "1s"
        timeout  = "2s"
      }
    }

    task "redis" {
      driver = "docker"

      config {
        image = "nonet/test-redis:1"
        ports = ["redis"]
        args  = ["--save", "", "--replicaof", "primary.carts.service.consul", "6379", "--repl-diskless-load", "swapdb"]
      }
    }
  }
}
