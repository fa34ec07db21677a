# etcd, laid out like the image "quay.io/coreos/etcd". A job sets it up with options, or with the variables ETCD_*.
ARG BASE
FROM ${BASE}
COPY add-packages /usr/local/sbin/
RUN add-packages --unpack etcd-server etcd-client \
    && ln -s /usr/bin/etcd /usr/bin/etcdctl /usr/local/bin/ \
    && mkdir -p /var/etcd /var/lib/etcd
# This release does not start on arm64 without it, and ignores it elsewhere.
ENV ETCD_UNSUPPORTED_ARCH=arm64
EXPOSE 2379 2380
CMD ["/usr/local/bin/etcd"]
