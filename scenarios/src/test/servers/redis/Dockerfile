# Redis, laid out like the image "redis".
ARG BASE
FROM ${BASE}
COPY add-packages /usr/local/sbin/
RUN add-packages --unpack redis-server redis-tools \
    && groupadd --system --gid 999 redis \
    && useradd --system --uid 999 --gid redis redis \
    && install -d -o redis -g redis /data
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /data
WORKDIR /data
EXPOSE 6379
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["redis-server"]
