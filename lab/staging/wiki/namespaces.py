"""Hosts on one machine. Each has its own network, processes, /etc, /var and /run, and no link to the machine's network."""

import os
import select
import signal
import subprocess
from pathlib import Path

ADDRESSES = {"a": "10.251.0.1", "b": "10.251.0.2", "c": "10.251.0.3", "edge": "10.251.0.4"}
SWITCH = "switch"  # holds the bridge between the hosts
# The first process of a host. Changes to /etc and /var stay in memory. The loop reaps orphans.
INIT = """set -e
mount -t tmpfs -o mode=755 run /run
mount -t tmpfs shm /dev/shm
for folder in etc var; do
  mkdir -p /run/overlay/$folder/upper /run/overlay/$folder/scratch
  mount -t overlay overlay /$folder \
    -o lowerdir=/$folder,upperdir=/run/overlay/$folder/upper,workdir=/run/overlay/$folder/scratch
done
hostname "$0"
echo ready
exec > /dev/null 2>&1
while :; do sleep infinity & wait || :; done
"""


def identity(pid: int) -> str:
    """The PID, its start time and the boot. Unlike a PID, this is never used again."""
    started = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[19]
    return f"{pid} {started} {Path('/proc/sys/kernel/random/boot_id').read_text()}"


class Hosts:
    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def pid(self, host: str) -> int | None:
        """Of the host's first process, if it still runs."""
        try:
            stored = (self.folder / f"{host}.pid").read_text()
            pid = int(stored.split()[0])
            return pid if identity(pid) == stored else None
        except OSError:
            return None

    def command(self, host: str, *words: str | Path) -> list[str]:
        """Runs `words` on the host, in the present folder."""
        pid = self.pid(host)
        if pid is None:
            raise SystemExit(f"the wiki does not run in {self.folder}; start it with `up`")
        return ["nsenter", f"--target={pid}", "--net", "--mount", "--pid", "--uts", "--ipc", f"--wd={Path.cwd()}", "--",
                *map(str, words)]

    def configure_network(self, host: str, *lines: str) -> None:
        subprocess.run(["nsenter", f"--target={self.pid(host)}", "--net", "ip", "-batch", "-"],
                       input="\n".join(lines) + "\n", text=True, check=True)

    def create(self, host: str) -> None:
        parent = subprocess.Popen(
            ["unshare", "--net", "--pid", "--mount", "--uts", "--ipc", "--fork", "--mount-proc", "bash", "-c", INIT, host],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, start_new_session=True)
        assert parent.stdout
        with parent.stdout as output:
            if (said := output.readline()) != "ready\n":
                raise SystemExit(f"cannot create host {host}: {said.strip()}")
        first = subprocess.run(["pgrep", "--parent", str(parent.pid)], capture_output=True, check=True).stdout
        (self.folder / f"{host}.pid").write_text(identity(int(first)))

    def start(self) -> None:
        self.create(SWITCH)
        self.configure_network(SWITCH, "link add bridge0 type bridge", "link set bridge0 up")
        for host, address in ADDRESSES.items():
            self.create(host)
            self.configure_network(SWITCH, f"link add name to-{host} type veth peer name eth0 netns {self.pid(host)}",
                                   f"link set to-{host} master bridge0 up")
            self.configure_network(host, f"addr add {address}/24 dev eth0", "link set eth0 up", "link set lo up")

    def stop(self) -> None:
        """Kills the first process of each host. The kernel then ends the others, and removes their networks."""
        for host in (*ADDRESSES, SWITCH):
            if pid := self.pid(host):
                process = os.pidfd_open(pid)
                signal.pidfd_send_signal(process, signal.SIGKILL)
                select.select([process], [], [])
                os.close(process)
            (self.folder / f"{host}.pid").unlink(missing_ok=True)
