#!/usr/bin/python3
"""`chokepoint export` writes objects that Chaos Mesh, AWS FIS and Istio accept, and says what it leaves out.
Usage: export_test.py CHOKEPOINT

The schemas in `chaos_tools` contain facts about the three tools.
"""

import copy
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

import jsonschema
import yaml

CHOKEPOINT = sys.argv[1]
HERE = pathlib.Path(__file__).resolve().parent
SHOP = HERE.parents[1] / "scenarios/library/examples/shop.yaml"
ROLE = "arn:aws:iam::111122223333:role/experiments"

# Each state, on each kind of target that has it.
EVERYTHING = """
scenario: everything
horizon: 3h
places: [zone-a, zone-b]
types: {provider: {type: external, takes: 200ms}}
components:
  web: {in: [zone-a, zone-b], replicas: 4, needs: [cart, payment, features, events], software: linux}
  api: {in: zone-a, needs: [cart, payment]}
  cart: {in: [zone-a, zone-b], replicas: 4, needs: [redis, db], software: linux}
  redis: {type: cache, in: zone-a, needs: db}
  db: {type: database, in: zone-a, standby: zone-b}
  events: {type: queue, in: zone-a}
  payment: {type: provider}
  features: {type: config}
capabilities: {buy: web, sell: api}
users: {customers: {rate: 10/s, uses: {buy: 50%, sell: 50%}}}
faults:
  zone-down: {at: 10min, for: 5min, down: zone-a}
  zone-cut: {at: 10min, for: 5min, cut_off: zone-a}
  zone-slow: {at: 10min, for: 5min, slow: zone-a, by: 50ms}
  link-cut: {at: 10min, for: 5min, cut_off: zone-a, towards: zone-b}
  some-down: {at: 10min, for: 5min, down: web, share: 50%}
  cart-cut: {at: 20min, for: 5min, cut_off: cart}
  cart-slow: {at: 20min, for: 90s, slow: cart, by: 200ms}
  cart-slower: {at: 20min, for: 5min, slow: cart, by: 3x}
  cart-fails: {at: 20min, for: 5min, failing: cart, share: 25%}
  call-slow: {at: 20min, for: 5min, slow: web/cart, by: 1s}
  redis-empty: {at: 30min, empty: redis}
  standby-down: {at: 30min, for: 5min, down: db/standby}
  payment-slow: {at: 30min, for: 5min, slow: payment, by: 20s}
  payment-down: {at: 30min, for: 5min, down: payment}
  bad-release: {at: 40min, for: 5min, bad_version: cart}
  bad-features: {at: 40min, for: 5min, bad_version: features}
  kernel-bug: {at: 40min, for: 5min, down: linux}
  spike: {at: 40min, for: 5min, busy: customers, by: 3x}
"""

CLUSTER = {"kind": "List", "items": [
    {"kind": "Service", "metadata": {"name": "payment-api", "namespace": "shop"},
     "spec": {"selector": {"run": "1e3", "tier": "on"}, "ports": [{"port": 80, "targetPort": "http"}]}},
    {"kind": "Deployment", "metadata": {"name": "payments-7", "namespace": "shop"}, "spec": {
        "selector": {"matchLabels": {"run": "1e3"}},
        "template": {"metadata": {"labels": {"run": "1e3", "tier": "on", "more": "x"}},
                     "spec": {"containers": [{"ports": [{"name": "admin", "containerPort": 9},
                                                        {"name": "http", "containerPort": 8081}]}]}}}},
    {"kind": "Deployment", "metadata": {"name": "web", "namespace": "front"}, "spec": {
        "selector": {"matchLabels": {"app": "web-pods"}}, "template": {"spec": {"containers": []}}}},
    {"kind": "Node", "metadata": {"name": "n1", "labels": {"topology.kubernetes.io/zone": "eu-west-1a"}}}]}


def validator(tool):
    schema = yaml.safe_load((HERE / "chaos_tools" / f"{tool}.yaml").read_text())
    jsonschema.Draft202012Validator.check_schema(schema)
    return jsonschema.Draft202012Validator(schema)


