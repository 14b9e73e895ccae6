"""Health checks wait behind the requests of overloaded replicas."""
from collections.abc import Sequence

from ...figures import RUN_END
from ..environment import Lab
from ..load import Traffic
from ..proof import logged
from ..proxies import haproxy
from ..servers import supervised_gunicorn, three_replicas
from . import experiment


def checking_proxy(lab: Lab, replicas: Sequence[int], *lines: str, check: str) -> int:
    lab.prove("replicas that HAProxy removed", logged("haproxy", r"^Server app/s\d is DOWN"))
    return haproxy(lab, replicas, "balance roundrobin", "option httpchk GET /health", "timeout check 1s", *lines, backend=check)


@experiment
def checks_overload(lab: Lab) -> Traffic:
    return Traffic(checking_proxy(lab, three_replicas(lab, 0.2), check="check"), {"read": 40}, patience=15, surge=2)


@experiment
def removal_loop(lab: Lab) -> Traffic:
    proxy = checking_proxy(lab, three_replicas(lab, 0.2), "retries 0", check="check rise 1")
    return Traffic(proxy, {"read": 48}, patience=3, surge=2)


@experiment
def restart_loop(lab: Lab) -> Traffic:
    replicas = [supervised_gunicorn(lab, f"app{number}", 0.2, workers=4, startup=8) for number in range(3)]
    lab.prove("restarts", logged("app?", "Starting gunicorn"), at_least=3, until=RUN_END)
    return Traffic(checking_proxy(lab, replicas, "retries 0", check="check rise 1"), {"read": 48}, patience=3, surge=2)
