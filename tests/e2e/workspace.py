"""A base class for tests that run the program in $CHOKEPOINT in a temporary folder."""

import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

PROGRAM = os.environ["CHOKEPOINT"]
SHOP = {
    "scenario": "shop",
    "places": ["a", "b"],
    "components": {"web": {"needs": "db"}, "db": {}},
    "capabilities": {"buy": "web"},
    "users": {"people": {"rate": "1/s", "uses": "buy"}},
    "faults": {"lost": {"at": "5min", "for": "5min", "down": "db"}},
}


class Workspace(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, content):
        (self.folder / name).write_text(json.dumps(content, indent=1), encoding="utf-8")

    def scenario(self, **sections):
        self.write("shop.yaml", SHOP | sections)

    def chokepoint(self, *words):
        return subprocess.run([PROGRAM, *words], cwd=self.folder, capture_output=True, text=True, check=False)
