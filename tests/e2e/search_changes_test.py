"""The gate on files: classes of changes, Git revisions and acceptances."""

import json
import os
import shutil
import subprocess
import unittest

from workspace import Workspace

CLOUD = """provider "aws" { region = "eu-west-1" }
resource "aws_security_group" "api" {
  egress {
    to_port = 5432
  }
}
resource "aws_lambda_function" "api" {
  function_name = "api"
  environment {
    variables = { DB = aws_db_instance.db.address, TABLE = aws_dynamodb_table.carts.name, MODE = "badger" }
  }
}
resource "aws_lambda_function_url" "api" {
  function_name      = aws_lambda_function.api.function_name
  authorization_type = "NONE"
}
resource "aws_db_instance" "db" {
  db_name             = "shop"
  multi_az            = true
  deletion_protection = true
  tags                = { team = "a" }
}
resource "aws_dynamodb_table" "carts" {
  name = "carts"
  point_in_time_recovery {
    enabled = true
  }
}
"""
CLUSTER = """apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  strategy: {type: RollingUpdate}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: web:1
        ports: [{name: http, containerPort: 8080}]
        env: [{name: MODE, valueFrom: {secretKeyRef: {name: keys, key: mode}}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
"""
SECRET = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: keys}\nstringData: {mode: fast}\n"
SINGLE = CLOUD.replace("multi_az            = true", "multi_az            = false")


def name_of(text):
    return "app.yaml" if text.startswith("apiVersion") else "main.tf"


class Gate(Workspace):
    limit = ()

    def save(self, path, text):
        (self.folder / path).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / path).write_text(text, encoding="utf-8")

    def search(self, design, baseline, code, *flags):
        done = self.chokepoint("search", design, "--baseline", baseline, "--max-failures", "1", "--json",
                               "--markdown", "out.md", "--sarif", "out.sarif", *self.limit, *flags)
        self.assertEqual(done.returncode, code, done.stderr + done.stdout[-2000:])
        self.output = done.stdout + done.stderr
        if code == 2:
            return None
        self.comment = (self.folder / "out.md").read_text(encoding="utf-8")
        self.results = json.loads((self.folder / "out.sarif").read_text())["runs"][0]["results"]
        self.result = json.loads(done.stdout)[0]["baseline"]
        return [(one["change_class"].removeprefix("CHANGE_CLASS_"), one["location"]["resource"], one["attribute"])
                for one in self.result["changes"]]

    def gate(self, old, new, code, *flags):
        self.save("old/" + name_of(old), old)
        self.save("new/" + name_of(old), new)
        return self.search("new", "old", code, *flags)


class FileGate(Gate):
    """JSON and SARIF add a review of both designs. A verdict on files needs its runs only if calls change."""

    limit = ("--max-runs", "1")

    def simulate_fully(self):
        """For a test that changes calls, or that is about findings."""
        self.limit = ()


