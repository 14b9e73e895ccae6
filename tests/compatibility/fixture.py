"""Runs the programs in a fresh copy of the released files."""

import json
import os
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


def free_port():
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        return listener.getsockname()[1]


def read_json(path):
    return json.loads(Path(path).read_text())


class ReleasedFiles(unittest.TestCase):
    def setUp(self):
        os.umask(0o022)
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(os.chdir, HERE)
        for archive in (HERE / "released").glob("*.tar.xz"):
            shutil.unpack_archive(archive)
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
