#!/usr/bin/python3
"""Game days with --local whose command fault is interrupted. Usage: interrupted_commands_test.py BIN CLASS...

The exit code must be 4 exactly when the fault remains, and the printed advice must then remove it.
"""

import contextlib
import itertools
import os
import pathlib
import re
import shutil
import signal
import subprocess
import threading

from derived_setup_test import BIN, chokepoint_processes
from network import wait
from own_faults_test import RUN, OnOneHost, run_in_namespaces

CLOUD = pathlib.Path("/run/cloud")
STEPS = ("start", "check", "undo")
# A cloud's client. The file hold-STEP makes that step hang once, and `expired` makes each undo fail.
CLIENT = """cd /run/cloud
hold() { if mv hold-$1 held 2> /dev/null; then while [ -e held ]; do sleep 0.05; done; fi; }
case $1 in
  start) if [ -e late ]; then touch stopping; else touch stopped; fi; hold start ;;
  check) if [ -e stopping ] || [ -e stopped ]; then hold check; fi; test -e stopped ;;
  undo) hold undo
        [ ! -e expired ] || { echo the token has expired; exit 3; }
        [ ! -e stopping ] || { echo the instance is stopping; exit 254; }
        rm -f stopped ;;
esac"""


def exists(name):
    return (CLOUD / name).exists()


def finish_stop():
    if exists("stopping"):
        (CLOUD / "stopping").rename(CLOUD / "stopped")


class WithCloud(OnOneHost):
    def setUp(self):
        super().setUp()
        self.serve("replica", 8080)
        client = self.script("client", CLIENT)
        self.describe("{app: {replicas: 1, needs: {db: {timeout: 1s}}}, db: {type: database, external: true}}",
                      "for: 1s, down: db", own={"plays": {"down": "db"}, "user": "root", "timeout": "3s",
                                                **{step: [client, step] for step in STEPS}})
        (self.folder / "quick.yaml").write_text(
            "guards: {steady_before: 500ms, watch_after: 500ms, recover_within: 30s, revert_within: 3s, agent_lost: 3s}")

    def begin(self, *marks):
        shutil.rmtree(CLOUD, ignore_errors=True)
        CLOUD.mkdir()
        for mark in marks:
            (CLOUD / mark).touch()
        self.output = self.folder / "said"
        with self.output.open("w") as output:
            return subprocess.Popen(RUN, cwd=self.folder, stdout=output, stderr=subprocess.STDOUT)

    def said(self):
        return " ".join(self.output.read_text().split())

    def end(self, day):
        code = day.wait(timeout=200)
        self.assertTrue(wait(lambda: not chokepoint_processes(), 100), self.said())
        return code

    def follow_advice(self, text, codes=(0,)):
        """Runs the last `revert` of the text, in a folder that knows nothing of the game day."""
        program, *words = re.findall(r"chokepoint-agent revert(?: --[\w-]+)*", text)[-1].split()
        done = subprocess.run([BIN / program, *words], cwd="/", capture_output=True, text=True, check=False, timeout=100)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def assert_advice_removes_fault(self):
        self.assertIn("command own", self.command(BIN / "chokepoint-agent", "status"))
        self.assertIn("no active faults", self.follow_advice(self.said()))
        self.assertFalse(exists("stopped"))


