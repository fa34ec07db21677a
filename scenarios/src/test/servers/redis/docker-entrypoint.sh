#!/bin/bash
# Starts Redis with the given file and options.
set -euo pipefail
[[ $1 != -* && $1 != *.conf ]] || set -- redis-server "$@"
[ "$1" = redis-server ] || exec "$@"

# The official program is compiled without the protected mode, in which Debian's refuses clients from other hosts.
if [[ $* != *--protected-mode* ]] && ! { [ -f "${2:-}" ] && grep -q '^protected-mode' "$2"; }; then
    set -- "$@" --protected-mode no
fi

[ $EUID = 0 ] || exec "$@"
chown -R redis .
exec setpriv --reuid redis --regid redis --clear-groups "$@"
