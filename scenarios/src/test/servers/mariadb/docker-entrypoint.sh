#!/bin/bash
# Starts MariaDB. If its folder is empty, first gives root the password MARIADB_ROOT_PASSWORD, and makes the database
# MARIADB_DATABASE and the user MARIADB_USER with MARIADB_PASSWORD. That user has rights in that database only. Each variable may
# also start with MYSQL_.
set -euo pipefail
[[ $1 != -* ]] || set -- mariadbd "$@"
[ "$1" = mariadbd ] || [ "$1" = mysqld ] || exec "$@"
data=/var/lib/mysql

if [ $EUID = 0 ]; then
    chown -R mysql:mysql $data
    exec setpriv --reuid mysql --regid mysql --clear-groups "$0" "$@"
fi

# quoted TEXT: prints it as a string of SQL.
quoted() {
    local text=${1//\\/\\\\}
    printf "'%s'" "${text//\'/\'\'}"
}

if [ ! -d $data/mysql ]; then
    root_password=${MARIADB_ROOT_PASSWORD:-${MYSQL_ROOT_PASSWORD:-}}
    database=${MARIADB_DATABASE:-${MYSQL_DATABASE:-}}
    user=${MARIADB_USER:-${MYSQL_USER:-}}
    password=${MARIADB_PASSWORD:-${MYSQL_PASSWORD:-}}
    [ -n "$root_password" ] || { echo "Error: the database is not initialized, and MARIADB_ROOT_PASSWORD is not set" >&2 && exit 1; }
    mariadb-install-db --datadir=$data --auth-root-authentication-method=normal --skip-test-db --cross-bootstrap --basedir=/usr >/dev/null
    {
        echo "DELETE FROM mysql.global_priv WHERE user = 'root' AND host <> 'localhost';"
        # A server that bootstraps knows no users until then.
        echo "FLUSH PRIVILEGES;"
        echo "GRANT ALL ON *.* TO root@localhost IDENTIFIED BY $(quoted "$root_password") WITH GRANT OPTION;"
        echo "GRANT ALL ON *.* TO root@'%' IDENTIFIED BY $(quoted "$root_password") WITH GRANT OPTION;"
        [ -z "$database" ] || echo "CREATE DATABASE \`$database\`;"
        if [ -n "$user" ] && [ -n "$password" ]; then
            echo "CREATE USER $(quoted "$user")@'%' IDENTIFIED BY $(quoted "$password");"
            [ -z "$database" ] || echo "GRANT ALL ON \`${database//_/\\_}\`.* TO $(quoted "$user")@'%';"
        fi
    } | mariadbd --bootstrap
fi
exec "$@"
