#!/usr/bin/python3
"""`chokepoint gameday measure --local` on systems whose behaviour is known. Usage: measure_test.py BIN [TEST]

The tests mostly wait, so each class runs at the same time in namespaces of its own.
"""

import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import unittest

import yaml

import known_cluster
import known_shop
from derived_setup_test import BIN, INSIDE, InNamespaces, answers, chokepoint_processes
from network import NEW_NAMESPACES, ip, wait

SCENARIO = """# A rough draft.
scenario: shop
components: {front: {needs: [store: {optional: true}, cache]}, store: {}, cache: {}, mail: {}}
capabilities: {browse: front, order: front}
users: {people: {rate: 4/s, uses: [browse, order]}}
"""
CLUSTER = """scenario: site
components: {proxy: {replicas: 1, needs: app}, app: {replicas: 3}}
capabilities: {browse: {needs: proxy, slo: {target: 99%, rto: 5s}}}
users: {people: {rate: 10/s, uses: browse}}
faults:
  errors: {every: 30d, for: 100s, failing: app, share: 10%}
  two: {every: 1y, for: 30s, down: [app/0, app/1]}
"""
URLS = {name: f"http://127.0.0.1:{known_shop.PORTS['front']}/{name}" for name in ("browse", "order")}
MEASURE = (BIN / "chokepoint", "gameday", "measure", "shop.yaml", "--local", "--deployment", "quick.yaml")
WHOLE_S = 450  # a measurement counts the traffic again after most trials


def load_processes():
    found = subprocess.run(["pgrep", "-f", "known_shop.py load"], capture_output=True, check=False)
    return found.stdout.split()


class OnKnownShop(InNamespaces):
    def setUp(self):
        super().setUp()
        self.scenario = self.folder / "shop.yaml"
        self.scenario.write_text(SCENARIO)
        (self.folder / "quick.yaml").write_text("guards: {steady_before: 500ms}")
        self.start(sys.executable, known_shop.__file__)
        self.assertTrue(wait(lambda: answers(URLS["order"]), 60))
        self.command(BIN / "chokepoint", "init", "shop.yaml", *(f"--probe={name}={url}" for name, url in URLS.items()),
                     *(f"--target={name}={known_shop.PORTS[name]}" for name in ("front", "store", "cache", "mail")))

    def rules(self):
        return self.command("/usr/sbin/nft", "list", "ruleset")

    def assert_nothing_is_left(self):
        self.assertTrue(wait(lambda: not chokepoint_processes() and not load_processes(), 100), chokepoint_processes())
        self.assertEqual(self.rules(), "")
        self.assertNotIn("netem", self.command("tc", "qdisc"))
        queues = pathlib.Path("/proc/net/netfilter/nfnetlink_queue")
        self.assertEqual(queues.read_text() if queues.exists() else "", "")
        self.assertTrue(all(map(answers, URLS.values())))
        self.command(BIN / "chokepoint", "check", "shop.yaml")
        self.assertTrue(self.scenario.read_text().startswith(SCENARIO))


class Truth(OnKnownShop):
    def test_learns_needs_retries_and_timeouts(self):
        said = self.command(*MEASURE, "--records", "seen", hang_s=WHOLE_S)

        self.assert_nothing_is_left()
        needs = yaml.safe_load(self.scenario.read_text())["variants"]["measured"]["components"]["front"]["needs"]
        self.assertEqual({name: need["optional"] for name, need in needs.items()},
                         {"store": False, "cache": True, "mail": False})
        self.assertEqual({name: [next(iter(one)) for one in need["only_for"]] for name, need in needs.items()},
                         {"store": ["browse", "order"], "cache": ["browse"], "mail": ["order"]})
        for name, retries in known_shop.RETRIES.items():
            self.assertIn("retries", needs[name], said)
            counted = [int(number) for number in re.findall(r"\d+", str(needs[name]["retries"]["attempts"]))]
            self.assertIn(retries, range(counted[0], counted[-1] + 1), name)
            self.assertIn("timeout", needs[name])
        rows = json.loads((self.folder / "seen/measurement.json").read_text())["rows"]
        self.assertIn("ANSWER_FAILS", [row["after"] for row in rows if row["before"] != row["after"]])
        self.assertIn("report.html", self.command(BIN / "chokepoint", "report", "seen"))

    def test_a_plan_without_questions_has_no_column_for_them(self):
        said = self.command(*MEASURE, "--dry-run", "--only", "mail")
        self.assertRegex(said, r"at most +trial\n")

    def test_a_scenario_of_the_library_needs_a_new_file(self):
        said = self.command(BIN / "chokepoint", "gameday", "measure", "may-2026", codes=(2,))
        self.assertRegex(said, "the measured values need a scenario file.*\n.*--out")


