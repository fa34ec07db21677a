# expect 1 has downtime, since it runs a single instance
# options: --against lost-client --cache sessions
# never (?i)its check|the check of|count += 2
# The only instance is listed five seconds before it listens. It has no check to blame, and one would not shorten its downtime.
job "sessions" {
  datacenters = ["dc1"]

  group "sessions" {
    network {
      port "redis" {
        to = 6379
      }
    }

    service {
      name     = "sessions"
      port     = "redis"
      provider = "nomad"
    }

    task "redis" {
      driver = "docker"

      config {
        image = "nonet/test-redis:1"
        ports = ["redis"]
        args  = ["sh", "-c", "sleep 5 && exec redis-server --protected-mode no"]
      }
    }
  }
}
