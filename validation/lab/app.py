"""The application under test: it sleeps, then calls what it needs. All queueing is the servers' own."""
import functools
import json
import os
import random
import threading
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

import pika
import psycopg2
import redis
import urllib3

from .environment import HOST

QUEUE = "jobs"
# The database reads the fault itself. Otherwise, queries that wait in a pool would stay slow after its end.
QUERY = "select pg_sleep(%s * coalesce((pg_read_file(%s, 0, 99, true)::json->>'times')::float, 1))"


@dataclass(frozen=True)
class Need:
    http: int = 0  # port of a service
    sql: Sequence[int] = ()  # ports of PostgreSQL; libpq chooses the first that accepts writes
    amqp: int = 0  # port of a broker
    cache: int = 0  # port of a Redis that is asked first
    timeout: float | None = None  # of an HTTP call
    takes: float = 0  # mean time of a query
    keep_connection: bool = True  # to PostgreSQL, one for each thread
    only_for: str = ""
    optional: bool = False


SPEC = json.loads(os.environ["LAB_APP"])
NEEDS = [Need(**need) for need in SPEC["needs"]]
HTTP = urllib3.PoolManager(maxsize=1)
THREAD = threading.local()
CHANNEL_LOCK = threading.Lock()


def draw_duration(mean: float) -> float:
    return mean * random.uniform(0.5, 1.5)


@functools.cache
def amqp_channel(port: int) -> Any:
    channel = pika.BlockingConnection(pika.ConnectionParameters(HOST, port, heartbeat=0)).channel()
    channel.queue_declare(QUEUE)
    return channel


@functools.cache
def redis_client(port: int) -> Any:
    return redis.Redis(HOST, port)


def publish(need: Need, path: str) -> bool:
    with CHANNEL_LOCK:
        amqp_channel(need.amqp).basic_publish("", QUEUE, path.encode())
    return True


def query(need: Need) -> bool:
    try:
        if not hasattr(THREAD, "sql") or THREAD.sql.closed:
            THREAD.sql = psycopg2.connect(
                host=",".join(HOST for _ in need.sql), port=",".join(map(str, need.sql)), user="lab", dbname="postgres",
                sslmode="disable", gssencmode="disable", target_session_attrs="read-write" if len(need.sql) > 1 else "any")
            THREAD.sql.autocommit = True
        THREAD.sql.cursor().execute(QUERY, [draw_duration(need.takes), os.path.abspath("db.fault")])
        if not need.keep_connection:
            THREAD.sql.close()
        return True
    except psycopg2.Error:
        return False


def fetch(need: Need, path: str) -> bool:
    try:
        return HTTP.request("GET", f"http://{HOST}:{need.http}{path}", timeout=need.timeout, retries=False,
                            headers={"Connection": "close"}).status == 200
    except urllib3.exceptions.HTTPError:
        return False


def call(need: Need, path: str) -> bool:
    if need.amqp:
        return publish(need, path)
    if need.cache and redis_client(need.cache).get(path):
        return True
    succeeded = query(need) if need.sql else fetch(need, path)
    if succeeded and need.cache:
        redis_client(need.cache).set(path, 1, ex=3600)
    return succeeded


def current_fault() -> dict[str, float]:
    try:
        with open(f"{SPEC['name']}.fault") as file:
            return json.load(file)
    except FileNotFoundError:
        return {"times": 1, "plus": 0, "errors": 0}


def handle(path: str) -> bool:
    fault = current_fault()
    if random.random() < fault["errors"]:
        return False
    time.sleep(draw_duration(SPEC["takes"]) * fault["times"] + fault["plus"])
    return all(call(need, path) or need.optional for need in NEEDS if path.startswith("/" + need.only_for))


def application(environ: dict[str, Any], start_response: Callable[..., object]) -> list[bytes]:
    succeeded = environ["PATH_INFO"] == "/health" or handle(environ["PATH_INFO"])
    start_response("200 OK" if succeeded else "500 Error", [("Content-Length", "2")])
    return [b"ok" if succeeded else b"no"]
