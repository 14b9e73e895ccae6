"""HTTP caches with the settings that operators add to protect an origin: locks, timeouts and stale answers."""
from pathlib import Path

from ...figures import FAULT_START
from ..environment import HOST, Lab, write
from ..faults import degrade, kill
from ..load import Traffic
from ..proof import connections, logged
from ..proxies import haproxy, nginx, varnish_with
from ..servers import gunicorn
from . import experiment
from .http_caches import apache_cache, caching, origin, squid_cache, varnish_counter


def nginx_cache(lab: Lab, backend: int, settings: str) -> int:
    return caching(nginx(lab, [backend], http=f"proxy_cache_path {Path.cwd()}/cache keys_zone=pages:1m;",
                         server=f"proxy_cache pages; {settings}"))


@experiment
def nginx_lock_slow_origin(lab: Lab) -> Traffic:
    backend = gunicorn(lab, "origin", 0.15, threads=16)
    cache = nginx_cache(lab, backend, "proxy_cache_valid 200 3s; proxy_cache_lock on;")
    degrade(lab, "origin", times=10)
    lab.prove("hits before the fault", logged("nginx", "cache HIT"), at_least=100, since=2, until=FAULT_START)
    lab.prove("requests for expired entries", logged("nginx", "cache EXPIRED"), at_least=50)
    lab.prove("answers of the origin that took a second or more", logged("origin", r"in \d{4} ms"), at_least=50)
    return Traffic(cache, {"read": 30}, patience=3, keys=60, repeated=0.95, stagger=3)


@experiment
def nginx_stale_on_timeout(lab: Lab) -> Traffic:
    backend = gunicorn(lab, "origin", 0.12, workers=6)
    cache = nginx_cache(lab, backend, "proxy_cache_valid 200 15s; proxy_read_timeout 1s; proxy_cache_use_stale error timeout;")
    degrade(lab, "origin", times=8)
    lab.prove("calls that nginx gave up", logged("nginx", "upstream timed out"), at_least=50)
    lab.prove("stale answers", logged("nginx", "cache STALE"), at_least=20)
    return Traffic(cache, {"read": 40}, patience=3, keys=200, repeated=0.9, stagger=15)


@experiment
def varnish_grace_surge(lab: Lab) -> Traffic:
    backend = origin(lab, 0.2, workers=6, cache_control="max-age=1")
    cache = caching(varnish_with(lab, f'backend origin {{ .host = "{HOST}"; .port = "{backend}"; }}'))
    lab.prove("stale answers", varnish_counter("cache_hit_grace"), at_least=100)
    lab.prove("connections that wait for the origin", connections(backend), at_least=8)
    return Traffic(cache, {"read": 12}, patience=3, surge=5, keys=100, repeated=0.9, stagger=10)


@experiment
def squid_stale_runs_out(lab: Lab) -> Traffic:
    backend = origin(lab, 0.08, workers=4, cache_control="max-age=5, stale-if-error=15")
    cache = caching(squid_cache(lab, backend))
    kill(lab, "origin")
    lab.prove("hits before the fault", logged("squid-access", "HIT"), at_least=100, since=2, until=FAULT_START)
    lab.prove("stale answers after a failed call", logged("squid-access", "REFRESH_FAIL_OLD"), at_least=20)
    return Traffic(cache, {"read": 25}, patience=3, keys=50, repeated=0.95, stagger=5)


@experiment
def apache_lock_slow_origin(lab: Lab) -> Traffic:
    backend = origin(lab, 0.1, workers=12, cache_control="max-age=2")
    warnings = write("apache-warnings.log", "", mode=0o666)
    cache = caching(apache_cache(lab, backend, "CacheLock on", f"CacheLockPath {Path.cwd()}/apache/locks",
                                 f'CustomLog {warnings} "%{{Warning}}o"'))
    degrade(lab, "origin", plus=2)
    lab.prove("stale answers", logged("apache-warnings", "Response is stale"), at_least=50)
    lab.prove("answers of the origin that took two seconds or more", logged("origin", r"in 2\d{3} ms"), at_least=50)
    return Traffic(cache, {"read": 35}, patience=3, keys=25, repeated=0.97, stagger=2)


@experiment
def haproxy_cache_errors_retried(lab: Lab) -> Traffic:
    backend = origin(lab, 0.1, workers=8, cache_control="max-age=5")
    cache = haproxy(lab, [backend], "default_backend origin", "cache pages", "total-max-size 16", "max-age 5", "backend origin",
                    "http-request cache-use pages", "http-response cache-store pages")
    front = caching(nginx(lab, [cache], server="proxy_http_version 1.1;"))  # HAProxy caches nothing for HTTP/1.0
    degrade(lab, "origin", errors=0.8)
    lab.prove("hits", logged("haproxy", "<CACHE>"), at_least=50)
    lab.prove("errors that HAProxy forwarded", logged("haproxy", "s0 status 500"), at_least=50)
    return Traffic(front, {"read": 25}, patience=3, retries=1, backoff=0.5, keys=50, repeated=0.9, stagger=5)
