"""The application under test: it works, then calls what it needs. All queueing is the servers' own.

It logs each request, as "answered 200 in 153 ms: /read/7", and each exception of a client, as "call failed: ...".
"""
import json
import os
import random
import sys
import time
from collections.abc import Callable
from typing import Any

from . import clients

SPEC = json.loads(os.environ["LAB_APP"])
NEEDS = [(need, clients.client_of(need)) for need in SPEC["needs"]]


def log(line: str) -> None:
    os.write(sys.stderr.fileno(), f"{line}\n".encode())  # one write, so that the lines of several workers do not mix


def current_fault() -> dict[str, float]:
    try:
        with open(f"{SPEC['name']}.fault") as file:
            return json.load(file)
    except FileNotFoundError:
        return {"times": 1, "plus": 0, "errors": 0}


def compute(seconds: float) -> None:
    end = time.thread_time() + seconds
    while time.thread_time() < end:
        sum(range(200))


def call(need: clients.Need, client: clients.Client, path: str) -> bool:
    try:
        return client(need, path)
    except Exception as error:  # each library has its own
        log(f"call failed: {error!r:.200}")
        return False


def work(path: str) -> bool:
    fault = current_fault()
    if random.random() < fault["errors"]:
        return False
    takes = random.expovariate(1 / SPEC["takes"]) if "LAB_EXPONENTIAL" in os.environ else clients.draw_duration(SPEC["takes"])
    (compute if SPEC["computes"] else time.sleep)(takes * fault["times"] + fault["plus"])
    return all(call(need, client, path) or need.get("optional", False)
               for need, client in NEEDS if path.startswith("/" + need.get("only_for", "")))


def handle(path: str) -> bool:
    start = time.monotonic()
    succeeded = work(path)
    log(f"answered {200 if succeeded else 500} in {1000 * (time.monotonic() - start):.0f} ms: {path}")
    return succeeded


def application(environ: dict[str, Any], start_response: Callable[..., object]) -> list[bytes]:
    succeeded = environ["PATH_INFO"] == "/health" or handle(environ["PATH_INFO"])
    start_response("200 OK" if succeeded else "500 Error", [("Content-Length", "2")])
    return [b"ok" if succeeded else b"no"]
