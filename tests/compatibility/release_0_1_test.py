"""What 0.1.0 stored opens, or is refused with a next step. upgrade_test.py has its conversion."""

import unittest
from pathlib import Path

from fixture import ReleasedFiles, lost_keys, read_json


class Release01(ReleasedFiles):
    releases = ["0.1"]

    def test_a_game_day_keeps_its_injections(self):
        controller, _ = self.start_controller("0.1/database")
        shown = self.result(f"gameday show slow-zone-1 {controller}")
        self.assertEqual(lost_keys(read_json("0.1/played.json"), shown["record"], measures=False), [])
        self.assertEqual({one["state"] for part in ("plan", "record") for one in shown[part]["injections"]}, {"STATE_SLOW"})

    def test_converted_results_keep_their_keys(self):
        for name in ["run/record.json", "search.json", "sweep.json", "comparison.json", "plan.json"]:
            self.call(f"upgrade 0.1/{name} --out {Path(name).name}")
            self.assertEqual(lost_keys(read_json(f"0.1/{name}"), read_json(Path(name).name), measures=False), [], name)

    def test_a_plan_is_refused_by_its_version(self):
        self.assertIn("made by Chokepoint 0.1", self.refusal("check 0.1/plan.json"))
        self.assertIn("made by Chokepoint 0.1", self.refusal("gameday start 0.1/plan.json"))

    def test_a_search_is_refused_as_a_baseline(self):
        self.assertIn("store it again", self.refusal("search starter --max-failures 1 --baseline 0.1/search.json"))

    def test_a_new_run_in_its_folder_leaves_the_picture_alone(self):
        old = Path("0.1/run/timeline.svg").read_text()
        self.call("run starter --seed 7 --out 0.1/run")
        self.assertEqual(read_json("0.1/run/record.json")["seed"], "7")
        self.assertEqual(Path("0.1/run/timeline.svg").read_text(), old)


if __name__ == "__main__":
    unittest.main()
