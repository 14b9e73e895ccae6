#!/usr/bin/python3
"""Game days without hand-written configurations. Usage: derived_setup_test.py BIN_FOLDER [TEST]

Three hosts with mutual TLS, and one host with --local. Ports, processes and hosts are those of the test's namespaces.
"""

import json
import os
import pathlib
import re
import shutil
import signal
import sqlite3
import subprocess
import sys
import tempfile
import unittest
import urllib.request

import yaml

from network import NEW_NAMESPACES, inside, ip, wait

BIN = pathlib.Path(sys.argv[1]).resolve()
INSIDE = "CHOKEPOINT_TEST_IS_INSIDE"
HOSTS = {"a": "10.91.0.11", "b": "10.91.0.12", "c": "10.91.0.13"}
SHOP = """
scenario: shop
places: [zone-a, zone-b, zone-c]
components:
  haproxy: {replicas: 1, takes: 1ms, needs: [web: {timeout: 5s, connect_timeout: 200ms, retries: 2}]}
  web: {in: [zone-a, zone-b, zone-c], replicas: 3, startup: 0s, health_check: {every: 1s, misses: 2, timeout: 1s}}
capabilities: {buy: haproxy}
users: {fans: {rate: 2/s, uses: buy}}
faults: {zone-a-lost: {every: 1y, for: 6s, down: zone-a}}
"""
HAPROXY = """
defaults
  mode http
  retries 2
  option redispatch 1
  timeout connect 200ms
  timeout client 5s
  timeout server 5s
listen shop
  bind 127.0.0.1:8000
""" + "".join(f"  server {name} {address}:8080 check inter 1s fall 2 rise 1\n" for name, address in HOSTS.items())
HELLO = """
scenario: hello
components: {web: {replicas: 1, startup: 0s}}
capabilities: {browse: web}
users: {visitors: {rate: 2/s, uses: browse}}
faults:
  slow: {at: 1s, for: 2s, slow: web, by: 50ms}
  down: {at: 1s, for: 10min, down: web}
"""
SERVER = "import http.server as h; h.ThreadingHTTPServer(('', 8080), h.SimpleHTTPRequestHandler).serve_forever()"
LOCAL = ("--local", "--probe", "browse=http://127.0.0.1:8080/")


def answers(url):
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=2):
            return True
    except OSError:
        return False


def chokepoint_processes():
    """The names of those that run in the test's PID namespace, by PID."""
    names = {}
    for status in pathlib.Path("/proc").glob("[0-9]*/stat"):
        try:
            found = re.match(r"(\d+) \((chokepoint.*)\) [^Z]", status.read_text())
        except OSError:
            continue
        if found:
            names[int(found[1])] = found[2]
    return names


class InNamespaces(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "web.py").write_text(SERVER)

    def start(self, *words, **more):
        process = subprocess.Popen(words, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, **more)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def command(self, *words, codes=(0,), answer="", hang_s=150):
        done = subprocess.run(words, cwd=self.folder, input=answer, capture_output=True, text=True, check=False,
                              timeout=hang_s)
        self.assertIn(done.returncode, codes, f"{words}\n{done.stdout}{done.stderr}")
        return done.stdout + done.stderr

    def game_day(self, folder):
        return json.loads((self.folder / folder / "record.json").read_text())["game_day"]


