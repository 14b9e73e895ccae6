#!/usr/bin/python3
"""If `run` fails a single fault, the review has a finding, question or condition about it, or says that it left it out.

usage: no_false_holds.py PROGRAM FIRST_SEED COUNT MOST_RUNS [SCENARIO[:VARIANT]...]

It writes the faults that the language has for each place and part of COUNT drawn designs, and of the scenarios. Of those
that the review passes over, it plays up to MOST_RUNS in each design, and none may fail.
"""

import json
import random
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import NamedTuple

# The words with which the caveat "Not tried" leaves out a kind of fault.
SOME_ERRORS = "errors in only some answers"
CONNECTION = "one broken connection"
HIDDEN_HANG = "a hang that passes health checks"
SLOW_WHOLE = "a whole component that is slow, but faster than its timeouts"
OTHER_DELAYS = "other lengths of delay"
HEAT = "overheating"
SOFTWARE = "other faults of software than a crash"
NO_ZONE = "errors in other places than zones"
SHARE = "the loss of a share of the replicas"
EQUAL_ZONE = "errors in a zone that is built like a tried one"
SPARED = "health checks (--max-runs)"


class Fault(NamedTuple):
    keys: dict  # as a scenario writes it
    failures: list  # those of the review that stand for it, as (kind, name)
    omission: str = ""


def drawn_design(seed):
    """A front end with three of the usual ways to survive a failure. Most of it holds, so that the review promises much."""
    draws = random.Random(seed)
    pick = draws.choice
    zones = ["eu/a", "eu/b", "eu/c"]

    def checks():
        return {"every": pick(["2s", "10s"]), "misses": 2, "timeout": pick(["200ms", "200ms", "2s"]),
                "deep": pick([True, True, False])}

    def service(**more):
        return {"in": zones, "replicas": pick([3, 6]), "health_check": checks()} | more

    def store(place):
        return {"type": "database", "in": place, "backup": "1min", "restore": "2min", "health_check": checks()}

    def choice(first, second):
        return {"one_of": pick([[first, second], {first: "50%", second: "50%"}]), "health_check": checks()}

    vendor = {"type": "external"}
    parts = [
        {"pay": choice("bank-a", "bank-b"), "bank-a": vendor, "bank-b": vendor},
        {"db": store("eu/a") | {"standby": {"in": "eu/b", "takes": "20s"} | pick([{}, {"sync": True, "optional": True}])}},
        {"cells": choice("east", "west") | pick([{}, {"ttl": "20s"}]), "east": service(needs="east-db"),
         "west": service(needs="west-db"), "east-db": store("eu/a"), "west-db": store("eu/b")},
        {"oracle": {"quorum": 2, "members": ["feed-a", "feed-b", {"own-feed": {"software": "reader"}}]},
         "feed-a": vendor, "feed-b": vendor},
        {"hosted": vendor | {"standby": {"in": "eu/c", "takes": "20s"}, "health_check": checks()}},
        {"cache": {"type": "cache", "in": zones, "replicas": pick([1, 3]), "bypass_after": "100ms", "health_check": checks(),
                   "needs": "files"}, "files": service()},
        {"names": choice("blue", "green") | {"ttl": "20s", "in": zones, "replicas": 3}, "blue": service(software="runtime"),
         "green": service(rollout={"over": "5min", "canary": {"share": "1%", "watch": "1min"}})},
        {"jobs": {"type": "queue", "in": zones, "replicas": 3, "needs": "worker"}, "worker": service(scheduling={"apart": True})},
        {"ledger": service(replicas=3, quorum="majority")},
        {"edge": choice("cdn-a", "cdn-b") | {"ttl": "20s"}, "cdn-a": {"type": "cdn", "needs": "origin"},
         "cdn-b": {"type": "cdn", "needs": "origin"}, "origin": service()},
        {"tips": pick([vendor, service()])}]
    chosen = [parts[(3 * seed + step) % len(parts)] for step in range(3)]
    needs = {next(iter(part)): {"timeout": pick(["1s", "3s"]), "retries": pick([0, 2]), "optional": "tips" in part}
             for part in chosen}
    components = {"web": service(needs=needs, **pick([{}, {"threads": 20}, {"capacity": "5/s"}]))}
    for part in chosen:
        components |= part
    places = {zone: {"racks": 2} for zone in zones}
    places["eu/a"] |= pick([{}, {"cooling": {"heating": "2degC/min", "trip": "38degC..42degC"}}])
    return {"scenario": "drawn", "places": places, "components": components,
            "capabilities": {"buy": {"needs": "web", "slo": {"target": "99.9%", "rto": pick(["2min", "5min"]), "rpo": "5min"}}},
            "users": {"people": {"rate": "5/s", "uses": "buy"}}}


