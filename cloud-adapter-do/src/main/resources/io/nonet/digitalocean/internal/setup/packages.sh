# Installs the given packages, if they are missing, without starting their services.
# shellcheck shell=sh
trap 'rm -f /usr/sbin/policy-rc.d "$errors"' EXIT
errors=$(mktemp) || exit 1
export DEBIAN_FRONTEND=noninteractive LC_ALL=C
deadline=$(($(date +%s) + 600))
# retry COMMAND…: repeats a command while another process has a lock that it needs. apt itself can wait only for dpkg's locks, not for
# those of its package lists and archives.
retry() {
    until "$@" 2>"$errors"; do
        if ! grep -Eiq 'could not get lock|unable to (lock|acquire)|locked by another' "$errors" || [ "$(date +%s)" -ge $deadline ]; then
            cat "$errors" >&2
            exit 1
        fi
        sleep 5
    done
}
missing=$(for package in "$@"; do
    [ "$(dpkg-query --show --showformat '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || echo "$package"
done)
if [ -n "$missing" ]; then
    printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
    chmod 755 /usr/sbin/policy-rc.d
    # Finish an interrupted installation; otherwise apt refuses to start.
    retry dpkg --configure -a
    # Without the first option, a failed update is no error if there are old package lists.
    retry apt-get -q -o APT::Update::Error-Mode=any -o Acquire::Retries=5 update
    # Since Debian 13, the docker command has a separate package.
    case $missing in *docker.io*) ! apt-cache show docker-cli >/dev/null 2>&1 || missing="$missing docker-cli" ;; esac
    # shellcheck disable=SC2086
    retry apt-get -q -y -o Acquire::Retries=5 -o Dpkg::Options::=--force-confold install --no-install-recommends $missing
fi
[ ! -d /run/systemd/system ] || for unit in docker.service docker.socket containerd.service haproxy.service nginx.service; do
    ! systemctl cat "$unit" >/dev/null 2>&1 || systemctl --quiet disable --now "$unit" || exit 1
done
