"""A client that retries exceeds HAProxy's rate limit. The order of two rules decides whether refused requests count."""
import re

from ..environment import Lab, LabError
from ..load import Traffic
from ..proof import logged
from ..proxies import haproxy, tell_haproxy
from ..servers import gunicorn
from . import experiment

LIMIT = 120  # requests in 10 s
COUNT = "http-request track-sc0 src"
REFUSE = f"http-request deny deny_status 429 if {{ src,table_http_req_rate gt {LIMIT} }}"


def counted_requests() -> float:
    """Those of the last 10 s, in the stick table."""
    if match := re.search(r"http_req_rate\(10000\)=(\d+)", tell_haproxy("show table app")):
        return float(match[1])
    raise LabError("the stick table has no client")


def surge_against(lab: Lab, *rules: str) -> Traffic:
    proxy = haproxy(lab, [gunicorn(lab, "app", 0.1, threads=50)], "stick-table type ip size 10 store http_req_rate(10s)", *rules)
    lab.prove("refusals", logged("haproxy", "status 429"), at_least=100)
    return Traffic(proxy, {"read": 8}, patience=3, retries=2, backoff=1, surge=3)


@experiment
def haproxy_limit_retries(lab: Lab) -> Traffic:
    lab.prove("growth of the stick table's count", counted_requests, at_least=2 * LIMIT)
    return surge_against(lab, COUNT, REFUSE)


@experiment
def haproxy_limit_control(lab: Lab) -> Traffic:
    lab.prove("growth of the stick table's count", counted_requests, at_least=0, at_most=LIMIT)
    return surge_against(lab, REFUSE, COUNT)
