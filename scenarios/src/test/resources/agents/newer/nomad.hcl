server {
  enabled          = true
  bootstrap_expect = 1
}

client {
  enabled         = true
  node_max_allocs = 2
}
