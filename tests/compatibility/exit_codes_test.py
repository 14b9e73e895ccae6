"""The exit codes of docs/reference/commands.md, as version 0.4 has them. A code may change only if it contradicted the manual.

tests/cli/exit_test.cpp has those of `gameday run` for each end of a game day, and tests/e2e/gameday_run_test.py plays some.
"""

import json
import os
import shutil
import signal
import sqlite3
import subprocess
import unittest
from contextlib import closing
from pathlib import Path

from fixture import BIN, ReleasedFiles, free_port, read_json

SHOP = """scenario: shop
horizon: 20min
places: [a, b]
components:
  web: {in: [a, b], replicas: 2, takes: 100ms, needs: db}
  db: {type: database, in: a, standby: {in: b, takes: 2min, behind: 30s}}
capabilities: {buy: {needs: web}}
users: {people: {rate: 2/s, uses: buy}}
faults: {lost: {at: 5min, for: 5min, down: a}}
variants: {larger: {components: {web: {replicas: 4}}}}
"""
MISSED_OBJECTIVES = ["target: 90%, rto: 10s", "target: 90%, rto: 1h, rpo: 1s", "target: 90%, rto: 1h, p95: 10ms"]
MET_OBJECTIVES = "target: 90%, rto: 1h, rpo: 1h, p95: 10s"
MISSED_GAME_DAY = "hello-a41a097f"
NOTE_OF_THE_REVERT = 57
# The number of each GameDayState, and the exit code of `gameday show` and `watch`.
STATES = {"MET": (5, 0), "MISSED": (6, 1), "ABORTED": (7, 3), "NOT_REVERTED": (8, 4), "REFUSED": (9, 3),
          "NOT_EXERCISED": (10, 3), "INCONCLUSIVE": (11, 0)}


def with_slo(objectives):
    return f"--set 'capabilities.buy.slo={{{objectives}}}'"


