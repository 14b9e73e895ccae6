"""The application of the shop. GET /items reads from Redis, and from PostgreSQL what Redis does not have. GET /cart needs
Redis. POST /orders writes to PostgreSQL. All connections are pooled.

The environment can name the hosts CACHE_HOST and DB_HOST, a payment provider PAYMENT (host:port) that each order calls, and a
JSON file FEATURES. The application watches that file, and fails while it has more than 1000 entries."""

import contextlib
import http.client
import http.server
import json
import os
import queue

import psycopg2
import redis

CACHED = 3600  # seconds
MAX_FEATURES = 1000
CACHE = redis.Redis(os.environ.get("CACHE_HOST", "first"), socket_timeout=0.5, socket_connect_timeout=0.5)


class Pool:
    """Keeps idle connections open. A connection that fails is closed, so that a server that was away is found again."""

    def __init__(self, connect):
        self.connect, self.idle = connect, queue.LifoQueue()

    @contextlib.contextmanager
    def connection(self):
        try:
            connection = self.idle.get_nowait()
        except queue.Empty:
            connection = self.connect()
        try:
            yield connection
        except Exception:
            connection.close()
            raise
        self.idle.put(connection)


def connect_database():
    connection = psycopg2.connect(host=os.environ.get("DB_HOST", "first"), user="postgres", connect_timeout=2,
                                  tcp_user_timeout=2000, sslmode="disable", gssencmode="disable")
    connection.autocommit = True
    return connection


DATABASE = Pool(connect_database)
PAYMENT = Pool(lambda: http.client.HTTPConnection(os.environ["PAYMENT"], timeout=0.8))


class Features:
    """Loaded at the start, and whenever inotify reports a change in the folder of the file."""

    def __init__(self, path):
        self.path, self.count = path, 0
        if path:
            import watchdog.observers

            self.dispatch(None)
            observer = watchdog.observers.Observer()
            observer.schedule(self, os.path.dirname(path), recursive=True)
            observer.start()

    def dispatch(self, event):
        if event is None or event.event_type not in ("opened", "closed_no_write"):
            with contextlib.suppress(OSError, ValueError), open(self.path, encoding="utf-8") as file:
                self.count = len(json.load(file))


FEATURES = Features(os.environ.get("FEATURES"))


def query(text, *values):
    with DATABASE.connection() as connection, connection.cursor() as cursor:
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


def order():
    if "PAYMENT" in os.environ:
        with PAYMENT.connection() as connection:
            connection.request("GET", "/")
            connection.getresponse().read()
    return {"order": query("INSERT INTO orders DEFAULT VALUES RETURNING id")[0][0]}


class Shop(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def reply(self, status, body):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def answer(self, work):
        if FEATURES.count > MAX_FEATURES:
            return self.reply(500, b"too many features")
        try:
            status, body = 200, json.dumps(work()).encode()
        except (psycopg2.Error, redis.RedisError, OSError, http.client.HTTPException) as error:
            status, body = 503, str(error).encode()
        self.reply(status, body)

    def do_GET(self):
        if self.path == "/healthz":
            return self.reply(200, b'{"alive": true}')
        self.answer(lambda: {"cart": CACHE.incr("cart")} if self.path == "/cart" else {"items": items()})

    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.answer(order)

    def log_message(self, *words):
        pass


http.server.ThreadingHTTPServer.request_queue_size = 128
http.server.ThreadingHTTPServer(("0.0.0.0", 8080), Shop).serve_forever()
