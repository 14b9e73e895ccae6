"""Tests for each release from 0.3 on: what it stored opens, and today's output has all of its keys.

"""

import json
import os
import shutil
import subprocess
import sys
import urllib.request
from pathlib import Path
from xml.etree import ElementTree

from fixture import BIN, ROOT, ReleasedFiles, finding_ids, fingerprints, lost_keys, read_json

TICKETS = "scenarios/tickets.yaml"


def field_names(schema):
    if isinstance(schema, list):
        return set().union(*map(field_names, schema))
    if not isinstance(schema, dict):
        return set()
    return set(schema.get("properties", {})).union(*map(field_names, schema.values()))


def columns(table):
    return set(table.splitlines()[0].split(","))


def stopped_systems(result):
    return {(one["name"], effect["system"]) for one in result["providers"] for effect in one["effects"]
            if effect["effect"] == "EFFECT_STOPPED"}


def clear_cells(table):
    """The stored designs decide these cells, such as by an outage of several times the rto."""
    return {(day["name"], design["name"], cell["status"])
            for day in table["days"] for design, cell in zip(table["designs"], day["cells"])
            if cell["status"] in ("STATUS_FAILS", "STATUS_NO_TARGET")}


def junit_cases(path):
    return {(suite.get("name"), case.get("classname"), case.get("name"),
             *(one.tag for one in case if one.tag in ("failure", "skipped")))
            for suite in ElementTree.parse(path).iter("testsuite") for case in suite.iter("testcase")}


class OneRelease(ReleasedFiles):
    def setUp(self):
        super().setUp()
        os.chdir(self.releases[0])

    def open_database(self, path):
        Path("state").mkdir(mode=0o700)
        shutil.copy(path, "state")
        return self.start_controller("state")

    def test_files_keep_their_fields(self):
        for entry in Path("fields.txt").read_text().splitlines():
            kind, fields = entry.split(":")
            self.assertEqual(set(fields.split()) - field_names(json.loads(self.call(f"schema {kind}").stdout)), set(), kind)


class AddedFeatures(OneRelease):
    """From 0.6 on, an archive has only what was new in its release."""

    def assert_facts(self, message, old, new):
        """Compares the parts of a result that no better prediction may change."""
        if message == "Concentration":
            self.assertEqual(stopped_systems(new), stopped_systems(old))
        elif message == "SearchReport":
            self.assertLessEqual(finding_ids(old), finding_ids(new))

    def assert_reports(self, words):
        for path, word in words.items():
            self.call(f"report {path} --out page.html")
            self.assertIn(word, Path("page.html").read_text())

    def test_outputs_keep_their_ids_and_facts(self):
        for entry in Path("outputs.txt").read_text().splitlines()[1:]:
            name, message, code, line = (part.strip() for part in entry.split("|"))
            with self.subTest(line):
                old, new = read_json(f"results/{name}"), json.loads(self.call(line, (int(code),)).stdout)
                self.assert_facts(message, old, new)

    def test_a_database_keeps_its_observations_and_verdicts(self):
        controller, _ = self.open_database("game-day/controller.db")
        records = [read_json(path) for path in Path("game-day").rglob("record.json")]
        self.assertTrue(records)
        for old in records:
            shown = self.call(f"gameday show {old['game_day']['id']} {controller} --json", (0, 1, 3))  # 3: it was aborted
            new = json.loads(shown.stdout)["record"]
            self.assertEqual(*((one["outcome"], one["judgement"]["answer"], one["intervals"]) for one in (new, old)))
        for shown in map(read_json, Path("results").glob("game-day.json")):  # 0.8 added no key to it
            self.assertEqual(lost_keys(shown, self.result(f"gameday show {shown['record']['game_day']['id']} {controller}")), [])

    def test_data_frames_keep_their_columns(self):
        environment = os.environ | {"PYTHONPATH": str(ROOT / "notebooks"), "CHOKEPOINT": str(BIN / "chokepoint")}
        new = json.loads(subprocess.check_output([sys.executable, "-B", "frames.py"], env=environment))
        for name, items in read_json("results/frames.json").items():
            self.assertLessEqual(set(items), set(new[name]), name)


