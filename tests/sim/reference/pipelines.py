#!/usr/bin/python3
"""Draws pipelines of queues, and checks their waits against a reference simulator that plays each message.

usage: pipelines.py PROGRAM REFERENCE [--first 1] [--count 100] [--exact] [--keep FOLDER] [--jobs 1]

Each pipeline combines shapes at random, runs below 85 % load, and meets one fault. The program fails if a design holds
although a wait of the reference stays above 1.25 x `within` + 20 s for more than a minute, or if more than 5 % of the waits
differ from those of the reference by more than 25 % + 20 s. The reference is first checked against closed forms.

The draws avoid what the manual leaves open. Errors come from a component that takes almost no time, and a fixed delay hits only
components without a `capacity`. A consumer with only a `capacity` has fixed times, and so have its dependencies. A queue has
either `catches_up` or a consumer with `only_for`.
"""
from __future__ import annotations

import argparse
import collections
import json
import math
import os
import pathlib
import random
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from typing import Any

TOLERANCE, SLACK = 0.25, 20  # a share of the wait, and seconds
DEFAULT_RTO = 60  # seconds
MOST_WRONG = 0.05  # share of the waits
FEWEST_WRONG = 1  # for a few waits
REAL_BACKLOG = 60  # seconds of wait
LONG_TIMEOUT = 120  # seconds
HEALTH_CHECK = {"every": "2s", "misses": 2, "timeout": "1min"}  # sees only crashes
DETECTION = 3  # seconds until it does
WINDOW_BREAKER = {"opens_at": 0.5, "window": 10, "at_least": 20}

Fields = dict[str, Any]

# The input of the reference, and the values that it must give within 3 %.
CLOSED_FORMS: list[tuple[str, dict[str, float]]] = [
    # A backlog grows by inflow - capacity, and the wait by 1 - capacity / inflow.
    ("users u rate=100\nqueue q inflow=100\nservice s threads=6 takes=0.1 exponential=1\nneed u q\nneed q s",
     {"queues.q.waiting": (100 - 60) * 1000, "queues.q.longest_wait_s": (1 - 60 / 100) * 1000}),
    # Two queues and a reader share 80/s. The reader gets all it asks for, and each queue half of the rest.
    ("users u rate=50\nusers v rate=100\nusers r rate=40\nqueue q inflow=50\nqueue p inflow=100\n"
     "service s replicas=2 workers=2 takes=0.05 usual=0.05\nneed u q\nneed v p\nneed r s timeout=10\nneed q s\nneed p s",
     {"queues.q.longest_wait_s": (1 - 20 / 50) * 1000, "queues.p.delivered": 20 * 1000, "capabilities.r.failures": 0}),
    # The second queue is full after 100 s. From then on, the first one waits.
    ("users u rate=50\nqueue q inflow=50\nqueue p inflow=50 max_length=5000\nservice relay threads=2 takes=0.02\n"
     "service s threads=2 takes=0.02 startup=20\nneed u q\nneed q relay\nneed relay p\nneed p s\n"
     "fault s kind=down at=50 for=380",
     {"queues.p.longest_wait_s": 400, "queues.q.longest_wait_s": 400 - 100}),
    # Failed deliveries count against `catches_up`: of 100 a second, 20 succeed.
    ("users u rate=50\nqueue q inflow=50 catches_up=2\nservice s threads=8 takes=0.01\nneed u q\nneed q s\n"
     "fault s kind=failing share=0.8 at=0 for=1000",
     {"queues.q.delivered": 20 * 1000, "queues.q.longest_wait_s": (1 - 20 / 50) * 1000}),
    # Erlang's loss formula for two threads and a load of 2 gives 40 %.
    ("users u rate=50\nservice s threads=2 backlog=0 takes=0.04 exponential=1\nneed u s",
     {"capabilities.u.failures": 0.4 * 50 * 1000}),
]


@dataclass
class Need:
    target: Node
    only_for: str = ""
    calls: float = 1
    share: float = 0
    timeout: float = LONG_TIMEOUT
    tight_timeout: float = 0  # as a multiple of the usual response time
    retries: int = 0
    backoff: float = 0
    breaker: Fields = field(default_factory=dict)


