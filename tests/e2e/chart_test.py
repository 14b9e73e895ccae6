#!/usr/bin/python3
"""Lints and renders the Helm chart. Usage: chart_test.py BIN_FOLDER. Exits 77 (skipped) without helm."""

import hashlib
import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

import yaml
from mock_cluster import rendered, rights_in

BIN = pathlib.Path(sys.argv.pop(1)).resolve()
ROOT = pathlib.Path(__file__).parents[2]
CHART = ROOT / "packages/chart"


def named(chart, kind, name):
    return next(one for one in chart if one["kind"] == kind and one["metadata"]["name"] == name)


class Chart(unittest.TestCase):
    def test_passes_the_linter(self):
        subprocess.run(["helm", "lint", "--strict", CHART, "--set", "namespaces={shop}"], check=True)

    def test_has_the_version_of_the_programs(self):
        version = subprocess.check_output([BIN / "chokepoint", "--version"], text=True).split()[1]
        chart = yaml.safe_load((CHART / "Chart.yaml").read_text())
        self.assertEqual((chart["version"], chart["appVersion"]), (version, version))

    def test_refuses_wrong_values(self):
        for values, complaint in (("nodes=true", "name the namespaces"), ("namespaces={chokepoint}", "a namespace of its own"),
                                  ("namespaces={shop},node=true", "'node'"),
                                  ("namespaces={shop},existingSecrets.agent=a", "operator")):
            done = subprocess.run(["helm", "template", CHART, "--set", values], capture_output=True, text=True, check=False)
            self.assertNotEqual(done.returncode, 0)
            self.assertIn(complaint, done.stderr)

    def test_takes_the_values_of_version_0_6(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.unpack_archive(ROOT / "tests/compatibility/released/0.6.tar.xz", folder)
        text = subprocess.check_output(["helm", "template", CHART, "-f", folder / "0.6/chart/values.yaml"], text=True)
        for effect in ("17min", "library/desk-v2", "tools/chokepoint-agent:frozen", "pull-tools", "arm64", "drill-history"):
            self.assertIn(effect, text)

    def test_writes_valid_configurations(self):
        chart = rendered(CHART, "--set", "nodes=true,targets.cart=shop/cart-v2",
                         "--set", "commands.flush.start={/tools/flush},commands.flush.check={/tools/empty}",
                         "--set", "commands.flush.user=nobody,commands.flush.one_time=true,commands.flush.plays.empty=cache",
                         "--set", "agentVolumes[0].name=tools,agentVolumeMounts[0].name=tools",
                         "--set", "calls.db=db.example.com:5432,probes.buy.http=http://a/")
        for role in ("agent", "controller"):
            with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
                file.write(named(chart, "Secret", f"chokepoint-{role}-config")["stringData"][f"{role}.yaml"])
                file.flush()
                subprocess.run([BIN / "chokepoint", "check", file.name], check=True)
        self.assertIn("/tools/flush", named(chart, "Secret", "chokepoint-agent-config")["stringData"]["agent.yaml"])
        pod = named(chart, "DaemonSet", "chokepoint-agent")["spec"]["template"]["spec"]
        self.assertIn({"name": "tools"}, pod["volumes"])
        self.assertIn({"name": "tools"}, pod["containers"][0]["volumeMounts"])

    def test_a_second_rendering_starts_no_job_and_locks_nobody_out(self):
        for chart in (rendered(CHART), rendered(CHART)):
            self.assertNotIn("Job", [one["kind"] for one in chart])
            (authority,) = {one["data"]["ca.crt"] for one in chart if one.get("type") == "kubernetes.io/tls"}
            for kind, name in (("Deployment", "chokepoint-controller"), ("DaemonSet", "chokepoint-agent")):
                self.assertEqual(named(chart, kind, name)["spec"]["template"]["metadata"]["annotations"]["checksum/authority"],
                                 hashlib.sha256(authority.encode()).hexdigest())

    def test_renders_the_same_with_existing_secrets_and_takes_the_usual_values(self):
        values = ("--set", "existingSecrets.controller=c,existingSecrets.agent=a,existingSecrets.operator=o",
                  "--set", "tolerations[0].key=team,nodeSelector.pool=tools,podAnnotations.owner=sre,resources.limits.memory=2Gi")
        chart = rendered(CHART, *values)
        self.assertEqual(chart, rendered(CHART, *values))
        self.assertNotIn("Secret", [one["kind"] for one in chart])
        controller = named(chart, "Deployment", "chokepoint-controller")["spec"]["template"]
        self.assertEqual(controller["spec"]["volumes"][0]["projected"]["sources"],
                         [{"configMap": {"name": "chokepoint-controller-config"}}, {"secret": {"name": "c"}}])
        self.assertEqual(controller["spec"]["containers"][0]["resources"], {"limits": {"memory": "2Gi"}})
        for pod in (controller, named(chart, "CronJob", "chokepoint-clean-up")["spec"]["jobTemplate"]["spec"]["template"]):
            self.assertIn({"key": "team"}, pod["spec"]["tolerations"])
            self.assertEqual((pod["spec"]["nodeSelector"]["pool"], pod["metadata"]["annotations"]["owner"]), ("tools", "sre"))

    def test_only_secrets_contain_commands_and_probes(self) -> None:
        command = "commands.flush={start: [/flush], check: [/empty], user: nobody, environment: [PASSWORD=s3cret]}"
        for value in (command, "probes.buy={http: 'http://a/?key=s3cret'}", "probes.buy={http: 'http://me:s3cret@a/'}",
                      "probes.buy={http: 'http://a/v2/s3cret0123456789abcdef'}"):
            name, _, text = value.partition("=")
            for certificates in ("{}", '{"controller": "c", "agent": "a", "operator": "o"}'):
                chart = rendered(CHART, "--set-json", f"{name}={json.dumps(yaml.safe_load(text))},existingSecrets={certificates}")
                self.assertEqual([one["kind"] for one in chart if "s3cret" in str(one)], ["Secret"], value)

    def test_agents_have_no_access_to_the_api(self):
        chart = rendered(CHART, "--set", "nodes=true")
        pod = named(chart, "DaemonSet", "chokepoint-agent")["spec"]["template"]["spec"]
        self.assertIs(pod["automountServiceAccountToken"], False)
        self.assertNotIn("serviceAccountName", pod)
        subjects = {subject["name"] for one in chart for subject in one.get("subjects", [])}
        self.assertEqual(subjects, {"chokepoint-controller", "chokepoint-clean-up"})

    def test_rights_cover_only_the_allowed_namespaces_and_nodes_need_their_switch(self):
        chart = rendered(CHART)
        least = rights_in(rendered(CHART, "--set", "platform=false"))
        self.assertEqual({right for right in least if right[0] != "shop"},
                         {("", "nodes", "list"), ("chokepoint", "configmaps", "get"), ("chokepoint", "configmaps", "patch")})
        self.assertEqual(rights_in(chart) - least, {("", "endpointslices", "list"), ("", "services", "get")})
        self.assertEqual(rights_in(rendered(CHART, "--set", "nodes=true")) - rights_in(chart),
                         {("", "nodes", "get"), ("", "nodes", "patch"), ("shop", "pods/eviction", "create")})
        config = named(chart, "Secret", "chokepoint-agent-config")["stringData"]["agent.yaml"]
        self.assertNotIn("interfaces", yaml.safe_load(config))
        self.assertNotIn("hostNetwork", named(chart, "DaemonSet", "chokepoint-agent")["spec"]["template"]["spec"])

    def test_the_security_page_gives_a_reason_for_each_right(self):
        granted = {(resource, verb) for one in rendered(CHART, "--set", "nodes=true") for rule in one.get("rules", [])
                   for resource in rule["resources"] for verb in rule["verbs"]}
        section = (ROOT / "docs/reference/security.md").read_text().partition("## Kubernetes")[2].partition("\n## ")[0]
        rows = re.findall(r"^\| (`.*?) \| (.*?) \| \w.* \|$", section, re.MULTILINE)
        explained = {(resource, verb) for resources, verbs in rows
                     for resource in re.findall("`(.*?)`", resources) for verb in verbs.split(", ")}
        self.assertEqual(explained, granted)


if __name__ == "__main__":
    if not shutil.which("helm"):
        sys.exit(77)
    unittest.main()
