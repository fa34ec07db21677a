# Headless Chromium and ChromeDriver, for the web UIs. Built by images/build --browser.
ARG BASE
FROM ${BASE}
# The harness makes user 1000 the owner of the files that it copies into the container.
RUN useradd --uid 1000 --create-home --shell /usr/sbin/nologin browser && mkdir /etc/browser
COPY rootfs/ /
USER browser
RUN check-image tini chromium chromedriver certutil pk12util /usr/sbin/nginx perl
ENTRYPOINT ["/usr/bin/tini", "--", "/usr/local/lib/nonet/browser"]
