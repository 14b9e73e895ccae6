#!/usr/bin/python3
"""Plays game days on the shop in a new cluster of three nodes, through the Helm chart, and prints their verdicts. Needs root.
Exit code: 0 if each fault hit all its pods or nodes, otherwise 1.

These game days have run on Kubernetes 1.34, with containerd 1.6 and kube-proxy with iptables. Other tests cover less:

- The agent in its own cgroup namespace has run with containerd, on a kernel with control groups of version 1.
  No kubelet has run with version 2.
- A sidecar that starts before the application has run with containerd, without a kubelet.
- Mocks stand in for CRI-O, for kubectl.kubernetes.io/default-container, and for versions of Docker after 20.10.
- The ResourceQuota that GKE demands for system-node-critical has run only on this cluster.
"""

import argparse
import json
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True

import installed_shop as shop  # noqa: E402

FAULTS = ["latency", "zone-loss", "config-bloat", "pod-kill", "release", "drain"]


def known_fault(name: str) -> str:
    if name not in FAULTS:
        raise argparse.ArgumentTypeError(f"no such fault: {name}")
    return name


def summarize(record: Path) -> tuple[bool, str]:
    """Whether the fault spared nothing, and a line about it."""
    try:
        origin = json.loads((record / "record.json").read_text(encoding="utf-8"))["game_day"]
    except OSError:
        return False, "not played"
    verdict = origin.get("prediction", {}).get("result", "RESULT_UNKNOWN").removeprefix("RESULT_").lower().replace("_", " ")
    counts = [census for impact in origin.get("impacts", []) for census in impact.get("census", [])]
    hit = ", ".join(f"{one['hit']} of {one['total']} {one['unit']}" for one in counts)
    return bool(counts) and not any(one["gap"] for one in counts), f"prediction: {verdict:14} hit: {hit}"


def play(options: argparse.Namespace) -> int:
    shop.start_shop()
    shop.install_chart(nodes=not options.pods_only)
    if options.series:
        return subprocess.run([options.bin / "chokepoint", "gameday", "run", shop.SCENARIO, "--cluster", "--against",
                               shop.HERE / "days.yaml", "--fail-on", "system", "--out", options.out or "series"],
                              check=False).returncode
    results = {}
    for turn in range(1, options.repeat + 1):
        for fault in options.faults or FAULTS:
            if options.pods_only and fault == "drain":
                continue
            print(f"\n=== {fault}, play {turn}", flush=True)
            shop.wait_for_shop()
            record = (options.out or Path("records")) / f"{fault}-{turn}"
            subprocess.run(shop.game_day(options.bin, fault, "--out", record), check=False)
            results[record.name] = summarize(record)
    for name, (_, line) in sorted(results.items()):
        print(f"{name:16} {line}")
    return 0 if all(is_whole for is_whole, _ in results.values()) else 1


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("faults", nargs="*", metavar="FAULT", type=known_fault, help=f"{', '.join(FAULTS)} (all)")
    parser.add_argument("--pods-only", action="store_true", help="a lost zone cuts off the pods, and no node is drained")
    parser.add_argument("--series", action="store_true", help="play days.yaml with one command, and end as that does")
    parser.add_argument("--repeat", type=int, default=1, help="times to play each game day (1)")
    parser.add_argument("--out", type=shop.absolute, help="new folder for the records (they are not kept)")
    return shop.run_in_new_cluster(parser, play)


if __name__ == "__main__":
    sys.exit(main())
