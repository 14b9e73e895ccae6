"""{"grpc": PORT, "timeout": SECONDS, "channels": COUNT}: a unary call. The channels take turns, each on its own connection."""
import functools
import itertools
from typing import Any

import grpc

from ..environment import HOST
from . import Need

TURN = itertools.count()


@functools.cache
def method(port: int, channel: int) -> Any:
    options = [("grpc.use_local_subchannel_pool", 1), ("grpc.enable_http_proxy", 0)]
    return grpc.insecure_channel(f"ipv4:{HOST}:{port}", options).unary_unary("/lab/Get")


def call(need: Need, path: str) -> bool:
    return method(need["grpc"], next(TURN) % need["channels"])(path.encode(), timeout=need["timeout"]) == b"ok"
