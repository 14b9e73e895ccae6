#!/usr/bin/python3
"""Game days with a team's own commands and invariants. Usage: own_faults_test.py BIN CLASS..."""

import json
import os
import pathlib
import shutil
import signal
import socket
import sqlite3
import subprocess
import sys
import unittest
from xml.etree import ElementTree

import yaml

from derived_setup_test import BIN, INSIDE, InNamespaces, answers, chokepoint_processes
from network import NEW_NAMESPACES, ip, skip_without_staging, wait

ROOT = pathlib.Path(__file__).resolve().parents[2]
SERVERS = ROOT / "tests/e2e/own_faults_servers.py"
URL = "http://127.0.0.1:8080/"
RUN = (BIN / "chokepoint", "gameday", "run", "shop.yaml", "--local", "--seeds", "3", "--out", "day",
       "--deployment", "quick.yaml")
SCENARIO = """scenario: shop
places: [a, b]
components: {components}
capabilities: {{buy: {{needs: app, slo: {{target: 99.9%, rto: 8s}}}}}}
users: {{people: {{rate: 4/s, uses: buy}}}}
faults: {{day: {{at: 1s, {fault}}}}}
"""
MANAGED = """{app: {replicas: 1, needs: {db: {timeout: 1s}}},
  db: {type: database, external: true, in: a, health_check: {every: 1s, misses: 1}, standby: {in: b, takes: 0s..2s}}}"""


def listens(port):
    with socket.socket() as client:
        return client.connect_ex(("127.0.0.1", port)) == 0


class OnOneHost(InNamespaces):
    def describe(self, components, fault, probes=None, **commands):
        (self.folder / "shop.yaml").write_text(SCENARIO.format(components=components, fault=fault))
        (self.folder / "quick.yaml").write_text("guards: {steady_before: 1s, watch_after: 1s, recover_within: 30s}")
        (self.folder / "gameday").mkdir(exist_ok=True)
        (self.folder / "gameday/agent.yaml").write_text(yaml.safe_dump({"agent": "here", "lease": "2s", "commands": commands}))
        (self.folder / "gameday/controller.yaml").write_text(
            yaml.safe_dump({"controller": "here", "probes": probes or {"buy": {"http": URL}}}))

    def listen(self, port, *words):
        self.start(*words)
        self.assertTrue(wait(lambda: listens(port), 60), words)

    def serve(self, role, port):
        self.listen(port, sys.executable, SERVERS, role, str(port))

    def play(self, *words, codes=(0,)):
        self.said = self.command(*RUN, *words, codes=codes)
        self.record = json.loads((self.folder / "day/record.json").read_text())
        return self.record["judgement"]["answer"].removeprefix("ANSWER_")

    def junit_failures(self):
        cases = ElementTree.parse(self.folder / "day/junit.xml").iter("testcase")
        return [case.find("failure").get("message") for case in cases if case.find("failure") is not None]

    def script(self, name, text):
        path = self.folder / name
        path.write_text(f"#!/bin/sh\n{text}\n")
        path.chmod(0o755)
        return str(path)


