"""Runs the application for each request of a NATS queue group, and reconnects after 2 s. Arguments: PORT THREADS."""
import contextlib
import socket
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from . import app
from .clients import nats


def answer(connection: socket.socket, inbox: str, path: str) -> None:
    nats.publish(connection, inbox, "ok" if app.handle(path) else "no")


def subscribe(port: int, threads: int) -> None:
    with ThreadPoolExecutor(threads) as pool:
        while True:
            with contextlib.suppress(OSError), nats.connect(port, f"{nats.SUBJECT} workers") as connection:
                print("subscribed", flush=True)
                for inbox, path in nats.messages(connection):
                    pool.submit(answer, connection, inbox, path)
            time.sleep(2)


if __name__ == "__main__":
    subscribe(*map(int, sys.argv[1:]))
