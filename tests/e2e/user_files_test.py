#!/usr/bin/python3
"""No command loses a user's work, shows a secret or lets text act. Usage: user_files_test.py PROGRAM"""

import csv
import json
import os
import pty
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import yaml

PROGRAM = Path(sys.argv[1]).resolve()
SHOP = """scenario: shop
horizon: 3min
components:
  web: {needs: db}  # ours
  db: {type: database}
capabilities: {buy: web}
users: {people: {rate: 2/s, uses: buy}}
faults:
  lost: {at: 30s, for: 30s, down: db}
"""
EXPORT = ("export", "shop.yaml", "--as", "chaos-mesh")
PLAN = ("gameday", "plan", "gameday/first.yaml", "--deployment", "gameday/deployment.yaml", "--seeds", "2")
CALIBRATE = ("calibrate", "shop.yaml", "run", "--free", "components.db.startup=1s..2s", "--seeds", "1")


def snapshot():
    return {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}


class UserFiles(unittest.TestCase):
    def setUp(self):
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(os.chdir, "/")
        Path("shop.yaml").write_text(SHOP)
        Path("calls.txt").write_text("users -> web -> db\n")

    def command(self, *words, code=0):
        done = subprocess.run([PROGRAM, *words], capture_output=True, text=True, check=False, timeout=100,
                              env={**os.environ, "PATH": os.getcwd()})  # so that init finds no docker
        self.assertEqual(done.returncode, code, f"{words}\n{done.stdout}{done.stderr}")
        return done.stdout + done.stderr

    def test_no_output_replaces_an_input_or_another_scenario(self):
        self.command("init", "shop.yaml")
        self.command("run", "shop.yaml", "--out", "run")
        Path("cluster.json").write_text("{}")
        cases = [(("report", "shop.yaml"), "shop.yaml"), (("report", "run"), "run/record.json"),
                 (("report", "run"), "shop.yaml"), (EXPORT, "shop.yaml"), (EXPORT, "gameday/agent.yaml"),
                 ((*EXPORT, "--cluster", "cluster.json"), "cluster.json"), (PLAN, "gameday/first.yaml"),
                 (PLAN, "gameday/deployment.yaml"), (("import", "calls.txt"), "calls.txt"),
                 (CALIBRATE, "run/record.json"), (CALIBRATE, "gameday/first.yaml")]
        for number, (words, file) in enumerate(cases):
            os.symlink(file, f"soft{number}")
            os.link(file, f"hard{number}")
            before = snapshot()
            for spelling in (file, f"{os.getcwd()}/run/../{file}", f"soft{number}", f"hard{number}"):
                self.assertIn("would replace", self.command(*words, "--out", spelling, code=2))
            self.assertEqual(snapshot(), before)

    def test_a_run_keeps_a_users_file_with_the_name_of_a_result(self):
        Path("series.csv").write_text("my,figures\n")
        before = snapshot()
        self.assertIn("no run wrote", self.command("run", "shop.yaml", "--out", ".", code=2))
        self.assertEqual(snapshot(), before)

    def test_outputs_keep_links_and_modes(self):
        self.command("pki", "init")
        Path("pki/.notes.new").write_text("mine")
        for number in "12":
            Path(f"more{number}.txt").write_text(f"web -> extra{number}\n")
        cases = [((*EXPORT, "-o", "faults.yaml"), "--label=l{}", "faults.yaml"),
                 (("report", "shop.yaml"), "--title=t{}", "report.html"),
                 (("run", "shop.yaml", "--out", "run"), "--seed=1{}", "run/record.json"),
                 (("import", "-o", "draft.yaml", "calls.txt"), "more{}.txt", "draft.yaml"),
                 (("pki", "issue", "agent", "a"), "--renew", "pki/issued.txt")]
        for words, change, file in cases:
            with self.subTest(file):
                self.command(*words)
                real = Path(file).rename(f"real-{words[0]}").resolve()
                real.chmod(0o640)
                os.symlink(real, file)
                for number in "12":  # the second time with a hard link
                    before = real.read_bytes()
                    self.command(*words, change.format(number))
                    self.assertNotEqual(real.read_bytes(), before)
                    self.assertTrue(Path(file).is_symlink())
                    self.assertEqual((real.stat().st_mode & 0o777, real.stat().st_nlink), (0o640, int(number)))
                    os.link(real, f"{real}{number}")
        self.assertEqual(list(Path().rglob(".*")), [Path("pki/.notes.new")])

    def test_a_renewed_key_keeps_its_mode_and_hard_link(self):
        self.command("pki", "init")
        self.command("pki", "issue", "agent", "a")
        key = Path("pki/a.key")
        before = key.read_text()
        key.chmod(0o640)
        os.link(key, "installed.key")
        self.command("pki", "issue", "agent", "a", "--renew")
        self.assertNotEqual(key.read_text(), before)
        self.assertTrue(key.samefile("installed.key"))
        self.assertEqual(key.stat().st_mode & 0o777, 0o640)

    def test_an_output_can_be_a_pipe(self):
        os.symlink("/proc/self/fd/1", "out")
        self.assertEqual(self.command(*EXPORT, "-o", "out"), self.command(*EXPORT))

    def test_calibrate_only_adds_to_its_scenario(self):
        text = SHOP.replace("\n", "\r\n").encode("utf-8-sig")
        Path("shop.yaml").write_bytes(text)
        self.command("run", "shop.yaml", "--set", "components.db.startup=1s", "--out", "run")
        self.command(*CALIBRATE, "--out", "shop.yaml")
        after = Path("shop.yaml").read_bytes()
        self.assertTrue(after.startswith(text + b"variants:"))
        self.assertEqual(after.count(b"\r"), after.count(b"\n"))

    def test_errors_show_no_secrets(self):
        texts = ['{"values": {"x": "badger33', '{"a": "badger33\\q"}', '{"a": "badger33" "b"}', "DB=badger33\n",
                 '{"users": "badger33", "horizon": "badger33"}', "kind: Secret\ndata: {x: badger33\n",
                 "%YAML badger33\n---\n", "x: *badger33\n", SHOP + "password: badger33\n",
                 SHOP + "url: postgres://me:badger33@db/\n", SHOP + "start: https://me:badger33@db/\n",
                 SHOP + "env:\n  X: badger33: a\n", SHOP + "token:\n  @badger33\n"]
        readers = [("import",), ("check",), ("check", "--json"), ("report",), ("sweep", "plan"),
                   ("check", "shop.yaml", "--deployment"), ("init", "shop.yaml", "--cluster")]
        for text in texts:
            Path("input").write_text(text)
            for words in readers:
                with self.subTest(text=text, words=words):
                    self.assertNotIn("badger", self.command(*words, "input", code=2))

    def test_control_characters_are_shown_as_text(self):
        Path("bad.yaml").write_text('scenario: shop\ncomponents: {"web\\e[31m": {}}\n')
        Path("compose.yaml").write_text('services:\n  web: {image: web}\n  "a\\e[31m": {image: a, profiles: [x]}\n')
        for said in (self.command("check", "bad.yaml", code=2), self.command("import", "compose.yaml"),
                     self.command("run", "shop.yaml", "--out", "a\x1b[31m")):
            self.assertNotIn("\x1b", said)
            self.assertIn("\\u001b[31m", said)
        self.assertIn("\x1b", json.loads(self.command("check", "--json", "bad.yaml", code=2))["mistakes"][0]["message"])

    def test_a_terminal_gets_no_control_characters_either(self):
        reader, writer = pty.openpty()
        self.addCleanup(os.close, reader)
        self.addCleanup(os.close, writer)
        subprocess.run([PROGRAM, "new", "a\x1b[2J\x1b[31m"], stdout=writer, check=True, env={"TERM": "xterm"})
        self.assertIn(b"a\\u001b[2J\\u001b[31m", os.read(reader, 4096))

    def test_text_stays_in_yaml_comments(self):
        for line_end in "\n\r\x85\u2028":
            name = f"a{line_end}extra: 1 #"
            self.command(*EXPORT, "--label", name, "-o", "faults.yaml")
            self.command("new", name)
            Path(name + "2").write_text(SHOP)
            self.command("init", name + "2", "--out", name + "3")
            for file in ("faults.yaml", name, name + "3/first.yaml"):
                self.assertNotIn("extra", yaml.safe_load(Path(file).read_text()))

    def test_suggested_commands_quote_paths(self):
        self.assertEqual(shlex.split(self.command("new", "it's $a; b"))[-1], "it's $a; b")
        self.assertEqual(shlex.split(self.command("import", "calls.txt", "-o", "a b").splitlines()[-1])[-1], "a b")
        self.assertIn("--config 'c d'/agent.yaml", self.command("init", "shop.yaml", "--out", "c d"))

    def test_csv_has_no_formulas(self):
        Path("sweep.yaml").write_text("sweep: s\nscenario: shop.yaml\nruns: 1\n"
                                      "vary: {text: {set: about, values: ['=1+1', '-1+1', '+A1', '-1.5']}}\n")
        self.command("sweep", "run", "sweep.yaml", "--out", "s")
        rows = csv.DictReader(self.command("sweep", "report", "s", "--csv").splitlines())
        self.assertEqual([row["text"] for row in rows], ["'=1+1", "'-1+1", "'+A1", "-1.5"])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