class ThreeHosts(InNamespaces):
    def add_hosts(self):
        ip("link", "add", "lan", "type", "bridge")
        ip("address", "add", "10.91.0.1/24", "dev", "lan")
        ip("link", "set", "lan", "up")
        for name, address in HOSTS.items():
            ip("netns", "add", name)
            ip("link", "add", f"to-{name}", "master", "lan", "up", "type", "veth", "peer", "eth0", "netns", name)
            ip("-n", name, "address", "add", f"{address}/24", "dev", "eth0")
            for interface in ("lo", "eth0"):
                ip("-n", name, "link", "set", interface, "up")
            self.start(*inside(name, sys.executable, "web.py"))
            self.assertTrue(wait(lambda: answers(f"http://{address}:8080/"), 60))
        (self.folder / "haproxy.cfg").write_text(HAPROXY)
        self.start("/usr/sbin/haproxy", "-db", "-f", "haproxy.cfg")
        self.assertTrue(wait(lambda: answers("http://127.0.0.1:8000/"), 60))

    def test_zone_loss_in_two_commands_and_one_for_each_host(self):
        if not shutil.which("/usr/sbin/haproxy"):
            self.skipTest("no haproxy")
        self.add_hosts()
        (self.folder / "shop.yaml").write_text(SHOP)

        self.command(BIN / "chokepoint", "init", "shop.yaml", *(f"--host={name}=zone-{name}" for name in HOSTS),
                     "--probe", "buy=http://127.0.0.1:8000/")
        agents = []
        for name in HOSTS:
            said = self.command(*inside(name, BIN / "chokepoint-agent", "enrol", f"gameday/{name}.bundle", "--config",
                                        f"{name}/agent.yaml", "--state", f"{name}/state"), answer="y\n")
            self.assertRegex(said, r"uplink +drop or delay packets on eth0 .*\n +web +pause .*\n"
                                   r" +web +delay or break .* port 8080, and break all other connections of web\n")
            agents.append(int(re.search(r"PID (\d+)", said)[1]))
            self.addCleanup(os.kill, agents[-1], signal.SIGTERM)
        run = self.start(BIN / "chokepoint", "gameday", "run", "shop.yaml", "--fault", "zone-a-lost", "--out", "result",
                         "--fail-on", "objectives")

        self.assertTrue(wait(lambda: run.poll() is not None or not answers(f"http://{HOSTS['a']}:8080/"), 100))
        self.assertIsNone(run.poll(), "the game day has ended before the zone was lost")
        self.assertTrue(answers(f"http://{HOSTS['b']}:8080/"))
        self.assertEqual([answers(f"http://127.0.0.1:9464/{path}") for path in ("metrics", "api/v1/live")], [True, False])
        origin, secret = self.command(BIN / "chokepoint", "gameday", "page").strip().split("#")
        self.assertTrue(answers(urllib.request.Request(f"{origin}api/v1/session", b"", {"X-Chokepoint-Token": secret})))
        self.assertEqual(run.wait(100), 0)
        self.assertTrue(answers(f"http://{HOSTS['a']}:8080/"))
        impacts = self.game_day("result")["impacts"]
        self.assertEqual({impact["agent"] for impact in impacts}, {"a"})
        self.assertGreater(sum(int(impact["count"]) for impact in impacts), 0)
        self.assertNotIn("chokepoint-cont", chokepoint_processes().values())
        audit = self.command("env", "-C", "gameday", BIN / "chokepoint-controller", "audit", "--config", "controller.yaml")
        self.assertRegex(audit, r"operator.*Start|Start.*operator")
        self.assertEqual(yaml.safe_load((self.folder / "a/agent.yaml").read_text())["controller"]["address"],
                         "10.91.0.1:7443")


