"""The outputs of version 0.2 keep their measures and columns."""

import json
import unittest
from pathlib import Path

from fixture import ReleasedFiles, read_json

TICKETS = "0.2/scenarios/tickets.yaml"


def measures(record):
    return {(one["scope"], one["name"]) for one in record["measures"]}


class Interface(ReleasedFiles):
    def test_measures_remain(self):
        old, new = read_json("0.2/results/run/record.json"), self.result(f"run {TICKETS} --fault zone-lost")
        self.assertEqual(measures(old) - measures(new), set())

    def test_columns_and_event_keys_remain(self):
        self.call(f"run {TICKETS} --fault zone-lost --out run", (0, 1))
        Path("sweep.csv").write_text(self.call("sweep report 0.2/results/sweep-finished --csv").stdout)
        for name in ["run/series.csv", "run/intervals.csv", "sweep.csv", "run/events.jsonl"]:
            lines = [Path(folder, name).read_text().splitlines()[0] for folder in ["0.2/results", "."]]
            old, new = (set(line.split(",") if name.endswith(".csv") else json.loads(line)) for line in lines)
            self.assertLessEqual(old, new, name)


if __name__ == "__main__":
    unittest.main()
