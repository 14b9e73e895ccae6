"""Writes one ctest for each test of a GoogleTest program.

Unlike CMake's gtest_discover_tests, it knows the file of each test, so that the tests of one program can differ in
their properties. tools/cmake/ChokepointTest.cmake calls it, and explains the rules.
"""

import argparse
import json
import re
import subprocess
import sys
import tempfile
from fnmatch import fnmatchcase
from functools import cache
from itertools import takewhile
from pathlib import Path
from typing import Iterator, NamedTuple

TIMER = Path(__file__).resolve().with_name("timed.sh")


class Test(NamedTuple):
    name: str
    file: Path  # relative to the checkout
    line: int

    def matches(self, pattern: str) -> bool:
        return fnmatchcase(self.name, pattern) or fnmatchcase("/".join(self.file.parts[2:]), pattern)


class Rule(NamedTuple):
    pattern: str
    properties: str  # as for set_tests_properties


def list_tests(program: Path, checkout: Path) -> list[Test]:
    with tempfile.NamedTemporaryFile(suffix=".json") as listing:
        subprocess.run([str(program), "--gtest_list_tests", f"--gtest_output=json:{listing.name}"],
                       stdout=subprocess.DEVNULL, check=True)
        suites = json.loads(listing.read().decode(errors="replace"))["testsuites"]

    def in_checkout(file: str) -> Path:
        # A compiler may name a file by its absolute path, or relative to the build folder or the checkout.
        return Path(re.sub(r"^(\.\.?/)+", "", file.removeprefix(f"{checkout}/")))

    return [Test(f"{suite['name']}.{test['name']}", in_checkout(test["file"]), test["line"])
            for suite in suites for test in suite["testsuite"]]


@cache
def lines_of(file: Path) -> list[str]:
    return file.read_text(encoding="utf-8").splitlines()


@cache
def can_skip(file: Path) -> bool:
    return any(re.search("GTEST_SKIP|MountingTest|geteuid", line) for line in lines_of(file))


def asks_for_user(test: Test, checkout: Path) -> bool:
    body = takewhile(lambda line: line != "}", lines_of(checkout / test.file)[test.line - 1:])
    return any("geteuid" in line for line in body)


def ctest_lines(test: Test, program: Path, checkout: Path, rules: list[Rule], further: str) -> Iterator[str]:
    properties = [f"LABELS {test.file.parent}", r"SKIP_REGULAR_EXPRESSION [=[\[  SKIPPED \]]=]",
                  *(rule.properties for rule in rules if test.matches(rule.pattern))]
    if can_skip(checkout / test.file):
        properties.append("LABELS root" if asks_for_user(test, checkout) else "LABELS may-skip")
    versions = {test.name: ""}
    if "further" in " ".join(properties).split():
        versions[f"{test.name}.Further"] = f" {further}"
    for name, more in versions.items():
        yield f"add_test([=[{name}]=] [=[{TIMER}]=] [=[{name}]=] [=[{program}]=] [=[--gtest_filter={test.name}]=])\n"
        yield f"set_tests_properties([=[{name}]=] PROPERTIES {' '.join(properties)}{more})\n"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checkout", type=Path)
    parser.add_argument("program", type=Path)
    parser.add_argument("rules", type=Path, help="each line has a pattern, and the properties of the tests that it matches")
    parser.add_argument("output", type=Path)
    parser.add_argument("--further", default="", help="the properties that a test NAME.Further adds")
    options = parser.parse_args()
    rules = [Rule(*line.split(" ", 1)) for line in options.rules.read_text(encoding="utf-8").splitlines()]
    tests = list_tests(options.program, options.checkout)
    for rule in rules:
        if not any(test.matches(rule.pattern) for test in tests):
            sys.exit(f"'{rule.pattern}' matches no test or file in {options.program.name}; fix the pattern in CMakeLists.txt")
    lines = [line for test in tests for line in ctest_lines(test, options.program, options.checkout, rules, options.further)]
    options.output.write_text("".join(lines), encoding="utf-8")


if __name__ == "__main__":
    main()