@dataclass(eq=False)
class Node:
    """Users or a component. Times are in seconds, and limits are those of one replica, or 0 for none."""
    kind: str
    name: str
    needs: list[Need] = field(default_factory=list)
    rate: float = 0  # the usual one; of a spare, once it has taken over
    rates: dict[str, float] = field(default_factory=dict)  # by capability
    replicas: int = 1
    takes: float = 0.001
    exponential: bool = False
    startup: int = 0
    limits: tuple[str, ...] = ()  # which of the next three to size
    threads: int = 0
    workers: int = 0
    rate_limit: float = 0
    load: float = 1  # that the limits are sized for
    usual: float = 0  # `takes` and the calls
    response: float = 0  # `usual` and the waits; 0 until it is sized
    sharded: bool = False
    full_after: float = 0
    catches_up: float = 0
    within: int = 0

    def room(self, seconds: float) -> int:
        """The requests that one replica usually gets in this time."""
        return math.ceil(seconds * self.rate / self.replicas)


def mean_wait(servers: int, rate: float, takes: float, exponential: bool) -> float:
    """The wait of an M/M/c queue by Erlang's C formula, and half of that for fixed times."""
    offered = rate * takes
    if offered >= servers:  # a small spare, which is usually idle
        return 0
    blocked = 1.0
    for count in range(1, servers + 1):
        blocked = offered * blocked / (count + offered * blocked)
    waits = blocked / (1 - offered / servers * (1 - blocked))
    return waits * takes / (servers - offered) * (1 if exponential else 0.5)


def spread(node: Node, capability: str, rate: float) -> None:
    """Adds the requests of a capability to the usual rates."""
    node.rate += rate
    node.rates[capability] = node.rates.get(capability, 0) + rate
    for need in node.needs:
        if need.only_for in ("", capability):
            spread(need.target, capability, rate * need.calls * (1 / len(node.needs) if node.sharded else need.share or 1))


def size(node: Node) -> None:
    """Sets the limits and timeouts from the usual rates, from the dependencies upwards."""
    if node.response:
        return
    for need in node.needs:
        size(need.target)
        if need.tight_timeout:
            need.timeout = round(max(0.1, need.tight_timeout * need.target.response), 3)
    if node.kind == "choice":
        weights = [1 / len(node.needs) if node.sharded else need.share for need in node.needs]
        node.response = sum(weight * need.target.response for weight, need in zip(weights, node.needs))
        node.response = node.response or node.needs[0].target.response
        return
    node.usual = node.response = node.takes
    if node.kind != "service":
        return
    for need in node.needs:
        node.usual += need.calls * need.target.response * (node.rates[need.only_for] / node.rate if need.only_for else 1)
    node.response = node.usual
    peak = node.rate / node.load / node.replicas
    if "rate_limit" in node.limits:
        node.rate_limit = round(peak, 3)
    if "capacity" in node.limits:
        node.workers = math.ceil(peak * node.takes)
        node.response += mean_wait(node.workers * node.replicas, node.rate, node.takes, node.exponential)
    if "threads" in node.limits:
        node.threads = math.ceil(peak * node.response)
        node.response += mean_wait(node.threads * node.replicas, node.rate, node.response, node.exponential)


