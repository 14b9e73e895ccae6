#!/usr/bin/python3
"""Plants a secret wherever users can put one, makes each program fail, and searches all that we write or send.

Usage: secrets_test.py BIN
"""

import base64
import contextlib
import json
import os
import pathlib
import re
import subprocess
import threading
import urllib.parse
import urllib.request
import zlib
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import yaml

from derived_setup_test import BIN
from network import wait
from own_faults_test import OnOneHost, listens, run_in_namespaces

# Each secret ends like this, which no rule about the form of a word recognises.
MARK = "zqxjkvw"
FAULT = pathlib.Path("/run/on")
SERVER = "http://127.0.0.1:8080"
THERE = ("--controller", "127.0.0.1:7443")
# Fails while the file of its first argument exists, and then repeats all that it knows, in parts too.
LEAKY = """[ -e "$1" ] || exit 0
shift; echo "failed: $* $DATABASE_URL ${DATABASE_URL#*admin:} $PLAIN $API_TOKEN" >&2; exit 1"""


def secret(place):
    return f"{place}-{MARK}"


def arguments(place):
    return ["--password", secret(f"{place}-flag"), f"redis://:{secret(place + '-url')}@db"]


class Echo(BaseHTTPRequestHandler):
    """During the fault, each answer is an error that repeats a part of the request."""
    posted = []
    stored = []

    def do_GET(self):
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        path = urllib.parse.urlparse(self.path)
        answer = {"jsonrpc": "2.0", "id": 1, "result": "ok", "stored": self.stored}
        if path.path.startswith("/hooks"):
            self.posted.append(sent)
        elif FAULT.exists():
            heard = re.findall(rf"[\w-]+{MARK}", f"{self.path} {sent} {self.headers}")
            answer = {"jsonrpc": "2.0", "id": 1, "error": {"code": 1, "message": "failed: " + " ".join(heard)}}
            if "/api/v1/query" in path.path:
                answer = {"status": "error", "error": answer["error"]["message"]}
        elif "/api/v1/query" in path.path:
            answer = {"status": "success", "data": {"resultType": "vector", "result": [{"metric": {}, "value": [1, "1"]}]}}
        body = json.dumps(answer).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET

    def log_message(self, *_):
        pass


def unpacked(data):
    """A page packs its results."""
    for packed in re.findall(rb"e[JNA][\w+/]{100,}", data):
        with contextlib.suppress(zlib.error, ValueError):
            data += zlib.decompress(base64.b64decode(packed + b"=="))
    return data


