"""Plays experiments side by side, each in a process of its own."""
import contextlib
import json
import subprocess
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from . import figures
from .case import Case
from .lab.environment import PORTS_PER_LAB

MAX_LAG_SECONDS = 0.010  # of the load generator, at the 99th percentile
STAGGER_SECONDS = 0.5  # keeps the faults and restarts of different experiments apart
SPARE_RUNS = 2


def play(batch: Sequence[Case], seed: int, first_port: int, smoke: bool = False) -> list[str | None]:
    """Returns the output of each lab, or None if it failed. No load begins while any server is still starting."""
    with contextlib.ExitStack() as stack:
        labs = []
        for slot, case in enumerate(batch):
            command = [sys.executable, "-B", "-m", "validation.lab", case.name, str(seed), str(first_port + slot * PORTS_PER_LAB)]
            lab = stack.enter_context(subprocess.Popen(command + ["--smoke"] * smoke, cwd=Path(__file__).parent.parent,
                                                       stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0, process_group=0))
            stack.callback(lab.terminate)
            labs.append(lab)
        ready = [lab for lab in labs if lab.stdout and lab.stdout.readline()]
        for lab in ready:
            assert lab.stdin
            lab.stdin.write(b"start\n")
            time.sleep(STAGGER_SECONDS)
        outputs = [lab.communicate()[0].decode() or None for lab in labs]
    return outputs


def evaluate(case: Case, output: str | None) -> figures.Figures | None:
    """The figures of a run, or None if it is invalid."""
    if output is None:
        print(f"{case.name}: the run failed", file=sys.stderr)
        return None
    run = json.loads(output)
    if run["lag"] > MAX_LAG_SECONDS:
        print(f"{case.name}: run discarded, requests were sent {run['lag'] * 1000:.0f} ms late. "
              "Use fewer --jobs or an idle machine.", file=sys.stderr)
        return None
    return figures.from_requests((figures.Request(*request) for request in run["requests"]), case.recovery_start())


def measure(cases: Sequence[Case], runs: int, jobs: int, first_port: int) -> dict[Case, figures.Measurements]:
    """Repeats invalid runs. Omits the cases that still have too few valid ones."""
    valid: dict[Case, list[figures.Figures]] = {case: [] for case in cases}
    for seed in range(1, 1 + runs + SPARE_RUNS):
        pending = [case for case in cases if len(valid[case]) < runs]
        for start in range(0, len(pending), jobs):
            batch = pending[start:start + jobs]
            print(f"== playing for two minutes: {' '.join(case.name for case in batch)}", file=sys.stderr)
            for case, output in zip(batch, play(batch, seed, first_port)):
                if result := evaluate(case, output):
                    valid[case].append(result)
    return {case: figures.collect(results) for case, results in valid.items() if len(results) == runs}
