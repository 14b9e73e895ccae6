"""The real side of each case: starts the servers, schedules the fault, and returns the traffic.

The `about` of the scenario with the same name describes the experiment.
"""
import signal
from collections.abc import Callable
from pathlib import Path

import urllib3
from redis import Redis

from ..figures import FAULT_START
from .environment import HOST, Lab, write
from .faults import degrade, freeze, kill
from .load import Traffic
from .servers import (consumer, gunicorn, haproxy, monit_command, nginx, nginx_command, pgbouncer, postgres, postgres_program,
                      rabbitmq, redis, supervised_gunicorn, tomcat, varnish)

Experiment = Callable[[Lab], Traffic]
EXPERIMENTS: dict[str, Experiment] = {}


def experiment(function: Experiment) -> Experiment:
    EXPERIMENTS[function.__name__.replace("_", "-")] = function
    return function


def three_replicas(lab: Lab) -> list[int]:
    return [gunicorn(lab, f"app{number}", 0.1, workers=4) for number in range(3)]


def shop(lab: Lab, workers: int = 1, threads: int = 1) -> int:
    payment = gunicorn(lab, "payment", 0.1, threads=200)
    return gunicorn(lab, "web", 0.05, workers, threads, needs=[{"http": payment, "timeout": 5, "only_for": "buy"}])


def partitioned_link(lab: Lab, target: int) -> int:
    """A TCP relay that is silent during the fault. Afterwards it delivers what was sent, as retransmission would."""
    freeze(lab, "haproxy")
    return haproxy(lab, [target], "mode tcp", "timeout client 1h", "timeout server 1h")


def consumer_outage(lab: Lab, consumers: int) -> Traffic:
    broker = rabbitmq(lab)
    database = {"sql": [pgbouncer(lab, postgres(lab), pool_size=5)], "takes": 0.1}
    consumer(lab, "worker", broker, 0.05, consumers, needs=[database])
    kill(lab, "worker")
    return Traffic(gunicorn(lab, "web", 0.05, threads=100, needs=[database, {"amqp": broker}]), {"order": 15}, patience=1)


@experiment
def control_down(lab: Lab) -> Traffic:
    web = shop(lab, threads=50)
    kill(lab, "payment")
    return Traffic(web, {"browse": 30, "buy": 10}, patience=5)


@experiment
def overload(lab: Lab) -> Traffic:
    proxy = haproxy(lab, [gunicorn(lab, "app", 0.1, workers=4)], "timeout queue 500ms", backend="maxconn 4")
    return Traffic(proxy, {"read": 25}, patience=3, surge=3)


@experiment
def backlog(lab: Lab) -> Traffic:
    return Traffic(gunicorn(lab, "app", 0.1, workers=4), {"read": 20}, patience=3, surge=3)


@experiment
def retry_storm(lab: Lab) -> Traffic:
    degrade(lab, "app", times=3, until=30)
    return Traffic(gunicorn(lab, "app", 0.1, workers=4), {"read": 25}, patience=1, retries=2)


@experiment
def rate_limit(lab: Lab) -> Traffic:
    proxy = nginx(lab, [gunicorn(lab, "app", 0.1, threads=50)], "limit_req_zone $server_port zone=all:1m rate=30r/s;",
                  "limit_req zone=all burst=20 nodelay;")
    return Traffic(proxy, {"read": 20}, patience=3, surge=4)


@experiment
def slow_dependency(lab: Lab) -> Traffic:
    degrade(lab, "payment", plus=2)
    return Traffic(shop(lab, workers=8), {"browse": 30, "buy": 10}, patience=5)


@experiment
def slow_optional(lab: Lab) -> Traffic:
    tips = gunicorn(lab, "tips", 0.1, threads=200)
    web = gunicorn(lab, "web", 0.05, threads=12, needs=[{"http": tips, "timeout": 1, "optional": True}])
    degrade(lab, "tips", plus=3)
    return Traffic(web, {"read": 30}, patience=3)


@experiment
def bulkhead(lab: Lab) -> Traffic:
    proxy = nginx(lab, [shop(lab, workers=8)], "limit_conn_zone $server_port zone=buy:1m;",
                  "location /buy { limit_conn buy 4; proxy_pass http://app; }")
    degrade(lab, "payment", plus=2)
    return Traffic(proxy, {"browse": 30, "buy": 10}, patience=5)


