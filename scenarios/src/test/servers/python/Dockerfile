# A shop in Python: a web application under gunicorn, a worker and a clean-up script.
ARG BASE
FROM ${BASE}
COPY add-packages /usr/local/sbin/
RUN add-packages gunicorn python3-psycopg2 python3-redis
ENV LANG=C.UTF-8 PYTHONUNBUFFERED=1
WORKDIR /app
COPY *.py ./
EXPOSE 8000
CMD ["gunicorn", "shop:application"]
