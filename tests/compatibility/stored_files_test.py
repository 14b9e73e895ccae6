"""Files of earlier releases open, and files of later formats are refused."""

import json
import unittest
from pathlib import Path

from fixture import ReleasedFiles, read_json

TICKETS = "0.2/scenarios/tickets.yaml"
PLAN = "gameday plan 0.2/game-day/scenario.yaml --deployment 0.2/game-day/deployment.yaml"
NEWER = "format version 99, which is newer"


def prepend(path, text):
    Path(path).write_text(text + Path(path).read_text())


class StoredFiles(ReleasedFiles):
    def test_scenarios_and_sweeps_load(self):
        self.call("check 0.2/import/draft.yaml " + " ".join(map(str, Path("0.2/scenarios").iterdir())))
        self.call("check 0.2-gamedays/config/tickets.yaml --deployment 0.2-gamedays/config/staging.yaml")
        self.call("sweep plan 0.2/sweep.yaml")

    def test_results_open(self):
        for name in ["run", "search.json", "year.json", "compare.json", "sweep.json", "sweep-finished", "sweep-half"]:
            self.call(f"report 0.2/results/{name} --out {name}.html")
            self.assertRegex(Path(f"{name}.html").read_text(), "<title>[^<]*(tickets|zones)")
        self.assertEqual(self.result("sweep report 0.2/results/sweep-half")["runs_done"], "8")
        self.assertTrue(self.result("compare 0.2-gamedays/plan.json 0.2-gamedays/record")["is_inside"])

    def test_a_draft_keeps_its_edits(self):
        self.call("import 0.2/import/source-later.txt --out 0.2/import/draft.yaml")
        for kept in ["35/s", "counted in March", "postgres-lost", "mailer"]:
            self.assertIn(kept, Path("0.2/import/draft.yaml").read_text())

    def test_the_format_version_changes_no_digest(self):
        stored = read_json("0.2/results/run/record.json")
        line = f"run {TICKETS} " + " ".join(f"--set {change}" for change in stored["overrides"])
        self.assertEqual(self.result(line)["digest"], stored["digest"])
        prepend(TICKETS, "format_version: 2\n")
        self.assertEqual(self.result(line)["digest"], stored["digest"])

    def test_results_have_a_version_and_a_newer_one_is_refused(self):
        for line in [f"run {TICKETS}", f"search {TICKETS} --max-failures 1", f"year {TICKETS} --seeds 1", PLAN,
                     "sweep report 0.2/results/sweep-half", "compare 0.2-gamedays/plan.json 0.2-gamedays/record"]:
            with self.subTest(line):
                result = self.result(line)
                message = result[0] if isinstance(result, list) else result
                self.assertEqual(message["format_version"], 2)
                message["format_version"] = 99
                Path("newer.json").write_text(json.dumps(result))
                for reader in ["report newer.json", "compare newer.json 0.2-gamedays/record", "upgrade newer.json -o x"]:
                    self.assertIn(NEWER, self.refusal(reader))

    def test_sweep_folders_have_a_version_and_a_newer_one_is_refused(self):
        self.call("sweep run 0.2/sweep.yaml --out runs")
        shard = Path("runs/shard-000000.pb")
        self.assertTrue(shard.read_bytes().endswith(b"\xc0\x3e\x02"))  # field 1000
        shard.write_bytes(shard.read_bytes()[:-1] + bytes([99]))
        self.assertIn(f"{shard} has {NEWER}", self.refusal("sweep report runs"))
        self.assertEqual(read_json("runs/sweep.json")["format_version"], 2)
        Path("runs/sweep.json").write_text('{"format_version": 99}')
        self.assertIn(f"sweep.json has {NEWER}", self.refusal("sweep run 0.2/sweep.yaml --out runs"))

    def test_newer_yaml_gets_one_error(self):
        for program, line in [
            ("chokepoint", "sweep plan 0.2/sweep.yaml"), ("chokepoint", f"run {TICKETS}"), ("chokepoint", PLAN),
            ("chokepoint", "import 0.2/import/source-later.txt --out 0.2/import/draft.yaml"),
            ("chokepoint-agent", "status --config 0.2-gamedays/config/agent-a.yaml"),
            ("chokepoint-controller", "audit --config 0.2-gamedays/config/controller.yaml"),
        ]:
            with self.subTest(line):
                prepend(line.split()[-1], "format_version: 99\nfuture: true\n")
                error = self.refusal(line, program)
                self.assertIn(NEWER, error)
                self.assertNotIn("future", error)

    def test_a_version_must_be_a_number(self):
        for value in ["two", "1", "-2", "2.5", "[2]", "", "9" * 30]:
            Path("bad.yaml").write_text(f"format_version: {value}\n" + Path(TICKETS).read_text())
            self.assertIn("bad.yaml:1:1: error: format_version", self.refusal("check bad.yaml"))


if __name__ == "__main__":
    unittest.main()
