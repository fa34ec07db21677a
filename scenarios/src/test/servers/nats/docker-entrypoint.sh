#!/bin/bash
# Starts NATS with the given options, or runs another command.
set -euo pipefail
[[ $# -gt 0 && $1 != -* ]] || set -- nats-server "$@"
exec "$@"
