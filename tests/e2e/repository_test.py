"""Which units of a repository are read. The tools are small fake programs here; see rendering_test.py."""

import json
import os
import shlex
import shutil
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path

import yaml

PROGRAM = os.environ["CHOKEPOINT"]
CHART = {"apiVersion": "v2", "name": "shop", "version": "1.0.0"}


def server(name, replicas=1, **metadata):
    pod = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": name, "image": f"shop/{name}"}]}}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, **metadata},
            "spec": {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": pod}}


def custom(version, kind, name, **spec):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}


def flux(name, path, **spec):
    return custom("kustomize.toolkit.fluxcd.io/v1", "Kustomization", name, path=path,
                  sourceRef={"kind": "GitRepository", "name": "flux-system"}, **spec)


def release(name, chart, kind="HelmRepository", **spec):
    return custom("helm.toolkit.fluxcd.io/v2", "HelmRelease", name, **spec,
                  chart={"spec": {"chart": chart, "version": "1.0.0", "sourceRef": {"kind": kind, "name": "charts"}}})


def argo(name, path, cluster="in-cluster", **source):
    return custom("argoproj.io/v1alpha1", "Application", name, destination={"name": cluster},
                  source={"repoURL": "https://git.example.org/shop.git", "path": path, **source})


def compose(**replicas):
    return {"services": {name: {"image": name, "ports": ["80"], "scale": count} for name, count in replicas.items()}}


