# Starts the machine's services, now and at each boot. Safe to repeat.
# shellcheck shell=sh
if [ -d /run/systemd/system ]; then
    systemctl daemon-reload && exec systemctl --quiet enable --now nonet.service
fi
# Only without systemd, which would run this file as well as the unit.
printf '#!/bin/sh\nsetsid /usr/local/lib/nonet/droplet >/dev/null 2>&1 &\n' >/etc/rc.local && chmod 755 /etc/rc.local || exit 1
# With an empty environment, as at a boot.
pgrep -x runsvdir >/dev/null || exec env -i PATH="$PATH" /etc/rc.local
