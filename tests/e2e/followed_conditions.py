"""A law: a design that states the values of its printed conditions then holds, in a table and in a review.

usage: followed_conditions.py PROGRAM FIRST_SEED COUNT
"""

import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path

PROGRAM = sys.argv[1]
UNITS = {"UNIT_DURATION": "s", "UNIT_RATE": "/s", "UNIT_RATIO": "x"}


def drawn_design(draw):
    zones = ["zone-a", "zone-b", "zone-c"][:draw.randint(2, 3)]
    primary, spare = draw.sample(zones, 2)
    standby = {"in": spare, "sync": True, "optional": True}
    if draw.random() < .3:
        standby["takes"] = f"between 10s and {draw.randint(2, 5)}min"
    components = {"web": {"in": zones, "replicas": 2 * len(zones), "needs": ["db"]},
                  "db": {"type": "database", "in": primary, "standby": standby}}
    if draw.random() < .4:
        components["web"]["timeout"] = draw.choice(["1s", "between 500ms and 5s"])
    if draw.random() < .5:
        components["web"]["needs"].append({"reviews": {"optional": True}})
        components["reviews"] = {"in": zones}
    slo = {"target": "99.9%"} | ({"rto": f"{draw.choice([75, 90, 120])}s"} if draw.random() < .6 else {})
    return {"scenario": "shop", "places": zones, "components": components, "capabilities": {"buy": {"needs": "web", "slo": slo}},
            "users": {"people": {"rate": f"{draw.randint(5, 20)}/s", "uses": "buy"}}}


def drawn_days(draw):
    return {"bad_days": "drawn", "days": [
        {"name": "lost", "phases": [{"down": "any zone", "for": "20min"}]},
        {"name": "slow", "phases": [{"slow": "any zone", "by": f"{draw.choice([500, 700, 1500])}ms", "for": "20min"}]},
        {"name": "rush", "phases": [{"busy": "all users", "by": "2x", "for": "5min"}]}]}


def result(*words):
    done = subprocess.run([PROGRAM, *map(str, words), "--json"], capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        sys.exit(f"{words}: {done.stderr}")
    return json.loads(done.stdout)


def flags_for(conditions):
    flags = []
    for one in conditions:
        bound = one.get("at_most", one.get("at_least"))
        value = f"{bound:g}{UNITS.get(one['unit'], '')}"
        if one["of_peak"]:
            value = f"{one['least_value']}/s"
        elif one["unit"] == "UNIT_NONE" and one["range"].get("most") == 1:
            value = "true" if bound else "false"
        flags += ["--set", f"{one['path']}={value}"]
    return flags


def ways_to_follow(conditions):
    """All of them, or only the open questions."""
    named = [one for one in conditions if one["path"] and (not one["of_peak"] or "least_value" in one)]
    questions = [one for one in named if not one["is_usual"]]
    return [flags_for(way) for way in ([named, questions] if questions != named else [named]) if way]


def promises_of(design, days):
    """Each is a title, and the answer after following it."""
    for day in result("compare", design, "--against", days, "--details")["days"]:
        for flags in ways_to_follow(day["cells"][0]["judgement"]["conditions"]):
            after = result("run", design, "--against", days, "--day", day["name"], *flags)
            yield f"day {day['name']} {' '.join(flags)}", after["judgement"]["answer"]
    for row in result("search", design, "--all")[0]["events"]:
        for flags in ways_to_follow(row["conditions"])[:1]:
            after = result("search", design, *flags)[0]["events"]
            yield f"row {row['event']} {' '.join(flags)}", next(one["answer"] for one in after if one["event"] == row["event"])


def main():
    first, count = int(sys.argv[2]), int(sys.argv[3])
    followed, broken = 0, 0
    with tempfile.TemporaryDirectory() as folder:
        design, days = Path(folder, "shop.yaml"), Path(folder, "days.yaml")
        for seed in range(first, first + count):
            draw = random.Random(seed)
            design.write_text(json.dumps(drawn_design(draw)), encoding="utf-8")
            days.write_text(json.dumps(drawn_days(draw)), encoding="utf-8")
            for title, answer in promises_of(design, days):
                followed += 1
                if answer != "ANSWER_HOLDS":
                    broken += 1
                    print(f"design {seed}, {title}: {answer}", flush=True)
    print(f"{followed - broken} of {followed} promises are kept")
    sys.exit(broken > 0 or followed < 2 * count)


if __name__ == "__main__":
    main()
