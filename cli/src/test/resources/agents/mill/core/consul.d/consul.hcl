datacenter       = "mill"
server           = true
bootstrap_expect = 3

acl {
  enabled        = true
  default_policy = "deny"
}