def about(name, *kinds):
    return [(kind, name) for kind in kinds]


def impairments(target, down, silent, errors, omission="", **more):
    """What any place or part can suffer. The lists have the failures that stand for its crash, its silence and its errors."""
    def fault(state, failures, left_out="", **keys):
        return Fault({state: target} | keys | more, failures, omission or left_out)

    yield fault("down", down)
    yield fault("cut_off", silent)
    yield fault("slow", silent, by="2min")
    yield fault("slow", silent, HIDDEN_HANG, by="2min", gray=True)
    for gray in (False, True):
        yield fault("failing", errors, gray=gray)
        for share in ("10%", "60%"):
            yield fault("failing", errors, SOME_ERRORS, share=share, gray=gray)
        for delay in ("300ms", "4s", "20x"):
            yield fault("slow", silent, OTHER_DELAYS, by=delay, gray=gray)


def barely_in_time(target, checked):
    """A delay that just passes the health checks of this component."""
    limit = checked["health_check"]["timeout"]
    if "quorum" in checked:
        limit = min(limit, checked["quorum"]["election"]["from"])
    return {"slow": target, "by": f"{900 * limit:g}ms", "gray": True}


def place_faults(design, zones):
    paths = {"/".join(path.split("/")[:depth + 1]) for path in design["places"] for depth in range(path.count("/") + 1)}
    below = {path: {one for one in design["places"] if f"{one}/".startswith(f"{path}/")} for path in paths}
    for path in sorted(paths):
        name = max((one for one in paths if below[one] == below[path]), key=len)  # the review's name for the same racks
        lost = about(name, "place")
        silent = lost + about(name, "cut off", "hang")
        for fault in impairments(path, lost, silent, lost + about(name, "failing zone")):
            yield fault._replace(omission=NO_ZONE) if "failing" in fault.keys and name not in zones else fault
        yield Fault({"down": path, "share": "50%"}, lost, SHARE)
        yield Fault({"hot": path}, lost, HEAT)
        for other in sorted(paths):
            if not below[path] & below[other]:
                yield Fault({"cut_off": path, "towards": other}, silent, CONNECTION)
                yield Fault({"slow": path, "towards": other, "by": "2min"}, silent, CONNECTION)


def alternatives_before(name, components):
    """The alternatives of `one_of` that are the component or lead to it. A check sees its errors as theirs."""
    way = {name}
    for _ in components:
        way |= {caller for caller, spec in components.items() if way & {one["name"] for one in spec["needs"] + spec["one_of"]}}
    return sorted(way & {choice["name"] for spec in components.values() for choice in spec["one_of"]})


def errors_of(name, components):
    passed_on = [("failing alternative", one) for one in alternatives_before(name, components)]
    return about(name, "errors") + about(f"{name}/0", "failing replica") + passed_on