class Pipeline:
    """The design and the fault of one seed."""

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.draws = random.Random(seed)
        self.nodes: list[Node] = []
        self.consumers: list[Node] = []
        self.shapes: set[str] = set()
        self.is_large = self.has("high-rate", 0.1)
        self.rate = self.draws.uniform(300, 1000) if self.is_large else self.draws.uniform(5, 60)
        self.horizon = 60 * (self.draws.randint(7, 9) if self.is_large else self.draws.randint(20, 40))
        self.draw_design()
        self.fault_target, self.fault = self.draw_fault()
        for users in self.all("users"):
            spread(users.needs[0].target, users.name, users.rate)
        for node in self.nodes:
            size(node)

    def all(self, kind: str) -> list[Node]:
        return [node for node in self.nodes if node.kind == kind]

    def has(self, shape: str, chance: float) -> bool:
        drawn = self.draws.random() < chance
        if drawn:
            self.shapes.add(shape)
        return drawn

    def add(self, kind: str, name: str, **fields: Any) -> Node:
        self.nodes.append(Node(kind, f"{name}{len(self.nodes)}", **fields))
        return self.nodes[-1]

    def users(self, name: str, target: Node, share: float) -> Node:
        return self.add("users", name, rate=round(self.rate * share, 2), needs=[Need(target, timeout=10)])

    def service(self, name: str, limits: tuple[str, ...], fixed: bool, replicas: int = 0) -> Node:
        """It works on several requests at once, so that whole threads and workers can give the drawn load."""
        takes = min(0.4, max(0.01, self.draws.uniform(2, 8) / self.rate))
        return self.add("service", name, limits=limits, takes=round(takes, 3), load=self.draws.uniform(0.6, 0.83),
                        replicas=replicas or self.draws.choice([1, 2, 2, 3]), startup=self.draws.choice([0, 10, 30]),
                        exponential=not fixed and self.has("exponential", 0.4))

    def queue(self, consumer: Node, limited: float) -> Node:
        return self.add("queue", "queue", needs=[Need(consumer)],
                        within=60 * (1 if self.is_large else self.draws.choice([1, 2, 2, 3, 5])),
                        full_after=self.draws.uniform(20, 150) if self.has("max_length", limited) else 0)

    def call(self, target: Node) -> Need:
        need = Need(target)
        if self.has("calls", 0.12):
            need.calls = self.draws.choice([0.5, 2])
        if self.has("timeout", 0.2):
            need.tight_timeout = self.draws.uniform(4.5, 7)
        if self.has("retries", 0.2):
            need.retries, need.backoff = self.draws.randint(1, 3), self.draws.choice([0, 0.1, 1])
        if self.has("breaker", 0.15):
            need.breaker = {**self.draws.choice([WINDOW_BREAKER, {"after": 5}]), "cool_down": self.draws.choice([5, 30, 60])}
        return need

    def dependency(self, fixed: bool) -> Node:
        shape = self.draws.choice(["database"] * 3 + ["threads-below"] * 2 + ["fallback"] * 2 + ["shares", "shard_size"])
        self.shapes.add(shape)
        if shape == "database":
            return self.service("db", self.draws.choice([("capacity",), ("capacity",), ()]), fixed)
        if shape == "threads-below":
            signer = self.service("signer", ("threads",), fixed)
            signer.needs.append(self.call(self.service("vault", (), fixed)))
            return signer
        if shape == "fallback":
            main = self.service("main", (), fixed, replicas=1)
            spare = self.service("spare", (self.draws.choice(["rate_limit", "capacity", "threads"]),), fixed, replicas=1)
            spare.load = 1 / self.draws.uniform(0.2, 0.8)
            return self.add("choice", "choice", needs=[Need(main), Need(spare)])
        shares = [0.0] * self.draws.randint(2, 3) if shape == "shard_size" else self.draws.choice([[0.7, 0.3], [0.5, 0.3, 0.2]])
        return self.add("choice", "choice", sharded=shape == "shard_size",
                        needs=[Need(self.service("shard", ("capacity",), fixed, replicas=1), share=share) for share in shares])

    def consumer(self, calls_others: float) -> Node:
        only_capacity = self.has("only-capacity", 0.25)
        limits = ("capacity",) if only_capacity else self.draws.choice([("threads",), ("threads",), ("threads", "capacity")])
        worker = self.service("worker", limits, fixed=only_capacity)
        if self.draws.random() < calls_others:
            worker.needs.append(self.call(self.dependency(fixed=only_capacity)))
        self.consumers.append(worker)
        return worker

    def draw_design(self) -> None:
        worker = self.consumer(0.8)
        stores = [need.target for need in worker.needs if need.target.kind == "service"]
        queues = [self.queue(worker, 0.05) for _ in range(self.draws.randint(2, 3) if self.has("shared-worker", 0.3) else 1)]
        api = self.add("service", "api", replicas=2)
        weights = [self.draws.uniform(1, 3) for _ in range(max(2, len(queues)))]
        writers = [self.users("write", api, weight / sum(weights)) for weight in weights]
        api.needs = [Need(queue, only_for=users.name if len(queues) > 1 else "") for queue, users in zip(queues, writers)]
        if worker.needs and worker.limits != ("capacity",) and self.has("only_for", 0.2):
            worker.needs[0].only_for = writers[0].name
        if self.has("fan-out", 0.25):
            only_for = writers[0].name if self.has("only_for", 0.4) else ""
            queues[0].needs.append(Need(self.consumer(0.4), only_for=only_for))
        if self.has("chain", 0.35):
            self.draw_chain(worker)
        for queue in self.all("queue"):
            if not any(need.only_for for need in queue.needs) and self.has("catches_up", 0.12):
                queue.catches_up = self.draws.choice([1.2, 1.5, 3])
        if "threads" in worker.limits or not self.all("choice"):  # else users could delay the checks of an alternative
            if self.has("reads-worker", 0.18):
                self.users("read", worker, self.draws.uniform(0.1, 0.6))
        if stores and self.has("reads-database", 0.3):
            self.users("read", stores[0], self.draws.uniform(0.1, 0.6))
        elif stores and self.has("sender-needs-database", 0.15):
            api.needs.insert(self.draws.choice([0, len(api.needs)]), Need(stores[0], timeout=5))
            for users in writers:
                users.needs[0].retries, users.needs[0].backoff = 1, 1

    def draw_chain(self, relay: Node) -> None:
        for _ in range(2 if self.has("relay-fan-out", 0.35) else 1):
            last = self.consumer(0.4)
            relay.needs.append(self.call(self.queue(last, 0.7)))
        if self.has("long-chain", 0.2):
            last.needs.append(self.call(self.queue(self.consumer(0.2), 0.7)))

    def draw_fault(self) -> tuple[Node, Fields]:
        fault: Fields = {"at": 60 if self.is_large else 120,
                         "for": 60 * (self.draws.randint(3, 4) if self.is_large else self.draws.randint(5, 15))}
        choices = self.all("choice")
        alternatives = [need.target for choice in choices for need in choice.needs]
        services = [node for node in self.all("service") if node not in alternatives and not node.name.startswith("api")]
        kind = self.draws.choice(["down", "down", "slow", "slow", "failing", "busy"])
        if choices and self.draws.random() < 0.7:
            choice = self.draws.choice(choices)
            target = choice.needs[0].target
            kind = "slow" if choice.sharded and kind == "slow" else "down"
        elif kind == "busy":
            target = max(self.all("users"), key=lambda users: users.rate)
            fault["factor"] = self.draws.choice([3, 4] if self.is_large else [3, 4, 6])
        elif kind == "failing":
            target = self.add("service", "screening", replicas=2)
            needs = self.draws.choice(self.consumers).needs
            needs.insert(self.draws.choice([0, len(needs)]), self.call(target))
            fault["share"] = self.draws.choice([0.3, 0.7, 0.9])
        else:
            target = self.draws.choice(services)
            fault["one_replica"] = target.replicas > 1 and self.has("one-replica", 0.5)
        if kind == "slow" and "capacity" not in target.limits and self.draws.random() < 0.4:
            fault["delay"] = round(target.takes * self.draws.uniform(2, 20), 3)
        elif kind == "slow":
            fault["factor"] = self.draws.choice([2, 3, 5, 8])
        self.shapes.add(kind)
        return target, {"kind": kind, **fault}


