"""A shop on this host to practise game days on: a web server, an agent that may stop it, and a controller."""

import contextlib
import http.client
import itertools
import json
import os
import pathlib
import random
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.request

from network import wait

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "lab/bench"))
from stored_notes import stored_notes  # noqa: E402

PORTS = itertools.cycle(random.sample(range(10000, 32000), 22000))
LEASE = 2
LATE = 4  # what a busy machine may need on top
HANG = 60  # seconds; a wait for an event that only a broken program uses up

SERVER = """
import http.server, os, pathlib, sys
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        # Without a length, a shop that is killed before its body would seem to have answered.
        self.send_response(200); self.send_header("Content-Length", "4"); self.end_headers(); self.wfile.write(b"open")
    def log_message(self, *words): pass
class Server(http.server.ThreadingHTTPServer):
    allow_reuse_address = True
server = Server(("127.0.0.1", int(sys.argv[1])), Handler)
pathlib.Path(sys.argv[2]).write_text(str(os.getpid()))
server.serve_forever()
"""

SCENARIO = """scenario: shop-stops
horizon: 8s
places: {here: {racks: 1}}
components:
  shop: {in: here, replicas: 1, capacity: 100/s, startup: 100ms}
capabilities: {buy: shop}
users: {people: {rate: 10/s, uses: buy}}
faults: {stops: {at: 2s, for: 3s, down: shop}}
"""


def free_port():
    """Below the ephemeral range, so that no outgoing connection takes it before its server starts."""
    while True:
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(("127.0.0.1", next(PORTS)))
            return probe.getsockname()[1]


def run(*command):
    subprocess.run([str(word) for word in command], check=True, capture_output=True, text=True)


