"""{"redis": PORT, "origin": NEED}: reads the cache. After a miss, calls the origin and stores its answer."""
import functools
from typing import Any

import redis

from ..environment import HOST
from . import Need, client_of


@functools.cache
def cache_at(port: int) -> Any:
    return redis.Redis(HOST, port)


def call(need: Need, path: str) -> bool:
    cache = cache_at(need["redis"])
    if cache.get(path):
        return True
    if succeeded := client_of(need["origin"])(need["origin"], path):
        cache.set(path, 1, ex=3600)
    return succeeded
