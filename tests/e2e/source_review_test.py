"""The review of a repository in its owner's lines, and the patches that it tests."""

import json
import re
import shutil
import subprocess
import unittest
import urllib.request

from workspace import PROGRAM, Workspace

CLOUD = """provider "aws" {
  region = "eu-west-1"
}
variable "standby" {
  default = false # too expensive so far
}
module "vpc" {
  source             = "terraform-aws-modules/vpc/aws"
  azs                = ["eu-west-1a", "eu-west-1b", "eu-west-1c"]
  private_subnets    = ["10.0.1.0/24", "10.0.2.0/24", "10.0.3.0/24"]
  public_subnets     = ["10.0.4.0/24", "10.0.5.0/24", "10.0.6.0/24"]
  enable_nat_gateway = true
  single_nat_gateway = true
}
resource "aws_db_subnet_group" "main" {
  subnet_ids = module.vpc.private_subnets
}
resource "aws_db_instance" "ledger" {
  engine               = "postgres"
  multi_az             = var.standby
  db_subnet_group_name = aws_db_subnet_group.main.name
}
resource "aws_ecs_task_definition" "api" {
  family = "api"
  container_definitions = jsonencode([{
    name        = "api"
    environment = [{ name = "DB_HOST", value = aws_db_instance.ledger.address }]
  }])
}
resource "aws_ecs_service" "api" {
  name            = "api"
  task_definition = aws_ecs_task_definition.api.arn
  launch_type     = "FARGATE"
  desired_count   = 3
  network_configuration {
    subnets          = module.vpc.private_subnets
    assign_public_ip = false
  }
}
"""

AUTH_GROUP = """resource "aws_lb" "auth" {
  subnets = module.vpc.private_subnets
}
resource "aws_lb_target_group" "auth" {}
resource "aws_lb_listener" "auth" {
  load_balancer_arn = aws_lb.auth.arn
  default_action {
    target_group_arn = aws_lb_target_group.auth.arn
  }
}
resource "aws_autoscaling_group" "login" {
  min_size            = 1
  max_size            = 1
  desired_capacity    = 1
  vpc_zone_identifier = module.vpc.private_subnets
  target_group_arns   = [aws_lb_target_group.auth.arn]
}
"""

JOB_CALLS_PORTAL = """provider "google" { region = "europe-west1" }
resource "google_sql_database_instance" "main" { region = "europe-west1" }
resource "google_cloud_run_v2_service" "portal" {
  name     = "portal"
  location = "europe-west1"
  template {
    containers {
      env {
        name  = "DB_HOST"
        value = google_sql_database_instance.main.private_ip_address
      }
    }
  }
}
resource "google_cloud_run_v2_service_iam_binding" "public" {
  name    = google_cloud_run_v2_service.portal.name
  members = ["allUsers"]
}
resource "google_cloud_run_v2_service" "smoke" {
  name     = "smoke"
  location = "europe-west1"
  template {
    containers {
      env {
        name  = "PORTAL_URL"
        value = google_cloud_run_v2_service.portal.uri
      }
    }
  }
}
"""


def workload(name, replicas, env="", image=None, published=False, serves=True):
    text = f"""---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}}}
spec:
  replicas: {replicas}  # of {name}
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec:
      containers:
        - name: {name}
          image: {image or "example/" + name}
          readinessProbe: {{tcpSocket: {{port: 80}}}}
          env: [{env}]
"""
    kind = "LoadBalancer" if published else "ClusterIP"
    return text + serves * f"""---
apiVersion: v1
kind: Service
metadata: {{name: {name}}}
spec: {{type: {kind}, selector: {{app: {name}}}, ports: [{{port: 80}}]}}
"""


def calls(name):
    return f"{{name: {name.upper()}_URL, value: 'http://{name}:80'}}"


BROKER = "{name: BROKER_URL, value: 'amqps://mq.example.com:5671'}"
SHOP = workload("web", 4, calls("cart"), published=True) + workload("cart", 1)


