# MariaDB, laid out like the image "mariadb".
ARG BASE
FROM ${BASE}
COPY add-packages /usr/local/sbin/
RUN add-packages --unpack mariadb-server-core mariadb-client-core \
    && rm /usr/bin/innochecksum /usr/bin/mariadb-check /usr/bin/mariadb-upgrade \
    && groupadd --system --gid 999 mysql \
    && useradd --system --uid 999 --gid mysql --home-dir /var/lib/mysql mysql \
    && install -d -o mysql -g mysql -m 1777 /var/lib/mysql /run/mysqld \
    && mkdir -p /etc/mysql/conf.d
ENV LANG=C.UTF-8
COPY my.cnf /etc/mysql/
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /var/lib/mysql
EXPOSE 3306
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["mariadbd"]
