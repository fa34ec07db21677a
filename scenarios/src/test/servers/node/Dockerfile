# An API in Node.js.
ARG BASE
FROM ${BASE}
COPY add-packages /usr/local/sbin/
RUN add-packages nodejs
WORKDIR /app
COPY api.js start.sh ./
EXPOSE 3000
CMD ["node", "api.js"]
