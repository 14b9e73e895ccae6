"""chokepoint search on manifests: lost nodes, drains and releases in the review, the gate and the remedies."""

import json
import unittest

from further import only_further
from workspace import Workspace

LABELS = {"app": "web"}
APART = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
    {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": LABELS}}]}}
PROBE = {"httpGet": {"path": "/ready", "port": 80}}
BOUND = {"affinity": None, "nodeSelector": {"kubernetes.io/hostname": "node-7"}}
SHARED_CLAIM = {"affinity": None, "volumes": [{"name": "files", "persistentVolumeClaim": {"claimName": "files"}}]}


def resource(kind, name, spec):
    version = {"Deployment": "apps/v1", "PodDisruptionBudget": "policy/v1"}.get(kind, "v1")
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}


def shop(spec=None, pod=None, container=None, budget=1, with_admin=False):
    """Three pods on three nodes, with a readiness probe and a budget. The arguments change that."""
    containers = [{"name": "web", "image": "web:1", "readinessProbe": PROBE} | (container or {})]
    template = {"metadata": {"labels": LABELS}, "spec": {"affinity": APART, "containers": containers} | (pod or {})}
    items = [resource("Deployment", "web", {"replicas": 3, "template": template} | (spec or {})),
             resource("Service", "web", {"type": "LoadBalancer", "selector": LABELS}),
             resource("PersistentVolumeClaim", "files", {"accessModes": ["ReadWriteOnce"]})]
    if budget is not None:
        items.append(resource("PodDisruptionBudget", "web", {"selector": {"matchLabels": LABELS}, "maxUnavailable": budget}))
    if with_admin:
        items.append(resource("Deployment", "admin", {"template": {"spec": {"containers": [{"image": "admin:1"}]}}}))
    return {"apiVersion": "v1", "kind": "List", "items": items}


# With the event that each change breaks or makes unknown, and words of its remedy.
HARMFUL = {
    "bound to a node": (shop(pod=BOUND, budget=None), "machine", "FAILS", "no nodeName"),
    "shared claim": (shop(pod=SHARED_CLAIM), "machine", "FAILS", "ReadWriteMany"),
    "no anti-affinity": (shop(pod={"affinity": None}), "machine", "UNKNOWN", "podAntiAffinity"),
    "no budget": (shop(budget=None), "drain", "UNKNOWN", "PodDisruptionBudget"),
    "budget of zero": (shop(budget=0), "drain", "FAILS", "maxUnavailable: 1"),
    "recreate": (shop(spec={"strategy": {"type": "Recreate"}}), "release", "FAILS", "RollingUpdate"),
    "no readiness probe": (shop(container={"readinessProbe": None}), "release", "FAILS", "readinessProbe"),
}
HARMLESS = {
    "more replicas": shop(spec={"replicas": 5}),
    "two replicas": shop(spec={"replicas": 2}),
    "startup probe": shop(container={"startupProbe": PROBE | {"failureThreshold": 360}}),
    "faster release": shop(spec={"strategy": {"rollingUpdate": {"maxUnavailable": 1, "maxSurge": "100%"}}}),
    "a pool of nodes": shop(pod={"nodeSelector": {"pool": "web"}}),
    "a share as budget": shop(budget="50%"),
}


class Kubernetes(Workspace):
    def search(self, manifests, *flags):
        self.write("new.json", manifests)
        done = self.chokepoint("search", "new.json", "--json", "--max-failures", "1", *flags)
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return done.returncode, json.loads(done.stdout)[0]

    def gate(self, old, new):
        self.write("old.json", old)
        return self.search(new, "--baseline", "old.json")

    @staticmethod
    def answers(report):
        return {row["event"]: row["answer"].removeprefix("ANSWER_") for row in report["events"]}

    def test_a_protected_workload_holds_and_its_zone_is_unknown(self):
        answers = self.answers(self.search(shop())[1])
        self.assertEqual([answers[event] for event in ("machine", "drain", "release", "zone")],
                         ["HOLDS", "HOLDS", "HOLDS", "UNKNOWN"])

    def test_fails_harmful_changes_and_names_their_remedy(self):
        for name, (changed, event, answer, words) in HARMFUL.items():
            with self.subTest(name):
                code, report = self.gate(shop(), changed)
                self.assertEqual((code, self.answers(report)[event]), (1, answer))
                remedies = [remedy["source_text"] for finding in report["findings"] for remedy in finding["remedies"]
                            if finding.get("baseline", {}).get("state") == "BASELINE_STATE_NEW"]
                self.assertIn(words, " ".join(remedies))
                self.assertEqual(self.gate(changed, shop())[0], 0)

    def test_passes_harmless_changes(self):
        for name, changed in HARMLESS.items():
            with self.subTest(name):
                self.assertEqual(self.gate(shop(), changed)[0], 0)

    def test_passes_a_second_replica_without_rules(self):
        loose = {"pod": {"affinity": None}, "budget": None}
        self.assertEqual(self.gate(shop(spec={"replicas": 1}, **loose), shop(**loose))[0], 0)

    def test_names_the_change_that_made_a_single_replica_worse(self):
        code, report = self.gate(shop(spec={"replicas": 1}),
                                 shop(spec={"replicas": 1, "strategy": {"type": "Recreate"}}))
        self.assertEqual(code, 1)
        self.assertIn("web gets a new version", [finding["title"] for finding in report["findings"]])

    def test_fails_for_a_published_workload_without_replicas(self):
        code, report = self.gate(shop(with_admin=True), shop(spec={"replicas": 0}, with_admin=True))
        self.assertEqual(code, 1)
        self.assertIn("stopped:web", [finding["id"] for finding in report["findings"]])

    def test_passes_when_a_stopped_workload_runs_again(self):
        code, _ = self.gate(shop(spec={"replicas": 0}, with_admin=True), shop(spec={"replicas": 1}, with_admin=True))
        self.assertEqual(code, 0)

    def test_proposes_no_spread_that_cannot_be_scheduled(self):
        findings = self.search(shop(pod=SHARED_CLAIM))[1]["findings"]
        self.assertNotIn("spread", [remedy["move"] for finding in findings for remedy in finding["remedies"]])

    def test_compares_with_a_stored_result_only_what_that_tried(self):
        recreated = HARMFUL["recreate"][0]
        stored = self.search(shop())[1]
        self.write("stored.json", [stored])
        self.assertEqual(self.search(recreated, "--baseline", "stored.json")[0], 1)
        stored["candidates"] = [one for one in stored["candidates"] if one["kind"] not in ("node", "drain", "release")]
        del stored["protections"]
        self.write("stored.json", [stored])
        self.assertEqual(self.search(recreated, "--baseline", "stored.json")[0], 0)

    def test_an_export_says_how_to_start_a_release(self):
        self.scenario(faults={"release": {"at": "5min", "new_version": "web"}})
        done = self.chokepoint("export", "shop.yaml", "--as", "chaos-mesh")
        self.assertIn("kubectl rollout restart", done.stdout + done.stderr)

    @only_further
    def test_estimates_agree_with_runs(self):
        for name, (changed, event, _, _) in HARMFUL.items():
            with self.subTest(name):
                self.assertEqual(self.answers(self.search(changed, "--max-runs", "1")[1])[event],
                                 self.answers(self.search(changed)[1])[event])


if __name__ == "__main__":
    unittest.main()