def duration(seconds: float) -> str:
    return f"{round(seconds)}s" if seconds == round(seconds) else f"{round(1000 * seconds)}ms"


def percent(share: float) -> str:
    return f"{round(100 * share)}%"


def stated(fields: Fields) -> Fields:
    return {name: value for name, value in fields.items() if value}


def counts(node: Node) -> Fields:
    """The limits that the scenario and the reference write alike."""
    return stated({"threads": node.threads, "backlog": node.threads and node.room(30),
                   "queue_limit": node.workers and node.room(30), "max_length": node.room(node.full_after)})


def scenario_retries(need: Need) -> Fields:
    return {"attempts": need.retries, "backoff": duration(need.backoff), "factor": "2x", "jitter": "0%"} if need.retries else {}


def scenario_need(need: Need) -> Fields:
    units = {"opens_at": percent, "window": duration, "cool_down": duration}
    return stated({"timeout": duration(need.timeout), "only_for": need.only_for, "retries": scenario_retries(need),
                   "calls": need.calls != 1 and percent(need.calls),
                   "breaker": {name: units[name](value) if name in units else value for name, value in need.breaker.items()}})


def scenario_component(node: Node) -> Fields:
    if node.kind == "choice":
        return stated({"one_of": {need.target.name: stated({"share": need.share and percent(need.share)}) for need in node.needs},
                       "takes": "0s", "shard_size": int(node.sharded), "health_check": not node.sharded and HEALTH_CHECK})
    common = {"replicas": node.replicas, "startup": duration(node.startup),
              **({"health_check": HEALTH_CHECK} if node.replicas > 1 else {}),  # callers keep calling an only replica
              "takes": {"mean": duration(node.takes)} if node.exponential else duration(node.takes)}
    if node.kind == "queue":
        limits = stated({**counts(node), "catches_up": node.catches_up and f"{node.catches_up}x"})
        return {"type": "queue", **common, "queue": {"partitions": 1, "copies": 1, **limits},
                "timeout": duration(LONG_TIMEOUT),
                "needs": {need.target.name: stated({"only_for": need.only_for}) for need in node.needs}}
    return stated({**common, **counts(node), "capacity": node.workers and f"{node.workers / node.takes:.6f}/s",
                   "rate_limit": node.rate_limit and f"{node.rate_limit}/s",
                   "needs": {need.target.name: scenario_need(need) for need in node.needs}})


