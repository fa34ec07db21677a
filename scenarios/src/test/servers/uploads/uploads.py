"""PUT /files/NAME keeps a file, POST /files one with a new name, and GET /files/NAME returns it. GET /health answers ok."""

import pathlib
import re
import uuid

FOLDER = pathlib.Path("/srv/uploads")


def answer(method, path, body):
    if path == "/health":
        return "200 OK", b"ok"
    if (method, path) == ("POST", "/files"):
        method, path = "PUT", "/files/" + uuid.uuid4().hex
    name = re.fullmatch(r"/files/([\w-]+)", path)
    if name and method == "PUT":
        (FOLDER / name[1]).write_bytes(body)
        return "201 Created", path.encode()
    if name and method == "GET" and (FOLDER / name[1]).exists():
        return "200 OK", (FOLDER / name[1]).read_bytes()
    return "404 Not Found", b"not found"


def application(request, respond):
    status, body = answer(request["REQUEST_METHOD"], request["PATH_INFO"], request["wsgi.input"].read())
    respond(status, [("Content-Length", str(len(body)))])
    return [body]
