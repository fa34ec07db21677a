acl: true
defaults:
  stand-ins: true
  reads: "parts/*.hcl"
  accept: {finding: not-checked, reason: Nobody can ask it.}
jobs:
  web:
    files: [web.nomad, api.nomad]
    render: cat "$NONET_FILE"
    stand-ins: false
    against: [killed-task, release]
    from: HEAD~1
    request: [GET /, "web POST /orders item=7"]
    request-timeout: 5s
    service: web
    check: ./check.sh
    max-outage: 1m30s
    cache: [redis, /var/cache]
    no-writes: true
    through: traefik
    hold: 500ms
    parallel: 2
    seed: 7
    var: {a: 1, b: {env: B}, c: {file: c.txt}, d: ""}
    var-file: web.vars
    key: {shop/level: info}
    key-file: [keys.txt]
    nomad-variable: {nomad/jobs/web/password: {env: PASSWORD}}
    nomad-variable-file: variables.json
    volume: {data: seed, empty: ""}
    volume-on: {data: shared}
    registry-mirror: https://mirror.example.com
    registry-login: login.json
    proxy: {env: PROXY}
    meta: {run: one}
    payload: payload.txt
    secret: {kv/shop/db/password: {file: password}}
    secret-file: secrets.json
    vault-policy: {shop: shop.hcl}
    vault-setup: setup.sh
    intention: ["web:api", "*:db=deny"]
    config-entry: defaults.hcl
    allow-privileged: true
    layout: three
    acl: true
    plain-api: true
    offline: true
    connect: true
    client-disks: true
    vault: 1.13.2
    consul: 1.14.3
    nomad: [1.6.3, nomad-client=1.4.3]
    accept:
      - {finding: [outage, failed-requests], against: [killed-task], text: service web, reason: It is so.}
  rest:
    each: "*.nomad"
    against: none
    request:
    config: other.yaml
    no-consul: true
    vault: true
    binaries: bin
