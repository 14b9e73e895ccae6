"""Servers for own_faults_test.py. Usage: own_faults_servers.py ROLE PORT"""

import contextlib
import http.client
import itertools
import os
import pathlib
import socket
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

SENTINEL, CACHE, BACK = 26379, 6390, 8081
BOOK = pathlib.Path("/run/book")
CREATED = []  # milliseconds since 1970, as rows often carry them
TURNS = itertools.count()


def redis(port, *words):
    with socket.create_connection(("127.0.0.1", port), timeout=1) as link:
        link.sendall(" ".join(words).encode() + b"\r\n")
        answer = link.recv(1000).decode().split()
    if not answer or answer[0].startswith("-"):
        raise ConnectionError(answer)
    return answer


def get(port, path, timeout):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=timeout)) as link:
        link.request("GET", path)
        return link.getresponse().read().decode()


def writer(_):
    redis(int(redis(SENTINEL, "sentinel", "get-master-addr-by-name", "main")[-1]), "incr", "orders")
    return "ok"


def reader(_):
    key = f"page-{next(TURNS) % 8}"
    if redis(CACHE, "get", key) == ["$-1"]:
        time.sleep(0.3)
        redis(CACHE, "set", key, "page")
    return "ok"


def balancer(path):
    with contextlib.suppress(OSError):
        return get(BACK, path, 1)
    return get(BACK + 1, path, 1)


def replica(path):
    return str(os.getpid()) if path == "/version" else "ok"


def switched(_):
    if pathlib.Path("/run/on").exists():
        raise ConnectionError
    return "ok"


def gateway(path):
    with contextlib.suppress(OSError):
        return get(BACK, path, 0.3)
    return get(BACK, path, 3)


def retrying(path):
    """Sends the number of the order as its idempotency key, if /run/keys exists."""
    key = "?key" if pathlib.Path("/run/keys").exists() and path.startswith("/order/") else ""
    for _ in range(9):
        with contextlib.suppress(OSError):
            return get(BACK, path + key, 3)
    return get(BACK, path + key, 3)


def engine(path):
    path, _, key = path.partition("?")
    if key and path.removeprefix("/order/") in BOOK.read_text().split():
        return "ok"
    if path.startswith("/order/"):
        with BOOK.open("a") as book:
            print(path.removeprefix("/order/"), file=book)
        CREATED.extend(str(time.time_ns() // 1_000_000 - age) for age in range(20))
        return "ok"
    # Each order appears twice, and the first one a third time.
    orders = BOOK.read_text().split()
    return " ".join([*orders[:1], *CREATED, *(f"{one}={one}" for one in orders)])


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        try:
            status, body = 200, globals()[sys.argv[1]](self.path).encode()
        except OSError:
            status, body = 503, b""
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("127.0.0.1", int(sys.argv[2])), Handler).serve_forever()
