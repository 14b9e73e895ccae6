"""Runs the simulator and reads its figures."""
import collections
import json
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from . import figures
from .case import Case

SEEDS = range(1, 10)
# A run records at most 1,500 samples. This horizon makes each as long as those of the real side, and percentiles depend on that.
HALF_SECOND_SAMPLES = ("--set", "horizon=151s")


def simulate(program: str, scenario: Path, recovery_start: int, seed: int, *options: str) -> figures.Figures:
    done = subprocess.run([program, "run", "--json", str(scenario), "--seed", str(seed), "--seeds", "1", *options],
                          check=True, capture_output=True, text=True)
    series = json.loads(done.stdout)["samples"]
    rows: dict[tuple[float, str], dict[str, float]] = collections.defaultdict(dict)
    for column in series["columns"]:
        if column["scope"] == "capability":
            for index, value in enumerate(column["values"]):
                rows[index * series["step_s"], column["subject"]][column["metric"]] = float(value)
    samples = [figures.Sample(*key, metrics["succeeded"], metrics["failed"], metrics["response_p50_s"], metrics["response_p95_s"])
               for key, metrics in rows.items()]
    return figures.from_samples(samples, recovery_start)


def simulate_seeds(program: str, case: Case, seeds: range) -> list[figures.Figures]:
    def simulate_seed(seed: int) -> figures.Figures:
        return simulate(program, case.scenario, case.recovery_start(), seed, *HALF_SECOND_SAMPLES)

    with ThreadPoolExecutor(3) as pool:
        return list(pool.map(simulate_seed, seeds))


def predict(program: str, case: Case) -> figures.Figures:
    return figures.median(simulate_seeds(program, case, SEEDS))
