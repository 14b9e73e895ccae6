"""{"memcached_ring": [PORT, ...], "timeout": SECONDS, "origin": NEED}: as memcached, but the client spreads the keys.

Each thread keeps its own client, which logs "marking server as dead" when it gives up a node.
"""
import logging

from pymemcache import HashClient

from ..environment import HOST
from . import Need, client_of, thread_connections

LOGGER = logging.getLogger("pymemcache.client.hash")
LOGGER.setLevel(logging.DEBUG)
LOGGER.addHandler(logging.StreamHandler())


def ring_of(ports: list[int], timeout: float) -> HashClient:
    return HashClient([(HOST, port) for port in ports], connect_timeout=timeout, timeout=timeout, no_delay=True, ignore_exc=True)


def call(need: Need, path: str) -> bool:
    ports, kept = tuple(need["memcached_ring"]), thread_connections()
    if ports not in kept:
        kept[ports] = ring_of(list(ports), need["timeout"])
    if kept[ports].get(path):
        return True
    if succeeded := client_of(need["origin"])(need["origin"], path):
        kept[ports].set(path, b"1", expire=3600)
    return succeeded
