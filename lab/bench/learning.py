#!/usr/bin/python3
"""Learning from 30 observations of ten components, against one search of the same design.

The simulator stands in for staging, in which three values differ from the scenario. The goal is at most five times
the processor time of the search, and under 300 MB.
"""

import argparse
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from table import publish

SCENARIO = """scenario: market
places: [a, b, c]
components:
  edge: {in: [a, b], startup: 2s, health_check: 2s, capacity: 400/s, needs: {api: {timeout: 8s}}}
  api:
    in: [a, b, c]
    startup: 3s
    health_check: 2s
    capacity: 100/s
    needs: {sessions: {}, orders: {only_for: trade, timeout: 5s}, wallet: {only_for: balance, timeout: 5s}}
  sessions: {in: c, replicas: 1, startup: 1s}
  orders: {in: [a, b], startup: 3s, health_check: 2s, needs: {db: {timeout: 3s}, mail: {}}}
  db: {in: [a, b, c], startup: 3s, quorum: {election: 1s..2s, first_leader: a, leader_only: true}}
  mail: {in: b, replicas: 1, startup: 1s}
  wallet: {in: [b, c], startup: 3s, health_check: 2s, needs: {rpc: {retries: {attempts: 1, next_replica: true}}}}
  rpc: {one_of: [first, second], health_check: {disabled: true}}
  first: {type: external}
  second: {type: external}
capabilities:
  trade: {needs: edge, slo: {target: 99.9%, rto: 20s, p95: 1s}}
  balance: {needs: edge, slo: {target: 99.9%, rto: 20s, p95: 1s}}
users: {traders: {rate: 20/s, uses: [trade, balance]}}
"""
TRUTH = ["wallet.needs.rpc.calls=2x", "orders.needs.mail.optional=true", "db.quorum.election=9s..11s"]
TARGETS = ["first", "mail", "db/0", "api/0", "sessions", "orders/0", "wallet/0", "second", "a", "b"]
# With the healthy system, these are 30 observations.
FAULTS = [kind.format(target) for target in TARGETS for kind in ("slow: {}, by: 200ms", "down: {}", "cut_off: {}")][:29]


def stage(program: Path, folder: Path, faults: list[str]) -> None:
    for number, fault in enumerate(faults):
        played = [f"faults.day-{number}={{at: 10s, for: 30s, {fault}}}", "horizon=60s"]
        changes = [f"--set={change}" for change in (*played, *(f"components.{value}" for value in TRUTH))]
        done = subprocess.run([program, "run", "market.yaml", "--json", "--seed=77", *changes], cwd=folder, check=False,
                              capture_output=True)
        record = json.loads(done.stdout)
        del record["design"]
        record["samples"]["columns"] = [one for one in record["samples"]["columns"] if one["scope"] == "capability"]
        record.update(overrides=played, game_day={"id": f"day-{number}", "resolution_s": {"trade": 1.2, "balance": 1.2}})
        day = folder / f"records/{number:02}"
        day.mkdir(parents=True)
        (day / "record.json").write_text(json.dumps(record), encoding="utf-8")


def cost(program: Path, folder: Path, *words: str, exit_codes: tuple[int, ...] = (0,)) -> tuple[float, float]:
    """Processor seconds of all processes, and the peak megabytes of the largest."""
    with (folder / "log").open("wb") as log:
        command = subprocess.Popen([program, *words], cwd=folder, stdout=log, stderr=log)
    _, status, usage = os.wait4(command.pid, 0)
    if os.waitstatus_to_exitcode(status) not in exit_codes:
        sys.exit((folder / "log").read_text(encoding="utf-8")[-5000:])
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, required=True)
    parser.add_argument("--write", action="store_true", help="put the table into the docs")
    parser.add_argument("--small", action="store_true", help="only show that it works")
    options = parser.parse_args()
    program = (options.build / "bin/chokepoint").resolve()
    os.environ["CHOKEPOINT_CACHE"] = "off"
    faults = FAULTS[:2] if options.small else FAULTS
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "market.yaml").write_text(SCENARIO, encoding="utf-8")
        stage(program, folder, faults)
        search, _ = cost(program, folder, "search", "market.yaml")
        seconds, megabytes = cost(program, folder, "calibrate", "market.yaml", "records",
                                  exit_codes=(0, 1))  # 1: a hypothesis is left
    row = (f"`calibrate`, {len(faults) + 1} observations of ten components", f"{seconds:.1f} CPU s, {megabytes:.0f} MB",
           f"{seconds / search:.1f} times a search of that design")
    publish("learning", [row], 1, options.build, options.write)


if __name__ == "__main__":
    main()
