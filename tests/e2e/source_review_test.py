"""The review of a repository in its owner's lines, and the patches that it tests."""

import json
import re
import shutil
import subprocess
import unittest
import urllib.request

from small_repositories import (AUTH_GROUP, BROKER, CLOUD, JOB_CALLS_PORTAL, SHOP, SOUND_CLOUD, Repository, calls,
                                workload)
from workspace import PROGRAM

SEARCH_DOMAIN = """resource "aws_opensearch_domain" "find" {
  cluster_config {
    instance_count         = 2
    zone_awareness_enabled = true
  }
}
"""


class Sources(Repository):
    def review(self):
        """Its facts come from the files, so the search beside it may stop after one run."""
        return json.loads(self.chokepoint("search", "repo", "--json", "--max-runs", "1").stdout)[0]["source_review"]


class Screens(Sources):
    def test_balancers_and_gateways_are_no_replicas_of_a_service(self):
        text = (CLOUD.replace("single_nat_gateway = true", "single_nat_gateway = false")
                + 'resource "aws_lb" "admin" {\n  subnets = module.vpc.public_subnets\n}\n')
        self.files(main_tf=text)
        screen = self.screen()
        self.assertIn("At least 1 single point. Redundant: api (3 replicas).", screen)
        self.files(main_tf=text.replace("desired_count   = 3", "desired_count   = 1"))
        self.assertNotIn("Redundant", self.screen())

    def test_a_worker_comes_before_a_dashboard_that_nothing_needs(self):
        self.files(app_yaml=workload("orders", 8, BROKER, published=True) + workload("stats", 1, published=True)
                   + workload("mailer", 1, BROKER, serves=False))
        screen = self.screen()
        self.assertRegex(screen, r"1\. mailer has no second copy in these files\. app.yaml.* 2\. stats has no")
        ranked = [one["subject"] for one in self.report()["findings"]]
        self.assertLess(ranked.index("mailer"), ranked.index("stats"))

    def test_copies_on_one_node_are_a_fact_without_any_caller(self):
        self.files(app_yaml=workload("site", 1, published=True)
                   + workload("backup", 3).replace("      containers:", "      nodeName: rack-7\n      containers:"))
        screen = self.screen()
        self.assertIn("1. All copies of backup share one machine.", screen)
        self.assertIn("nodeName", screen)

    def test_single_parts_that_do_not_fit_are_still_called_single(self):
        names = [f"part{letter}" for letter in "abcdefghijkl"]
        self.files(app_yaml=workload("web", 4, ", ".join(map(calls, names)), published=True)
                   + "".join(workload(name, 1) for name in names))
        screen = self.screen()
        self.assertIn("At least 12 single points.", screen)
        rest = re.split(", | and ", re.search(r"Also: (.*?)\.", screen)[1])
        self.assertCountEqual(rest + re.findall(r"(\w+) has no second copy", screen), names)
        listed = self.chokepoint("search", "repo", "--all", "--max-runs", "1").stdout
        self.assertEqual(re.findall(r"(\w+) has no second copy", listed), names)

    def test_unread_modules_are_named_and_forbid_the_all_clear(self):
        modules = "".join(f'module "{name}" {{\n  source = "github.com/example/modules//{name}"\n}}\n'
                          for name in ("alarms", "orders"))
        self.files(main_tf=SOUND_CLOUD + modules, chokepoint_calls="complete\n")
        screen = self.screen()
        self.assertIn("No verdict.", screen)
        self.assertRegex(screen, r"Unknown: .*module\.orders")
        self.assertEqual(self.review()["covered"], [])

    def test_plain_replicas_of_a_database_are_a_question(self):
        self.files(app_yaml=workload("web", 4, "{name: DB_URL, value: 'postgres://db:80/shop'}", published=True)
                   + workload("db", 2, image="postgres:16"))
        self.assertIn("Unknown: the replication of db.", self.screen())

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
        self.files(chokepoint_calls="complete\n")
        review = self.review()
        name, = (one for one in review["redundant"] if one.endswith("dns"))
        self.assertNotIn(name, review["covered"])
        self.assertIn("login has no second copy", self.screen())

    def test_a_called_part_without_replicas_is_named(self):
        self.files(app_yaml=SHOP.replace("replicas: 1", "replicas: 0"))
        self.assertIn("Called, but set to no replica: cart.", self.screen())

    def test_redundancy_counts_without_a_route(self):
        self.files(app_yaml=workload("site", 1, published=True) + workload("cart", 1)
                   + workload("pricing", 3, calls("cart"), serves=False))
        self.assertIn("cart has no second copy in these files. Without it, calls from pricing fail.", self.screen())

    def test_one_server_in_front_of_a_standby_defeats_it(self):
        self.files(main_tf=CLOUD.replace("default = false", "default = true").replace("count   = 3", "count   = 1"))
        self.assertIn("api has no second copy in these files. main.tf", self.screen())

    def test_connected_single_parts_forbid_the_all_clear(self):
        spread = workload("auth", 3).replace("      containers:", """      topologySpreadConstraints:
        - {maxSkew: 1, minDomains: 3, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule,
           labelSelector: {matchLabels: {app: auth}}}
      containers:""")
        self.files(app_yaml=spread + workload("a", 1, calls("auth"), published=True)
                   + workload("b", 1, calls("auth"), published=True), chokepoint_calls="complete\n")
        screen = self.screen()
        self.assertNotIn("nothing", screen)
        self.assertIn("The parts below lack redundancy.", screen)

    def test_a_guessed_call_is_a_question_without_a_patch(self):
        hidden = "{name: CART_URL, valueFrom: {secretKeyRef: {name: urls, key: cart}}}"
        self.files(app_yaml=workload("web", 4, hidden, published=True) + workload("cart", 1))
        screen = self.screen("--patch", "fix.diff")
        self.assertNotIn("fail", screen)
        self.assertRegex(screen, r"1\. cart has no second copy .* Which calls are real.* web -> cart ")
        self.assertEqual((self.folder / "fix.diff").read_text(), "")

    def test_no_caller_is_guessed_for_a_store_whose_caller_a_line_shows(self):
        self.files(compose_yaml="""services:
  web: {image: example/web, deploy: {replicas: 3}, ports: ["80"], environment: {API_URL: "http://api:8080"}}
  api: {image: example/api, environment: {DATABASE_URL: "postgres://db:5432/booking"}}
  db: {image: "postgres:16"}
""")
        screen = self.screen()
        self.assertIn("db has no second copy", screen)
        self.assertNotIn("web -> db", screen)

    def test_an_address_in_a_shared_config_map_is_a_question(self):
        def loading(text):
            return text.replace("env: []", "envFrom: [{configMapRef: {name: all}}]")
        shop = ("{apiVersion: v1, kind: ConfigMap, metadata: {name: all}, data: {CART_URL: 'http://cart:80'}}\n"
                + workload("cart", 1) + loading(workload("web", 4, published=True)))
        self.files(app_yaml=shop)
        self.assertIn("Without it, calls from web fail.", self.screen())
        self.files(app_yaml=shop + loading(workload("files", 2, published=True)))
        self.assertNotIn("fail", self.screen())
        self.assertEqual(self.bearings()["cart"], "QUESTION")

    def test_a_group_of_size_zero_is_no_redundancy(self):
        self.files(main_tf=CLOUD + """resource "aws_autoscaling_group" "training" {
  min_size            = 0
  max_size            = 4
  desired_capacity    = 0
  vpc_zone_identifier = module.vpc.private_subnets
}
""")
        self.assertEqual(self.review()["redundant"], ["api"])

    def test_unread_modules_with_a_database_or_network_come_first(self):
        sources = {"audit": "vpc-flow-logs", "core": "vpc", "orders": "rds"}
        modules = "".join(f'module "{name}" {{ source = "github.com/acme/modules//{path}?ref=v1" }}\n'
                          for name, path in sources.items())
        self.files(main_tf=CLOUD + modules + 'resource "aws_s3_bucket" "files" {}\n')
        self.assertIn("Unknown: module.orders (database; not downloaded) and module.audit.", self.screen())
        self.assertRegex(self.review()["unread"][0], "the network module.core and the database module.orders are not "
                                                     "on disk.* Next: run `terraform -chdir=repo get`")

    def test_the_facts_of_a_mostly_unread_system_precede_its_error(self):
        modules = "".join(f'module "m{number}" {{ source = "github.com/acme/app" }}\n' for number in range(9))
        self.files(main_tf=CLOUD + modules)
        done = self.chokepoint("search", "repo")
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, r"(?s)ledger-db has no second copy.*Unknown: module")
        self.assertIn("most of this system is in modules that are not on disk", done.stderr)

    def test_a_primary_is_not_said_to_lack_the_copy_that_runs_beside_it(self):
        self.files(app_yaml=workload("web", 2, published=True) + workload("search-master", 1)
                   + workload("search-replica", 1))
        self.assertIn("search-master is one instance, beside search-replica.", self.screen())

    def test_a_read_replica_is_named_with_its_primary(self):
        self.files(main_tf=CLOUD + 'resource "aws_db_instance" "reports" {\n'
                                   '  replicate_source_db = aws_db_instance.ledger.identifier\n}\n')
        screen = self.screen()
        self.assertRegex(screen, r"The replica of ledger-db must be promoted by hand\. main.tf:\d+ replicate_source_db")
        self.assertIn("reports-db is one instance, beside ledger-db.", screen)

    def test_a_group_that_may_be_empty_forbids_the_all_clear(self):
        idle = AUTH_GROUP.replace("min_size            = 1", "min_size = 0").replace("capacity    = 1", "capacity = 0")
        self.files(main_tf=SOUND_CLOUD + idle, chokepoint_calls="api -> login\ncomplete\n")
        self.assertRegex(self.screen(), "^No verdict.* Called, but set to no replica: login")

    def test_a_service_whose_profile_no_file_turns_on_is_not_counted(self):
        self.files(compose_yaml="services:\n  web: {image: shop/web, ports: ['80:80'], profiles: [host1, host2]}\n"
                                "  db: {image: postgres, profiles: [host3]}\n")
        self.assertRegex(self.screen(), "^No verdict.*Unknown: the copies of db and the copies of web")

    def test_production_replaces_a_default_that_names_development(self):
        self.files(main_tf=CLOUD.replace("= var.standby", '= var.environment == "production"')
                   + 'variable "environment" {\n  default = "development"\n}\n')
        self.assertNotIn("ledger-db has no", self.screen())
        self.assertIn("ledger-db has no", self.screen("--var", "environment=development"))

    def test_a_root_whose_state_is_read_is_named_as_read(self):
        self.files(app__prod__main_tf=CLOUD + 'data "terraform_remote_state" "base" {\n  backend = "local"\n'
                                              '  config = { path = "../../base/terraform.tfstate" }\n}\n',
                   base__main_tf='resource "aws_s3_bucket" "files" {}\n')
        self.assertIn("Read: app/prod and base.", self.screen())

    def test_a_caller_with_the_addresses_of_two_alike_parts_is_not_said_to_fail(self):
        self.files(app_yaml=workload("web", 4, f"{calls('fast-east')}, {calls('fast-west')}", published=True)
                   + workload("fast-east", 1) + workload("fast-west", 1, image="example/other"))
        self.assertIn("fast-east is one instance, beside fast-west. web has its address.", self.screen())

    def test_nat_beside_an_internet_gateway_is_not_the_only_way_out(self):
        def route(name, target):
            return f'resource "aws_route" "{name}" {{\n  route_table_id = aws_route_table.main.id\n  {target}\n}}\n'
        network = ('''resource "aws_subnet" "a" { availability_zone = "eu-west-1a" }
resource "aws_subnet" "b" { availability_zone = "eu-west-1b" }
resource "aws_nat_gateway" "out" { subnet_id = aws_subnet.a.id }
resource "aws_internet_gateway" "all" {}
resource "aws_route_table" "main" {}
resource "aws_route_table_association" "b" {
  subnet_id      = aws_subnet.b.id
  route_table_id = aws_route_table.main.id
}
resource "aws_autoscaling_group" "web" {
  min_size            = 4
  vpc_zone_identifier = [aws_subnet.a.id, aws_subnet.b.id]
}
''' + route("some", "nat_gateway_id = aws_nat_gateway.out.id"))
        self.files(main_tf=network)
        self.assertIn("cannot reach the internet", self.screen())
        self.files(main_tf=network + route("all", "gateway_id = aws_internet_gateway.all.id"))
        self.assertRegex(self.screen(), r"out-nat is in one zone\. main.tf")

    def test_a_list_of_images_in_json_is_no_compose_file(self):
        self.files(app_yaml=SHOP, config__production_json='{"services": {"search": {"image": "a/b", "repo": "c"}}}')
        self.assertNotIn("search", self.screen())

    def test_an_address_two_calls_away_stops_nothing(self):
        self.files(app_yaml=workload("web", 4, calls("cart"), published=True) + workload("cart", 1, calls("tax"))
                   + workload("tax", 1))
        self.assertRegex(self.screen(), r"2\. tax has no second copy in these files\. app.yaml")

    def test_advice_is_about_the_flaw_of_its_row(self):
        self.files(compose_yaml="services:\n  web: {image: shop/web, deploy: {replicas: 3}, environment: {DB_HOST: db}}\n"
                                "  db: {image: postgres}\n")
        advice = {part["component"]: part["advice"] for part in self.review()["parts"]}
        self.assertIn("orchestrator", advice["web"])
        self.assertIn("replication", advice["db"])

    def test_a_draft_in_the_folder_is_not_ignored_in_silence(self):
        self.files(app_yaml=SHOP)
        self.chokepoint("import", "repo", "--out", "repo/draft.yaml")
        self.assertIn("Not used: repo/draft.yaml.", self.screen())

    def test_a_certificate_of_an_early_cert_manager_is_no_gap(self):
        self.files(app_yaml=SHOP + "---\napiVersion: certmanager.k8s.io/v1alpha1\nkind: Certificate\nmetadata: {name: tls}\n")
        self.assertNotIn("Unknown:", self.screen())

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
        self.assertRegex(screen, r"^The parts below lack redundancy\. 1\. db has no second copy .* compose.yaml:3")
        self.assertIn("FAILS", self.chokepoint("search", "repo", "--all").stdout)

    def test_a_count_without_a_value_is_not_said_to_be_written(self):
        self.files(main_tf=CLOUD.replace("  default = false # too expensive so far\n", "")
                   .replace("desired_count   = 3", "desired_count = var.standby ? 3 : 1"))
        screen = self.screen()
        self.assertRegex(screen, "Unknown: .*the copies of ledger-db")
        self.assertNotRegex(screen, "(ledger-db|api) has no")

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
                self.assertIn("Saving creates repo-draft.yaml", studio.stdout.readline())
                with urllib.request.urlopen(address, timeout=30) as page:
                    self.assertEqual(page.status, 200)
            finally:
                studio.terminate()


