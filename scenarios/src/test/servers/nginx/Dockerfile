# nginx, laid out like the image "nginx".
ARG BASE
FROM ${BASE}
COPY add-packages /usr/local/sbin/
RUN add-packages --unpack nginx \
    && useradd --system --user-group nginx \
    && mkdir -p /var/lib/nginx /var/log/nginx /usr/share/nginx/html \
    && echo '<h1>Welcome to nginx!</h1>' >/usr/share/nginx/html/index.html \
    && ln -s /dev/stdout /var/log/nginx/access.log \
    && ln -s /dev/stderr /var/log/nginx/error.log
COPY nginx.conf /etc/nginx/
COPY default.conf /etc/nginx/conf.d/
EXPOSE 80
STOPSIGNAL SIGQUIT
CMD ["nginx", "-g", "daemon off;"]
