"""Reviews and gates Terraform source, as its users do."""

import json
import unittest

from workspace import Workspace

ROOT = """provider "aws" { region = "eu-west-1" }
variable "standby" { type = bool }
variable "db_password" { default = "badger33badger" }
resource "aws_lambda_function" "api" {
  environment { variables = { DB = "postgres://me:${var.db_password}@${module.db.host}/shop" } }
}
module "db" {
  source  = "acme/db/aws"
  standby = var.standby
}
"""
MODULE = """variable "standby" {}
output "host" { value = aws_db_instance.this.address }
resource "aws_db_instance" "this" {
  availability_zone = "eu-west-1a"
  multi_az          = var.standby
}
"""
DATABASE = """provider "aws" { region = "eu-west-1" }
resource "aws_db_instance" "db" {
  engine            = "postgres"
  availability_zone = "eu-west-1a"
  multi_az          = true
}
"""
STATE = {"version": 4, "terraform_version": "1.9.0", "resources": [
    {"mode": "managed", "type": "aws_db_instance", "name": "db", "instances": [
        {"attributes": {"id": "db-1", "engine": "postgres", "availability_zone": "eu-west-1a", "multi_az": True}}]}]}

SERVICE = """provider "aws" { region = "eu-west-1" }
variable "tasks" {}
resource "aws_subnet" "part" {
  for_each          = toset(["eu-west-1a", "eu-west-1b"])
  availability_zone = each.key
}
resource "aws_ecs_task_definition" "api" {
  container_definitions = jsonencode([{ environment = [{ name = "DB_HOST", value = local.host }] }])
}
resource "aws_ecs_service" "api" {
  task_definition = aws_ecs_task_definition.api.arn
  desired_count   = var.tasks
  network_configuration { subnets = [for one in aws_subnet.part : one.id] }
}
"""
WEIGHTED_COPIES = """locals { host = aws_route53_record.reads[0].name }
resource "aws_db_instance" "copy" { count = 2 }
resource "aws_route53_record" "reads" {
  count   = 2
  name    = "reads.shop.internal"
  type    = "CNAME"
  records = [aws_db_instance.copy[count.index].address]
  weighted_routing_policy { weight = 1 }
}
"""


