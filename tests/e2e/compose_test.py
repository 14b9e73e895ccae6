#!/usr/bin/python3
"""Faults on a container of Docker Compose. Usage: compose_test.py BIN_FOLDER

Docker and everything else is in namespaces of the test. Exits 77 (skipped) without root or Docker.
"""

import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
import unittest

from container_faults import CONFIG, PATIENCE, Faults
from network import NEW_NAMESPACES, wait

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "lab/staging/compose"))
import hosts

INSIDE = "CHOKEPOINT_COMPOSE_IS_INSIDE"
HOST = "host-2"  # which runs only the application


def skip(why):
    print("skipped:", why)
    sys.exit(77)


class Compose(Faults, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (cls.host,) = cls.enterClassContext(hosts.shop(cls.folder, [HOST]))
        (cls.folder / "agent.yaml").write_text(CONFIG.format(folder=cls.folder, runtime=f"""
docker: {cls.host.socket}
containers: {{web: {{compose: shop/app}}}}"""))

    def url(self):
        return f"http://{self.host.address}:8081/healthz"

    def docker(self, *words):
        return subprocess.run([*self.host.docker, *words], check=True, capture_output=True, text=True).stdout.strip()

    def first_process(self):
        return int(self.docker("inspect", "--format", "{{.State.Pid}}", "shop_app_1"))

    def test_stays_down_until_the_revert_starts_it(self):
        command = self.inject("process_stop: {process: web}")
        time.sleep(2)  # `restart: always` would have started it
        self.assertEqual(self.first_process(), 0)
        command.terminate()
        said = command.communicate()[0]
        self.assertIn("reverted and verified", said)
        self.assertTrue(wait(self.answers, PATIENCE), said)

    def test_faults_count_the_traffic_of_the_container(self):
        for fault, unit in (("service_delay: {service: web, delay: 5ms}", "packet"), ("service_block: {service: web}", "packet"),
                            ("process_pause: {process: web}", "connection"), ("cgroup_freeze: {cgroup: web}", "connection")):
            command = self.inject(fault)
            self.assertEqual(self.answers(), "delay" in fault, fault)
            command.terminate()
            self.assertRegex(command.communicate()[0], rf"it touched [1-9]\d* {unit}")
            self.assertTrue(wait(self.answers, PATIENCE))

    def test_a_name_is_resolved_as_the_container_does(self):
        config = self.folder / "names.yaml"
        config.write_text((self.folder / "agent.yaml").read_text().replace(
            "services: {", "services: {peer: {address: app, port: 8080, container: web}, "))
        fault = self.folder / "fault.yaml"
        fault.write_text("{duration: 1s, service_delay: {service: peer, delay: 5ms}}")
        done = subprocess.run([self.bin / "chokepoint-agent", "apply", fault, "--config", config], capture_output=True, text=True,
                              check=False)
        address = self.docker("inspect", "--format", "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}", "shop_app_1")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn(f"port 8080 of {address}/32", done.stdout)

    def test_a_restart_during_a_packet_fault_leaves_nothing(self):
        command = self.inject("packet_loss: {interface: web}")
        self.docker("restart", "--time", "0", "shop_app_1")
        said = command.communicate(timeout=PATIENCE)[0]
        self.assertIn("the container ended", said)
        self.assertTrue(wait(self.answers, PATIENCE), said)


if __name__ == "__main__":
    if os.geteuid() != 0:
        skip("Docker needs root")
    for program in ("dockerd", "docker-compose", "nft"):
        if not shutil.which(program):
            skip(f"no {program}")
    if INSIDE not in os.environ:
        if subprocess.run([*NEW_NAMESPACES, "true"], check=False, capture_output=True).returncode != 0:
            skip("no namespaces can be made here")
        os.environ[INSIDE] = "1"
        os.execvp("unshare", [*NEW_NAMESPACES, "--kill-child", "--mount-proc", sys.executable, *sys.argv])
    Compose.bin = pathlib.Path(sys.argv.pop(1)).resolve()
    unittest.main()
