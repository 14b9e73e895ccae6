#!/usr/bin/python3
"""`chokepoint gameday run` with a real controller, agent and web server. Usage: gameday_run_test.py BIN"""

import json
import pathlib
import signal
import subprocess
import sys
import time
import unittest
from xml.etree import ElementTree

from network import wait
from shop_on_staging import PatientShop, Shop

SCENARIO = """scenario: shop
horizon: 20s
places: [here, there]
components:
  shop: {in: here, replicas: 1, startup: 0s..5s}
capabilities: {buy: {needs: shop, slo: {target: 99%, rto: 500ms}}}
users: {people: {rate: 10/s, uses: buy}}
faults:
  stops: {every: 1y, for: 3s, down: shop}
  unnamed: {at: 1s, for: 1s, down: shop}
"""
GUARDS = "guards: {steady_before: 500ms, watch_after: 1s, outside_band: 1min, agent_lost: 1min}\n"


class Run(PatientShop):
    def more_of_controller(self):
        return "primaries: {locate: {command: [/bin/echo, host]}}\n"

    def setUp(self):
        super().setUp()
        self.write("scenario.yaml", SCENARIO)
        self.write("guards.yaml", GUARDS)

    def command(self, *words):
        return [str(self.bin / "chokepoint"), "gameday", *words, "--controller", f"{self.host}:{self.port}"]

    def play(self, *words, deployment="guards.yaml"):
        return self.command("run", "scenario.yaml", "--fault", "stops", "--seeds", "3", "--deployment", deployment, *words)

    def finish(self, command):
        return subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=False, timeout=100)

    def interrupt(self, command, *signals):
        """Sends the signals when the command has reported the fault. Returns its exit code and its errors."""
        log = self.folder / "command.log"
        with log.open("w") as said:
            process = subprocess.Popen(command, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=said)
        self.processes.append(process)
        self.assertTrue(wait(lambda: "injected (verified)" in log.read_text(), 60), self.logs())
        for number in signals:
            process.send_signal(number)
        return process.wait(60), log.read_text()

    def test_plays_one_day_of_a_file(self):
        self.write("days.yaml", "bad_days: ours\ndays: [{name: crash, phases: [{down: any service, for: 2h}]}]\n")
        done = self.finish(self.command("run", "scenario.yaml", "--against", "days.yaml", "--day", "crash", "--for", "3s",
                                        "--seeds", "3", "--deployment", "guards.yaml", "--fail-on", "system"))
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertTrue(done.stdout.startswith("Verdict for crash: FAILS."), done.stdout)

    def test_derives_plays_and_writes_all_results(self):
        done = self.finish(self.play("--junit", "result.xml", "--fail-on", "objectives"))

        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertTrue(done.stdout.startswith("Verdict for stops: FAILS."), done.stdout)
        self.assertNotIn("exit code", done.stdout)
        (results,) = (self.folder / "records").iterdir()
        shown = self.finish([self.bin / "chokepoint", "gameday", "show", results])
        self.assertTrue(shown.stdout.startswith("Verdict for stops: FAILS."), shown.stdout + shown.stderr)
        for name, source in (("all.html", "records"), ("one.html", results)):
            page = self.finish([self.bin / "chokepoint", "report", source, "--out", name])
            self.assertEqual(page.returncode, 0, page.stderr)
        self.assertEqual((self.folder / "all.html").read_bytes(), (self.folder / "one.html").read_bytes())
        self.assertLessEqual({"record.json", "plan.json", "deployment.yaml", "junit.xml", "report.html"},
                             {path.name for path in results.iterdir()})
        self.assertEqual(json.loads((results / "plan.json").read_text())["faults"], ["stops"])
        failed = [case.get("name") for case in ElementTree.parse(self.folder / "result.xml").iter("testcase")
                  if case.find("failure") is not None]
        self.assertTrue(any("rto" in name or "objectives" in name for name in failed), failed)
        self.assertEqual(self.injections(), 1)
        self.nothing_is_in_place()
        again = self.finish(self.play("--dry-run", deployment=str(results / "deployment.yaml")))
        self.assertEqual(again.returncode, 0, again.stderr)

    def test_an_abort_wins_over_a_miss_which_the_verdicts_keep(self):
        self.write("scenario.yaml", SCENARIO.replace("replicas: 1", "replicas: 2")
                   .replace("for: 3s, down: shop", "for: 1min, down: shop, share: 50%"))
        self.write("pair.yaml", self.deployment(members=2, guards="outside_band: 1s"))

        done = self.finish(self.play("--fail-on", "objectives", deployment="pair.yaml"))

        self.assertIn("aborted: unpredicted outage", done.stdout, done.stderr)
        self.assertRegex(done.stdout, r"objectives +missed")
        self.assertRegex(done.stdout, "users (were|are NOT) back")
        self.assertEqual(done.returncode, 3, done.stdout)
        self.assertRegex(done.stdout, "exit code +3, because of the abort")
        self.nothing_is_in_place()

        done = self.finish(self.play("--fail-on", "system", deployment="pair.yaml"))

        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)

    def test_fail_on_system_passes_while_it_holds_whatever_the_prediction_says(self):
        self.write("scenario.yaml", SCENARIO.replace("replicas: 1", "replicas: 2").replace("rto: 500ms", "rto: 1min")
                   .replace("for: 3s, down: shop", "for: 6s, down: shop, share: 50%").replace("0s..5s", "0s"))
        self.write("pair.yaml", self.deployment(members=2, guards="outside_band: 1min"))

        done = self.finish(self.play("--fail-on", "system", deployment="pair.yaml"))

        self.assertRegex(done.stdout, r"^Verdict for stops: holds[\s\S]*prediction +missed", done.stderr)
        self.assertEqual(done.returncode, 0, done.stdout)

    def kill_controller_during(self, command):
        """Kills it when the shop has been down for 3 s. Checks the record in `out`; returns the exit code and the output."""
        log = self.folder / "command.log"
        with log.open("w") as said:
            process = subprocess.Popen(command, cwd=self.folder, stdout=said, stderr=said)
        self.processes.append(process)
        self.assertTrue(wait(lambda: "buy down" in log.read_text(), 60), self.logs())
        time.sleep(3)
        self.controller.kill()
        code = process.wait(60)
        record = json.loads((self.folder / "out/record.json").read_text())
        self.assertEqual(record["outcome"], "OUTCOME_NOT_REVERTED")
        self.assertEqual(record["judgement"]["answer"], "ANSWER_FAILS")
        self.assertEqual([one["is_reverted"] for one in record["injections"]], [False])
        self.assertEqual(self.finish([self.bin / "chokepoint", "compare", "out", "out"]).returncode, 4)
        return code, log.read_text()

    def test_a_killed_controller_leaves_the_results(self):
        self.write("scenario.yaml", SCENARIO.replace("every: 1y", "at: 1s"))

        code, said = self.kill_controller_during(self.play("--for", "1min", "--out", "out"))

        self.assertEqual(code, 4, said)
        self.assertRegex(said, "NOT REVERTED +a fault may still be active on host")
        self.assertIn("NOT REVERTED", (self.folder / "out/report.html").read_text())
        failed = {case.get("name") for case in ElementTree.parse(self.folder / "out/junit.xml").iter("testcase")
                  if case.find("failure") is not None}
        self.assertLessEqual({"holds", "reverted"}, failed)

    def test_a_killed_controller_leaves_the_record_of_start(self):
        self.write("scenario.yaml", SCENARIO.replace("at: 1s, for: 1s", "at: 1s, for: 5min").replace("20s", "50s"))
        self.plan()

        code, said = self.kill_controller_during(self.command("start", "plan.json", "--out", "out"))

        self.assertEqual(code, 3, said)

    def test_signals_abort_revert_and_leave_the_record(self):
        for signals in ([signal.SIGINT, signal.SIGTERM], [signal.SIGHUP]):
            with self.subTest(signals):
                self.write("scenario.yaml", SCENARIO.replace("every: 1y", "at: 1s"))
                code, said = self.interrupt(self.play("--for", "5min", "--out", "out"), *signals)
                self.assertEqual(code, 130, said)
                self.nothing_is_in_place()
                record = json.loads((self.folder / "out/record.json").read_text())
                self.assertEqual(record["outcome"], "OUTCOME_ABORTED")

    def test_start_says_what_is_still_active(self):
        self.write("scenario.yaml", SCENARIO.replace("at: 1s, for: 1s", "at: 1s, for: 5min").replace("20s", "50s"))
        self.plan()
        code, said = self.interrupt(self.command("start", "plan.json"), signal.SIGTERM)
        self.assertEqual(code, 128 + signal.SIGTERM)
        self.assertRegex(said.splitlines()[-1], "continues, .*chokepoint gameday abort ")
        self.assertFalse(self.answers())

    def test_reports_all_problems_and_injects_nothing(self):
        self.write("guards.yaml", "budget: {buy: {outage: 1s}}\n")
        done = self.finish(self.play("--for", "2h", "--check", "no-such-query"))

        self.assertEqual(done.returncode, 2, done.stderr)
        for problem in ("the budget is 1 s", "shorten the fault with --for", "no-such-query'"):
            self.assertIn(problem, done.stderr)
        self.assertEqual(self.injections(), 0)
        self.assertFalse((self.folder / "records").exists())

    def test_refuses_a_named_fault_that_no_agent_can_inject(self):
        done = self.finish(self.play("--fault", "other", "--set", "components.ledger={in: here}",
                                     "--set", "faults.other={every: 1y, for: 3s, down: ledger}"))

        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertIn("In the fault other, ledger is only simulated", done.stderr)
        self.assertEqual(self.injections(), 0)

    def test_an_unknown_verdict_does_not_pass(self):
        done = self.finish(self.play("--fail-on", "objectives", "--set", "capabilities.buy.slo.rto=1min",
                                     "--set", "capabilities.sell={needs: shop, slo: {target: 99%, rto: 1s}}"))

        self.assertEqual(done.returncode, 3, done.stdout + done.stderr)
        self.assertRegex(done.stdout, r"The rto of sell is unknown: no probe tests it[\s\S]*objectives +unknown\n")

    def test_predicts_with_the_primary_where_it_is(self):
        self.write("scenario.yaml", SCENARIO.replace("replicas: 1,", "replicas: 1, standby: there,")
                   .replace("for: 3s, down: shop", "for: 10s, down: here"))
        outages = []
        for primary in ("", ", primary: locate"):
            self.write("pair.yaml", "deployment: pair\nprobes: {buy: {}}\n"
                       "places: {here: {agents: [old], interface: up}, there: {agents: [host], interface: up}}\n"
                       "components: {shop: {members: [{agent: old, process: shop}],"
                       f" standby: {{agent: host, process: shop}}{primary}}}}}\n")
            done = self.finish(self.command("plan", "scenario.yaml", "--fault", "stops", "--deployment", "pair.yaml",
                                            "--set", "faults.unnamed=null", "--seeds", "2", "--json"))
            self.assertEqual(done.returncode, 0, done.stderr)
            outages += [band["high"] for band in json.loads(done.stdout)["bands"] if band["measure"] == "outage"]
        self.assertGreater(outages[0], 5)
        self.assertEqual(outages[1], 0)

    def test_starts_a_plan_only_if_it_has_the_primary_where_it_is(self):
        self.write("scenario.yaml", SCENARIO.replace("replicas: 1,", "replicas: 1, standby: there,"))
        self.write("pair.yaml", GUARDS + "deployment: pair\nprobes: {buy: {}}\ncomponents: {shop: {primary: locate, "
                   "members: [{agent: old, process: shop}], standby: {agent: host, process: shop}}}\n")
        plan = ["plan", "scenario.yaml", "--deployment", "pair.yaml", "--seeds", "2", "--out"]
        without_controller = [self.bin / "chokepoint", "gameday", *plan, "old.json", "--setup", "nowhere"]
        for command in (without_controller, self.command(*plan, "new.json")):
            done = self.finish(command)
            self.assertEqual(done.returncode, 0, done.stderr)

        refused = self.finish(self.command("start", "old.json"))
        self.assertNotEqual(refused.returncode, 0)
        self.assertIn("the primary of shop is on host, but the plan has it on old", refused.stderr)
        self.assertIn("the game day has started", self.finish(self.command("start", "new.json")).stderr)


if __name__ == "__main__":
    Shop.bin = pathlib.Path(sys.argv[1]).resolve()
    unittest.main(argv=sys.argv[:1] + sys.argv[2:], verbosity=2)
