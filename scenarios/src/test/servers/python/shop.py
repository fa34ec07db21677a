"""The web application.

/health   answers at once
/         writes files that are no data: __pycache__, and pages in /tmp
/orders   counts the orders in PostgreSQL at DB_HOST; a POST adds one first
"""

import os
import threading

import psycopg2

this_thread = threading.local()


def connect():
    connection = psycopg2.connect(
        host=os.environ.get("DB_HOST", "localhost"),
        port=os.environ.get("DB_PORT", "5432"),
        user=os.environ.get("DB_USER", "postgres"),
        password=os.environ.get("DB_PASSWORD"),
        dbname=os.environ.get("DB_NAME"),
        connect_timeout=2,
        tcp_user_timeout=2000,
    )
    connection.autocommit = True
    # The lock keeps two threads from creating the table at once, which fails despite IF NOT EXISTS.
    connection.cursor().execute("SELECT pg_advisory_xact_lock(1); CREATE TABLE IF NOT EXISTS orders (id serial PRIMARY KEY)")
    return connection


def orders(method):
    """Each thread keeps its connection, as a pool does, and learns that it is broken only by using it."""
    try:
        if getattr(this_thread, "connection", None) is None:
            this_thread.connection = connect()
        with this_thread.connection.cursor() as cursor:
            if method == "POST":
                cursor.execute("INSERT INTO orders DEFAULT VALUES")
            cursor.execute("SELECT count(*) FROM orders")
            return "200 OK", f"{cursor.fetchone()[0]} orders"
    except psycopg2.Error as error:
        this_thread.connection = None
        return "503 Service Unavailable", str(error)


def answer(method, path):
    if path == "/health":
        return "200 OK", "ok"
    if path == "/":
        import pages  # Only now, so that Python writes to __pycache__ after the instance is healthy.

        return "200 OK", pages.front()
    if path == "/orders":
        return orders(method)
    return "404 Not Found", "not found"


def application(request, start_response):
    status, text = answer(request["REQUEST_METHOD"], request["PATH_INFO"])
    body = f"{text}\n".encode()
    start_response(status, [("Content-Type", "text/plain"), ("Content-Length", str(len(body)))])
    return [body]
