"""Runs the programs in a fresh copy of the released files."""

import json
import os
import re
import shlex
import shutil
import socket
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
BIN = Path(os.environ.get("CHOKEPOINT_BIN", ROOT / "build/dev/bin")).resolve()
MAIN_LIST = re.compile(r"(\[\])?(\.(findings|measures|verdicts|runs|designs|points|items))?\[\]|\.runs\[\]\.results\[\]")
# The keys of stored game days that the changelog has removed.
REMOVED = re.compile(r"(injections\[\]|\.injection)\.(primitive|peer|value) |verdicts\[\]\.held |measures\[\]\.surprise "
                     r"|\.circumstances_of ")


def free_port():
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        return listener.getsockname()[1]


def read_json(path):
    return json.loads(Path(path).read_text())


def typed_keys(value, measures, path=""):
    kind = "number" if type(value) in (int, float) else type(value).__name__
    found = {f"{path} ({kind})"}
    if isinstance(value, list):
        return found.union(*(typed_keys(one, measures, path + "[]") for one in value))
    if not isinstance(value, dict):
        return found
    if measures and path.endswith(".measures[]") and "scope" in value:
        found.add(f"{path} {value['scope']} {value['name']}")
    return found.union(*(typed_keys(one, measures, f"{path}.{key}") for key, one in value.items()))


def lost_keys(old, new, measures=True):
    """The keys, with their types, and the names of measures that only the old JSON has."""
    now = typed_keys(new, measures)
    lists = [key.removesuffix(" (list)") + "[]" for key in now if key.endswith(" (list)")]
    # Another prediction may leave a list empty, but not the main lists of a result.
    empty = tuple(one for one in lists if not MAIN_LIST.fullmatch(one) and not any(key.startswith(one) for key in now))
    return sorted(key for key in typed_keys(old, measures) - now if not key.startswith(empty) and not REMOVED.search(key))


def finding_ids(reports):
    return {one["id"] for report in reports for name in ["findings", "unconfirmed"] for one in report.get(name, [])}


def fingerprints(sarif):
    marks = [result["partialFingerprints"] for run in sarif["runs"] for result in run["results"]]
    return {one["findingId/v1"] for one in marks if "changeId/v1" not in one}


class ReleasedFiles(unittest.TestCase):
    releases = ["0.1", "0.2"]

    def setUp(self):
        os.umask(0o022)
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(os.chdir, HERE)
        for release in self.releases:
            shutil.unpack_archive(HERE / f"released/{release}.tar.xz")
        for path in HERE.glob("*.yaml"):
            shutil.copy(path, ".")

    def call(self, line, codes=(0,), program="chokepoint"):
        done = subprocess.run([BIN / program, *shlex.split(line)], capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, codes, f"{line}\n{done.stdout[-2000:]}{done.stderr}")
        return done

    def result(self, line):
        """The JSON of a command, whether its expectations are met or missed."""
        return json.loads(self.call(f"{line} --json", (0, 1)).stdout)

    def refusal(self, line, program="chokepoint"):
        return self.call(line, (2,), program).stderr

    def serve(self, program, line, *ports):
        server = self.enterContext(subprocess.Popen([BIN / program, *shlex.split(line)], text=True,
                                                    stdout=subprocess.PIPE, stderr=subprocess.DEVNULL))
        self.addCleanup(server.terminate)
        for port in ports:
            while True:
                self.assertIsNone(server.poll(), f"{program} has ended")
                try:
                    socket.create_connection(("127.0.0.1", port)).close()
                    break
                except ConnectionRefusedError:
                    time.sleep(0.05)
        return server

    def start_controller(self, state):
        """Returns the flag with which clients reach it, and its HTTP port."""
        grpc, http = free_port(), free_port()
        Path("local.yaml").write_text(json.dumps({"controller": "staging", "state": str(Path(state).resolve()),
                                                  "listen": f"127.0.0.1:{grpc}", "http": f"127.0.0.1:{http}"}))
        self.serve("chokepoint-controller", "run --config local.yaml", grpc, http)
        return f"--controller 127.0.0.1:{grpc}", http
