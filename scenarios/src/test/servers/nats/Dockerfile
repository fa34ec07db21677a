# NATS, laid out like the image "nats:alpine". JetStream is off unless a job turns it on.
ARG BASE
FROM ${BASE}
COPY add-packages /usr/local/sbin/
RUN add-packages --unpack nats-server
COPY nats-server.conf /etc/nats/
COPY docker-entrypoint.sh /usr/local/bin/
EXPOSE 4222 6222 8222
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["nats-server", "--config", "/etc/nats/nats-server.conf"]
