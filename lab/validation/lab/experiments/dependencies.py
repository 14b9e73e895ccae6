"""A service that others call becomes slow, or fails."""
from ..environment import Lab
from ..faults import degrade, kill
from ..load import Traffic
from ..proof import connections, logged
from ..proxies import nginx, traefik
from ..servers import gunicorn
from . import experiment


def shop(lab: Lab, workers: int = 1, threads: int = 1) -> int:
    payment = gunicorn(lab, "payment", 0.1, threads=200)
    return gunicorn(lab, "web", 0.05, workers, threads, needs=[{"http": payment, "timeout": 5, "only_for": "buy"}])


@experiment
def control_down(lab: Lab) -> Traffic:
    web = shop(lab, threads=50)
    kill(lab, "payment")
    lab.prove("refused connections to payment", logged("web", "call failed: NewConnectionError"), at_least=100)
    return Traffic(web, {"browse": 30, "buy": 10}, patience=5)


@experiment
def slow_dependency(lab: Lab) -> Traffic:
    web = shop(lab, workers=8)
    degrade(lab, "payment", plus=2)
    lab.prove("answers of payment that took 2 s", logged("payment", r"in 2\d{3} ms"), at_least=20)
    lab.prove("requests in the backlog of web", connections(web), at_least=50)
    return Traffic(web, {"browse": 30, "buy": 10}, patience=5)


@experiment
def slow_optional(lab: Lab) -> Traffic:
    tips = gunicorn(lab, "tips", 0.1, threads=200)
    web = gunicorn(lab, "web", 0.05, threads=12, needs=[{"http": tips, "timeout": 1, "optional": True}])
    degrade(lab, "tips", plus=3)
    lab.prove("successes after the timeout of the call", logged("web", r"answered 200 in 1\d{3} ms"), at_least=100)
    lab.prove("requests in the backlog of web", connections(web), at_least=50)
    return Traffic(web, {"read": 30}, patience=3)


@experiment
def bulkhead(lab: Lab) -> Traffic:
    proxy = nginx(lab, [shop(lab, workers=8)], "limit_conn_zone $server_port zone=buy:1m;",
                  "location /buy { limit_conn buy 4; proxy_pass http://app; }")
    degrade(lab, "payment", plus=2)
    lab.prove("purchases that limit_conn refused", logged("nginx", "limiting connections"), at_least=100)
    return Traffic(proxy, {"browse": 30, "buy": 10}, patience=5)


@experiment
def nested_pools(lab: Lab) -> Traffic:
    stock = gunicorn(lab, "stock", 0.1, threads=200)
    orders = gunicorn(lab, "orders", 0.05, workers=4, needs=[{"http": stock, "timeout": 5}])
    web = gunicorn(lab, "web", 0.05, threads=16, needs=[{"http": orders, "timeout": 2, "only_for": "buy"}])
    degrade(lab, "stock", plus=1)
    lab.prove("requests in the backlog of orders", connections(orders), at_least=50)
    lab.prove("requests in the backlog of web", connections(web), at_least=50)
    return Traffic(web, {"browse": 15, "buy": 15}, patience=3)


@experiment
def traefik_breaker(lab: Lab) -> Traffic:
    breaker = {"circuitBreaker": {"expression": "ResponseCodeRatio(500, 600, 0, 600) > 0.25"}}
    proxy = traefik(lab, [gunicorn(lab, "app", 0.1, threads=50)], breaker)
    degrade(lab, "app", errors=0.4)
    lab.prove("requests that the open breaker refused", logged("traefik", '" 503 '), at_least=100)  # the app fails with 500
    return Traffic(proxy, {"read": 30}, patience=3)
