"""A law: for one design and one event, each screen, page, file and exit code agrees with the judgement.

CHOKEPOINT_DRAWN=100 draws other designs than usual.
"""

import json
import os
import random
import re
import unittest
from xml.etree import ElementTree

from further import usual_or_further
from workspace import Workspace

FIRST_SEED = int(os.environ.get("CHOKEPOINT_DRAWN", "0"))
HARMS = ("outage", "errors", "slow answers", "lost funds")
WORDS = {"ANSWER_HOLDS": "holds", "ANSWER_FAILS": "FAILS"}


def drawn_design(seed):
    """Each harm comes mild, severe with stated objectives, and severe with the default ones.

    Returns the design, whether it must fail, and the stated objective that it must miss.
    """
    draw = random.Random(seed)
    harm, level = HARMS[seed % len(HARMS)], seed // len(HARMS) % 3
    is_severe, is_stated = level > 0, level < 2
    minutes = draw.randint(40, 90)
    fault = {
        "outage": {"down": "feed", "for": f"{minutes if is_severe else 1}min"},
        "errors": {"failing": "feed", "share": f"{draw.randint(20, 40)}%", "for": f"{minutes if is_severe else 2}min"},
        "slow answers": {"slow": "feed", "by": f"{draw.randint(600, 900) if is_severe else 50}ms", "for": "30s"},
        "lost funds": {"robbed": "till" if is_severe else "safe", "by": f"{draw.randint(1, 9)}kUSD", "for": "1min"},
    }[harm]
    slo = {"slo": {"target": "99%", "rto": "5min", "p95": "400ms"}} if is_stated else {}
    design = {
        "scenario": "quotes",
        "components": {"app": {"needs": "feed", "timeout": "2s", "retries": 0, "takes": "5ms", "threads": 500},
                       "feed": {"type": "external", "takes": f"{draw.randint(5, 40)}ms"},
                       "keys": {"members": ["a", "b"], "quorum": 2},
                       "safe": {"funds": {"amount": "1MUSD", "released_by": "keys"}}, "till": {"funds": {"amount": "1MUSD"}}},
        "capabilities": {"quote": {"needs": "app", **slo}},
        "users": {"callers": {"rate": f"{draw.randint(10, 60)}/s", "uses": "quote"}},
        "faults": {"trouble": {"every": "90d", **fault}},
    }
    objective = {"slow answers": "p95", "lost funds": None}.get(harm, "rto") if is_severe and is_stated else None
    return design, is_severe and (is_stated or harm != "slow answers"), objective