class Classes(FileGate):
    def test_each_change_gets_one_class_and_no_value(self):
        self.simulate_fully()
        new = SINGLE.replace("5432", "4321").replace('"a"', '"b"').replace("badger", "ferret")
        new = new.replace("protection = true", "protection = false")
        self.assertEqual(self.gate(CLOUD, new, 1), [
            ("JUDGED", "aws_db_instance.db", "multi_az"),
            ("JUDGED", "aws_db_instance.db", "deletion_protection"),
            ("NOT_JUDGED", "aws_security_group.api", "egress.to_port"),
            ("NOT_JUDGED", "aws_lambda_function.api", "environment.variables.MODE"),
            ("IRRELEVANT", "aws_db_instance.db", "tags.team")])
        self.assertIn("2 changes make things worse, 2 were not judged", self.comment)
        self.assertIn("**Worse** `new/main.tf:19`", self.comment)
        self.assertNotIn("| event |", self.comment)
        self.assertNotRegex(self.output + self.comment, "ferret|badger")

    def test_an_irrelevant_change_gives_one_line(self):
        self.gate(CLOUD, CLOUD.replace('"a"', '"b"'), 0, "--fail-on-unjudged")
        self.assertEqual(self.comment,
                         "**Chokepoint, new:** Nothing relevant has changed since old in the files that were read.\n")

    def test_a_flag_fails_what_was_not_judged(self):
        new = CLOUD + 'resource "acme_thing" "x" {}\n'
        self.assertEqual(self.gate(CLOUD, new, 0), [("NOT_JUDGED", "acme_thing.x", "")])
        self.gate(CLOUD, new, 1, "--fail-on-unjudged")

    def test_a_weaker_protection_fails_whoever_needs_it(self):
        unused = CLOUD.replace("TABLE = aws_dynamodb_table.carts.name, ", "")
        self.assertEqual(self.gate(unused, unused.replace("enabled = true", "enabled = false"), 1)[0][0], "JUDGED")
        off = ("enabled = true", "enabled = false")
        self.gate(CLOUD, CLOUD.replace(*off), 1)
        self.assertIn("point-in-time recovery", self.comment)
        self.gate(CLOUD.replace(*off), CLOUD, 0)

    def test_a_store_that_is_replaced_is_broken(self):
        self.assertEqual(self.gate(CLOUD, CLOUD.replace('"shop"', '"store"'), 1),
                         [("BROKEN", "aws_db_instance.db", "db_name")])

    def test_a_plan_that_deletes_a_store_is_broken(self):
        store = {"address": "aws_db_instance.db", "mode": "managed", "type": "aws_db_instance", "name": "db", "values": {}}
        for name, actions in (("old", ["no-op"]), ("new", ["delete", "create"])):
            self.write(name + ".json", {"format_version": "1.2", "planned_values": {"root_module": {"resources": [store]}},
                                        "resource_changes": [store | {"change": {"actions": actions}}]})
        self.assertEqual(self.search("new.json", "old.json", 1), [("BROKEN", "aws_db_instance.db", "")])

    def test_the_version_and_inputs_of_a_remote_module_are_listed(self):
        old = CLOUD + 'module "mail" {\n  source = "acme/mail/aws"\n  version = "1.0.0"\n  size = 2\n}\n'
        self.assertEqual(self.gate(old, old.replace("1.0.0", "2.0.0").replace("size = 2", "size = 1"), 0),
                         [("NOT_JUDGED", "module.mail", "size"), ("NOT_JUDGED", "module.mail", "version")])

    def test_a_moved_resource_is_no_change(self):
        new = CLOUD.replace('instance" "db"', 'instance" "main"').replace("instance.db.", "instance.main.")
        self.assertEqual(self.gate(CLOUD, new + "moved {\nfrom = aws_db_instance.db\nto = aws_db_instance.main\n}\n", 0), [])

    def test_references_that_resolved_before_must_still_resolve(self):
        old = CLUSTER + SECRET
        for attribute, new in (("spec.selector", old.replace("selector: {app: web}", "selector: {app: www}")),
                               ("spec.defaultBackend", old.replace("{port: 80,", "{port: 81,")),
                               ("spec.ports.targetPort", old.replace("name: http", "name: web")),
                               ("containers[web].env[MODE].valueFrom.secretKeyRef", CLUSTER)):
            with self.subTest(attribute):
                self.assertEqual([one[2] for one in self.gate(old, new, 1) if one[0] == "BROKEN"], [attribute])
        self.gate(CLUSTER, CLUSTER.replace("name: keys", "name: others"), 0)

    def test_so_must_those_of_terraform(self):
        new = CLOUD[:CLOUD.index('resource "aws_dynamodb_table"')]
        self.assertIn(("BROKEN", "aws_lambda_function.api", "environment.variables"), self.gate(CLOUD, new, 1))

    def test_an_old_weakness_hides_no_new_one(self):
        self.simulate_fully()
        recreated = CLUSTER.replace("RollingUpdate", "Recreate")
        self.assertEqual(self.gate(CLUSTER, recreated, 1), [("JUDGED", "Deployment/web", "spec.strategy.type")])
        self.save("old.json", self.chokepoint("search", "old", "--json", "--max-failures", "1").stdout)
        self.search("new", "old.json", 1)
        self.assertIn("A stored result has no files", self.comment)

    def test_an_only_pod_may_get_longer_to_answer_its_probe(self):
        self.simulate_fully()
        # Its caller can do without it, and waits only until the probe has removed it.
        probe = "{httpGet: {path: /, port: http}, periodSeconds: 5, timeoutSeconds: 1}"
        mail = CLUSTER[:CLUSTER.index("---\napiVersion: networking")].replace("web", "emailservice").replace(
            "replicas: 3", "replicas: 1")
        mail = mail.replace("        env:", f"        readinessProbe: {probe}\n        livenessProbe: {probe}\n        env:")
        old = CLUSTER.replace("env: [", "env: [{name: EMAIL_SERVICE_ADDR, value: 'emailservice:80'}, ") + f"---\n{mail}"
        self.assertEqual(self.gate(old, old.replace("timeoutSeconds: 1", "timeoutSeconds: 10", 1), 0),
                         [("JUDGED", "Deployment/emailservice",
                           "spec.template.spec.containers[emailservice].readinessProbe.timeoutSeconds")])

    def test_an_operator_can_lose_its_budget(self):
        old = CLUSTER.replace("env: [", "env: [{name: DB, value: 'postgres://db-rw/shop'}, ")
        old += "---\napiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: db}\nspec: {instances: 3}\n"
        new = old.replace("instances: 3", "instances: 3, enablePDB: false")
        self.assertEqual(self.gate(old, new, 1), [("JUDGED", "Cluster/db", "spec.enablePDB")])
        self.assertRegex(self.chokepoint("import", "old").stdout, r"disruption_budget: 1} +# assumed")

    def test_the_default_of_a_table_is_not_marked_configured(self):
        for kind, line in (("zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster", r"replicas: 3 +# assumed"),
                           ("rabbitmq.com/v1beta1\nkind: RabbitmqCluster", r"replicas: 1 +# default")):
            self.save("app.yaml", f"apiVersion: {kind}\nmetadata: {{name: db}}\nspec: {{image: x}}\n")
            self.assertRegex(self.chokepoint("import", "app.yaml").stdout, line)
        self.save("chart/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:\n"
                  "- {name: kubernetes-ingress, version: 1.0.0, repository: 'https://haproxytech.example/charts'}\n")
        self.assertRegex(self.chokepoint("import", "chart").stdout, r"replicas: 2 +# assumed")
        self.write("stack.json", {"Resources": {"Web": {"Type": "AWS::ECS::Service", "Properties": {"LaunchType": "FARGATE"}}}})
        self.assertRegex(self.chokepoint("import", "stack.json").stdout, r"replicas: 1\S* +# default")

    def test_a_change_of_another_environment_is_named(self):
        for side, staging in (("old", CLUSTER), ("new", CLUSTER.replace("replicas: 3", "replicas: 1"))):
            self.save(side + "/prod/app.yaml", CLUSTER)
            self.save(side + "/staging/app.yaml", staging)
        self.assertEqual(self.search("new", "old", 0), [("NOT_JUDGED", "staging", "")])
        self.assertIn("staging changed: another unit", self.comment)

    @unittest.skipUnless(shutil.which("helm"), "helm is not installed")
    def test_a_chart_that_no_longer_renders_is_broken(self):
        for side, end in (("old", ""), ("new", "{{ if }}")):
            self.save(side + "/Chart.yaml", "apiVersion: v2\nname: web\nversion: 1.0.0\n")
            self.save(side + "/templates/app.yaml", CLUSTER + end)
        self.assertEqual({one[0] for one in self.search("new", "old", 1)}, {"BROKEN"})


