# Redis as a cache, with all of Nomad's defaults: after a crash, most of its outage is the delay before a restart.
job "cache" {
  datacenters = ["dc1"]

  group "cache" {
    network {
      port "db" {
        to = 6379
      }
    }

    service {
      name = "redis-cache"
      port = "db"

      check {
        type     = "tcp"
        interval = "10s"
        timeout  = "2s"
      }
    }

    task "redis" {
      driver = "docker"

      config {
        image = "nonet/test-redis:1"
        ports = ["db"]
        args  = ["--maxmemory", "64mb", "--maxmemory-policy", "allkeys-lru"]
      }

      resources {
        cpu    = 200
        memory = 256
      }
    }
  }
}
