# expect 1 Cannot find module '/app/server.js'
# options: --against killed-task --layout single
# never Node[.]js v|requireStack|cache is missing|to = |may not be to blame
# The script does not exist. Node says so between a harmless warning and its stack trace, and no check notices that the task ends.
job "api" {
  datacenters = ["dc1"]

  group "api" {
    task "api" {
      driver = "docker"

      config {
        image = "nonet/test-node:1"
        args  = ["sh", "-c", "echo 'WARN the cache is missing' >&2; sleep 1; exec node server.js"]
      }
    }
  }
}