class SmallEdits(FileGate):
    @unittest.skipUnless(shutil.which("helm"), "helm is not installed")
    def test_an_edit_that_the_values_turn_off_is_listed(self):
        for side, name in (("old", "mail"), ("new", "mial")):
            self.save(side + "/Chart.yaml", "apiVersion: v2\nname: web\nversion: 1.0.0\n")
            self.save(side + "/templates/app.yaml", CLUSTER + f"{{{{ if .Values.mail }}}}\n---\nkind: {name}\n{{{{ end }}}}\n")
        self.assertEqual(self.search("new", "old", 0), [("NOT_JUDGED", "app.yaml", "")])

    def test_a_part_without_a_route_may_not_lose_its_second_copy(self):
        more = ("\n---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: rates}, spec: {replicas: 2,\n"
                "  template: {spec: {containers: [{name: rates, image: example/rates}]}}}}\n")
        self.gate(CLUSTER + more, CLUSTER + more.replace("replicas: 2", "replicas: 1"), 1)
        self.assertIn("rates: replicas 2 → 1", self.comment)
        self.gate(CLUSTER + more, CLUSTER + more.replace("replicas: 2", "replicas: 3"), 0)

    def test_what_only_looks_irrelevant_is_listed(self):
        group = 'resource "aws_security_group" "open" {\n  name = "open"\n}\n'
        disk = 'resource "aws_ebs_volume" "logs" {\n  tags = { Team = "a", Backup = "daily" }\n}\n'
        alarm = ('resource "aws_cloudwatch_metric_alarm" "heal" {\n'
                 '  alarm_actions = ["arn:aws:automate:eu-west-1:ec2:recover"]\n}\n')
        changes = self.gate(CLOUD + group + disk + alarm,
                            CLOUD + group.replace("}", "  ingress = []\n}") + disk.replace(', Backup = "daily"', ""), 0)
        self.assertCountEqual([resource for kind, resource, _ in changes if kind == "NOT_JUDGED"],
                              ["aws_security_group.open", "aws_ebs_volume.logs", "aws_cloudwatch_metric_alarm.heal"])


