"""No command overwrites a game day, a series or a measurement. Usage: observations_test.py BIN CLASS"""

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

from network import wait
from series_test import SCENARIO, Series, pause
from shop_on_staging import HANG, Shop

PLAYED = pathlib.Path(__file__).resolve().parent / "played"
SHOP = SCENARIO + "faults: {stops: {at: 1s, for: 1s, down: shop}}\nhorizon: 4s\n"
DEPLOYMENT = "deployment: here\ncomponents: {shop: {members: [{agent: host, process: shop}]}}\nprobes: {buy: {}}\n"


def files_in(folder):
    return {str(path.relative_to(folder)): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


class Simulations(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in {
            "shop.yaml": SHOP, "staging.yaml": DEPLOYMENT,
            "sweep.yaml": "sweep: seeds\nscenario: shop.yaml\nruns: 2\nvary: {copies: {set: components.shop.replicas, values: [1, 2]}}\n",
            "week/series.json": '{"scenario":"shop","days":[{"na', "week/table.md": "| day |\n",
            "seen/measurement.json": '{"scenario":"shop","trials":[],"budget_s":600}\n',
        }.items():
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_text(text)
        for name in "day", "cut", "half":
            shutil.copytree(PLAYED / "tickets/app-errors", self.folder / name)
            (self.folder / name / "events.jsonl").write_text("{}\n")
        os.truncate(self.folder / "cut/record.json", 40)
        (self.folder / "half/record.json").unlink()

    def command(self, *words, code=0):
        done = subprocess.run([Shop.bin / "chokepoint", *words], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, f"{words}\n{done.stdout}{done.stderr}")
        return done.stderr

    def test_their_folder_holds_no_observation(self):
        before = files_in(self.folder)
        for folder in "day", "cut", "half", "week", "seen":
            for words in ("run", "shop.yaml"), ("sweep", "run", "sweep.yaml"):
                self.assertRegex(self.command(*words, "--out", folder, code=2), "holds a (game day|series|measurement)")
        self.assertEqual(files_in(self.folder), before)

    def test_no_file_replaces_a_part_or_a_copy_of_one(self):
        shutil.copy(self.folder / "day/record.json", self.folder / "copy.json")
        (self.folder / "link").symlink_to("day/events.jsonl")
        before = files_in(self.folder)
        for words in (("report", "shop.yaml", "--out"), ("export", "shop.yaml", "--as", "chaos-mesh", "--out"),
                      ("compare", "shop.yaml", "--junit"), ("search", "shop.yaml", "--sarif"),
                      ("concentration", "shop.yaml", "--out"), ("gameday", "run", "shop.yaml", "--junit"),
                      ("gameday", "plan", "shop.yaml", "--deployment", "staging.yaml", "--out")):
            for file in "day/plan.json", "half/plan.json", "cut/record.json", "copy.json", "seen/measurement.json":
                self.assertIn("would replace a result of a", self.command(*words, file, code=2))
        for file in "link", "week/table.md":
            self.assertIn("would replace a result of a", self.command("report", "shop.yaml", "--out", file, code=2))
        self.assertEqual(files_in(self.folder), before)

    def test_what_can_be_made_again_is_replaced(self):
        for _ in range(2):
            self.command("report", "day", "--out", "day/report.html")
            self.command("run", "shop.yaml", "--out", "run")
            self.command("gameday", "plan", "shop.yaml", "--deployment", "staging.yaml", "--seeds=2", "--out", "run/plan.json")
        self.command("report", "shop.yaml", "--out", "day/report.html", code=2)


class Plays(Series):
    def setUp(self):
        super().setUp()
        self.write("scenario.yaml", SHOP)

    def command(self, *words, codes=(0,), cwd="."):
        """Returns the folders to which it has moved earlier results."""
        done = subprocess.run([self.bin / "chokepoint", "gameday", *words, f"--controller={self.host}:{self.port}"],
                              cwd=self.folder / cwd, capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        self.printed = done.stdout
        return [self.folder / cwd / name for name in re.findall(r"^the earlier [a-z ]+ is now in (.*)$", done.stderr, re.M)]

    def play(self, *words, **more):
        return self.command("run", self.folder / "scenario.yaml", "--deployment", self.folder / "guards.yaml", "--seeds=2",
                            "--fail-on=system", *words, **more)

    def learned_from(self, *words):
        done = subprocess.run([self.bin / "chokepoint", "calibrate", "scenario.yaml", *words, "--seeds=2", "--json"],
                              cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return sorted(one["id"] for one in json.loads(done.stdout)["learning"]["observations"] if one["id"])

    def test_a_game_day_moves_the_earlier_one_only_if_it_starts(self):
        day = self.folder / "records/day"
        words = ("--fault=stops", "--out=records/day/", "--junit=records/day/junit.xml")
        self.assertEqual(self.play(*words), [])
        first = files_in(day)
        (identity,) = self.learned_from("records/day", "--out=scenario.yaml")
        self.write("records/day/notes.md", "ours")

        self.assertEqual(self.play(*words, "--dry-run"), [])
        self.assertEqual(self.command("show", identity, "--out=records/day"), [])
        self.command("stop")
        self.assertEqual(self.play(*words, codes=(2, 3)), [])
        self.command("lift")
        self.assertEqual((list(day.parent.iterdir()), files_in(day)), ([day], {**first, "notes.md": b"ours"}))

        (moved,) = self.play(*words)
        self.assertEqual((moved.parent, files_in(moved)), (day.parent, first))
        self.assertEqual(set(files_in(day)), {*first, "notes.md"})
        both = sorted(json.loads((one / "record.json").read_text())["game_day"]["id"] for one in (day, moved))
        # The variant of the first calibration names records/day, and must still be tested against that game day.
        for source in "records", "records/day":
            self.assertEqual(self.learned_from(source), both)

    def test_a_plan_can_be_started_again_from_its_results(self):
        self.plan()
        start = ("start", "plan.json", "--out=.")
        (self.folder / "day").mkdir()
        shutil.copy(self.folder / "plan.json", self.folder / "day")
        self.assertEqual(self.command(*start, cwd="day", codes=(0, 1)), [])
        first = files_in(self.folder / "day")

        (moved,) = self.command(*start, cwd="day", codes=(0, 1))

        self.assertEqual((moved.parent, files_in(moved)), (self.folder / "day", first))

    def test_a_series_moves_the_earlier_one_and_compares_with_it(self):
        self.days(pause("short", 1))
        words = ("--against=days.yaml", "--out=week", "--json", "--markdown=week/table.md")
        self.play(*words)
        first = files_in(self.folder / "week")
        self.assertEqual(self.play(*words, "--dry-run"), [])
        self.play("--fault=stops", "--out=week/short", codes=(2,))
        self.days({"name": "mail", "phases": [{"down": "mail", "for": "1s"}]})
        self.assertEqual(self.play(*words, codes=(2,)), [])
        self.assertEqual((files_in(self.folder / "week"), list(self.folder.glob("week.*"))), (first, []))
        self.days(pause("short", 1))

        # The next controller has no history.
        self.controller.terminate()
        self.controller.wait()
        shutil.rmtree(self.folder / "controller")
        self.controller = self.start_controller()
        self.assertTrue(wait(self.is_connected, HANG), self.logs())
        (moved,) = self.play(*words)

        self.assertEqual(files_in(moved), first)
        self.assertEqual([cell["status_text"] for cell in json.loads(self.printed)["days"][0]["cells"][1:]], ["holds"] * 2)
        second = files_in(self.folder / "week")
        (moved,) = self.play("--fault=stops", "--out=week")
        self.assertEqual(files_in(moved), second)


if __name__ == "__main__":
    Shop.bin = pathlib.Path(sys.argv.pop(1)).resolve()
    unittest.main()