class ExitCodes(ReleasedFiles):
    releases = ["0.4-final"]

    def setUp(self):
        super().setUp()
        os.chdir("0.4-final")
        Path("shop.yaml").write_text(SHOP)

    def expect(self, code, *lines, program="chokepoint"):
        for line in lines:
            with self.subTest(line):
                self.call(line, (code,), program)

    def stored_database(self, folder, *statements):
        Path(folder).mkdir(mode=0o700)
        with closing(sqlite3.connect(shutil.copy("game-day/database/controller.db", folder))) as database, database:
            for statement in statements:
                database.execute(*statement)

    def test_run_and_compare(self):
        for command in ["run shop.yaml", "compare shop.yaml"]:
            self.assertIn("FAILS", self.call(command).stdout, "a default objective does not count")
            self.expect(0, f"{command} {with_slo(MET_OBJECTIVES)}")
            self.expect(1, f"{command} --set 'expect.short={{outage: buy, is: ..1s}}'",
                        *(f"{command} {with_slo(one)}" for one in MISSED_OBJECTIVES))

    def test_year(self):
        year = "year shop.yaml --seeds 1 --set faults.lost.at=null --set faults.lost.every=90d"
        self.expect(0, f"{year} {with_slo(MET_OBJECTIVES)}")
        self.expect(1, *(f"{year} {with_slo(one)}" for one in ["target: 99.9999%, rto: 1h", *MISSED_OBJECTIVES]))

    def test_search(self):
        search = "search shop.yaml --max-failures 1"
        self.assertTrue(json.loads(self.call(f"{search} --json").stdout)[0]["findings"])
        self.expect(0, f"{search} --baseline shop.yaml")
        self.expect(1, f"{search} --baseline shop.yaml --set components.db.standby=null")

    def test_falsify(self):
        for change, code in {"faults.lost=null": 0, "components.web.replicas=4": 1}.items():
            Path("shop.yaml").write_text(SHOP + f"expect: {{long: {{outage: buy, is: 1min.., falsified_by: [{change}]}}}}\n")
            self.expect(code, "check shop.yaml --falsify")

    def test_calibrate(self):
        calibrate = "calibrate game-day/hello.yaml game-day/missed --seeds 2 --free faults.web-slow.by=50ms..500ms"
        self.expect(0, calibrate)
        scenario = Path("game-day/hello.yaml")
        scenario.write_text(scenario.read_text().replace("startup: 0s", "startup: 1min"))
        self.expect(1, calibrate)

    def test_upgrade(self):
        old = Path("../every-kind.yaml").read_text()
        Path("wrong.yaml").write_text(old.replace("component: events", "component: absent"))
        self.expect(0, "upgrade ../every-kind.yaml --out new.yaml")
        self.expect(1, "upgrade wrong.yaml --out needs-corrections.yaml")

    def test_invalid_input_and_too_much_work(self):
        self.expect(2, "run shop.yaml --no-such-flag", "no-such-command", "run absent.yaml", "check scenarios/misspelt.txt",
                    "new shop.yaml", "run shop.yaml --set 'faults.often={at: 0s, every: 1ms, for: 1ms, down: a}'")
        for program in ["chokepoint-agent", "chokepoint-controller"]:
            self.expect(2, "--no-such-flag", "run --config absent.yaml", program=program)

    def test_a_repository_that_is_mostly_unread(self):
        self.expect(2, "search import/helm --no-render --max-failures 1")
        Path("source").mkdir()
        database = 'resource "aws_db_instance" "db" { availability_zone = "eu-west-1a" }\n'
        for module, code in {"shop": 2, "iam": 0}.items():
            Path("source/main.tf").write_text(database + f'module "{module}" {{ source = "example/{module}/aws" }}\n')
            self.expect(code, "search source --max-failures 1")

    def test_runs_without_a_result_and_what_is_unavailable(self):
        Path("shop.yaml").write_text(SHOP.replace("at: 5min, for: 5min", "every: 1ms, for: 1ms").replace("20min", "1h"))
        self.expect(3, "run shop.yaml --at-random", f"gameday list --controller 127.0.0.1:{free_port()}")
        Path("shop.yaml").write_text(SHOP)
        Path("late.yaml").write_text("sweep: late\nscenario: shop.yaml\nruns: 10\n"
                                     "draw: {at: {set: faults.lost.at, one_of: [1min, 1h]}}\n")
        self.expect(3, "sweep run late.yaml --out late")

    def test_signals(self):
        for number, code in {signal.SIGINT: 130, signal.SIGTERM: 143}.items():
            os.mkfifo(pipe := f"{code}.yaml")
            with subprocess.Popen([BIN / "chokepoint", "run", pipe], stderr=subprocess.DEVNULL) as process:
                with open(pipe, "w"):  # returns when the program reads
                    process.send_signal(number)
                    self.assertEqual(process.wait(), code)

    def test_compare_with_a_game_day(self):
        self.expect(1, "compare game-day/missed/plan.json game-day/missed")
        record = read_json("game-day/met/record.json")
        for outcome, code in {"MET": 0, "INCONCLUSIVE": 0, "ABORTED": 3, "NOT_REVERTED": 4}.items():
            Path("game-day/met/record.json").write_text(json.dumps(record | {"outcome": f"OUTCOME_{outcome}"}))
            with self.subTest(outcome):
                self.call("compare game-day/met/plan.json game-day/met", (code,))

    def test_each_end_of_a_game_day(self):
        with closing(sqlite3.connect("game-day/database/controller.db")) as database:
            last, note = database.execute("SELECT number, note FROM notes ORDER BY number DESC").fetchone()
        for state, (number, code) in STATES.items():
            with self.subTest(state):
                changed = note.replace(b"\x08\x06\x12", bytes([8, number, 0x12]), 1)  # the field `state`
                statements = [("UPDATE notes SET note = ? WHERE number = ?", (changed, last))]
                if state == "NOT_REVERTED":
                    statements.append(("DELETE FROM notes WHERE number = ?", (NOTE_OF_THE_REVERT,)))
                self.stored_database(state, *statements)
                controller, _ = self.start_controller(state)
                shown = self.call(f"gameday show {MISSED_GAME_DAY} --json {controller}", (code,))
                self.assertEqual(json.loads(shown.stdout)["status"]["state"], f"GAME_DAY_STATE_{state}")
                self.call(f"gameday watch {MISSED_GAME_DAY} {controller}", (code,))
        self.expect(2, f"gameday show absent {controller}")

    def test_audit(self):
        self.stored_database("whole")
        self.stored_database("changed", ("DROP TRIGGER audit_stays",), ("UPDATE audit SET name = 'eve' WHERE number = 1",))
        for state, code in {"whole": 0, "changed": 4}.items():
            Path("local.yaml").write_text(json.dumps({"controller": "local", "listen": "127.0.0.1:7443",
                                                      "state": str(Path(state).resolve())}))
            self.expect(code, "audit --config local.yaml", program="chokepoint-controller")

    def test_preflight(self):
        done = self.call("preflight", (0, 1), "chokepoint-agent")
        answers = {line[19:23].strip() for line in done.stdout.splitlines()}
        self.assertLessEqual(answers, {"yes", "no"})
        self.assertEqual(done.returncode, 1 if "no" in answers else 0)


if __name__ == "__main__":
    unittest.main()
