"""The limits in docs/commands.md agree with the source code and with the program."""

import re
import unittest
from pathlib import Path

from workspace import Workspace

ROOT = Path(__file__).resolve().parents[2]
PAGE = " ".join((ROOT / "docs/commands.md").read_text(encoding="utf-8").partition("## Limits of size")[2].split())
CONSTANT = re.compile(r"constexpr \S+ (k\w+) = (?:std::size_t\{)?([\d']+)\}?(?: << (\d+)U?)?;")
UNITS = {"MiB": 2**20, "GB": 10**9, "days": 86400}

# For each source file: its constants, and the words of the page that follow their values.
STATED = {
    "scenarios/model/work_limits.h": {
        "kMaxComponentsOfAllVariants": "components over all variants", "kMaxRacks": "racks, and",
        "kMaxHotRacks": "racks that one fault", "kMaxReplicas": "replicas,", "kMaxQuorumReplicas": "in one quorum",
        "kMaxSingleReplicas": "in a component with", "kMaxReplicaUpdates": "replica updates",
        "kMaxNeedDepth": "components in a chain", "kMaxFlowComponents": "pairs", "kMaxActors": "faults, teams",
        "kMaxCallsPerRequest": "calls per request", "kMaxCallsPerSecond": "calls per second",
        "kMaxInstantCalls": "consecutive calls", "kMaxFaultRepeats": "repeats", "kMaxFaultEffects": "effects",
        "kMaxTimerEvents": "periodic events", "kMaxRunYears": "years", "kMaxSampleValues": "samples",
        "kMaxMemoryBytes": "GB of memory", "kMaxStallSeconds": "seconds without progress",
        "kMaxChangesAtOnce": "changes", "kMaxPairedFailures": "possible failures", "kMaxSearchSets": "sets",
        "kMaxSearchSteps": "steps", "kMaxYearFaults": "recurring faults", "kMaxYearRuns": "runs of single faults"},
    "scenarios/loader/document.h": {"kMaxBytes": "MiB, and"},
    "scenarios/loader/load_sweep.h": {"kMostPoints": "points", "kMostRuns": "runs."},
    "gameday/calibrate/calibrate.h": {"kMostParameters": "parameters"},
    "controller/run/handed_in.h": {"kMostInjections": "injections", "kMostProbes": "probes", "kLongestGameDay": "days"},
    "import/read_yaml.cpp": {"kMostBytes": "MiB each"},
    "import/terraform/evaluation.h": {"kMostInstances": "instances"},
    "import/repository/tool.h": {"kMaxToolSeconds": "seconds for each run"},
}
FIELDS = re.findall(r"`([\w.]+)` is at most (\w+(?:,\d+)*)", PAGE)


def constants(path):
    return {name: int(value.replace("'", "")) << int(shift or 0)
            for name, value, shift in CONSTANT.findall((ROOT / path).read_text(encoding="utf-8"))}


def stated_before(words):
    unit = UNITS.get(re.match(r"\w+", words)[0], 1)
    return [int(number.replace(",", "")) * unit for number in re.findall(rf"(\d[\d,]*) {re.escape(words)}", PAGE)]


class Page(Workspace):
    def test_each_stated_limit_is_that_of_the_code(self):
        for path, limits in STATED.items():
            for name, words in limits.items():
                self.assertEqual(stated_before(words), [constants(path)[name]], name)
        self.assertEqual(len(re.findall(r"\d[\d,]*", PAGE)), sum(map(len, STATED.values())) + len(FIELDS))

    def test_each_limit_on_work_is_stated(self):
        header = "scenarios/model/work_limits.h"
        self.assertEqual(set(re.findall(r"\bkMax\w+", (ROOT / header).read_text(encoding="utf-8"))), set(STATED[header]))

    def test_the_limits_of_fields_are_those_of_the_program(self):
        self.assertTrue(FIELDS)
        for field, limit in FIELDS:
            self.assertRegex(self.chokepoint("explain", field).stdout, rf"(at most|to) {limit.replace(',', '')}\b")


if __name__ == "__main__":
    unittest.main()
