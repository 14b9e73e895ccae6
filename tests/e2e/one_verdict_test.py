"""A law: every command gives one verdict on one fault, whatever leaves room for a second one.

Each draw puts a fault on a known side of its limit, or lets a range straddle it.
CHOKEPOINT_DRAWN=100 draws other designs than usual.
"""

import json
import os
import random
import unittest

from further import usual_or_further
from workspace import Workspace

FIRST_SEED = int(os.environ.get("CHOKEPOINT_DRAWN", "0"))
HOLDS, FAILS, UNKNOWN = "ANSWER_HOLDS", "ANSWER_FAILS", "ANSWER_UNKNOWN"
ZONES = ["aws/us-east-1/a", "aws/us-east-1/b"]
QUICK_CHECKS = {"every": "2s", "misses": 2, "timeout": "1s"}
OUTAGE_VERDICTS = {"OUTAGE_VERDICT_SURVIVES": HOLDS, "OUTAGE_VERDICT_HARMED": FAILS, "OUTAGE_VERDICT_UNKNOWN": UNKNOWN}


def desk(draw, components, fault, **more):
    web = {"in": ZONES, "replicas": 2, "timeout": "1s", "retries": 0, "health_check": QUICK_CHECKS}
    return {"scenario": "desk", "places": ZONES, "components": components | {"web": web | components.get("web", {})},
            "capabilities": {"trade": {"needs": "web", "slo": {"target": "99.9%", "rto": "8min"}}},
            "users": {"traders": {"rate": f"{draw.randint(3, 8)}/s", "uses": "trade"}},
            "faults": {"trouble": {"every": "1y", **fault}}} | more


def open_target_and_range(draw, answer):
    """The zone that decides is not the worse one in the middle of its range."""
    def store(zone, takes):
        return {"type": "database", "in": zone, "health_check": QUICK_CHECKS,
                "standby": {"in": ZONES[1 - ZONES.index(zone)], "sync": True, "optional": True, "takes": takes}}
    least, most = {HOLDS: (1, 5), UNKNOWN: (1, draw.randint(9, 11)), FAILS: (9, 12)}[answer]
    first, second = draw.sample(ZONES, 2)
    stores = {"orders": store(first, "6.5min"), "ledger": store(second, f"between {least}min and {most}min")}
    return desk(draw, stores | {"web": {"needs": list(stores)}}, {"down": "any zone", "for": "1290min"})


def stated_floor(draw, _answer):
    return desk(draw, {"web": {"capacity": f"at least {draw.randint(50, 200)}/s"}}, {"down": "any zone", "for": "1290min"})


def peak_beyond_horizon(draw, answer):
    web = {"capacity": "40/s" if answer == HOLDS else "12/s", "queue_limit": 5, "startup": "10s"}
    design = desk(draw, {"web": web}, {"down": draw.choice(ZONES), "for": "1h"}, horizon=f"{draw.randint(2, 4)}h")
    hour = draw.randint(8, 18)
    levels = [(0, "20%"), (hour - 2, "20%"), (hour, "100%"), (hour + 2, "100%")]
    design["users"]["traders"] |= {"rate": "20/s", "demand": {
        "period": "24h", "points": [{"at": f"{at}h", "level": level} for at, level in levels]}}
    return design


def long_fault(draw, answer):
    """One worker is left. Its backlog is harmless for half an hour."""
    design = desk(draw, {"jobs": {"type": "queue", "in": ZONES, "replicas": 2, "needs": "worker"},
                         "worker": {"in": ZONES, "replicas": 2, "capacity": "20/s" if answer == HOLDS else "8/s",
                                    "health_check": QUICK_CHECKS},
                         "web": {"needs": "jobs"}}, {"down": "worker/0", "for": f"{draw.randint(3, 6)}h"})
    design["users"]["traders"]["rate"] = "10/s"
    design["capabilities"]["booked"] = {"needs": {"jobs": {"within": "15min"}}}
    return design


def only_funds(draw, answer):
    quorum = draw.randint(2, 4)
    liars = [f"signers/key-{number}" for number in range(quorum - (answer == HOLDS))]
    return {"scenario": "treasury",
            "components": {"signers": {"quorum": quorum, "members": [f"key-{number}" for number in range(5)]},
                           "vault": {"funds": {"amount": f"{draw.randint(1, 9)}MUSD", "released_by": "signers"}}},
            "faults": {"deceit": {"at": "10min", "for": "1h", "lying": liars}, "trouble": {"at": "11min", "robbed": "vault"}}}


class OneVerdict(Workspace):
    def result(self, *words):
        done = self.chokepoint(*words, "--json")
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return json.loads(done.stdout)

    def verdicts(self, design, others):
        self.write("a.yaml", design)
        self.write("b.yaml", design)

        def cell(*words):
            return next(day for day in self.result("compare", *words)["days"] if day["name"])["cells"][0]["judgement"]["answer"]
        found = {
            "run --fault": self.result("run", "a.yaml", "--fault", "trouble")["judgement"]["answer"],
            "run --day": self.result("run", "a.yaml", "--against", "a.yaml", "--day", "trouble")["judgement"]["answer"],
            "compare": cell("a.yaml"),
            "compare of two": cell("a.yaml", "b.yaml"),
            "compare --against": cell("a.yaml", "--against", "a.yaml"),
        }
        if "year" in others:
            found["year"] = self.result("year", "a.yaml")["designs"][0]["judgements"][0]["answer"]
        if "outage" in others:
            (replay,) = self.result("run", "a.yaml", "--outage", "aws-use1-az4-2026")["replays"]
            found["outage"] = OUTAGE_VERDICTS[replay["verdict"]]
        for event in set(others) & {"zone", "fault"}:
            found["search"] = next(row["answer"] for row in self.result("search", "a.yaml")[0]["events"] if row["event"] == event)
        return found

    def check(self, make, answers, others=()):
        for seed, answer in enumerate(answers, FIRST_SEED):
            with self.subTest(seed=seed, answer=answer):
                found = self.verdicts(make(random.Random(seed), answer), others)
                self.assertEqual(found, dict.fromkeys(found, answer))

    def test_open_targets_and_ranges(self):
        self.check(open_target_and_range, [HOLDS, UNKNOWN, FAILS], ["year", "outage", "zone"])

    def test_a_stated_floor(self):
        self.check(stated_floor, [HOLDS], ["outage", "zone"])

    def test_a_peak_beyond_the_horizon(self):
        self.check(peak_beyond_horizon, usual_or_further([FAILS], [HOLDS, FAILS]), ["zone"])

    def test_a_long_fault(self):
        self.check(long_fault, usual_or_further([FAILS], [HOLDS, FAILS]), ["year", "fault"])

    def test_only_funds(self):
        self.check(only_funds, [HOLDS, FAILS])


if __name__ == "__main__":
    unittest.main()
