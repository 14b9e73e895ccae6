"""Steps that change a setting or raise a limit, and the warnings for fields that a verdict ignores."""

import unittest
from pathlib import Path

from workspace import Workspace

ROOT = Path(__file__).resolve().parents[2]
FILES = ("tests/sim/cases/refused-requests-count.yaml", "tests/sim/cases/ramp-lets-users-back-in.yaml",
         "tests/sim/cases/step-changes-a-setting.yaml", "scenarios/recipes/cdn.yaml")


class Steps(Workspace):
    def test_each_variant_meets_its_expectation(self):
        for file in FILES:
            done = self.chokepoint("compare", str(ROOT / file), "--details")
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_a_wrong_step_gets_its_place_and_a_next_step(self):
        steps = {"needs the new settings": {"set": "web"}, "only goes with 'set'": {"to": {"retries": 0}},
                 "states no such limit": {"set": "db", "to": {"capacity": "5/s"}},
                 "makes no calls": {"set": "db", "to": {"retries": 1}},
                 "only the 'retries' of users": {"set": "people", "to": {"timeout": "1s"}},
                 "has no settings": {"set": "a", "to": {"retries": 1}},
                 "one action": {"set": "web", "to": {"retries": 1}, "restart": "db"},
                 "only goes with 'throttle'": {"ramp": "1min"}}
        for words, step in steps.items():
            self.scenario(teams={"ops": {"watches": {"down": "buy"}, "runbook": {"fix": step}}})
            done = self.chokepoint("check", "shop.yaml")
            self.assertEqual(done.returncode, 2, step)
            self.assertRegex(done.stderr, rf"shop.yaml:\d+:\d+: error: .*{words}(?s:.*)hint: ")


class IgnoredFields(Workspace):
    def test_each_command_with_a_verdict_names_them_once(self):
        self.scenario(components={"web": {"needs": "db"}, "db": {"retries": 3}}, variants={"other": {"about": "The same"}},
                      faults={"lost": {"at": "5min", "every": "30d", "for": "5min", "down": "db"}})
        for words in (["run"], ["search"], ["compare"], ["year"], ["concentration"], ["report", "-o", "page.html"]):
            done = self.chokepoint(words[0], "shop.yaml", *words[1:])
            self.assertEqual(done.stderr.count("'retries' has no calls to act on: db"), 1, (words, done.stderr))
            self.assertRegex(done.stderr, r"warning: shop.yaml:\d+: 'retries'")

    def test_a_field_of_the_command_line_counts_too(self):
        self.scenario()
        self.assertEqual(self.chokepoint("run", "shop.yaml").stderr, "")
        self.assertIn("'shed_above' changes nothing",
                      self.chokepoint("run", "shop.yaml", "--set", "components.db.shed_above=1s").stderr)

    def test_checks_beside_a_quorum_and_errors_in_a_cache_are_not_ignored(self):
        self.scenario(components={"web": {"needs": "db", "hits": "50%", "negative_ttl": "10s"},
                                  "db": {"replicas": 3, "quorum": "majority", "health_check": {"every": "1s"}}})
        self.assertEqual(self.chokepoint("run", "shop.yaml").stderr, "")


if __name__ == "__main__":
    unittest.main()
