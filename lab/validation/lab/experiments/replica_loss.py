"""One replica, shard or node fails, and the reactions of its callers and supervisors decide how far the harm spreads."""
import json
from pathlib import Path

from ...figures import FAULT_END, FAULT_START, RUN_END
from ..clients import amqp, memcached_ring
from ..environment import HOST, Lab, unprivileged, write
from ..faults import degrade, drop_packets, freeze, kill
from ..load import Traffic
from ..proof import connections, logged
from ..proxies import haproxy
from ..servers import consumer, grpc_server, gunicorn
from ..stores import memcached, rabbitmq, redis, redis_with_sentinels
from . import experiment


def apache(lab: Lab, backends: list[int]) -> int:
    """mod_proxy_balancer with its defaults: a member that refuses a connection is out for 60 s."""
    port = lab.free_port()
    modules = "mpm_event authz_core proxy proxy_http proxy_balancer lbmethod_byrequests slotmem_shm".split()
    Path("apache").mkdir()
    Path("apache").chmod(0o777)  # it runs without root
    file = write("apache.conf", "\n".join([
        *(f"LoadModule {module}_module /usr/lib/apache2/modules/mod_{module}.so" for module in modules),
        "ServerName lab", f"Listen {HOST}:{port}", "DefaultRuntimeDir .", "PidFile apache.pid", 'ErrorLog "|/bin/cat"',
        "ServerLimit 1", "StartServers 1", "ThreadLimit 400", "ThreadsPerChild 400", "MaxRequestWorkers 400",
        "<Proxy balancer://app>", *(f"BalancerMember http://{HOST}:{target}" for target in backends), "</Proxy>",
        "ProxyPass / balancer://app/"]))
    return lab.start("apache", port, ["/usr/sbin/apache2", "-DFOREGROUND", "-d", f"{Path.cwd()}/apache", "-f", str(file)],
                     **unprivileged())


@experiment
def ejection_outlasts_crash(lab: Lab) -> Traffic:
    replicas = [gunicorn(lab, f"app{number}", 0.25, workers=3) for number in range(3)]
    proxy = apache(lab, replicas)
    kill(lab, "app0")
    lab.prove("ejections", logged("apache", "disabling worker"))
    lab.prove("requests for the restarted replica until second 78", logged("app0", "answered"), at_least=0, at_most=0,
              since=FAULT_END, until=78)
    lab.prove("requests for it afterwards", logged("app0", "answered"), at_least=50, since=78, until=RUN_END)
    return Traffic(proxy, {"read": 28}, patience=3)


@experiment
def memory_cascade(lab: Lab) -> Traffic:
    write("app.js", f"""require("http").createServer((request, response) => {{
            const held = new Array(262144).fill(0.5);  // 2 MB, until the answer
            setTimeout(() => response.end(String(held[request.url.length])), 900 + 1800 * Math.random());
        }}).listen(process.argv[2], "{HOST}");""")
    replicas = [lab.free_port() for _ in range(3)]
    for number, port in enumerate(replicas):
        node = f"node --max-old-space-size=64 --max-semi-space-size=1 app.js {port}"
        lab.start(f"app{number}", port, ["sh", "-c", f"ulimit -c 0; while :; do {node}; sleep 3; done"])
    kill(lab, "app0")
    lab.prove("crashes of the other replicas", logged("app[12]", "JavaScript heap out of memory"))
    return Traffic(haproxy(lab, replicas, "balance roundrobin", "option redispatch", backend="check"), {"read": 30}, patience=5)


@experiment
def pinned_after_crash(lab: Lab) -> Traffic:
    replicas = [grpc_server(lab, f"stock{number}", 0.25, threads=3) for number in range(3)]
    proxy = haproxy(lab, replicas, "mode tcp", "log-format %s", "balance roundrobin", "option redispatch", backend="check")
    kill(lab, "stock0")
    lab.prove("calls of the replica before its crash, of about 560", logged("stock0", "answered"), at_least=140, at_most=240,
              since=0, until=FAULT_START)
    lab.prove("returns to the balancer", logged("haproxy", "^Server app/s0 is UP"), since=FAULT_END, until=RUN_END)
    lab.prove("calls of the replica afterwards", logged("stock0", "answered"), at_least=0, at_most=0,
              since=FAULT_END, until=RUN_END)
    web = gunicorn(lab, "web", 0.05, threads=200, needs=[{"grpc": proxy, "timeout": 2, "channels": 6}])
    return Traffic(web, {"read": 28}, patience=3, warm_up=6)


