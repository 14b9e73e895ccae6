"""A search that saves work gives the same bytes with any cache, and its gate sees regressions. A run saves work too."""

import json
import os
import unittest
from unittest import mock

from further import only_further
from workspace import Workspace

ZONES = ["a", "b", "c"]
SINGLES = ("--max-failures", "1", "--json")


class FastSearch(Workspace):
    def setUp(self):
        super().setUp()
        standby = {"in": "b", "takes": "3min"}
        self.scenario(
            places=ZONES, faults={},
            components={"web": {"in": ZONES, "capacity": "25/s", "timeout": "1s", "needs": ["db", "pay"]},
                        "db": {"type": "database", "in": "a", "standby": standby}, "pay": {"type": "external"}},
            users={"people": {"rate": "60/s", "uses": "buy", "retries": 3}})  # so costly that some runs end early
        self.cache = self.folder / "cache"

    def search(self, *flags, cache=None, code=0):
        with mock.patch.dict(os.environ, CHOKEPOINT_CACHE=cache or str(self.cache)):
            done = self.chokepoint("search", "shop.yaml", *flags)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout

    def test_the_cache_changes_no_byte(self):
        cold = self.search(*SINGLES)
        self.assertTrue(json.loads(cold)[0]["is_abridged"])
        self.assertEqual(self.search(*SINGLES), cold)
        change = (*SINGLES, "--set", "components.db.standby.takes=5min")
        self.assertEqual(self.search(*change), self.search(*change, cache="off"))
        files = list(self.cache.rglob("*.runs"))
        self.assertTrue(files)
        for file in files:
            file.write_bytes(file.read_bytes().replace(b"A", b"B"))
        self.assertEqual(self.search(*SINGLES), cold)

    def test_the_screen_lacks_no_fix_that_it_has_room_for(self):
        def findings(*flags):
            return [block for block in self.search("--max-failures", "1", *flags).split("\n\n") if block[0].isdigit()]

        alone = findings()
        self.assertEqual([block.count("\n  fix ") for block in alone], [1, 1, 1])
        self.assertEqual(findings("--sarif", "all.sarif"), alone)

    @only_further
    def test_the_gate_against_a_stored_result(self):
        (self.folder / "old.json").write_text(self.search(*SINGLES))
        gate = ("--max-failures", "1", "--baseline", "old.json")
        self.assertIn("No finding is new or clearly worse than in old.json.", self.search(*gate))
        self.search(*gate, "--exhaustive", code=2)
        patient = ("--set", "users.people.retries=0")  # a retry storm would outlast any failover
        (self.folder / "old.json").write_text(self.search(*SINGLES, *patient))
        self.search(*gate, *patient, "--set", "components.db.standby.takes=20min", code=1)

    def test_a_time_limit_gives_what_the_structure_proves(self):
        stored = self.search(*SINGLES, "--time-limit", "1us", code=3)
        report, = json.loads(stored)
        answers = {row["event"]: row["answer"] for row in report["events"]}
        self.assertEqual(answers["dependency"], "ANSWER_FAILS")
        self.assertNotIn("ANSWER_HOLDS", answers.values())
        (self.folder / "old.json").write_text(stored)
        self.search("--baseline", "old.json", code=2)


class TurningPointsOfARun(Workspace):
    def judgement(self, *words):
        return json.loads(self.chokepoint("run", *words, "--json").stdout)["judgement"]

    def write_open_failover(self, **more):
        self.scenario(places=ZONES, faults={"lost": {"at": "5min", "for": "30min", "down": "a"}},
                      components={"web": {"in": ZONES, "replicas": 3, "needs": "db"},
                                  "db": {"type": "database", "in": "a", "standby": {"in": "b"}}}, **more)

    def test_are_given_with_details(self):
        self.write_open_failover()
        self.assertEqual(self.judgement("shop.yaml")["conditions"], [])
        judgement = self.judgement("shop.yaml", "--details")
        self.assertIn("components.db.standby.takes", [one["path"] for one in judgement["conditions"]])
        self.assertNotIn("not found", judgement["reason"])

    def test_of_a_stated_range_are_its_answer(self):
        self.write_open_failover(capabilities={"buy": "web"}, users={"people": {"rate": "10/s", "uses": "buy"}})
        run = self.chokepoint("run", "shop.yaml", "--json", "--set", "components.db.standby.takes=between 10s and 2min")
        (answer,) = json.loads(run.stdout)["range_answers"]["answers"]
        self.assertTrue(10 < answer["at_most"] < 60, answer)


if __name__ == "__main__":
    unittest.main()
