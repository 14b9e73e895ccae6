#!/usr/bin/python3
"""Compares the default search with `--exhaustive`, on drawn designs and on files.

usage: fast_and_exhaustive.py [--screens] PROGRAM FIRST_SEED COUNT [INPUT...]
With --screens, it leaves out the JSON, which takes much longer.
"""

import json
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path


def drawn_design(seed):
    """Small, but so busy that its runs are worth ending early."""
    pick = random.Random(seed).choice
    rate = pick([4, 8, 15])
    zones = ["a", "b", "c"]

    def service(needs):
        replicas = pick([3, 3, 6])
        return {"in": pick([zones, zones, zones[:2]]), "replicas": pick([replicas, f"{replicas}..{3 * replicas}"]),
                "capacity": f"{rate / replicas / pick([.2, .4, .6, .8]):.2f}/s", "threads": pick([50, 400]),
                "retries": pick([0, 0, 1, 3]), "timeout": pick(["5s", "8s"]), "needs": needs}

    def database():
        standby = pick([{}, *({"standby": {"in": "b", "takes": takes}} for takes in ("10s", "30s", "3min"))])
        return {"type": "database", "in": "a", "capacity": f"{rate * pick([.7, 1.5, 4]):.0f}/s", **standby}

    return {
        "scenario": "drawn", "places": zones,
        "components": {
            "web": service({"orders": {"only_for": "buy"}, "cache": {"calls": pick(["20%", "100%"])}}),
            "orders": service({"ledger": {"calls": pick(["10%", "100%"])}, "vendor": {"optional": pick([True, False])}}),
            "cache": {"type": "cache", "in": zones, "hits": pick(["70%", "95%"]), "needs": "catalog"},
            "catalog": database(), "ledger": database(), "vendor": {"type": "external"}},
        "capabilities": {name: {"needs": "web", "slo": {"target": pick(["99%", "99.9%"]), "rto": pick(["1min", "5min"])}}
                         for name in ("buy", "browse")},
        "users": {"people": {"rate": f"{rate}/s", "uses": ["buy", "browse"]}}}


def review(program, path, *flags):
    done = subprocess.run([program, "search", path, "--json", *flags], capture_output=True, text=True, check=False)
    return json.loads(done.stdout)[0] if done.stdout.startswith("[") else None


def answers(report):
    rows = {row["event"]: row["answer"] for row in report["events"] if not row.get("is_inherent")}
    findings = [one["id"] for one in report["findings"] if not one.get("is_inherent") and not one.get("same_cause_as")]
    return {"rows": rows, "holds": sorted(event for event in rows if rows[event] == "ANSWER_HOLDS"), "findings": findings[:3]}


def screen(program, path, *flags):
    """The findings, the cause and what passed, each as one line."""
    text = subprocess.run([program, "search", path, *flags], capture_output=True, text=True, check=False).stdout
    items = re.sub(r"\n {3,}", " ", text).splitlines()
    return {"findings on the screen": [one for one in items if re.match(r"\d\. ", one)],
            "causes": [one for one in items if one.startswith("  cause ")][:1],
            "passes": [" ".join(one.split()) for one in items if one.startswith("  holds ")]}


def compare(program, path, counts, only_screens):
    got, wanted = screen(program, path), screen(program, path, "--exhaustive")
    counts.update(designs=1, **{f"with {part}": min(1, len(lines)) for part, lines in wanted.items()})
    if not only_screens and (fast := review(program, path)):
        counts.update(abridged=fast.get("is_abridged", False))
        got |= answers(fast)
        wanted |= answers(review(program, path, "--exhaustive"))
    differing = [part for part in wanted if got[part] != wanted[part]]
    for part in differing:
        counts[f"differ in {part}"] += 1
        print(path, part, "are", got[part], "but should be", wanted[part], file=sys.stderr, flush=True)
    return not differing


def main():
    only_screens = sys.argv[1] == "--screens"
    program, first, count, *paths = sys.argv[1 + only_screens:]
    counts = Counter()
    with tempfile.TemporaryDirectory() as folder:
        for seed in range(int(first), int(first) + int(count)):
            paths.append(Path(folder, f"{seed}.yaml"))
            paths[-1].write_text(json.dumps(drawn_design(seed)))
        agreements = [compare(program, path, counts, only_screens) for path in paths]
    print(", ".join(f"{count} {what}" for what, count in counts.items()))
    return not (all(agreements) and counts["with causes"] and (only_screens or counts["abridged"]))


if __name__ == "__main__":
    sys.exit(main())
