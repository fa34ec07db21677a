# Adds Debian's packages to an image, and the script that checks them. images/build gives every image its packages in this way.
ARG BASE
FROM ${BASE}
ARG PACKAGES
# Without Error-Mode, a failed update is no error. SSH's host keys go, since each machine creates its own.
RUN apt-get -q -o Acquire::Retries=5 -o APT::Update::Error-Mode=any update \
    && DEBIAN_FRONTEND=noninteractive apt-get -q -y -o Acquire::Retries=5 install --no-install-recommends $(echo "$PACKAGES" | tr , ' ') \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/archives/*.deb /etc/ssh/ssh_host_*
COPY check-image /usr/local/sbin/
