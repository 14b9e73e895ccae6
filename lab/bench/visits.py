#!/usr/bin/python3
"""Compares the cost of one visit with that of a minimal simulator of the same design (peers/chain.cpp).

Valgrind counts the instructions, as the difference between runs of 500 and 100 s. Both have the same set-up, and the same
number of samples.
"""

import argparse
import json
import re
import statistics
import subprocess
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path

from table import publish

ROOT = Path(__file__).resolve().parents[2]
DESIGN = ROOT / "lab/bench/peers/chain.yaml"
MOST_DIFFERENCE = 0.05  # of the visits for each request
Command = Callable[[int], list[str]]  # for so many simulated seconds


def ours(build: Path, is_overloaded: bool, seconds: int) -> list[str]:
    changes = [f"horizon={seconds}s", *(["components.db.capacity=750/s"] if is_overloaded else [])]
    return [str(build / "bin/bench_run"), str(DESIGN), "--exact", *changes]


def minimal(build: Path, is_overloaded: bool, seconds: int) -> list[str]:
    return [str(build / "bin/bench_chain"), str(seconds), *(["overloaded"] if is_overloaded else [])]


def result_of(words: list[str]) -> dict[str, float]:
    result: dict[str, float] = json.loads(subprocess.check_output(words))
    return result


def instructions_per_visit(command: Command, seconds: int) -> float:
    counts = []
    for horizon in (seconds, 5 * seconds):
        done = subprocess.run(["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null",
                               *command(horizon)], capture_output=True, text=True, check=True)
        total = re.findall(r"I\s+refs:\s+([\d,]+)", done.stderr)[0]
        counts.append((int(total.replace(",", "")), float(json.loads(done.stdout)["visits"])))
    (few, few_visits), (many, many_visits) = counts
    return (many - few) / (many_visits - few_visits)


def nanoseconds_per_visit(commands: list[Command], seconds: int, runs: int) -> list[float]:
    rounds = [[result_of(command(seconds)) for command in commands] for _ in range(runs)]
    first, second = (result["visits"] / result["requests"] for result in rounds[0])
    if abs(first / second - 1) > MOST_DIFFERENCE:
        sys.exit(f"the simulators do different work: {first:.2f} and {second:.2f} visits for each request")
    return [statistics.median(1e9 * one["seconds"] / one["visits"] for one in results) for results in zip(*rounds)]


def row_of(title: str, costs: list[float]) -> tuple[str, str, str]:
    return title, f"{costs[0]:,.0f}", f"{costs[1]:,.0f}; {costs[0] / costs[1]:.1f} times less"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default=ROOT / "build/release")
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--small", action="store_true", help="only show that it works")
    parser.add_argument("--write", action="store_true")
    options = parser.parse_args()
    rows = []
    for title, is_overloaded in (("healthy", False), ("overloaded", True)):
        commands: list[Command] = [partial(ours, options.build, is_overloaded), partial(minimal, options.build, is_overloaded)]
        if not is_overloaded:
            counted = [instructions_per_visit(command, 1 if options.small else 100) for command in commands]
            rows.append(row_of(f"{title}, instructions", counted))
        rows.append(row_of(f"{title}, ns", nanoseconds_per_visit(commands, 100 if options.small else 300, options.runs)))
    publish("visits", rows, options.runs, options.build, options.write, ("for each visit", "`--exact`", "minimal simulator"))


if __name__ == "__main__":
    main()