class OneHost(InNamespaces):
    def setUp(self):
        super().setUp()
        (self.folder / "hello.yaml").write_text(HELLO)
        (self.folder / "quick.yaml").write_text("guards: {steady_before: 1s, watch_after: 1s}")
        self.start(sys.executable, "web.py")
        self.assertTrue(wait(lambda: answers("http://127.0.0.1:8080/"), 60))

    def run_words(self, *more):
        return BIN / "chokepoint", "gameday", "run", "hello.yaml", "--deployment", "quick.yaml", "--seeds", "2", *more

    def start_outage(self, out):
        run = self.start(*self.run_words("--fault", "down", "--out", out, *LOCAL), start_new_session=True)
        self.assertTrue(wait(lambda: run.poll() is not None or not answers("http://127.0.0.1:8080/"), 100))
        self.assertIsNone(run.poll(), "the game day has ended before its fault")
        return run

    def test_enrol_restarts_only_the_agent_that_it_started(self):
        (self.folder / "hello.yaml").write_text(HELLO + "places: [here]\n")
        self.command(BIN / "chokepoint", "init", "hello.yaml", "--host", "a=here", "--controller", "127.0.0.1")
        enrol = (BIN / "chokepoint-agent", "enrol", "gameday/a.bundle", "--config", "a/agent.yaml", "--interface", "none",
                 "--yes", "--replace", "--state")
        guardians = []
        for state in ("first", "first", "second"):
            guardians.append(int(re.search(r"PID (\d+)", self.command(*enrol, state))[1]))
            self.assertEqual([pid for pid in guardians if pid in chokepoint_processes()], guardians[-1:])
        other = (*enrol[:4], "b/agent.yaml", "--interface", "none", "--yes", "--state", "second")
        self.assertIn("another agent runs", self.command(*other, codes=(2,)))
        self.assertIn(guardians[-1], chokepoint_processes())
        os.kill(guardians[-1], signal.SIGTERM)
        self.assertTrue(wait(lambda: not chokepoint_processes(), 60))

        own = self.start(BIN / "chokepoint-agent", "run", "--config", "a/agent.yaml")
        self.assertTrue(wait(lambda: len(chokepoint_processes()) > 1, 60))  # its guardian has started the core
        self.assertIn("restart it; the new configuration is written", self.command(*enrol, "second", codes=(2,)))
        self.assertIsNone(own.poll())
        own.terminate()
        self.assertTrue(wait(lambda: not chokepoint_processes(), 60))

    def test_names_the_flag_that_allows_http_faults(self):
        words = self.run_words("--set", "faults.errors={every: 1y, for: 2s, failing: web, share: 50%}", "--fault", "errors",
                               "--dry-run", *LOCAL)
        self.assertIn("add --http COMPONENT", self.command(*words, codes=(2,)))

    def test_plays_and_keeps_its_history(self):
        for out in ("one", "two"):
            said = self.command(*self.run_words("--fault", "slow", "--out", out, "--fail-on", "objectives",
                                                "--set", "horizon=4s", *LOCAL))
            self.assertRegex(said, r"may touch only this:\n +web +pause the process at port 8080 .*\n"
                                   r" +web +delay or break connections to port 8080, and break all other connections of web\n")
            self.assertEqual(chokepoint_processes(), {})
        database = sqlite3.connect(next((self.folder / "gameday/local/state").glob("*.db")))
        self.addCleanup(database.close)
        self.assertEqual({name for name, in database.execute("SELECT CAST(id AS TEXT) FROM game_days")},
                         {self.game_day(out)["id"] for out in ("one", "two")})

    def test_ctrl_c_reverts_and_ends_the_daemons(self):
        run = self.start_outage("result")
        self.assertIn("another game day", self.command(*self.run_words("--fault", "slow", *LOCAL), codes=(2,)))
        os.killpg(run.pid, signal.SIGINT)
        self.assertEqual(run.wait(100), 130)
        self.assertTrue(answers("http://127.0.0.1:8080/"))
        self.assertEqual(chokepoint_processes(), {})
        self.assertTrue((self.folder / "result/record.json").exists())

    def test_nothing_outlives_a_killed_command(self):
        self.start_outage("result").kill()
        self.assertTrue(wait(lambda: not chokepoint_processes(), 100), chokepoint_processes())
        self.assertTrue(answers("http://127.0.0.1:8080/"))
        self.assertEqual(self.command("/usr/sbin/nft", "list", "ruleset"), "")

    def test_a_lost_controller_aborts_and_leaves_no_fault(self):
        run = self.start_outage("result")
        (controller,) = (pid for pid, name in chokepoint_processes().items() if name == "chokepoint-cont")
        os.kill(controller, signal.SIGKILL)
        self.assertEqual(run.wait(100), 3)
        self.assertTrue(answers("http://127.0.0.1:8080/"), "exit code 3 says that the fault is gone")
        self.assertTrue(wait(lambda: not chokepoint_processes(), 100), chokepoint_processes())

    def test_uses_the_files_of_init_only_if_root_can_trust_them(self):
        self.command(BIN / "chokepoint", "init", "hello.yaml")
        words = self.run_words("--fault", "slow", "--local", "--dry-run")
        self.assertIn("as gameday/agent.yaml says", self.command(*words))
        (self.folder / "gameday/agent.yaml").chmod(0o666)
        self.assertIn("only root may write", self.command(*words, codes=(2,)))

    def test_says_what_is_missing_and_starts_nothing(self):
        self.assertIn("--probe browse=URL", self.command(*self.run_words("--fault", "slow", "--local"), codes=(2,)))
        self.assertIn("add --local", self.command(*self.run_words("--fault", "slow"), codes=(2, 3)))
        self.assertIn("matches nothing",
                      self.command(*self.run_words("--fault", "slow", "--target", "web=81", *LOCAL), codes=(2,)))
        self.assertFalse((self.folder / "gameday").exists())