COMPOSE = """x-worker: &worker
  image: shop
  restart: always
  environment:
    MODE: fast
    TOKEN:
services:
  web: {image: shop, ports: ["80:80"], container_name: web}
  worker-1: {<<: *worker, command: work}
  worker-2: {<<: *worker, command: work}
"""
MODULES = {"main.tf": 'module "shop" {\n  source = "./shop"\n  size = 1\n}\noutput "id" { value = module.shop.id }\n',
           "shop/main.tf": CLOUD + 'variable "size" {}\noutput "id" { value = 1 }\n'}


class Folders(FileGate):
    def edited(self, files, code, *edit):
        for name, text in files.items():
            self.save("old/" + name, text)
            self.save("new/" + name, text.replace(*edit))
        return self.search("new", "old", code)

    def test_a_new_part_is_listed_with_its_weakness_and_passes(self):
        self.simulate_fully()
        second = CLUSTER.replace("web", "blog").replace("replicas: 3", "replicas: 1")
        self.gate(CLUSTER, CLUSTER + "---\n" + second, 0)
        self.assertIn("Deployment/blog added: the new part has one copy", self.comment)
        self.search("new", "old", 1, "--fail-on-unjudged")
        self.gate(CLUSTER, second, 1)

    def test_a_compose_store_must_keep_its_volume(self):
        data = "data:/var/lib/postgresql/data"
        store = COMPOSE + f'  db: {{image: postgres, volumes: ["{data}", "./init:/docker-entrypoint-initdb.d"]}}\n'
        self.edited({"compose.yaml": store}, 0, data, "./" + data)
        self.edited({"compose.yaml": store}, 1, f'"{data}", ', "")
        self.assertIn("starts without its data", self.comment)
        self.save("new/compose.yaml", store)
        for volumes in ("!reset []", "[/var/lib/postgresql/data]"):
            self.save("new/compose.override.yaml", f"services:\n  db:\n    volumes: {volumes}\n")
            self.search("new", "old", 1)

    def test_the_data_of_a_store_is_told_from_its_other_folders(self):
        for image, data, other in (("mysql", "/var/lib/mysql", "/var/lib/mysql-files"),
                                   ("apache/kafka", "/tmp/kraft-combined-logs", "/var/log/kafka-logs"),
                                   ("minio/minio", "/data/files", "/certs"),
                                   ("postgres", "/var/lib/postgresql/18/docker", "/seed-data"),
                                   ("rabbitmq", "/var/lib/rabbitmq/mnesia", "/data"),
                                   ("clickhouse/clickhouse-server", "/var/lib/clickhouse", "/var/lib/clickhouse/user_files")):
            store = COMPOSE + f'  db: {{image: {image}, volumes: ["data:{data}", "./other:{other}"]}}\n'
            self.edited({"compose.yaml": store}, 1, f'"data:{data}", ', "")
            self.edited({"compose.yaml": store}, 0, f', "./other:{other}"', "")

    def test_a_store_may_move_its_volume_to_another_data_folder(self):
        old = 'volumes: ["data:/var/lib/postgresql/data/"]'
        files = {"compose.yaml": COMPOSE + f"  db: {{image: postgres, {old}}}\n"}
        self.edited(files, 0, old, 'volumes: ["data:/var/lib/postgresql"]')
        self.edited(files, 0, old, 'volumes: ["data:/srv/pg"], environment: [PGDATA=/srv/pg/main]')
        self.edited(files, 1, old, 'volumes: ["data:/srv/pg"]')
        self.assertIn("/var/lib/postgresql/data → /srv/pg", self.comment)

    def test_a_new_part_on_a_known_node_is_no_new_weakness(self):
        self.simulate_fully()
        more = "".join(f"  ml-worker-{n}: {{<<: *worker, command: work ml}}\n" for n in (1, 2))
        self.edited({"compose.yaml": COMPOSE}, 0, "services:\n", "services:\n" + more)

    def test_a_new_call_fails_only_if_it_is_certain(self):
        self.simulate_fully()

        def shop(needs, **more):
            return {"scenario": "shop", "capabilities": {"buy": "api", "read": "docs"},
                    "components": {"api": {"replicas": 1}, "docs": {"replicas": 2, **needs}}, **more}

        guess = {"call": {"text": "docs may call api", "topic": "calls", "if_wrong": "better", "about": ["docs/api"],
                          "question": "Does it?"}}
        self.write("old.yaml", shop({}))
        for assumptions, code in ((guess, 0), ({}, 1)):
            self.write("new.yaml", shop({"needs": "api"}, assumptions=assumptions))
            self.search("new.yaml", "old.yaml", code)

    def test_one_edit_is_one_line(self):
        self.assertEqual(len(self.edited({"compose.yaml": COMPOSE}, 0, "fast", "slow")), 2)
        self.assertIn("1 change was not judged", self.comment)
        self.assertEqual(self.comment.count("compose.yaml:5"), 1)
        self.assertIn("of worker-1 and worker-2 changed", self.comment)

    def test_a_variable_without_a_value_counts(self):
        self.assertIn(("NOT_JUDGED", "worker-1", "environment.TOKEN"),
                      self.edited({"compose.yaml": COMPOSE}, 0, "    TOKEN:\n", ""))

    def test_what_is_removed_stays_in_its_file(self):
        alarm = 'resource "acme_rule" "a" { on = aws_db_instance.db.id }\n'
        self.edited({"main.tf": CLOUD, "rules.tf": alarm + '\nresource "acme_rule" "b" {}\n'}, 0, alarm, "")
        self.assertIn("`new/rules.tf:2`: acme\\_rule.a removed", self.comment)

    def test_a_file_that_is_no_longer_valid_is_broken(self):
        self.assertEqual(self.gate(CLOUD, CLOUD + 'resource "aws_db_instance" "db" {}\n', 1), [("BROKEN", "main.tf", "")])
        self.assertIn("**Broken** `new/main.tf:29`", self.comment)
        self.search("new", "new", 2)

    def test_so_is_what_its_tool_refuses(self):
        self.assertIn(("BROKEN", "worker-1", "container_name"),
                      self.edited({"compose.yaml": COMPOSE}, 1, "worker-1: {", "worker-1: {container_name: web, "))

    def test_so_is_a_pod_without_containers(self):
        new = CLUSTER.replace("containers:", "initContainers:")
        self.assertIn(("BROKEN", "Deployment/web", "spec.template"), self.gate(CLUSTER, new, 1))

    def test_so_is_a_call_that_does_not_fit_its_module(self):
        for edit, broken in ((("size = 1", "count_of = 1"), {"size", "count_of"}), (("shop.id", "shop.arn"), {"outputs.arn"})):
            self.assertEqual({one[2] for one in self.edited(MODULES, 1, *edit) if one[0] == "BROKEN"}, broken)

    def test_so_is_an_output_that_a_unit_lacks(self):
        files = {"modules/shop/main.tf": MODULES["shop/main.tf"], "modules/mail/main.tf": 'variable "id" {}\n',
                 "shop/terragrunt.hcl": 'terraform { source = "../modules/shop" }\ninputs = { size = 1 }\n',
                 "mail/terragrunt.hcl": 'terraform { source = "../modules/mail" }\n'
                                        'dependency "shop" { config_path = "../shop" }\n'
                                        "inputs = { id = dependency.shop.outputs.id }\n"}
        files["modules/mail/main.tf"] += 'resource "aws_sqs_queue" "mail" { name = var.id }\n'
        self.assertIn(("BROKEN", "dependency.shop", "outputs.arn"), self.edited(files, 1, "outputs.id", "outputs.arn"))


