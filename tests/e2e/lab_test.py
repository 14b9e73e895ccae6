"""Faults on files and packets in the lab, where nobody needs root. Usage: lab_test.py FOLDER_OF_PROGRAMS"""
import configparser
import csv
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import tomllib
import unittest
from xml.etree import ElementTree

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from network import wait  # noqa: E402

AGENT = pathlib.Path(sys.argv.pop(1)) / "chokepoint-agent"
CONFIG = """
agent: laptop
state: {0}/state
files: {{features: {{path: {0}/features, entry: "feature-{{n}}"}}}}
interfaces: {{loop: {{interface: lo, peers: [127.9.0.0/16]}}}}
"""
# In the lab: injects the fault, runs a command during it, and reverts it.
TRY = """
"$0" apply "$1/fault" --config "$1/agent.yaml" > "$1/log" & agent=$!
until grep -q injected "$1/log" || ! kill -0 $agent; do sleep 0.02; done
sh -c "$2" during "$1"; kill -INT $agent; wait $agent; [ $? -eq 130 ]
"""


def lab(*command):
    return [str(AGENT), "lab", *command]


class Lab(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="chokepoint-lab-"))
        self.addCleanup(shutil.rmtree, self.folder)
        (self.folder / "agent.yaml").write_text(CONFIG.format(self.folder))
        (self.folder / "features").write_text("one\n")

    def during(self, fault, command):
        (self.folder / "fault").write_text(f"duration: 1min\n{fault}\n")
        (self.folder / "log").write_text("")  # or TRY could find the word of an earlier fault
        done = subprocess.run(lab("sh", "-c", TRY, str(AGENT), str(self.folder), command),
                              capture_output=True, text=True, timeout=30, check=False)
        self.assertEqual(done.returncode, 0, done.stderr + (self.folder / "log").read_text())
        return done.stdout

    def test_a_file_grows_and_comes_back(self):
        inside = self.during("config_bloat: {file: features, entries: 99}", 'wc -l < "$1/features"')
        self.assertEqual(int(inside), 100)
        self.assertEqual((self.folder / "features").read_text(), "one\n")

    def test_a_grown_file_is_valid_for_the_parser_of_its_format(self):
        def ini_keys(text):
            parser = configparser.ConfigParser()
            parser.read_string(text)
            return parser["s"]

        def variables(text):
            shown = subprocess.run(["env", "-i", "sh", "-eac", text + "\nunset PWD; /usr/bin/env -u _ -u SHLVL"],
                                   capture_output=True, text=True, check=True)
            return shown.stdout.splitlines()

        cases = {"a.toml": ('x = """\n[t]\n"""\n[[s]]\na = [\n[1]]', lambda text: tomllib.loads(text)["s"]),
                 "a.xml": ("<?xml version='1.0'?>\n<r><a/></r>\n<!-- </r> -->", ElementTree.fromstring),
                 "web.config": ("<?xml version='1.0'?><r><a/></r>", ElementTree.fromstring),
                 "state": ('{"a": 1}', json.loads),
                 "a.cfg": ("[s]\r\na = 1", ini_keys),
                 "a.csv": ("a,b", lambda text: list(csv.reader(text.splitlines(), strict=True))),
                 ".env": ("A=1", variables)}
        for name, (text, entries_of) in cases.items():
            with self.subTest(name):
                (self.folder / name).write_text(text)
                (self.folder / "agent.yaml").write_text(
                    f"agent: laptop\nstate: {self.folder}/state.d\nfiles: {{features: {{path: {self.folder}/{name}}}}}\n")
                grown = self.during("config_bloat: {file: features, entries: 50}", f'cat "$1/{name}"')
                self.assertEqual(len(entries_of(grown)), 51)

    def test_packets_are_late_in_the_lab(self):
        self.during("packet_delay: {interface: loop, delay: 50ms}", "true")  # which verifies it

    def test_everything_ends_with_the_command(self):
        seconds = f"600.{os.getpid()}"
        sleeps = lambda: subprocess.run(["pgrep", "-f", f"^sleep {seconds}"], stdout=subprocess.DEVNULL).returncode == 0
        process = subprocess.Popen(lab("sh", "-c", f"sleep {seconds} & wait"))
        self.assertTrue(wait(sleeps, 30))
        process.kill()
        process.wait()
        self.assertTrue(wait(lambda: not sleeps(), 30))


if __name__ == "__main__":
    if subprocess.run(["unshare", "--user", "--map-root-user", "true"], check=False).returncode != 0:
        print("no user namespace can be made here")
        sys.exit(77)
    unittest.main(verbosity=2)
