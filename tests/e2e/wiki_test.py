#!/usr/bin/python3
"""Config bloat on MediaWiki. Usage: wiki_test.py BIN. Run it as the first process of a PID namespace."""

import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

BIN = sys.argv.pop(1)
WIKI = pathlib.Path(__file__).resolve().parents[2] / "lab/staging/wiki"


class Wiki(unittest.TestCase):
    def wiki(self, *words, codes=(0,)):
        done = subprocess.run([sys.executable, WIKI / "wiki.py", "--state", self.folder / "state", "--bin", BIN, *words],
                              cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        return done.stdout

    def test_nothing_outside_the_wiki_is_changed(self):
        for script in ("edge.sh", "zone.sh"):
            # Without a PATH, a script that did not refuse would fail at its first command.
            done = subprocess.run(["/bin/bash", WIKI / script, "a"], env={"PATH": "/nonexistent"},
                                  capture_output=True, check=False)
            self.assertEqual(done.returncode, 2)
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "state/gameday").mkdir(parents=True)
        self.wiki("down")
        self.assertTrue((self.folder / "state/gameday").exists())

    def test_the_search_finds_a_size_that_stops_the_wiki(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.wiki("up")
        self.addCleanup(self.wiki, "down")

        # The verdicts depend on the load of the machine.
        self.wiki("run", WIKI / "wiki.yaml", "--fault", "bloat", "--for", "5s", "--seeds", "3", "--out", "out", codes=(0, 1, 3))

        record = json.loads((self.folder / "out/record.json").read_text())
        [limit] = record["game_day"]["size_limits"]
        self.assertEqual(limit["failing_entries"], 2 * limit["tolerated_entries"])
        self.assertGreater(limit["bytes"], 1e6)  # PHP has 64 MB
        self.assertIn(("read", "down"), [(one["subject"], one["state"]) for one in record["intervals"]])
        settings = json.loads(self.wiki("on", "a", "cat", "/etc/wiki/settings.json"))
        self.assertEqual(settings, {"config": {"Sitename": "Team wiki"}})
        self.wiki("restore")  # waits until each replica passes its checks again


if __name__ == "__main__":
    unittest.main()
