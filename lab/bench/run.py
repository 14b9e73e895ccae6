#!/usr/bin/python3
"""Times Chokepoint next to its peers, interleaved, and prints a table; --write puts it into the docs."""

import argparse
import json
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from table import publish

ROOT = Path(__file__).resolve().parents[2]
INCIDENT = ROOT / "scenarios/library/incidents/coinbase-use1-az4-2026.yaml"
ERLANG_C_WAIT = 0.204590  # M/M/10, rho 0.8, in units of the service time
SHOP_DIVISOR = 30  # SimPy simulates 1/30 of the shop


def big_platform(racks):
    """As many racks over 100 places, and one service."""
    places = "".join(f"  p-{p}: {{racks: {racks // 100}}}\n" for p in range(100))
    return f"scenario: big\nhorizon: 1s\nplaces:\n{places}components: {{app: {{replicas: 100, in: [p-0, p-99]}}}}\n"


# A shop at its peak: a third of its servers is gone for half of the time. lab/bench/peers/simpy_shop.py is the same.
SHOP = """
scenario: shop
horizon: 20min
places: {edge: {racks: 10}, zone-a: {racks: 10}, zone-b: {racks: 10}, zone-c: {racks: 10}}
types: {service: {startup: 0s, health_check: {every: 1s, misses: 5, timeout: 500ms}}}
components:
  balancer: {replicas: 3, in: edge, capacity: 10000/s, takes: {mean: 1ms}, needs: [web: {timeout: 30s}]}
  web: {replicas: 30, in: [zone-a, zone-b, zone-c], capacity: 120/s, takes: {mean: 50ms}, threads: 30, backlog: 0,
        needs: [catalogue: {timeout: 5s}]}
  catalogue: {replicas: 30, in: [zone-a, zone-b, zone-c], capacity: 150/s, takes: {mean: 20ms},
              needs: [database: {timeout: 2s}]}
  database: {replicas: 1, in: zone-b, capacity: 6000/s, takes: {mean: 5ms}}
capabilities: {browse: balancer}
users: {shoppers: {rate: 3000/s, uses: browse, patience: 10s, retries: {attempts: 2, backoff: 2s}}}
faults: {zone-a-dark: {at: 2min, for: 10min, down: zone-a}}
"""


class Bench:
    def __init__(self, build, folder, runs, is_small):
        self.bin = Path(build) / "bin"
        self.folder = Path(folder)
        self.runs = runs
        self.is_small = is_small

    def scenario(self, name, text):
        path = self.folder / f"{name}.yaml"
        path.write_text(text, encoding="utf-8")
        return str(path)

    def once(self, command):
        begin = time.perf_counter()
        out = subprocess.run(command, capture_output=True, text=True, check=False)
        wall = time.perf_counter() - begin
        if out.returncode != 0:
            sys.exit(f"{' '.join(map(str, command))} failed:\n{out.stderr}")
        return {**json.loads(out.stdout or "{}"), "wall": wall}

    def interleave(self, commands):
        """Each command in turn, runs times, after one warm-up; name -> list of results."""
        results = {name: [] for name in commands}
        for run in range(1 if self.is_small else 0, self.runs + 1):
            for name, command in commands.items():
                result = self.once(command)
                if run:
                    results[name].append(result)
        return results


def median(results, key):
    return statistics.median(result[key] for result in results)


def queue(bench, rows):
    results = bench.interleave({
        "ours": [bench.bin / "bench_mm10", "1e6"],
        "ns-3": [bench.bin / "bench_ns3_mm10", "1e6"],
        "SimPy": ["/usr/bin/python3", ROOT / "lab/bench/peers/simpy_mm10.py", "100000"],
    })
    rates = {}
    for name, found in results.items():
        wait = median(found, "wait")
        if abs(wait / ERLANG_C_WAIT - 1) > (0.10 if name == "SimPy" else 0.03):
            sys.exit(f"{name} waits {wait}, not {ERLANG_C_WAIT}: it does other work")
        rates[name] = statistics.median(r["customers"] / r["seconds"] for r in found)
    rows.append(("M/M/10, requests/s", f"{rates['ours']:,.0f}", f"ns-3: {rates['ns-3']:,.0f}; SimPy: {rates['SimPy']:,.0f}"))


def shop(bench, rows):
    scenario = bench.scenario("shop", SHOP)
    results = bench.interleave({
        "ours": [bench.bin / "bench_run", scenario],
        "exact": [bench.bin / "bench_run", scenario, "--exact"],
        "SimPy": ["/usr/bin/python3", ROOT / "lab/bench/peers/simpy_shop.py", str(SHOP_DIVISOR)],
    })
    succeeded = {}
    for name, found in results.items():
        # Only requests that come during the loss fail, and it lasts half of the time.
        succeeded[name] = 1 - 2 * sum(r["failed"] for r in found) / sum(r["requests"] for r in found)
    if max(succeeded.values()) - min(succeeded.values()) > 0.03:
        sys.exit(f"the shops differ in the share of requests that succeed while the zone is gone: {succeeded}")
    seconds = {name: median(found, "seconds") for name, found in results.items()}
    rows.append((f"shop, {median(results['ours'], 'requests') / 1e6:.1f} million requests",
                 f"{seconds['ours']:.2f} s; `--exact`: {seconds['exact']:.1f} s",
                 f"SimPy: {seconds['SimPy']:.1f} s for 1/{SHOP_DIVISOR} of it"))


def incident(bench, rows):
    results = bench.interleave({
        "run": [bench.bin / "bench_run", INCIDENT],
        "process": [bench.bin / "chokepoint", "run", INCIDENT, "--json"],
    })
    rows.append(("May 2026, 22 h: the run", f"{median(results['run'], 'seconds'):.3f} s", ""))
    rows.append(("- whole process, loading and JSON included", f"{median(results['process'], 'wall'):.3f} s", ""))
    rows.append(("- peak memory", f"{median(results['run'], 'peak_mb'):.0f} MB", ""))


def platforms(bench, rows):
    sizes = (1000,) if bench.is_small else (1000, 5000, 10000)
    results = bench.interleave({
        size: [bench.bin / "bench_run", bench.scenario(f"big-{size}", big_platform(size))] for size in sizes})
    seconds = {size: median(results[size], "seconds") for size in sizes}
    for size in sizes:
        rows.append((f"{size:,} racks in 100 places, set up and run 1 s", f"{seconds[size]:.3f} s",
                     f"{seconds[size] / seconds[1000]:.1f} x"))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", default=ROOT / "build/release")
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--small", action="store_true", help="only show that it works")
    parser.add_argument("--write", action="store_true")
    options = parser.parse_args()
    peers, rows = [], []
    with tempfile.TemporaryDirectory() as folder:
        bench = Bench(options.build, folder, options.runs, options.small)
        queue(bench, peers)
        shop(bench, peers)
        incident(bench, rows)
        platforms(bench, rows)
    publish("simulators", peers, options.runs, options.build, options.write)
    publish("simulator", rows, options.runs, options.build, options.write)


if __name__ == "__main__":
    main()
