"""The gate judges the changed component: its entries, and a law that the rest of the system changes none of them."""

import json
import os
import random
import shutil
import signal
import subprocess
import time
import unittest

from further import usual_or_further
from search_changes_test import CLOUD, CLUSTER, SINGLE
from workspace import PROGRAM, Workspace

SCALED = CLUSTER.replace("  replicas: 3\n", "") + """---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {kind: Deployment, name: web}
  minReplicas: 3
  maxReplicas: 8
"""
BUDGET = "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web}\n" \
         "spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}\n"
HOSTS = CLUSTER[:CLUSTER.index("spec: {defaultBackend")] + "spec:\n  rules:\n" + "".join(
    f"  - {{host: {host}.example.org, http: {{paths: [{{backend: {{service: {{name: web}}}}}}]}}}}\n" for host in ("shop", "www"))
ROUTE = "apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: door}\n" \
        "spec: {hostnames: [shop.example.org, www.example.org], rules: [{backendRefs: [{name: web, port: 80}]}]}\n"
POOLS = """resource "azurerm_kubernetes_cluster" "apps" {
  location = "westeurope"
  default_node_pool {
    node_count = 3
    zones      = [1, 2, 3]
  }
}
resource "azurerm_kubernetes_cluster_node_pool" "work" {
  kubernetes_cluster_id = azurerm_kubernetes_cluster.apps.id
  node_count            = 6
  zones                 = ["1", "2", "3"]
}
"""
TASKS = SINGLE + 'resource "aws_ecs_service" "faq" {\n  launch_type   = "FARGATE"\n  desired_count = 4\n}\n'
GROUP = 'resource "aws_autoscaling_group" "web" {\n  min_size = 3\n  max_size = 3\n  desired_capacity = 3\n}\n'
CACHE = CLOUD + 'resource "aws_elasticache_replication_group" "carts" {\n  automatic_failover_enabled = true\n}\n'
MODULE = 'module "db" {\n  source = "acme/db/aws"\n  multi_az = true\n  backup_retention_period = 14\n  size = 4\n}\n'
RELEASE = """apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: certificates}
spec:
  chart: {spec: {chart: cert-manager, sourceRef: {kind: HelmRepository, name: jetstack}}}
  values:
    replicaCount: 2
    podDisruptionBudget:
      enabled: true
"""
COMPOSE = "services:\n  web:\n    image: shop\n    ports: ['80:80']\n    deploy:\n      replicas: 3\n"
RATES = "---\n" + CLUSTER[:CLUSTER.index("---\napiVersion: networking")].replace("web", "rates").replace("replicas: 3",
                                                                                                         "replicas: 1")
TEXTS = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: texts}\ndata:\n" + "".join(f"  k{n}: old\n" for n in range(70))
SECTIONS = RELEASE + "    webhook:\n      replicas: 2\n    backup:\n      schedule: [daily]\n    zones: [a.org, b.org]\n"
BALANCER = """Resources:
  Door:
    Type: AWS::ElasticLoadBalancingV2::LoadBalancer
    Properties:
      LoadBalancerAttributes:
        - {Key: idle_timeout.timeout_seconds, Value: 30}
        - {Key: deletion_protection.enabled, Value: true}
"""
DOOR = 'resource "aws_lb" "door" {\n  name = "entrance"\n}\n'

