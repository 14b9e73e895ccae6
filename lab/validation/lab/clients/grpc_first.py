"""{"grpc_first": [PORT, ...], "timeout": SECONDS}: a unary call on one channel, which uses the first address that connects.

The channel sends a keepalive ping after 10 s, and waits 5 s for the answer.
"""
import functools
from typing import Any

import grpc

from ..environment import HOST
from . import Need

OPTIONS = [("grpc.keepalive_time_ms", 10000), ("grpc.keepalive_timeout_ms", 5000), ("grpc.enable_http_proxy", 0)]


@functools.cache
def method(ports: tuple[int, ...]) -> Any:
    return grpc.insecure_channel("ipv4:" + ",".join(f"{HOST}:{port}" for port in ports), OPTIONS).unary_unary("/lab/Get")


def call(need: Need, path: str) -> bool:
    return method(tuple(need["grpc_first"]))(path.encode(), timeout=need["timeout"]) == b"ok"
