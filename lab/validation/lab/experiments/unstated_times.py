"""Failures whose course depends on times that no configuration states: how long a caller stays, a takeover or a start takes."""
import functools
import json
import signal
from pathlib import Path

import urllib3

from ...figures import FAULT_END, FAULT_START, RUN_END
from ..environment import HOST, Lab, LabError, write
from ..faults import degrade, drop_packets, freeze, kill
from ..load import Traffic
from ..proof import connections, logged, printed
from ..proxies import haproxy, traefik, varnish_with
from ..servers import grpc_server, gunicorn, three_replicas
from ..stores import etcd, pgbouncer, postgres, rabbitmq, redis, redis_with_sentinels
from . import experiment
from .redundancy import caddy


@experiment
def first_address_frozen(lab: Lab) -> Traffic:
    servers = [grpc_server(lab, f"stock{number}", 0.05, threads=20) for number in range(2)]
    freeze(lab, "stock0")
    lab.prove("calls of the first server before the fault", logged("stock0", "answered"), at_least=200,
              since=0, until=FAULT_START)
    lab.prove("calls that failed", logged("web", "call failed"), at_least=10)
    lab.prove("calls of the second server", logged("stock1", "answered"), at_least=0, until=RUN_END)
    web = gunicorn(lab, "web", 0.05, threads=50, needs=[{"grpc_first": servers, "timeout": 1}])
    return Traffic(web, {"read": 20}, patience=3)


@experiment
def gateway_frozen_follower(lab: Lab) -> Traffic:
    @functools.cache
    def follower() -> str:
        for number, port in enumerate(members):
            status = json.loads(urllib3.HTTPConnectionPool(HOST, port).request("POST", "/v3/maintenance/status", body="{}").data)
            if status["leader"] != status["header"]["member_id"]:
                return f"etcd{number}"
        raise LabError("etcd has no follower")

    members, gateway = etcd(lab, 3), lab.free_port()
    endpoints = ",".join(f"{HOST}:{port}" for port in members)
    lab.start("gateway", gateway, f"etcd gateway start --listen-addr {HOST}:{gateway} --endpoints {endpoints}".split())
    lab.at(FAULT_START, lambda: lab.send_signal(follower(), signal.SIGSTOP))
    lab.at(FAULT_END, lambda: lab.send_signal(follower(), signal.SIGCONT))
    lab.prove("writes that timed out", logged("web", "call failed: ReadTimeoutError"))
    web = gunicorn(lab, "web", 0.05, threads=9, needs=[{"etcd": gateway, "timeout": 2}])
    return Traffic(web, {"order": 15}, patience=3, warm_up=27)


@experiment
def proxy_follows_sentinel(lab: Lab) -> Traffic:
    servers, _ = redis_with_sentinels(lab, down_after_ms=5000)
    proxy = haproxy(lab, servers, "mode tcp", "log-format %s", "option tcp-check", r"tcp-check send info\ replication\r\n",
                    "tcp-check expect string role:master", backend="check")
    lab.wait_until("haproxy", logged("haproxy", "^Server app/s1 is DOWN"))
    kill(lab, "primary")
    lab.prove("sentinels that switched to the replica", logged("sentinel?", r"\+switch-master"), at_least=3)
    lab.prove("new primaries that HAProxy found", logged("haproxy", "^Server app/s1 is UP"))
    web = gunicorn(lab, "web", 0.05, threads=32, needs=[{"redis_shards": [proxy], "timeout": 1}])
    return Traffic(web, {"order": 20}, patience=3)


@experiment
def sessions_outlast_checks(lab: Lab) -> Traffic:
    primary = postgres(lab, "primary")
    standby = postgres(lab, "standby", primary=primary)
    proxy = haproxy(lab, [primary, standby], "mode tcp", "log-format '%s ended %ts'", "balance roundrobin",
                    "option pgsql-check user lab", "timeout server 20s", backend="check")
    drop_packets(lab, standby)
    lab.prove("servers that HAProxy removed", logged("haproxy", "^Server app/s1 is DOWN"))
    lab.prove("sessions that ended by a timeout", logged("haproxy", "^s1 ended [sc]D"))
    web = gunicorn(lab, "web", 0.05, threads=8, needs=[{"postgres": [proxy], "takes": 0.1}])
    return Traffic(web, {"read": 30}, patience=3, warm_up=24)


