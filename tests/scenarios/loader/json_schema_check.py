"""Checks the committed JSON Schema with an independent validator.

Usage: json_schema_check.py SCHEMA FILE...: every FILE must be valid, and every mistake below must not be.
"""

import copy
import json
import re
import sys

import jsonschema
import yaml


class Loader(yaml.SafeLoader):
    """As editors read YAML 1.2: an instant and a time of day stay texts."""


Loader.yaml_implicit_resolvers = {
    first: [(tag, pattern) for tag, pattern in resolvers if not tag.endswith((":timestamp", ":int"))]
    for first, resolvers in yaml.SafeLoader.yaml_implicit_resolvers.items()
}
Loader.add_implicit_resolver("tag:yaml.org,2002:int", re.compile("[-+]?[0-9]+$"), list("-+0123456789"))

SOUND = yaml.load(
    """
scenario: shop
horizon: 2h
places: {eu/zone-a: {cooling: {heating: 0.6degC/min, trip: 38degC..42degC}}, zone-b: }
types: {worker: {threads: 4}}
components:
  web: {in: [eu, zone-b], replicas: 4..12, needs: [db, payment: {timeout: 2s, retries: 3}], price: 30kUSD}
  api: {type: worker, needs: db}
  db: {replicas: 5, in: zone-b, quorum: majority}
  payment: {one_of: {visa: 30%, bank: 70%}, takes: 5min..20min}
  visa: {type: external, timeout: 1s..30s, threads: 10.., capacity: at least 5/s, takes: at most 2s, backup: never}
  store: {replicas: between 2 and 4, needs: {db: {leaves_after: 0s..never, retries: ..2}}}
  typed: {replicas: 3-12, timeout: 1-30s, takes: 1ms to 5ms, startup: 1s – 9s, capacity: from 5 to 9/s, threads: 2...4}
  printed: {timeout: 1 min 30 s, capacity: 10k/s, data: 1.5 GB, price: "8,000 USD/month", backup: between 2 h 5 min and 3 days}
  priced: {price: 1 to 1.5 million USD a year, capacity: 5 per second, startup: 1 min..2 min}
  bank: {type: external, ttl: 5min}
capabilities: {buy: {needs: [web, db], value: $40, slo: 99.9%}, look: web}
users: {all: {rate: 100/s, uses: {buy: 100%}}, some: {clients: 2, think: 2s, uses: [buy, look]}}
faults:
  cut: {when: {all: [{down: db}, {up: web}]}, for: 5min, down: [zone-b, web/db]}
  late: {every: 2y, slow: payment, by: 3x}
expect:
  fast: {from: {started: cut}, until: {down: db}, is: ..5h51m}
  few: {outage: buy, is: ..5min}
  many: {outages: buy, is: 3}
variants: {other: {components: {db: {replicas: 3}, api: null}, horizon: 3h}}
""",
    Loader,
)

MISTAKES = {
    "an unknown key": ("components.web.replica", 4),
    "a number without unit": ("horizon", 2),
    "a decimal comma": ("horizon", "1,5 h"),
    "a unit of another kind": ("horizon", "2MB"),
    "a range without a unit": ("components.payment.takes", "5..20"),
    "a typed range without a unit": ("components.typed.timeout", "1-30"),
    "a hyphen that may be a minus sign": ("components.typed.timeout", "1s -30s"),
    "a hyphen that may begin a time zone": ("faults.timed", {"at": "08:00-09:00", "down": "db"}),
    "a range of another unit": ("components.visa.timeout", "1MB..2MB"),
    "a range in words without a unit": ("components.visa.takes", "at most 2"),
    "a range for the horizon": ("horizon", "1h..2h"),
    "a count below its minimum": ("components.api.threads", 0),
    "a fraction of a count": ("components.api.threads", 2.5),
    "settings that there are not": ("components.web.needs", [{"db": {"timeuot": "2s"}}]),
    "two states of one fault": ("faults.cut.slow", "db"),
    "no state": ("faults.none", {"at": "5min"}),
    "a missing field": ("users.less", {"uses": "buy"}),
    "a rate with clients": ("users.some.rate", "1/s"),
    "an unknown state": ("expect.fast.until", {"dwon": "db"}),
    "two questions at once": ("expect.fast.until.up", "db"),
    "a measure that there is not": ("expect.few.outgae", "buy"),
    "two ways to say when": ("faults.cut.at", "5min"),
    "a name with capitals": ("components.Web", {"replicas": 1}),
    "an unknown key in a variant": ("variants.other.horizn", "3h"),
    "a wrong unit in a variant": ("variants.other.horizon", 3),
    "a variant in a variant": ("variants.other.variants", {}),
    "another form of instant": ("start", "yesterday"),
    "an empty list": ("capabilities.buy.needs", []),
}


def with_change(path, value):
    scenario = copy.deepcopy(SOUND)
    *way, last = path.split(".")
    target = scenario
    for name in way:
        target = target[name]
    target[last] = value
    return scenario


def main(schema_file, *files):
    with open(schema_file, encoding="utf-8") as file:
        schema = json.load(file)
    jsonschema.Draft7Validator.check_schema(schema)
    validator = jsonschema.Draft7Validator(schema)
    failures = [f"a sound scenario: {e.message}" for e in validator.iter_errors(SOUND)]
    for name in files:
        with open(name, encoding="utf-8") as file:
            scenario = yaml.load(file, Loader)
        failures += [f"{name}: {list(e.absolute_path)}: {e.message}" for e in validator.iter_errors(scenario)]
    for mistake, (path, value) in MISTAKES.items():
        if validator.is_valid(with_change(path, value)):
            failures.append(f"takes {mistake}: {path} = {value!r}")
    print("\n".join(failures) or f"{len(files)} files are valid, {len(MISTAKES)} mistakes are not")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