WEB = """
import http.server as h, os, socket, urllib.request as u
class Web(h.BaseHTTPRequestHandler):
    def do_GET(self):
        ports = [8081] + [8082] * os.path.exists("planted")
        for url in [f"http://127.0.0.1:{port}/" for port in ports] + ["http://10.91.0.11:8080/"] * (self.path == "/buy"):
            u.build_opener(u.ProxyHandler({})).open(url).close()
        self.send_response(200)
        self.end_headers()
h.ThreadingHTTPServer(("", 8000), Web).serve_forever()
"""
POLLER = """
import socket, time
while time.sleep(0.3) is None:
    socket.create_connection(("127.0.0.1", 8081)).close()
    with socket.socket(type=socket.SOCK_DGRAM) as query:
        query.sendto(b"?", ("10.91.0.11", 53))
"""
SECRET = "hunter2-s3cret"


class Discovered(InNamespaces):
    def serve(self, name, port, *prefix):
        (self.folder / f"{name}.py").write_text(SERVER.replace("8080", str(port)))
        self.start(*prefix, sys.executable, f"{name}.py", "--password", SECRET, env={**os.environ, "TOKEN": SECRET})

    def test_drafts_a_system_keeps_edits_and_reports_a_new_dependency(self):
        ip("netns", "add", "vendor")
        ip("link", "add", "out", "up", "type", "veth", "peer", "eth0", "netns", "vendor")
        ip("address", "add", "10.91.0.1/24", "dev", "out")
        ip("-n", "vendor", "address", "add", "10.91.0.11/24", "dev", "eth0")
        ip("-n", "vendor", "link", "set", "eth0", "up")
        self.serve("bank", 8080, *inside("vendor"))
        self.serve("stock", 8081)
        self.serve("reviews", 8082)
        (self.folder / "web.py").write_text(WEB)
        self.start(sys.executable, "web.py")
        self.assertTrue(wait(lambda: answers("http://127.0.0.1:8000/buy") and answers("http://127.0.0.1:8082/"), 60))
        (self.folder / "poller.py").write_text(POLLER)
        self.start(sys.executable, "poller.py", SECRET)
        init = (BIN / "chokepoint", "init", "--local", "--watch", "5")
        draft = self.folder / "gameday/staging.yaml"

        said = self.command(*init, *(f"--probe={name}=http://127.0.0.1:8000/{name}" for name in ("browse", "buy")))

        self.assertNotIn("faults", yaml.safe_load(draft.read_text()))
        components = yaml.safe_load(draft.read_text())["components"]
        vendor = "vendor-10-91-0-11-8080"
        self.assertEqual({name: one.get("needs") for name, one in components.items()},
                         {"web": {"stock": {}, vendor: {"only_for": ["buy"]}}, "stock": None, vendor: None,
                          "poller": {"stock": {}, "dns-10-91-0-11": {}}, "dns-10-91-0-11": None})
        self.assertEqual(list(yaml.safe_load((self.folder / "gameday/agent.yaml").read_text())["processes"]),
                         ["poller", "stock", "web"])
        days = yaml.safe_load((self.folder / "gameday/days.yaml").read_text())
        self.assertEqual([day["name"] for day in days["days"]],
                         [f"{name}-{fault}" for fault in ("slow", "down") for name in ("stock", vendor, "web")])

        draft.write_text(draft.read_text().replace("  buy:\n", "  buy:\n    slo: {target: 99%, rto: 5s}\n"))
        (self.folder / "planted").touch()
        (self.folder / "one.yaml").write_text(yaml.safe_dump(days | {"days": days["days"][1:2]}))
        said += self.command(BIN / "chokepoint", "gameday", "run", draft, "--against", "one.yaml", "--local", "--for", "4s",
                             "--seeds", "2", "--fail-on", "system", "--out", "series", codes=(0, 3))
        series = json.loads((self.folder / "series/series.json").read_text())
        self.assertEqual([one["edit"] for one in series["drift"]],
                         ["components.reviews={replicas: 1}", "components.web.needs.reviews={}"])
        self.assertIn("Drift: new call web → reviews", said)
        self.assertGreater(int(self.game_day(f"series/{vendor}-slow")["impacts"][0]["count"]), 0)

        said += self.command(*init, f"--probe=browse=http://127.0.0.1:8000/browse?token={SECRET}")
        self.assertIn("The asterisks hide", said)
        scenario = yaml.safe_load(draft.read_text())
        self.assertIn("reviews", scenario["components"]["web"]["needs"])
        self.assertEqual(scenario["capabilities"]["buy"]["slo"]["rto"], "5s")
        self.assertNotIn(SECRET, said)
        self.assertEqual([file for file in self.folder.rglob("*") if file.is_file() and SECRET.encode() in file.read_bytes()], [])


