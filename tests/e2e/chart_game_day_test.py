#!/usr/bin/python3
"""Game days with the configurations, certificates and roles of the Helm chart, against a mock cluster. Usage:
chart_game_day_test.py BIN_FOLDER

Everything is in namespaces of the test. Exits 77 (skipped) without root, containerd or helm.
"""

import contextlib
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
import unittest

from mock_cluster import PATIENCE, MockCluster, rendered
from network import wait
from pods_test import enter_namespaces

CHART = pathlib.Path(__file__).parents[2] / "packages/chart"
SCENARIO = """
scenario: shop
places: [zone-a]
components:
  web: {in: zone-a, replicas: 2, startup: 0s, scheduling: {apart: false}, needs: [features]}
  features: {type: config, rollout: 0s}
capabilities: {buy: {needs: web, slo: {target: 99%, p95: 200ms}}}
users: {people: {rate: 4/s, uses: buy, patience: 2s}}
faults:
  latency: {at: 1s, for: 6s, slow: web, by: 400ms}
  kill: {at: 1s, for: 1s, down: web/0}
  drain: {at: 4s, for: 5s, node_drain: web}
  bloat: {at: 12s, for: 3s, bad_version: features}
"""


class ChartGameDay(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (cls.folder / "shop.yaml").write_text(SCENARIO)
        node = cls.nodes.Node(cls.folder)
        cls.addClassCleanup(node.stop)
        cls.cluster = MockCluster(node, rendered(CHART, "--set", "nodes=true"), cls.bin)
        cls.addClassCleanup(cls.cluster.stop)
        for name in ("web-0", "web-1"):
            cls.cluster.list_pod(name, cls.cluster.start_pod(name))
        cls.cluster.start("controller")
        cls.cluster.start("agent", "--node", "node-1")
        assert wait(lambda: cls.run_command("agents").returncode == 0, PATIENCE)

    @classmethod
    def run_command(cls, *words, **more):
        return subprocess.run([cls.bin / "chokepoint", "gameday", *words, "--cluster"], cwd=cls.folder, text=True, check=False,
                              env=cls.cluster.environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, **more)

    def counts_in(self, folder):
        impacts = json.loads((self.folder / folder / "record.json").read_text())["game_day"]["impacts"]
        return {one["cause"]: [f"{part['hit']} of {part['total']} {part['unit']}" for part in one["census"]] for one in impacts}

    def test_a_pod_that_starts_during_a_delay_gets_it_too(self):
        address = self.cluster.start_pod("web-2")
        command = subprocess.Popen([self.bin / "chokepoint", "gameday", "run", "shop.yaml", "--cluster", "--fault", "latency",
                                    "--out", "latency", "--seeds", "2"], cwd=self.folder, env=self.cluster.environment,
                                   text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.addCleanup(command.kill)
        said = ""
        while "injected (verified)" not in said:
            self.assertTrue(line := command.stdout.readline(), said)
            said += line
        self.cluster.list_pod("web-2", address)

        def is_slow():
            began = time.monotonic()
            return self.cluster.is_serving(address) and time.monotonic() - began > 0.4

        self.assertTrue(wait(is_slow, 4), "the new pod answers at once")
        said += command.communicate(timeout=PATIENCE)[0]
        self.assertIn("FAILS. buy p95 4", said)
        self.assertEqual(self.counts_in("latency"), {"latency": ["3 of 3 pods"]})

    def test_each_right_is_needed_and_all_changes_are_reverted(self):
        original = json.loads(json.dumps([self.cluster.objects[kind] for kind in ("nodes", "configmaps")]))
        done = self.run_command("run", "shop.yaml", "--fault", "kill", "--fault", "drain", "--fault", "bloat", "--out", "all",
                                "--seeds", "2", "--as-written", "--set", "capabilities.buy.slo=null", timeout=2 * PATIENCE)
        self.assertIn("the agents have verified each revert, and everything is running again", done.stdout)
        begun = [one["message"].partition("(")[2] for one in self.cluster.events if one["reason"] == "FaultInjected"]
        self.assertEqual(begun[-3:], [f"{kind}) has begun." for kind in ("kill", "drain", "bloat")])
        counts = self.counts_in("all")
        self.assertEqual(counts["kill"], ["1 of 1 pods"])
        self.assertEqual(counts["drain"], ["1 of 1 nodes"])
        self.assertTrue(any(one["spec"].get("unschedulable") for one in self.cluster.changes))
        (enlarged,) = {one["data"]["features.json"] for one in self.cluster.changes if "data" in one} - {
            original[1]["features"]["data"]["features.json"]}
        self.assertGreater(len(json.loads(enlarged)["flags"]), 10000)
        for kind, before in zip(("nodes", "configmaps"), original, strict=True):
            for one in self.cluster.objects[kind].values():
                self.assertEqual(one["metadata"].pop("annotations"), {})
            self.assertEqual(self.cluster.objects[kind], before)
        # The same line of code restarts these two kinds.
        other_kinds = {("shop", kind, "patch") for kind in ("deployments", "daemonsets")}
        for_stop = {("chokepoint", "configmaps", "patch")}
        self.assertEqual(self.cluster.used | for_stop, self.cluster.rights - other_kinds)

    def test_a_plan_names_the_dns_pod_in_a_lost_zone(self):
        done = self.run_command("run", "shop.yaml", "--finding", "place:zone-a", "--for", "5s", "--dry-run", "--seeds", "1")
        self.assertIn("also hits 1 of 1 pod of cluster-dns (kube-system/kube-dns)", " ".join(done.stdout.split()))

    def test_a_probe_reaches_only_services_of_the_allowed_namespaces(self):
        for url in ("http://127.0.0.1:6443/", "http://web.other/", "http://web.shop:81/"):
            done = self.run_command("run", "shop.yaml", "--fault", "latency", "--dry-run", "--probe", f"buy={url}")
            self.assertEqual(done.returncode, 2, done.stdout)
            self.assertIn("is no port of a Service in shop", done.stdout)

    def test_a_secret_in_a_probe_enters_no_plan(self) -> None:
        done = self.run_command("run", "shop.yaml", "--fault", "latency", "--out", "refused",
                                "--probe", "buy=http://web.shop/?token=s3cret")
        self.assertEqual(done.returncode, 2, done.stdout)
        self.assertIn("seems to contain a secret", done.stdout)
        self.assertNotIn("s3cret", done.stdout + "".join(file.read_text() for file in self.folder.glob("refused/*")))
        done = self.run_command("run", "shop.yaml", "--fault", "latency", "--dry-run", "--seeds", "1",
                                "--probe", "buy=http://web.shop/catalogue/57a98d98e4b00679b4a830af")
        self.assertNotIn("seems to contain a secret", done.stdout)

    def replace_controller(self, keeps_history: bool = False) -> None:
        (controller,) = [one for one in self.cluster.daemons if one.args[0].name == "chokepoint-controller"]
        controller.terminate()
        controller.wait()
        self.cluster.daemons.remove(controller)
        if not keeps_history:
            shutil.rmtree(self.folder / "history")
        self.cluster.start("controller")
        self.assertTrue(wait(lambda: self.run_command("agents").returncode == 0, PATIENCE))

    def test_the_stop_and_its_lift_outlive_the_pod(self) -> None:
        for words, is_stopped in ((("stop", "--reason", "a real outage"), True), (("lift",), False)):
            self.assertEqual(self.run_command(*words).returncode, 0)
            self.replace_controller()
            self.assertEqual("a real outage" in self.run_command("list").stdout, is_stopped)

    def test_a_controller_that_cannot_read_the_stop_starts_stopped(self) -> None:
        self.cluster.is_stop_unreadable = True
        self.replace_controller()
        self.cluster.is_stop_unreadable = False
        self.assertIn("whether an earlier stop stands", self.run_command("list").stdout)
        self.assertEqual(self.run_command("lift").returncode, 0)
        self.assertNotIn("whether an earlier stop stands", self.run_command("list").stdout)

    def test_an_unreadable_stop_replaces_no_stop_in_the_store(self) -> None:
        self.assertEqual(self.run_command("stop", "--reason", "a real outage").returncode, 0)
        self.cluster.is_stop_unreadable = True
        self.replace_controller(keeps_history=True)
        self.cluster.is_stop_unreadable = False
        self.assertIn("a real outage", self.run_command("list").stdout)
        self.assertEqual(self.run_command("lift").returncode, 0)

    def test_only_agents_may_have_more_than_64_connections_with_one_certificate(self):
        import grpc

        for role, is_limited in (("agent", False), ("operator", True)):
            keys = grpc.ssl_channel_credentials(*((self.folder / role / name).read_bytes()
                                                  for name in ("ca.crt", "tls.key", "tls.crt")))
            with contextlib.ExitStack() as channels:
                for _ in range(100):
                    channel = grpc.secure_channel("127.0.0.1:7443", keys, [("grpc.use_local_subchannel_pool", 1)])
                    channels.enter_context(channel).unary_unary("/grpc.health.v1.Health/Check")(b"", timeout=PATIENCE)
            self.assertEqual("the next ones are closed" in (self.folder / "controller.log").read_text(), is_limited, role)

    def test_the_clean_up_ends_a_cordon_only_after_its_deadline(self):
        for seconds, stays in ((60, True), (-1, False)):
            undo = {"chokepoint-undo": json.dumps({"until": time.time() + seconds})}
            node = self.cluster.add("nodes", "node-2", {"chokepoint-undo": "true"}, spec={"unschedulable": True})
            node["metadata"]["annotations"] = undo
            subprocess.run(self.cluster.command("controller", "clean-up"), env=self.cluster.environment, check=True)
            self.assertEqual(self.cluster.objects["nodes"].pop("node-2")["spec"], {"unschedulable": True} if stays else {})


if __name__ == "__main__":
    ChartGameDay.nodes = enter_namespaces("helm")
    ChartGameDay.bin = pathlib.Path(sys.argv.pop(1)).resolve()
    unittest.main()
