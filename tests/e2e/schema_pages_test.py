"""json.md and flaws.md are what docs/schema_pages.py prints, and the program prints the keys that they list.

Usage: schema_pages_test.py PROGRAM
"""

import json
import pathlib
import re
import subprocess
import sys
import unittest

DOCS = pathlib.Path(__file__).resolve().parents[2] / "docs"
PAGES = DOCS / "reference"
PROGRAM = sys.argv.pop(1)
EXAMPLES = {
    "search": "search first",
    "run": "run first --fault payment-down",
    "run --seeds": "run first --fault payment-down --seeds 2",
    "run --outage": "run first --outage fastly-2021",
    "compare": "compare first --fault payment-down",
    "compare --story": "compare first --story",
    "year": "year first --variant base",
    "concentration": "concentration first",
    "outages": "outages",
    "check": "check first",
}


def output_of(*command):
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


class SchemaPages(unittest.TestCase):
    def test_the_pages_are_current(self):
        for name in ("json", "flaws"):
            is_current = output_of(sys.executable, DOCS / "schema_pages.py", name) == (PAGES / f"{name}.md").read_text()
            self.assertTrue(is_current, f"run docs/schema_pages.py {name} > docs/reference/{name}.md")

    def test_each_command_prints_the_type_that_the_page_names(self):
        page = (PAGES / "json.md").read_text()
        for command, example in EXAMPLES.items():
            with self.subTest(command):
                is_list, name = re.search(rf"^\| `{command}` \| (list of )?\[(\w+)\]", page, re.M).groups()
                section = page.partition(f"\n## {name}\n")[2].partition("\n## ")[0]
                keys = re.findall(r"^\| `(\w+)` \| (.*?) \|", section, re.M)
                always = {key for key, kind in keys if kind.startswith("list") or kind in ("text", "number", "boolean")}
                printed = json.loads(output_of(PROGRAM, *example.split(), "--json"))
                self.assertEqual(isinstance(printed, list), bool(is_list))
                self.assertTrue(always)
                self.assertLessEqual(always, set(printed[0] if is_list else printed))


if __name__ == "__main__":
    unittest.main()
