#!/usr/bin/python3
"""A review agrees with itself, and with the review that follows its remedy."""

import json
import re
import unittest

from workspace import Workspace

TERRAFORM = """
provider "aws" { region = "eu-west-1" }
resource "aws_subnet" "a" { availability_zone = "eu-west-1a" }
resource "aws_subnet" "b" { availability_zone = "eu-west-1b" }
resource "aws_db_subnet_group" "all" { subnet_ids = [aws_subnet.a.id, aws_subnet.b.id] }
resource "aws_db_instance" "db" {
  db_subnet_group_name = aws_db_subnet_group.all.name
  multi_az = %s
}
resource "aws_lambda_function" "web" {
  environment { variables = { HOST = aws_db_instance.db.address } }
}
resource "aws_lambda_function_url" "web" { function_name = aws_lambda_function.web.function_name }
"""
WEB = {"in": ["a", "b"], "replicas": 2, "needs": "db"}
RDS = {"db": {"type": "terraform/aws_db_instance"}}
ONLY_ZONE_AND_WEB = ("--without=b", "--without=db")
ONLY_STORES = ("--without=a", "--without=b", "--without=web")


def row(report, event):
    return next(one for one in report["events"] if one["event"] == event)


class Advice(Workspace):
    def text(self, *words):
        done = self.chokepoint("search", *words, "--max-failures", "1")
        self.assertEqual(done.returncode, 0, done.stderr)
        return " ".join(done.stdout.split())

    def review(self, *words):
        return json.loads(self.text("shop.yaml", "--json", *words))[-1]

    def terraform(self, multi_az):
        (self.folder / "infra").mkdir(exist_ok=True)
        (self.folder / "infra/main.tf").write_text(TERRAFORM % multi_az, encoding="utf-8")

    def failover(self, takes, rto=None, origins=RDS, seed=1, web=WEB, **fields):
        database = {"type": "database", "in": "a", "standby": {"in": "b", "sync": True, "optional": True,
                                                               "takes": takes}}
        slo = {"slo": {"target": "99%", "rto": rto}} if rto else {}
        self.scenario(components={"web": web, "db": database | fields}, origins=origins, faults={},
                      capabilities={"buy": {"needs": "web"} | slo})
        return row(self.review("--seed", str(seed), *ONLY_STORES), "machine")

    def test_the_review_after_multi_az_asks_for_the_rto(self):
        self.terraform("false")
        self.assertIn("automatic failover in about 2 min. (In your files: multi_az = true)", self.text("infra", "--all"))
        self.terraform("true")
        after = self.text("infra", "--all")
        self.assertEqual(re.findall(r"(\w+ \w+) FAILS", after), ["dependency fails"], "only the provider's service is left")
        self.assertRegex(after, "a machine is lost unknown A failover of db may take up to .* State 'rto'")
        self.assertEqual(after.count("open A failover of db"), 1)

    def test_a_fix_says_which_failover_counts_and_advises_a_backup(self):
        self.terraform("false")
        fixed = self.text("infra", "--fix", "safer")
        self.assertRegex(fixed, r"in about 2 min\..* within 30 s\. This replaces the slower failover above\.")
        self.assertIn("'backup' of db", fixed)

    def test_a_failing_provider_is_listed(self):
        self.scenario(components={"web": {"needs": "dns"}, "dns": {"type": "external", "service": "aws/route53"}},
                      origins={"dns": {"type": "terraform/aws_route53_record"}}, faults={})
        self.assertIn("1. FAILS dns is down: buy down 30 min", self.text("shop.yaml"))

    def test_only_a_format_that_omits_the_backup_setting_gives_its_default(self):
        database = 'resource "aws_db_instance" "db" { %s }\n'
        template = "Resources:\n  Db: {Type: 'AWS::RDS::DBInstance', Properties: {Engine: postgres%s}}\n"
        for number, (name, text, expected) in enumerate((
                ("main.tf", database % 'engine = "postgres"', ["no_backup: true"]),
                ("main.tf", database % 'snapshot_identifier = "old"', []),
                ("main.tf", 'variable "days" {}\n' + database % "backup_retention_period = var.days", []),
                ("main.tf", database % "" + 'resource "aws_backup_selection" "all" { resources = ["*"] }', []),
                ("main.tf", 'resource "aws_redshift_cluster" "db" { node_type = "dc2.large" }', []),
                ("stack.yaml", template % "", ["backup: 5min"]),
                ("stack.yaml", template % ", BackupRetentionPeriod: 0", ["no_backup: true"]))):
            with self.subTest(text=text):
                (self.folder / str(number)).mkdir()
                (self.folder / str(number) / name).write_text(text, encoding="utf-8")
                done = self.chokepoint("import", str(number))
                self.assertEqual(done.returncode, 0, done.stderr)
                self.assertEqual(re.findall(r"(?m)^ +((?:no_)?backup: \w+)", done.stdout), expected)

    def test_no_draw_of_a_typical_failover_time_decides_the_answer(self):
        for takes, rto, field in (("30s..60s", None, "'takes'|'rto'"), ("60s..120s", "2min", "'takes'"),
                                  ("35s", "1min", "'health_check.every'")):
            for seed in (1, 2):  # a fast and a slow draw
                with self.subTest(takes=takes, seed=seed):
                    machine = self.failover(takes, rto, seed=seed)
                    self.assertEqual(machine["answer"], "ANSWER_UNKNOWN")
                    self.assertRegex(machine["reason"], field)

    def test_stated_values_settle_a_managed_failover(self):
        self.assertEqual(self.failover("60s..120s", "1min")["answer"], "ANSWER_FAILS")
        self.assertEqual(self.failover("60s..120s", "3min")["answer"], "ANSWER_HOLDS")
        self.assertEqual(self.failover("5min")["answer"], "ANSWER_FAILS")
        # Three missed checks take over 20 s at this interval, but at most 8 s at the shortest plausible one.
        self.assertEqual(self.failover("110s", "2min", health_check={"timeout": "2s", "every": "10s"})["answer"],
                         "ANSWER_FAILS")
        self.assertIn("'health_check.every'", self.failover("110s", "2min", health_check={"timeout": "2s"})["reason"])

    def test_the_restart_of_a_caller_adds_to_the_slowest_failover(self):
        web = WEB | {"halts_after": "0s", "startup": "1min"}
        for rto, answer in (("170s", "ANSWER_UNKNOWN"), ("4min", "ANSWER_HOLDS")):
            self.assertEqual(self.failover("60s..120s", rto, seed=2, web=web)["answer"], answer, rto)

    def test_a_drawn_time_is_marked(self):
        drawn = self.failover("60s..120s", origins={})
        self.assertEqual(drawn["answer"], "ANSWER_FAILS")
        self.assertIn("in one random run", drawn["outcome"])
        self.assertIn("(takes: 60s..120s)", drawn["reason"])
        self.assertNotIn("random", self.failover("90s", origins={})["outcome"])

    def test_only_stores_with_the_same_harm_and_cause_share_a_finding(self):
        stores = {"db": {"backup": "5min"}, "ledger": {"backup": "5min"}, "logs": {"backup": "1h"}, "files": {}}
        components = {name: {"type": "database"} | fields for name, fields in stores.items()}
        self.scenario(components=components | {"web": {"needs": list(stores)}}, faults={})
        causes = {one["title"]: one["cause"] for one in self.review("--without=web")["unconfirmed"] if one["event"] == "data"}
        self.assertEqual(len(causes), 3, causes)
        self.assertIn("(backup: 5min)", causes["db or ledger loses its data"])
        self.assertIn("(backup: 1h)", causes["logs loses its data"])
        self.assertIn("no backup of files", causes["files loses its data"])

    def test_a_shared_finding_says_whose_harm_it_states(self):
        self.scenario(components={"web": WEB | {"in": "a"}, "db": {"in": "a", "replicas": 3}}, faults={})
        (gray,) = [one for one in self.review()["unconfirmed"] if one["id"] == "gray"]
        self.assertIn("db or web", gray["title"])
        self.assertRegex(gray["harm"]["text"], r"^one replica of web ")

    def test_an_unknown_zone_is_not_named(self):
        self.scenario(components={"web": WEB, "db": {"type": "database", "in": ["a", "b"], "one_place": True}})
        report = self.review()
        cause = "db runs in only one zone, and it is unknown in which"
        self.assertEqual(row(report, "zone")["reason"], cause + ".")
        self.assertEqual((report["findings"][0]["title"], report["findings"][0]["cause"]),
                         ("a or b is lost", cause + "."))

    def test_answers_belong_in_a_draft(self):
        self.terraform("false")
        advice = "belong in a draft, not in your own files. To write one:.{,12}chokepoint import infra --out draft.yaml"
        for words in (("--all",), ("--markdown", "-"), ("--fix", "safer")):
            self.assertEqual(len(re.findall(advice, self.text("infra", *words))), 1, words)
        self.chokepoint("import", "infra", "--out", "draft.yaml")
        self.assertEqual(self.text("draft.yaml").count("belong in the draft"), 1)
        self.scenario()
        self.assertNotIn("draft", self.text("shop.yaml"))

    def test_own_faults_lead_a_fix_only_if_it_changes_their_harm(self):
        for target, position in (("web", -1), ("a", 0)):
            self.scenario(components={"web": WEB, "db": {"type": "database", "in": "a"}},
                          faults={"lost": {"at": "5min", "for": "10min", "down": target}})
            titles = [one["title"] for one in self.review("--fix", "safer", "--dry-run", *ONLY_ZONE_AND_WEB)["fix"]["outcomes"]]
            self.assertGreater(len(titles), 1)
            self.assertIn("own faults", titles[position])

    def test_the_example_fault_of_a_draft_is_not_the_users_own(self):
        self.scenario(components={"web": WEB, "db": {"type": "database", "in": "a"}}, origins=RDS,
                      faults={"web-down": {"at": "5min", "for": "10min", "down": "web"}})
        fixed = self.text("shop.yaml", "--fix", "safer", "--dry-run", *ONLY_ZONE_AND_WEB)
        self.assertIn("Give db a standby", fixed)
        self.assertNotIn("own faults", fixed)

    def test_an_edited_example_fault_is_the_users_own(self):
        for edit in ({"in": "a"}, {"share": "50%"}):
            self.scenario(components={"web": WEB, "db": {}}, origins=RDS,
                          faults={"web-down": {"at": "5min", "for": "10min", "down": "web"} | edit})
            self.assertIn("web-down", [one["name"] for one in self.review("--max-runs", "1")["candidates"]], edit)

    def test_an_slo_without_a_target_gets_the_line_to_write(self):
        self.scenario(capabilities={"buy": {"needs": "web", "slo": {"rto": "5min", "rpo": "1h"}}})
        done = self.chokepoint("check", "shop.yaml")
        self.assertEqual(done.returncode, 2)
        self.assertIn("write 'slo: {target: 99.9%, rto: 5min, rpo: 1h}'", done.stderr)


if __name__ == "__main__":
    unittest.main()