class Recipes(OnOneHost):
    def recipe(self, name, plays, *words, **more):
        """A copy belongs to root, whoever owns the checkout."""
        program = str(shutil.copy(ROOT / "scenarios/deployments/commands" / name, self.folder))
        return {"plays": plays, "user": "root", "one_time": True,
                **{action: [program, action, *words] for action in ("start", "check")}, **more}

    def redis(self, port, *words):
        self.listen(port, "redis-server", "--port", str(port), "--save", "", *words)

    def assert_as_predicted(self):
        self.assertEqual(self.record["game_day"]["prediction"]["result"], "RESULT_MET", self.said)
        self.assertIn("the check of its command confirms", self.said)

    def test_a_sentinel_failover(self):
        self.redis(6379, "--repl-diskless-sync-delay", "0")
        self.redis(6380, "--replicaof", "127.0.0.1", "6379")
        self.assertTrue(wait(lambda: "state=online" in self.command("redis-cli", "info", "replication"), 60))
        (self.folder / "sentinel.conf").write_text("sentinel monitor main 127.0.0.1 6379 1\n"
                                                   "sentinel down-after-milliseconds main 2000\n")
        self.listen(26379, "redis-server", self.folder / "sentinel.conf", "--sentinel")
        replicas = ("redis-cli", "-p", "26379", "sentinel", "replicas", "main")
        self.assertTrue(wait(lambda: "ok" in self.command(*replicas).split(), 60))
        self.serve("writer", 8080)
        # Sentinel pings each second, and waits 2 s from the first unanswered ping. It sees the promotion a second later.
        self.describe("""{app: {replicas: 1, needs: {db: {timeout: 1s}}},
          db: {type: database, in: a, health_check: {every: 1s, misses: 3}, standby: {in: b, takes: 1s}}}""",
                      "for: 10s, down: db",
                      failover=self.recipe("sentinel-failover", {"down": "db"}, "127.0.0.1", "26379", "main"))

        self.assertEqual(self.play(), "HOLDS", self.said)

        self.assert_as_predicted()
        self.assertIn("6380", self.command("redis-cli", "-p", "26379", "sentinel", "get-master-addr-by-name", "main"))
        self.assertGreater(next(one["value"] for one in self.record["measures"] if one["name"] == "outage"), 1)
        started = "sentinel-failover start 127.0.0.1 26379 main"
        self.assertIn(started, " ".join(self.said.split()))
        with sqlite3.connect(next((self.folder / "gameday/local/state").glob("*.db"))) as store:
            self.assertIn(started, str(store.execute("select * from audit").fetchall()))

    def test_a_cache_flush(self):
        self.redis(6390)
        self.serve("reader", 8080)
        self.describe("""{app: {replicas: 1, needs: cache}, origin: {replicas: 1, takes: 300ms},
          cache: {type: cache, replicas: 1, hits: 100%, warm_up: 2s, ttl: 1d, needs: origin}}""", "empty: cache",
                      flush=self.recipe("redis-flush", {"empty": "cache"}, "127.0.0.1", "6390", "0"))
        self.assertTrue(all(answers(URL) for _ in range(8)))
        self.command("redis-cli", "-p", "6390", "set", "old", "1")

        self.assertEqual(self.play("--target", "app=8080"), "HOLDS", self.said)

        self.assert_as_predicted()
        self.assertEqual(self.command("redis-cli", "-p", "6390", "exists", "old"), "0\n")

    def test_a_flush_hits_only_the_named_database_and_refuses_an_empty_one(self):
        self.redis(6390)
        self.serve("replica", 8080)

        def describe(*database):
            self.describe("{app: {replicas: 1, needs: cache}, origin: {}, cache: {type: cache, warm_up: 1s, needs: origin}}",
                          "empty: cache", flush=self.recipe("redis-flush", {"empty": "cache"}, "127.0.0.1", "6390", *database))

        def keys():
            return [int(self.command("redis-cli", "-p", "6390", "-n", database, "dbsize")) for database in "01"]

        for database in "01":
            self.command("redis-cli", "-p", "6390", "-n", database, "set", "old", "1")
        for database, reason in (((), "name the number"), (("cache",), "name the number"), (("2",), "database 2 is empty"),
                                 (("99",), "cannot use database 99")):
            describe(*database)
            self.assertIn(reason, " ".join(self.command(*RUN, "--target", "app=8080", codes=(2,)).split()))
        self.assertEqual(keys(), [1, 1])

        describe("1")
        self.play("--target", "app=8080", "--fail-on", "system")
        self.assertEqual(keys(), [1, 0])

    def test_a_release_on_hosts(self):
        deploy = self.script("deploy", f"""cd {self.folder}; port=${{1#*:}}
            [ ! -f $port.pid ] || {{ kill $(cat $port.pid); sleep 0.3; }}
            {sys.executable} {SERVERS} replica $port > /dev/null 2>&1 &
            echo $! > $port.pid""")
        hosts = ("127.0.0.1:8081", "127.0.0.1:8082")
        for host in hosts:
            self.command(deploy, host)
            self.assertTrue(wait(lambda host=host: answers(f"http://{host}/"), 60))
            self.addCleanup(lambda host=host: os.kill(int((self.folder / f"{host[-4:]}.pid").read_text()), signal.SIGKILL))
        before = (self.folder / "8082.pid").read_text()
        self.serve("balancer", 8080)
        self.describe("""{app: {replicas: 1, needs: {web: {retries: {attempts: 1, next_replica: true}}}},
          web: {replicas: 2, startup: 1s}}""", "new_version: web",
                      release=self.recipe("rolling-release", {"new_version": "web"}, deploy, "/version", *hosts))

        self.assertEqual(self.play(), "HOLDS", self.said)

        self.assert_as_predicted()
        self.assertNotEqual((self.folder / "8082.pid").read_text(), before)

    def test_a_managed_failover_against_a_mock(self):
        self.script("aws", f"""echo "$*" >> {self.folder}/calls
            case $2 in describe-events) ! grep -q force-failover {self.folder}/calls ||
              echo Multi-AZ instance failover completed;; esac""")
        self.serve("replica", 8080)
        self.describe(MANAGED, "for: 3s, down: db", failover=self.recipe(
            "rds-failover", {"down": "db"}, "orders", environment=[f"PATH={self.folder}:/usr/bin"]))

        self.assertEqual(self.play("--fail-on", "system"), "HOLDS", self.said)

        self.assertEqual((self.folder / "calls").read_text().count("reboot-db-instance --db-instance-identifier orders"), 1)


