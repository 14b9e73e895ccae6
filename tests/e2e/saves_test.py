#!/usr/bin/python3
"""Read-only files stay, one of two saves wins, and a studio serves only its user. Set $CHOKEPOINT."""

import fcntl
import http.client
import json
import os
import re
import subprocess
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

from workspace import PROGRAM, Workspace

SHOP = """scenario: shop
horizon: 3min
components:
  web: {needs: db}
  db: {type: database}
capabilities: {buy: web}
users: {people: {rate: 2/s, uses: buy}}
faults:
  lost: {at: 30s, for: 30s, down: db}
"""
SEARCH = ("search", "shop.yaml", "--max-failures", "1", "--without", "web")
FIX = (*SEARCH, "--fix")
CALIBRATE = ("calibrate", "shop.yaml", "run", "--free", "components.db.startup=1s..2s", "--seeds", "1")


def ask(port, method, path, body=None, token="", host="127.0.0.1"):
    link = http.client.HTTPConnection(host, port, timeout=60)
    try:
        link.request(method, path, body, {"X-Chokepoint-Token": token, "Host": f"127.0.0.1:{port}"})
        response = link.getresponse()
        return response.status, response.read().decode()
    finally:
        link.close()


class Saves(Workspace):
    def setUp(self):
        super().setUp()
        self.shop = self.folder / "shop.yaml"
        self.shop.write_text(SHOP)

    def start(self, *words):
        process = self.enterContext(subprocess.Popen([PROGRAM, *words], cwd=self.folder, text=True,
                                                     stdout=subprocess.PIPE, stderr=subprocess.STDOUT))
        self.addCleanup(process.terminate)
        return process

    def studio(self):
        """Its port and its token."""
        port = int(re.search(r":(\d+)/", self.start("studio", "shop.yaml").stdout.readline())[1])
        file = ask(port, "GET", "/api/file")[1]
        return next((port, token) for token in re.findall("[0-9a-f]{32}", ask(port, "GET", "/")[1])
                    if "only the page" not in ask(port, "POST", "/api/file", file, token)[1])

    def test_no_command_replaces_a_read_only_file(self):
        (self.folder / "calls.txt").write_text("users -> web\n")
        for words in (("run", "shop.yaml", "--out", "run"), ("import", "calls.txt", "--out", "draft.yaml"),
                      ("pki", "init"), ("pki", "issue", "operator", "maria")):
            self.assertEqual(self.chokepoint(*words).returncode, 0, words)
        (self.folder / "calls.txt").write_text("users -> web -> db\n")
        (self.folder / "out").write_text("mine")
        for name, words in (
                ("shop.yaml", (*FIX, "safer")), ("shop.yaml", (*CALIBRATE, "--out", "shop.yaml")),
                ("out", (*CALIBRATE, "--out", "out")), ("draft.yaml", ("import", "calls.txt", "--out", "draft.yaml")),
                ("out", ("report", "run", "--out", "out")), ("out", (*SEARCH, "--markdown", "out")),
                ("out", (*SEARCH, "--sarif", "out")),
                ("out", ("export", "shop.yaml", "--as", "chaos-mesh", "--out", "out")),
                ("run/series.csv", ("run", "shop.yaml", "--seed", "2", "--out", "run")),
                ("pki/maria.pem", ("pki", "issue", "operator", "maria", "--renew"))):
            with self.subTest(words):
                (self.folder / name).chmod(0o444)
                before = {path: path.read_bytes() for path in self.folder.rglob("*") if path.is_file()}
                done = self.chokepoint(*words)
                self.assertNotEqual(done.returncode, 0)
                self.assertRegex(done.stderr, r"(?s)is read-only.*chmod u\+w")
                self.assertEqual({path: path.read_bytes() for path in self.folder.rglob("*") if path.is_file()}, before)

    def test_a_fix_that_loses_prints_its_variant(self):
        # A fix stages its text beside the file, and then waits for the lock.
        with open(self.shop, "r+", encoding="utf-8") as held:
            fcntl.lockf(held, fcntl.LOCK_EX)
            fix = self.start(*FIX, "safer")
            while fix.poll() is None and not self.has_staged("safer"):
                time.sleep(0.01)
            held.write(SHOP + "# saved meanwhile\n")
        shown = fix.communicate()[0]
        self.assertNotEqual(fix.returncode, 0)
        self.assertRegex(shown, r"(?s)Nothing was written.*safer:.*was changed while")
        self.assertEqual(self.shop.read_text(), SHOP + "# saved meanwhile\n")

    def has_staged(self, text):
        try:
            return any(text in path.read_text() for path in self.folder.glob(".*.chokepoint-tmp"))
        except FileNotFoundError:
            return False

    def test_one_of_two_studios_wins(self):
        studios = [self.studio(), self.studio()]
        for attempt in range(20):
            file = json.loads(ask(studios[0][0], "GET", "/api/file")[1])
            texts = [SHOP + f"# {tab} {attempt}\n" * 2000 for tab in range(4)]
            with ThreadPoolExecutor(4) as pool:
                saves = [pool.submit(ask, port, "POST", "/api/file", json.dumps(file | {"text": text}), token)
                         for (port, token), text in zip(studios * 2, texts)]
            statuses = [save.result()[0] for save in saves]
            self.assertEqual(sorted(statuses), [200, 409, 409, 409])
            self.assertEqual(self.shop.read_text(), texts[statuses.index(200)])

    def test_a_studio_ends_on_a_signal_that_comes_right_after_its_address(self):
        for _ in range(30):
            studio = self.start("studio", "shop.yaml")
            self.addCleanup(studio.kill)
            studio.stdout.readline()
            studio.terminate()
            self.assertEqual(studio.wait(timeout=60), 0)

    def test_a_studio_keeps_its_port_and_a_read_only_file(self):
        port, token = self.studio()
        self.assertIn("is in use", self.start("studio", "shop.yaml", "--port", str(port)).stdout.readline())
        self.shop.chmod(0o444)
        file = json.loads(ask(port, "GET", "/api/file")[1])
        status, answer = ask(port, "POST", "/api/file", json.dumps(file | {"text": "gone"}), token)
        self.assertEqual((status, self.shop.read_text()), (403, SHOP))
        self.assertIn("read-only", answer)

    @unittest.skipUnless(os.geteuid() == 0, "only root can be a second user")
    def test_a_studio_serves_no_other_user(self):
        port, token = self.studio()
        file = json.dumps(json.loads(ask(port, "GET", "/api/file")[1]) | {"text": "gone"})
        hosts = ["127.0.0.1"] + ["::ffff:127.0.0.1"] * os.path.exists("/proc/net/if_inet6")
        for host in hosts:
            self.assertEqual(ask(port, "GET", "/", host=host)[0], 200)
            os.seteuid(12345)
            try:
                answers = [ask(port, "GET", "/", host=host), ask(port, "GET", "/api/file", host=host),
                           ask(port, "POST", "/api/file", file, token, host)]
            finally:
                os.seteuid(0)
            for status, answer in answers:
                self.assertEqual(status, 403)
                self.assertIn("you are user 12345", answer)
        self.assertEqual(self.shop.read_text(), SHOP)


if __name__ == "__main__":
    unittest.main()
