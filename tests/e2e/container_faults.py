"""Faults on one container of any runtime, and what is left when processes of the agent are killed meanwhile.

A test inherits from Faults, and starts a container `web` that answers HTTP on port 8080. It runs in a PID namespace of its own,
so all agents in it are those of the test.
"""

import os
import pathlib
import random
import re
import signal
import subprocess
import time
import urllib.request

from network import wait

PATIENCE = 60  # seconds; only a busy machine needs more than a few
CLOSED = ("packet_loss: {interface: web}", "packet_reject: {interface: web}", "process_pause: {process: web}",
          "cgroup_freeze: {cgroup: web}", "service_block: {service: web}")  # nobody can reach the container
OPEN = ("packet_delay: {interface: web, delay: 5ms}", "packet_bandwidth: {interface: web, rate: 1MB/s}",
        "service_delay: {service: web, delay: 5ms}",
        "stream_delay: {service: web, delay: 5ms}", "stream_bandwidth: {service: web, rate: 1MB/s}",
        "connection_reset: {service: web}", "http_delay: {service: web, delay: 5ms}", "http_abort: {service: web}",
        "config_bloat: {file: switch, entries: 9}", "file_denied: {file: switch}",
        "cpu_limit: {cgroup: web, cores: 50%}", "memory_limit: {cgroup: web, bytes: 200MB}")
KILLED = "process_stop: {process: web}"
LIVES = 4  # of an agent, with each fault
SETTINGS = ("freezer.state", "cpu.cfs_quota_us", "memory.limit_in_bytes", "cgroup.freeze", "cpu.max", "memory.max")
CONFIG = """
agent: node
state: {folder}/agent
{runtime}
interfaces: {{web: {{interface: eth0, peers: [10.0.0.0/8, 172.16.0.0/12], container: web}}}}
services: {{web: {{port: 8080, speaks: http, container: web}}}}
cgroups: {{web: {{container: web}}}}
files:
  switch: {{path: /etc/nsswitch.conf, format: lines, container: web}}
  linked: {{path: /bin/sh, container: web}} # /bin is a link
"""


def agents():
    """All their processes."""
    found = []
    for folder in pathlib.Path("/proc").glob("[0-9]*"):
        try:
            if (folder / "cmdline").read_bytes().startswith(b"chokepoint-"):
                found.append(int(folder.name))
        except OSError:
            pass  # it ended meanwhile
    return found


class Faults:
    """Sub-classes say which container it is."""

    bin = pathlib.Path()
    folder = pathlib.Path()  # with agent.yaml

    def url(self):
        raise NotImplementedError

    def first_process(self):
        """PID of the container; 0 while it does not run."""
        raise NotImplementedError

    def supervise(self):
        """Starts the container again if its supervisor would."""

    def await_restart(self):
        """Waits until the supervisor has started a killed container again, if that is its job."""

    def answers(self):
        try:
            with urllib.request.urlopen(self.url(), timeout=0.5) as answer:
                return answer.status == 200
        except OSError:
            return False

    def setUp(self):
        self.assertTrue(wait(self.answers, PATIENCE), "the container does not answer")

    def agent(self, *words):
        return [str(self.bin / "chokepoint-agent"), *words, "--config", str(self.folder / "agent.yaml")]

    def apply(self, fault, wrapper=()):
        path = self.folder / "fault.yaml"
        path.write_text(f"duration: 1min\n{fault}\n")
        return subprocess.Popen([*wrapper, *self.agent("apply", str(path))], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                text=True)

    def inject(self, fault, wrapper=()):
        """Returns the running command after the fault is active."""
        command = self.apply(fault, wrapper)
        said = ""
        while "injected and verified" not in said:
            line = command.stdout.readline()
            self.assertTrue(line, said)
            said += line
        return command

    def snapshot(self):
        """Of the container: its network, mounts, paused processes, and the settings of its control groups."""
        pid = self.first_process()
        inside = ["nsenter", f"--net=/proc/{pid}/ns/net"]
        found = [subprocess.run([*inside, *words], check=True, capture_output=True, text=True).stdout
                 for words in (("nft", "--stateless", "list", "ruleset"), ("tc", "qdisc", "show"))]
        found[0] = re.sub(r"\b[3-6]\d{4}\b", "PORT", found[0])  # of Docker's resolver, another one after each start
        found += sorted(line.split()[4] for line in pathlib.Path(f"/proc/{pid}/mountinfo").read_text().splitlines())
        groups = set()
        for line in pathlib.Path(f"/proc/{pid}/cgroup").read_text().splitlines():
            _, controllers, path = line.split(":", 2)
            groups.add(pathlib.Path("/sys/fs/cgroup", controllers, path.lstrip("/")))
        for group in sorted(groups):
            found += [f"{name}: {(group / name).read_text()}" for name in SETTINGS if (group / name).exists()]
            if (group / "cgroup.procs").exists() and str(pid) in (group / "cgroup.procs").read_text().split():
                states = [(pathlib.Path("/proc") / one / "stat").read_text().rsplit(")", 1)[1].split()[0]
                          for one in (group / "cgroup.procs").read_text().split()]
                found += [re.sub("[RD]", "S", state) for state in states]  # not paused
        return "\n".join(found)

    def test_cannot_be_reached_during_a_fault(self):
        for fault in CLOSED:
            with self.subTest(fault):
                command = self.inject(fault)
                self.assertFalse(self.answers())
                command.terminate()
                said = command.communicate()[0]
                self.assertIn("reverted and verified", said)
                self.assertTrue(wait(self.answers, PATIENCE), said)

    def test_a_link_in_the_container_leads_nowhere(self):
        command = self.apply("file_denied: {file: linked}")
        said = command.communicate(timeout=PATIENCE)[0]
        self.assertNotEqual(command.returncode, 0)
        self.assertIn("contains a symbolic link", said)

    def test_leaves_nothing_whatever_is_killed(self):
        chance = random.Random(1)
        total = 0
        for fault in (*CLOSED, *OPEN, KILLED):
            with self.subTest(fault):
                kills = sum(self.live(fault, 1 + life // 2, chance, life % 2 == 0) for life in range(LIVES))
                print(f"{fault.split(':')[0]}: {kills} kills in {LIVES} lives, nothing left", flush=True)
                total += kills
        print(f"{total} kills, nothing left", flush=True)
        self.assertGreater(total, LIVES * len(OPEN))

    def live(self, fault, kills, chance, is_active):
        """Injects the fault, and kills as many processes of the agent at random times: meanwhile, or when it is active. Returns how
        many were there."""
        before = self.snapshot()
        command = self.inject(fault) if is_active else self.apply(fault)
        done = 0
        for _ in range(kills):
            time.sleep(chance.uniform(0, 0.3))
            alive = agents()
            if not alive:
                break
            try:
                os.kill(chance.choice(sorted(alive)), signal.SIGKILL)
                done += 1
            except ProcessLookupError:
                pass  # it was faster
        command.terminate()

        def is_over():
            self.supervise()  # a fault that kills the container of a pod is over when it runs again
            return command.poll() is not None and not agents()

        is_in_time = wait(is_over, PATIENCE)
        said = command.communicate()[0]
        self.assertTrue(is_in_time, said)
        if fault == KILLED:
            self.await_restart()
        reverted = subprocess.run(self.agent("revert"), capture_output=True, text=True, check=False)
        said += reverted.stdout + reverted.stderr
        self.assertEqual(reverted.returncode, 0, said)
        self.assertTrue(wait(self.answers, PATIENCE), said)
        self.assertEqual(self.snapshot(), before, said)
        return done
