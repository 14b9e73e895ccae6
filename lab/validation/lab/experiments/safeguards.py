"""A safeguard meets its failure: a backup, a limit, a check, a retry, a breaker or a failover. Some help, and some harm."""
import re
from pathlib import Path

from ...figures import FAULT_END, RUN_END
from ..environment import HOST, Lab
from ..faults import degrade, drop_packets, freeze, kill
from ..load import Traffic
from ..proof import connections, logged, output_of
from ..proxies import haproxy, nginx, varnish_with
from ..servers import consumer, gunicorn, three_replicas
from ..stores import pgbouncer, postgres, rabbitmq, redis
from . import experiment
from .redundancy import caddy


@experiment
def backup_too_small(lab: Lab) -> Traffic:
    main, spare = gunicorn(lab, "main", 0.2, workers=10), gunicorn(lab, "spare", 0.2, workers=4)
    kill(lab, "main")
    lab.prove("ejections", logged("nginx", "upstream server temporarily disabled"))
    lab.prove("requests in the backup", connections(spare), at_least=40)
    return Traffic(nginx(lab, [main], backups=[spare]), {"read": 26}, patience=3)


@experiment
def frozen_behind_maxconn(lab: Lab) -> Traffic:
    proxy = haproxy(lab, three_replicas(lab, takes=0.3), "balance roundrobin", "timeout queue 1s", "timeout server 10s",
                    backend="check maxconn 4")
    freeze(lab, "app0")
    lab.prove("timeouts of the frozen replica", logged("haproxy", "^s0 status 504"), at_least=4, at_most=12)
    lab.prove("requests that left the queue unserved", logged("haproxy", "ended sQ"))
    lab.prove("removals by the TCP check", logged("haproxy", "is DOWN"), at_least=0, at_most=0)
    return Traffic(proxy, {"read": 32}, patience=3)


@experiment
def worker_timeout(lab: Lab) -> Traffic:
    payment = {"http": gunicorn(lab, "payment", 0.1, threads=50), "only_for": "buy"}
    web = gunicorn(lab, "web", 0.05, workers=8, needs=[payment], options="--timeout 3")
    freeze(lab, "payment")
    lab.prove("workers that gunicorn killed", logged("web", "WORKER TIMEOUT"), at_least=20)
    return Traffic(web, {"browse": 24, "buy": 3}, patience=3)


@experiment
def pooler_login_retry(lab: Lab) -> Traffic:
    query = {"postgres": [pgbouncer(lab, postgres(lab), pool_size=5)], "takes": 0.05, "only_for": "buy"}
    kill(lab, "postgres")
    lab.prove("refused connections to the database", logged("pgbouncer", "closing because: connect failed"))
    lab.prove("clients that PgBouncer turned away", logged("pgbouncer", "server login has been failing"))
    return Traffic(gunicorn(lab, "web", 0.05, threads=16, needs=[query]), {"browse": 15, "buy": 15}, patience=3, warm_up=32)


@experiment
def cluster_failover(lab: Lab) -> Traffic:
    names = [f"node{number}" for number in range(6)]  # the first three become the primaries
    ports = [redis(lab, name, f"""--cluster-enabled yes --cluster-port {lab.free_port()} --cluster-config-file {name}.nodes
                                  --cluster-node-timeout 5000 --cluster-require-full-coverage no --dbfilename {name}.rdb
                                  --repl-diskless-sync-delay 0""") for name in names]
    lab.run("create-cluster", ["redis-cli", "--cluster", "create", *(f"{HOST}:{port}" for port in ports),
                               "--cluster-replicas", "1", "--cluster-yes"])
    for name in names:
        lab.wait_until(name, logged(name, "Cluster state changed: ok"))
    for name in names[3:]:
        lab.wait_until(name, logged(name, "Finished with success"))
    kill(lab, "node2")
    lab.prove("replicas that took over", logged("node[345]", "Failover election won"), at_most=1)
    web = gunicorn(lab, "web", 0.05, threads=12, needs=[{"redis_cluster": ports[:3], "timeout": 1}])
    return Traffic(web, {"order": 30}, patience=3)