class Secrets(OnOneHost):
    def setUp(self):
        super().setUp()
        server = ThreadingHTTPServer(("127.0.0.1", 8080), Echo)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        os.environ["API_TOKEN"] = secret("inherited")
        self.seen = {}
        leaky = self.script("leaky", LEAKY)
        self.own = {"token": self.folder / "token"}
        self.own["token"].write_text(secret("header-file"))
        headers = {"x-api-key": secret("header"), "authorization": {"file": str(self.own["token"]), "scheme": "Bearer"}}

        def command(place, when=FAULT):
            return [leaky, str(when), *arguments(place)]

        def step(name, then):
            return [self.script(name, f'{leaky} /run/fail-{name} "$@" || exit 3; {then}'), *arguments(name)]

        probes = {
            "buy": {"http": {"url": f"{SERVER}/?token={secret('query')}", "method": "POST", "headers": headers,
                             "body": json.dumps({"jsonrpc": "2.0", "id": 1, "method": "buy", "password": secret("body")})}},
            "browse": {"command": command("probe")},
            "watch": {"prometheus": {"url": SERVER, "query": "up", "at_least": 1, "headers": headers}},
            "ledger": {"command": command("invariant", "/run/fail-invariant")}}
        self.describe("{app: {replicas: 1, needs: {db: {timeout: 1s}}}, db: {type: database, external: true}}",
                      "for: 3s, down: db", probes, own={
                          "plays": {"down": "db"}, "user": "root", "timeout": "2s",
                          "environment": [f"DATABASE_URL=postgres://admin:{secret('variable-url')}@db/shop",
                                          f"PLAIN={secret('variable')}"],
                          "start": step("start", f"touch {FAULT}"), "check": step("check", f"test -e {FAULT}"),
                          "undo": step("undo", f"rm -f {FAULT}")})
        scenario = self.folder / "shop.yaml"
        scenario.write_text(scenario.read_text().replace("capabilities: {", "capabilities: {browse: app, watch: app, "))
        (self.folder / "quick.yaml").write_text("guards: {steady_before: 1s, watch_after: 1s, revert_within: 3s}")
        load = self.script("load", f'until [ -e {FAULT} ]; do sleep 0.1; done; exec {leaky} {FAULT} "$@"')
        self.extend("controller", load=[load, *arguments("load")], primaries={"locate": command("primary", "/")},
                    webhook=f"{SERVER}/hooks/{secret('webhook')}", http="127.0.0.1:9464", state=str(self.folder / "state"))
        self.extend("agent", controller="127.0.0.1:7443", state=str(self.folder / "journal"))

    def extend(self, name, **fields):
        if "controller" in fields:
            fields["controller"] = {"address": fields["controller"]}
        path = self.own[name] = self.folder / f"gameday/{name}.yaml"
        path.write_text(yaml.safe_dump({**yaml.safe_load(path.read_text()), **fields}))

    def run_with(self, *words):
        said = self.seen[" ".join(map(str, words)) + f" ({len(self.seen)})"] = self.command(*words, codes=range(5))
        return " ".join(said.split())

    def play_failing(self, step, *words):
        mark = pathlib.Path(f"/run/fail-{step}")
        if step != "invariant":
            mark.touch()
        else:
            threading.Thread(target=lambda: wait(FAULT.exists, 100) and mark.touch()).start()
        said = self.run_with(BIN / "chokepoint", "gameday", "run", "shop.yaml", "--seeds", "3", "--deployment", "quick.yaml",
                             "--invariant", "ledger", "--out", f"day-{len(self.seen)}", "--details", *words)
        if step == "undo":
            for command in ("status", "revert"):
                self.run_with(BIN / "chokepoint-agent", command)
        mark.unlink()
        self.run_with(BIN / "chokepoint-agent", "revert")
        self.assertIn("failed: --password ***", said)

    def assert_nothing_leaks(self):
        self.seen["the webhook"] = "".join(Echo.posted)
        places = {name: text.encode() for name, text in self.seen.items()}
        for top in (self.folder, pathlib.Path("/var/lib"), pathlib.Path("/run/chokepoint")):
            places |= {str(path): unpacked(path.read_bytes()) for path in top.rglob("*")
                       if path.is_file() and path not in self.own.values()}
        leaks = {name: set(re.findall(rb"[\w-]*" + MARK.encode(), data))
                 for name, data in places.items() if MARK.encode() in data}
        self.assertEqual(leaks, {})
        # Each failure has arrived, so that the search proves something.
        for name in ("the webhook", "report.html", "junit.xml", "record.json", "events.jsonl", ".log"):
            self.assertTrue(any(b"failed: --password ***" in data for path, data in places.items() if path.endswith(name)), name)
        return b"".join(places.values()).decode(errors="replace")

    def test_with_a_controller_and_an_agent_that_stay(self):
        for name in ("controller", "agent"):
            log = self.enterContext((self.folder / f"{name}.log").open("w"))
            program = subprocess.Popen([BIN / f"chokepoint-{name}", "run", "--config", self.own[name]], stdout=log, stderr=log)
            self.addCleanup(program.wait)
            self.addCleanup(program.terminate)
        self.assertTrue(wait(lambda: listens(9464), 100))
        self.assertTrue(wait(lambda: "connected" in self.run_with(BIN / "chokepoint", "gameday", "agents", *THERE), 100))

        for step in ("check", "start", "undo", "invariant"):
            self.play_failing(step, *THERE)
            self.assertTrue(wait(lambda: " none " in self.run_with(BIN / "chokepoint", "gameday", "agents", *THERE), 100))
        (self.folder / "primary.yaml").write_text("components: {db: {primary: locate}}")
        self.assertIn("failed: --password ***", self.run_with(
            BIN / "chokepoint", "gameday", "run", "shop.yaml", "--deployment", "primary.yaml", "--dry-run", *THERE))
        self.run_with(BIN / "chokepoint-controller", "audit", "--config", self.own["controller"])
        self.read_live_page()

        everything = self.assert_nothing_leaks()
        for failure in (r"error[^\n]*failed: \*\*\*", r"prometheus says: failed: \*\*\*", r"load[^\n]*failed: --password \*\*\*"):
            self.assertRegex(everything, failure)

    def read_live_page(self):
        def fetch(path, token, method="GET"):
            request = urllib.request.Request(f"http://127.0.0.1:9464{path}", method=method, headers={"X-Chokepoint-Token": token})
            with urllib.request.urlopen(request, timeout=100) as answer:
                return answer.read().decode()

        link = self.run_with(BIN / "chokepoint", "gameday", "page", *THERE)
        session = fetch("/api/v1/session", link.partition("#")[2], "POST")
        days = json.loads(self.run_with(BIN / "chokepoint", "gameday", "list", "--json", *THERE))["game_days"]
        for path in ("/metrics", "/api/v1/live", *(f"/api/v1/game-days/{day['id']}" for day in days)):
            self.seen[path] = fetch(path, session)

    def test_with_local(self):
        self.play_failing("undo", "--local")
        self.assert_nothing_leaks()

    def test_errors_about_the_configurations(self):
        for name, path in self.own.items():
            if name == "token":
                continue
            # Each mistake stands in one long line with the secrets of its entry.
            config = yaml.safe_load(path.read_text())
            for entry in config["probes" if name == "controller" else "commands"].values():
                entry["nonsense"] = 1
            for style in (True, None):
                path.write_text(yaml.safe_dump(config, default_flow_style=style, width=10000))
                for words in ((BIN / "chokepoint", "check", path), (BIN / f"chokepoint-{name}", "run", "--config", path)):
                    said = self.command(*words, codes=(2,))
                    self.assertIn("nonsense", said)
                    self.assertNotIn(MARK, said)


if __name__ == "__main__":
    run_in_namespaces()