def scenario(pipeline: Pipeline) -> Fields:
    fault, users = pipeline.fault, pipeline.all("users")
    target = pipeline.fault_target.name + ("-users" if fault["kind"] == "busy" else "/0" if fault.get("one_replica") else "")
    trouble = {fault["kind"]: target, "at": duration(fault["at"]), "for": duration(fault["for"]),
               "by": f"{fault['factor']}x" if "factor" in fault else "delay" in fault and duration(fault["delay"]),
               "share": "share" in fault and percent(fault["share"]), "gray": fault["kind"] in ("slow", "failing")}
    watchers = {f"{queue.name}-sent": {"needs": {queue.name: {"within": duration(queue.within)}}}
                for queue in pipeline.all("queue")}
    return {"scenario": f"pipeline-{pipeline.seed}", "horizon": duration(pipeline.horizon),
            "components": {node.name: scenario_component(node) for node in pipeline.nodes if node.kind != "users"},
            "capabilities": {**{one.name: one.needs[0].target.name for one in users}, **watchers},
            "users": {f"{one.name}-users": stated({"rate": f"{one.rate}/s", "uses": one.name,
                                                   "patience": duration(one.needs[0].timeout),
                                                   "retries": scenario_retries(one.needs[0])}) for one in users},
            "faults": {"trouble": stated(trouble)}}


def reference_input(pipeline: Pipeline) -> str:
    def line(names: str, fields: Fields) -> str:
        values = [f"{name}={1 if value is True else value}" for name, value in stated(fields).items()]
        return " ".join([names, *values]) + "\n"

    text = line("run", {"horizon": pipeline.horizon, "seed": pipeline.seed})
    for node in pipeline.nodes:
        fields: dict[str, Fields] = {
            "users": {"rate": node.rate},
            "choice": {"sharded": node.sharded},
            "queue": {"takes": node.takes, "inflow": node.rate, "catches_up": node.catches_up,
                      "alarm": (1 + TOLERANCE) * node.within + SLACK},
            "service": {"replicas": node.replicas, "takes": node.takes, "exponential": node.exponential, "usual": node.usual,
                        "workers": node.workers, "rate_limit": node.rate_limit, "startup": node.startup, "detection": DETECTION}}
        text += line(f"{node.kind} {node.name}", {**fields[node.kind], **counts(node)})
    for node in pipeline.nodes:
        for need in node.needs:
            text += line(f"need {node.name} {need.target.name}",
                         {"only_for": need.only_for, "calls": need.calls, "share": need.share, "timeout": need.timeout,
                          "retries": need.retries, "backoff": need.backoff, **need.breaker})
    return text + line(f"fault {pipeline.fault_target.name}", pipeline.fault)


