#!/usr/bin/python3
"""Measures run, search, report and the gate on the designs from systems.py.

CHOKEPOINT_GRAPH names a real graph of services to add. --write puts the table into the docs.
"""

import argparse
import os
import pty
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from table import publish

ROOT = Path(__file__).resolve().parent.parent
Row = tuple[str, str]

# Of the system with 100 components.
CHANGES = {
    "no change": "about=Unchanged",
    "a changed failover": "components.db-7.standby.takes=30s",
    "a changed timeout": "components.domain-13.timeout=2s",
}


class Cost(NamedTuple):
    seconds: float  # of processor time
    megabytes: float

    def __str__(self) -> str:
        return f"{self.seconds:.1f} s, {self.megabytes:.0f} MB"


def run_once(program: Path, arguments: list[str], cache: str = "off") -> Cost:
    process = subprocess.Popen([str(program), *arguments], stdout=subprocess.DEVNULL,
                               env=os.environ | {"CHOKEPOINT_CACHE": cache})
    _, status, usage = os.wait4(process.pid, 0)
    if os.waitstatus_to_exitcode(status) not in (0, 1):
        sys.exit(f"{program} failed: {' '.join(arguments)}")
    return Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


def write_system(folder: str, size: int, rate: int = 1000) -> str:
    file = Path(folder, f"{size}-{rate}.yaml")
    file.write_bytes(subprocess.check_output([sys.executable, ROOT / "bench/systems.py", str(size), f"--rate={rate}"]))
    return str(file)


def seconds_to_first_rows(program: Path, design: str) -> float:
    ours, theirs = pty.openpty()
    start = time.monotonic()
    with subprocess.Popen([program, "search", design], stdout=theirs, stderr=theirs,
                          env=os.environ | {"CHOKEPOINT_CACHE": "off", "TERM": "xterm"}) as process:
        os.close(theirs)
        shown = b""
        while b"a zone is lost" not in shown:
            shown += os.read(ours, 4096)
        seconds = time.monotonic() - start
        process.kill()
    os.close(ours)
    return seconds


def warm_rows(program: Path, design: str) -> Iterator[Row]:
    filled = f"{design}.cache"
    gate = ["--baseline", design]
    run_once(program, ["search", design], filled)
    run_once(program, ["search", design, *gate], filled)

    def warm(*flags: str) -> float:
        with tempfile.TemporaryDirectory() as cache:
            shutil.copytree(filled, cache, dirs_exist_ok=True)
            return run_once(program, ["search", design, *flags], cache).seconds

    for title, change in CHANGES.items():
        yield f"- cached, {title}", f"{warm('--set', change):.1f} s; gate {warm('--set', change, *gate):.1f} s"


def measured_rows(program: Path, folder: str, runs: int) -> Iterator[Row]:
    def cost(*arguments: str) -> str:
        costs = [run_once(program, list(arguments)) for _ in range(runs)]
        return str(Cost(*(statistics.median(values) for values in zip(*costs))))

    designs = {size: write_system(folder, size) for size in (30, 100, 1000)}
    for size, design in designs.items():
        yield f"`run`, {size:,} components", cost("run", design, "--fault", "zone-lost", "--json")
    yield "`report`, 30 components", cost("report", designs[30], "--out", f"{folder}/report.html")
    yield "`search`, 100 components", cost("search", designs[100])
    yield from warm_rows(program, designs[100])
    yield "- 10,000 requests/s", cost("search", write_system(folder, 100, 10_000))
    yield "`search`, 1,000 components", cost("search", designs[1000])
    yield "- first rows, wall time", f"{seconds_to_first_rows(program, designs[1000]):.1f} s"
    if graph := os.environ.get("CHOKEPOINT_GRAPH"):
        yield "`search`, real graph", cost("search", graph)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default=ROOT / "build/dev")
    parser.add_argument("--runs", type=int, default=1, help="each takes about seven minutes")
    parser.add_argument("--write", action="store_true")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        rows = list(measured_rows(options.build / "bin/chokepoint", folder, options.runs))
    publish("analyses", rows, options.runs, options.build, options.write, ("measured", "cost"))


if __name__ == "__main__":
    main()