@experiment
def traefik_survivors_overloaded(lab: Lab) -> Traffic:
    replicas = [gunicorn(lab, f"app{number}", 0.25, workers=3) for number in range(3)]
    proxy = traefik(lab, replicas, {"retry": {"attempts": 2}},
                    healthCheck={"path": "/health", "interval": "10s", "timeout": "3s"})
    kill(lab, "app0")
    lab.prove("requests in a surviving replica", connections(replicas[1]), at_least=8)
    lab.prove("answers of the killed replica", logged("app0", "answered"), at_least=0, at_most=0, since=FAULT_START + 2)
    return Traffic(proxy, {"read": 27}, patience=3)


@experiment
def varnish_probe_window(lab: Lab) -> Traffic:
    replicas = three_replicas(lab)
    backends = "".join(f'backend app{number} {{ .host = "{HOST}"; .port = "{port}"; }}\n' for number, port in enumerate(replicas))
    proxy = varnish_with(lab, f"""import directors;
        probe default {{ .url = "/health"; .interval = 2s; .timeout = 1s; }}
        {backends}
        sub vcl_init {{ new app = directors.round_robin(); {"".join(f"app.add_backend(app{number}); " for number in range(3))} }}
        sub vcl_recv {{ set req.backend_hint = app.backend(); return (pass); }}""")
    drop_packets(lab, replicas[0])
    failures = printed(f"varnishstat -1 -n {Path.cwd()}/varnish -f MAIN.backend_fail", r"backend_fail +(\d+)")
    lab.prove("fetches that failed", failures, at_least=10)
    return Traffic(proxy, {"read": 24}, patience=5)


@experiment
def broker_restart(lab: Lab) -> Traffic:
    web = gunicorn(lab, "web", 0.05, threads=8, needs=[{"reconnecting_amqp": rabbitmq(lab), "only_for": "order"}])
    kill(lab, "rabbitmq")
    lab.prove("connections that were refused", logged("web", "call failed: AMQPConnectionError"), at_least=100)
    lab.prove("starts of the broker", logged("rabbitmq", "Server startup complete"), since=FAULT_END, until=RUN_END)
    return Traffic(web, {"order": 10, "view": 10}, patience=3)


@experiment
def twemproxy_frozen_shard(lab: Lab) -> Traffic:
    shards, proxy = [redis(lab, f"shard{number}") for number in range(3)], lab.free_port()
    file = write("twemproxy.yml", "\n".join([
        "lab:", f"  listen: {HOST}:{proxy}", "  redis: true", "  hash: murmur", "  distribution: ketama", "  timeout: 1000",
        "  auto_eject_hosts: true", "  server_failure_limit: 3", "  server_retry_timeout: 10000", "  servers:",
        *(f"   - {HOST}:{port}:1 shard{number}" for number, port in enumerate(shards))]))
    statistics = lab.free_port()
    lab.start("twemproxy", proxy, f"/usr/sbin/nutcracker -c {file} -a {HOST} -s {statistics}".split())
    freeze(lab, "shard0")
    lab.prove("writes that twemproxy gave up", logged("web", "call failed: .*timed out"), at_least=3)
    web = gunicorn(lab, "web", 0.05, threads=16, needs=[{"redis_shards": [proxy], "timeout": 2}])
    return Traffic(web, {"order": 24}, patience=3)


@experiment
def pooler_wait_timeout(lab: Lab) -> Traffic:
    pool = pgbouncer(lab, postgres(lab), 4, "query_wait_timeout = 1")
    web = gunicorn(lab, "web", 0.05, threads=20, needs=[{"postgres": [pool], "takes": 0.1, "only_for": "buy"}])
    degrade(lab, "db", times=5)
    lab.prove("queries that waited too long", logged("pgbouncer", "closing because: query_wait_timeout"), at_least=30)
    return Traffic(web, {"browse": 15, "buy": 15}, patience=3)


@experiment
def caddy_waits_for_room(lab: Lab) -> Traffic:
    replicas = [gunicorn(lab, f"app{number}", 0.4, workers=4) for number in range(2)]
    # Without max_fails, this version finds no replica healthy. Without fail_duration, it counts no failure.
    proxy = caddy(lab, replicas, "lb_policy least_conn", "unhealthy_request_count 4", "max_fails 1", "lb_try_duration 2s")
    lab.prove("requests that found no room in 2 s", logged("caddy", "no upstreams available"), at_least=30)
    return Traffic(proxy, {"read": 12}, patience=3, surge=3)
