#!/usr/bin/python3
"""Whatever changes in a scenario except its objectives, the system's verdict on a stored record stays.

Usage: verdict_law_test.py BIN
"""

import copy
import json
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest

import yaml

PLAYED = pathlib.Path(__file__).with_name("played") / "small"
DRAWS = 8
CHOICES = {
    ("components", "front", "needs", "back"): [{}, {"optional": True}, {"retries": {"attempts": 5}}, {"timeout": "100ms"}],
    ("components", "front", "capacity"): ["2/s", "1000/s"],
    ("components", "back", "takes"): ["1ms", "300ms", "3s"],
    ("components", "back", "startup"): ["0s", "2min"],
    ("components", "back", "replicas"): [1, 3],
    ("components", "spare"): [{}, {"type": "database"}],
    ("capabilities", "use", "needs"): ["front", "back", "spare"],
    ("users", "people", "rate"): ["1/s", "50/s"],
    ("users", "people", "patience"): ["200ms", "1min"],
    ("faults", "trouble", "every"): ["1d", "10y"],
}


def changed(scenario, draws):
    scenario = copy.deepcopy(scenario)
    for (*owners, key), values in CHOICES.items():
        owner = scenario
        for name in owners:
            owner = owner[name]
        owner[key] = draws.choice(values)
    return scenario


def facts(judgement):
    """The stored records have no ledger, and an older release worded them."""
    return judgement | {"ledger": None, "reason": None, "harm": judgement["harm"] | {"text": None}}


class Law(unittest.TestCase):
    def output(self, *words):
        done = subprocess.run([CHOKEPOINT, *words, "--json"], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertTrue(done.stdout, done.stderr)
        return json.loads(done.stdout)

    def judged(self, day, scenario):
        """Judges the stored tests as if this scenario had planned them."""
        (self.folder / "s.yaml").write_text(yaml.safe_dump(scenario))
        plan = self.output("gameday", "plan", "s.yaml", "--fault", "trouble", "--deployment", day / "deployment.yaml",
                           "--seeds", "1", "--out", "plan.json")
        record = json.loads((day / "record.json").read_text())
        record.update(digest=plan["digest"], overrides=plan["overrides"])
        record["game_day"]["prediction_sha256"] = plan["prediction_sha256"]
        for stored in ("objectives", "prediction", "prediction_as_written"):
            record["game_day"].pop(stored, None)
        del record["judgement"]
        (self.folder / "observed.json").write_text(json.dumps(record))
        return self.output("compare", "plan.json", "observed.json")

    def test_the_verdict_stays(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        answers, predictions = set(), set()
        for day in sorted(PLAYED.iterdir()):
            stored = json.loads((day / "record.json").read_text())["judgement"]
            scenario = yaml.safe_load((day / "scenario.yaml").read_text())
            answers.add(stored["answer"])
            for seed in range(DRAWS):
                with self.subTest(day=day.name, seed=seed):
                    compared = self.judged(day, changed(scenario, random.Random(seed)))
                    self.assertIn("ledger", compared["judgement"])
                    self.assertEqual(facts(compared["judgement"]), facts(stored))
                    predictions.add(compared["prediction"]["result"])
        self.assertEqual(answers, {"ANSWER_HOLDS", "ANSWER_FAILS", "ANSWER_UNKNOWN"})
        self.assertLessEqual({"RESULT_MET", "RESULT_MISSED"}, predictions)


if __name__ == "__main__":
    CHOKEPOINT = pathlib.Path(sys.argv.pop(1)).resolve() / "chokepoint"
    unittest.main()