class Kills(OnOneHost):
    def kill_during(self, step, *, one_time=False):
        """Returns what the command said."""
        on, at = self.folder / "on", self.folder / "at"
        lasting = {"undo": [self.script("undo", f"echo undo > {at}; sleep 1; rm -f {on}")]}
        self.describe(MANAGED, "for: 2s, down: db", own={
            "plays": {"down": "db"}, "user": "root", "timeout": "5s", "check": ["/usr/bin/test", "-e", str(on)],
            "start": [self.script("start", f"echo start > {at}; (sleep 1; touch {on}) & wait; echo fault > {at}")],
            **({"one_time": True} if one_time else lasting)})
        at.write_text("")
        run = subprocess.Popen(RUN, cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertTrue(wait(lambda: at.read_text().strip() == step, 100))
        # The core is the oldest process of its name after the guardian.
        os.kill(min(pid for pid, name in chokepoint_processes().items() if name.startswith("chokepoint-agen")), signal.SIGKILL)
        said = run.communicate(timeout=100)[0]
        self.assertTrue(wait(lambda: not chokepoint_processes(), 100))
        self.assertFalse(wait(on.exists, 1.5), said)
        self.assertEqual(list((self.folder / "gameday/local/journal").glob("[fcn]*-*")), [], said)
        return said

    def test_the_next_core_undoes_the_fault(self):
        self.serve("replica", 8080)
        for step in ("start", "fault", "undo"):
            with self.subTest(step=step):
                self.kill_during(step)

    def test_half_a_one_time_action_is_reported(self):
        self.serve("replica", 8080)
        self.assertIn("nothing undoes it", " ".join(self.kill_during("start", one_time=True).split()))


class SlowCommands(OnOneHost):
    PLAIN = "{app: {replicas: 1, needs: {db: {timeout: 1s}}}, db: {type: database, external: true}}"

    def lasting(self, fault, start, undo="rm -f /run/on", **more):
        self.describe(self.PLAIN, fault, own={
            "plays": {"down": "db"}, "user": "root", "start": [self.script("start", start)],
            "check": ["/usr/bin/test", "-e", "/run/on"], "undo": [self.script("undo", undo)], **more})

    def setUp(self):
        super().setUp()
        self.serve("switched", 8080)

    def test_a_slow_start_leaves_too_little_of_the_fault_to_hold(self):
        self.lasting("for: 3s, down: db", "sleep 3; touch /run/on")
        self.assertEqual(self.play(codes=(0, 1, 3)), "UNKNOWN", self.said)
        self.assertIn("shorter than planned", self.record["judgement"]["reason"])

    def test_a_slow_undo_does_not_fail_the_system(self):
        self.lasting("for: 1s, down: db", "touch /run/on", undo="sleep 10; rm -f /run/on")
        self.assertNotEqual(self.play(codes=(0, 1, 3)), "FAILS", self.said)

    def test_a_start_that_fails_after_a_renewal_of_the_lease_tells_why(self):
        self.lasting("for: 5s, down: db", "sleep 2; echo access denied; exit 3", timeout="6s")
        said = " ".join(self.command(*RUN, codes=(3,)).split())
        self.assertRegex(said, "access denied.*ended before its agent had seen it in place")
        self.assertNotIn("verified each revert", said)


class Methods(OnOneHost):
    TARGETS = ("--target", "app=8080", "--target", "engine=8081")
    WRITES = {"buy": {"writes": {"write": {"http": URL + "order/{value}"}, "read": {"http": URL + "book"}}}}

    def setUp(self):
        super().setUp()
        pathlib.Path("/run/book").write_text("")
        self.serve("engine", 8081)
        self.serve("retrying", 8080)

    def describe_orders(self, fault, key="false", probes=None):
        retries = f"{{attempts: 9, idempotency_key: {key}}}"
        self.describe(f"{{app: {{replicas: 1, needs: {{engine: {{retries: {retries}}}}}}}, engine: {{replicas: 1}}}}",
                      f"for: 4s, {fault}", probes)

    def simulate(self):
        said = self.command(BIN / "chokepoint", "run", "shop.yaml", "--json", codes=(0, 1))
        return json.loads(said)["judgement"]["answer"].removeprefix("ANSWER_")

    def prediction(self):
        return self.record["game_day"]["prediction"]["result"].removeprefix("RESULT_")

    def test_lost_answers_fail_a_client_without_a_key_as_predicted(self):
        # At most 0.6 ** 16 of all days lose none of the first answers to 16 orders.
        lost = "failing: engine, share: 40%, with: response_loss"
        self.describe_orders(lost, probes=self.WRITES)
        self.assertEqual((self.simulate(), self.play(*self.TARGETS, codes=(1,))), ("FAILS", "FAILS"), self.said)
        book = pathlib.Path("/run/book").read_text().split()
        self.assertEqual(self.record["judgement"]["ledger"]["duplicated_writes"], sum(book.count(one) > 1 for one in set(book)))
        self.assertEqual(self.prediction(), "MET", self.said)

        pathlib.Path("/run/keys").touch()
        self.describe_orders(lost, "true", self.WRITES)
        self.assertEqual((self.simulate(), self.play(*self.TARGETS)), ("HOLDS", "HOLDS"), self.said)
        self.assertEqual(self.prediction(), "MET", self.said)

    def test_a_starved_component_is_judged_without_a_prediction(self):
        self.describe_orders("starved: engine, with: memory_load, by: 8MB")
        self.assertEqual(self.simulate(), "UNKNOWN")
        self.assertIn("load: {memory: 8MB}", " ".join(self.command(*RUN, *self.TARGETS, codes=(2,)).split()))

        with (self.folder / "gameday/agent.yaml").open("a") as config:
            config.write("load: {memory: 8MB}\n")
        self.assertEqual(self.play(*self.TARGETS), "HOLDS", self.said)
        self.assertEqual(self.prediction(), "NOT_APPLICABLE")


class Data(OnOneHost):
    ORDERS = "{app: {replicas: 1, needs: {engine: {timeout: 4s}}}, engine: {replicas: 1}}"
    TARGETS = ("--target", "app=8080", "--target", "engine=8081")

    def setUp(self):
        super().setUp()
        pathlib.Path("/run/book").write_text("")
        self.serve("engine", 8081)
        self.serve("gateway", 8080)

    def describe_check(self, script):
        self.describe(self.ORDERS, "for: 3s, slow: engine, by: 600ms",
                      {"buy": {"http": URL + "order/1"}, "ledger": {"command": [self.script("ledger", script)]}})

    def test_duplicates_fail_the_system_and_an_answer_that_repeats_each_number_does_not(self):
        writes = {"write": {"http": URL + "order/{value}"}, "read": {"http": URL + "book"}}
        self.describe(self.ORDERS, "for: 3s, slow: engine, by: 100ms", {"buy": {"writes": writes}})
        self.assertEqual(self.play(*self.TARGETS, "--fail-on", "system"), "HOLDS", self.said)

        self.describe(self.ORDERS, "for: 3s, slow: engine, by: 600ms", {"buy": {"writes": writes}})
        self.assertEqual(self.play(*self.TARGETS, "--fail-on", "objectives", codes=(1,)), "FAILS")

        book = pathlib.Path("/run/book").read_text().split()
        self.assertIn(f"{len(book) - len(set(book))} writes of buy were stored more than once", self.junit_failures()[0])

    def test_an_invariant_fails_the_system_and_a_check_only_ends_the_day(self):
        self.describe_check("! /usr/sbin/nft list tables | grep -v traffic | grep -q chokepoint || "
                            "{ echo 3 orders twice; exit 1; }")
        self.assertEqual(self.play(*self.TARGETS, "--invariant", "ledger", codes=(1,)), "FAILS")
        self.assertIn("exit code 1: 3 orders twice", self.junit_failures())

        self.assertEqual(self.play(*self.TARGETS, "--check", "ledger", codes=(3,)), "UNKNOWN")
        self.assertIn("--invariant ledger", self.record["judgement"]["reason"])

    def test_an_invariant_without_an_answer_during_the_fault_counts_after_it(self):
        during = "if /usr/sbin/nft list tables | grep -v traffic | grep -q chokepoint; then touch /run/seen; exit 22; fi"
        self.describe_check(during)
        self.assertEqual(self.play(*self.TARGETS, "--invariant", "ledger", "--fail-on", "system"), "HOLDS", self.said)

        pathlib.Path("/run/seen").unlink()
        self.describe_check(f"{during}; test ! -e /run/seen")
        self.assertEqual(self.play(*self.TARGETS, "--invariant", "ledger", codes=(1,)), "FAILS")

        pathlib.Path("/run/seen").unlink()
        self.describe_check(f"{during}; test ! -e /run/seen || exit 22")
        self.assertEqual(self.play(*self.TARGETS, "--invariant", "ledger", codes=(3,)), "UNKNOWN")

    def test_flags_replace_an_invalid_file_without_commands(self):
        self.describe(self.ORDERS, "for: 3s, slow: engine, by: 100ms")
        (self.folder / "gameday/agent.yaml").write_text("agnet: here\n")
        self.assertIn("engine", self.command(*RUN, "--dry-run", *self.TARGETS))

    def test_a_block_at_the_callers_is_a_stand_in_for_a_failover(self):
        self.describe(MANAGED, "for: 10s, down: db")

        self.assertEqual(self.play("--target", "app=8080", "--calls", "db=127.0.0.1:8081", codes=(3,)), "UNKNOWN")

        self.assertIn("'plays: {down: db}'", self.record["judgement"]["reason"])
        self.assertEqual(self.junit_failures(), [])
        self.assertIn("only a stand-in", self.command(BIN / "chokepoint", "calibrate", "shop.yaml", "day", codes=(2,)))


class Exchange(InNamespaces):
    def test_a_gateway_that_retries_orders_needs_an_idempotency_key(self):
        lab = ROOT / "lab/staging"

        def staging(verb, *words):
            return sys.executable, lab / "mini_exchange.py", verb, "--state", self.folder / "state", "--bin", BIN, *words

        self.command(*staging("up"))
        self.addCleanup(self.command, *staging("down"))
        for flags, code, verdict in (((), 1, "stored more than once"), (("--idempotent",), 0, ": holds")):
            gateway = self.start(*staging("exec", "edge", sys.executable, "-B", lab / "order_gateway.py", *flags),
                                 start_new_session=True)
            book = staging("exec", "edge", "curl", "-sf", "--noproxy", "*", "127.0.0.1:8090/book")
            self.assertTrue(wait(lambda book=book: subprocess.run(book, capture_output=True, check=False).returncode == 0, 60))
            self.assertIn(verdict, self.command(*staging(
                "exec", "edge", "chokepoint", "gameday", "run", lab / "orders.yaml", "--fault", "zone-a-slow", "--deployment",
                lab / "orders-deployment.yaml", "--fail-on", "system", "--out", self.folder / f"day-{code}"), codes=(code,)))
            os.killpg(gateway.pid, signal.SIGKILL)
            gateway.wait()


def run_in_namespaces():
    """With registries of journals of its own, so that a `revert` reaches no other test."""
    if INSIDE not in os.environ:
        if os.geteuid() != 0 or subprocess.run([*NEW_NAMESPACES, "true"], check=False).returncode != 0:
            print("skipped: needs root and namespaces")
            sys.exit(77)
        os.execvpe(NEW_NAMESPACES[0], [*NEW_NAMESPACES, "--mount-proc", "--kill-child", sys.executable, *sys.argv],
                   {**os.environ, INSIDE: "yes"})
    for folder in ("/run", "/var/lib"):
        subprocess.run(["mount", "-t", "tmpfs", "own", folder], check=True)
    ip("link", "set", "lo", "up")
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]], verbosity=2)


if __name__ == "__main__":
    if sys.argv[2:] == ["Exchange"]:  # it has namespaces of its own
        skip_without_staging()
        unittest.main(argv=[sys.argv[0], "Exchange"], verbosity=2)
    run_in_namespaces()
