"""Systems with several replicas, shards or consumers, whose rules for a failure can do more harm than the failure."""
import contextlib
from pathlib import Path

import psycopg2
import urllib3

from ...figures import FAULT_END, FAULT_START, RUN_END
from ..clients import amqp
from ..environment import HOST, Lab, write
from ..faults import degrade, freeze, kill
from ..load import Traffic
from ..proof import connections, logged, output_of
from ..proxies import haproxy, nginx
from ..servers import consumer, grpc_server, gunicorn
from ..stores import etcd, postgres, rabbitmq, redis
from . import experiment


def caddy(lab: Lab, backends: list[int], *lines: str) -> int:
    """The lines are options of reverse_proxy. Logs its errors as JSON."""
    port = lab.free_port()
    file = write("Caddyfile", "\n".join([
        "{", "admin off", "auto_https off", "}", f"http://:{port} {{", f"bind {HOST}",
        f"reverse_proxy {' '.join(f'{HOST}:{target}' for target in backends)} {{", *lines, "}", "}"]))
    return lab.start("caddy", port, ["/usr/bin/caddy", "run", "--config", str(file)], env={"HOME": str(Path.cwd())})


def redis_cluster(lab: Lab, count: int, node_timeout_ms: int) -> list[int]:
    """Primaries without replicas, named shard0, shard1 and so on."""
    names = [f"shard{number}" for number in range(count)]
    ports = [redis(lab, name, f"""--cluster-enabled yes --cluster-port {lab.free_port()} --cluster-config-file {name}.nodes
                                  --cluster-node-timeout {node_timeout_ms} --dbfilename {name}.rdb""") for name in names]
    lab.run("create-cluster", ["redis-cli", "--cluster", "create", *(f"{HOST}:{port}" for port in ports), "--cluster-yes"])
    for name in names:
        lab.wait_until(name, logged(name, "Cluster state changed: ok"))
    return ports


def execute(database: int, statement: str) -> int:
    """Returns the number of rows."""
    with contextlib.closing(psycopg2.connect(host=HOST, port=database, user="lab", dbname="postgres")) as connection:
        connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute(statement)
        return cursor.rowcount


@experiment
def cluster_needs_all_shards(lab: Lab) -> Traffic:
    shards = redis_cluster(lab, 3, node_timeout_ms=5000)
    kill(lab, "shard2")
    lab.prove("healthy shards that stopped serving", logged("shard[01]", "Cluster state changed: fail"), at_least=2)
    web = gunicorn(lab, "web", 0.05, threads=200, needs=[{"redis_cluster": shards, "timeout": 1}])
    return Traffic(web, {"order": 25}, patience=3)


@experiment
def flapping_replica(lab: Lab) -> Traffic:
    replicas = [gunicorn(lab, f"app{number}", 0.2, workers=4) for number in range(2)]
    proxy = haproxy(lab, replicas, "balance roundrobin", "option httpchk GET /health",
                    backend="check observe layer7 on-error mark-down")
    degrade(lab, "app0", errors=1)
    lab.prove("ejections", logged("haproxy", "^Server app/s0 is DOWN"), at_least=3)
    lab.prove("returns after passed checks", logged("haproxy", "^Server app/s0 is UP"), at_least=2)
    return Traffic(proxy, {"read": 28}, patience=3)


@experiment
def shared_errors_eject_all(lab: Lab) -> Traffic:
    stock = {"http": gunicorn(lab, "stock", 0.05, threads=50), "timeout": 2}
    replicas = [gunicorn(lab, f"app{number}", 0.05, threads=16, needs=[stock]) for number in range(3)]
    proxy = caddy(lab, replicas, "lb_policy round_robin", "fail_duration 10s", "max_fails 5", "unhealthy_status 5xx")
    degrade(lab, "stock", errors=0.2)
    lab.prove("requests that found all replicas ejected", logged("caddy", "no upstreams available"))
    return Traffic(proxy, {"read": 30}, patience=3)


@experiment
def hot_key(lab: Lab) -> Traffic:
    replicas = [gunicorn(lab, f"app{number}", 0.2, workers=4) for number in range(3)]
    proxy = haproxy(lab, replicas, "balance uri", "http-request set-path /star if { path_beg /star }")  # a single key

    def held() -> list[float]:
        return sorted(connections(port)() for port in replicas)

    lab.prove("requests in the fullest replica", lambda: held()[-1], at_least=50)
    lab.prove("requests in the next one", lambda: held()[-2], at_least=0, at_most=12)
    return Traffic(proxy, {"profile": 21, "star": 3}, patience=3, surge=7, surge_of="star")


