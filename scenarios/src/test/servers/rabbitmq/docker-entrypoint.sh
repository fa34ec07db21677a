#!/bin/bash
# Runs RabbitMQ's programs as its user.
set -euo pipefail
[[ $1 = rabbitmq* && $EUID = 0 ]] || exec "$@"
[ "$1" != rabbitmq-server ] || chown -R rabbitmq /var/lib/rabbitmq
exec setpriv --reuid rabbitmq --regid rabbitmq --clear-groups "$@"
