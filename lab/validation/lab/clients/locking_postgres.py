"""{"locking_postgres": PORT, "takes": SECONDS, "timeout": SECONDS, "retries": COUNT}: a query that holds one lock for all.

Each attempt opens a connection, and closes it at its timeout. PostgreSQL does not notice that, and still runs the query.
"""
import contextlib
import os
import select
import sys
import time
from typing import Any

import psycopg2
from psycopg2.extensions import POLL_OK, POLL_READ

from ..environment import HOST
from . import Need, draw_duration
from .postgres import QUERY


def wait(connection: Any, deadline: float) -> None:
    while (state := connection.poll()) != POLL_OK:
        reads, writes = ([connection], []) if state == POLL_READ else ([], [connection])
        if not any(select.select(reads, writes, [], max(0, deadline - time.monotonic()))):
            raise TimeoutError("the query timed out")


def attempt(need: Need) -> None:
    deadline = time.monotonic() + need["timeout"]
    with contextlib.closing(psycopg2.connect(host=HOST, port=need["locking_postgres"], user="lab", dbname="postgres",
                                             sslmode="disable", gssencmode="disable", async_=True)) as connection:
        wait(connection, deadline)
        cursor = connection.cursor()
        cursor.execute(f"select pg_advisory_xact_lock(1); {QUERY}",
                       {"takes": draw_duration(need["takes"]), "fault": os.path.abspath("db.fault")})
        wait(connection, deadline)


def call(need: Need, path: str) -> bool:
    for _ in range(1 + need["retries"]):
        try:
            attempt(need)
        except (TimeoutError, psycopg2.OperationalError) as error:
            print(f"attempt failed: {error!r:.200}", file=sys.stderr)
        else:
            return True
    return False
