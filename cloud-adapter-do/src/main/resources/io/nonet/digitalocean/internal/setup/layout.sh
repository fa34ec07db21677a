# Creates the machine's user and folders, and unpacks its files from a tar archive on standard input. Safe to repeat.
# shellcheck shell=sh
id toxiproxy >/dev/null 2>&1 || useradd --system --no-create-home --shell /usr/sbin/nologin toxiproxy || exit 1
# Remove the services that Debian's runit package supervises.
[ -d /etc/nonet ] || rm -rf /etc/runit/runsvdir /etc/service || exit 1
mkdir -p /etc/nonet/tls /etc/nonet/link /etc/consul.d /etc/nomad.d /var/lib/consul /var/lib/nomad /var/log/nonet || exit 1
# Nomad looks for the CNI plugins there, which create bridge networks.
mkdir -p /opt/cni && ln -sfn /usr/lib/cni /opt/cni/bin || exit 1
exec tar --extract --preserve-permissions --no-overwrite-dir --directory=/