# The file, its old and new text, the exit code, and what the summary must say.
CASES = {
    "replicas": ("app.yaml", CLUSTER, CLUSTER.replace("replicas: 3", "replicas: 1"), 1, "app.yaml:5`: web: replicas 3 → 1"),
    "a margin": ("app.yaml", CLUSTER, CLUSTER.replace("replicas: 3", "replicas: 2"), 0, "No worse: web: replicas 3 → 2"),
    "a lost line": ("app.yaml", CLUSTER, CLUSTER.replace("  replicas: 3\n", ""), 1, "app.yaml:5`: web: replicas 3 → 1"),
    "another kind": ("app.yaml", CLUSTER, CLUSTER.replace("Deployment", "StatefulSet").replace("replicas: 3", "replicas: 1"),
                     1, "web: replicas 3 → 1"),
    "an autoscaler": ("app.yaml", SCALED, SCALED.replace(": 3\n", ": 1\n").replace(": 8\n", ": 1\n"), 1,
                      "+ minReplicas: 3\n    - maxReplicas: 1\n    + maxReplicas: 8"),
    "a budget": ("app.yaml", CLUSTER + BUDGET, CLUSTER, 1, "web: disruption budget yes → no"),
    "a host": ("app.yaml", HOSTS, HOSTS[:HOSTS.index("  - {host: www")], 1, "Ingress/web: entries for users 2 → 1"),
    "hosts that move": ("app.yaml", HOSTS, HOSTS[:HOSTS.index("apiVersion: networking")] + ROUTE, 0, "Ingress/web removed"),
    "one of two backends": ("app.yaml", HOSTS, "www".join(HOSTS.rsplit("web", 1)), 1, "the files have no such Service"),
    "a guessed call": ("app.yaml", CLUSTER, CLUSTER + RATES, 0, "the new part has one copy"),
    "a stated call": ("app.yaml", CLUSTER + RATES, CLUSTER.replace("env: [", "env: [{name: RATES_URL, value: 'http://rates'}, ")
                      + RATES,
                      1, "of Deployment/web added"),
    "a standby": ("main.tf", CLOUD, SINGLE, 1, "main.tf:19`: db: standby in another zone → none"),
    "deletion protection": ("main.tf", CLOUD, CLOUD.replace("  deletion_protection = true\n", ""), 1,
                            "db: deletion protection yes → no"),
    "tasks": ("main.tf", TASKS, TASKS.replace("= 4", "= 1"), 1, "faq: replicas 4 → 1"),
    "no task": ("main.tf", TASKS, TASKS.replace("= 4", "= 0"), 1, "faq: replicas 4 → 0\n  - No replica has to run."),
    "an unknown count": ("main.tf", TASKS, TASKS.replace("= 4", "= var.tasks") + 'variable "tasks" {}\n', 0, "desired_count"),
    "a count and its maximum": ("main.tf", GROUP, GROUP.replace("3", "1"), 1, "Restore the 2 lines"),
    "a node pool": ("main.tf", POOLS, POOLS.replace('["1", "2", "3"]', '["2"]'), 1, "main.tf:11`: work: zones 3 → 1"),
    "a removed store": ("main.tf", CACHE, CLOUD, 1, "copies 2 → none"),
    "an absent module": ("main.tf", MODULE, MODULE.replace("true", "false").replace("14", "7"), 1,
                         "module.db: standby yes → no; backup retention 14 → 7"),
    "an absent chart": ("app.yaml", RELEASE, RELEASE.replace("Count: 2", "Count: 1"), 1,
                        "app.yaml:7`: chart certificates: replicas 2 → 1"),
    "a moved value": ("app.yaml", RELEASE, RELEASE.replace("replicaCount: 2", "controller: {replicas: 2}"), 0, "Not judged"),
    "a budget among many keys": ("app.yaml", CLUSTER + BUDGET + TEXTS, CLUSTER + TEXTS.replace("old", "new"), 1,
                                 "disruption budget"),
    "a lost section": ("app.yaml", SECTIONS, SECTIONS.replace("    webhook:\n      replicas: 2\n", ""), 1,
                       "app.yaml:10`: chart certificates: replicas 2 → the default"),
    "a schedule": ("app.yaml", SECTIONS, SECTIONS.replace("[daily]", "[]"), 1,
                   "app.yaml:13`: chart certificates: backup schedules"),
    "domains": ("app.yaml", SECTIONS, SECTIONS.replace(", b.org", ""), 0, "zones of chart certificates changed"),
    "a pair": ("stack.yaml", BALANCER, BALANCER.replace("true", "false"), 1,
               "stack.yaml:7`: door-lb: deletion protection yes → no"),
    "an unrelated module": ("main.tf", TASKS + DOOR, TASKS + MODULE, 1, "aws_lb.door: entries for users 1 → 0"),
    "a balancer that moves": ("main.tf", TASKS + DOOR, TASKS + MODULE.replace("size = 4", 'name = "entrance"'), 0,
                              "aws_lb.door removed"),
    "a daemon set": ("app.yaml", CLUSTER.replace("Deployment", "DaemonSet").replace("  replicas: 3\n", ""),
                     CLUSTER.replace("replicas: 3", "replicas: 1"),
                     1, "web: replicas one on each node → 1"),
    "Compose": ("compose.yaml", COMPOSE, COMPOSE.replace("replicas: 3", "replicas: 1"), 1,
                "compose.yaml:6`: web: replicas 3 → 1"),
}