class Export(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.everything = self.write("everything.yaml", EVERYTHING)

    def write(self, name, text):
        (self.folder / name).write_text(text)
        return self.folder / name

    def run_export(self, scenario, tool, *more):
        words = [CHOKEPOINT, "export", scenario, "--as", tool, *more]
        return subprocess.run([str(word) for word in words], capture_output=True, text=True, check=False)

    def export(self, scenario, tool, *more):
        """The objects, which fit the schema of the tool, and what was left out, by fault."""
        done = self.run_export(scenario, tool, *more)
        self.assertEqual(done.returncode, 0, done.stderr)
        objects = list(yaml.safe_load_all(done.stdout))
        for one in objects:
            errors = [f"{error.json_path}: {error.message}" for error in validator(tool).iter_errors(one)]
            self.assertEqual(errors, [], done.stdout)
        left_out = dict(line.removeprefix("left out: ").split(" ", 1) for line in done.stderr.splitlines())
        for fault in left_out:
            self.assertIn(f"# - {fault} ", done.stdout)
        return objects, left_out

    def test_a_named_fault_comes_without_scheduled_or_triggered_ones(self):
        done = self.run_export(self.everything, "chaos-mesh", "--fault", "cart-slow",
                               "--set", "faults.follows={when: {slow: cart}, for: 1min, down: api}")
        self.assertEqual([one["kind"] for one in yaml.safe_load_all(done.stdout)], ["NetworkChaos"], done.stderr)
        self.assertRegex(done.stderr, r"^left out: follows: .*\n$")

    def test_chaos_mesh_gets_one_workflow_with_all_faults_at_their_times(self):
        [workflow], left_out = self.export(self.everything, "chaos-mesh", "--name", "payment=api.pay.example",
                                           "--name", "cart=cart:7070", "--name", "db/standby=db-copy")

        self.assertEqual(set(left_out), {"cart-slower", "spike"})
        steps = {step["name"]: step for step in workflow["spec"]["templates"]}
        for step in steps.values():
            for child in step.get("children", []):
                self.assertIn(child, steps)
        self.assertEqual(steps["cart-slow"]["deadline"], "90s")
        self.assertEqual(steps["cart-slow.wait"]["deadline"], "10m")  # after the first fault
        self.assertEqual(steps["cart-slow"]["networkChaos"]["target"]["selector"], {
            "expressionSelectors": [{"key": "app", "operator": "In", "values": ["api", "web"]}]})
        self.assertEqual(steps["some-down"]["podChaos"]["value"], "2")
        self.assertEqual(steps["cart-fails"]["httpChaos"]["port"], 7070)
        self.assertEqual(steps["bad-features"]["podChaos"]["selector"], {"labelSelectors": {"app": "web"}})
        self.assertEqual(steps["standby-down"]["podChaos"]["selector"], {"labelSelectors": {"app": "db-copy"}})
        self.assertEqual(steps["payment-down"]["networkChaos"]["externalTargets"], ["api.pay.example"])

    def test_one_fault_is_one_experiment(self):
        [experiment], _ = self.export(SHOP, "chaos-mesh", "--fault", "redis-lost", "--namespace", "shop")

        self.assertEqual(experiment["metadata"], {"name": "redis-lost", "namespace": "shop"})
        self.assertEqual(experiment["spec"], {"action": "pod-failure", "mode": "all", "duration": "10m",
                                              "selector": {"labelSelectors": {"app": "redis"}}})

    def test_labels_ports_and_namespaces_come_from_the_cluster(self):
        scenario = self.write("pay.yaml", """
            scenario: pay
            horizon: 1h
            places: [zone-a]
            components: {web: {in: zone-a, needs: pay}, pay: {in: zone-a}}
            capabilities: {buy: web}
            users: {customers: {rate: 1/s, uses: buy}}
            faults: {errors: {at: 1min, for: 5min, failing: pay}}""")
        cluster = self.write("cluster.json", json.dumps(CLUSTER))

        unknown = self.run_export(scenario, "chaos-mesh", "--cluster", cluster)
        self.assertEqual(unknown.returncode, 2)
        self.assertIn("no service or workload 'pay'", unknown.stderr)
        [experiment], _ = self.export(scenario, "chaos-mesh", "--cluster", cluster, "--name", "pay=payment-api")

        self.assertEqual(experiment["spec"]["port"], 8081)
        self.assertEqual(experiment["spec"]["selector"], {"namespaces": ["shop"],
                                                          "labelSelectors": {"run": "1e3", "tier": "on"}})
        no_zone = self.run_export(scenario, "chaos-mesh", "--cluster", cluster, "--set", "faults.errors.failing=null",
                                  "--set", "faults.errors.down=zone-a")
        self.assertIn("--name zone-a=eu-west-1a", no_zone.stderr)

    def test_no_tool_destroys_data(self):
        for tool in ("chaos-mesh", "aws-fis", "istio"):
            done = self.run_export("recovery", tool, "--fault", "table-dropped")
            self.assertNotEqual(done.returncode, 0)
            self.assertEqual(done.stdout, "")
            self.assertIn("no tool can revert the destruction of data", done.stderr)

    def test_aws_fis_gets_zones_and_instances(self):
        [template], left_out = self.export(self.everything, "aws-fis", "--name", "zone-a=eu-west-1a", "--role", ROLE)

        actions = template["actions"]
        self.assertEqual(actions["zone-down-eu-west-1a"]["parameters"], {"duration": "PT5M", "scope": "all"})
        self.assertEqual(actions["bad-release-cart"]["startAfter"], ["wait-30M"])
        self.assertEqual(template["targets"]["web-2"]["selectionMode"], "COUNT(2)")
        for action in actions.values():
            self.assertTrue(set(action.get("targets", {}).values()) <= set(template["targets"]))
            self.assertTrue(set(action.get("startAfter", [])) <= set(actions))
        self.assertLessEqual({"zone-slow", "cart-slow", "payment-down", "standby-down", "spike"}, set(left_out))
        self.assertIn("; send them with a load generator", left_out["spike"])
        self.assertNotIn("db", template["targets"])  # the primary must not stop instead of the standby

    def test_aws_fis_stops_no_instances_for_other_services(self):
        services = {"cart": "aws/ecs", "db": "aws/rds", "api": "aws/lambda", "web": "aws/ec2"}
        changes = [f"--set=components.{name}.service={service}" for name, service in services.items()]
        for name in "cart", "db", "api":
            done = self.run_export(self.everything, "aws-fis", *changes, "--fault=lost",
                                   f"--set=faults.lost={{at: 1min, for: 5min, down: {name}}}")
            self.assertEqual((done.returncode, done.stdout), (2, ""))
            self.assertIn(f"stops only EC2 instances, and {name} is {services[name]}", done.stderr)

        [template], left_out = self.export(self.everything, "aws-fis", *changes, "--name=zone-a=eu-west-1a", "--role", ROLE)
        self.assertEqual(set(template["targets"]), {"web-2", "subnets-eu-west-1a"})
        self.assertLessEqual({"zone-down", "bad-release", "kernel-bug"}, set(left_out))
        done = self.run_export(self.everything, "aws-fis", *changes, "--name=zone-a=eu-west-1a", "--fault=zone-down")
        self.assertEqual([name for name, service in services.items() if f"{name} is {service}" in done.stderr],
                         ["cart", "db", "api"])

    def test_aws_fis_says_that_it_takes_a_component_without_service_for_ec2(self):
        words = (self.everything, "aws-fis", "--fault=some-down")
        self.assertIn("web runs on EC2 instances", self.run_export(*words).stdout)
        known = self.run_export(*words, "--set=components.web.service=aws/ec2").stdout
        self.assertIn("aws:ec2:stop-instances", known)
        self.assertNotIn("web runs on EC2 instances", known)

    def test_istio_gets_a_virtual_service_for_each_fault_of_requests(self):
        services, left_out = self.export(self.everything, "istio")

        by_name = {service["metadata"]["name"]: service["spec"]["http"] for service in services}
        self.assertEqual(by_name["cart-fails-cart"][0]["fault"],
                         {"abort": {"percentage": {"value": 25}, "httpStatus": 503}})
        self.assertEqual(by_name["call-slow-cart"][0]["match"], [{"sourceLabels": {"app": "web"}}])
        self.assertNotIn("fault", by_name["call-slow-cart"][1])  # for everybody else
        self.assertLessEqual({"zone-down", "some-down", "redis-empty"}, set(left_out))

    def test_the_schemas_refuse_what_the_tools_refuse(self):
        [experiment], _ = self.export(SHOP, "chaos-mesh", "--fault", "redis-lost")
        for path, value in [(["spec", "action"], "pod-failed"), (["spec", "value"], 50), (["spec", "durations"], "1m"),
                            (["spec", "mode"], "fixed")]:
            broken = copy.deepcopy(experiment)
            broken[path[0]][path[1]] = value
            self.assertFalse(validator("chaos-mesh").is_valid(broken), path)

    def test_says_what_is_missing(self):
        nothing = self.run_export(SHOP, "istio")
        self.assertEqual(nothing.returncode, 2)
        self.assertIn("choose one with --fault: bad-release,", nothing.stderr)
        impossible = self.run_export(SHOP, "istio", "--fault", "zone-lost")
        self.assertEqual((impossible.returncode, impossible.stdout), (2, ""))
        self.assertIn("not zones", impossible.stderr)
        misspelt = self.run_export(SHOP, "istio", "--fault", "redis-lost", "--name", "rediss=r")
        self.assertIn("did you mean 'redis'?", misspelt.stderr)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
