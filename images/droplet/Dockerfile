# A container that stands in for a droplet: Debian and an SSH server, without Nonet. Built by images/build --droplet.
ARG BASE
FROM ${BASE}
COPY rootfs/ /
RUN busybox httpd --help >/dev/null && check-image tini sshd ssh-keygen ip curl perl
STOPSIGNAL SIGTERM
ENTRYPOINT ["/usr/bin/tini", "--", "/usr/local/sbin/droplet"]
