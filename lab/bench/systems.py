#!/usr/bin/python3
"""Prints the scenario of an ordinary company with N components, to measure speed with.

    systems.py 100 > company.yaml
    systems.py 100 --rate 20000 --faults 100 --without curve,caches

A gateway calls one front service for each capability. Three layers of services lie below them, and
share databases, caches, a queue and external providers. All run in three zones. Each component is
sized for its own load at the evening peak, so that the system is healthy without faults and has
room for the loss of a zone. The same arguments always give the same file.
"""
import argparse
import math
import random
from collections.abc import Mapping
from typing import Any

ZONES = ["eu/a", "eu/b", "eu/c"]
FEATURES = ["curve", "autoscalers", "caches", "retries", "threads", "capacities", "branches"]
DAY = [(0, 50), (4, 30), (9, 100), (13, 120), (17, 110), (20, 150), (24, 50)]  # hour, percent
PEAK = 1.5
HITS = 0.9


class Component:
    def __init__(self, name: str, kind: str, takes: float) -> None:
        self.name, self.kind, self.takes = name, kind, takes  # seconds
        self.needs: dict[Component, dict[str, Any]] = {}  # settings of each need
        self.load = 0.0  # requests per second at the peak


def graph(size: int, capabilities: int, without: set[str], draw: random.Random) -> list[Component]:
    """Returns all components, callers first."""

    def some(prefix: str, kind: str, count: int, milliseconds: list[float]) -> list[Component]:
        return [Component(f"{prefix}-{i}", kind, draw.choice(milliseconds) / 1000) for i in range(count)]

    def popular(candidates: list[Component]) -> Component:  # the first ones have many callers
        return candidates[int(len(candidates) * draw.random() ** 2)]

    def call(caller: Component, called: Component) -> None:
        share, is_optional = draw.choice([1, 1, 0.5, 0.2]), draw.random() < 0.2
        if len(caller.needs) >= 4:
            share = 0.1  # who knows many services calls few of them for one request
        settings: dict[str, Any] = {"optional": "true", "timeout": "300ms"} if is_optional and caller.needs else {}
        if caller.needs and share < 1 and "branches" not in without:
            settings["calls"] = share
        caller.needs.setdefault(called, settings)

    gateway = Component("gateway", "service", 0.001)
    fronts = some("front", "service", capabilities, [5, 10])
    databases = some("db", "database", max(1, size // 8), [1, 2, 4])
    caches = some("cache", "cache", max(1, size // 16), [0.5])
    providers = some("provider", "external", max(1, size // 50), [80, 150])
    events = [Component("events", "queue", 0.002), Component("mailer", "service", 0.02)][: 2 * (size >= 20)]
    left = size - 1 - sum(map(len, [fronts, databases, caches, providers, events]))
    if left < 3:
        raise SystemExit("too few components for so many capabilities")
    upper, middle = max(1, left // 5), max(1, left // 3)
    layers = [fronts, some("app", "service", upper, [3, 5, 10]), some("domain", "service", middle, [2, 5, 8]),
              some("core", "service", left - upper - middle, [1, 2, 5])]
    for number, front in enumerate(fronts):
        gateway.needs[front] = {"only_for": f"use-{number}"}
    for callers, below in zip(layers, layers[1:]):
        for number, called in enumerate(below):
            call(callers[number % len(callers)], called)
        for caller in callers:
            call(caller, popular(below))
    for cache, database in zip(caches, databases):
        cache.needs[database] = {}
    stores = caches + databases[len(caches):]
    for number, service in enumerate(layers[3]):
        service.needs[stores[number] if number < len(stores) else popular(stores)] = {}
    for provider in providers:
        fronts[-1].needs[provider] = {"calls": 1 / len(providers)}
    if events:
        fronts[-1].needs[events[0]] = {}
        events[0].needs[events[1]] = {}
    return [gateway] + [one for layer in layers for one in layer] + events + caches + databases + providers


def spread_load(components: list[Component], rate: float, shares: dict[str, float], hits: float) -> None:
    components[0].load = rate * PEAK
    for component in components:
        passes_on = component.load * (1 - hits if component.kind == "cache" else 1)
        for called, settings in component.needs.items():
            called.load += passes_on * settings.get("calls", 1) * shares.get(settings.get("only_for", ""), 1)


def mapping(fields: Mapping[str, object]) -> str:
    return "{" + ", ".join(f"{key}: {value}" for key, value in fields.items()) + "}"


def fields_of(component: Component, number: int, without: set[str]) -> dict[str, object]:
    fields: dict[str, object] = {"type": component.kind, "takes": f"{component.takes * 1000:g}ms"}
    if component.kind == "service":
        capacity = 1000 if number == 0 else 200
        replicas = 3 * max(1, math.ceil(component.load / (0.55 * capacity) / 3))
        scales = number % 2 == 0 and not {"autoscalers", "capacities"} & without
        fields.update({"in": "eu", "replicas": f"3..{2 * replicas}" if scales else replicas,
                       "capacity": f"{capacity}/s", "threads": 2000 if number == 0 else 200})
        if number == 0:
            fields["timeout"] = "3s"
        if component.name.startswith(("front", "core")) and "retries" not in without:
            fields["retries"] = "{attempts: 1, backoff: 50ms, jitter: 100%}"
    elif component.kind == "database":
        capacity = max(500, 100 * math.ceil(component.load / 0.4 / 100))
        fields.update({"in": ZONES[number % 3], "standby": ZONES[(number + 1) % 3],
                       "capacity": f"{capacity}/s", "threads": max(100, capacity // 10)})
    elif component.kind != "external":
        fields.update({"in": "eu", "replicas": 3})
    if component.kind == "cache":
        fields.update({"type": "service"} if "caches" in without else {"hits": f"{HITS:.0%}"})
    for feature, field in [("threads", "threads"), ("capacities", "capacity")]:
        if feature in without:
            fields.pop(field, None)
    needs = []
    for called, settings in component.needs.items():
        written = {key: f"{value * 100:.3g}%" if key == "calls" else value for key, value in settings.items()}
        needs.append(f"{called.name}: {mapping(written)}" if written else called.name)
    if needs:
        fields["needs"] = f"[{', '.join(needs)}]"
    return fields


def risk_register(components: list[Component], count: int, draw: random.Random) -> dict[str, str]:
    kinds = [("db-lost", "db", "every: 1y, for: 30min, down: {}"),
             ("cache-lost", "cache", "every: 1y, for: 10min, down: {}"),
             ("provider-down", "provider", "every: 90d, for: 45min, down: {}"),
             ("bad-release", "app", "every: 60d, for: 15min, bad_version: {}"),
             ("db-slow", "db", "every: 180d, for: 20min, slow: {}, by: 500ms"),
             ("errors", "domain", "every: 90d, for: 20min, failing: {}, share: 30%"),
             ("crash", "core", "every: 180d, for: 10min, down: {}")]
    faults = {"zone-lost": "every: 2y, for: 2h, down: eu/a", "sale": "every: 120d, for: 1h, busy: customers, by: 2x"}
    for number in range(count - len(faults)):
        turn, (name, prefix, text) = number // len(kinds), kinds[number % len(kinds)]
        targets = [one.name for one in components if one.name.startswith(prefix)]
        faults[f"{name}-{turn}" if turn else name] = text.format(draw.choice(targets) if turn else targets[0])
    return dict(list(faults.items())[:count])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("size", type=int, metavar="N", help="components, at least 10")
    parser.add_argument("--rate", type=int, default=1000, help="requests per second at 100 %% of the curve")
    parser.add_argument("--faults", type=int, default=10)
    parser.add_argument("--capabilities", type=int, help="default: half the square root of N")
    parser.add_argument("--without", default="", help="any of " + ",".join(FEATURES))
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    without: set[str] = set(filter(None, options.without.split(",")))
    if without - set(FEATURES):
        parser.error("--without takes " + ",".join(FEATURES))
    draw = random.Random(options.seed)
    count = options.capabilities or max(2, round(math.sqrt(options.size) / 2))
    components = graph(options.size, count, without, draw)
    weights = [1 / (number + 1) for number in range(count)]
    shares = {f"use-{number}": round(weight / sum(weights), 4) for number, weight in enumerate(weights)}
    shares["use-0"] += 1 - sum(shares.values())
    spread_load(components, options.rate, shares, 0 if "caches" in without else HITS)

    calls = sum(one.load for one in components) / components[0].load
    print(f"scenario: company-{options.size}")
    print(f"about: {sum(len(one.needs) for one in components)} needs, {calls:.0f} calls for each request.")
    print(f"places: [{', '.join(ZONES)}]\ncomponents:")
    for number, component in enumerate(components):
        print(f"  {component.name}: {mapping(fields_of(component, number, without))}")
    print("capabilities:")
    for name in shares:
        print(f"  {name}: {{needs: gateway, slo: 99.9%, value: 1EUR}}")
    print(f"users:\n  customers:\n    rate: {options.rate * (PEAK if 'curve' in without else 1):.0f}/s")
    print("    uses: " + mapping({name: f"{share:.2%}" for name, share in shares.items()}))
    if "curve" not in without:
        points = ", ".join(f"{{at: {hour}h, level: {level}%}}" for hour, level in DAY)
        print(f"    demand: {{period: 24h, points: [{points}]}}")
    print("faults:")
    for name, text in risk_register(components, options.faults, draw).items():
        print(f"  {name}: {{{text}}}")
    print("variants:\n  fast-takeover: {components: {db-0: {standby: {takes: 10s}}}}")
    print("  shedding: {components: {gateway: {shed_above: 500ms}}}")


if __name__ == "__main__":
    main()
