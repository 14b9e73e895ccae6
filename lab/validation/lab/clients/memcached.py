"""{"memcached": PORT, "origin": NEED}: reads the cache. After a miss or an error, calls the origin and stores its answer."""
import contextlib

import pymemcache

from ..environment import HOST
from . import Need, client_of, thread_connections


def call(need: Need, path: str) -> bool:
    port, kept = need["memcached"], thread_connections()
    if port not in kept:
        kept[port] = pymemcache.Client((HOST, port), timeout=1, no_delay=True, ignore_exc=True)
    if kept[port].get(path):
        return True
    if succeeded := client_of(need["origin"])(need["origin"], path):
        with contextlib.suppress(OSError, pymemcache.MemcacheError):
            kept[port].set(path, b"1", expire=3600, noreply=False)
    return succeeded
