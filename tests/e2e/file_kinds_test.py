#!/usr/bin/python3
"""`check`, `explain` and `schema` know every kind of file. Usage: file_kinds_test.py BIN_FOLDER"""

import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

import jsonschema
import yaml

BIN = pathlib.Path(sys.argv[1]).resolve()
ROOT = pathlib.Path(__file__).resolve().parents[2]
FILES = {
    "deployment": "deployment: staging\nprobes: {buy: {}}\nguards: {never_down: [buy]}\n",
    "agent": "agent: a\nlease: 20s\nservices: {web: {port: 80}}\ncontroller: {address: '127.0.0.1:7443'}\n",
    "controller": "controller: staging\nprobes: {buy: {http: 'http://127.0.0.1/'}}\n",
    "sweep": f"sweep: s\nscenario: {ROOT}/scenarios/library/examples/first.yaml\nruns: 1\n",
    "primitive_fault": "duration: 1s\nprocess_pause: {process: web}\n",
    "baseline": "baseline: pay\ndays: [{day: lost, deployment: staging, faults: ['down: a, for 35 s'], verdict: fails}]\n",
}


class FileKinds(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def command(self, *words, code=0, text=None):
        if text is not None:
            (self.folder / "file.yaml").write_text(text)
        done = subprocess.run([BIN / "chokepoint", *words], cwd=self.folder, capture_output=True, text=True,
                              check=False, timeout=100)
        self.assertEqual(done.returncode, code, f"{words}\n{done.stdout}{done.stderr}")
        return done.stdout + done.stderr

    def lines_with_errors(self, text):
        said = self.command("check", "file.yaml", text=text, code=2)
        return [int(line) for line in re.findall(r"^file\.yaml:(\d+):\d+: error", said, re.M)]

    def test_valid_files_pass_check_and_their_json_schema(self):
        for kind, text in FILES.items():
            with self.subTest(kind):
                self.assertRegex(self.command("check", "file.yaml", text=text), f"ok .*{kind.replace('_', ' ')}")
                schema = json.loads(self.command("schema", kind))
                jsonschema.validate(yaml.safe_load(text), schema)
                with self.assertRaises(jsonschema.ValidationError):
                    jsonschema.validate(yaml.safe_load(text + "other: 1\n"), schema)

    def test_the_shipped_files_pass(self):
        self.command("check", *(ROOT / "scenarios/deployments").rglob("*.yaml"), *(ROOT / "scenarios/sweeps").glob("*.yaml"))

    def test_reports_all_errors_with_their_lines(self):
        self.assertEqual(self.lines_with_errors(
            "deployment: staging\nprobes: {buy: {every: soon}}\nguards: {never_down: [sell]}\nplace: {}\n"), [2, 3, 4])
        self.assertEqual(self.lines_with_errors(
            "agent: a\nstate: relative\nservices:\n  web: {port: 0}\n  db: {port: 1, container: absent}\n"
            "interfaces: {up: {interface: eth0, peers: [10.0.0.0/99]}}\n"), [2, 4, 5, 6])
        self.assertEqual(self.lines_with_errors("controller: c\nlisten: '0.0.0.0:7443'\nblast_radius: 0\n"), [2, 3])
        self.assertEqual(len(json.loads(self.command("check", "--json", "file.yaml", code=2))["mistakes"]), 2)

    def test_a_misspelt_first_key_keeps_the_kind(self):
        for kind in ("agent", "deployment"):
            said = self.command("check", "file.yaml", text=FILES[kind].replace(kind, kind[:-1], 1), code=2)
            self.assertIn(f"did you mean '{kind}'", said)
        said = self.command("check", "file.yaml", text="scenario: s\nagent: a\ncomponents: {web: {}}\n", code=2)
        self.assertIn("file.yaml:2:1", said)

    def test_finds_a_changed_plan(self):
        self.command("init", ROOT / "scenarios/library/examples/first.yaml")
        self.command("gameday", "plan", "gameday/first.yaml", "--deployment", "gameday/deployment.yaml", "--seeds", "2",
                     "--out", "plan.json")
        self.assertIn("plan.json: ok (plan)", self.command("check", "plan.json", *(self.folder / "gameday").glob("*.yaml")))
        plan = json.loads((self.folder / "plan.json").read_text())
        plan["injections"][0]["agent"] = "other"
        self.assertIn("was changed", self.command("check", "file.yaml", text=json.dumps(plan), code=2))

    def test_explains_every_field_of_every_kind(self):
        for kind in (*FILES, "bundle"):
            schema = json.loads(self.command("schema", kind))
            top = schema["definitions"][schema["allOf"][0]["$ref"].split("/")[-1]]
            listed = self.command("explain", kind)
            for field in top["properties"]:
                self.assertRegex(listed, f"\n  {field} ", kind)
        self.assertIn("deployment.guards.never_down: ", self.command("explain", "never_down"))
        self.assertIn("default 20s", self.command("explain", "guards.agent_lost"))
        self.assertIn("agent.files.x.signal: HUP, USR1, USR2", self.command("explain", "agent.files.x.signal"))
        self.assertIn("deployment.timeout", self.command("explain", "timeout"))
        self.assertIn("did you mean 'lease'", self.command("explain", "agent.leese", code=2))
        self.assertIn("plan_sha256", self.command("explain", "plan"))

    def test_explains_the_value_in_a_file(self):
        said = self.command("explain", "file.yaml", "lease", text=FILES["agent"])
        self.assertRegex(said, r"lease = 20s \(file.yaml:2\)\n\nlease: the time after .*\n\nagent.lease: duration")

    def test_explains_short_forms_and_lists_as_a_scenario_has_them(self):
        text = ("scenario: shop\nplaces: [a, b]\ncomponents:\n  web: {in: [a, b], replicas: 6, startup: 1s..3s}\n"
                "capabilities: {buy: web}\n")
        for field, value in (("replicas", "6"), ("in", "[a, b]"), ("startup", "1s..3s")):
            said = self.command("explain", "file.yaml", f"components.web.{field}", text=text)
            self.assertIn(f"components.web.{field} = {value} (file.yaml:4)\n", said)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