class StoredRelease(OneRelease):
    def assert_keys(self, stored, new):
        self.assertEqual(lost_keys(read_json(stored), new), [], stored)

    def assert_ids(self, name, new):
        old = read_json(f"results/{name}")
        if self.releases == ["0.3"]:  # ids are stable since 0.4
            return
        if name.endswith(".sarif"):
            self.assertEqual(fingerprints(old) - fingerprints(new), set())
        elif name.startswith(("search", "gate")):
            self.assertEqual(finding_ids(old) - finding_ids(new), set())

    def test_outputs_keep_their_columns_and_ids(self):
        for entry in Path("outputs.txt").read_text().splitlines()[1:]:
            name, codes, line = (part.strip() for part in entry.split("|"))
            with self.subTest(line):
                new = self.call(line, tuple(map(int, codes.split()))).stdout
                if name.endswith(".csv"):
                    self.assertLessEqual(columns(Path("results", name).read_text()), columns(new))
                    continue
                if name == "compare.json":  # it was a list of runs
                    self.assertEqual([one["variant"] for one in json.loads(new)["designs"]],
                                     [one["variant"] for one in read_json("results/compare.json")])
                    continue
                self.assert_ids(name, json.loads(new))

    def test_a_run_folder_keeps_its_columns_and_event_keys(self):
        self.call(f"run {TICKETS} --fault zone-lost --out new")
        for name in ["series.csv", "intervals.csv"]:
            self.assertLessEqual(*(columns(Path(folder, name).read_text()) for folder in ["results/run", "new"]))
        events = [json.loads(Path(folder, "events.jsonl").read_text().splitlines()[0]) for folder in ["results/run", "new"]]
        self.assertEqual(lost_keys(*events), [])

    def test_scenarios_configurations_and_plans_load(self):
        patterns = ["sweep.yaml", "scenarios/*.yaml", "drafts/*.yaml", "game-day/*/*.yaml", "game-day/*/plan.json"]
        self.call("check " + " ".join(str(path) for pattern in patterns for path in Path().glob(pattern)))
        self.call("check game-day/hello.yaml --deployment game-day/met/deployment.yaml")
        for line in ["new-fields.yaml", "fixed.yaml --variant safer", "calibrated.yaml --variant calibrated"]:
            self.call(f"run scenarios/{line}", (0, 1))

    def test_results_open(self):
        names = ["run", "search.json", "search-fix.json", "search-baseline.json", "year.json", "compare.json",
                 "run-outage.json", "sweep.json", "sweep-finished", "sweep-half"]
        for path in [*(f"results/{name}" for name in names), "game-day/met", "game-day/missed"]:
            self.call(f"report {path} --out page.html")
            self.assertRegex(Path("page.html").read_text(), "<title>[^<]*(tickets|zones|hello)", path)

    def test_a_search_as_baseline_passes_no_worse_design(self):
        line = f"search {TICKETS} --max-failures 1 --baseline results/search-standby.json"
        if self.releases[0].startswith(("0.3", "0.4")):
            self.assertIn("store it again", self.refusal(line))
            return
        (new,) = json.loads(self.call(f"{line} --json", (1,)).stdout)
        self.assertGreater(new["baseline"]["regressions"], 0)

    def test_a_half_sweep_is_finished_or_refused_for_its_version(self):
        self.assertEqual(self.result("sweep report results/sweep-half")["runs_done"], "4")
        shards = {path: path.read_bytes() for path in Path("results/sweep-half").glob("*.pb")}
        line = "sweep run sweep.yaml --out results/sweep-half"
        version = self.releases[0].removesuffix("-final") + ".0"
        if self.call("--version").stdout.split()[-1] == version:
            self.assertEqual(self.result(line)["runs_done"], "8")
        else:
            self.assertIn(version, self.refusal(line))
        self.assertEqual({path: path.read_bytes() for path in shards}, shards)

    def test_a_setup_keeps_its_files_and_a_bundle_loads(self):
        self.call("init game-day/zones.yaml --host a=zone-a --host b=zone-b --controller 127.0.0.1:7443 "
                  "--probe browse=http://127.0.0.1:8080/ --out setup")
        names = Path("game-day/setup/layout.txt").read_text().split()
        self.assertEqual([name for name in names if not Path("setup", name).exists()], [])
        bundle = Path("game-day/setup/a.bundle").read_text()  # it was stored without its keys
        for key, name in {"authority": "ca.pem", "certificate": "a.pem", "key": "a.key"}.items():
            bundle = bundle.replace(f"{key}: left out", f"{key}: {json.dumps(Path('setup/pki', name).read_text())}")
        Path("a.bundle").write_text(bundle)
        self.call("check a.bundle")

    def test_a_journal_opens(self):
        Path("game-day/journal").chmod(0o700)
        Path("agent.yaml").write_text(json.dumps({"agent": "local", "state": str(Path("game-day/journal").resolve())}))
        listed = self.call("status --config agent.yaml", program="chokepoint-agent").stdout
        (entry,) = Path("game-day/journal").glob("fault-*")
        self.assertIn(entry.name.removeprefix("fault-"), listed)
        self.assertNotIn("unreadable", listed)

    def test_a_database_keeps_its_observations(self):
        controller, port = self.open_database("game-day/database/controller.db")
        stored = {name: read_json(f"game-day/{name}/record.json") for name in ["met", "missed"]}
        ids = {name: record["game_day"]["id"] for name, record in stored.items()}
        for name, line in {"database/list": "list", "database/show": f"show {ids['missed']}",
                           "run": f"show {ids['met']}"}.items():
            self.assert_keys(f"game-day/{name}.json", self.result(f"gameday {line} {controller}"))
        for name, old in stored.items():
            self.call(f"gameday show {ids[name]} --out {name} {controller}", (0, 1))
            new = read_json(f"{name}/record.json")
            self.assertEqual(lost_keys(old, new), [])
            self.assertEqual((new["outcome"], new["intervals"]), (old["outcome"], old["intervals"]))
            self.call(f"check {name}/plan.json")
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://127.0.0.1:{port}/metrics") as reply:
            metrics = reply.read().decode()
        self.assertEqual([one for one in Path("game-day/database/metrics.txt").read_text().split() if one not in metrics], [])
        self.call("audit --config local.yaml", program="chokepoint-controller")
