#!/usr/bin/python3
"""Prints docs/remedies.md: how each remedy of the library changes the outcome, with seed 1.

    docs/remedies.py build/release/bin/chokepoint > docs/remedies.md
"""

import json
import os
import pathlib
import re
import subprocess
import sys
import textwrap
from concurrent.futures import ThreadPoolExecutor

LIBRARY = pathlib.Path(__file__).resolve().parent.parent / "scenarios" / "library"
DAY = 86400
DAYS = {
    "hall-dark": 1,
    "name-empty": 2,
    "file-too-large": 3,
    "provider-lies": 4,
    "phished": 5,
    "cut-off": 6,
    "cloud-dark": 7,
}
MONEY = {
    "funds_lost": "stolen",
    "bad_debt": "bad debt",
    "value_lost": "failed requests",
    "bounty_paid": "paid to white hats",
}
# Variants that change the incident, and so cannot be compared with the original design.
OTHER_INCIDENTS = {
    "drawn-racks",
    "population",
    "front-end-hour",
    "second-front-end",
    "names-hour",
    "node-software-hour",
    "standby-never-tried",
}
NOTES = {
    "coinbase-use1-az4-2026": """\
Coinbase chose a warm standby, drills and a third zone for the event log: `coinbase-plan`. It rejects `three-zones`, which spreads
the matching engine, for its latency. Both save the engine, and neither repairs the provider's defect in the log. The two variants
with `healthy-log` and `all-remedies` take that defect away; `all-remedies` includes `three-zones`.""",
}
BASE = "original design"
MOST_COLUMNS = 8


def run(program, path, variant, seed=1):
    command = [program, "run", str(path), "--json", "--seed", str(seed)]
    if variant:
        command += ["--variant", variant]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        sys.exit(done.stderr)
    return json.loads(done.stdout)


def variants(path):
    """None for the base, then the names of the variants in the order of the file."""
    text = path.read_text().partition("\nvariants:\n")[2]
    return [None] + re.findall(r"^  ([a-z0-9-]+):", text, re.MULTILINE)


def summary(path):
    """What the library says about the scenario, and the command that shows the file."""
    index = (LIBRARY.parent / "library.cmake").read_text()
    name, text = re.search(rf'/{path.name} (\S+)\s+"(.+?)"', index).groups()
    return f"{text}. `chokepoint library {name}` shows each remedy."


def measure(record, subject, name):
    for found in record["measures"]:
        if found["subject"] == subject and found["name"] == name:
            return found["value"]
    return 0


def money(record, name):
    return sum(m["value"] for m in record["measures"] if m["name"] == name)


def down(record, capability, begin, end):
    """Seconds in which it was down between two times."""
    total = 0
    for interval in record["intervals"]:
        if interval["scope"] != "capability" or interval["subject"] != capability:
            continue
        if interval["state"] == "down":
            total += max(0, min(interval["to_s"], end) - max(interval["from_s"], begin))
    return total


def minutes(seconds):
    return f"{seconds / 60:,.0f}" if seconds >= 30 else ("<1" if seconds > 0 else "0")


def millions(dollars):
    return f"{round(dollars / 1e6, 1) + 0:,.1f}"


def row(*cells):
    print("| " + " | ".join(cells) + " |")


def run_all(program, path):
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        names = [name for name in variants(path) if name not in OTHER_INCIDENTS]
        return dict(zip(names, pool.map(lambda variant: run(program, path, variant), names)))


def print_designs(records):
    row("design", *DAYS, "total", "stolen", "failed requests", "saved")
    row("---", *["---:"] * (len(DAYS) + 4))
    base = None
    for variant, record in records.items():
        stolen, missed = money(record, "funds_lost"), money(record, "value_lost")
        base = stolen + missed if base is None else base
        row(
            variant or BASE,
            *[minutes(down(record, "trade", d * DAY, (d + 1) * DAY)) for d in DAYS.values()],
            minutes(measure(record, "trade", "outage")),
            millions(stolen),
            millions(missed),
            millions(base - stolen - missed),
        )


