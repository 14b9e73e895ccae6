"""{"redis_shards": [PORT, ...], "timeout": SECONDS}: writes to the one server that the hash of the path selects."""
import functools
import zlib
from typing import Any

import redis

from ..environment import HOST
from . import Need


@functools.cache
def shard_at(port: int, timeout: float) -> Any:
    return redis.Redis(HOST, port, socket_timeout=timeout)


def call(need: Need, path: str) -> bool:
    ports = need["redis_shards"]
    return shard_at(ports[zlib.crc32(path.encode()) % len(ports)], need["timeout"]).set(path, 1)