class Checkout(Workspace):
    def git(self, *words):
        return subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@example.org", *words], cwd=self.folder,
                              check=True, capture_output=True, text=True).stdout

    def save(self, files):
        for name, text in files.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(text, encoding="utf-8")

    def begin(self, files):
        for entry in self.folder.iterdir():
            shutil.rmtree(entry) if entry.is_dir() else entry.unlink()
        self.save(files | {".gitignore": "dist/\n"})
        for words in (("init", "-q", "-b", "main"), ("add", "."), ("commit", "-qm", "Add the system")):
            self.git(*words)

    def gate(self, baseline="main", *flags):
        done = self.chokepoint("search", ".", "--baseline", baseline, "--max-failures", "1", "--markdown", "-", *flags)
        self.errors = done.stderr
        return done.returncode, done.stdout.replace("\\", "")


class Entries(Checkout):
    def test_each_case_gets_its_entry(self):
        for name, (file, old, new, code, words) in CASES.items():
            with self.subTest(name):
                self.begin({"shop/" + file: old})
                self.save({"shop/" + file: new})
                actual, summary = self.gate()
                self.assertEqual(actual, code, summary + self.errors)
                self.assertIn(words, summary)
                self.assertEqual(summary.count("\n- **"), code, summary)

    def test_the_way_back_passes(self):
        for name in ("replicas", "a budget", "a host", "a standby", "no task", "a node pool", "an absent module"):
            with self.subTest(name):
                file, old, new = CASES[name][:3]
                self.begin({file: new})
                self.save({file: old})
                self.assertEqual(self.gate()[0], 0)

    def test_one_comment_accepts_a_minimum_and_its_maximum(self):
        self.begin({"app.yaml": SCALED})
        fewer = SCALED.replace(": 3\n", ": 1\n").replace(": 8\n", ": 1\n")
        for line in ("minReplicas: 1", "maxReplicas: 1", "kind: Deployment\n"):
            comment = "# chokepoint:accept It is cheaper\n"
            self.save({"app.yaml": comment + fewer if "kind" in line else fewer.replace(line + "\n", f"{line} {comment}")})
            self.assertEqual(self.gate()[0], 0, line)

    def test_an_error_stands_at_the_changed_line_and_the_json_has_the_entry(self):
        self.begin({"app.yaml": SCALED})
        self.save({"app.yaml": SCALED.replace("minReplicas: 3", "minReplicas: 1")})
        done = self.chokepoint("search", ".", "--baseline", "main", "--json", "--sarif", "out.sarif")
        [change] = json.loads(done.stdout)[0]["baseline"]["changes"]
        self.assertEqual([(one["component"], one["name"], one["before"], one["after"]) for one in change["protections"]],
                         [("web", "replicas", "3", "1")])
        results = json.loads((self.folder / "out.sarif").read_text())["runs"][0]["results"]
        self.assertEqual([one["locations"][0]["physicalLocation"]["region"]["startLine"] for one in results
                          if one["level"] == "error"], [SCALED.splitlines().index("  minReplicas: 3") + 1])

    def test_what_is_not_judged_takes_one_line_unless_it_removes_something(self):
        def things(size, count):
            return CLOUD + "".join(f'resource "acme_thing" "n{n}" {{\n  size = "{size}"\n}}\n' for n in range(count))

        self.begin({"main.tf": things("s", 30)})
        self.save({"main.tf": things("m", 29)})
        lines = [line for line in self.gate()[1].splitlines() if "Not judged" in line]
        self.assertEqual(len(lines), 2)
        self.assertIn("acme_thing.n29 removed", lines[0])
        self.assertTrue(lines[1].endswith("and 26 more"), lines[1])

    def test_each_production_cluster_is_judged_and_a_rehearsal_is_listed(self):
        folders = {"clusters/prod-eu": 1, "clusters/prod-us": 1, "clusters/staging": 0}
        for folder, code in folders.items():
            self.begin({name + "/app.yaml": CLUSTER for name in folders})
            self.save({folder + "/app.yaml": CASES["replicas"][2]})
            actual, summary = self.gate()
            self.assertEqual(actual, code, summary)
            self.assertIn(folder, summary)

    def test_values_that_no_unit_uses_are_judged_by_their_names(self):
        files = {"vars/production/db.tfvars": "databases = {\n  shop = {\n    multi_az = true\n  }\n}\n",
                 "vars/staging/db.tfvars": "multi_az = true\n", "config/values-eu.yaml": "web:\n  port: 80\n  multiAz: true\n"}
        said = ("db.tfvars:3`: databases.shop: standby yes → no", "no reviewed unit uses it",
                "values-eu.yaml:3`: web: standby yes → no")
        for (file, text), code, words in zip(files.items(), (1, 0, 1), said, strict=True):
            self.begin({"app/app.yaml": CLUSTER} | files)
            self.save({file: text.replace("true", "false")})
            actual, summary = self.gate()
            self.assertEqual(actual, code, summary)
            self.assertIn(words, summary)

    def test_an_application_of_each_cluster_is_judged_by_itself(self):
        def application(cluster):
            return ("apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: shop}\nspec:\n"
                    f"  source: {{repoURL: 'https://example.org/acme/shop.git', path: apps/{cluster}}}\n")

        clusters = ("prod-eu", "prod-in", "prod-us")
        for changed in clusters:
            self.begin({f"clusters/{one}/shop.yaml": application(one) for one in clusters}
                       | {f"apps/{one}/app.yaml": CLUSTER for one in clusters})
            self.save({f"apps/{changed}/app.yaml": CASES["replicas"][2]})
            self.assertIn(f"apps/{changed}/app.yaml:5`: web: replicas 3 → 1", self.gate()[1])

    def test_a_root_that_loses_all_its_resources_deletes_its_store(self):
        provider = 'provider "aws" {\n  region = "eu-west-1"\n}\n'
        self.begin({"app/main.tf": TASKS, "data/main.tf": provider
                    + 'resource "aws_s3_bucket" "files" {\n  bucket = "files"\n}\n'})
        self.save({"data/main.tf": provider})
        code, summary = self.gate()
        self.assertEqual(code, 1, summary)
        self.assertNotIn("provider.aws", summary)

    def test_an_accepted_broken_file_hides_no_other_change(self):
        self.begin({"app.yaml": CLUSTER, "rates.yaml": RATES})
        self.save({"app.yaml": CASES["replicas"][2], "rates.yaml": RATES + "a: [ # chokepoint:accept It is a template\n"})
        self.assertIn("web: replicas 3 → 1", self.gate()[1])

    def test_the_form_of_the_output_does_not_decide_the_verdict(self):
        huge = RATES.replace("replicas: 1", "replicas: 15000")
        self.begin({"app.yaml": CLUSTER + huge})
        self.save({"app.yaml": CASES["replicas"][2] + huge})
        done = self.chokepoint("search", ".", "--baseline", "main", "--sarif", "out.sarif", "--annotations", "-")
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertRegex(done.stdout, r"\A::error file=app.yaml,line=5,")


