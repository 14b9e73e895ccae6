"""Starts proxies, and returns their ports. What is not set here or in an experiment is the server's default."""
import json
import os
import socket
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import urllib3

from .environment import HOST, Lab, write


def nginx(lab: Lab, backends: Sequence[int], http: str = "", server: str = "", backend: str = "",
          backups: Sequence[int] = (), balance: str = "") -> int:
    """Logs its warnings, and a line for each request: "status 200 after 500, 200 cache MISS"."""
    port = lab.free_port()
    upstream = balance + "".join(f"server {HOST}:{target} {backend};" for target in backends)
    upstream += "".join(f"server {HOST}:{target} backup;" for target in backups)
    paths = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    write("nginx.conf", f"""daemon off; pid nginx.pid; error_log stderr warn; events {{ worker_connections 8000; }}
        http {{ log_format lab 'status $status after $upstream_status cache $upstream_cache_status'; access_log nginx.log lab;
                {paths} {http} upstream app {{ {upstream} }}
                server {{ listen {HOST}:{port}; {server} location / {{ proxy_pass http://app; }} }} }}""")
    return lab.start("nginx", port, nginx_command())


def nginx_command() -> list[str]:
    return ["/usr/sbin/nginx", "-e", "stderr", "-p", os.getcwd(), "-c", "nginx.conf"]


def haproxy(lab: Lab, backends: Sequence[int], *lines: str, backend: str = "") -> int:
    """The backends are app/s0, app/s1 and so on. Logs their states, and a line for each request: "s0 status 503 ended sQ"."""
    port = lab.free_port()
    write("haproxy.cfg", "\n".join([
        "global", "maxconn 4000", "nbthread 1", "stats socket unix@haproxy.socket level admin",
        "defaults", "mode http", "log stdout format raw local0", "log-format '%s status %ST ended %ts'", "timeout connect 5s",
        "timeout client 50s", "timeout server 50s", "listen app", f"bind {HOST}:{port}", *lines,
        *(f"server s{number} {HOST}:{target} {backend}" for number, target in enumerate(backends))]))
    return lab.start("haproxy", port, "/usr/sbin/haproxy -db -f haproxy.cfg".split())


def tell_haproxy(command: str) -> str:
    """Sends a command of HAProxy's runtime API, and returns its answer when it is done."""
    with socket.socket(socket.AF_UNIX) as admin:
        admin.connect("haproxy.socket")
        admin.sendall(f"{command}\n".encode())
        return admin.makefile().read()


def varnish(lab: Lab, origin: int) -> int:
    """A request for /flush empties the cache."""
    return varnish_with(lab, f"""backend origin {{ .host = "{HOST}"; .port = "{origin}"; }}
        sub vcl_recv {{ if (req.url == "/flush") {{ ban("obj.status != 0"); return (synth(200)); }} }}""")


def varnish_with(lab: Lab, vcl: str) -> int:
    """`varnishstat -n $PWD/varnish` reads its counters."""
    port = lab.free_port()
    file = write("lab.vcl", f"vcl 4.1; {vcl}")
    options = f"-F -j none -T none -a {HOST}:{port} -t 3600 -s malloc,32m -p vsl_space=1m".split()
    return lab.start("varnish", port, ["/usr/sbin/varnishd", *options, "-f", str(file), "-n", f"{Path.cwd()}/varnish"])


def traefik(lab: Lab, backends: Sequence[int], middleware: dict[str, Any], **balancer: Any) -> int:
    """`balancer` has further options of the load balancer. Logs each request in the Common Log Format."""
    port = lab.free_port()
    file = write("routes.yaml", json.dumps({"http": {
        "routers": {"app": {"rule": "PathPrefix(`/`)", "service": "app", "middlewares": ["guard"]}},
        "middlewares": {"guard": middleware},
        "services": {"app": {"loadBalancer": {"servers": [{"url": f"http://{HOST}:{target}"} for target in backends],
                                              **balancer}}}}}))
    lab.start("traefik", port, ["traefik", f"--entrypoints.web.address={HOST}:{port}", f"--providers.file.filename={file}",
                                "--accesslog", "--global.checknewversion=false", "--global.sendanonymoususage=false"])
    lab.wait_until("traefik", lambda: urllib3.HTTPConnectionPool(HOST, port).request("GET", "/health").status == 200)
    return port
