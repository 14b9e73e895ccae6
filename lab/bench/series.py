#!/usr/bin/python3
"""Peak memory of a series of 5 game days and of one of 50, against a mock web server on loopback.

It takes about a quarter of an hour, nearly all of it waiting. Usage: series.py PROGRAM
"""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

SCENARIO = """scenario: mock
components: {web: {replicas: 1, startup: 0s}}
capabilities: {read: web}
users: {people: {rate: 10/s, uses: read}}
"""
GUARDS = "guards: {steady_before: 200ms, watch_after: 500ms, outside_band: 1min}\n"


def peak_megabytes(program: Path, port: str, count: int) -> float:
    """That of the largest process: the command, a simulation, the controller or the agent."""
    days = [{"name": f"day-{number}", "phases": [{"cut_off": "web", "frozen": True, "for": "1s"}]} for number in range(count)]
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for file, text in {"mock": SCENARIO, "guards": GUARDS, "days": json.dumps({"bad_days": "many", "days": days})}.items():
            (folder / f"{file}.yaml").write_text(text, encoding="utf-8")
        with (folder / "log").open("wb") as log:
            command = subprocess.Popen(
                [program, "gameday", "run", "mock.yaml", "--against=days.yaml", "--deployment=guards.yaml", "--out=series",
                 "--local", f"--target=web={port}", f"--probe=read=http://127.0.0.1:{port}/"],
                cwd=folder, stdout=log, stderr=log)
        usage = os.wait4(command.pid, 0)[2]
        if len(list(folder.glob("series/*/record.json"))) != count:
            sys.exit((folder / "log").read_text(encoding="utf-8")[-3000:])
    return usage.ru_maxrss / 1024


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as empty, subprocess.Popen(
            [sys.executable, "-u", "-m", "http.server", "0", "--bind=127.0.0.1"], cwd=empty, stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL, text=True) as server:
        try:
            assert server.stdout is not None
            port = server.stdout.readline().partition(" port ")[2].split()[0]
            few, many = (peak_megabytes(Path(sys.argv[1]).resolve(), port, count) for count in (5, 50))
        finally:
            server.kill()
    print(f"5 days: {few:.0f} MB; 50 days: {many:.0f} MB; ratio: {many / few:.2f}")


if __name__ == "__main__":
    main()
