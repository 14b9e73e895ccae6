"""Compares the program, lab/validation/results.csv and evidence.md with the recorded measurements. Starts no servers."""
import csv
import io
import os
import re
import unittest
from pathlib import Path

from further import usual_or_further
from validation import chance, figures, report
from validation.case import all_cases
from validation.measurement import Result
from validation.prediction import predict

# lab/validation/misses.csv gives the reasons. A miss that disappears fails the test too.
KNOWN_MISSES = {
    "backup-too-small": ["read during %"],
    "busy-round-robin": ["read before p95 ms"],
    "cluster-failover": ["order during %"],
    "frozen-cache-node": ["read during p50 ms", "read during p95 ms"],
    "haproxy-limit-control": ["read during %"],
    "nats-frozen-subscriber": ["read during %"],
    "nginx-lock-slow-origin": ["read during %", "read after %"],
    "pgpool-loses-standby": ["read during %"],
    "pinned-after-crash": ["read during %"],
    "pooler-login-retry": ["buy after %", "recovery s"],
    "reconnect-backoff": ["read after %"],
    "restart-loop": ["read after %", "recovery s"],
    "retry-deadline": ["read during p50 ms"],
    "shared-core": ["browse before p95 ms", "export before p95 ms"],
    "squid-stale-runs-out": ["read during %"],
    "varnish-grace-partial-errors": ["read during %", "read during p95 ms"],
    "varnish-max-connections": ["read during p95 ms"],
}
LAST_BLIND_ROUND = [
    "apache-lock-slow-origin", "haproxy-cache-errors-retried", "nginx-lock-slow-origin", "nginx-stale-on-timeout",
    "squid-stale-runs-out", "varnish-grace-surge"]
CASES = {name: case for name, case in all_cases().items() if case.measured()}
ROOT = Path(__file__).parents[2]
STORED = list(csv.DictReader(io.StringIO((ROOT / "lab/validation/results.csv").read_text())))
UPDATE = "run ./dev validate --recorded --csv > lab/validation/results.csv"


class Predictions(unittest.TestCase):
    cases = dict(list(CASES.items())[::usual_or_further(4, 1)]) | {"restart-loop": CASES["restart-loop"]}

    def test_only_the_known_figures_miss(self):
        self.assertLessEqual(set(KNOWN_MISSES), set(CASES))
        for name, case in self.cases.items():
            with self.subTest(name):
                misses = figures.misses(predict(os.environ["CHOKEPOINT"], case), case.measured())
                self.assertEqual(misses, KNOWN_MISSES.get(name, []))

    def test_lost_writes_agree_within_a_quarter(self):
        cases = [case for case in CASES.values() if figures.LOST_WRITES in case.measured()]
        self.assertTrue(cases)
        for case in cases:
            predicted = predict(os.environ["CHOKEPOINT"], case)[figures.LOST_WRITES]
            for real in case.measured()[figures.LOST_WRITES]:
                self.assertAlmostEqual(predicted, real, delta=real / 4, msg=case.name)

    def test_relapses_are_about_as_frequent_as_on_real_servers(self):
        found = {name: chance.relapses(os.environ["CHOKEPOINT"], case, case.measured()) for name, case in self.cases.items()}
        self.assertTrue(0 < found["restart-loop"].simulated < len(chance.SEEDS), found["restart-loop"])
        self.assertEqual({name: str(odds) for name, odds in found.items() if odds and odds.p_value() < 0.05}, {})


class Evidence(unittest.TestCase):
    text = (ROOT / "docs/evidence.md").read_text().split("\n## Real servers\n")[1].split("\n## ")[0]

    def test_each_measurement_has_its_proof(self):
        self.assertEqual([name for name, case in CASES.items() if not case.proof()], [])

    def test_each_case_has_its_measurements_and_verdicts(self):
        self.assertEqual([row["experiment"] for row in STORED], list(CASES), UPDATE)
        for row, (name, case) in zip(STORED, CASES.items()):
            with self.subTest(name):
                expected = report.csv_row(case, {}, Result(case.measured(), case.proof()), None)
                del expected["relapses"]  # needs the simulator
                expected["today_verdict"] = "miss" if name in KNOWN_MISSES else "right"
                expected["today_missed_figures"] = "; ".join(KNOWN_MISSES.get(name, []))
                self.assertEqual({column: row[column] for column in expected}, expected, UPDATE)

    def test_both_formats_show_the_same_figures(self):
        case = CASES["backup-too-small"]
        predicted, results = {case: case.first_prediction()}, {case: Result(case.measured(), case.proof())}
        (row,) = csv.DictReader(io.StringIO(report.csv_text(predicted, results, {case: None})))
        self.assertEqual([row[f"today_{column}"] for column in ("during_percent", "after_percent", "recovery_s", "verdict")],
                         ["31", "94", "3", "miss"])
        self.assertEqual(row["about"], case.about())
        self.assertIn("| 31 / 94, 3 s: **miss** |\n", report.tables(predicted, results))

    def test_each_miss_has_a_reason(self):
        rows = csv.DictReader(io.StringIO((ROOT / "lab/validation/misses.csv").read_text()))
        self.assertEqual({row["experiment"] for row in rows if row["reason"]}, set(KNOWN_MISSES))

    def test_the_totals_are_right(self):
        first = [report.verdict(CASES[name].first_prediction(), CASES[name].measured()) for name in LAST_BLIND_ROUND]
        self.assertEqual(re.findall(r"\*\*(\d+ of \d+)\*\*", self.text),
                         [f"{first.count('right')} of {len(first)}", f"{len(CASES) - len(KNOWN_MISSES)} of {len(CASES)}"])


if __name__ == "__main__":
    unittest.main()
