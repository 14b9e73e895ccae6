"""A law: of the designs in which at least one seed in five fails, at most 3 in 100 hold in any command.

usage: luck.py PROGRAM FIRST_SEED COUNT

The draws lie near a limit. `run --seeds` says how often each fails, with other seeds than the commands use.
"""

import json
import math
import random
import subprocess
import sys
import tempfile
from pathlib import Path

PROGRAM = sys.argv[1]
SEEDS = 30
ZONES = ["zone-a", "zone-b"]


def phase_of_check(draw):
    every, misses, takes = draw.choice([10, 20, 30, 60]), draw.randint(1, 3), draw.randint(10, 90)
    store = {"type": "database", "in": "zone-a", "health_check": {"every": f"{every}s", "misses": misses, "timeout": "2s"},
             "standby": {"in": "zone-b", "takes": f"{takes}s", "sync": True, "optional": True}}
    return {"web": {"in": ZONES, "timeout": "1s", "needs": "db"}, "db": store}, {"down": "zone-a", "for": "20min"}, \
        takes + every * (misses - draw.uniform(.2, .6)) + 2


def drawn_failover(draw):
    least = draw.randint(5, 60)
    most = least + draw.randint(30, 200)
    store = {"type": "database", "in": "zone-a", "health_check": {"every": "2s", "misses": 2, "timeout": "1s"},
             "standby": {"in": "zone-b", "takes": f"{least}s..{most}s", "sync": True, "optional": True}}
    return {"web": {"in": ZONES, "timeout": "1s", "needs": "db"}, "db": store}, {"down": "zone-a", "for": "20min"}, \
        4 + least + (most - least) * draw.uniform(.4, .8)


def drawn_start(draw):
    most = draw.randint(60, 300)
    return {"web": {"in": "zone-a", "replicas": 1, "startup": f"10s..{most}s"}}, {"down": "web/0", "for": "20s"}, \
        30 + (most - 10) * draw.uniform(.4, .8)


def halt_after_detection(draw):
    """A failover that ends a little later lets the caller halt, so no run shows how near it came."""
    components, fault, limit = phase_of_check(draw)
    components["web"] |= {"halts_after": f"{limit:.0f}s", "startup": "20min"}
    return components, fault, 900


def retry_storm(draw):
    rate = draw.randint(20, 40)
    store = {"in": ZONES, "replicas": 2, "takes": "20ms", "capacity": f"{rate * draw.uniform(1.03, 1.2):.1f}/s",
             "health_check": {"every": "1s", "misses": 1, "timeout": "500ms"}}
    web = {"in": ZONES, "needs": {"db": {"timeout": f"{draw.choice([700, 1000, 1500])}ms", "retries": 2}}}
    return {"web": web, "db": store}, {"down": "zone-a", "for": "30min"}, 120, rate


SHAPES = (phase_of_check, drawn_failover, drawn_start, halt_after_detection, retry_storm)


def drawn_design(seed):
    draw = random.Random(seed)
    components, fault, rto, *rate = SHAPES[seed % len(SHAPES)](draw)
    return {"scenario": "near", "places": ZONES, "components": components,
            "capabilities": {"buy": {"needs": "web", "slo": {"target": "99.9%", "rto": f"{rto:.0f}s"}}},
            "users": {"people": {"rate": f"{rate[0] if rate else 10}/s", "uses": "buy"}},
            "faults": {"trouble": {"every": "1y", **fault}}}


def result(*words):
    done = subprocess.run([PROGRAM, *map(str, words), "--json"], capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        sys.exit(f"{words}: {done.stderr}")
    return json.loads(done.stdout)


def answers(file, design, seed):
    table = result("compare", file, "--against", file, "--seed", seed)
    event = "zone" if design["faults"]["trouble"]["down"] in ZONES else "machine"
    rows = result("search", file, "--seed", seed)[0]["events"]
    return {"run": result("run", file, "--fault", "trouble", "--seed", seed)["judgement"]["answer"],
            "compare": next(day for day in table["days"] if day["name"])["cells"][0]["judgement"]["answer"],
            "search": next(row["answer"] for row in rows if row["event"] == event)}


def main():
    seed, count = int(sys.argv[2]), int(sys.argv[3])
    tried, lucky = 0, []
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "near.yaml")
        while tried < count:
            design = drawn_design(seed)
            file.write_text(json.dumps(design), encoding="utf-8")
            runs = result("run", file, "--fault", "trouble", "--seeds", SEEDS, "--seed", 10_000)
            harmed = sum(bool(run["judgement"]["harm"]["capabilities"]) for run in runs)
            if SEEDS / 5 <= harmed < SEEDS:
                tried += 1
                if held := [name for name, answer in answers(file, design, seed).items() if answer == "ANSWER_HOLDS"]:
                    lucky.append(seed)
                    print(f"design {seed}: {harmed} of {SEEDS} runs fail; it holds in {held}")
            seed += 1
    print(f"{len(lucky)} of {count} designs hold by luck")
    sys.exit(len(lucky) > math.floor(.03 * count))


if __name__ == "__main__":
    main()