@experiment
def restart_backoff(lab: Lab) -> Traffic:
    store, port = redis(lab), lab.free_port()
    write("web.js", f"""const waiting = [];
        const server = require("http").createServer((request, response) => setTimeout(() => {{
            if (!request.url.startsWith("/buy")) return response.end("ok");
            waiting.push(response);
            store.write("PING\\r\\n");
        }}, 25 + 50 * Math.random()));
        const store = require("net").connect({store}, "{HOST}", () => server.listen({port}, "{HOST}")).setNoDelay();
        store.on("data", data => waiting.splice(0, data.length / "+PONG\\r\\n".length).forEach(each => each.end("ok")));
        store.on("close", () => process.exit(1));""")
    # Supervisor gives its child a process group of its own, so the child must die with it.
    write("supervisord.conf", "\n".join([
        "[supervisord]", "nodaemon=true", "logfile=/dev/null", "logfile_maxbytes=0", "[program:web]",
        "command=setpriv --pdeathsig KILL sh -c 'sleep 2; exec node web.js'", "autorestart=true", "startsecs=5",
        "startretries=20", "redirect_stderr=true", "stdout_logfile=web.log"]))
    lab.start("supervisor", port, "supervisord -c supervisord.conf".split())
    lab.wait_until("supervisor", logged("supervisor", "entered RUNNING state"))
    kill(lab, "redis")
    lab.prove("exits of web", logged("supervisor", "exited: web"), at_least=4)
    return Traffic(port, {"browse": 20, "buy": 10}, patience=3)


@experiment
def breaker_frees_threads(lab: Lab) -> Traffic:
    payment = {"http": gunicorn(lab, "payment", 0.1, threads=200), "timeout": 2}
    web = gunicorn(lab, "web", 0.05, threads=8, needs=[{"breaker": payment, "failures": 5, "recovery": 10, "only_for": "buy"}])
    degrade(lab, "payment", plus=3)
    lab.prove("calls that the open breaker refused", logged("web", "call failed: CircuitBreakerError"), at_least=100)
    return Traffic(web, {"browse": 20, "buy": 10}, patience=3)


@experiment
def waiting_clients_pile_up(lab: Lab) -> Traffic:
    replicas = [gunicorn(lab, f"app{number}", 0.1, workers=2) for number in range(3)]
    degrade(lab, "app0", times=6)
    lab.prove("clients that wait for the slow replica, of 24", connections(replicas[0]), at_least=10, at_most=24)
    return Traffic(haproxy(lab, replicas, "balance roundrobin"), {"read": 24 / 0.7}, patience=10, clients=24)


@experiment
def frozen_shard(lab: Lab) -> Traffic:
    shards = [redis(lab, f"shard{number}") for number in range(4)]
    web = gunicorn(lab, "web", 0.05, threads=12, needs=[{"redis_shards": shards, "timeout": 2}])
    freeze(lab, "shard0")
    lab.prove("timeouts of the shard", logged("web", "call failed: TimeoutError"), at_least=100)
    lab.prove("requests in the backlog of web", connections(web), at_least=40)
    return Traffic(web, {"order": 30}, patience=3)


@experiment
def frozen_cache_node(lab: Lab) -> Traffic:
    nodes = [memcached(lab, f"cache{number}") for number in range(3)]
    memcached_ring.ring_of(nodes, timeout=5).set_many({f"/read/{key}": b"1" for key in range(540)}, noreply=False)
    store = {"http": gunicorn(lab, "store", 0.2, workers=2), "timeout": 2}
    web = gunicorn(lab, "web", 0.05, workers=12, needs=[{"memcached_ring": nodes, "timeout": 0.5, "origin": store}])
    freeze(lab, "cache0")
    lab.prove("workers that gave up the node", logged("web", "marking server as dead"), at_least=6)
    lab.prove("calls of the store, for about 90 new keys", logged("store", "answered"), at_least=150)
    return Traffic(web, {"read": 30}, patience=3, keys=540)


@experiment
def full_queue(lab: Lab) -> Traffic:
    definitions = write("definitions.json", json.dumps({
        "vhosts": [{"name": "/"}], "users": [{"name": "guest", "password": "guest", "tags": ""}],
        "permissions": [{"user": "guest", "vhost": "/", "configure": ".*", "write": ".*", "read": ".*"}],
        "policies": [{"vhost": "/", "name": "limit", "pattern": amqp.QUEUE, "apply-to": "queues", "priority": 0,
                      "definition": {"max-length": 120, "overflow": "reject-publish"}}]}))
    broker = rabbitmq(lab, f"load_definitions = {definitions}")
    for number in range(2):
        consumer(lab, f"worker{number}", broker, 0.22, threads=4, needs=[])
    kill(lab, "worker0")
    lab.prove("messages in the backlog", lambda: amqp.channel_to(broker).queue_declare(amqp.QUEUE).method.message_count,
              at_least=100, at_most=125)
    lab.prove("messages that the broker refused", logged("web", "call failed: NackError"), at_least=20)
    return Traffic(gunicorn(lab, "web", 0.05, threads=50, needs=[{"confirmed_amqp": broker}]), {"order": 30}, patience=3)


@experiment
def sentinel_partition(lab: Lab) -> Traffic:
    (primary, _), sentinels = redis_with_sentinels(lab, down_after_ms=10000)
    drop_packets(lab, primary)
    lab.prove("sentinels that switched to the replica", logged("sentinel?", r"\+switch-master"), at_least=3)
    web = gunicorn(lab, "web", 0.05, threads=16, needs=[{"sentinel": sentinels, "timeout": 2, "only_for": "buy"}])
    return Traffic(web, {"browse": 15, "buy": 15}, patience=3)
