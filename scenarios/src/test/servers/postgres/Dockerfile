# PostgreSQL, laid out like the image "postgres".
ARG BASE
FROM ${BASE}
COPY add-packages /usr/local/sbin/
RUN add-packages --unpack postgresql-15 postgresql-client-15 \
    && rm -r /usr/lib/postgresql/15/lib/bitcode /usr/lib/postgresql/15/lib/llvmjit* \
    && echo "listen_addresses = '*'" >>/usr/share/postgresql/15/postgresql.conf.sample \
    && groupadd --system --gid 999 postgres \
    && useradd --system --uid 999 --gid postgres --home-dir /var/lib/postgresql postgres \
    && install -d -o postgres -g postgres -m 1777 /var/lib/postgresql /var/lib/postgresql/data /run/postgresql
ENV PATH=$PATH:/usr/lib/postgresql/15/bin LANG=C.UTF-8 PG_MAJOR=15 PGDATA=/var/lib/postgresql/data
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /var/lib/postgresql/data
EXPOSE 5432
STOPSIGNAL SIGINT
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["postgres"]