@experiment
def sync_standby_lost(lab: Lab) -> Traffic:
    primary = postgres(lab, "primary", "-c synchronous_standby_names=*")
    postgres(lab, "standby", primary=primary)
    execute(primary, "create table orders ()")  # waits for the standby
    kill(lab, "standby")
    lab.prove("commits that wait for the standby",
              lambda: execute(primary, "select from pg_stat_activity where wait_event = 'SyncRep'"), at_least=20)
    query = {"postgres": [primary], "takes": 0.02}
    web = gunicorn(lab, "web", 0.05, threads=40,
                   needs=[{**query, "only_for": "browse"}, {**query, "only_for": "buy", "writes": True}])
    return Traffic(web, {"browse": 27, "buy": 3}, patience=3, warm_up=60)


@experiment
def quorum_lost(lab: Lab) -> Traffic:
    survivor = etcd(lab, 3)[0]

    def lacks_leader() -> bool:
        return b"\netcd_server_has_leader 0" in urllib3.HTTPConnectionPool(HOST, survivor).request("GET", "/metrics").data

    kill(lab, "etcd1")
    kill(lab, "etcd2")
    lab.prove("surviving members without a leader", lacks_leader)
    web = gunicorn(lab, "web", 0.05, threads=12, needs=[{"etcd": survivor, "timeout": 1, "only_for": "order"}])
    return Traffic(web, {"browse": 15, "order": 15}, patience=3)


@experiment
def frozen_rpc_consumer(lab: Lab) -> Traffic:
    broker = rabbitmq(lab)
    for number in range(3):
        consumer(lab, f"worker{number}", broker, 0.25, threads=3, needs=[])
    freeze(lab, "worker0")
    lab.prove("messages in the backlog", lambda: amqp.channel_to(broker).queue_declare(amqp.QUEUE).method.message_count,
              at_least=30)
    lab.prove("messages that the frozen consumer finished", logged("worker0", "answered"), at_least=0, at_most=0,
              since=FAULT_START + 2)
    web = gunicorn(lab, "web", 0.05, threads=100, needs=[{"amqp_rpc": broker, "timeout": 2}])
    return Traffic(web, {"render": 28}, patience=3, warm_up=30)


@experiment
def reconnect_backoff(lab: Lab) -> Traffic:
    stock = grpc_server(lab, "stock", 0.05, threads=20)
    web = gunicorn(lab, "web", 0.05, threads=50, needs=[{"grpc": stock, "timeout": 2, "channels": 4}])
    kill(lab, "stock")
    lab.prove("servers that listen again", lambda: output_of(f"ss -Htln sport = :{stock}").count("\n"),
              since=FAULT_END, until=FAULT_END + 3)
    lab.prove("calls that the channels refused afterwards", logged("web", "call failed"), at_least=10,
              since=FAULT_END + 3, until=RUN_END)
    return Traffic(web, {"read": 30}, patience=3, warm_up=4)


@experiment
def pinned_to_slow_replica(lab: Lab) -> Traffic:
    replicas = [gunicorn(lab, f"stock{number}", 0.1, threads=8, options="--keep-alive 600") for number in range(3)]
    proxy = haproxy(lab, replicas, "mode tcp", "log-format %s", "balance roundrobin")
    degrade(lab, "stock0", times=10)
    lab.prove("slow calls", logged("stock0", r"answered 200 in ([5-9]\d\d|\d{4}) ms"), at_least=30)
    lab.prove("connections that ended", logged("haproxy", r"^s\d"), at_least=0, at_most=0)
    web = gunicorn(lab, "web", 0.05, threads=9, needs=[{"kept_http": proxy, "timeout": 3}])
    return Traffic(web, {"read": 30}, patience=3, warm_up=27)


@experiment
def surge_out_of_memory(lab: Lab) -> Traffic:
    write("app.js", f"""require("http").createServer((request, response) => {{
            const held = new Array(262144).fill(0.5);  // 2 MB, until the answer
            setTimeout(() => response.end(String(held[request.url.length])), 750 + 1500 * Math.random());
        }}).listen(process.argv[2], "{HOST}");""")
    replicas = [lab.free_port() for _ in range(2)]
    for number, port in enumerate(replicas):
        node = f"node --max-old-space-size=64 --max-semi-space-size=1 app.js {port}"
        lab.start(f"app{number}", port, ["sh", "-c", f"ulimit -c 0; while :; do {node}; sleep 3; done"])
    proxy = nginx(lab, replicas)
    lab.prove("crashes", logged("app?", "JavaScript heap out of memory"))
    lab.prove("requests that nginx sent again", logged("nginx", r"^status \d+ after 502, "))
    lab.prove("ejections", logged("nginx", "upstream server temporarily disabled"))
    return Traffic(proxy, {"read": 14}, patience=5, surge=3)
