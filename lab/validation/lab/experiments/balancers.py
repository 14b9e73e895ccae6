"""A load balancer chooses among replicas, retries, and ejects them."""
from ...figures import FAULT_START, RUN_END
from ..environment import HOST, Lab
from ..faults import degrade, freeze
from ..load import Traffic
from ..proof import connections, logged
from ..proxies import haproxy, nginx, tell_haproxy
from ..servers import grpc_server, gunicorn, three_replicas
from . import experiment


@experiment
def slow_replica_round_robin(lab: Lab) -> Traffic:
    replicas = three_replicas(lab)
    degrade(lab, "app0", times=5)
    lab.prove("requests in the backlog of the slow replica", connections(replicas[0]), at_least=100)
    return Traffic(nginx(lab, replicas), {"read": 60}, patience=3)


@experiment
def slow_replica_leastconn(lab: Lab) -> Traffic:
    degrade(lab, "app0", times=20)
    lab.prove("answers of the slow replica that took over 1 s", logged("app0", r"in \d{4} ms"), at_least=10)
    lab.prove("requests for the slow replica, of about 1800", logged("haproxy", "s0 status"), at_most=200)
    return Traffic(haproxy(lab, three_replicas(lab), "balance leastconn"), {"read": 60}, patience=3)


@experiment
def failing_replica_leastconn(lab: Lab) -> Traffic:
    degrade(lab, "app0", errors=1)
    lab.prove("requests for the failing replica, of about 1800", logged("haproxy", "s0 status 500"), at_least=800)
    return Traffic(haproxy(lab, three_replicas(lab), "balance leastconn"), {"read": 60}, patience=3)


@experiment
def frozen_nginx(lab: Lab) -> Traffic:
    freeze(lab, "app0")
    lab.prove("ejections", logged("nginx", "upstream server temporarily disabled"))
    return Traffic(nginx(lab, three_replicas(lab), server="proxy_read_timeout 1s;"), {"read": 45}, patience=3)


@experiment
def no_live_upstreams(lab: Lab) -> Traffic:
    need = {"http": gunicorn(lab, "payment", 0.1, threads=200), "timeout": 5, "only_for": "buy"}
    replicas = [gunicorn(lab, f"app{number}", 0.05, threads=50, needs=[need]) for number in range(3)]
    degrade(lab, "payment", plus=3)
    lab.prove("requests that found all replicas ejected", logged("nginx", "no live upstreams"))
    return Traffic(nginx(lab, replicas, server="proxy_read_timeout 1s;"), {"browse": 27, "buy": 3}, patience=5)


@experiment
def retry_deadline(lab: Lab) -> Traffic:
    replicas = [gunicorn(lab, f"app{number}", 0.1, threads=100) for number in range(3)]
    proxy = nginx(lab, replicas, server="proxy_read_timeout 1s; proxy_next_upstream_timeout 1500ms;", backend="max_fails=0")
    degrade(lab, "app0", plus=3)
    degrade(lab, "app1", plus=3)
    lab.prove("requests that ended after two timeouts", logged("nginx", "status 504 after 504, 504 cache"), at_least=20)
    return Traffic(proxy, {"read": 30}, patience=5)


@experiment
def retry_without_500(lab: Lab) -> Traffic:
    degrade(lab, "app0", errors=1)
    lab.prove("errors without a retry", logged("nginx", "status 500 after 500 cache"), at_least=100)
    return Traffic(nginx(lab, three_replicas(lab), backend="max_fails=0"), {"read": 30}, patience=3)


@experiment
def retry_with_500(lab: Lab) -> Traffic:
    proxy = nginx(lab, three_replicas(lab), server="proxy_next_upstream error timeout http_500;", backend="max_fails=0")
    degrade(lab, "app0", errors=1)
    lab.prove("retries after an error", logged("nginx", "after 500, "), at_least=100)
    return Traffic(proxy, {"read": 30}, patience=3)


@experiment
def pinned_scale_out(lab: Lab) -> Traffic:
    replicas = [grpc_server(lab, f"stock{number}", 0.2, threads=4) for number in range(4)]
    later = [f"server new{number} {HOST}:{replicas[number]} disabled" for number in (2, 3)]
    proxy = haproxy(lab, replicas[:2], "mode tcp", "log-format %s", "balance roundrobin", *later)
    lab.at(35, lambda: tell_haproxy("enable server app/new2; enable server app/new3"))
    lab.prove("calls of one old replica before the surge, of about 520", logged("stock0", "answered"), at_least=200, at_most=320,
              since=0, until=FAULT_START)
    lab.prove("replicas that joined", logged("haproxy", r"^Server app/new[23] is UP"), at_least=2)
    lab.prove("calls that reached the new replicas", logged("stock[23]", "answered"), at_least=0, at_most=0, until=RUN_END)
    web = gunicorn(lab, "web", 0.05, threads=200, needs=[{"grpc": proxy, "timeout": 2, "channels": 4}])
    return Traffic(web, {"read": 26}, patience=3, surge=2, surge_ends=RUN_END)
