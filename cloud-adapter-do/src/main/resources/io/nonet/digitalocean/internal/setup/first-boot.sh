# Waits until the first boot is finished, and prevents automatic package upgrades from then on.
# shellcheck shell=sh
if [ -d /run/systemd/system ]; then
    systemctl --quiet mask --now apt-daily.timer apt-daily-upgrade.timer || exit 1
fi
# cloud-init creates this file when it has finished.
until [ -e /var/lib/cloud/instance/boot-finished ]; do sleep 0.2; done
[ -d /run/systemd/system ] || exit 0
# Stopping this service ends a running upgrade after its current package.
! systemctl cat unattended-upgrades.service >/dev/null 2>&1 || systemctl --quiet disable --now unattended-upgrades.service || exit 1
running() { systemctl show --property=ActiveState --value apt-daily.service apt-daily-upgrade.service | grep -q activating; }
while running; do sleep 0.5; done