@experiment
def breaker_across_shards(lab: Lab) -> Traffic:
    shards = {"redis_shards": [redis(lab, f"shard{number}") for number in range(2)], "timeout": 1}
    web = gunicorn(lab, "web", 0.05, threads=16, needs=[{"breaker": shards, "failures": 5, "recovery": 5}])
    kill(lab, "shard0")
    lab.prove("calls that the open breaker refused", logged("web", "call failed: CircuitBreakerError"), at_least=100)
    return Traffic(web, {"order": 30}, patience=3)


def sick_in_varnish() -> int:
    """The backends that passed fewer than three of their last five probes. Each bit of `happy` is one probe."""
    histories = re.findall(r"\.happy +(\d+)", output_of(f"varnishstat -1 -n {Path.cwd()}/varnish -f VBE.*.happy"))
    return sum((int(history) & 0b11111).bit_count() < 3 for history in histories)


@experiment
def deep_probes_remove_all(lab: Lab) -> Traffic:
    payment = {"http": gunicorn(lab, "payment", 0.1, threads=100), "timeout": 5, "only_for": "buy"}
    replicas = {f"app{number}": gunicorn(lab, f"app{number}", 0.05, threads=16, needs=[payment]) for number in range(3)}
    proxy = varnish_with(lab, "\n".join([
        "import directors;",
        'probe default { .url = "/buy/probe"; .interval = 2s; .timeout = 1s; .window = 5; .threshold = 3; .initial = 5; }',
        *(f'backend {name} {{ .host = "{HOST}"; .port = "{port}"; }}' for name, port in replicas.items()),
        "sub vcl_init { new app = directors.round_robin();", *(f"app.add_backend({name});" for name in replicas), "}",
        "sub vcl_recv { set req.backend_hint = app.backend(); return (pass); }"]))
    degrade(lab, "payment", plus=1.5)
    lab.prove("replicas that the probes removed", sick_in_varnish, at_least=3)
    return Traffic(proxy, {"browse": 20, "buy": 10}, patience=3)


@experiment
def waiting_clients_frozen_replica(lab: Lab) -> Traffic:
    replicas = three_replicas(lab)
    proxy = caddy(lab, replicas, "health_uri /health", "health_interval 10s", "health_timeout 5s")
    freeze(lab, "app0")
    lab.prove("requests in the frozen replica", connections(replicas[0]), at_least=10)
    lab.prove("checks that failed", logged("caddy", "health_checker.*HTTP request failed"))
    return Traffic(proxy, {"read": 24 / 0.7}, patience=5, clients=24)


@experiment
def partition_one_replica(lab: Lab) -> Traffic:
    replicas = three_replicas(lab, takes=0.2)
    proxy = haproxy(lab, replicas, "balance roundrobin", "timeout connect 1s", "retries 3", "option redispatch 1",
                    "log-format '%s status %ST retries %rc'", backend="check")
    drop_packets(lab, replicas[0])
    lab.prove("requests that went to another replica", logged("haproxy", r"retries \+"), at_least=20)
    lab.prove("removals", logged("haproxy", "^Server app/s0 is DOWN"))
    lab.prove("returns", logged("haproxy", "^Server app/s0 is UP"), since=FAULT_END, until=RUN_END)
    return Traffic(proxy, {"read": 30}, patience=3)


@experiment
def consumer_requeues(lab: Lab) -> Traffic:
    broker, port_for_first = rabbitmq(lab), lab.free_port()
    stock = gunicorn(lab, "stock", 0.1, threads=50, options=f"-b {HOST}:{port_for_first}")
    for number, port in enumerate([port_for_first, stock, stock]):
        consumer(lab, f"worker{number}", broker, 0.1, threads=4, needs=[{"http": port, "timeout": 1}])
    drop_packets(lab, port_for_first)
    lab.prove("messages that the consumer gave back", logged("worker0", "answered 500"), at_least=40)
    web = gunicorn(lab, "web", 0.05, threads=100, needs=[{"amqp_rpc": broker, "timeout": 2}])
    return Traffic(web, {"render": 28}, patience=3, warm_up=30)