class Repository(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.folder = self.root / "repo"
        self.tools = self.root / "bin"
        for folder in (self.folder, self.tools, self.root / "tmp"):
            folder.mkdir()
        self.path = str(self.tools)

    def write(self, name, *documents):
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        is_text = isinstance(documents[0], str)
        file.write_text(documents[0] if is_text else yaml.safe_dump_all(documents, sort_keys=False), encoding="utf-8")

    def command(self, *words, code=0):
        environment = {"PATH": self.path, "TMPDIR": str(self.root / "tmp"), "SECRET": "badger"}
        done = subprocess.run([PROGRAM, *words], cwd=self.folder, env=environment, capture_output=True, text=True,
                              timeout=120, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        self.assertEqual(list((self.root / "tmp").iterdir()), [])
        self.said = done.stderr
        return done.stdout

    def replicas(self, *words):
        self.draft = yaml.safe_load(self.command("import", *(words or ["."])))
        return {name: one["replicas"] for name, one in self.draft["components"].items() if "replicas" in one}

    def refusal(self, *words):
        self.assertEqual(self.command("search", ".", *words, code=2), "")
        return self.said

    def unread(self):
        return " ".join(f"{one['text']} {one['question']}" for one in self.draft["assumptions"].values()
                        if one.get("topic") == "unread")

    def others(self):
        """What each printed command for another unit reads."""
        commands = [line[line.index("chokepoint "):] for line in self.said.splitlines() if " --unit " in line]
        return [self.replicas(".", *shlex.split(command)[3:]) for command in commands]


class Choice(Repository):
    def test_the_folder_of_git_is_no_gap(self):
        self.write("main.tf", 'resource "aws_db_instance" "db" { engine = "postgres" }')
        self.write(".git/HEAD", "ref: refs/heads/main")
        self.assertNotIn(".git", self.command("search", ".") + self.said)

    def test_production_of_all_applications_with_what_they_share(self):
        for application in ("web", "api"):
            for environment, count in (("dev", 1), ("staging", 2), ("production", 3)):
                self.write(f"apps/{application}/{environment}/app.yaml", server(application, count))
        self.write("apps/mailer/dev/app.yaml", server("inbox"))
        self.write("apps/dev-portal/app.yaml", server("dev-portal", 5))
        self.write("compose.yaml", compose(web=9, api=9))
        self.assertEqual(self.replicas(), {"web": 3, "api": 3, "dev-portal": 5})
        self.assertIn("production", self.said)
        self.assertEqual(self.unread(), "")
        self.assertCountEqual(self.others(), [{"web": 2, "api": 2, "dev-portal": 5}, {"web": 9, "api": 9},
                                              {"web": 1, "api": 1, "inbox": 1, "dev-portal": 5}])

    def test_equal_copies_are_listed(self):
        self.write("clusters/alpha/app.yaml", server("web", 2))
        self.write("clusters/beta/app.yaml", server("web", 3))
        chosen = self.replicas()
        self.assertIn("of equal copies, only one", self.said)
        self.assertCountEqual([chosen, *self.others()], [{"web": 2}, {"web": 3}])
        self.assertIn("--unit alpha", self.refusal("--unit", "gamma"))

    def test_files_of_one_folder_may_be_copies(self):
        self.write("k8s/web-dev.yaml", server("web-dev", 1))
        self.write("k8s/web-prod.yaml", server("web-prod", 4))
        self.write("k8s/test-runner.yaml", server("test-runner", 2))
        self.assertEqual(self.replicas(), {"web-prod": 4, "test-runner": 2})

    def test_a_bundle_is_not_added_to_its_parts(self):
        self.write("release/all.yaml", *(server(name, 2, namespace="shop") for name in ("web", "api", "cart")))
        for name in ("web", "api"):
            self.write(f"src/{name}/k8s/app.yaml", server(name, 1))
        self.assertEqual(self.replicas(), {"web": 2, "api": 2, "cart": 2})

    def test_namesakes_in_two_namespaces_are_no_copies(self):
        for space in ("blog", "wiki"):
            self.write(f"{space}/app.yaml", server("web", 2, namespace=space))
        self.assertEqual(len(self.replicas()), 2)

    def test_compose_files_adapt_or_replace_the_main_file(self):
        self.write("compose.yaml", compose(web=1, api=1))
        self.write("compose.override.yaml", compose(debugger=1))
        self.assertEqual(self.replicas(), {"web": 1, "api": 1, "debugger": 1})
        self.write("compose.prod.yaml", {"services": {"web": {"scale": 3}}})
        self.write("compose.test.yaml", compose(web=7))
        self.assertEqual(self.replicas(), {"web": 3, "api": 1})
        self.assertCountEqual(self.others(), [{"web": 1, "api": 1, "debugger": 1}, {"web": 7}])
        self.assertEqual(self.replicas("compose.yaml", "compose.override.yaml", "compose.prod.yaml"),
                         {"web": 3, "api": 1, "debugger": 1})

    def test_templates_of_cloudformation_for_two_environments(self):
        for environment in ("dev", "prod"):
            self.write(f"{environment}/stack.yaml", {"Resources": {f"{environment}db": {
                "Type": "AWS::RDS::DBInstance", "Properties": {"Engine": "postgres"}}}})
        self.replicas()
        self.assertEqual(list(self.draft["components"]), ["proddb"])

    def test_terraform_roots_with_their_own_variable_files(self):
        for root in ("orders", "users"):
            self.write(f"{root}/main.tf", 'provider "aws" { region = "us-east-1" }\nvariable "name" {}\n'
                       'resource "aws_db_instance" "db" {\n  for_each = toset([var.name])\n'
                       '  identifier = each.key\n  engine = "postgres"\n}\n'.replace('"db"', f'"{root}"'))
            for environment in ("prod", "dev"):
                self.write(f"{root}/{environment}.tfvars", f'name = "{root}-{environment}"')
        self.write("compose.yaml", compose(web=1))
        for words, expected in (([], ["orders-prod", "users-prod"]), (["--unit", "dev"], ["orders-dev", "users-dev"]),
                                (["--unit", "users", "--var-file", "users/dev.tfvars"], ["users-dev"]),
                                (["--unit", "users", "--var", "name=a", "--var", "name=b"], ["b"])):
            self.replicas(".", *words)
            self.assertEqual(sorted(one["resource"].split('"')[1] for one in self.draft["origins"].values()), expected)

    def test_terraform_values_that_need_no_flag(self):
        root = ('provider "aws" { region = "us-east-1" }\nvariable "size" {}\nvariable "zone" {}\n'
                'resource "aws_instance" "web" {\n  count = var.size\n  availability_zone = var.zone\n}\n')
        zone = 'zone = "us-east-1a"\n'
        by_workspace = root.replace("var.size", "local.sizes[terraform.workspace]") + "locals {\n  sizes = {\n"
        layouts = {
            "sole": {"main.tf": root, "shop.tfvars": zone + "size = 3", "backend.tfvars": 'bucket = "states"'},
            "halves": {"main.tf": root, "sizes.tfvars": "size = 3", "zones.tfvars": zone},
            "shared": {"main.tf": root, "common.tfvars": zone, "prod.tfvars": "size = 3", "dev.tfvars": "size = 1"},
            "beside": {"infra/main.tf": root, "vars/prod.tfvars": zone + "size = 3", "vars/dev.tfvars": zone + "size = 1"},
            "profile": {"main.tf": root, "zone.auto.tfvars": zone, "profiles/values.production": "size = 3",
                        "profiles/values.dev": "size = 1"},
            "module": {"main.tf": root.split("\n", 1)[1], "jobs/clean.yaml": yaml.safe_dump(custom("batch/v1", "Job", "clean")),
                       "examples/all/main.tf": f'module "web" {{\n  source = "../.."\n  size = 3\n  {zone}}}'},
            "hidden": {"main.tf": root, ".envs/prod.tfvars": zone + "size = 3", ".envs/staging.tfvars": "size = 1"},
            "empty": {"prod/main.tf": "", "dev/main.tf": root, "dev/terraform.tfvars": zone + "size = 3"},
            "workspace": {"main.tf": by_workspace + "    dev = 1\n    prod = 3\n  }\n}\n"},
            "variable": {"main.tf": by_workspace.replace("terraform.workspace", "var.env")
                         + '    dev = 1\n    prod = 3\n  }\n}\nvariable "env" {}\n'},
            "siblings": {f"ops/{name}/{file}": text for name, size in (("prod", 3), ("training", 1))
                         for file, text in (("main.tf", root), ("terraform.tfvars", f"{zone}size = {size}"))},
            "add-on": {"main.tf": root + "".join(f'resource "local_file" "f{n}" {{ source = "addons/upgrade.yaml" }}\n'
                                                 for n in range(4)),
                       "terraform.tfvars": zone + "size = 3",
                       "addons/upgrade.yaml": yaml.safe_dump(server("upgrade-controller"))},
            "library": {"examples/small/main.tf": 'resource "aws_instance" "small" {}',
                        "modules/web/main.tf": root, "modules/dns/main.tf": 'resource "aws_instance" "dns" {}',
                        "examples/all/main.tf": 'module "web" {\n  source = "git@x.test:me/repo.git//modules/web"\n'
                                                f'  size = 3\n  {zone}}}\nresource "aws_vpc" "main" {{}}'},
            "terragrunt": {"modules/web/main.tf": root, **{
                f"{name}/web/terragrunt.hcl": f'terraform {{ source = "../../modules/web" }}\ninputs = {{ size = {size} }}'
                for name, size in (("prod", 3), ("dev", 1))}},
        }
        for layout, files in layouts.items():
            with self.subTest(layout):
                for name, text in files.items():
                    self.write(f"{layout}/{name}", text)
                self.assertEqual(self.replicas(layout), {"web": 3})

    def test_pods_that_pull_no_image_are_a_copy_of_cloud_services(self):
        pods = server("ui")
        pods["spec"]["template"]["spec"]["containers"][0]["imagePullPolicy"] = "Never"
        self.write("ui/manifests/app.yaml", pods)
        self.write("infra/main.tf", 'resource "aws_ecs_service" "web" { desired_count = 2 }')
        self.assertEqual(self.replicas(), {"web": "2..2"})
        self.assertIn("--unit ui/manifests", self.said)

    def test_a_sample_for_several_platforms_is_read_once(self):
        self.write("kubernetes/app.yaml", server("ui", 2))
        self.write("aws/lambda/stack.yaml", {"Resources": {"Votes": {"Type": "AWS::Lambda::Function"}}})
        self.assertEqual(self.replicas(), {"ui": 2})
        self.assertIn("--unit aws/lambda/stack.yaml", self.said)

    def test_a_template_that_runs_the_same_programs_is_a_copy(self):
        self.write("k8s/app.yaml", server("shop-ui", 2), server("shop-api", 2))
        self.write("aws/queue.yaml", {"Resources": {"Jobs": {"Type": "AWS::SQS::Queue"}}})
        self.write("aws/ecs.yaml", {"Resources": {name: {"Type": "AWS::ECS::Service"} for name in ("ShopUi", "ShopApi")}})
        self.write("aws/old.yaml", {"Resources": {"Box": {"Type": "AWS::EC2::Instance"}}})
        self.replicas()
        self.assertEqual({one["file"] for one in self.draft["origins"].values()} - {"aws/queue.yaml"}, {"k8s/app.yaml"})
        self.assertIn("--unit aws/ecs.yaml", self.said)
        self.assertNotIn("--unit aws/queue.yaml", self.said)

    def test_the_gate_reads_the_same_unit_of_the_baseline(self):
        for version, staging in (("old", 2), ("new", 1)):
            self.write(f"{version}/prod/app.yaml", server("web", 2))
            self.write(f"{version}/staging/app.yaml", server("web", staging))
        gate = ("search", "new", "--baseline", "old", "--max-failures", "1")
        self.command(*gate)
        self.command(*gate, "--unit", "staging", code=1)
        self.command(*gate, "--unit", "new/staging", code=1)

    def test_flags_for_folders_are_not_ignored(self):
        self.write("app.yaml", server("web"))
        self.command("search", "app.yaml", "--unit", "prod", code=2)
        self.assertIn("needs a Helm chart", self.refusal("--values", "app.yaml"))
        self.assertIn("absent.yaml", self.refusal("--values", "absent.yaml"))


class GitOps(Repository):
    def test_flux_deploys_one_cluster(self):
        for cluster, count in (("production", "3"), ("staging", "1")):
            self.write(f"clusters/{cluster}/sync.yaml", flux("flux-system", f"./clusters/{cluster}"),
                       flux("apps", "./apps", postBuild={"substitute": {"COUNT": count}}))
        self.write("apps/kustomization.yaml", {"resources": ["web"]})
        self.write("apps/web/kustomization.yaml", {"resources": ["app.yaml"]})
        self.write("apps/web/app.yaml", server("web", "${COUNT}"), server("api", "${OTHER:=2}"))
        self.write("apps/retired/app.yaml", server("retired"))
        self.assertEqual(self.replicas(), {"web": 3, "api": 2})
        self.assertEqual(self.unread(), "")
        self.assertEqual(self.replicas(".", "--unit", "staging"), {"web": 1, "api": 2})

    def test_a_baseline_inside_the_checkout_uses_its_own_files(self):
        self.write(".git/config", "")
        for prefix, count in (("", 1), (".old/", 3)):
            self.write(f"{prefix}cluster/sync.yaml", flux("apps", "./apps"))
            self.write(f"{prefix}apps/app.yaml", server("web", count))
        self.command("search", "cluster", "--baseline", ".old/cluster", "--max-failures", "1", code=1)

    def test_an_application_of_applications(self):
        self.write("root.yaml", argo("root", "argo"))
        self.write("argo/apps.yaml", argo("web", "web/big", "prod"), argo("web-try", "web/small", "dev"),
                   argo("api", "api", "prod"), argo("billing", "elsewhere", "prod"))
        self.write("web/big/app.yaml", server("web", 4))
        self.write("web/small/app.yaml", server("web", 1))
        self.write("api/app.yaml", server("api", 2))
        self.assertEqual(self.replicas(), {"web": 4, "api": 2})
        self.assertIn("billing", self.unread())
        self.assertEqual(self.others(), [{"web": 1}])

    def test_what_is_deployed_outranks_the_name_of_a_folder(self):
        self.write("argo/web.yaml", argo("web", "environments/oci"))
        self.write("environments/oci/app.yaml", server("web", 1))
        self.write("environments/production/app.yaml", server("web", 3))
        self.assertEqual(self.replicas(), {"web": 1})
        self.assertIn("what Flux or Argo CD deploys comes first", self.said)
        self.assertEqual(self.others(), [{"web": 3}])

    def test_an_application_for_tests_comes_last(self):
        self.write("mesh/app.yaml", server("web", 1))
        self.write("production/app.yaml", server("web", 3))
        for file, metadata, count in (("mesh", {}, 1), ("mesh-test-app", {}, 3), ("mesh", {"name": "mesh-test"}, 3),
                                      ("mesh", {"labels": {"environment": "mesh-test"}}, 3)):
            self.write(f"argo/{file}.yaml", argo("mesh", "mesh") | {"metadata": {"name": "mesh"} | metadata})
            self.assertEqual(self.replicas(), {"web": count}, (file, metadata))
            (self.folder / f"argo/{file}.yaml").unlink()

    def test_application_sets(self):
        template = argo("{{.path.basename}}-{{ .env }}", "{{.path.path}}/{{.env}}")
        directories = {"git": {"directories": [{"path": "apps/*"}, {"path": "apps/old", "exclude": True}]}}
        generator = {"matrix": {"generators": [directories, {"list": {"elements": [{"env": "qa"}, {"env": "prod"}]}}]}}
        self.write("set.yaml", custom("argoproj.io/v1alpha1", "ApplicationSet", "all", generators=[generator],
                                      template=template))
        for name in ("web", "api"):
            self.write(f"apps/{name}/qa/app.yaml", server(name, 1))
            self.write(f"apps/{name}/prod/app.yaml", server(name, 3))
        self.assertEqual(self.replicas(), {"web": 3, "api": 3})
        self.assertIn("web-prod", self.said)

    def test_remote_charts_are_counted_and_named(self):
        source = custom("source.toolkit.fluxcd.io/v1", "HelmRepository", "charts", url="https://me:badger@example.org")
        self.write("app.yaml", source, server("web"), release("cert-manager", "cert-manager"))
        self.replicas()
        self.assertEqual(self.unread(), "")
        self.write("wiki.yaml", release("wiki", "pages"))
        self.replicas()
        self.assertIn("helm pull pages --repo https://example.org --version 1.0.0", self.unread())
        self.write("blog.yaml", release("blog", "pages"))
        for words in ("about 2 of 3", "blog", "wiki", "helm pull pages"):
            self.assertIn(words, self.refusal())

    def test_a_token_in_the_address_of_a_source_is_not_shown(self):
        token = "k3Zr9QxT7bW2mN8v"
        for address in (f"https://dl.example.org/{token}/shop/helm/", f"https://dl.example.org/shop?sig={token}",
                        f"oci://dl.example.org/{token}/shop", f"https://me:a/{token}@dl.example.org/shop"):
            source = custom("source.toolkit.fluxcd.io/v1", "HelmRepository", "charts", url=address)
            for documents in ([source, release("wiki", "pages")], [argo("wiki", "apps/wiki", repoURL=address)],
                              [argo("wiki", "", repoURL=address, chart="pages")]):
                self.write("app.yaml", server("web"), server("api"), *documents)
                shown = self.command("import", ".") + self.said
                self.assertIn("dl.example.org", shown)
                self.assertNotIn(token, shown)
            self.write("compose/compose.yaml", compose(web=1, api=1) | {"include": [address]})
            shown = self.command("import", "compose/compose.yaml") + self.said
            self.assertIn("dl.example.org", shown)
            self.assertNotIn(token, shown)
            shutil.rmtree(self.folder / "compose")


class Unread(Repository):
    def test_without_tools_the_next_command_is_given(self):
        self.write("base/kustomization.yaml", {"resources": ["app.yaml"], "commonLabels": {"a": "b"}})
        self.write("base/app.yaml", server("web", 3))
        self.assertEqual(self.replicas(), {"web": 3})
        self.write("prod/kustomization.yaml", {"resources": ["../base"], "replicas": [{"name": "web", "count": 1}]})
        self.assertIn("kubectl kustomize prod > rendered.yaml", self.refusal())
        self.write("my chart/Chart.yaml", CHART)
        self.write("my chart/values-prod.yaml", {"count": 1})
        self.assertIn("helm template 'my chart' --values 'my chart/values-prod.yaml'", self.refusal())

    def test_only_evidence_keeps_a_folder_out(self):
        self.write("web.yaml", server("web"))
        self.write("vendor/app.yaml", server("vendor"))
        self.write("asset.store/app.yaml", server("assets"))
        self.write("record.json", "{}")
        self.assertEqual(set(self.replicas()), {"web", "vendor", "assets"})
        self.write("go.mod", "module shop")
        self.write("cdk.out", "{}")
        self.write("tests/app.yaml", server("mock"))
        self.write("docs/plan.drawio", "<mxfile/>")
        self.write("skaffold.yaml", {"apiVersion": "skaffold/v3", "kind": "Config"})
        self.assertEqual(set(self.replicas()), {"web"})
        self.assertEqual(self.unread(), "")

    def test_links_and_other_formats_are_unread(self):
        self.write("web.yaml", server("web"), server("api"))
        (self.folder / "lost").symlink_to("nowhere")
        (self.folder / "outside").symlink_to(self.tools)
        (self.folder / "loop").symlink_to(".")
        self.write("infra/Pulumi.yaml", "name: shop")
        self.replicas()
        for name in ("lost", "outside", "Pulumi.yaml"):
            self.assertIn(name, self.unread())
        self.assertNotIn("loop", self.unread())

    def test_the_laptop_does_not_stand_in_for_production(self):
        self.write("compose.yaml", compose(web=1))
        for file, text in {".azure/main.bicep": "param a string", "infra/Pulumi.yaml": "name: shop", "cdk.json": "{}",
                           "fly.toml": "app = 'shop'", "jobs/web.hcl": 'job "web" {}',
                           "ansible/site.yml": "- hosts: web\n  roles: [shop]\n"}.items():
            self.write(file, text)
            self.assertRegex(self.refusal(), f"(?s)not read: {file} .*--unit compose.yaml")
            self.assertEqual(self.replicas(".", "--unit", "compose.yaml"), {"web": 1})
            (self.folder / file).unlink()

    def test_compose_is_not_merged_with_a_production_in_absent_modules(self):
        self.write("compose.yaml", {"services": {"web": {"image": "web", "ports": ["80"], "restart": "always"}}})
        balancer, machine = 'resource "aws_lb" "front" {}\n', 'resource "aws_instance" "host" {}\n'
        rest = 'resource "aws_elasticache_cluster" "sessions" {}\nresource "aws_sqs_queue" "jobs" {}\n'
        for name, resources, is_read in [("orders_db", "", False), ("shop", balancer, False),
                                         ("shop", balancer + machine, True), ("shop", "", True), ("vpc", balancer, True)]:
            with self.subTest(name=name, resources=resources):
                call = f'module "{name}" {{\n  source = "git::https://example.com/a/b"\n}}\n'
                self.write("infra/main.tf", call + resources + rest)
                self.assertEqual("web" in self.replicas(), is_read)
                self.assertEqual("--unit compose.yaml" in self.said, not is_read)

    def test_compose_that_is_deployed_stays_the_system(self):
        self.write("compose.yaml", compose(web=1))
        self.write("examples/fly.toml", "app = 'shop'")
        self.write("deploy.yml", "- hosts: web\n  tasks: [{command: docker compose up}]\n")
        self.assertEqual(self.replicas(), {"web": 1})
        self.write("deploy.yml", "- hosts: web\n  tasks: []\n")
        self.write("compose.yaml", {"services": {"web": {"image": "web", "restart": "always"}}})
        self.assertEqual(self.replicas(), {"web": 1})

    def test_compose_replicas_share_their_machine_unless_swarm_runs_them(self):
        for deploy, holds in (({}, False), ({"placement": {"max_replicas_per_node": 1}}, True)):
            self.write("compose.yaml", {"services": {"web": {"image": "web", "ports": ["80"],
                                                             "deploy": {"replicas": 2} | deploy}}})
            self.replicas()
            self.assertEqual("scheduling" not in self.draft["components"]["web"], holds)
        for count in (1, 2):
            self.write("compose.yaml", compose(web=count))
            review = json.loads(self.command("search", ".", "--json"))[0]
            rows = {one["event"]: one["answer"] for one in review["events"]}
            self.assertNotEqual(rows["machine"], "ANSWER_HOLDS")
            moves = {remedy["move"] for one in review["findings"] for remedy in one["remedies"]}
            self.assertEqual(moves & {"spread", "capacity", "node-spread", "standby"}, set())

    def test_a_store_that_only_staging_calls_is_no_part_of_production(self):
        for stage, store in (("prod", "main"), ("staging", "scratch")):
            web = server("web", namespace=stage)
            address = {"name": "DB_URL", "value": f"postgres://{store}-rw.data/shop"}
            web["spec"]["template"]["spec"]["containers"][0]["env"] = [address]
            self.write(f"envs/{stage}/web.yaml", web)
            self.write(f"data/{store}.yaml", custom("postgresql.cnpg.io/v1", "Cluster", store, instances=1))
        self.assertEqual(self.replicas(), {"web": 1, "main": 1})

    def test_a_link_to_a_file_outside_is_not_read(self):
        self.write("web.yaml", server("web"), server("api"))
        self.write("../private.yaml", server("badger"))
        self.write("../kustomization.yaml", {"resources": ["badger.yaml"]})
        self.write("more/kustomization.yaml", {"resources": ["inner"]})
        (self.folder / "more/inner").mkdir()
        (self.folder / "more/inner/kustomization.yaml").symlink_to(self.root / "kustomization.yaml")
        (self.folder / "linked.yaml").symlink_to(self.root / "private.yaml")
        self.assertEqual(set(self.replicas()), {"web", "api"})
        self.assertIn("linked.yaml", self.unread())
        self.assertNotIn("badger", str(self.draft))

    def test_volumes_of_compose_on_a_file_server(self):
        volumes = {"a": {"driver_opts": {"type": "nfs", "o": "addr=nas.lan,rw", "device": ":/a"}},
                   "b": {"driver_opts": {"type": "cifs", "device": "//share.lan/b"}},
                   "c": {"driver_opts": {"type": "none", "o": "bind", "device": "/srv/c"}}}
        web = {"image": "web", "ports": ["80"], "volumes": ["a:/a", {"source": "b", "target": "/b"}, "c:/c"]}
        self.write("compose.yaml", {"services": {"web": web}, "volumes": volumes})
        self.replicas()
        self.assertEqual(set(self.draft["components"]["web"]["needs"]), {"nas-lan", "share-lan"})

    def test_mounted_configuration(self):
        proxy = {"image": "nginx", "ports": ["80:80"], "volumes": ["./proxy:/etc/nginx"]}
        self.write("compose.yaml", {"services": {"proxy": proxy, "login": {"image": "login"}}})
        self.write("proxy/nginx.conf", "proxy_pass http://login:80;")
        for number in range(250):
            self.write(f"proxy/errors/{number}.html", "")
        self.replicas()
        self.assertIn("login", self.draft["components"]["proxy"]["needs"])
        self.assertEqual(self.unread(), "")
        self.write("proxy/large.conf", "#" * 2**21)
        self.replicas()
        self.assertIn("./proxy is missing or too large", self.unread())

    def test_an_entry_with_a_single_replica_is_never_dropped(self):
        self.write("compose.yaml", compose(**{f"shop{chr(97 + i // 9)}{chr(107 + i % 9)}": 3 for i in range(44)}, zeta=1))
        self.replicas()
        self.assertIn("use-zeta", self.draft["capabilities"])
        self.assertIn("4 entries of users are left out", self.unread())
        self.assertNotIn("counts as harmless", str(self.draft["assumptions"]))

    def test_a_trace_beyond_the_limit_of_hops(self):
        self.write("trace.json", json.dumps([
            {"traceId": "a", "id": f"{i + 1:x}", "parentId": f"{i:x}" if i else "", "kind": "SERVER", "name": "get",
             "timestamp": 1000 + i, "duration": 1000 - 2 * i, "localEndpoint": {"serviceName": f"hop{i % 2}"}}
            for i in range(210)]))
        self.replicas()
        self.assertIn("deepest calls", self.unread())

    def test_a_broken_overlay_is_not_replaced_by_its_base(self):
        self.write("base/kustomization.yaml", {"resources": ["app.yaml"]})
        self.write("base/app.yaml", server("web", 3))
        self.write("prod/kustomization.yaml", "resources: [../base\n")
        self.assertIn("prod/kustomization.yaml:", self.refusal())
        self.write("prod/kustomization.yaml", "")
        self.replicas()
        self.assertIn("prod/kustomization.yaml", self.unread())

    def test_kustomizations_that_include_each_other(self):
        self.write("kustomization.yaml", {"resources": ["a", "app.yaml"]})
        self.write("app.yaml", server("web"))
        self.write("a/kustomization.yaml", {"resources": ["../b"]})
        self.write("b/kustomization.yaml", {"resources": ["../a"]})
        self.replicas()
        self.assertIn("includes itself", self.unread())


class Confinement(Repository):
    def fake(self, name, code):
        program = self.tools / name
        program.write_text(f"#!/usr/bin/python3\nimport glob, json, os, socket, sys\n{code}\n"
                           f"print({yaml.safe_dump(server('web', 6))!r})\n", encoding="utf-8")
        program.chmod(0o755)

    def test_a_tool_gets_no_network_and_no_environment(self):
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        self.write("Chart.yaml", CHART)
        self.fake("helm", "assert 'SECRET' not in os.environ and os.listdir(os.environ['HOME']) == []")
        self.assertEqual(self.replicas(), {"web": 6})
        self.fake("helm", f"socket.create_connection({listener.getsockname()})")
        self.assertIn("helm failed", self.refusal())
        listener.setblocking(False)
        self.assertRaises(BlockingIOError, listener.accept)

    def test_no_render_starts_nothing(self):
        self.write("Chart.yaml", CHART)
        self.fake("helm", f"open({str(self.root / 'ran')!r}, 'w')")
        self.assertIn("--no-render", self.refusal("--no-render"))
        self.assertFalse((self.root / "ran").exists())

    def test_a_program_of_the_repository_is_not_run(self):
        self.write("Chart.yaml", CHART)
        self.tools, self.path = self.folder, ".:"
        self.fake("helm", "")
        self.assertIn("helm is not installed", self.refusal())

    def test_output_is_limited_and_errors_are_not_quoted(self):
        self.write("Chart.yaml", CHART)
        self.fake("helm", "while True: sys.stdout.write('#' * 2**20)")
        self.assertIn("printed more than 64 MB", self.refusal())
        self.fake("helm", "sys.exit('Error: a password is required')")
        said = self.refusal()
        self.assertIn("helm template .", said)
        self.assertNotIn("password", said)

    def test_kustomize_never_sees_remote_resources_plugins_or_other_files(self):
        (self.root / "private.env").write_text("A=badger", encoding="utf-8")
        self.write("app.yaml", server("web"))
        self.write("plugin.yaml", {"apiVersion": "example.org/v1", "kind": "Exec", "metadata": {"name": "badger"}})
        self.write("kustomization.yaml", {
            "resources": ["app.yaml", "https://example.invalid/more.yaml"], "generators": ["plugin.yaml"],
            "patches": [{"path": "https://example.invalid/patch.yaml"}], "namePrefix": "a-",
            "configMapGenerator": [{"name": "a", "envs": ["../private.env"]}]})
        self.fake("kustomize", "text = open(sys.argv[2] + '/kustomization.yaml').read()\n"
                               "assert 'app.yaml' in text and 'enable' not in str(sys.argv)\n"
                               "assert not any(word in text for word in ('https', 'plugin', 'private'))")
        self.assertEqual(self.replicas(), {"web": 6})
        for words in ("example.invalid/more.yaml", "example.invalid/patch.yaml", "plugins", "private.env"):
            self.assertIn(words, self.unread())


if __name__ == "__main__":
    unittest.main()
