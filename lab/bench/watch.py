#!/usr/bin/python3
"""What an agent's watch costs on a host with 2,000 processes and 50,000 connections. Usage, as root: watch.py BIN_FOLDER"""

import os
import resource
import signal
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

PROCESSES, CONNECTIONS_EACH = 2000, 25
PORTS = range(7001, 7009)
INSIDE = "CHOKEPOINT_BENCH_IS_INSIDE"


def serve(port: int) -> None:
    """Forks a process that accepts connections, and keeps them."""
    with socket.create_server(("127.0.0.1", port), backlog=4096) as listener:
        if os.fork() == 0:
            kept = []
            while True:
                kept.append(listener.accept()[0])


def call(port: int) -> None:
    """Forks a process with idle connections, and waits until it has them."""
    ready, done = os.pipe()
    if os.fork() == 0:
        kept = [socket.create_connection(("127.0.0.1", port)) for _ in range(CONNECTIONS_EACH)]
        os.write(done, bytes([len(kept)]))
        signal.pause()
    os.read(ready, 1)
    os.close(ready)
    os.close(done)


def usage_of(pid: str) -> tuple[float, float]:
    """Seconds of processor time, and the largest resident megabytes."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    peak = next(line for line in Path(f"/proc/{pid}/status").read_text().splitlines() if line.startswith("VmHWM"))
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK"), int(peak.split()[1]) / 1000


def main(programs: Path) -> None:
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    subprocess.run(["mount", "-t", "tmpfs", "run", "/run"], check=True)
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    for port in PORTS:
        serve(port)
    for number in range(PROCESSES):
        call(PORTS[number % len(PORTS)])
    last = int(Path("/proc/sys/kernel/ns_last_pid").read_text())
    seen: dict[str, tuple[float, float, float, float]] = {}  # by PID: its use, and when it was first and last seen
    with tempfile.TemporaryDirectory() as folder, subprocess.Popen(
            [programs / "chokepoint", "init", "--local", "--probe", f"use=tcp://127.0.0.1:{PORTS[0]}"], cwd=folder) as init:
        while init.poll() is None:
            for pid in map(str, range(last, int(Path("/proc/sys/kernel/ns_last_pid").read_text()) + 1)):
                try:
                    if Path(f"/proc/{pid}/exe").readlink().name == "chokepoint-agent":
                        seen[pid] = (*usage_of(pid), seen[pid][2] if pid in seen else time.monotonic(), time.monotonic())
                except (OSError, StopIteration):
                    continue  # it has ended
            time.sleep(0.05)
    used, megabytes, first, end = max(seen.values())
    print(f"the watch took {end - first:.1f} s, {used / (end - first):.3f} of a core, and {megabytes:.0f} MB")


if __name__ == "__main__":
    if INSIDE not in os.environ:
        os.environ[INSIDE] = "yes"
        os.execvp("unshare", ["unshare", "--mount", "--net", "--pid", "--fork", "--mount-proc", "--kill-child",
                              sys.executable, *sys.argv])
    main(Path(sys.argv[1]).resolve())
