region     = "valley"
datacenter = "weir"

acl { enabled = true }

client {
  enabled    = true
  node_class = "edge"
}