@experiment
def pool_no_timeout(lab: Lab) -> Traffic:
    pool = pgbouncer(lab, postgres(lab), pool_size=5)
    web = gunicorn(lab, "web", 0.05, threads=64, needs=[{"sql": [pool], "takes": 0.1, "only_for": "buy"}])
    degrade(lab, "db", times=4)
    return Traffic(web, {"browse": 20, "buy": 30}, patience=3)


@experiment
def slow_replica_round_robin(lab: Lab) -> Traffic:
    degrade(lab, "app0", times=5)
    return Traffic(nginx(lab, three_replicas(lab)), {"read": 60}, patience=3)


@experiment
def failing_replica_leastconn(lab: Lab) -> Traffic:
    degrade(lab, "app0", errors=1)
    return Traffic(haproxy(lab, three_replicas(lab), "balance leastconn"), {"read": 60}, patience=3)


@experiment
def frozen_nginx(lab: Lab) -> Traffic:
    freeze(lab, "app0")
    return Traffic(nginx(lab, three_replicas(lab), server="proxy_read_timeout 1s;"), {"read": 45}, patience=3)


@experiment
def checks_overload(lab: Lab) -> Traffic:
    replicas = [gunicorn(lab, f"app{number}", 0.2, workers=4) for number in range(3)]
    proxy = haproxy(lab, replicas, "balance roundrobin", "option httpchk GET /health", "timeout check 1s", backend="check")
    return Traffic(proxy, {"read": 40}, patience=15, surge=2)


@experiment
def flush_coalesced(lab: Lab) -> Traffic:
    cache = varnish(lab, gunicorn(lab, "origin", 0.5, workers=6))
    lab.at(FAULT_START, lambda: urllib3.HTTPConnectionPool(HOST, cache).request("GET", "/flush"))
    return Traffic(cache, {"read": 60}, patience=3, keys=100, prefetch=True)


@experiment
def stale_if_error(lab: Lab) -> Traffic:
    cache = nginx(lab, [gunicorn(lab, "origin", 0.1, threads=50)], "proxy_cache_path cache keys_zone=all:1m;",
                  "proxy_cache all; proxy_cache_valid 10s; proxy_cache_use_stale error timeout;")
    kill(lab, "origin")
    return Traffic(cache, {"read": 40}, patience=3, keys=20, prefetch=True)


@experiment
def refill_timeouts(lab: Lab) -> Traffic:
    cache = redis(lab)
    client = Redis(HOST, cache)
    client.mset({f"/read/{key}": 1 for key in range(540)})
    lab.at(FAULT_START, client.flushall)
    need = {"cache": cache, "http": gunicorn(lab, "store", 0.2, workers=4), "timeout": 1}
    return Traffic(gunicorn(lab, "web", 0.05, threads=200, needs=[need]), {"read": 60}, patience=3, keys=540)


@experiment
def backlog_threads(lab: Lab) -> Traffic:
    return backlog(lab)


@experiment
def partition_service(lab: Lab) -> Traffic:
    payment = gunicorn(lab, "payment", 0.1, threads=200)
    web = gunicorn(lab, "web", 0.05, threads=16,
                   needs=[{"http": partitioned_link(lab, payment), "timeout": 2, "only_for": "buy"}])
    office = gunicorn(lab, "office", 0.05, threads=16, needs=[{"http": payment, "timeout": 2}])
    return Traffic(web, {"browse": 16, "buy": 16, "refund": 8}, patience=3, other_ports={"refund": office})


@experiment
def partition_database(lab: Lab) -> Traffic:
    need = {"sql": [partitioned_link(lab, postgres(lab))], "takes": 0.1, "only_for": "buy"}
    return Traffic(gunicorn(lab, "web", 0.05, workers=8, needs=[need]), {"browse": 15, "buy": 15}, patience=3)


@experiment
def broker_backlog(lab: Lab) -> Traffic:
    return consumer_outage(lab, consumers=64)


@experiment
def broker_few_consumers(lab: Lab) -> Traffic:
    return consumer_outage(lab, consumers=8)