class Acceptances(FileGate):
    def test_a_comment_does_not_reach_a_later_namesake(self):
        shop, blog = (CLUSTER.replace("metadata: {name: web}", f"metadata: {{name: web, namespace: {name}}}") for name in "ab")
        first = "# chokepoint:accept Only a demo\n" + shop + "---\n"
        self.save("old/app.yaml", first + blog)
        for new, code in ((first + blog.replace("replicas: 3", "replicas: 1"), 1),
                          (first.replace("replicas: 3", "replicas: 1") + blog, 0)):
            self.save("new/app.yaml", new)
            self.search("new", "old", code)

    def accepted(self, words, code):
        self.gate(CLOUD, SINGLE.replace("= false", "= false # chokepoint:accept " + words), code)

    def test_a_comment_accepts_its_line(self):
        self.simulate_fully()
        self.accepted("until=2999-01-01 It is cheaper", 0)
        self.assertIn("Accepted `new/main.tf:19`", self.comment)
        errors = [one for one in self.results if one["level"] == "error"]
        self.assertEqual({one["suppressions"][0]["justification"] for one in errors}, {"It is cheaper (until 2999-01-01)"})

    def test_and_no_other_change_of_its_component(self):
        self.simulate_fully()
        new = CLUSTER.replace("RollingUpdate}", "Recreate} # chokepoint:accept Only a demo")
        self.gate(CLUSTER, new.replace("\n", "\r"), 0)
        self.gate(CLUSTER, new.replace("replicas: 3", "replicas: 1"), 1)
        self.assertIn("**Worse** `new/app.yaml:5`", self.comment)

    def test_its_spaces_may_be_pasted(self):
        self.gate(CLOUD, SINGLE.replace("= false", "= false #\u00a0chokepoint:accept\u00a0It is cheaper"), 0)

    def test_it_needs_a_reason_and_a_day_to_come(self):
        for words, said in (("until=2020-01-01 It was cheaper", "Expired acceptance"), ("", "no reason"),
                            ("[until=2020-01-01] It was cheaper", "Expired acceptance"),
                            ("It was cheaper, Until 2020-01-01", "Expired acceptance"),
                            ("until=2999-13-01 It is cheaper", "does not count")):
            self.accepted(words, 1)
            self.assertIn(said, self.comment)

    def test_a_comment_above_an_object_accepts_only_that(self):
        comment = "\ufeff# chokepoint:accept Only a demo\n"
        self.save("old/app.yaml", CLUSTER)
        for new, code in ((CLUSTER.replace("replicas: 3", "replicas: 1"), 0), (CLUSTER.replace("number: 80", "number: 81"), 1)):
            self.save("new/app.yaml", (comment + new).replace("\n", "\r\n"))
            self.search("new", "old", code)

    def test_an_older_comment_does_not_accept_a_replaced_store(self):
        store = '# chokepoint:accept One zone is fine\nresource "aws_db_instance" "notes" {\n  engine = "postgres"\n}\n'
        encrypted = store.replace("}", "  storage_encrypted = true\n}")
        self.assertIn(("BROKEN", "aws_db_instance.notes", "storage_encrypted"), self.gate(CLOUD + store, CLOUD + encrypted, 1))
        self.gate(CLOUD + store, CLOUD + encrypted.replace("One zone is fine", "The data is restored by hand"), 0)

    def test_a_scenario_accepts_by_name(self):
        self.simulate_fully()
        weak = {"components": {"web": {"needs": "db"}, "db": {"replicas": 1}}}
        self.scenario()
        os.rename(self.folder / "shop.yaml", self.folder / "old.yaml")
        self.scenario(**weak, accepted={"db": {"reason": "It is cheaper"}, "mail": {"reason": "Long gone"}})
        self.search("shop.yaml", "old.yaml", 0)
        self.assertEqual([one["about"] for one in self.result["unmatched_acceptances"]], [["mail"]])
        self.assertIn("accepted: It is cheaper", self.comment)
        self.scenario(**weak, accepted={"db": {"reason": "It is cheaper", "until": "soon"}})
        self.search("shop.yaml", "old.yaml", 2)
        self.assertRegex(self.output, r"shop.yaml:\d+.*not a day")