class NamedController(InNamespaces):
    ADDRESS = "127.0.0.1:7000"

    def setUp(self):
        super().setUp()
        (self.folder / "shop.yaml").write_text(SHOP)
        self.init("gameday", self.ADDRESS)

    def init(self, folder, address):
        self.command(BIN / "chokepoint", "init", "shop.yaml", "--host", "a=zone-a", "--controller", address,
                     "--probe", "buy=http://127.0.0.1:8000/", "--out", folder)

    def start_controller(self, folder):
        controller = self.start("env", "-C", folder, BIN / "chokepoint-controller", "run", "--config", "controller.yaml")
        self.assertTrue(wait(lambda: answers("http://127.0.0.1:9464/healthz"), 60))
        return controller

    def gameday(self, *words, address=ADDRESS, codes=(0,)):
        return self.command(BIN / "chokepoint", "gameday", *words, "--controller", address, codes=codes)

    def test_gets_the_certificates_of_its_folder(self):
        self.start_controller("gameday")
        self.gameday("list")
        self.gameday("list", address="localhost:7000")
        self.assertNotIn("cannot derive", self.gameday("run", "shop.yaml", "--fault", "zone-a-lost", "--dry-run", codes=(2,)))

    def test_a_stop_is_lifted_after_its_controller_has_ended(self):
        controller = self.start_controller("gameday")
        self.gameday("stop", "--reason=a real outage")
        controller.terminate()
        controller.wait()

        self.assertIn("allowed again", self.command(BIN / "chokepoint", "gameday", "lift"))

        self.assertEqual(chokepoint_processes(), {})
        self.start_controller("gameday")
        self.assertNotIn("a real outage", self.gameday("list", "--json"))
        self.assertIn("there was no stop to lift", self.gameday("lift"))

    def test_a_stop_is_not_lifted_in_a_folder_without_the_state_of_its_controller(self):
        said = self.command(BIN / "chokepoint", "gameday", "lift", codes=(3,))

        self.assertIn("no controller answers", said)
        self.assertFalse((self.folder / "gameday/state").exists())

    def test_a_stop_without_a_reason_is_listed_without_a_colon(self):
        self.start_controller("gameday")
        self.gameday("stop")
        self.assertRegex(self.gameday("list"), r"Stopped by [\w-]+(?![\w:-])")

    def test_at_another_address_gets_them_only_with_setup(self):
        shutil.copytree(self.folder / "gameday", self.folder / "moved")
        config = self.folder / "moved/controller.yaml"
        config.write_text(config.read_text().replace(":7000", ":7001"))
        self.start_controller("moved")

        self.gameday("list", "--setup", "gameday", address="127.0.0.1:7001")
        said = self.gameday("run", "shop.yaml", "--fault", "zone-a-lost", address="127.0.0.1:7001", codes=(2,))
        self.assertRegex(said, "may need TLS: .*--setup, or --authority, --certificate and --key")
        self.assertNotIn("start the controller", said)

    def test_without_tls_still_answers_at_the_address_of_the_folder(self):
        (self.folder / "controller.yaml").write_text(
            f"controller: plain\nlisten: {self.ADDRESS}\nhttp: 127.0.0.1:9464\nstate: state\n")
        self.start_controller(".")
        self.gameday("list")


def enter_namespaces():
    if os.geteuid() != 0 or subprocess.run([*NEW_NAMESPACES, "true"], check=False).returncode != 0:
        print("skipped: needs root and namespaces")
        sys.exit(77)
    os.environ[INSIDE] = "yes"
    os.execvp(NEW_NAMESPACES[0], [*NEW_NAMESPACES, "--mount-proc", "--kill-child", sys.executable, *sys.argv])


if __name__ == "__main__":
    if INSIDE not in os.environ:
        enter_namespaces()
    subprocess.run(["mount", "-t", "tmpfs", "run", "/run"], check=True)  # also hides the host's Docker
    ip("link", "set", "lo", "up")
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]], verbosity=2)
