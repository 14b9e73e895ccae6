"""docs/limits.md agrees with the source code and with the program."""

import re
import unittest
from pathlib import Path

from workspace import Workspace

ROOT = Path(__file__).resolve().parents[2]
PAGE = (ROOT / "docs/limits.md").read_text(encoding="utf-8").replace(",", "")
STATED = {name: int(value) for value, name in re.findall(r"\| (\d+) \| `(k\w+)` \|", PAGE)}
CONSTANT = re.compile(r"constexpr \S+ (k\w+) = (?:std::size_t\{)?([\d']+)\}?(?: << (\d+)U?)?;")


def constants(*patterns):
    return [(name, int(value.replace("'", "")) << int(shift or 0))
            for pattern in patterns for path in ROOT.glob(pattern)
            for name, value, shift in CONSTANT.findall(path.read_text(encoding="utf-8"))]


class Page(Workspace):
    def test_each_stated_limit_is_that_of_the_code(self):
        found = constants("scenarios/*/*.h", "import/*.cpp", "import/cloud/*.cpp", "import/repository/*.*",
                          "import/control/*.cpp", "import/hcl/*.*", "import/terraform/*.*", "import/manifests/local_files.cpp",
                          "import/passes/entries.cpp", "cli/commands/*.*",
                          "gameday/*/*.h", "controller/run/*.h", "scenarios/yaml/*.cpp", "import/build_json.h")
        self.assertEqual(len(STATED), PAGE.count("| `k"))
        for name, value in STATED.items():
            self.assertEqual([number for constant, number in found if constant == name], [value], name)

    def test_each_limit_on_work_is_stated(self):
        header = (ROOT / "scenarios/model/work_limits.h").read_text(encoding="utf-8")
        self.assertEqual(set(re.findall(r"\bkMax\w+", header)) - set(STATED), set())

    def test_the_limits_of_fields_are_those_of_the_program(self):
        fields = re.findall(r"^\| `([\w.]+)` \| (\w+) \|$", PAGE, re.MULTILINE)
        self.assertTrue(fields)
        for field, limit in fields:
            self.assertRegex(self.chokepoint("explain", field).stdout, rf"(at most|to) {limit}\b")


if __name__ == "__main__":
    unittest.main()
