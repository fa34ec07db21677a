# expect 0 writes acknowledged, \d+ there\.
# options: --against killed-task --max-outage 25s --layout three --verbose
# The sentinels promote a replica before Nomad restarts a killed primary, and each member logs its writes on disk.
# The service lists only the primary, by design. Nonet must read its records back all the same.
job "scores" {
  datacenters = ["dc1"]

  update {
    max_parallel     = 1
    min_healthy_time = "1s"
  }

  group "member" {
    count = 3

    # Longer than a failover, so that a killed primary comes back as a replica.
    restart {
      delay = "10s"
    }

    network {
      port "redis" {
        static = 6379
      }

      port "sentinel" {
        static = 26379
      }
    }

    service {
      name = "scores"
      port = "redis"

      check {
        name      = "primary"
        type      = "script"
        task      = "redis"
        command   = "bash"
        args      = ["-c", "redis-cli info replication | grep -q role:master || exit 2"]
        interval  = "2s"
        timeout   = "3s"
        on_update = "ignore"
      }
    }

    service {
      name = "scores-${NOMAD_ALLOC_INDEX}"
      port = "sentinel"
    }

    service {
      name = "scores-failover"

      check {
        name     = "knows all members"
        type     = "script"
        task     = "sentinel"
        command  = "bash"
        args     = ["-c", "redis-cli -p 26379 info sentinel | grep -qE 'slaves=[2-9],sentinels=3' || exit 2"]
        interval = "2s"
        timeout  = "3s"
      }
    }

    task "redis" {
      driver = "docker"

      config {
        image        = "nonet/test-redis:1"
        network_mode = "host"
        args         = ["bash", "/local/redis.sh"]
      }

      template {
        destination = "local/primary.sh"
        data        = <<-EOT
          # Prints the address of the primary: the one that a sentinel names, or at the first start that of member 0.
          while :; do
            for member in 0 1 2; do
              timeout 2 redis-cli -h scores-$member.service.consul -p 26379 sentinel get-master-addr-by-name scores 2>/dev/null \
                | grep -m 1 -E '^[0-9]+([.][0-9]+){3}$' && exit
            done
            getent hosts scores-0.service.consul | grep -m 1 -oE '^[0-9.]+' && exit
            sleep 1
          done
        EOT
      }

      template {
        destination = "local/redis.sh"
        data        = <<-EOT
          primary=$(bash /local/primary.sh)
          [ "$primary" = "$NOMAD_IP_redis" ] || set -- --replicaof "$primary" 6379
          exec redis-server --dir /alloc/data --appendonly yes --appendfsync always --repl-diskless-sync-delay 0 --protected-mode no "$@"
        EOT
      }
    }

    task "sentinel" {
      driver = "docker"

      config {
        image        = "nonet/test-redis:1"
        network_mode = "host"
        args         = ["bash", "/local/sentinel.sh"]
      }

      template {
        destination = "local/primary.sh"
        data        = <<-EOT
          # Prints the address of the primary: the one that a sentinel names, or at the first start that of member 0.
          while :; do
            for member in 0 1 2; do
              timeout 2 redis-cli -h scores-$member.service.consul -p 26379 sentinel get-master-addr-by-name scores 2>/dev/null \
                | grep -m 1 -E '^[0-9]+([.][0-9]+){3}$' && exit
            done
            getent hosts scores-0.service.consul | grep -m 1 -oE '^[0-9.]+' && exit
            sleep 1
          done
        EOT
      }

      template {
        destination = "local/sentinel.sh"
        data        = <<-EOT
          [ -f /alloc/data/sentinel.conf ] || cat >/alloc/data/sentinel.conf <<END
          sentinel monitor scores $(bash /local/primary.sh) 6379 2
          sentinel down-after-milliseconds scores 2000
          sentinel failover-timeout scores 5000
          END
          exec redis-server /alloc/data/sentinel.conf --sentinel --protected-mode no
        EOT
      }
    }
  }
}
