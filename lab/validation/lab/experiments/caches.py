"""A cache loses its entries, or its origin."""
import json
import socket
from pathlib import Path

import pymemcache
import urllib3
from redis import Redis

from ...figures import FAULT_START
from ..environment import HOST, Lab, write
from ..faults import kill
from ..load import Traffic
from ..proof import logged, printed
from ..proxies import nginx, varnish
from ..servers import gunicorn
from ..stores import memcached, redis
from . import experiment


@experiment
def flush_coalesced(lab: Lab) -> Traffic:
    cache = varnish(lab, gunicorn(lab, "origin", 0.5, workers=6))
    lab.at(FAULT_START, lambda: urllib3.HTTPConnectionPool(HOST, cache).request("GET", "/flush"))
    counters = f"varnishstat -1 -n {Path.cwd()}/varnish"
    lab.prove("requests that waited for another one's fetch", printed(counters, r"MAIN.busy_sleep +(\d+)"), at_least=20)
    return Traffic(cache, {"read": 60}, patience=3, keys=100, warm_up=100)


@experiment
def stale_if_error(lab: Lab) -> Traffic:
    cache = nginx(lab, [gunicorn(lab, "origin", 0.1, threads=50)], "proxy_cache_path cache keys_zone=all:1m;",
                  "proxy_cache all; proxy_cache_valid 10s; proxy_cache_use_stale error timeout;")
    kill(lab, "origin")
    lab.prove("stale answers", logged("nginx", "cache STALE"), at_least=100)
    return Traffic(cache, {"read": 40}, patience=3, keys=20, warm_up=20)


@experiment
def refill_timeouts(lab: Lab) -> Traffic:
    cache = redis(lab)
    client = Redis(HOST, cache)
    client.mset({f"/read/{key}": 1 for key in range(540)})
    lab.at(FAULT_START, client.flushall)
    lab.prove("cache misses", lambda: client.info("stats")["keyspace_misses"], at_least=540)
    lab.prove("timeouts of the store", logged("web", "call failed: ReadTimeoutError"), at_least=100)
    need = {"redis": cache, "origin": {"http": gunicorn(lab, "store", 0.2, workers=4), "timeout": 1}}
    return Traffic(gunicorn(lab, "web", 0.05, threads=200, needs=[need]), {"read": 60}, patience=3, keys=540)


@experiment
def shard_lost(lab: Lab) -> Traffic:
    def ejections() -> float:
        with socket.create_connection((HOST, statistics)) as connection:
            return json.load(connection.makefile())["lab"]["server_ejects"]

    shards = [f"   - {HOST}:{memcached(lab, f'shard{number}')}:1 shard{number}" for number in range(3)]
    cache, statistics = lab.free_port(), lab.free_port()
    write("twemproxy.yml", "\n".join(["lab:", f"  listen: {HOST}:{cache}", "  distribution: ketama", "  hash: md5",
                                      "  timeout: 400", "  auto_eject_hosts: true", "  servers:", *shards]))
    lab.start("twemproxy", cache, f"nutcracker -c twemproxy.yml -a {HOST} -s {statistics} -i 1000".split())
    client = pymemcache.Client((HOST, cache), no_delay=True)
    for key in range(1080):
        client.set(f"/read/{key}", b"1", noreply=False)
    kill(lab, "shard0")
    lab.prove("ejections", ejections)
    lab.prove("calls of the store, for about 180 new keys", logged("store", "answered"), at_least=300)
    need = {"memcached": cache, "origin": {"http": gunicorn(lab, "store", 0.2, workers=3), "timeout": 1}}
    return Traffic(gunicorn(lab, "web", 0.05, threads=200, needs=[need]), {"read": 60}, patience=3, keys=1080)