def whole_faults(name, components):
    spec = components[name]
    lost = about(name, "component")
    silent = about(name, "cut off", "hang")
    yield from impairments(name, lost, silent, errors_of(name, components))
    yield Fault({"cut_off": name, "frozen": True}, silent)
    yield Fault(barely_in_time(name, spec), silent + about(name, "slow"), SLOW_WHOLE)
    for choice in spec["one_of"]:
        yield Fault(barely_in_time(choice["name"], spec), about(choice["name"], "slow alternative", "hang"))
    yield Fault({"down": name, "share": "50%"}, lost + about(name, "rack") + about(f"{name}/0", "replica"), SHARE)
    yield Fault({"bad_version": name}, lost + about(name, "bad version", "errors"))
    yield Fault({"empty": name}, about(name, "empty"))
    yield Fault({"destroyed": name}, about(name, "destroyed") + lost * (spec["type"] != "database"))
    yield Fault({"node_down": name}, about(name, "node") + lost * (spec["replicas"]["most"] == 1))
    yield Fault({"node_drain": name}, about(name, "drain"))
    yield Fault({"new_version": name}, about(name, "release") + lost * ("scheduling" not in spec))
    for place in spec["in"][:-1]:
        there = about(place, "place")
        yield from impairments(name, lost + there, silent + there, errors_of(name, components) + about(place, "failing zone"),
                               **{"in": place})


def replica_faults(name, components):
    spec, first = components[name], f"{name}/0"
    is_vendor = spec["external"] and not spec["in"] and "standby" not in spec
    is_plain_choice = spec["one_of"] and not spec["replicas"]["is_stated"]
    if is_vendor or is_plain_choice or spec["members"] or "funds" in spec or "lending" in spec:  # they have no machines
        return
    is_single = spec["replicas"]["most"] == 1
    lost = about(first, "replica") + about(name, "component") * is_single
    silent = lost + about(name, "cut off", "hang") * is_single
    errors = errors_of(name, components) if is_single else about(first, "failing replica")
    yield from impairments(first, lost, silent, errors)
    yield Fault({"cut_off": first, "frozen": True}, silent)
    is_whole = is_single and "standby" not in spec
    yield Fault(barely_in_time(first, spec), silent + about(first, "slow replica"), SLOW_WHOLE * is_whole)
    yield Fault({"bad_version": first}, lost + errors + about(name, "bad version"))


def part_faults(name, spec):
    for callee in (need["name"] for need in spec["needs"]):
        yield from impairments(f"{name}/{callee}", about(callee, "component"), about(callee, "cut off", "hang"),
                               about(callee, "errors"), CONNECTION)
    if "standby" in spec:
        part = f"{name}/standby"
        yield from impairments(part, about(part, "standby"), about(part, "cut off", "hang"), about(part, "errors"))
        yield Fault(barely_in_time(part, spec), about(part, "slow replica"))
    members = [("member", one["name"]) for one in spec["members"]]
    for kind, part in members + [("control plane", "control-plane")] * ("queue" in spec):
        lost = about(f"{name}/{part}", kind)
        yield from impairments(f"{name}/{part}", lost, lost, lost)


def all_faults(design, zones):
    yield from place_faults(design, zones)
    components = dict(sorted(design["components"].items()))
    for name, spec in components.items():
        yield from whole_faults(name, components)
        yield from replica_faults(name, components)
        yield from part_faults(name, spec)
    programs = {part["software"] for spec in components.values() for part in [spec, *spec["members"]]}
    for name in sorted(programs - {"", *components}):
        lost = about(name, "software")
        for fault in [*impairments(name, lost, lost, lost), Fault({"bad_version": name}, lost)]:
            yield fault if "down" in fault.keys else fault._replace(omission=SOFTWARE)


