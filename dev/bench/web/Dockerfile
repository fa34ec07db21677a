# The image of web.nomad: Debian's gunicorn and Flask. As in Python's official images, the libraries are not compiled beforehand.
ARG BASE=debian:13-slim
FROM $BASE
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends gunicorn python3-flask python3-psycopg2 python3-redis \
    && rm -rf /var/lib/apt/lists/* \
    && find /usr -name __pycache__ -path '*dist-packages*' -prune -exec rm -rf {} +
WORKDIR /app
COPY app.py ./
CMD ["gunicorn", "-b", "0.0.0.0:8000", "-w", "2", "--threads", "4", "app:app"]