class Repository(Workspace):
    def files(self, **contents):
        for name, text in contents.items():
            path = self.folder / "repo" / ".".join(name.replace("__", "/").rsplit("_", 1))
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(text.encode())

    def screen(self, *words):
        done = self.chokepoint("search", "repo", *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertLessEqual(len(done.stdout.splitlines()), 26)
        self.assertNotRegex(done.stdout, r"use-|run-|rto\b|unknown")
        return " ".join(done.stdout.split())

    def report(self):
        return json.loads(self.chokepoint("search", "repo", "--json").stdout)[0]

    def bearings(self):
        return {part["component"]: part["bearing"].removeprefix("BEARING_")
                for part in self.report()["source_review"]["parts"]}

    def apply_patch(self):
        """Returns the screen that came with the patch. Git applies it, and the gate passes the result."""
        shutil.copytree(self.folder / "repo", self.folder / "old")
        screen = self.screen("--patch", "fix.diff")
        self.assertEqual(subprocess.run(["diff", "-r", "old", "repo"], cwd=self.folder, check=False).returncode, 0)
        subprocess.run(["git", "apply", "--whitespace=nowarn", "fix.diff"], cwd=self.folder, check=True)
        gate = self.chokepoint("search", "repo", "--baseline", "old")
        self.assertEqual(gate.returncode, 0, gate.stdout)
        self.assertNotIn("DEFEATS", self.bearings().values())
        return screen


class Screens(Repository):
    def test_balancers_and_gateways_are_no_replicas_of_a_service(self):
        text = (CLOUD.replace("single_nat_gateway = true", "single_nat_gateway = false")
                + 'resource "aws_lb" "admin" {\n  subnets = module.vpc.public_subnets\n}\n')
        self.files(main_tf=text)
        screen = self.screen()
        self.assertIn("These files run 3 replicas of api. One thing defeats that.", screen)
        self.assertRegex(screen, r"Covered: [^.]*nat-gateways")
        self.files(main_tf=text.replace("desired_count   = 3", "desired_count   = 1"))
        self.assertIn("ask for no redundancy, so there is no verdict. Single, as you wrote: ", self.screen())

    def test_a_worker_comes_before_a_dashboard_that_nothing_needs(self):
        self.files(app_yaml=workload("orders", 8, BROKER, published=True) + workload("stats", 1, published=True)
                   + workload("mailer", 1, BROKER, serves=False))
        screen = self.screen()
        self.assertRegex(screen, r"1\. ask mailer has one copy\. If it is lost, its work waits for about \d+ min")
        self.assertIn("Single, as you wrote: stats.", screen)
        ranked = [one["subject"] for one in self.report()["findings"]]
        self.assertLess(ranked.index("mailer"), ranked.index("stats"))

    def test_a_single_part_says_that_its_node_is_fixed(self):
        self.files(app_yaml=SHOP.replace("      containers:\n        - name: cart",
                                         "      nodeName: rack-7\n      containers:\n        - name: cart"))
        screen = self.screen()
        self.assertIn("cart has one copy, which cannot leave its node", screen)
        self.assertIn("nodeName", screen)

    def test_single_parts_that_do_not_fit_are_still_called_single(self):
        names = [f"part{letter}" for letter in "abcdefghijkl"]
        self.files(app_yaml=workload("web", 4, ", ".join(map(calls, names)), published=True)
                   + "".join(workload(name, 1) for name in names))
        screen = self.screen()
        rest = re.search(r"Also single, and needed: (.*?)\.", screen)[1].split(", ")
        self.assertCountEqual(rest + re.findall(r"(\w+) has one copy", screen), names)

    def test_unread_modules_are_named_and_forbid_the_all_clear(self):
        modules = "".join(f'module "{name}" {{\n  source = "github.com/example/modules//{name}"\n}}\n'
                          for name in ("alarms", "orders"))
        self.files(main_tf=CLOUD.replace("default = false", "default = true")
                   .replace("single_nat_gateway = true", "single_nat_gateway = false") + modules)
        screen = self.screen()
        self.assertIn("There is no verdict, because some parts were not read", screen)
        self.assertIn("module.orders", screen)

    def test_plain_replicas_of_a_database_are_a_question(self):
        self.files(app_yaml=workload("web", 4, "{name: DB_URL, value: 'postgres://db:80/shop'}", published=True)
                   + workload("db", 2, image="postgres:16"))
        self.assertIn("ask No file shows that the replicas of db copy their data", self.screen())

    def test_alternatives_that_lead_to_one_machine_are_not_covered(self):
        def front(name):
            return (f'resource "aws_lb" "{name}" {{\n  subnets = module.vpc.public_subnets\n}}\n'
                    f'resource "aws_lb_listener" "{name}" {{\n  load_balancer_arn = aws_lb.{name}.arn\n'
                    '  default_action {\n    target_group_arn = aws_lb_target_group.auth.arn\n  }\n}\n'
                    f'resource "aws_route53_record" "{name}" {{\n  name = "www.shop.com"\n  type = "CNAME"\n'
                    f'  health_check_id = "{name}"\n  records = [aws_lb.{name}.dns_name]\n}}\n')
        group = AUTH_GROUP[AUTH_GROUP.index('resource "aws_autoscaling_group"'):]
        self.files(main_tf=CLOUD.split('resource "aws_db_subnet_group"')[0] + front("east") + front("west")
                   + 'resource "aws_lb_target_group" "auth" {}\n' + group)
        review = self.report()["source_review"]
        name, = (one for one in review["redundant"] if one.endswith("dns"))
        self.assertNotIn(name, review["covered"] + self.screen().partition("Probably covered")[2].rstrip(".").split())

    def test_a_called_part_without_replicas_is_named(self):
        self.files(app_yaml=SHOP.replace("replicas: 1", "replicas: 0"))
        self.assertIn("Called, but without any replica: cart.", self.screen())

    def test_redundancy_counts_without_a_route(self):
        self.files(app_yaml=workload("site", 1, published=True) + workload("cart", 1)
                   + workload("pricing", 3, calls("cart"), serves=False))
        self.assertIn("cart has one copy. If it is lost, pricing fails", self.screen())

    def test_one_server_in_front_of_a_standby_defeats_it(self):
        self.files(main_tf=CLOUD.replace("default = false", "default = true").replace("count   = 3", "count   = 1"))
        self.assertIn("api has one copy, and users reach ledger-db only through it", self.screen())

    def test_connected_single_parts_forbid_the_all_clear(self):
        spread = workload("auth", 3).replace("      containers:", """      topologySpreadConstraints:
        - {maxSkew: 1, minDomains: 3, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule,
           labelSelector: {matchLabels: {app: auth}}}
      containers:""")
        self.files(app_yaml=spread + workload("a", 1, calls("auth"), published=True)
                   + workload("b", 1, calls("auth"), published=True))
        screen = self.screen()
        self.assertNotIn("nothing", screen)
        self.assertIn("Single, as you wrote: a and b.", screen)

    def test_a_guessed_call_is_a_question_without_a_patch(self):
        hidden = "{name: CART_URL, valueFrom: {secretKeyRef: {name: urls, key: cart}}}"
        self.files(app_yaml=workload("web", 4, hidden, published=True) + workload("cart", 1))
        screen = self.screen("--patch", "fix.diff")
        self.assertIn("web may fail", screen)
        self.assertIn("Does web need cart? No file confirms it.", screen)
        self.assertEqual((self.folder / "fix.diff").read_text(), "")

    def test_an_address_in_a_shared_config_map_is_a_question(self):
        def loading(text):
            return text.replace("env: []", "envFrom: [{configMapRef: {name: all}}]")
        shop = ("{apiVersion: v1, kind: ConfigMap, metadata: {name: all}, data: {CART_URL: 'http://cart:80'}}\n"
                + workload("cart", 1) + loading(workload("web", 4, published=True)))
        self.files(app_yaml=shop)
        self.assertIn("cart has one copy. If it is lost, web fails", self.screen())
        self.files(app_yaml=shop + loading(workload("files", 2, published=True)))
        self.assertIn("1. ask cart has one copy. If it is lost, files and web may fail", self.screen())

    def test_a_group_of_size_zero_is_no_redundancy(self):
        self.files(main_tf=CLOUD + """resource "aws_autoscaling_group" "training" {
  min_size            = 0
  max_size            = 4
  desired_capacity    = 0
  vpc_zone_identifier = module.vpc.private_subnets
}
""")
        self.assertEqual(self.report()["source_review"]["redundant"], ["api"])

    def test_unread_modules_with_a_database_or_network_come_first(self):
        sources = {"audit": "vpc-flow-logs", "core": "vpc", "orders": "rds"}
        modules = "".join(f'module "{name}" {{ source = "github.com/acme/modules//{path}?ref=v1" }}\n'
                          for name, path in sources.items())
        self.files(main_tf=CLOUD + modules + 'resource "aws_s3_bucket" "files" {}\n')
        self.assertIn("Incomplete (1 of 2): the network module.core and the database module.orders are not on disk",
                      self.screen())
        self.assertIn("Next: run `terraform -chdir=repo get`", self.screen())

    def test_a_certificate_of_an_early_cert_manager_is_no_gap(self):
        self.files(app_yaml=SHOP + "---\napiVersion: certmanager.k8s.io/v1alpha1\nkind: Certificate\nmetadata: {name: tls}\n")
        self.assertNotIn("Incomplete", self.screen())

    @unittest.skipUnless(shutil.which("helm"), "helm is not installed")
    def test_a_huge_value_in_a_chart_causes_no_message(self):
        page = "".join(f"{number:x}/" for number in range(40000))
        variable = "{name: PAGE_URL, value: '{{ if .Values.host }}http://cart/" + page + "{{ end }}'}"
        self.files(Chart_yaml="apiVersion: v2\nname: web\nversion: 1.0.0\n", values_yaml="host: cart\n",
                   templates__app_yaml=workload("web", 2, variable, published=True))
        done = self.chokepoint("import", "repo")
        self.assertEqual(done.returncode, 0)
        self.assertNotIn("re2", done.stderr)

    def test_files_without_redundancy_get_a_list_and_no_verdict(self):
        self.files(compose_yaml="services:\n  web: {image: shop/web, ports: ['80:80'], environment: {DB_HOST: db}}\n"
                                "  db: {image: postgres}\n")
        screen = self.screen()
        self.assertIn("no verdict", screen)
        self.assertIn("db compose.yaml:3 web needs it", screen)
        self.assertIn("Compose starts all of this on one machine", screen)
        self.assertIn("FAILS", self.chokepoint("search", "repo", "--all").stdout)

    def test_a_count_without_a_value_is_not_said_to_be_written(self):
        self.files(main_tf=CLOUD.replace("  default = false # too expensive so far\n", "")
                   .replace("desired_count   = 3", "desired_count = var.standby ? 3 : 1"))
        screen = self.screen()
        self.assertIn("leave some counts open", screen)
        self.assertNotRegex(screen, "ledger main.tf")

    def test_a_public_service_has_users_although_a_job_calls_it(self):
        self.files(main_tf=JOB_CALLS_PORTAL)
        harmed = {one["capability"] for found in self.report()["findings"] for one in found["harm"]["capabilities"]}
        self.assertEqual(harmed, {"use-portal"})

    def test_the_studio_opens_a_folder_as_a_new_draft(self):
        self.files(app_yaml=SHOP)
        with subprocess.Popen([PROGRAM, "studio", "repo"], cwd=self.folder, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, text=True) as studio:
            try:
                address = studio.stdout.readline().split()[0]
                self.assertIn("Saving creates repo.yaml", studio.stdout.readline())
                with urllib.request.urlopen(address, timeout=30) as page:
                    self.assertEqual(page.status, 200)
            finally:
                studio.terminate()


class Patches(Repository):
    def test_terraform_keeps_its_comments_and_each_quoted_line_is_there(self):
        self.files(main_tf=CLOUD)
        for part in self.report()["source_review"]["parts"]:
            for line in part["lines"]:
                self.assertRegex(CLOUD.splitlines()[line["line"] - 1], f"{line['setting']}.*{line['value']}")
        screen = self.apply_patch()
        self.assertIn("main.tf:13 - single_nat_gateway = true + single_nat_gateway = false", screen)
        self.assertEqual((self.folder / "repo/main.tf").read_text(),
                         CLOUD.replace("default = false", "default = true")
                         .replace("single_nat_gateway = true", "single_nat_gateway = false"))

    def test_a_manifest_keeps_its_line_ends_and_sarif_has_the_same_change(self):
        before = SHOP.replace("\n", "\r\n").rstrip()
        after = before.replace("replicas: 1", "replicas: 2")
        self.files(my__app_yaml=before)
        sarif = json.loads(self.chokepoint("search", "repo", "--sarif", "-").stdout)
        fixes = [fix for result in sarif["runs"][0]["results"] for fix in result.get("fixes", [])]
        change, = fixes[0]["artifactChanges"]
        self.assertEqual(change["artifactLocation"]["uri"], "repo/my/app.yaml")
        lines = before.splitlines(keepends=True)
        for one in reversed(change["replacements"]):
            region = one["deletedRegion"]
            lines[region["startLine"] - 1:region["endLine"] - 1] = [one["insertedContent"]["text"]]
        self.assertEqual("".join(lines), after)
        self.apply_patch()
        self.assertEqual((self.folder / "repo/my/app.yaml").read_bytes().decode(), after)

    def test_a_second_copy_of_a_database_is_no_patch(self):
        self.files(app_yaml=workload("web", 4, "{name: DB_URL, value: 'postgres://db:80/shop'}", published=True)
                   + workload("db", 1, image="postgres:16"))
        screen = self.screen("--patch", "fix.diff")
        self.assertRegex(screen, r"1\. db has one copy.* untested ")
        self.assertEqual((self.folder / "fix.diff").read_text(), "")

    def test_a_flag_that_also_replaces_the_database_is_no_patch(self):
        self.files(main_tf=CLOUD.replace("  multi_az  ", "  storage_encrypted = var.standby\n  multi_az  "))
        self.assertRegex(self.screen("--patch", "fix.diff"), r"1\. ledger-db has one copy.* untested .* 2\. ")
        self.assertNotIn("+  default", (self.folder / "fix.diff").read_text())

    def test_a_count_that_a_single_worker_shares_is_no_patch(self):
        def service(name, rest=""):
            return (f'resource "aws_ecs_service" "{name}" {{\n  name = "{name}"\n  launch_type = "FARGATE"\n'
                    f'  desired_count = var.size\n{rest}}}\n')
        text = (CLOUD.replace("value = aws_db_instance.ledger.address", "value = aws_lb.auth.dns_name")
                + AUTH_GROUP.split('resource "aws_autoscaling_group"')[0] + 'variable "size" {\n  default = 1\n}\n'
                + service("login", "  load_balancer {\n    target_group_arn = aws_lb_target_group.auth.arn\n  }\n"))
        for more, is_patched in [("", True), (service("scheduler"), False)]:
            self.files(main_tf=text + more)
            self.assertIn("login has one copy", self.screen("--patch", "fix.diff"))
            self.assertEqual("+  default = 2" in (self.folder / "fix.diff").read_text(), is_patched)

    def test_a_value_of_all_environments_is_set_for_the_reviewed_one(self):
        self.files(main_tf=CLOUD + 'variable "env" {}\n', terraform_tfvars="standby = false\n",
                   prod_tfvars='env = "prod"\n', dev_tfvars='env = "dev"\n')
        self.apply_patch()
        self.assertEqual((self.folder / "repo/terraform.tfvars").read_text(), "standby = false\n")
        self.assertRegex((self.folder / "repo/prod.tfvars").read_text(), r"standby += true")

    def test_a_group_gets_room_for_its_second_machine(self):
        self.files(main_tf=CLOUD.replace("value = aws_db_instance.ledger.address", "value = aws_lb.auth.dns_name") + AUTH_GROUP)
        self.apply_patch()
        self.assertRegex((self.folder / "repo/main.tf").read_text(), r"max_size += 2\n +desired_capacity += 2")

    def test_a_line_with_a_secret_is_never_shown(self):
        self.files(app_yaml=SHOP.replace("# of cart", "# https://ann:hunter2@example.com"))
        for words in [(), ("--json",), ("--sarif", "-")]:
            self.assertNotIn("hunter2", self.chokepoint("search", "repo", *words).stdout)
        self.files(app_yaml=SHOP.replace("# of cart", "# pass = hunter2"))
        self.assertNotIn("hunter2", self.screen())

    def test_bad_uses_change_nothing(self):
        self.files(app_yaml=SHOP)
        self.scenario()
        for words, said in [(("shop.yaml", "--patch", "fix.diff"), "use --fix"),
                            (("repo", "--patch", "repo/app.yaml"), "would replace an input"),
                            (("repo", "--patch", "-", "--json"), "same output")]:
            done = self.chokepoint("search", *words)
            self.assertEqual(done.returncode, 2)
            self.assertIn(said, re.sub(r"\s+", " ", done.stderr))
        self.assertEqual((self.folder / "repo/app.yaml").read_text(), SHOP)


if __name__ == "__main__":
    unittest.main()
