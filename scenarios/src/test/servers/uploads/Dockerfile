# A web application that keeps uploads as files, in a volume that its image declares.
ARG BASE
FROM ${BASE}
COPY add-packages /usr/local/sbin/
RUN add-packages gunicorn && mkdir /srv/uploads
ENV PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1
WORKDIR /app
COPY uploads.py ./
VOLUME /srv/uploads
EXPOSE 8000
CMD ["gunicorn", "--bind", "0.0.0.0:8000", "--threads", "4", "uploads:application"]
