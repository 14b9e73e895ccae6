"""{"sentinel": [PORT, ...], "timeout": SECONDS}: writes to Redis. Each new connection asks the sentinels for the primary."""
import functools
from typing import Any

from redis.sentinel import Sentinel

from ..environment import HOST
from . import Need


@functools.cache
def primary(ports: tuple[int, ...], timeout: float) -> Any:
    return Sentinel([(HOST, port) for port in ports], socket_timeout=timeout).master_for("lab")


def call(need: Need, path: str) -> bool:
    return primary(tuple(need["sentinel"]), need["timeout"]).set(path, 1)
