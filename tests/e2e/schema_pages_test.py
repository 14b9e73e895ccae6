"""json.md and flaws.md are what docs/schema_pages.py prints."""

import pathlib
import subprocess
import sys
import unittest

DOCS = pathlib.Path(__file__).resolve().parents[2] / "docs"
PAGES = DOCS / "reference"


def output_of(*command):
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


class SchemaPages(unittest.TestCase):
    def test_the_pages_are_current(self):
        for name in ("json", "flaws"):
            is_current = output_of(sys.executable, DOCS / "schema_pages.py", name) == (PAGES / f"{name}.md").read_text()
            self.assertTrue(is_current, f"run docs/schema_pages.py {name} > docs/reference/{name}.md")


if __name__ == "__main__":
    unittest.main()
