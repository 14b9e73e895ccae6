"""The application of the shop. GET /items reads from Redis, and from PostgreSQL what Redis does not have. POST /orders writes to
PostgreSQL."""

import http.server
import json

import psycopg2
import redis

CACHED = 3600  # seconds
CACHE = redis.Redis("first", socket_timeout=0.5, socket_connect_timeout=0.5)


def query(text, *values):
    """On a connection of its own, so that a database that was away is found again."""
    with psycopg2.connect(host="first", user="postgres", connect_timeout=2) as connection, connection.cursor() as cursor:
        cursor.execute(text, values)
        return cursor.fetchall()


def items():
    try:
        if found := CACHE.get("items"):
            return json.loads(found)
    except redis.RedisError:
        pass  # slower, but it works
    found = [name for (name,) in query("SELECT name FROM items ORDER BY name")]
    try:
        CACHE.set("items", json.dumps(found), ex=CACHED)
    except redis.RedisError:
        pass
    return found


class Shop(http.server.BaseHTTPRequestHandler):
    def answer(self, work):
        try:
            status, body = 200, json.dumps(work()).encode()
        except psycopg2.Error as error:
            status, body = 503, str(error).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        self.answer(lambda: {"alive": True} if self.path == "/healthz" else {"items": items()})

    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.answer(lambda: {"order": query("INSERT INTO orders DEFAULT VALUES RETURNING id")[0][0]})

    def log_message(self, *words):
        pass


http.server.ThreadingHTTPServer(("0.0.0.0", 8080), Shop).serve_forever()