class Source(Workspace):
    def root(self, name, standby="true", has_module=True):
        files = {"main.tf": ROOT, "prod.tfvars": f"standby = {standby}\n"}
        if has_module:
            files[".terraform/modules/modules.json"] = '{"Modules": [{"Key": "db", "Dir": ".terraform/modules/db"}]}'
            files[".terraform/modules/db/main.tf"] = MODULE
        for file, text in files.items():
            (self.folder / name / file).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name / file).write_text(text, encoding="utf-8")

    def command(self, words, *codes):
        done = self.chokepoint(*words.split())
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        self.assertNotIn("badger", done.stdout + done.stderr)
        return done

    def test_a_link_or_a_module_cannot_reach_outside_the_checkout(self):
        (self.folder / "secret").write_text("badger\n", encoding="utf-8")
        (self.folder / "outside").mkdir()
        (self.folder / "outside/main.tf").write_text('resource "aws_db_instance" "badger" {}\n', encoding="utf-8")
        self.root("infra")
        (self.folder / "infra/.git").mkdir()
        (self.folder / "infra/.terraform/environment").symlink_to(self.folder / "secret")
        (self.folder / "infra/more.tf").write_text(
            'resource "aws_db_instance" "x" { for_each = toset([terraform.workspace]) }\n'
            'module "m" { source = "../outside" }\n', encoding="utf-8")
        self.assertIn("module.m", self.command("import infra", 0).stdout)

    def test_a_resource_that_contains_itself_is_an_error(self):
        (self.folder / "main.tf").write_text(
            'resource "aws_instance" "a" { x = aws_instance.a }\nlocals { j = jsonencode(aws_instance.a) }\n'
            'resource "aws_instance" "b" { tags = { j = local.j } }\n', encoding="utf-8")
        self.assertIn("contains itself", self.command("import main.tf", 2).stderr)

    def test_missing_modules_give_a_command_and_no_verdict(self):
        self.root("infra", has_module=False)
        for path in ("infra", "infra/main.tf"):
            done = self.command(f"search {path}", 2)
            self.assertEqual(done.stdout, "")
            self.assertIn("`terraform -chdir=infra get`", done.stderr)

    def findings(self, source, flags=""):
        (self.folder / "main.tf").write_text(SERVICE + source, encoding="utf-8")
        return json.loads(self.command(f"search main.tf --json --max-failures 1 {flags}", 0, 1).stdout)[0]["findings"]

    def test_a_guessed_count_is_no_cause_beside_a_stated_one(self):
        findings = self.findings('locals { host = aws_db_instance.ledger.address }\nresource "aws_db_instance" "ledger" {}\n')
        of_zones = [one for one in findings if "eu-west-1a" in one["title"]]
        self.assertEqual({cause["subject"] for one in of_zones for cause in one["causes"]}, {"ledger-db"})

    def test_a_dns_name_without_a_health_check_is_the_cause(self):
        causes = {one["id"]: [(cause["flaw"], cause["subject"]) for cause in one["causes"]]
                  for one in self.findings(WEIGHTED_COPIES, "--var tasks=2")}
        self.assertEqual(causes["component:copy-db"], [("FLAW_NO_HEALTH_CHECK", "reads-dns")])
        # Both copies may be in the lost zone, and then a check does not help.
        self.assertNotIn(("FLAW_NO_HEALTH_CHECK", "reads-dns"), causes["place:aws/eu-west-1/eu-west-1a"])

    def test_the_last_flag_wins(self):
        self.root("infra")
        for path in ("infra", "infra/main.tf"):
            self.assertIn("standby: {", self.command(f"import {path} --var standby=false --var-file prod.tfvars", 0).stdout)
            self.assertNotIn("standby: {", self.command(f"import {path} --var-file prod.tfvars --var standby=false", 0).stdout)

    def test_the_gate_points_to_the_value_for_a_downloaded_module(self):
        self.root("old")
        self.root("new", standby="false")
        flags = "--var-file prod.tfvars --var db_password=badger44badger --max-failures 1"
        sarif = json.loads(self.command(f"search new --baseline old {flags} --sarif -", 1).stdout)
        places = [result["locations"][0]["physicalLocation"] for result in sarif["runs"][0]["results"]
                  if result["level"] == "error"]
        self.assertIn(("new/prod.tfvars", 1), [(one["artifactLocation"]["uri"], one["region"]["startLine"]) for one in places])
        self.command(f"search old --baseline new {flags}", 0)

    def with_state(self, name, source, state="terraform.tfstate"):
        (self.folder / name / state).parent.mkdir(parents=True)
        (self.folder / name / "main.tf").write_text(source, encoding="utf-8")
        self.write(f"{name}/{state}", STATE)

    def test_a_state_does_not_hide_an_edit_of_the_source(self):
        for number, state in enumerate(("terraform.tfstate", "exports/prod.json", "terraform.tfstate.d/dev/terraform.tfstate")):
            self.with_state(f"old{number}", DATABASE, state)
            self.with_state(f"new{number}", DATABASE.replace("true", "false"), state)
            for flags in ("", "--unit ."):
                done = self.command(f"search new{number} --baseline old{number} --max-failures 1 {flags}", 1)
                self.assertIn("imported 1 component ", done.stderr)
                self.assertIn(f"not chosen: chokepoint search new{number} --unit ", done.stderr)

    def test_a_named_state_replaces_the_source(self):
        self.with_state("infra", DATABASE.replace("true", "false"))
        self.assertNotIn("standby: {", self.command("import infra", 0).stdout)
        self.assertIn("standby: {", self.command("import infra/terraform.tfstate", 0).stdout)
        for words in ("--unit terraform.tfstate", "infra/terraform.tfstate"):
            done = self.command(f"import infra {words}", 0)
            self.assertIn("standby: {", done.stdout)
            self.assertNotIn("db-2", done.stdout)
            self.assertIn("edits of its .tf files are ignored, because", done.stderr)

    def test_a_state_stays_beside_source_without_resources(self):
        self.with_state("infra", 'provider "aws" { region = "eu-west-1" }\n')
        self.assertIn("standby: {", self.command("import infra", 0).stdout)

    def test_broken_source_stops_beside_a_state(self):
        self.with_state("old", DATABASE)
        self.with_state("new", DATABASE + "locals {\n")
        for words in ("search new --baseline old", "search new --baseline old --unit ."):
            self.assertIn("Broken, new/main.tf:7", self.command(words, 1).stdout)
        done = self.command("import new", 2)
        self.assertIn("new/main.tf:7", done.stderr)
        self.assertIn("--unit new/terraform.tfstate", done.stderr)
        self.assertIn("not valid in the baseline", self.command("search old --baseline new --all", 0).stdout)

    def test_broken_source_beside_other_units_has_its_place_and_is_named_by_a_gate(self):
        (self.folder / "main.tf").write_text(DATABASE + "locals {\n", encoding="utf-8")
        self.write("web.json", {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
                                "spec": {"template": {"spec": {"containers": [{"name": "web", "image": "web"}]}}}})
        self.assertIn("main.tf:7: this block has no end", self.command("import .", 0).stderr)
        self.assertIn("judged without main.tf", self.command("search . --baseline .", 0).stdout)

    def test_a_state_stands_in_for_missing_modules_but_not_in_a_gate(self):
        self.with_state("infra", 'module "db" { source = "acme/db/aws" }\n')
        done = self.command("import infra", 0)
        self.assertIn("standby: {", done.stdout)
        self.assertRegex(done.stderr, "edits of its .tf files are ignored, because .*module")
        self.assertNotIn("edits of its .tf files are ignored", self.command("search infra --baseline infra", 0).stderr)
        self.command("search infra --baseline infra --unit terraform.tfstate --max-failures 1", 0)


if __name__ == "__main__":
    unittest.main()
