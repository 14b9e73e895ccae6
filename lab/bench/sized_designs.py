"""Two ordinary designs, sized for a request rate: `tickets` has 8 components, and `market` has 30.

Each service runs at about half of its capacity, so it survives the loss of one of three zones.
"""

import json
import math
from typing import Any

Spec = dict[str, Any]


class Sizes:
    """Each `share` is the part of the users' requests that reaches a component."""

    def __init__(self, rate: float) -> None:
        self.rate = rate

    def service(self, share: float, each: int, takes_ms: int, threads: int, scales: bool = False, **more: Any) -> Spec:
        count = 3 * max(1, math.ceil(self.rate * share / (0.5 * each) / 3))
        return {"in": "eu", "replicas": f"{count}..{2 * count}" if scales else count, "capacity": f"{each}/s",
                "takes": f"{takes_ms}ms", "threads": threads, "startup": "60s", **more}

    def database(self, share: float, zone: str, standby: str, takes_ms: int = 3) -> Spec:
        load = self.rate * share
        return {"type": "database", "in": f"eu/{zone}", "takes": f"{takes_ms}ms", "capacity": f"{max(300, round(2.5 * load))}/s",
                "threads": max(100, round(load / 10)), "backup": "15min", "restore": "1h",
                "standby": {"in": f"eu/{standby}", "sync": True, "optional": True, "takes": "60s"}}


def call(name: str, timeout: str, **more: Any) -> Spec:
    return {name: {"timeout": timeout, **more}}


def route(name: str, *capabilities: str) -> Spec:
    return {name: {"only_for": list(capabilities)}}


def cache(behind: str) -> Spec:
    return {"type": "cache", "in": "eu", "replicas": 3, "hits": "90%", "takes": "1ms", "needs": [call(behind, "350ms")]}


def queue(consumer: str) -> Spec:
    return {"type": "queue", "in": "eu", "replicas": 3, "needs": consumer}


def capability(needs: list[str], value: str, target: str, rto: str) -> Spec:
    return {"needs": needs, "value": value, "slo": {"target": target, "rto": rto}}


def scenario(name: str, store: str, app: str, **sections: Spec) -> str:
    return json.dumps({
        "scenario": name, "places": ["eu/a", "eu/b", "eu/c"], **sections,
        "faults": {"zone-down": {"every": "2y", "for": "2h", "down": "eu/a"},
                   "store-down": {"every": "1y", "for": "30min", "down": store},
                   "provider-slow": {"every": "90d", "for": "20min", "slow": "psp", "by": "5s"},
                   "release": {"every": "60d", "for": "20min", "bad_version": app}},
        "variants": {"quick-failover": {"components": {store: {"standby": {"takes": "20s"}}}}}}, indent=1)


def tickets(rate: float) -> str:
    service, database = Sizes(rate).service, Sizes(rate).database
    components = {
        "gateway": service(1, 2000, 1, 1000, timeout="5s", needs=[route("events", "browse"), route("booking", "book")]),
        "events": service(.9, 250, 12, 64, True, needs=[call("redis", "1s", retries=1)]),
        "booking": service(.1, 100, 25, 100, needs=[call("postgres", "1s", retries=2), call("psp", "3s"), call("mails", "1s")]),
        "redis": cache("postgres"),
        "postgres": database(.19, "a", "b"),
        "psp": {"type": "external", "takes": "300ms"},
        "mails": queue("mailer"),
        "mailer": service(.1, 100, 20, 16)}
    return scenario("tickets", "postgres", "events", components=components,
                    capabilities={"browse": capability(["gateway"], "0.02USD", "99.9%", "10min"),
                                  "book": capability(["gateway"], "4USD", "99.9%", "10min")},
                    users={"fans": {"rate": f"{rate:g}/s", "uses": {"browse": "90%", "book": "10%"}, "patience": "10s"}})


def market(rate: float) -> str:
    service, database = Sizes(rate).service, Sizes(rate).database
    auth = call("auth", "500ms", retries=1)
    components = {
        "dns": {"type": "dns", "ttl": "1min"},
        "tls": {"type": "certificate", "ttl": "90d", "renew": "60d"},
        "edge": service(1, 2000, 1, 2000, timeout="8s", needs=[
            "tls", route("storefront", "browse", "find"), route("checkout", "buy"), route("sellers", "sell")]),
        "storefront": service(.9, 200, 15, 100, True, needs=[
            auth, call("catalog", "2s", only_for="browse", retries=1), call("finder", "3s", only_for="find"),
            call("advice", "300ms", only_for="browse", optional=True),
            call("reviews", "300ms", only_for="browse", optional=True)]),
        "checkout": service(.06, 100, 20, 100, True, needs=[
            auth, call("cart", "1s"), call("stock", "1s", retries=2), call("payments", "5s"), call("orders", "2s")]),
        "sellers": service(.04, 100, 20, 50, needs=[auth, call("catalog-db", "1s"), call("photos", "3s"), call("changes", "1s")]),
        "auth": service(1, 500, 3, 100, True, needs=[call("sessions", "400ms")]),
        "sessions": cache("users-db"),
        "users-db": database(.1, "a", "b"),
        "catalog": service(.7, 300, 6, 64, True, needs=[call("catalog-cache", "800ms"), call("prices", "500ms", retries=1)]),
        "catalog-cache": cache("catalog-db"),
        "catalog-db": database(.11, "b", "c"),
        "prices": service(.7, 500, 2, 64),
        "finder": service(.2, 150, 10, 64, needs=[call("index", "1500ms", retries=1)]),
        "index": service(.24, 200, 25, 48),
        "advice": service(.7, 200, 30, 64, True),
        "reviews": service(.7, 400, 5, 64, needs=[call("reviews-db", "250ms", calls="20%")]),
        "reviews-db": database(.14, "c", "a"),
        "cart": service(.06, 300, 4, 64, needs=[call("cart-db", "500ms")]),
        "cart-db": database(.06, "c", "a", 1),
        "stock": service(.06, 200, 6, 64, needs=[call("orders-db", "800ms")]),
        "payments": service(.06, 100, 10, 200, needs=[call("psp", "4s")]),
        "psp": {"type": "external", "takes": "350ms"},
        "orders": service(.06, 150, 10, 64, needs=[call("orders-db", "1s", retries=1), call("placed", "1s")]),
        "orders-db": database(.12, "a", "b", 4),
        "placed": queue("mailer"),
        "mailer": service(.06, 100, 20, 16),
        "changes": queue("indexer"),
        "indexer": service(.04, 100, 10, 16, needs=[call("index", "2s")]),
        "photos": {"type": "external", "takes": "80ms"}}
    front = ["dns", "edge"]
    return scenario("market", "orders-db", "storefront", components=components,
                    capabilities={"browse": capability(front, "0.01USD", "99.9%", "10min"),
                                  "find": capability(front, "0.02USD", "99.9%", "15min"),
                                  "buy": capability(front, "5USD", "99.95%", "5min"),
                                  "sell": capability(front, "0.5USD", "99.5%", "1h")},
                    users={"people": {"rate": f"{rate:g}/s", "uses": {"browse": "70%", "find": "20%", "buy": "6%", "sell": "4%"},
                                      "patience": "10s"}})
