"""A table keeps its finished work: after Ctrl-C, beside an output that cannot be written, and for the next command."""

import json
import os
import signal
import subprocess
import time
import unittest

from workspace import PROGRAM, Workspace


class FinishedRows(Workspace):
    def setUp(self):
        super().setUp()
        self.scenario(components={"web": {"in": ["a", "b"], "needs": "db"}, "db": {"in": "a"}})
        self.cache = self.folder / "cache"

    def start(self, count, *flags):
        days = [{"name": f"day-{number}", "phases": [{"down": "any zone", "for": f"{600 + number}s"}]} for number in range(count)]
        self.write("days.yaml", {"bad_days": "many", "days": days})
        return subprocess.Popen([PROGRAM, "compare", "shop.yaml", "--against", "days.yaml", *flags], cwd=self.folder, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                                env=os.environ | {"CHOKEPOINT_CACHE": str(self.cache)},
                                preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))

    def kept(self):
        return {file.name: file.stat().st_ino for file in self.cache.glob("*.runs")}

    def test_ctrl_c_prints_the_finished_rows_and_writes_no_file(self):
        with self.start(5000, "--json", "--junit", "t.xml") as process:
            while len(self.kept()) < 4 and process.poll() is None:
                time.sleep(.05)
            process.send_signal(signal.SIGINT)
            out, err = process.communicate()
        self.assertEqual(process.returncode, 130, err)
        table = json.loads(out)
        self.assertEqual(table["days"][0]["cells"][0]["status_text"], "FAILS")
        self.assertEqual(len(table["days"]) + table["days_left"], 5000)
        self.assertIn("Unfinished", table["headline"])
        self.assertFalse((self.folder / "t.xml").exists())

    def test_a_full_disk_loses_neither_the_table_nor_the_other_file(self):
        with self.start(2, "--markdown", "/dev/full", "--junit", "t.xml") as process:
            out, err = process.communicate()
        self.assertNotIn(process.returncode, (0, 1))
        self.assertIn("/dev/full", err)
        self.assertRegex(out, "day-1: a +FAILS")
        self.assertIn("day-1", (self.folder / "t.xml").read_text(encoding="utf-8"))

    def test_a_repeated_table_comes_from_the_cache(self):
        with self.start(3, "--json") as process:
            first = process.communicate()[0]
        kept = self.kept()
        self.assertEqual(len(kept), 4, "one for each day, and the run without faults")
        with self.start(3, "--json") as process:
            self.assertEqual(process.communicate()[0], first)
        self.assertEqual(self.kept(), kept)


if __name__ == "__main__":
    unittest.main()
