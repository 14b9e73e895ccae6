#!/usr/bin/python3
"""A shop whose behaviour is known, for measurements. Usage: known_shop.py [load RATE]

/browse reads the cache once and the store three times. /order writes to the store once, and sends a mail.
Only the cache is optional. Nobody calls the archive.
"""

import http.server
import socket
import socketserver
import sys
import threading
import time

PORTS = {"front": 8000, "store": 8001, "cache": 8002, "mail": 8003, "archive": 8004}
TIMEOUTS = {"store": 0.4, "cache": 0.7, "mail": 1.2}  # of one attempt
RETRIES = {"store": 2, "cache": 0, "mail": 0}
WORKERS, WORK = 2, 0.04  # so the front serves 50 requests per second
workers = threading.Semaphore(WORKERS)


class Echo(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(self.rfile.readline())


def call(name):
    for _ in range(1 + RETRIES[name]):
        try:
            with socket.create_connection(("127.0.0.1", PORTS[name]), TIMEOUTS[name]) as connection:
                connection.sendall(b"query\n")
                if connection.recv(100):
                    return True
        except OSError:
            pass
    return False


class Front(socketserver.StreamRequestHandler):
    def handle(self):
        request = self.rfile.read1(4096)
        with workers:
            time.sleep(WORK)
        if b"/order" in request:
            works = call("store") and call("mail")
        else:
            call("cache")
            works = all(call("store") for _ in range(3))
        self.wfile.write(b"HTTP/1.0 %d Shop\r\nContent-Length: 0\r\n\r\n" % (200 if works else 503))


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 256

    def handle_error(self, *_):
        pass  # a caller has given up


def serve():
    for name, port in reversed(PORTS.items()):
        threading.Thread(target=Server(("127.0.0.1", port), Front if name == "front" else Echo).serve_forever).start()


def browse():
    with socket.create_connection(("127.0.0.1", PORTS["front"])) as connection:
        connection.sendall(b"GET /browse HTTP/1.0\r\n\r\n")
        connection.recv(100)


def send_load(rate):
    due = time.monotonic()
    while True:
        threading.Thread(target=browse).start()
        due += 1 / rate
        time.sleep(max(0, due - time.monotonic()))


if __name__ == "__main__":
    send_load(float(sys.argv[2])) if len(sys.argv) > 1 else serve()
