#!/usr/bin/python3
"""A real Slurm with two nodes, of which one dies, gives the bytes of a local run. Usage: slurm_test.py CHOKEPOINT"""

import os
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

SCENARIO = """scenario: crash
horizon: 10min
places: {zone: {racks: 2}}
components: {web: {in: zone, replicas: 1}}
capabilities: {read: web}
faults: {crash: {at: 1min, for: 60s, down: web}}
"""
SWEEP = """sweep: crashes
scenario: crash.yaml
draw: {repair: {set: faults.crash.for, range: 10s..80s}}
runs: 12
shard_runs: 2
"""
OUT = "it's 100%a #1"
NODES = ("one", "two")
CONFIG = """ClusterName=test
SlurmctldHost=localhost(127.0.0.1)
SlurmctldPort=26817
SlurmUser=root
SlurmdUser=root
AuthType=auth/munge
AuthInfo=socket={folder}/munge.socket,cred_expire=5
StateSaveLocation={folder}/state
SlurmdSpoolDir={folder}/spool-%n
SlurmctldPidFile={folder}/slurmctld.pid
SlurmdPidFile={folder}/slurmd-%n.pid
SlurmctldLogFile={folder}/slurmctld.log
SlurmdLogFile={folder}/slurmd-%n.log
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
SelectType=select/cons_tres
SelectTypeParameters=CR_Core
MaxArraySize=4
MailProg=/bin/true
ReturnToService=1
TaskProlog={folder}/prolog
SlurmdTimeout=5
SchedulerParameters=sched_interval=2
NodeName=one NodeHostname=localhost NodeAddr=127.0.0.1 Port=26818 CPUs=1
NodeName=two NodeHostname=localhost NodeAddr=127.0.0.1 Port=26819 CPUs=1
PartitionName=all Nodes=one,two Default=YES
"""
# Node two never gets further than the start of a shard.
PROLOG = """#!/bin/sh
[ "$SLURMD_NODENAME" = two ] || exit 0
touch {folder}/spool-two/busy
exec sleep 600
"""


def run(*words, **options):
    done = subprocess.run([str(word) for word in words], capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, f"{words}: exit code {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stdout


def wait(what, is_so, seconds=90):
    end = time.monotonic() + seconds
    while not is_so():
        assert time.monotonic() < end, f"not in {seconds} s: {what}"
        time.sleep(0.2)


class Cluster:
    def __init__(self, folder):
        self.folder = folder
        self.processes = {}
        (folder / "state").mkdir()
        (folder / "munge.key").write_bytes(os.urandom(128))
        os.chmod(folder / "munge.key", 0o400)
        (folder / "prolog").write_text(PROLOG.format(folder=folder), encoding="utf-8")
        os.chmod(folder / "prolog", 0o755)
        config = folder / "slurm.conf"
        config.write_text(CONFIG.format(folder=folder), encoding="utf-8")
        os.environ["SLURM_CONF"] = str(config)

    def begin(self):
        folder = self.folder
        self.start("munged", "munged", "--foreground", "--force", f"--socket={folder}/munge.socket",
                   f"--key-file={folder}/munge.key", f"--pid-file={folder}/munge.pid",
                   f"--log-file={folder}/munge.log", f"--seed-file={folder}/munge.seed")
        wait("munged answers", (folder / "munge.socket").exists)
        self.start("slurmctld", "unshare", "--pid", "--fork", "--kill-child", "--mount-proc", "slurmctld", "-D")
        for node in NODES:
            (folder / f"spool-{node}").mkdir()
            self.start(node, "unshare", "--pid", "--fork", "--kill-child", "--mount-proc", "slurmd", "-D", "-N", node)
        wait("both nodes are idle", lambda: self.states() == {"idle"})

    def start(self, name, *command):
        with open(self.folder / f"{name}.out", "w", encoding="utf-8") as out:
            self.processes[name] = subprocess.Popen(command, stdout=out, stderr=out, start_new_session=True)

    def states(self):
        done = subprocess.run(["sinfo", "--noheader", "--Node", "--format=%T"], capture_output=True, text=True,
                              check=False)
        return set(done.stdout.split())

    def kill(self, node):
        """As when the machine loses its power: all its processes are gone at once."""
        self.processes[node].kill()
        self.processes[node].wait()

    def stop(self):
        for process in self.processes.values():
            process.kill()
            process.wait()


def results(folder):
    return {path.name: path.read_bytes() for path in folder.glob("shard-*.pb")}


def test(chokepoint, folder):
    (folder / "crash.yaml").write_text(SCENARIO, encoding="utf-8")
    sweep = folder / "sweep.yaml"
    sweep.write_text(SWEEP, encoding="utf-8")
    run(chokepoint, "sweep", "run", sweep, "--out", folder / "local")
    expected = results(folder / "local")
    assert len(expected) == 6

    cluster = Cluster(folder)
    try:
        cluster.begin()
        told = run(chokepoint, "sweep", "submit", sweep, "--out", folder / OUT, "--to", "slurm",
                   "--max-tasks", "4", "--", "--partition=all")
        assert told.startswith("Submitted batch job"), told
        wait("node two has a shard", (folder / "spool-two" / "busy").exists)
        cluster.kill("two")
        wait("all shards are done", lambda: results(folder / OUT).keys() == expected.keys())
        assert results(folder / OUT) == expected
        assert "12 runs" in run(chokepoint, "sweep", "report", folder / OUT)
    finally:
        cluster.stop()


def main():
    if os.geteuid() != 0 or not all(map(shutil.which, ("slurmctld", "slurmd", "munged"))):
        print("needs root and Slurm: skipped")
        sys.exit(77)
    if os.environ.get("CHOKEPOINT_UNSHARED") is None:  # its own loopback: no port is taken
        os.environ["CHOKEPOINT_UNSHARED"] = "yes"
        os.execvp("unshare", ["unshare", "--net", sys.executable, *sys.argv])
    run("ip", "link", "set", "lo", "up")
    run("ip", "address", "add", "10.99.0.1/32", "dev", "lo")  # Slurm finds no host if there is only 127.0.0.1
    with tempfile.TemporaryDirectory() as name:
        test(sys.argv[1], Path(name))


main()
