#!/usr/bin/python3
"""Loses zone-b of a new cluster twice: with no DNS pod in it, and with one of the two. Needs root.
Exit code: 0 if both predictions are met, only the second plan names the DNS, and the predicted ranges do not overlap.

Until the node counts as lost, after 40 to 55 s, a third of the requests reach the lost pod of web. A probe that looks up
web.shop sends two queries, so with a lost DNS pod only 1/2 * 1/2 * 2/3 of its tests succeed.
"""

import argparse
import json
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

sys.dont_write_bytecode = True

import cluster  # noqa: E402
import installed_shop as shop  # noqa: E402

PLACEMENTS = {"outside": ["zone-a", "zone-c"], "inside": ["zone-a", "zone-b"]}


@dataclass
class Day:
    is_met: bool
    names_dns: bool
    lost_s: tuple[float, float]  # the predicted failed requests of the cart, as seconds of outage


def pin_dns(zones: list[str]) -> None:
    term = {"matchExpressions": [{"key": "topology.kubernetes.io/zone", "operator": "In", "values": zones}]}
    affinity = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}}
    dns = ("-n", "kube-system")
    shop.kubectl(*dns, "scale", "deployment/coredns", "--replicas=0")
    cluster.wait("end of the DNS pods", lambda: not shop.kubectl(*dns, "get", "pods", "-l", "k8s-app=kube-dns", "-o", "name"))
    shop.kubectl(*dns, "patch", "deployment/coredns", "-p",
                 json.dumps({"spec": {"replicas": 2, "template": {"spec": {"affinity": affinity}}}}))
    cluster.wait_for("kubectl", *dns, "rollout", "status", "deployment/coredns")
    print(shop.kubectl(*dns, "get", "pods", "-l", "k8s-app=kube-dns", "-o", "wide"), flush=True)


def read_day(folder: Path) -> Day:
    plan, record = (json.loads((folder / f"{name}.json").read_text(encoding="utf-8")) for name in ("plan", "record"))
    (band,) = (one for one in plan["bands"] if (one["capability"], one["measure"]) == ("cart", "success_ratio"))
    low, high = ((1 - band[end]) * plan["horizon_s"] for end in ("high", "low"))
    return Day(is_met=record["game_day"]["prediction"]["result"] == "RESULT_MET",
               names_dns=any("cluster-dns" in warning for warning in plan["warnings"]), lost_s=(low, high))


def play(options: argparse.Namespace) -> int:
    shop.start_shop()
    shop.install_chart(nodes=True)
    days = {}
    for name, zones in PLACEMENTS.items():
        print(f"\n=== DNS pods in {' and '.join(zones)}", flush=True)
        shop.wait_for_shop()
        pin_dns(zones)
        shop.wait_for_shop()
        folder = (options.out or Path("records")) / name
        subprocess.run(shop.game_day(options.bin, "zone-loss", "--out", folder), check=False)
        days[name] = read_day(folder)
    for name, day in days.items():
        print(f"DNS {name:8} predicted {day.lost_s[0]:.0f} to {day.lost_s[1]:.0f} s   {'met' if day.is_met else 'NOT MET'}")
    outside, inside = days.values()
    is_told_apart = outside.lost_s[1] < inside.lost_s[0] and inside.names_dns and not outside.names_dns
    return 0 if outside.is_met and inside.is_met and is_told_apart else 1


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--out", type=shop.absolute, help="new folder for the records (they are not kept)")
    sys.exit(shop.run_in_new_cluster(parser, play))