@unittest.skipUnless(shutil.which("git"), "git is not installed")
class Revisions(FileGate):
    def git(self, *words):
        return subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@example.org", *words], cwd=self.folder,
                              check=True, capture_output=True, text=True).stdout

    def setUp(self):
        super().setUp()
        self.save("modules/shop/main.tf", CLOUD)
        self.save("infra/main.tf", 'module "shop" { source = "../modules/shop" }\n')
        self.save(".gitattributes", "*.tf filter=spy export-ignore\n")
        self.save(".gitignore", "out.*\n")
        self.git("init", "-q")
        self.git("add", ".")
        self.git("commit", "-qm", "Add the shop")

    def test_compares_with_a_revision_and_leaves_the_work_tree_alone(self):
        self.git("config", "filter.spy.smudge", f"touch {self.folder}/filtered; cat")
        self.assertEqual(self.search("infra", "HEAD", 0), [])
        self.save("modules/shop/main.tf", SINGLE)
        self.assertEqual(self.search("infra", "HEAD", 1), [("JUDGED", "module.shop.aws_db_instance.db", "multi_az")])
        self.assertEqual(self.git("status", "--short"), " M modules/shop/main.tf\n")

    def test_no_output_names_the_copy(self):
        self.simulate_fully()
        self.save("modules/shop/main.tf", SINGLE)
        self.git("commit", "-qam", "Save money")
        self.save("modules/shop/main.tf", CLOUD)
        self.search("infra", "HEAD", 0, "--min-outage", "5min")
        self.assertEqual({one["location"]["file"] for one in self.result["resolved"]}, {"HEAD:modules/shop/main.tf"})
        self.assertNotIn("chokepoint-", self.output)

    def commit(self, path, text):
        self.save(path, text)
        self.git("add", path)
        self.git("commit", "-qm", "Change a file")

    def lose(self, name):
        blob = self.git("rev-parse", name).strip()
        (self.folder / ".git/objects" / blob[:2] / blob[2:]).unlink()

    def test_only_absent_files_of_the_deployment_are_refused(self):
        self.commit("manual.pdf", "old")
        self.commit("manual.pdf", "new")
        self.lose("HEAD:manual.pdf")
        self.assertEqual(self.search("infra", "HEAD", 0), [])
        self.lose("HEAD^:manual.pdf")
        self.assertEqual(self.search("infra", "HEAD^", 0), [("NOT_JUDGED", "manual.pdf", "")])
        self.commit("manual.pdf", "newer")
        self.commit("modules/shop/main.tf", SINGLE)
        self.lose("HEAD^:modules/shop/main.tf")
        self.search("infra", "HEAD^", 2)
        self.assertIn("lacks modules/shop/main.tf", self.output)

    def test_an_encrypted_file_comes_from_the_work_tree(self):
        self.git("config", "filter.spy.clean", r"printf '\0GITCRYPT\0'; cksum")
        self.commit("infra/keys.tf", "locals { key = 1 }\n")
        self.assertEqual(self.search("infra", "HEAD", 0), [])
        self.commit("infra/keys.tf", "locals { key = 22 }\n")
        self.assertEqual(self.search("infra", "HEAD^", 0), [("NOT_JUDGED", "infra/keys.tf", "")])

    def test_the_repair_of_a_revision_passes(self):
        self.commit("modules/shop/main.tf", CLOUD + "}")
        self.assertEqual(self.search("infra", "HEAD", 0), [])
        self.assertIn("judged without modules/shop/main.tf, because of errors", self.comment)
        self.save("modules/shop/main.tf", CLOUD)
        self.assertEqual(self.search("infra", "HEAD", 0), [("NOT_JUDGED", "main.tf", "")])
        self.assertIn("(modules/shop/main.tf)", self.comment)
        self.search("infra", "HEAD", 1, "--fail-on-unjudged")

    def test_ignored_variables_are_no_change(self):
        self.commit("infra/mail.tf", 'variable "size" { default = 1 }\nresource "acme_mail" "a" { size = var.size }\n')
        self.commit(".gitignore", "out.*\n*.tfvars\n")
        self.save("infra/terraform.tfvars", "size = 2\n")
        self.assertEqual(self.search("infra", "HEAD", 0), [])

    def test_a_submodule_that_lacks_its_old_commit_is_refused(self):
        self.save("infra/mail/main.tf", 'resource "aws_sqs_queue" "mail" {}\n')
        for words in (("init", "-q"), ("add", "."), ("commit", "-qm", "Add the mail")):
            self.git("-C", "infra/mail", *words)
        self.commit("infra/mail.tf", 'module "mail" { source = "./mail" }\n')
        self.git("update-index", "--add", "--cacheinfo", f"160000,{'1' * 40},infra/mail")
        self.git("commit", "-qm", "Use the mail")
        self.search("infra", "HEAD", 2)
        self.assertIn("lacks infra/mail of the revision HEAD", self.output)

    def test_a_baseline_of_modules_that_are_not_on_disk_refuses_nothing(self):
        self.commit("infra/main.tf", 'module "db" { source = "acme/database/aws" }\n')
        self.save("infra/main.tf", CLOUD)
        self.assertIn(("NOT_JUDGED", "module.db", ""), self.search("infra", "HEAD", 0))

    def test_the_top_compose_project_has_one_name(self):
        self.git("rm", "-rq", "infra", "modules")
        for path, image in (("compose.yaml", "shop"), ("blog/compose.yaml", "blog")):
            self.commit(path, f"services:\n  {image}: {{image: {image}, ports: ['80'], depends_on: [db]}}\n"
                              "  db: {image: postgres}\n")
        self.assertEqual(self.search(".", "HEAD", 0, "--unit", "compose.yaml", "--unit", "blog/compose.yaml"), [])
        self.assertIn("Nothing relevant has changed", self.comment)

    def test_says_what_is_missing(self):
        self.search("infra", "origin/main", 2)
        self.assertIn("`git branch --all`, or fetch it", self.output)
        self.search("deploy", "HEAD", 2)
        self.assertRegex(self.output, r"^deploy: error: no such file")
        self.save("other/main.tf", CLOUD)
        self.search("other/main.tf", "HEAD", 2)
        self.assertIn("the revision HEAD has no other/main.tf", self.output)
        self.search("other", "HEAD", 0)


if __name__ == "__main__":
    unittest.main()