class Review:
    def __init__(self, report):
        self.findings = {one["id"]: one for one in report["findings"] + report["unconfirmed"]}
        self.rows = {row["event"]: row for row in report["events"]}
        self.outcomes = {(one["failures"][0]["kind"], one["failures"][0]["name"]): one
                         for one in report["outcomes"] if len(one["failures"]) == 1}
        for failure, outcome in list(self.outcomes.items()):  # one loss of data stands for that of its mirrors
            if failure[0] == "destroyed" and outcome["finding"]:
                for name in self.findings[outcome["finding"]]["affected"]:
                    self.outcomes.setdefault(("destroyed", name), outcome)
        self.zones = {one["name"] for one in report["candidates"] if one["kind"] == "failing zone"}
        self.not_tried = " ".join(one for one in report["caveats"] if one.startswith("Not tried"))

    def warns_of(self, failure):
        """The review has a finding, question or condition about it, and its row does not simply hold."""
        outcome = self.outcomes.get(failure)
        if outcome is None:
            # A zone without a run is covered only by the finding of another zone.
            others = [self.outcomes.get(("failing zone", zone)) for zone in self.zones]
            return failure[0] == "failing zone" and EQUAL_ZONE in self.not_tried and any(one and one["finding"] for one in others)
        row = self.rows.get(outcome["event"], {})
        if outcome["finding"] and self.findings[outcome["finding"]]["is_inherent"]:
            return True  # it is not ranked
        is_spared = outcome["event"] == "gray" and not outcome["is_simulated"] and SPARED in self.not_tried
        is_open = outcome["finding"] or outcome["answer"] != "ANSWER_HOLDS" or outcome["conditions"] or is_spared
        return bool(is_open and (row.get("answer") != "ANSWER_HOLDS" or row["conditions"]))

    def covers(self, fault):
        return any(map(self.warns_of, fault.failures)) or bool(fault.omission and fault.omission in self.not_tried)


def check(program, scenario, seed, most_runs, counts):
    """Returns the faults that fail although the review passes over them."""
    def ask(command, *words):
        done = subprocess.run([program, command, *scenario, "--json", *words], capture_output=True, text=True, check=False)
        assert done.returncode in (0, 1, 3) or (done.returncode == 2 and "--fault" in words), done.stderr
        return json.loads(done.stdout) if done.returncode != 2 else None

    def play(keys):
        fault = json.dumps(keys | {"every": "1y", "for": "30min"})
        return ask("run", "--seeds", "1", "--fault", "law", *(f"--set={one}" for one in [*calm, f"faults.law={fault}"]))

    review = Review(ask("search", "--all", "--max-failures", "1")[0])
    if "nothing" in review.findings:  # every run fails
        return []
    design = ask("run", "--seeds", "1")["design"]
    timed = [name for name, fault in design["faults"].items() if "at" in fault]
    # Nothing else happens, and the run gets a verdict.
    calm = [f"{key}=null" for key in ("expect", "horizon", "incident") if design.get(key)]
    calm += [f"faults.{name}.{setting}" for name in timed for setting in ("at=null", "every=1y")]
    assert play({"down": min(design["components"])}), f"no fault can be added to {scenario}"
    faults = list(all_faults(design, review.zones))
    passed = [fault for fault in faults if not review.covers(fault)]
    counts.update(written=len(faults), covered=len(faults) - len(passed))
    missed, runs = [], 0
    for fault in random.Random(seed).sample(passed, len(passed)):
        record = play(fault.keys) if runs < most_runs else None
        if record is None:  # the language has no such fault for this target
            continue
        runs += 1
        if record["judgement"]["answer"] == "ANSWER_FAILS":
            missed.append(f"{json.dumps(fault.keys)}: {record['judgement']['harm']['text']}")
    counts.update(played=runs, missed=len(missed))
    return missed


def main():
    program, first, count, most_runs, *named = sys.argv[1:]
    counts = Counter()
    with tempfile.TemporaryDirectory() as folder:
        scenarios = {one: [one.partition(":")[0], "--variant", one.partition(":")[2] or "base"] for one in named}
        for seed in range(int(first), int(first) + int(count)):
            file = Path(folder) / f"{seed}.yaml"
            file.write_text(json.dumps(drawn_design(seed)), encoding="utf-8")
            scenarios[f"seed {seed}"] = [str(file)]
        for name, scenario in scenarios.items():
            for line in sorted(check(program, scenario, f"{first} {name}", int(most_runs), counts)):
                print(f"{name}: {line}", flush=True)
    print(f"Of {counts['written']} faults, the reviews cover {counts['covered']}. "
          f"Of {counts['played']} others that were played, {counts['missed']} fail.")
    return counts["played"] == 0 or counts["missed"] > 0


if __name__ == "__main__":
    sys.exit(main())
