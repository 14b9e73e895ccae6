"""What was new in 0.9.0 opens and keeps its meaning: accounts, stale copies, priorities, invariants and hypotheses."""

import json
import os
import subprocess
import sys
import unittest
from pathlib import Path

import stored_release
from fixture import BIN, ROOT, read_json

RECORDS = Path("game-day/records")


class Release09(stored_release.AddedFeatures):
    releases = ["0.9"]

    def test_outputs_keep_their_ids_and_facts(self):
        """Since 0.10, only the documented keys are promised, and the manual's own test checks these."""
        facts = {"DesignTable": lambda one: (one["ranking"], one["is_yearly"], stored_release.clear_cells(one)),
                 "RunRecord": lambda one: one["judgement"]["answer"],
                 "Comparison": lambda one: (one["judgement"]["answer"], one["judgement"]["ledger"]["duplicated_writes"]),
                 "Story": lambda one: [design["variant"] for design in one["designs"]],
                 "Calibration": lambda one: [(seen["id"], seen["was_predicted"]) for seen in one["learning"]["observations"]]}
        for entry in Path("outputs.txt").read_text().splitlines()[1:]:
            name, message, codes, line = (part.strip() for part in entry.split("|"))
            with self.subTest(line):
                new = json.loads(self.call(line, tuple(map(int, codes.split()))).stdout)
                self.assertEqual(facts[message](new), facts[message](read_json(f"results/{name}")))

    def test_files_keep_their_fields(self):
        """This archive has no list of fields, so its files must still be read as they were."""
        for name, variant, part in [("careful", "till.yaml --variant careful", "components"),
                                    ("scaled", "floor.yaml --variant scaled", "teams"),
                                    ("scaled", "floor.yaml --variant scaled", "capabilities"),
                                    ("check", "floor.yaml --variant strict-check", "components")]:
            old, new = read_json(f"results/run-{name}.json"), self.result(f"run scenarios/{variant}")
            self.assertEqual(stored_release.lost_keys(old["design"][part], new["design"][part]), [])

    def test_the_new_fields_keep_their_effect(self):
        """The limits leave room for better predictions."""
        def ledger(line):
            found = self.result(f"run scenarios/{line}")["judgement"]["ledger"]
            return {one["capability"]: one["lost_s"] for one in found["capabilities"]} | {"writes": found["lost_writes_s"]}

        self.assertAlmostEqual(ledger("till.yaml")["writes"], 602, delta=35)
        careful = ledger("till.yaml --variant careful")
        self.assertEqual(careful["writes"], 0)
        self.assertAlmostEqual(careful["pay"], 1484, delta=100)
        surge = ledger("floor.yaml")
        self.assertLess(surge["cancel"], 20)
        self.assertGreater(ledger("floor.yaml --variant in-order")["cancel"], 60)
        self.assertLess(ledger("floor.yaml --variant scaled")["order"], surge["order"])

    def test_a_one_time_action_is_not_called_reverted(self):
        controller, _ = self.open_database("game-day/controller.db")
        for day, is_one_time in [("cache-flushed", True), ("store-down", False)]:
            folder = RECORDS / "week-1" / day
            for source in [folder, f"{read_json(folder / 'record.json')['game_day']['id']} {controller}"]:
                shown = self.call(f"gameday show {source}", (0, 1, 3)).stdout
                self.assertEqual("cannot be undone" in shown, is_one_time, shown)
                self.assertEqual("verified each revert" in shown, not is_one_time, shown)

    def test_data_frames_keep_their_columns(self):
        """frames.py prints each statement about the Python package that is no longer true."""
        environment = os.environ | {"PYTHONPATH": str(ROOT / "notebooks"), "CHOKEPOINT": str(BIN / "chokepoint")}
        self.assertEqual(subprocess.check_output([sys.executable, "-B", "frames.py"], env=environment, text=True), "")

    def test_files_and_results_open(self):
        files = [*Path().glob("*/*.yaml"), *RECORDS.rglob("plan.json")]
        self.call(f"check {' '.join(map(str, files))}")
        self.assert_reports({"results/account.json": "all web servers crash", "results/run-stale": "The eastern site loses power",
                             "results/compare-runs.json": "mail-crash", "results/week-2.json": "the store is down",
                             "results/story.json": "till", "results/hypothesis.json": "Calibration of depot",
                             RECORDS / "week-2": "close-store", RECORDS / "twice": "status 500"})

    def test_game_days_keep_their_verdicts(self):
        for record in RECORDS.rglob("record.json"):
            new = json.loads(self.call(f"compare {record.parent}/plan.json {record.parent} --json", (0, 1, 3)).stdout)
            self.assertEqual(new["judgement"]["answer"], read_json(record)["judgement"]["answer"], record)


if __name__ == "__main__":
    unittest.main()