@experiment
def postgres_failover(lab: Lab) -> Traffic:
    primary = postgres(lab, "primary")
    standby = postgres(lab, "standby", primary=primary)
    promote = f"{postgres_program('psql')} -h {HOST} -p {standby} -U lab -c 'select pg_promote()' postgres"
    lab.spawn("monit", monit_command("primary", 5, f"""check host primary with address {HOST}
        if failed port {primary} with timeout 1 seconds for 3 cycles then exec "{promote}" """))
    lab.wait_until("monit", Path("primary.monit-pid").exists)
    lab.at(FAULT_START, lambda: lab.send_signal("primary", signal.SIGQUIT))  # all its processes exit without a checkpoint
    web = gunicorn(lab, "web", 0.05, workers=8, needs=[{"sql": [primary, standby], "takes": 0.1}])
    return Traffic(web, {"order": 20}, patience=3)


@experiment
def restart_loop(lab: Lab) -> Traffic:
    replicas = [supervised_gunicorn(lab, f"app{number}", 0.2, workers=4, startup=8) for number in range(3)]
    proxy = haproxy(lab, replicas, "balance roundrobin", "retries 0", "option httpchk GET /health", "timeout check 1s",
                    backend="check rise 1")
    return Traffic(proxy, {"read": 48}, patience=3, surge=2)


@experiment
def slow_replica_leastconn(lab: Lab) -> Traffic:
    degrade(lab, "app0", times=20)
    return Traffic(haproxy(lab, three_replicas(lab), "balance leastconn"), {"read": 60}, patience=3)


@experiment
def retry_deadline(lab: Lab) -> Traffic:
    replicas = [gunicorn(lab, f"app{number}", 0.1, threads=100) for number in range(3)]
    proxy = nginx(lab, replicas, server="proxy_read_timeout 1s; proxy_next_upstream_timeout 1500ms;", backend="max_fails=0")
    degrade(lab, "app0", plus=3)
    degrade(lab, "app1", plus=3)
    return Traffic(proxy, {"read": 30}, patience=5)


@experiment
def retry_without_500(lab: Lab) -> Traffic:
    degrade(lab, "app0", errors=1)
    return Traffic(nginx(lab, three_replicas(lab), backend="max_fails=0"), {"read": 30}, patience=3)


@experiment
def retry_with_500(lab: Lab) -> Traffic:
    proxy = nginx(lab, three_replicas(lab), server="proxy_next_upstream error timeout http_500;", backend="max_fails=0")
    degrade(lab, "app0", errors=1)
    return Traffic(proxy, {"read": 30}, patience=3)


@experiment
def throttle_ends_storm(lab: Lab) -> Traffic:
    def set_limit(directive: str) -> None:
        write("limit.conf", directive)
        lab.run("reload", [*nginx_command(), "-s", "reload"])

    write("limit.conf", "")
    proxy = nginx(lab, [gunicorn(lab, "app", 0.1, workers=4)], "limit_req_zone $server_port zone=all:1m rate=10r/s;",
                  "include limit.conf;")
    degrade(lab, "app", times=3, until=30)
    lab.at(40, lambda: set_limit("limit_req zone=all burst=10 nodelay;"))
    lab.at(80, lambda: set_limit(""))
    return Traffic(proxy, {"read": 25}, patience=1, retries=2)


@experiment
def nested_pools(lab: Lab) -> Traffic:
    stock = gunicorn(lab, "stock", 0.1, threads=200)
    orders = gunicorn(lab, "orders", 0.05, workers=4, needs=[{"http": stock, "timeout": 5}])
    web = gunicorn(lab, "web", 0.05, threads=16, needs=[{"http": orders, "timeout": 2, "only_for": "buy"}])
    degrade(lab, "stock", plus=1)
    return Traffic(web, {"browse": 15, "buy": 15}, patience=3)


@experiment
def max_connections(lab: Lab) -> Traffic:
    need = {"sql": [postgres(lab, options="-c max_connections=8")], "takes": 0.1, "keep_connection": False}
    degrade(lab, "db", times=10)
    return Traffic(gunicorn(lab, "web", 0.05, threads=50, needs=[need]), {"read": 15}, patience=3)


@experiment
def tomcat_overload(lab: Lab) -> Traffic:
    return Traffic(tomcat(lab, 0.2, 'maxThreads="10"'), {"read": 20}, patience=5, surge=4)
