"""What was new in 0.8.0 opens and keeps its meaning: rankings, fixes against bad days, series and learned variants."""

import contextlib
import json
import unittest
from pathlib import Path

import stored_release
from fixture import lost_keys, read_json
from stored_release import clear_cells, junit_cases

RECORDS = Path("game-day/records")


class Release08(stored_release.AddedFeatures):
    releases = ["0.8"]

    def assert_facts(self, message, old, new):
        if message == "DesignTable":
            self.assertEqual(clear_cells(new), clear_cells(old))
            self.assertEqual(new["ranking"][:1], old["ranking"][:1])
        elif message == "DaysFix":
            self.assertEqual(*([(day["name"], day["after"]["status"]) for day in one["days"]] for one in (new, old)))
        else:
            self.assertEqual(new["judgement"]["answer"], old["judgement"]["answer"])
            self.assertEqual(lost_keys(old["design"], new["design"]), [])

    def test_outputs_keep_their_ids_and_facts(self):
        super().test_outputs_keep_their_ids_and_facts()  # one of its commands writes ranking.xml
        self.assertLessEqual(junit_cases("results/ranking.xml"), junit_cases("ranking.xml"))

    def test_objectives_of_days_and_readers_of_queues_keep_their_meaning(self):
        shed = "run scenarios/shed.yaml --against days/ours.yaml --fail-on system --day"
        self.call(f"{shed} strict", (1,))
        self.call(f"{shed} lenient")
        self.call(f"{shed} strict --set default_objectives.rto=30min")
        self.call("run scenarios/mended.yaml --variant mended --against days/ours.yaml --day strict --fail-on system")
        self.assertNotIn("warning", self.call("run scenarios/post.yaml").stderr)

    def test_the_library_keeps_its_days(self):
        listed = self.call("library design-review").stdout
        for name in Path("results/design-review.txt").read_text().split():
            self.assertRegex(listed, rf"name: {name}\b")

    def test_files_and_results_open(self):
        files = [*Path().glob("days/*.yaml"), *Path().glob("scenarios/*.yaml"), *Path().glob("game-day/*.yaml"),
                 *RECORDS.glob("*/*/plan.json")]
        self.call(f"check {' '.join(map(str, files))}")
        self.assert_reports({"results/ranking.json": "two-zones", "results/kinds.json": "three-keys",
                             "results/series-table.json": "stock-slow", RECORDS / "week-2": "stock-slow", RECORDS: "web-slow"})
        for record in RECORDS.glob("week-[12]/*/record.json"):
            new = json.loads(self.call(f"compare {record.parent}/plan.json {record.parent} --json", (0, 1, 3)).stdout)
            self.assertEqual(new["judgement"]["answer"], read_json(record)["judgement"]["answer"], record)

    def test_an_interrupted_series_is_resumed(self):
        controller, _ = self.open_database("game-day/controller.db")  # it has no agent, so nothing is injected
        old = read_json(RECORDS / "week-3/series.json")["days"][0]
        stored = read_json("results/series-table.json")
        line = f"gameday run stall.yaml --against weekly.yaml --seeds 3 --fail-on system --resume --json {controller} --out"
        with contextlib.chdir("game-day"):
            self.refusal(f"{line} records/week-2")  # it is finished
            new = json.loads(self.call(f"{line} records/week-3 --dry-run", (0, 2)).stdout)["days"][0]
            table = json.loads(self.call(f"{line} records/week-3", (3,)).stdout)
        self.assertEqual(lost_keys(old, new), [])
        self.assertEqual(*((day["stage"], day["game_day_id"], day["last_time"]["harm_text"]) for day in (new, old)))
        self.assertEqual(set(stored) - set(table), set())
        self.assertEqual((table["days"][0]["cells"][table["observed"]]["status"], table["days_left"]), ("STATUS_HOLDS", 1))

    def test_stored_records_still_teach_and_a_learned_variant_goes_on(self):
        """Each page made two calls to stock, except in week 2."""
        def calls(line):
            return self.result(f"run {line}")["design"]["components"]["web"]["needs"][0]["calls"]

        with contextlib.chdir("game-day"):
            self.assertEqual((calls("learned.yaml --variant calibrated"), calls("measured.yaml --variant measured")), (2, 2))
            (measurement,) = Path("records").glob("*-measure")
            learned = [self.result(f"calibrate stall.yaml {records} --seeds 3") for records in ("records/week-1", measurement)]
            for one in learned:
                self.assertIn("calls=2", json.dumps(one["learning"]["changes"]))
            again = self.result("calibrate learned.yaml records/week-1/web-slow --seeds 3 --out learned.yaml")
            self.assertIn("week-1/stock-slow", json.dumps(again["learning"]["observations"]))
            self.assertEqual(calls("learned.yaml --variant calibrated"), 2)
            self.assertIn("comment of the owner", Path("learned.yaml").read_text())


if __name__ == "__main__":
    unittest.main()