class OneAnswer(Workspace):
    def output(self, code, *words):
        done = self.chokepoint(words[0], "design.yaml", *words[1:])
        self.assertEqual(done.returncode, code, f"{words}: {done.stdout[-600:]}{done.stderr}")
        return done.stdout

    def check_record(self, record, answer, objective):
        self.assertEqual(record["judgement"]["answer"], answer)
        self.assertEqual([row["name"] for row in record["verdicts"] if not row["met"]],
                         [f"{objective} of quote"] * bool(objective))
        self.assertEqual(record["outcome"], "OUTCOME_MISSED" if objective else "OUTCOME_MET")

    def check_runs(self, answer, objective):
        code, word = int(bool(objective)), WORDS[answer]
        for event in ["--fault", "trouble"], ["--against", "design.yaml", "--day", "trouble"], ["--failure", "fault:trouble"]:
            self.assertRegex(self.output(code, "run", *event, "--out", "run"), rf"^[^:]*:\s{word}\.")
            self.check_record(json.loads((self.folder / "run/record.json").read_text()), answer, objective)
            details = self.output(int(word == "FAILS"), "run", *event, "--details", "--fail-on", "system")
            self.assertEqual(re.findall(r"MISSED +(\w+) of quote", details), [objective] * code)
            seeds = self.output(code, "run", *event, "--seeds", "2")
            self.assertIn(f"{word} in 2 of 2 runs", seeds)
            self.assertEqual(re.findall(r"met in 0 of 2 runs +(\w+) of quote", seeds), [objective] * code)

    def check_tables(self, answer, objective):
        code, word = int(bool(objective)), WORDS[answer]
        for days in [], ["--against", "design.yaml"]:
            table = self.output(code, "compare", *days, "--table", "--markdown", "t.md", "--junit", "t.xml")
            self.assertRegex(table, rf"trouble +{word}")
            self.assertIn(f"| trouble | {word}", (self.folder / "t.md").read_text())
            self.assertEqual(len(ElementTree.parse(self.folder / "t.xml").findall(".//failure")), int(word == "FAILS"))
        self.assertRegex(self.output(code, "compare", "--fault", "trouble"), rf"base +{word}")
        cell = json.loads(self.output(code, "compare", "--json"))["days"][-1]["cells"][0]
        self.assertEqual((cell["judgement"]["answer"], cell["outcome"] == "OUTCOME_MISSED"), (answer, bool(objective)))

    def check_story_year_and_page(self, answer, objective):
        code = int(bool(objective))
        harm = json.loads(self.output(code, "run", "--fault", "trouble", "--json"))["judgement"]["harm"]
        (told,) = json.loads(self.output(code, "compare", "--story", "--json"))["designs"]
        if amount := harm["lost_money"] or sum(one["lost_s"] for one in harm["capabilities"]):
            self.assertAlmostEqual(told["amount"], amount, delta=amount / 10)
        (year,) = json.loads(self.output(code, "year", "--json"))["designs"]
        self.assertEqual([one["answer"] for one in year["judgements"]], [answer])
        self.assertEqual([one["objective"] for one in year["capabilities"][0]["missed_objectives"]], [objective] * code)
        self.output(0, "report", "--fault", "trouble", "--against", "design.yaml")
        page = json.loads(re.search(r'application/json"[^>]*>(.*?)</script>', (self.folder / "report.html").read_text(), re.S)[1])
        self.assertEqual(page["run_briefings"][0]["answer"]["text"], WORDS[answer])
        self.assertEqual([row["name"] for row in page["runs"][0]["verdicts"] if not row["met"]], [f"{objective} of quote"] * code)
        self.assertEqual(page["design_tables"][0]["days"][0]["cells"][0]["status_text"], WORDS[answer])

    def test_all_outputs_agree(self):
        for seed in range(FIRST_SEED, FIRST_SEED + usual_or_further(2, 3) * len(HARMS)):
            design, fails, objective = drawn_design(seed)
            self.write("design.yaml", design)
            for check in self.check_runs, self.check_tables, self.check_story_year_and_page:
                with self.subTest(seed=seed, fault=design["faults"], check=check.__name__):
                    check("ANSWER_FAILS" if fails else "ANSWER_HOLDS", objective)

    def test_a_target_that_is_missed_without_a_fault_sets_the_exit_code(self):
        design, _, _ = drawn_design(0)
        design["components"]["feed"]["rate_limit"] = "9/s"
        design["users"]["callers"]["rate"] = "10/s"
        self.write("design.yaml", design)
        self.check_record(json.loads(self.output(1, "run", "--json")), "ANSWER_FAILS", "target")

    def test_lasting_errors_after_a_short_outage_are_told_as_errors(self):
        design, _, _ = drawn_design(4)
        design["components"] |= {"app": {"needs": "feeds", "timeout": "2s"}, "feeds": {"one_of": ["feed", "spare"]},
                                 "spare": {"type": "external", "rate_limit": "32/s"}}
        design["users"]["callers"]["rate"] = "50/s"
        self.write("design.yaml", design)
        self.assertRegex(self.output(1, "compare", "--table"), r"FAILS: 3[5-7]% errors")
        self.assertIn("failed requests equal to an outage of", " ".join(self.output(1, "compare", "--story").split()))
        self.assertNotIn("quote down", self.output(0, "concentration", "--provider", "feed"))
        self.assertRegex(self.output(1, "run", "--failure", "component:feed"), r"FAILS +quote +3[5-7]% errors")

    def test_a_story_shows_a_smaller_debt(self):
        self.write("design.yaml", {
            "scenario": "coin", "horizon": "2h", "capabilities": {"redeem": "vault"},
            "components": {"vault": {"funds": {"amount": "50MUSD"}},
                           "pool": {"lending": {"supplied": "900MUSD", "borrowed": "100MUSD", "loan_to_value": "50%"}}},
            "faults": {"forged": {"at": "20min", "robbed": "vault", "by": "40MUSD"},
                       "pledged": {"at": "30min", "robbed": "pool",
                                   "how": {"proceeds_of": "vault", "withdrawals": [{"share": "100%"}]}}},
            "variants": {"capped": {"components": {"pool": {"lending": {"collateral_cap": "6MUSD"}}}}}})
        self.assertIn("3 million", self.output(0, "compare", "--story"))

    def test_no_zone_is_survived_that_was_not_tried(self):
        self.write("design.yaml", {"scenario": "chain", "components": {"nodes": {"members": ["a", "b", "c"], "quorum": 2}},
                                   "capabilities": {"send": "nodes"}})
        self.assertNotIn("zone", json.loads(self.output(0, "search", "--json"))[0]["overview"]["passed"])


if __name__ == "__main__":
    unittest.main()
