#!/usr/bin/python3
"""Hides a third of the doubtful numbers of complete designs, and compares the reviews with and without them.

usage: hide_and_seek.py PROGRAM FIRST_SEED COUNT [SCENARIO...]
"""

import copy
import fnmatch
import json
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

import yaml

NEVER = 3650 * 86400
UNITS = {"us": 1e-6, "ms": 1e-3, "s": 1, "min": 60, "m": 60, "h": 3600, "d": 86400}
RATE = 4  # requests per second of a drawn design; each reaches all components


def number(value):
    """In seconds or without a unit; None for anything else, such as a random duration."""
    if isinstance(value, (bool, int, float)):
        return float(value)
    if value == "never":
        return NEVER
    found = re.fullmatch(r"([\d.]+) ?(us|ms|s|min|m|h|d)", value) if isinstance(value, str) else None
    return float(found[1]) * UNITS[found[2]] if found else None


def plausible_ranges():
    """Of any component, by the end of a path, from the schema."""
    prefixes = {"Component": "", "HealthCheck": "health_check.", "Standby": "standby.", "Quorum": "quorum.", "Need": "needs.*."}
    ranges = {}
    for file in (Path(__file__).resolve().parents[2] / "scenarios/schema/chokepoint/v1").glob("*.proto"):
        for message, body in re.findall(r"^message (\w+) \{(.*?)^\}", file.read_text(), re.S | re.M):
            pattern = r'(\w+) = \d+ [^\n]*plausible: \{\s*range: "([^".]+)\.\.([^"]+)"(?!, is_typed_limit)'
            for field, least, most in re.findall(pattern, body) if message in prefixes else ():
                ends = [{"false": 0, "true": 1}.get(end, float(end) if end.isdigit() else number(end))
                        for end in (least, most)]
                ranges[prefixes[message] + field] = ends
    return ranges


def drawn_design(seed):
    pick = random.Random(seed).choice

    def checks():
        return {"every": pick(["2s", "5s", "10s", "30s"]), "misses": pick([2, 3]), "timeout": pick(["1s", "2s", "5s"]),
                "deep": False}

    def call(**more):
        return {"timeout": pick(["1s", "2s", "5s", "30s"]), "retries": pick([0, 0, 2]), **more}

    def stays():
        return pick(["0s", "0s", "20s", "48s", "never"])

    def capacity(replicas):
        return f"{RATE / replicas / pick([.1, .2, .3, .4, .55, .75]):.4f}/s"

    zones = pick([["a", "b"], ["a", "b", "c"]])
    replicas = len(zones) * pick([1, 2])
    slo = {"target": "99%", "rto": pick(["1min", "2min", "5min", "1h"]), "rpo": pick(["1min", "1h"])}
    standby = {"in": "b", "takes": pick(["10s", "30s", "1min", "2min"]), "behind": pick(["0s", "2s", "30s"]),
               "automatic": pick([True, True, True, False]), "fenced": pick([True, True, True, False])}
    return {
        "scenario": "drawn", "places": zones,
        "components": {
            "web": {"in": zones, "replicas": replicas, "capacity": capacity(replicas), "health_check": checks(),
                    "needs": {"db": call(leaves_after=stays()), "reviews": call(optional=True)}},
            "db": {"type": "database", "in": "a", "capacity": capacity(1), "health_check": checks(), "standby": standby,
                   "backup": pick(["0s", "5min", "24h"]), "restore": pick(["3min", "30min", "8h"])},
            "reviews": {"type": "external"}},
        "capabilities": {"buy": {"needs": "web", "slo": slo}},
        "users": {"people": {"rate": f"{RATE}/s", "uses": "buy"}}}


def hide(design, ranges, seed, knows_load):
    """The design without a third of its doubtful numbers, these by path, and how many more stay because they lie
    outside the ranges."""
    hidden, values, outside = copy.deepcopy(design), {}, 0
    draws = random.Random(seed)

    def visit(holder, path, component):
        nonlocal outside
        for key, value in list(holder.items()):
            inner = [*path, key]
            field = re.sub(r"^needs\.[^.]+\.", "needs.*.", ".".join(inner[2:]))
            is_capacity = field == "capacity" and knows_load
            if isinstance(value, dict) and field not in ranges:
                visit(value, inner, component)
            elif field in ranges and field not in ("replicas", "takes") and (is_capacity or number(value) is not None) \
                    and draws.random() < 1 / 3:
                true = RATE / component.get("replicas", 1) / float(value[:-2]) if is_capacity else number(value)
                if not is_capacity and not ranges[field][0] <= true <= ranges[field][1]:
                    outside += 1
                    continue
                values[".".join(inner)] = true
                del holder[key]

    for name, component in hidden["components"].items():
        if isinstance(component, dict):
            visit(component, ["components", name], dict(component))
    return hidden, values, outside


def rows(program, design):
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        json.dump(design, file, default=lambda date: date.isoformat().replace("+00:00", "Z"))
        file.flush()
        done = subprocess.run([program, "search", file.name, "--json", "--all", "--max-failures", "1"],
                              capture_output=True, text=True, check=False)
    events = json.loads(done.stdout)[0]["events"] if done.stdout else []
    return {row["event"]: row for row in events if not row.get("is_inherent")}


def is_met(condition, values):
    true = [value for path, value in values.items() if fnmatch.fnmatch(path, condition.get("path", ""))]
    if not true:
        return condition.get("is_usual", False)
    return all(condition.get("at_least", 0) <= value <= condition.get("at_most", NEVER) for value in true)


def play(program, designs):
    """`designs` are pairs of a complete design and whether its load is known."""
    ranges, counts = plausible_ranges(), Counter()
    for seed, (design, knows_load) in designs.items():
        hidden, values, outside = hide(design, ranges, seed, knows_load)
        counts.update(hidden=len(values) + outside, outside=outside)
        if not values:
            continue
        truth = rows(program, design)
        for event, row in rows(program, hidden).items():
            true = truth.get(event, {}).get("answer", "ANSWER_UNKNOWN")
            conditions = row.get("conditions", [])
            if true == "ANSWER_UNKNOWN" or (row["answer"] == "ANSWER_UNKNOWN" and not conditions):
                continue
            holds = row["answer"] != "ANSWER_FAILS" and all(is_met(one, values) for one in conditions)
            is_right = holds == (true == "ANSWER_HOLDS")
            # A condition that is not met promises nothing.
            is_contradicted = not is_right and (holds or not conditions)
            counts.update(rows=1, contradicted=is_contradicted, conditional=bool(conditions), right=bool(conditions) and is_right)
            if not is_right:
                print(seed, event, "is", true, "but", row["answer"], [one["text"] for one in conditions], values, file=sys.stderr)
    return counts


def main():
    program, first, count, *files = sys.argv[1:]
    designs = {seed: (drawn_design(seed), True) for seed in range(int(first), int(first) + int(count))}
    designs |= {Path(file).parent.name + Path(file).stem: (yaml.safe_load(Path(file).read_text()), False) for file in files}
    counts = play(program, designs)
    print(f"{counts['contradicted']} of {counts['rows']} rows contradict the complete design; "
          f"{counts['right']} of {counts['conditional']} conditions give its answer; "
          f"{counts['outside']} of {counts['hidden']} hidden values lie outside the ranges")
    return counts["rows"] == 0 or counts["contradicted"] > counts["rows"] / 100


if __name__ == "__main__":
    sys.exit(main())
