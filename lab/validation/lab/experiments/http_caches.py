"""HTTP caches that obey the Cache-Control header of an origin with few workers."""
import os
from pathlib import Path

import urllib3

from ...figures import FAULT_START
from ..environment import HOST, Lab, LabError, unprivileged, write
from ..faults import degrade, freeze
from ..load import Traffic
from ..proof import Reading, connections, logged, printed
from ..proxies import haproxy, nginx, varnish_with
from ..servers import app_command, gunicorn_arguments
from . import experiment


def origin(lab: Lab, takes: float, workers: int, cache_control: str, threads: int = 1) -> int:
    port = lab.free_port()
    arguments = gunicorn_arguments(port, workers, threads).replace("lab.app", "lab.cacheable_app")
    lab.start("origin", port, ["env", f"LAB_CACHE_CONTROL={cache_control}", *app_command("origin", takes, (), arguments)])
    booted = logged("origin", "Booting worker")
    lab.wait_until("origin", lambda: booted() >= workers)
    return port


def caching(port: int) -> int:
    """Returns the port, after checking that the server behind it stores answers."""
    for _ in range(5):
        urllib3.HTTPConnectionPool(HOST, port).request("GET", "/read/check")
    if not 1 <= logged("origin", "/read/check")() <= 2:
        raise LabError("the cache does not store answers")
    return port


def varnish_counter(name: str) -> Reading:
    return printed(f"varnishstat -n {Path.cwd()}/varnish -1 -f MAIN.{name}", r"\s(\d+)\s")


def squid_cache(lab: Lab, backend: int, *lines: str) -> int:
    """Caches in memory, and logs a line for each request: "TCP_MEM_HIT 200"."""
    port = lab.free_port()
    log = write("squid-access.log", "", mode=0o666)
    file = write("squid.conf", "\n".join([
        f"http_port {HOST}:{port} accel", "http_access allow all", "never_direct allow all", "visible_hostname lab",
        "pid_filename none", "cache_log /dev/null", "logformat lab %Ss %>Hs", f"access_log stdio:{log} lab", "pinger_enable off",
        f"dns_nameservers {HOST}", "shutdown_lifetime 0 seconds", "cache_mem 32 MB", "minimum_expiry_time 0 seconds",
        f"cache_peer {HOST} parent {backend} 0 originserver no-query no-digest no-netdb-exchange", *lines]))
    return lab.start("squid", port, f"/usr/sbin/squid -N -d 1 -n lab{os.getpid()} -f {file}".split(), **unprivileged())


def apache_cache(lab: Lab, backend: int, *lines: str) -> int:
    """mod_cache_disk. Logs a line for each request: "status 200 cache hit"."""
    port, home = lab.free_port(), Path("apache").absolute()
    home.mkdir()
    home.chmod(0o777)  # it runs without root
    log = write("apache-access.log", "", mode=0o666)
    modules = "mpm_event authz_core proxy proxy_http cache cache_disk".split()
    file = write("apache.conf", "\n".join([
        *(f"LoadModule {module}_module /usr/lib/apache2/modules/mod_{module}.so" for module in modules),
        "ServerName lab", f"Listen {HOST}:{port}", "DefaultRuntimeDir .", "PidFile apache.pid", 'ErrorLog "|/bin/cat"',
        "ServerLimit 1", "StartServers 1", "ThreadLimit 150", "ThreadsPerChild 150", "MaxRequestWorkers 150",
        f'CustomLog {log} "status %>s %{{cache-status}}e"', f"CacheRoot {home}", "CacheEnable disk /",
        f"ProxyPass / http://{HOST}:{backend}/", *lines]))
    return lab.start("apache", port, ["/usr/sbin/apache2", "-DFOREGROUND", "-d", str(home), "-f", str(file)], **unprivileged())


