#!/bin/bash
# Starts PostgreSQL. If its folder is empty, first makes the user POSTGRES_USER and the database POSTGRES_DB. The password is
# POSTGRES_PASSWORD, or in POSTGRES_PASSWORD_FILE; with POSTGRES_HOST_AUTH_METHOD=trust there need be none.
set -euo pipefail
[[ $1 != -* ]] || set -- postgres "$@"
[ "$1" = postgres ] || exec "$@"

fail() { echo "Error: $1" >&2 && exit 1; }

# Before the change of user, since the file may be for root only.
if [ -n "${POSTGRES_PASSWORD_FILE:-}" ]; then
    [ -z "${POSTGRES_PASSWORD:-}" ] || fail "both POSTGRES_PASSWORD and POSTGRES_PASSWORD_FILE are set"
    POSTGRES_PASSWORD=$(<"$POSTGRES_PASSWORD_FILE")
    export POSTGRES_PASSWORD
    unset POSTGRES_PASSWORD_FILE
fi

mkdir -p "$PGDATA"
chmod 700 "$PGDATA" || true
if [ $EUID = 0 ]; then
    chown -R postgres:postgres "$PGDATA"
    exec setpriv --reuid postgres --regid postgres --clear-groups "$0" "$@"
fi

if [ ! -s "$PGDATA/PG_VERSION" ]; then
    user=${POSTGRES_USER:-postgres}
    database=${POSTGRES_DB:-$user}
    method=${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}
    [ -n "${POSTGRES_PASSWORD:-}" ] || [ "$method" = trust ] || fail "the database is not initialized, and POSTGRES_PASSWORD is not set"
    initdb --auth trust --username "$user" --pwfile <(printf '%s\n' "${POSTGRES_PASSWORD:-}") --no-instructions
    echo "host all all all $method" >>"$PGDATA/pg_hba.conf"
    if [ "$database" != postgres ]; then
        postgres --single -c exit_on_error=on postgres <<<"CREATE DATABASE \"${database//\"/\"\"}\"" >/dev/null
    fi
fi
exec "$@"
