#!/usr/bin/python3
"""Each harm, cause and fix on a first screen is reproduced by `run`, and each quoted line is in the file.

usage: witnesses.py PROGRAM FIRST_SEED COUNT [SCENARIO...]
"""

import json
import random
import re
import shlex
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

import yaml

UNITS = {"ms": 1e-3, "s": 1, "min": 60, "h": 3600, "d": 86400}
TIME = r"(?:[\d.]+ (?:ms|s|min|h|d)\b ?)+"
FAILURE_SECONDS = 1800
FULL_SCREEN = 35  # lines


def drawn_design(seed):
    """A shop in which a few lines make a failure far worse than it has to be."""
    pick = random.Random(seed).choice
    zones = ["a", "b", "c"]
    checks = {"every": pick(["2s", "30s", "3min"]), "misses": pick([2, 5]), "deep": pick([True, False])}
    stores = [
        {"type": "database", "in": "a",
         "standby": {"in": "b", "takes": pick(["20s", "12min"]), "automatic": pick([True, False])}},
        {"type": "database", "in": "a", "backup": pick(["1min", "6h"]), "restore": pick(["3min", "2h"]),
         "standby": {"in": "b", "takes": "20s"}},
        {"in": zones, "replicas": 3, "quorum": {"election": pick(["1s", "8min"])}},
        {"in": "c", "replicas": 2, "startup": pick(["20s", "3h"])},
        {"one_of": ["bank-a", "bank-b"], "ttl": pick(["10s", "15min"]), "health_check": checks}]
    store = stores[seed % len(stores)]
    call = pick([{}, {"retries": 3}, {"calls": "30%"}, {"leaves_after": "20min"} if "quorum" in store else {}])
    components = {
        "web": {"in": zones, "replicas": 3, "health_check": checks, "timeout": pick(["2s", "20s"]),
                "needs": {"store": call, "tips": {"optional": True}}}
        | pick([{}, {"capacity": "2/s"}, {"threads": 4}, {"rollout": "4min"}, {"halts_after": "1min", "startup": "50min"}]),
        "store": store, "tips": {"type": "external"}}
    if "one_of" in store:
        components |= {"bank-a": {"type": "external"}, "bank-b": {"type": "external"}}
    design = {"scenario": "drawn", "places": zones, "components": components,
              "capabilities": {"buy": {"needs": "web", "slo": {"target": "99.9%", "rto": "5min", "rpo": "5min"}}},
              "users": {"people": {"rate": "4/s", "uses": "buy"}}}
    if "standby" in store and pick([True, False]):
        design["teams"] = {"ops": {"watches": {"down": "buy"}, "detection": pick(["2min", "40min"]),
                                   "runbook": {"switch": {"takes": pick(["1min", "25min"]), "promote": "store"}}}}
    return design


def seconds(text):
    return sum(float(count) * UNITS[unit] for count, unit in re.findall(r"([\d.]+) (\w+)", text))


def reads_as(value, text):
    """Times are rounded to a second, from ten minutes on to a minute, and from two days on to an hour."""
    return abs(value - seconds(text)) <= (.51 if value < 600 else 30.1 if value < 2 * 86400 else 1801)


