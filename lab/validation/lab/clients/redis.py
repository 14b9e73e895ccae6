"""{"redis": PORT, "origin": NEED}: reads the cache. After a miss, calls the origin and stores its answer.

With a "timeout", a read that takes longer counts as a miss, and nothing is stored.
"""
import functools
import sys
from typing import Any

import redis

from ..environment import HOST
from . import Need, client_of


@functools.cache
def cache_at(port: int, timeout: float | None) -> Any:
    return redis.Redis(HOST, port, socket_timeout=timeout)


def call(need: Need, path: str) -> bool:
    cache, origin = cache_at(need["redis"], need.get("timeout")), functools.partial(client_of(need["origin"]), need["origin"])
    try:
        if cache.get(path):
            return True
    except redis.TimeoutError:
        print("the cache timed out", file=sys.stderr)
        return origin(path)
    if succeeded := origin(path):
        cache.set(path, 1, ex=3600)
    return succeeded
