"""Compares the program and docs/evidence.md with the recorded measurements. Starts no servers."""
import os
import re
import unittest
from pathlib import Path

from validation import figures, report
from validation.case import all_cases
from validation.prediction import predict

# docs/evidence.md gives the reasons. A miss that disappears fails the test too.
KNOWN_MISSES = {
    "broker-backlog": ["order after %"],
    "postgres-failover": ["order during %"],
    "restart-loop": ["read after %", "read after p50 ms", "recovery s"],
    "retry-deadline": ["read during %", "read during p50 ms"],
}
CASES = {name: case for name, case in all_cases().items() if case.measured()}


class Predictions(unittest.TestCase):
    def test_only_the_known_figures_miss(self):
        self.maxDiff = None
        self.assertTrue(CASES)
        misses = {name: figures.misses(predict(os.environ["CHOKEPOINT"], case), case.measured()) for name, case in CASES.items()}
        self.assertEqual({name: wrong for name, wrong in misses.items() if wrong}, KNOWN_MISSES)


class Evidence(unittest.TestCase):
    text = (Path(__file__).parents[2] / "docs/evidence.md").read_text()

    def test_each_case_has_its_measurements_and_verdicts(self):
        for name, case in CASES.items():
            with self.subTest(name):
                recorded_cells = report.table_row(case, {}, case.measured()).rstrip(" |")
                verdict = "miss" if name in KNOWN_MISSES else "right"
                rows = re.findall(re.escape(recorded_cells) + r" \| [^|]*\*\*(\w+)\*\* \|\n", self.text)
                self.assertEqual(rows, [verdict], "./dev validate --recorded --table prints the rows")

    def test_each_miss_has_a_reason(self):
        self.assertLessEqual(set(KNOWN_MISSES), set(re.findall(r"^- `([\w-]+)`:", self.text, re.MULTILINE)))

    def test_the_totals_are_right(self):
        first = [report.verdict(case.first_prediction(), case.measured()) for case in CASES.values() if case.first_prediction()]
        self.assertEqual(re.findall(r"\*\*(\d+ of \d+)\*\*", self.text)[:2],
                         [f"{first.count('right')} of {len(first)}", f"{len(CASES) - len(KNOWN_MISSES)} of {len(CASES)}"])


if __name__ == "__main__":
    unittest.main()