def surroundings(draw, file, old):
    """Files of the old revision, and files that only the work tree has."""
    top = draw.choice(["archive-tools", "reports", "zoo"])
    weak = CLUSTER.replace("web", "blog").replace("replicas: 3", "replicas: 1")
    stack = draw.choice([{f"{top}/app.yaml": weak}, {f"{top}/production/app.yaml": weak},
                         {f"{top}/main.tf": SINGLE.replace("api", "blog").replace('"db"', '"posts"').replace(".db.", ".posts.")},
                         {f"{top}/compose.yaml": COMPOSE.replace("web", "blog")},
                         {f"{top}/release.yaml": RELEASE.replace("certificates", "issuer")}])
    invalid = {"stacks.yaml": "Resources:\n  A: {Type: 'AWS::SQS::Queue'}\n  A: {Type: 'AWS::SNS::Topic'}\n"}
    return {"an old stack": (stack, {}), "a new stack": ({}, stack), "a copied stack": ({}, {f"{top}/{file}": old}),
            "an ignored folder": ({}, {f"dist/{file}": old}), "an invalid file": (invalid, {})}


class Law(Checkout):
    def verdict(self):
        code, summary = self.gate()
        blocks = summary.split("\n<details")[0].split("\n- ")[1:]
        # The harm of a stated call names the capabilities, whose names the rest of the system may take.
        failing = [[line for line in block.splitlines() if line and not line.startswith("  - If ")]
                   for block in blocks if block.startswith("**")]
        return code, failing

    def test_the_rest_of_the_system_changes_neither_the_verdict_nor_the_entries(self):
        """DRAWS in the environment tries more surroundings for each case."""
        draw = random.Random(78)
        for name, (file, old, new, _, _) in CASES.items():
            self.begin({"shop/" + file: old})
            self.save({"shop/" + file: new})
            alone = self.verdict()
            for _ in range(int(os.environ.get("DRAWS", usual_or_further(1, 2)))):
                kind, (before, added) = draw.choice(list(surroundings(draw, file, old).items()))
                with self.subTest(name, kind=kind, files=[*before, *added]):
                    self.begin({"shop/" + file: old} | before)
                    self.save({"shop/" + file: new} | added)
                    self.assertEqual(self.verdict(), alone, self.errors)