class Interrupted(WithCloud):
    def play_all(self, interrupt):
        cases = [(step, marks) for step, marks in itertools.product(STEPS, ([], ["late"]))]
        for step, marks in [*cases, ("start", ["expired"]), ("undo", ["late", "expired"])]:
            with self.subTest(step=step, marks=marks):
                self.play_one(step, marks, interrupt)

    def play_one(self, step, marks, interrupt):
        day = self.begin(f"hold-{step}", *marks)
        if step == "undo" and "late" in marks:
            self.assertTrue(wait(lambda: exists("stopping"), 100), self.said())
            finish_stop()
        self.assertTrue(wait(lambda: exists("held"), 100), self.said())
        interrupt(day)
        # After a timeout of 3 s, the stop comes while the agent watches.
        provider = threading.Timer(1.5 if interrupt != self.let_it_hang else 4.5, finish_stop)
        provider.start()
        code = self.end(day)
        provider.join()

        self.assertEqual(code == 4, exists("stopped"), f"exit code {code}: {self.said()}")
        if "expired" in marks:
            self.assertEqual(code, 4, self.said())
        if code == 4:
            (CLOUD / "expired").unlink(missing_ok=True)
            self.assert_advice_removes_fault()
        self.assertEqual(list((self.folder / "gameday/local/journal").glob("[fcn]*-*")), [], self.said())

    def let_it_hang(self, _):
        pass

    def kill(self, *names):
        for pid, name in sorted(chokepoint_processes().items()):
            if name.startswith(names):
                with contextlib.suppress(ProcessLookupError):  # it has ended with its parent
                    os.kill(pid, signal.SIGKILL)
        (CLOUD / "held").unlink()

    def press_ctrl_c(self, day):
        day.send_signal(signal.SIGINT)
        self.assertTrue(wait(lambda: "interrupted" in self.said(), 100))
        (CLOUD / "held").unlink()

    def test_ctrl_c(self):
        self.play_all(self.press_ctrl_c)

    def test_timeout(self):
        self.play_all(self.let_it_hang)

    def test_killed_agent(self):
        self.play_all(lambda _: self.kill("chokepoint-guar", "chokepoint-agen", "chokepoint-link"))

    def test_killed_controller(self):
        self.play_all(lambda _: self.kill("chokepoint-cont"))


class Aftermath(WithCloud):
    def test_a_failed_undo_shows_at_once_and_can_be_repeated_after_a_reboot(self):
        day = self.begin("expired")
        self.assertTrue(wait(lambda: "the token has expired" in self.said(), 100))
        self.assertNotIn("Verdict", self.said())
        self.assertEqual(self.end(day), 4)
        self.assertRegex(self.said(), r"NOT REVERTED a fault may still be active.*the token has expired.* hit ")
        self.assertIn("the token has expired", self.follow_advice(self.said(), codes=(4,)))
        for pid in chokepoint_processes():
            os.kill(pid, signal.SIGKILL)
        self.assertIn("command own", self.command(BIN / "chokepoint-agent", "status", "--config", "gameday/agent.yaml"))
        self.assertIn("with sudo", self.command("setpriv", "--reuid=nobody", self.public_agent(), "status", codes=(2,)))

        shutil.rmtree("/run/chokepoint")
        (CLOUD / "expired").unlink()
        self.assert_advice_removes_fault()

    def public_agent(self):
        return shutil.copy(BIN / "chokepoint-agent", "/run")

    def test_a_stop_that_comes_after_the_watch_is_still_reverted(self):
        self.assertEqual(self.end(self.begin("late")), 4)
        self.assertNotIn("verified each revert", self.said())

        finish_stop()
        self.assert_advice_removes_fault()

    def test_the_owner_ends_the_watch_for_a_stop_that_never_comes(self):
        self.assertEqual(self.end(self.begin("late")), 4)
        (CLOUD / "stopping").unlink()

        refusal = self.follow_advice("chokepoint-agent revert", codes=(4,))

        self.assertIn("no active faults", self.follow_advice(refusal))

    def test_a_one_time_action_is_done_and_not_reverted(self):
        client = str(self.folder / "client")
        self.describe("{app: {replicas: 1, needs: {db: {timeout: 1s}}}, db: {type: database, external: true}}",
                      "for: 1min, down: db", own={"plays": {"down": "db"}, "user": "root", "one_time": True,
                                                  "start": [client, "start"], "check": [client, "check"]})
        day = self.begin()
        self.assertTrue(wait(lambda: "injected (verified)" in self.said(), 100), self.said())
        day.send_signal(signal.SIGINT)

        self.assertEqual(self.end(day), 130)
        self.assertEqual(self.said().count("done, and cannot be undone"), 2, self.said())
        self.assertNotRegex(self.said(), r"reverted \(verified\)|verified each revert|faults are reverted\b(?!;)")


if __name__ == "__main__":
    run_in_namespaces()
