region     = "valley"
datacenter = "mill"

acl { enabled = true }

server {
  enabled          = true
  bootstrap_expect = 3
}

client {
  enabled    = true
  node_class = "core"
  node_pool  = "inner"

  reserved {
    cpu    = 300
    memory = 512
  }
}

plugin "docker" {
  config { allow_caps = ["net_bind_service"] }
}