class Git(Checkout):
    def test_a_branch_answers_only_for_its_own_changes(self):
        self.begin({"app.yaml": CASES["replicas"][2], "README": "one"})
        self.git("branch", "docs")
        self.save({"app.yaml": CLUSTER})
        self.git("commit", "-qam", "Run three replicas")
        self.git("checkout", "-q", "docs")
        self.save({"README": "two"})
        self.git("commit", "-qam", "Say more")
        for baseline, code in (("main", 0), ("main...HEAD", 0), ("main..HEAD", 1)):
            actual, summary = self.gate(baseline)
            self.assertEqual((actual, "merge base" in summary), (code, code == 0), baseline)

    def test_the_refusal_of_git_is_passed_on_but_stops_no_review(self):
        self.begin({"app.yaml": CLUSTER})
        self.git("config", "core.repositoryformatversion", "99")
        self.assertEqual(self.gate()[0], 2)
        self.assertRegex(self.errors, "Git refuses the checkout: .*99")
        self.assertEqual(self.chokepoint("search", ".").returncode, 0)

    def test_a_review_reads_an_ignored_folder_only_if_there_is_nothing_else(self):
        self.begin({"infra/app.yaml": CLUSTER})
        self.save({"dist/all.yaml": CLUSTER})
        done = self.chokepoint("import", ".")
        self.assertNotIn("dist/all.yaml", done.stdout)
        self.assertIn("dist/ (ignored by Git", done.stderr)
        self.assertIn("dist/all.yaml", self.chokepoint("import", "dist").stdout)
        shutil.rmtree(self.folder / "infra")
        self.assertIn("dist/all.yaml", self.chokepoint("import", ".").stdout)

    def test_an_ignored_folder_has_no_baseline(self):
        self.begin({"infra/app.yaml": CLUSTER})
        self.save({"dist/all.yaml": CLUSTER})
        self.assertIn("the revision main has no dist", self.chokepoint("search", "dist", "--baseline", "main").stderr)

    def test_a_signal_leaves_no_copy_behind(self):
        self.begin({"shop.yaml": "a scenario", "deep/er/app.yaml": CLUSTER})
        (self.folder / "shop.yaml").unlink()
        os.mkfifo(self.folder / "shop.yaml")  # the gate waits here, after it has copied the revision
        temporary = self.folder / "dist"
        temporary.mkdir()
        with subprocess.Popen([PROGRAM, "search", "shop.yaml", "--baseline", "main"], cwd=self.folder,
                              env=os.environ | {"TMPDIR": str(temporary)}, stderr=subprocess.DEVNULL) as gate:
            while gate.poll() is None and not list(temporary.glob("*/copy/*/.git")):
                time.sleep(0.01)
            gate.send_signal(signal.SIGTERM)
        self.assertEqual((gate.returncode, list(temporary.iterdir())), (128 + signal.SIGTERM, []))


if __name__ == "__main__":
    unittest.main()
