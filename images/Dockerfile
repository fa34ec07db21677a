# The image for the cluster's machines: Debian, a small init and supervised services. Built by images/build.
ARG BASE
FROM ${BASE}
RUN useradd --system --no-create-home --shell /usr/sbin/nologin toxiproxy \
    && rm -rf /etc/runit/runsvdir /etc/service \
    # Nomad looks in /opt/cni/bin for the CNI plugins, which create bridge networks.
    && mkdir -p /opt/cni && ln -s /usr/lib/cni /opt/cni/bin \
    && mkdir -p /etc/nonet/tls /etc/nonet/link /etc/consul.d /etc/nomad.d /var/lib/consul /var/lib/nomad /var/log/nonet \
    # The host's AppArmor profiles attach by path to unconfined processes (moby 38420). AppArmor has one for curl that forbids Docker's
    # socket, and one for dnsmasq that forbids the node's files. These copies come first on PATH; a symbolic link would be resolved.
    && cp /usr/bin/curl /usr/local/bin/ && cp /usr/sbin/dnsmasq /usr/local/sbin/ \
    # Remove setuid and setgid bits. With userns-remap the image's files do not belong to root, so mount would run with the
    # rights of another user, and fail.
    && find / -xdev -perm /6000 -type f -exec chmod ug-s {} +
COPY binaries/ /
COPY rootfs/ /
# The commands that the image's scripts, Nonet and the agents run, apart from those that every Debian has.
RUN check-image tini runsvdir runsv sv svlogd chpst nft iptables ip tc curl ps pgrep pkill killall strace perl haproxy nginx dnsmasq mkfs.ext4 \
    docker dockerd containerd containerd-shim-runc-v2 runc /opt/cni/bin/bridge /opt/cni/bin/firewall /opt/cni/bin/host-local \
    /opt/cni/bin/loopback /opt/cni/bin/portmap \
    && chpst -u toxiproxy toxiproxy-server --version
ENV CONSUL_HTTP_ADDR=https://127.0.0.1:8501 \
    CONSUL_CACERT=/etc/nonet/tls/ca.pem \
    CONSUL_CLIENT_CERT=/etc/nonet/tls/node.pem \
    CONSUL_CLIENT_KEY=/etc/nonet/tls/node-key.pem \
    NOMAD_ADDR=https://127.0.0.1:4646 \
    NOMAD_CACERT=/etc/nonet/tls/ca.pem \
    NOMAD_CLIENT_CERT=/etc/nonet/tls/node.pem \
    NOMAD_CLIENT_KEY=/etc/nonet/tls/node-key.pem
STOPSIGNAL SIGHUP
ENTRYPOINT ["/usr/bin/tini", "--", "/usr/local/lib/nonet/machine"]
