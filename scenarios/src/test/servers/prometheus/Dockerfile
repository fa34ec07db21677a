# Prometheus, laid out like the image "prom/prometheus". Without --storage.tsdb.path, Debian's program writes to
# /var/lib/prometheus/metrics2; a link leads from there into the volume, where the official one writes.
ARG BASE
FROM ${BASE}
COPY add-packages /usr/local/sbin/
RUN add-packages --unpack prometheus \
    && install -d -o nobody -g nogroup /prometheus /var/lib/prometheus \
    && ln -s /prometheus /var/lib/prometheus/metrics2
COPY prometheus.yml /etc/prometheus/
USER nobody
VOLUME /prometheus
WORKDIR /prometheus
EXPOSE 9090
ENTRYPOINT ["/bin/prometheus"]
CMD ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"]
