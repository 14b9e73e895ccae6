#!/usr/bin/python3
"""Times the count of compromises: on real files, and on 1,000 keys beside SCRAM; --write puts the table into the docs."""

import argparse
import json
import os
import random
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from xml.etree import ElementTree

from table import publish

ROOT = Path(__file__).resolve().parents[2]
KEYS = 1000
SCRAM_SECONDS = 60
SCRAM_BYTES = 3 << 30

Design = dict[str, tuple[int, list[str]]]  # multisig: its threshold and its members; `owner` controls the vault


def draw_design(size: int, threshold: int, shared: int, needed: int) -> Design:
    """The keys form multisigs of `size`. Each also has `shared` signers of others, and `needed` multisigs take control."""
    draw = random.Random(1)
    keys = [f"k{number}" for number in range(KEYS)]
    design: Design = {}
    for first in range(0, KEYS, size):
        guests = draw.sample(keys[:first] + keys[first + size:], shared)
        design[f"m{first // size}"] = (threshold, keys[first:first + size] + guests)
    design["owner"] = (needed, list(design))
    return design


DESIGNS = {
    "any of 200 multisigs": draw_design(5, 3, 1, 1),
    "2 of 200 multisigs": draw_design(5, 3, 1, 2),
    "6 of 10 multisigs": draw_design(100, 51, 2, 6),
}


def as_scenario(design: Design) -> str:
    components: dict[str, object] = {name: {"quorum": need, "members": members} for name, (need, members) in design.items()}
    components["vault"] = {"funds": {"controlled_by": "owner"}}
    return json.dumps({"scenario": "keys", "components": components}, indent=1)


def as_fault_tree(design: Design) -> str:
    """The design in the Open-PSA Model Exchange Format."""
    tree = "".join(f'<define-basic-event name="k{number}"/>' for number in range(KEYS))
    for name, (need, members) in design.items():
        inputs = "".join(f'<{"gate" if one in design else "basic-event"} name="{one}"/>' for one in members)
        formula = f"<or>{inputs}</or>" if need == 1 else f'<atleast min="{need}">{inputs}</atleast>'
        tree += f'<define-gate name="{name}">{formula}</define-gate>'
    return f'<opsa-mef><define-fault-tree name="t">{tree}</define-fault-tree></opsa-mef>'


def search(program: Path, path: Path, runs: int) -> tuple[float, list[dict[str, dict[str, int]]]]:
    """The median wall time, and the counts of all vaults."""
    seconds = []
    for _ in range(runs):
        start = time.monotonic()
        report = subprocess.check_output([str(program), "--quiet", "search", str(path), "--json"])
        seconds.append(time.monotonic() - start)
    return statistics.median(seconds), json.loads(report)[0]["vaults"]


def scram(tree: Path, order: int) -> tuple[float, int | None]:
    """Its wall time, and the size of its smallest set; None if it runs out of time or memory.

    SCRAM lists all sets up to a size. It is told the size of the smallest one, which spares it the larger sets.
    """
    start = time.monotonic()
    try:
        products = subprocess.run(
            ["scram", "--zbdd", "-l", str(order), str(tree)], capture_output=True, check=True, timeout=SCRAM_SECONDS,
            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_AS, (SCRAM_BYTES, SCRAM_BYTES))).stdout
    except (subprocess.TimeoutExpired, subprocess.CalledProcessError):
        return time.monotonic() - start, None
    seconds = time.monotonic() - start
    return seconds, min((len(product) for product in ElementTree.fromstring(products).iter("product")), default=0)


def compare(program: Path, title: str, runs: int, folder: Path) -> tuple[str, str, str]:
    scenario, tree = folder / "keys.yaml", folder / "keys.xml"
    scenario.write_text(as_scenario(DESIGNS[title]), encoding="utf-8")
    tree.write_text(as_fault_tree(DESIGNS[title]), encoding="utf-8")
    own, (vault,) = search(program, scenario, runs)
    least, most = vault["theft"]["at_least"], vault["theft"]["at_most"]
    measured = f"{title}: {most if least == most else f'{least} to {most}'} keys"
    peer, smallest = scram(tree, most)
    if smallest is None:
        return measured, f"{own:.2f} s", f"no answer in {peer:.0f} s"
    if not least <= smallest <= most:
        sys.exit(f"{title}: the smallest set of SCRAM has {smallest} keys, not {least} to {most}")
    peer = statistics.median([peer] + [scram(tree, most)[0] for _ in range(runs - 1)])
    return measured, f"{own:.2f} s", f"{peer:.2f} s"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--files", type=Path, default=os.environ.get("CHOKEPOINT_VAULTS"),
                        help="a folder with discovery files of L2BEAT and warp routes of Hyperlane (CHOKEPOINT_VAULTS)")
    parser.add_argument("--build", type=Path, default=ROOT / "build/release")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--small", action="store_true", help="only show that it works")
    parser.add_argument("--write", action="store_true")
    options = parser.parse_args()
    program = options.build / "bin/chokepoint"
    rows = []
    if options.files:
        files = [path for path in options.files.rglob("*") if path.suffix in (".json", ".yaml")]
        seconds, vaults = search(program, options.files, options.runs)
        rows.append((f"{len(files)} real files, {len(vaults)} vaults", f"{seconds:.2f} s", ""))
    with tempfile.TemporaryDirectory() as folder:
        rows += [compare(program, title, options.runs, Path(folder)) for title in list(DESIGNS)[:1 if options.small else None]]
    publish("trust", rows, options.runs, options.build, options.write, ("design", "Chokepoint", "SCRAM"))


if __name__ == "__main__":
    main()
