"""The entries of a cache expire while its origin is slow, frozen or dead."""
from pathlib import Path

from ..environment import HOST, Lab
from ..faults import degrade, freeze, kill
from ..load import Traffic
from ..proof import Reading, logged, printed
from ..proxies import nginx, varnish_with
from ..servers import gunicorn
from . import experiment

SLOW_ANSWER = r"answered 200 in \d{4,} ms"


def roomy_origin(lab: Lab) -> int:
    """It has a thread for each call, also when all requests miss and each takes 10 s."""
    return gunicorn(lab, "origin", 0.1, threads=400)


def caching_nginx(lab: Lab, directives: str) -> int:
    return nginx(lab, [roomy_origin(lab)], "proxy_cache_path cache keys_zone=all:1m;", f"proxy_cache all; {directives}")


def caching_varnish(lab: Lab, ttl: int, grace: int) -> int:
    return varnish_with(lab, f"""backend origin {{ .host = "{HOST}"; .port = "{roomy_origin(lab)}"; }}
        sub vcl_backend_response {{ set beresp.ttl = {ttl}s; set beresp.grace = {grace}s; }}""")


def varnish_counter(name: str) -> Reading:
    return printed(f"varnishstat -1 -n {Path.cwd()}/varnish -f MAIN.{name}", rf"{name} +(\d+)")


def four_busy_entries(cache: int) -> Traffic:
    return Traffic(cache, {"read": 20}, patience=3, keys=4, repeated=1, stagger=2)


@experiment
def nginx_short_ttl_slow_origin(lab: Lab) -> Traffic:
    cache = caching_nginx(lab, "proxy_cache_valid 2s;")
    degrade(lab, "origin", plus=8)
    lab.prove("slow answers of the origin", logged("origin", SLOW_ANSWER), at_least=20)
    lab.prove("late answers that reached nginx", logged("nginx", "after 200 cache EXPIRED"), at_least=20, since=26)
    lab.prove("hits on entries that came late", logged("nginx", "cache HIT"), at_least=0, at_most=0, since=26)
    return four_busy_entries(cache)


@experiment
def nginx_short_ttl_ignore_abort(lab: Lab) -> Traffic:
    cache = caching_nginx(lab, "proxy_cache_valid 2s; proxy_ignore_client_abort on;")
    degrade(lab, "origin", plus=8)
    lab.prove("slow answers of the origin", logged("origin", SLOW_ANSWER), at_least=20)
    lab.prove("hits on entries that came late", logged("nginx", "cache HIT"), at_least=20, since=26)
    return four_busy_entries(cache)


@experiment
def varnish_short_ttl_slow_origin(lab: Lab) -> Traffic:
    cache = caching_varnish(lab, ttl=2, grace=0)
    degrade(lab, "origin", plus=9)
    lab.prove("slow answers of the origin", logged("origin", SLOW_ANSWER), at_least=4, at_most=16)  # one at a time for each entry
    lab.prove("requests that waited for another one's fetch", varnish_counter("busy_sleep"), at_least=100)
    return four_busy_entries(cache)


@experiment
def varnish_grace_frozen(lab: Lab) -> Traffic:
    cache = caching_varnish(lab, ttl=5, grace=300)
    freeze(lab, "origin")
    lab.prove("answers of the frozen origin", logged("origin", "answered"), at_least=0, at_most=0, since=22)
    lab.prove("answers with an expired entry", varnish_counter("cache_hit_grace"), at_least=200)
    return Traffic(cache, {"read": 20}, patience=3, keys=10, stagger=5)


@experiment
def nginx_stale_long_tail(lab: Lab) -> Traffic:
    cache = caching_nginx(lab, "proxy_cache_valid 10s; proxy_cache_use_stale error timeout;")
    kill(lab, "origin")
    lab.prove("expired entries before the fault", logged("nginx", "cache EXPIRED"), at_least=30, since=10, until=20)
    lab.prove("stale answers", logged("nginx", "cache STALE"), at_least=100)
    return Traffic(cache, {"read": 12}, patience=3, keys=120, repeated=1, stagger=10)


@experiment
def nginx_caches_errors(lab: Lab) -> Traffic:
    cache = caching_nginx(lab, "proxy_cache_valid 10s; proxy_cache_valid 502 30s;")
    kill(lab, "origin", until=27)
    lab.prove("errors from the cache after the origin's return", logged("nginx", "status 502 .* cache HIT"),
              at_least=50, since=32)
    return Traffic(cache, {"read": 20}, patience=3, keys=20, repeated=1, stagger=11)