class Kills(OnKnownShop):
    def measure_until(self, is_midway, *words):
        run = self.start(*MEASURE, *words, start_new_session=True)
        self.assertTrue(wait(lambda: run.poll() is not None or is_midway(), 100))
        self.assertIsNone(run.poll(), "the measurement has ended too early")
        return run

    def kill(self, prefix):
        os.kill(min(pid for pid, name in chokepoint_processes().items() if name.startswith(prefix)), signal.SIGKILL)

    def test_a_killed_command_keeps_its_values_and_leaves_no_fault(self):
        self.measure_until(lambda: not answers(URLS["order"]), "--only", "mail").kill()

        self.assert_nothing_is_left()
        self.assertIn("measured:", self.scenario.read_text())

    def test_a_stop_between_two_trials_ends_the_measurement(self):
        run = self.measure_until(lambda: not answers(URLS["order"]), "--only", "mail")
        run.send_signal(signal.SIGSTOP)
        address = re.findall(r"listens on ([\d.]+:\d+)", (self.folder / "gameday/local/controller.log").read_text())[-1]

        def gameday(*words):
            return self.command(BIN / "chokepoint", "gameday", *words, "--controller", address, codes=(0, 3))

        gameday("watch", json.loads(gameday("list", "--json"))["game_days"][-1]["id"])
        injected = (self.folder / "gameday/local/agent.log").read_text().count("injecting ")
        gameday("stop")
        gameday("lift")
        run.send_signal(signal.SIGCONT)

        self.assertEqual(run.wait(100), 3)
        self.assertEqual((self.folder / "gameday/local/agent.log").read_text().count("injecting "), injected)
        (record,) = self.folder.glob("records/*/measurement.json")
        self.assertIn("stopped all game days", json.loads(record.read_text())["stopped"])
        self.assert_nothing_is_left()

    def test_the_next_measurement_moves_an_unfinished_one_aside_and_still_learns_from_it(self):
        record = self.folder / "seen/measurement.json"
        run = self.measure_until(lambda: "measured:" in self.scenario.read_text(), "--only", "mail", "--records", "seen")
        run.send_signal(signal.SIGINT)
        run.wait(100)
        first = record.read_bytes()
        self.command(*MEASURE, "--only", "cache", "--records", "seen", "--dry-run")
        self.assertEqual(list(self.folder.glob("seen.*")), [])

        run = self.measure_until(lambda: "seen." in self.scenario.read_text(), "--only", "cache", "--records", "seen")
        run.send_signal(signal.SIGINT)
        run.wait(100)

        (moved,) = self.folder.glob("seen.*/measurement.json")
        self.assertEqual(moved.read_bytes(), first)
        self.assertNotEqual(record.read_bytes(), first)
        self.assert_nothing_is_left()

    def test_a_killed_agent_leaves_no_delay(self):
        run = self.measure_until(lambda: "queue" in self.rules() or "netem" in self.command("tc", "qdisc"), "--only", "mail")
        self.kill("chokepoint-agen")

        self.assertIn(run.wait(100), (3, 4))
        self.assert_nothing_is_left()

    def test_a_killed_controller_leaves_no_load(self):
        with (self.folder / "gameday/controller.yaml").open("a") as config:
            print("load:", json.dumps({"command": [sys.executable, known_shop.__file__, "load", "{rate}"], "rate": "5/s"}),
                  file=config)
        run = self.measure_until(load_processes)
        self.kill("chokepoint-cont")

        self.assertEqual(run.wait(100), 3)
        self.assert_nothing_is_left()


class Cluster(InNamespaces):
    def setUp(self):
        super().setUp()
        (self.folder / "shop.yaml").write_text(CLUSTER)
        (self.folder / "quick.yaml").write_text("guards: {steady_before: 500ms}")
        self.members = [self.start(sys.executable, known_cluster.__file__, str(number)) for number in range(3)]
        self.start(sys.executable, known_cluster.__file__, "proxy")
        url = f"http://127.0.0.1:{known_cluster.PROXY}/"
        self.assertTrue(wait(lambda: all(answers(f"http://127.0.0.1:{port}/")
                                         for port in (*known_cluster.MEMBERS, known_cluster.PROXY)), 60))
        self.command(BIN / "chokepoint", "init", "shop.yaml", f"--probe=browse={url}",
                     f"--target=proxy={known_cluster.PROXY}", f"--target=app={known_cluster.MEMBERS[0]}", "--http=app")
        file = self.folder / "gameday/agent.yaml"
        agent = yaml.safe_load(file.read_text())
        agent["services"].pop("app")
        agent.setdefault("processes", {}).pop("app", None)
        for member, port in zip(self.members, known_cluster.MEMBERS):
            pid_file = pathlib.Path(f"/run/app-{port}.pid")
            pid_file.write_text(str(member.pid))
            agent["processes"][f"app-{port}"] = {"pid_file": str(pid_file), "component": "app",
                                                 "executable": os.path.realpath(sys.executable)}
            agent["services"][f"app-{port}"] = {"port": port, "speaks": "http", "component": "app",
                                                "process": f"app-{port}"}
        file.write_text(yaml.safe_dump(agent))

    def test_finds_the_quorum_and_does_not_take_a_retried_connection_for_a_retried_error(self):
        said = self.command(*MEASURE, "--for", "6s", hang_s=WHOLE_S)

        measured = yaml.safe_load((self.folder / "shop.yaml").read_text())["variants"]["measured"]["components"]
        self.assertIn("quorum", measured["app"], said)
        self.assertIn("Errors of app were not retried", said)
        for fault in ("errors", "two"):
            run = self.command(BIN / "chokepoint", "run", "shop.yaml", "--variant", "measured", "--fault", fault, codes=(0, 1))
            self.assertIn("FAILS", run, fault)
        self.assertEqual([member.poll() for member in self.members], [None] * 3)
        self.assertEqual(self.command("/usr/sbin/nft", "list", "ruleset"), "")


def run_side_by_side():
    if os.geteuid() != 0 or subprocess.run([*NEW_NAMESPACES, "true"], check=False).returncode != 0:
        print("skipped: needs root and namespaces")
        return 77
    runs = [subprocess.Popen([*NEW_NAMESPACES, "--mount-proc", "--kill-child", sys.executable, __file__, BIN, name],
                             env={**os.environ, INSIDE: "yes"}) for name in sys.argv[2:] or ("Truth", "Kills", "Cluster")]
    return int(any([run.wait() for run in runs]))


if __name__ == "__main__":
    if INSIDE not in os.environ:
        sys.exit(run_side_by_side())
    subprocess.run(["mount", "-t", "tmpfs", "run", "/run"], check=True)  # also hides the host's Docker
    ip("link", "set", "lo", "up")
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]], verbosity=2)
