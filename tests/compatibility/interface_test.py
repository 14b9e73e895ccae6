"""The outputs of version 0.2 keep their keys, measures and columns."""

import json
import unittest
from pathlib import Path

from fixture import REMOVED, ReleasedFiles, read_json

TICKETS = "0.2/scenarios/tickets.yaml"


def keys(value, path=""):
    if isinstance(value, list):
        return set().union(*(keys(item, path) for item in value))
    if not isinstance(value, dict):
        return set()
    found = {f"{path}.{key}" for key in value}
    if path == ".measures":
        found.add(f"measure {value['scope']} {value['name']}")
    return found.union(*(keys(item, f"{path}.{key}") for key, item in value.items()))


class Interface(ReleasedFiles):
    def test_json_keys_and_measures_remain(self):
        for stored, line in {
            "results/check.json": f"check {TICKETS}",
            "results/search.json": f"search {TICKETS}",
            "results/year.json": f"year {TICKETS}",
            "results/run/record.json": f"run {TICKETS} --fault zone-lost",
            "results/sweep.json": "sweep report 0.2/results/sweep-finished",
            "game-day/plan.json": "gameday plan 0.2/game-day/scenario.yaml --deployment 0.2/game-day/deployment.yaml",
        }.items():
            with self.subTest(line):
                old, new = read_json(f"0.2/{stored}"), self.result(line)
                self.assertIs(type(new), type(old))
                self.assertEqual([key for key in keys(old) - keys(new) if not REMOVED.search(key)], [])

    def test_columns_and_event_keys_remain(self):
        self.call(f"run {TICKETS} --fault zone-lost --out run", (0, 1))
        Path("sweep.csv").write_text(self.call("sweep report 0.2/results/sweep-finished --csv").stdout)
        for name in ["run/series.csv", "run/intervals.csv", "sweep.csv", "run/events.jsonl"]:
            lines = [Path(folder, name).read_text().splitlines()[0] for folder in ["0.2/results", "."]]
            old, new = (set(line.split(",") if name.endswith(".csv") else json.loads(line)) for line in lines)
            self.assertLessEqual(old, new, name)


if __name__ == "__main__":
    unittest.main()