def run(command: list[str], text: str = "") -> Fields:
    done = subprocess.run(command, input=text, capture_output=True, text=True, check=False,
                          env={**os.environ, "CHOKEPOINT_CACHE": "off"})
    if done.returncode not in (0, 1) or not done.stdout:  # 1 is a missed objective
        sys.exit(f"{' '.join(command)}: exit code {done.returncode}\n{done.stderr}")
    return json.loads(done.stdout)


def check_closed_forms(reference: str) -> None:
    for design, expected in CLOSED_FORMS:
        result = run([reference], f"run horizon=1000\n{design}\n")
        for path, value in expected.items():
            group, name, measure = path.split(".")
            if abs(result[group][name][measure] - value) > 0.03 * value:
                sys.exit(f"the reference gives {result[group][name][measure]} for {path}, not {value:g}, in:\n{design}")


def compare(seed: int, args: argparse.Namespace, folder: pathlib.Path) -> tuple[set[str], dict[str, int], list[str]]:
    """The shapes of a draw, its counts for the summary, and its disagreements."""
    pipeline = Pipeline(seed)
    path, text = folder / f"pipeline-{seed}.yaml", reference_input(pipeline)
    path.write_text(json.dumps(scenario(pipeline), indent=1), encoding="utf-8")
    path.with_suffix(".txt").write_text(text, encoding="utf-8")
    queues = run([args.reference], text)["queues"]
    record = run([args.program, "run", str(path), "--json", "--seeds", "1", *(["--exact"] if args.exact else [])])
    waits = {one["subject"]: one.get("value", 0) for one in record["measures"] if one["name"] == "lag_peak"}
    expected = {name: queue["longest_wait_s"] for name, queue in queues.items()}
    wrong = [name for name, wait in expected.items() if abs(waits[name] - wait) > TOLERANCE * wait + SLACK]
    late = [name for name, queue in queues.items() if queue["longest_alarm_s"] > DEFAULT_RTO]
    missed = late if record["judgement"]["answer"] == "ANSWER_HOLDS" else []
    lines = [f"seed {seed} {name}: {'FALSE HOLDS, ' * (name in missed)}waits {waits[name]:.0f} s, "
             f"reference {expected[name]:.0f} s ({' '.join(sorted(pipeline.shapes))})"
             for name in queues if name in wrong or name in missed]
    return pipeline.shapes, {"draws": 1, "backlogs": max(expected.values()) > REAL_BACKLOG, "must fail": bool(late),
                             "false holds": bool(missed), "waits": len(queues), "wrong waits": len(wrong)}, lines


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("program")
    parser.add_argument("reference")
    parser.add_argument("--first", type=int, default=1, help="seed of the first draw")
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--exact", action="store_true", help="run the program with --exact")
    parser.add_argument("--keep", type=pathlib.Path, help="write the scenarios and the inputs of the reference there")
    parser.add_argument("--jobs", type=int, default=1)
    args = parser.parse_args()
    if args.count < 1 or args.jobs < 1:
        parser.error("--count and --jobs must be at least 1")
    check_closed_forms(args.reference)
    totals: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(args.jobs) as pool:
        folder = args.keep or pathlib.Path(scratch)
        folder.mkdir(parents=True, exist_ok=True)
        seeds = range(args.first, args.first + args.count)
        for shapes, found, lines in pool.map(lambda seed: compare(seed, args, folder), seeds):
            for shape in [*shapes, "all"]:
                totals[shape].update(found)
            for line in lines:
                print(line, flush=True)
    total = totals.pop("all")
    print(f"{'shape':22}" + "".join(f"{column:>13}" for column in total))
    for shape, row in [*sorted(totals.items()), ("all", total)]:
        print(f"{shape:22}" + "".join(f"{row[column]:13d}" for column in total))
    return 1 if total["false holds"] or total["wrong waits"] > max(FEWEST_WRONG, MOST_WRONG * total["waits"]) else 0


if __name__ == "__main__":
    sys.exit(main())