class Review:
    def __init__(self, program, file, counts):
        self.program, self.file, self.counts = program, file, counts
        self.screen = self.call("search", file)
        self.flat = " ".join(self.screen.split())
        report = json.loads(self.call("search", file, "--json"))[0]
        findings = {one["id"]: one for one in report["findings"]}
        self.listed = [findings[one] for one in report["overview"]["listed"]]
        self.explained = findings.get(report["overview"]["explained"])
        self.lines = (Path(file).read_text(encoding="utf-8") if Path(file).exists() else self.call("library", file)).split("\n")
        self.faults = []

    def call(self, *words):
        done = subprocess.run([self.program, *words], capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL)
        assert done.returncode in (0, 1), (words, done.stderr)
        return done.stdout

    def expect(self, kind, is_true, what):
        self.counts[kind] += 1
        if not is_true:
            self.faults.append(f"{kind}: {what}")

    def play(self, finding, changes=()):
        words = [word for change in changes for word in ("--set", change)]
        return json.loads(self.call("run", self.file, "--finding", finding["id"], *words, "--json"))

    def check_claims(self, kind, sentence, record):
        """The first clause must say something that this function knows how to check."""
        harm = record["judgement"]["harm"]
        harmed = {one["capability"]: one for one in harm["capabilities"]}
        claims = []
        sentence = re.split("; played: |; still FAILS", sentence)[0]
        missed, is_held, kept = (re.split(r"\b(holds)\b", sentence, maxsplit=1) + ["", ""])[:3]
        for name in record["design"]["capabilities"]:
            outage = max((one["to_s"] - one["from_s"] for one in record["outages"] if one["capability"] == name), default=0)
            own = harmed.get(name, {})
            subject = rf"[:;] {re.escape(name)} ([^;]*)"
            if re.search(subject, kept):
                claims.append(name not in harmed)
            if re.search(subject, missed) or re.search(rf"; also ([^;]* )?{re.escape(name)}(?![\w-])", missed):
                # "still FAILS" goes on with what the change has cured.
                figures = re.search(rf"; {re.escape(name)} down ({TIME})\(limit ({TIME})\)", missed)
                is_cured = seconds(figures[1]) < seconds(figures[2]) if figures else f"; {name} within its limit" in missed
                claims.append((name in harmed) != is_cured)
            said = " ".join(re.findall(subject, missed + kept))
            for time in re.findall(rf"down (?:just )?(?:over )?({TIME})", said):
                claims.append(reads_as(own.get("outage_s", outage), time) and outage > 0)
            for time in re.findall(rf"errors equal to (?:just over )?({TIME})", said):
                claims.append(reads_as(own.get("lost_s", 0), time))
            for time in re.findall(rf"work waits ({TIME})", said):
                claims.append(reads_as(own.get("waits_s", 0), time))
            for share in re.findall(r"([\d.]+)% errors", said):
                claims.append(abs(100 * own.get("lost_s", 0) / FAILURE_SECONDS - float(share)) <= 1)
            if "p95" in said:
                claims.append(own.get("is_too_slow", False))
        for time in re.findall(rf"({TIME})of writes lost", missed):
            claims.append(reads_as(harm["lost_writes_s"], time))
        if re.search(r"attackers take|(funds|[A-Z]{3}) lost", missed):
            claims.append(harm["lost_money"] > 0 or harm["loses_unknown_amount"])
        losses = {"all data lost": "loses_all_data", "split brain": "split_brain_s", "drain blocked": "blocks_drain"}
        for words, key in losses.items():
            if words in missed:
                claims.append(harm[key])
        if "lost writes within" in kept:
            claims.append(harm["lost_writes_s"] == 0)
        if "no split brain" in kept:
            claims.append(harm["split_brain_s"] == 0)
        if is_held and "FAILS" not in missed:
            claims.append(not harmed and not harm["blocks_drain"])
        self.expect(kind, claims and all(claims), f"{sentence} But: {harm['text']}")

    def check_reason(self, reason, before):
        line = reason.get("location", {}).get("line", 0)
        if reason["written"] and line:
            key = reason["written"].split(":")[0]
            self.expect("quote", re.search(rf"\b{key}\"?:", self.lines[line - 1]), f"{reason['written']} is not in line {line}")
        if not reason["change"]:
            return
        record = self.play(self.explained, [reason["change"]])
        self.check_claims("cause", reason["tested"], record)

        def sizes(harm):
            own = next((one for one in harm["capabilities"] if one["capability"] == self.explained["capability"]), {})
            return [max(own.get("lost_s", 0), own.get("waits_s", 0)), own.get("p95_s", 0), harm["lost_writes_s"],
                    harm["split_brain_s"],
                    harm["is_cut_off"], harm["lost_money"]]

        pairs = zip(sizes(record["judgement"]["harm"]), sizes(before["judgement"]["harm"]))
        self.expect("half", any(0 < old and 2 * new <= old for new, old in pairs), reason["change"])

    def check(self):
        self.expect("screen", self.screen.count("\n") <= FULL_SCREEN and "…" not in self.screen,
                    "it is too long, or cuts a sentence")
        for finding in self.listed:
            heading = rf"{finding['number']}\. (FAILS|unknown) {re.escape(finding['summary'])}"
            self.expect("list", re.search(heading, self.flat), f"JSON differs: {finding['summary']}")
            record = self.play(finding)
            self.check_claims("harm", finding["summary"], record)
            if finding is self.explained:
                self.check_explanation(record)
        return self.faults

    def check_explanation(self, before):
        if command := re.search(r"^  replay[\w ]*?  +chokepoint (.*)", self.screen, re.M):
            self.expect("command", shlex.split(command[1]) == ["run", self.file, "--finding", self.listed[0]["id"]], command[1])
        else:
            self.expect("command", self.screen.count("\n") >= FULL_SCREEN, "the replay is missing although it has room")
        for reason in self.explained["reasons"]:
            self.check_reason(reason, before)
        remedies = self.explained.get("fix", {}).get("remedies", [])
        # A fix of several moves lists what each would change alone, and a theft's fix is counted.
        if len(remedies) == 1 and "theft" not in self.explained:
            changes = [".".join(one["path"]) + "=" + one["value"] for one in remedies[0]["changes"]]
            self.check_claims("fix", self.explained["decision"]["then"], self.play(self.explained, changes))


def main():
    program, first, count, *scenarios = sys.argv[1:]
    counts, failed = Counter(), False
    with tempfile.TemporaryDirectory() as folder:
        for seed in range(int(first), int(first) + int(count)):
            path = Path(folder) / f"drawn-{seed}.yaml"
            text = yaml.safe_dump(drawn_design(seed), sort_keys=False, default_flow_style=seed % 2 and None)
            path.write_text(text, encoding="utf-8")
            scenarios.append(str(path))
        for file in scenarios:
            review = Review(program, file, counts)
            if faults := review.check():
                failed = True
                print(review.screen, *faults, sep="\n")
    print(dict(counts))
    if failed or not all(counts[kind] for kind in ("harm", "cause", "quote", "fix")):
        sys.exit("a statement lacks its witness, or a kind of statement was never checked")


if __name__ == "__main__":
    main()
