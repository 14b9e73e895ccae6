#!/usr/bin/python3
"""Measures `concentration` of forty systems beside a search of one large one. --write puts the table into the docs."""

import argparse
import subprocess
import sys
import tempfile
from pathlib import Path

from analyses import ROOT, run_once, write_system
from table import publish

SYSTEMS = 40


def write_small_system(folder: str, seed: int) -> str:
    file = Path(folder, f"system-{seed}.yaml")
    file.write_bytes(subprocess.check_output([sys.executable, ROOT / "lab/bench/systems.py", "10", f"--seed={seed}"]))
    return str(file)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default=ROOT / "build/dev")
    parser.add_argument("--small", action="store_true", help="only show that it works")
    parser.add_argument("--write", action="store_true")
    options = parser.parse_args()
    program = options.build / "bin/chokepoint"
    size, systems, rate = (10, 2, 2) if options.small else (100, SYSTEMS, 1000)
    with tempfile.TemporaryDirectory() as folder:
        search = run_once(program, ["search", write_system(folder, size, rate)])
        table = run_once(program, ["concentration", *(write_small_system(folder, seed) for seed in range(systems))])
    rows = [(f"`search` of {size} components", str(search)),
            (f"`concentration` of {systems} systems of 10 components", f"{table}; {table.seconds / search.seconds:.2f} searches")]
    publish("concentration", rows, 1, options.build, options.write, ("work", "processor time and memory"))


if __name__ == "__main__":
    main()
