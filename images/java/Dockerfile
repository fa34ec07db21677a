# The runtime for Nomad's driver java, in one folder that Nonet copies to the clients. Built by images/build --java.
ARG BASE
FROM ${BASE}
# The package fails without the folder for its manual, which a slim Debian lacks.
RUN mkdir -p /usr/share/man/man1 \
    && apt-get -q -o Acquire::Retries=5 -o APT::Update::Error-Mode=any update \
    && DEBIAN_FRONTEND=noninteractive apt-get -q -y -o Acquire::Retries=5 install --no-install-recommends openjdk-25-jre-headless \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/archives/*.deb
# Debian's runtime has links to its settings and certificates in /etc, and some to packages that are not installed.
RUN find /usr/lib/jvm -xtype l -delete \
    && cp --recursive --dereference "$(dirname "$(dirname "$(readlink -f /usr/bin/java)")")" /java \
    # The class archives for options that are rare. Each client would copy them.
    && rm -f /java/lib/server/classes_*.jsa \
    && /java/bin/java -version
CMD ["/java/bin/java"]