def print_prices(records):
    row(
        "design",
        "price per year, kUSD",
        "commit time, ms",
        "lost writes, s",
        "split brain, min",
        "refused payouts, MUSD",
        "no withdrawals, min",
    )
    row("---", *["---:"] * 6)
    for variant, record in records.items():
        price = money(record, "price_per_year")
        row(
            variant or BASE,
            f"{price / 1e3:,.1f}" if price else "",
            f"{measure(record, 'engine', 'commit_time') * 1e3:.1f}",
            f"{measure(record, 'engine', 'data_lost'):.0f}",
            minutes(measure(record, "engine", "split_brain")),
            millions(measure(record, "treasury", "honest_blocked")),
            minutes(measure(record, "withdraw", "outage")),
        )


def print_incident(program, path):
    records = run_all(program, path)
    capabilities = sorted(
        m["subject"] for m in records[None]["measures"] if m["name"] == "availability"
    )
    touched = [c for c in capabilities if any(measure(r, c, "outage") for r in records.values())]
    kinds = [name for name in MONEY if any(money(r, name) for r in records.values())]
    if len(touched) <= MOST_COLUMNS:
        heads = [f"{c}, min" for c in touched]
        cells = lambda record: [minutes(measure(record, c, "outage")) for c in touched]
    else:
        heads = ["capabilities with an outage", "all capabilities"]
        cells = lambda record: [
            str(sum(measure(record, c, "outage") > 0 for c in capabilities)),
            str(len(capabilities)),
        ]
    print(f"\n## {path.stem}\n")
    print(textwrap.fill(summary(path), 130) + "\n")
    if path.stem in NOTES:
        print(NOTES[path.stem] + "\n")
    for text in records[None]["findings"]["assumptions"]:
        print(textwrap.fill(f"**Assumed:** {text} The results depend on it.", 130) + "\n")
    label = records[None]["findings"]["cost_label"]
    titles = MONEY if label == "cost" else {**MONEY, "value_lost": label}

    row("remedy", *heads, *[f"{titles[name]}, MUSD" for name in kinds])
    row("---", *["---:"] * (len(heads) + len(kinds)))
    for variant, record in records.items():
        row(variant or BASE, *cells(record), *[millions(money(record, kind)) for kind in kinds])


def main():
    program = sys.argv[1]
    print("""# Remedies for real incidents

This page shows how each remedy would have changed a real incident. All results come from one seed, so compare designs, not exact
numbers. The files in `scenarios/library` grade their numbers ([evidence.md](evidence.md)). `docs/remedies.py` generates this page.

| in a table | meaning |
| --- | --- |
| a row | the same incident with one remedy; a row like the original design is a remedy that does not help |
| NAME, min | minutes in which users could not use the capability NAME |
| MUSD, kUSD | millions and thousands of US dollars |
| stolen | what the real attack takes; the attackers do not adapt to the remedy, so [count the cheapest theft](trust.md) too |
| bad debt | loans that nobody repays |

The original design of an incident is a replay: its figures are given or calibrated, not predicted. Trading volume that was missed
is no cost. Bad debt from stolen collateral is a part of the stolen money, so do not add the two.

## One exchange on seven bad days

The scenario `scenarios/library/designs/exchange.yaml` has one incident on each of seven days. The first eight columns show
the minutes without trading on each day, and their total. The other three are in MUSD. "Failed requests" is their value. "Saved"
is the stolen money and that value in the original design, less the same in this design; it leaves out the design's price.

| day | incident |
| --- | --- |
| hall-dark | the hall with the matching engine goes dark |
| name-empty | the DNS name of the database is empty |
| file-too-large | a bad file stops the proxy network |
| provider-lies | the bridge's data provider lies |
| phished | attackers deceive two signers of the treasury |
| cut-off | the engine's zone is cut off |
| cloud-dark | the whole cloud is down |

""")
    exchange = run_all(program, LIBRARY / "designs" / "exchange.yaml")
    print_designs(exchange)
    print("""
The next table shows what each design costs. "Lost writes" are the seconds of data that a failover drops. In a "split brain", two
copies both accept writes. "Refused payouts" are honest releases that a limit, a pause or an empty treasury stops. An empty price
has no source.
""")
    print_prices(exchange)
    print_incident(program, LIBRARY / "designs" / "bounty.yaml")
    for path in sorted((LIBRARY / "incidents").glob("*.yaml")):
        print_incident(program, path)


if __name__ == "__main__":
    main()