@experiment
def squid_collapsed_slow_origin(lab: Lab) -> Traffic:
    backend = origin(lab, 0.1, workers=4, cache_control="max-age=5")
    cache = caching(squid_cache(lab, backend, "collapsed_forwarding on"))
    degrade(lab, "origin", times=20)
    lab.prove("hits before the fault", logged("squid-access", "HIT"), at_least=100, since=2, until=FAULT_START)
    lab.prove("answers of the origin that took a second or more", logged("origin", r"in \d{4} ms"), at_least=20)
    lab.prove("connections that wait for the origin", connections(backend), at_least=8)
    return Traffic(cache, {"read": 40}, patience=3, keys=30, repeated=0.95, stagger=5)


@experiment
def apache_stale_frozen_origin(lab: Lab) -> Traffic:
    backend = origin(lab, 0.15, workers=6, cache_control="max-age=10")
    cache = caching(apache_cache(lab, backend, "ProxyTimeout 2", "CacheStaleOnError on"))
    freeze(lab, "origin")
    lab.prove("calls that Apache gave up", logged("apache", "error reading status line"), at_least=50)
    lab.prove("stale answers", logged("apache-access", "stale content returned"))
    return Traffic(cache, {"read": 30}, patience=3, keys=100, repeated=0.85, stagger=10)


@experiment
def haproxy_cache_surge(lab: Lab) -> Traffic:
    backend = origin(lab, 0.25, workers=4, cache_control="max-age=3")
    cache = haproxy(lab, [backend], "default_backend origin", "cache pages", "total-max-size 16", "max-age 3", "backend origin",
                    "http-request cache-use pages", "http-response cache-store pages", "timeout queue 1s", backend="maxconn 4")
    front = caching(nginx(lab, [cache], server="proxy_http_version 1.1;"))  # HAProxy caches nothing for HTTP/1.0
    lab.prove("hits", logged("haproxy", "<CACHE>"), at_least=50)
    lab.prove("requests that waited too long in the queue", logged("haproxy", "ended sQ"))
    return Traffic(front, {"read": 15}, patience=3, surge=4, keys=80, repeated=0.9)


@experiment
def nginx_microcache_background(lab: Lab) -> Traffic:
    backend = origin(lab, 0.1, workers=8, cache_control="max-age=1")
    cache = nginx(lab, [backend], http=f"proxy_cache_path {Path.cwd()}/cache keys_zone=pages:1m;",
                  server="proxy_cache pages; proxy_cache_lock on; proxy_cache_use_stale updating; "
                         "proxy_cache_background_update on;")
    # nginx keeps a connection open until its background update ends, and the lab's clients read until it closes.
    front = caching(haproxy(lab, [cache], "option http-server-close", "option abortonclose"))
    degrade(lab, "origin", times=7)
    lab.prove("stale answers", logged("nginx", "cache (STALE|UPDATING)"), at_least=100)
    lab.prove("connections that wait for the origin", connections(backend), at_least=8)
    return Traffic(front, {"read": 40}, patience=3, keys=40, repeated=0.75, stagger=2)


@experiment
def varnish_grace_partial_errors(lab: Lab) -> Traffic:
    backend = origin(lab, 0.1, workers=8, cache_control="max-age=5, stale-while-revalidate=60")
    cache = caching(varnish_with(lab, f'backend origin {{ .host = "{HOST}"; .port = "{backend}"; }}'))
    degrade(lab, "origin", errors=0.7)
    lab.prove("errors of the origin", logged("origin", "answered 500"), at_least=50)
    lab.prove("stale answers", varnish_counter("cache_hit_grace"), at_least=20)
    return Traffic(cache, {"read": 40}, patience=3, keys=40, repeated=0.95, stagger=5)


@experiment
def varnish_max_connections(lab: Lab) -> Traffic:
    backend = origin(lab, 0.2, workers=1, threads=16, cache_control="max-age=10")
    cache = caching(varnish_with(lab, f'backend origin {{ .host = "{HOST}"; .port = "{backend}"; .max_connections = 10; }}'))
    degrade(lab, "origin", plus=3)
    lab.prove("fetches that Varnish refused at the limit", varnish_counter("backend_busy"), at_least=50)
    lab.prove("stale answers", varnish_counter("cache_hit_grace"), at_least=20)
    return Traffic(cache, {"read": 45}, patience=5, keys=150, repeated=0.9, stagger=10)
