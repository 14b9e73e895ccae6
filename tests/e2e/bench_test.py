#!/usr/bin/python3
"""The scenarios that `./dev bench` measures load. Usage: bench_test.py CHOKEPOINT"""

import pathlib
import subprocess
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "lab/bench"))
import run  # noqa: E402

CHOKEPOINT = sys.argv.pop()


class Bench(unittest.TestCase):
    def test_scenarios(self):
        company = subprocess.check_output([sys.executable, run.ROOT / "lab/bench/systems.py", "1000"], text=True)
        for text in (run.SHOP, company, run.big_platform(10000)):
            checked = subprocess.run([CHOKEPOINT, "check", "-"], input=text, capture_output=True, text=True, check=False)
            self.assertEqual(checked.returncode, 0, checked.stderr)


if __name__ == "__main__":
    unittest.main()