class Shop(unittest.TestCase):
    """Each test has a shop, an agent and a controller of its own."""

    bin = pathlib.Path()
    lease = LEASE
    agent_lost = 3  # seconds
    answer_within = 1  # seconds, after which the shop counts as down
    host = "127.0.0.1"  # of the controller
    credentials = {}  # of people: authority, certificate, key
    session = session_of = None  # of the live page, and the controller that knows it

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.shop_port, self.port, self.http = free_port(), free_port(), free_port()
        self.processes = []
        self.addCleanup(self.tear_down)
        self.prepare()
        (self.folder / "server.py").write_text(SERVER)
        command = [sys.executable, str(self.folder / "server.py"), str(self.shop_port), str(self.folder / "shop.pid")]
        self.spawn("shop", command)
        executable = os.path.realpath(sys.executable)
        (self.folder / "agent.yaml").write_text(
            f"agent: host\nstate: {self.folder}/agent\nlease: {self.lease}s\n"
            f"processes: {{shop: {{pid_file: {self.folder}/shop.pid, executable: {executable},"
            f" restart: {json.dumps(self.from_agent(command))}}}}}\n"
            f"controller: {{address: '{self.host}:{self.port}'{self.more_of_agent()}}}\n"
        )
        (self.folder / "controller.yaml").write_text(
            f"controller: practice\nlisten: {self.host}:{self.port}\nhttp: 127.0.0.1:{self.http}\n"
            f"state: {self.folder}/controller\nprobes: {{buy: {{http: 'http://127.0.0.1:{self.shop_port}/'}}"
            f"{self.more_probes()}}}\n"
            f"{self.more_of_controller()}"
        )
        self.write("scenario.yaml", SCENARIO)
        self.write("deployment.yaml", self.deployment())
        self.controller = self.start_controller()
        self.agent = self.start_agent()
        self.assertTrue(wait(lambda: self.answers() and self.is_connected(), HANG), self.logs())

    def prepare(self):
        """Before anything is written or started."""

    def from_agent(self, command):
        """What the agent has to run so that the command runs here."""
        return command

    def more_of_agent(self):
        return ""

    def more_of_controller(self):
        return ""

    def more_probes(self):
        return ""

    def deployment(self, members=1, guards="outside_band: 2s"):
        binding = ", ".join(["{agent: host, process: shop}"] * members)
        return (
            "deployment: this-host\n"
            f"components: {{shop: {{members: [{binding}]}}}}\n"
            f"probes: {{buy: {{every: 100ms, timeout: 2s}}}}\n"
            "budget: {buy: {outage: 1min}}\n"
            f"guards: {{{guards}, agent_lost: {self.agent_lost}s, steady_before: 500ms, watch_after: 1s, revert_within: 4s}}\n"
        )

    def write(self, name, text):
        (self.folder / name).write_text(text)

    def spawn(self, name, command):
        log = open(self.folder / f"{name}.log", "ab")
        self.addCleanup(log.close)
        process = subprocess.Popen(command, stdout=log, stderr=log, stdin=subprocess.DEVNULL)
        self.processes.append(process)
        return process

    def start_controller(self):
        return self.spawn(
            "controller",
            [str(self.bin / "chokepoint-controller"), "run", "--config", str(self.folder / "controller.yaml")],
        )

    def start_agent(self):
        return self.spawn(
            "agent", [str(self.bin / "chokepoint-agent"), "run", "--config", str(self.folder / "agent.yaml")]
        )

    def core(self):
        """The process that injects and reverts; the agent that we started is its guardian."""
        children = pathlib.Path(f"/proc/{self.agent.pid}/task/{self.agent.pid}/children").read_text()
        return int(children.split()[0])

    def pause_agent(self):
        """The guardian first, which would start another core."""
        self.agent.send_signal(signal.SIGSTOP)
        os.kill(self.core(), signal.SIGSTOP)

    def resume_agent(self):
        os.kill(self.core(), signal.SIGCONT)
        time.sleep(0.1)  # the core says that it lives before its guardian asks
        self.agent.send_signal(signal.SIGCONT)

    def tear_down(self):
        for process in reversed(self.processes):
            if process.poll() is None:
                process.send_signal(signal.SIGCONT)
                process.terminate()
        for process in self.processes:
            try:
                process.wait(10)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()
        try:  # started again by the agent
            os.kill(int((self.folder / "shop.pid").read_text()), signal.SIGKILL)
        except (OSError, ValueError):
            pass

    def logs(self):
        return "".join(f"--- {path.name}\n{path.read_text()}" for path in sorted(self.folder.glob("*.log")))

    def answers(self):
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{self.shop_port}/", timeout=self.answer_within) as answer:
                return answer.read() == b"open"
        except (OSError, http.client.HTTPException):
            return False

    def fetch(self, path, token, method="GET"):
        request = urllib.request.Request(f"http://127.0.0.1:{self.http}{path}", method=method,
                                         headers={"X-Chokepoint-Token": token})
        with urllib.request.urlopen(request, timeout=HANG) as answer:
            return answer.read().decode()

    def link(self):
        return self.gameday("page").stdout.strip()

    def page(self, path):
        """Reads as the live page does, with one session for each controller process."""
        if self.session_of is not self.controller:
            self.fetch("/healthz", "")
            self.session = self.fetch("/api/v1/session", self.link().partition("#")[2], "POST")
            self.session_of = self.controller
        return self.fetch(path, self.session)

    def is_connected(self):
        try:
            return any(agent["is_connected"] for agent in json.loads(self.page("/api/v1/live")).get("agents", []))
        except OSError:
            return False

    def chokepoint(self, *words, timeout=60):
        return subprocess.run(
            [str(self.bin / "chokepoint"), *words], capture_output=True, text=True, check=False, timeout=timeout
        )

    def gameday(self, command, *words):
        who = [word for name, path in self.credentials.items() for word in (f"--{name}", str(path))]
        return self.chokepoint("gameday", command, "--controller", f"{self.host}:{self.port}", *who, *words)

    def plan(self, *more):
        done = self.chokepoint(
            "gameday", "plan", str(self.folder / "scenario.yaml"), "--deployment", str(self.folder / "deployment.yaml"),
            "--seeds", "3", "--out", str(self.folder / "plan.json"), *more,
        )
        self.assertEqual(done.returncode, 0, done.stderr)

    def begin(self):
        """A game day in mid-fault; gives its ID."""
        self.plan()
        started = self.gameday("start", str(self.folder / "plan.json"), "--detach")
        self.assertEqual(started.returncode, 0, started.stderr + self.logs())
        self.assertTrue(wait(lambda: not self.answers(), HANG), self.logs())
        return started.stdout.strip()

    def state(self, identity):
        shown = self.gameday("show", identity, "--json")
        return json.loads(shown.stdout)["status"]["state"].removeprefix("GAME_DAY_STATE_") if shown.stdout else shown.stderr

    def ends_as(self, identity, state, seconds=20):
        self.assertTrue(
            wait(lambda: self.state(identity) == state, seconds), f"{self.state(identity)}\n{self.logs()}"
        )

    def audit(self):
        """All entries; fails when the chain of hashes does not hold."""
        done = subprocess.run(
            [str(self.bin / "chokepoint-controller"), "audit", "--config", str(self.folder / "controller.yaml")],
            capture_output=True, text=True, check=False,
        )
        self.assertEqual(done.returncode, 0, done.stderr)
        return [json.loads(line) for line in done.stdout.splitlines()]

    def steps(self, identity, injection="001"):
        """What was written down of an injection, in order."""
        notes = [note.get("injection", {}) for game_day, note in stored_notes(self.folder / "controller") if game_day == identity]
        return [note["step"].removeprefix("INJECTION_STEP_") for note in notes if note.get("id") == injection]

    def injections(self):
        """How often the agent began to inject something."""
        return (self.folder / "agent.log").read_text().count("injecting ")

    def nothing_is_in_place(self):
        status = subprocess.run(
            [str(self.bin / "chokepoint-agent"), "status", "--config", str(self.folder / "agent.yaml")],
            capture_output=True, text=True, check=False,
        )
        # Tests that run at the same time have faults in other journals.
        self.assertIn(status.stdout, ("no active faults\n", "no active faults in the journals read\n"), self.logs())
        self.assertTrue(wait(self.answers, HANG))


class PatientShop(Shop):
    """For tests that bound no delay: no lease ends, no agent counts as lost, and a slow shop is not down."""

    lease = HANG
    agent_lost = HANG
    answer_within = HANG

    def deployment(self, members=1, guards=f"outside_band: {HANG}s"):
        return super().deployment(members, guards)


class Certificates:
    """For a Shop: behind certificates of an authority that the test makes."""

    def prepare(self):
        self.pki = self.folder / "pki"
        self.issue("init")
        self.issue("issue", "controller", "practice", "--address", self.host)
        self.issue("issue", "operator", "maria")
        self.issue("issue", "agent", "host")
        self.credentials = {"authority": self.pki / "ca.pem", "certificate": self.pki / "maria.pem",
                            "key": self.pki / "maria.key"}

    def issue(self, *words):
        run(self.bin / "chokepoint", "pki", *words, "--folder", self.pki)

    def more_of_agent(self):
        return f", authority: {self.pki}/ca.pem, certificate: {self.pki}/host.pem, key: {self.pki}/host.key"

    def more_of_controller(self):
        return (f"authority: {self.pki}/ca.pem\ncertificate: {self.pki}/practice.pem\nkey: {self.pki}/practice.key\n"
                f"revoked: {self.pki}/revoked.pem\n")