class Patches(Sources):
    def test_terraform_keeps_its_comments_and_each_quoted_line_is_there(self):
        self.files(main_tf=CLOUD)
        for part in self.review()["parts"]:
            for line in part["lines"]:
                self.assertRegex(CLOUD.splitlines()[line["line"] - 1], f"{line['setting']}.*{line['value']}")
        screen = self.apply_patch()
        self.assertIn("Fix 1, tested: the patched files give ledger-db a standby. main.tf:5 + default = true", screen)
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
        self.assertRegex(screen, r"1\. db has no second copy")
        self.assertNotIn("Fix", screen)
        self.assertEqual((self.folder / "fix.diff").read_text(), "")

    def test_a_compose_file_gets_no_patch(self):
        for count in ("", ", deploy: {replicas: 1}", ", scale: 1"):
            self.files(compose_yaml="services:\n  web: {image: shop/web, ports: ['80'], deploy: {replicas: 3}, "
                                    "environment: {API_URL: 'http://api:8080'}}\n  api: {image: shop/api" + count + "}\n")
            self.assertIn("api has no second copy", self.screen("--patch", "fix.diff"))
            self.assertEqual((self.folder / "fix.diff").read_text(), "")

    def test_a_flag_that_also_replaces_the_database_is_no_patch(self):
        self.files(main_tf=CLOUD.replace("  multi_az  ", "  storage_encrypted = var.standby\n  multi_az  "))
        self.assertRegex(self.screen("--patch", "fix.diff"), r"1\. ledger-db has no second copy.* Fix 2, tested")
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
            self.assertIn("login has no second copy", self.screen("--patch", "fix.diff"))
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

    def test_a_word_in_a_comment_is_no_secret(self):
        self.files(app_yaml=SHOP.replace("# of cart", "# the key service"))
        self.assertIn("Fix 1, tested", self.screen())

    def test_no_line_of_context_has_a_secret(self):
        secrets = '  password = "hunter2"\n  multi_az = false\n  auth = "admin:hunter2"\n  note = "hunter2"\n'
        self.files(main_tf=SOUND_CLOUD.replace("  multi_az             = var.standby\n", secrets))
        done = self.chokepoint("search", "repo", "--patch", "fix.diff")
        self.assertNotIn("hunter2", (self.folder / "fix.diff").read_text())
        subprocess.run(done.stderr.partition("to make them: ")[2], shell=True, cwd=self.folder, check=True)
        self.assertIn("multi_az = true", (self.folder / "repo/main.tf").read_text())

    def test_the_printed_command_works_below_the_top_of_the_checkout(self):
        self.files(modules__app__main_tf=CLOUD, envs__prod__main_tf='module "app" { source = "../../modules/app" }\n')
        subprocess.run(["git", "init", "-q"], cwd=self.folder / "repo", check=True)
        top, self.folder = self.folder / "repo", self.folder / "repo/envs/prod"
        done = self.chokepoint("search", ".", "--patch", "my fix.diff")
        subprocess.run(done.stderr.partition("to make them: ")[2], shell=True, cwd=self.folder, check=True)
        self.assertIn("single_nat_gateway = false", (top / "modules/app/main.tf").read_text())

    def test_a_managed_store_gets_no_count_that_its_provider_may_refuse_and_keeps_its_zones(self):
        self.files(main_tf=SOUND_CLOUD + SEARCH_DOMAIN
                   + 'resource "aws_elasticache_cluster" "jobs" {\n  engine = "redis"\n  num_cache_nodes = 1\n}\n')
        self.assertRegex(self.screen("--patch", "fix.diff"), "loses its quorum.* jobs-cache has no second copy")
        self.assertEqual((self.folder / "fix.diff").read_text(), "")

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
