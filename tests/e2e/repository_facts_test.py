"""Facts of a repository that no command may lose: its flaws, its production system, its counts and its providers."""

import json
import shutil
import unittest

from small_repositories import CLOUD, COUNTED, SHOP, SOUND_CLOUD, Repository, cluster, workload

NETWORK = COUNTED[:COUNTED.index('resource "aws_nat_gateway"')]
RPC = "{name: ETH_RPC_URL, value: 'https://mainnet.nodes.io/v3'}"


def service(name, tasks, rest=""):
    return (f'resource "aws_ecs_service" "{name}" {{\n  name = "{name}"\n  launch_type = "FARGATE"\n  desired_count = {tasks}\n'
            f"  network_configuration {{ subnets = aws_subnet.app[*].id }}\n{rest}}}\n")


def custom(version, kind, spec):
    return f"---\n{{apiVersion: {version}, kind: {kind}, metadata: {{name: store}}, spec: {spec}}}\n"


class Flaws(Repository):
    def test_running_pods_show_a_quorum_in_one_zone(self):
        self.files(cluster_yaml=cluster(["a1", "b1"], ["a1", "a2", "a3", "b1", "c1"]), chokepoint_calls="complete\n")
        self.assertIn("Redundant: web (2 replicas). 1. One zone holds so many members of ledger", self.screen())
        self.files(cluster_yaml=cluster(["a1", "b1"], ["a1", "a2", "b1", "b2", "c1"]))
        self.assertIn("need nothing single", self.screen())

    def test_pods_that_share_a_node_are_not_apart(self):
        self.files(cluster_yaml=cluster(["a1", "b1"], ["a1", "b1", "b1"]))
        self.assertRegex(self.screen(), "One machine holds so many members of ledger.*2 of its 3 pods run on b1")
        self.assertEqual(self.chokepoint("import", "repo").stdout.count("apart: true"), 1)
        self.assertIn(("machine", "ANSWER_FAILS"), [(row["event"], row["answer"]) for row in self.report()["events"]])

    def test_a_draft_keeps_a_single_database_whose_caller_is_unknown(self):
        stores = "".join(f'resource "aws_db_instance" "{name}" {{ multi_az = false }}\n' for name in ("orders", "ledger"))
        for files in ({"main_tf": NETWORK + service("web", 4) + stores},
                      {"app_yaml": workload("web", 4, published=True) + workload("orders-db", 1, image="postgres")}):
            shutil.rmtree(self.folder / "repo", ignore_errors=True)
            self.files(**files)
            self.assertNotIn("web ->", self.screen())
            (self.folder / "draft.yaml").write_text(self.chokepoint("import", "repo").stdout)
            self.assertRegex(" ".join(self.chokepoint("search", "draft.yaml").stdout.split()),
                             r"\d\. FAILS .*; assumes a call to \w+-db that no file shows")

    def test_a_machine_is_not_explained_by_the_list_of_another(self):
        self.files(main_tf='locals {\n  signers = ["signer"]\n  relays = ["relay"]\n}\n'
                           'module "node" {\n  source = "./node"\n  for_each = toset(concat(local.signers, local.relays))\n}\n',
                   node__main_tf='resource "google_compute_instance" "this" {\n  zone = "us-east5-a"\n}\n')
        self.assertRegex(self.screen(), r"node-relay [^:]*node/main.tf:1 ")

    def test_facts_about_operators(self):
        for text, single in ((custom("mongodbcommunity.mongodb.com/v1", "MongoDBCommunity",
                                     "{members: 1, arbiters: 2}"), "store"),
                             (custom("apps.emqx.io/v2", "EMQX", "{coreTemplate: {spec: {replicas: 3}}, "
                                     "replicantTemplate: {spec: {replicas: 1}}}"), "store-replicant")):
            self.files(app_yaml=SHOP + text)
            self.assertIn(single + " has no second copy", self.screen())
        for profile in ("production", "testing"):
            self.files(app_yaml=SHOP + custom("stackgres.io/v1", "SGCluster", f"{{instances: 2, profile: {profile}}}"))
            self.assertEqual("apart: true" in self.chokepoint("import", "repo").stdout, profile == "production")

    def test_a_chart_of_an_unknown_maker_has_no_default(self):
        self.files(app_yaml=SHOP + custom("helm.toolkit.fluxcd.io/v2", "HelmRelease", "{chart: {spec: {chart: valkey, "
                                          "sourceRef: {kind: HelmRepository, name: other}}}, values: {replica: {replicas: 2}}}"))
        self.assertRegex(self.screen(), "Unknown: .*the copies of store-valkey")

    def test_retries_of_nginx_assume_that_requests_are_no_posts(self):
        for conditions in ("timeout", "timeout non_idempotent"):
            self.files(compose_yaml="services:\n  proxy: {image: nginx, ports: ['80:80'], "
                                    "volumes: ['./site.conf:/etc/nginx/nginx.conf']}\n"
                                    "  app1: {image: shop}\n  app2: {image: shop}\n",
                       site_conf="upstream app { server app1:80; server app2:80; }\n"
                                 f"server {{ location / {{ proxy_pass http://app; proxy_next_upstream {conditions}; }} }}\n")
            self.assertEqual("repeats no POST" in self.chokepoint("import", "repo").stdout, conditions == "timeout")

    def test_optional_binds_to_the_name_before_it(self):
        self.files(app_yaml=workload("web", 4, published=True) + workload("cart", 1) + workload("mail", 1))
        for line in ("web -> cart, mail (optional)", "web -> mail (optional), cart", "users -> web -> cart -> mail (optional)"):
            self.files(chokepoint_calls=line + "\ncomplete\n")
            done = self.chokepoint("search", "repo")
            self.assertRegex(done.stdout, r"(?s)1\. cart has no second copy.*not needed by them: mail")

    def test_no_patch_starts_what_is_switched_off(self):
        self.files(main_tf=SOUND_CLOUD + 'variable "active" { default = false }\nresource "aws_autoscaling_group" "spare" {\n'
                   "  min_size = var.active ? 3 : 0\n  max_size = 8\n  vpc_zone_identifier = module.vpc.private_subnets\n}\n",
                   chokepoint_calls="api -> spare\n")
        self.screen("--patch", "fix.diff")
        self.assertEqual((self.folder / "fix.diff").read_text(), "")


class Choice(Repository):
    def test_mainnet_is_production(self):
        for test, main in (("alpha", "mainnet"), ("prod__goerli", "prod__mainnet"), ("eth-devnet", "eth-mainnet"),
                           ("mainnet__app-dev", "mainnet__app-prod")):
            shutil.rmtree(self.folder / "repo", ignore_errors=True)
            self.files(**{test + "__app_yaml": workload("feed", 3), main + "__app_yaml": workload("feed", 1)})
            self.assertIn("feed has no second copy", self.screen())

    def test_mainnet_runs_beside_prod(self):
        self.files(prod__app_yaml=workload("web", 3), mainnet__app_yaml=workload("geth", 1))
        self.assertIn("geth has no second copy", self.screen())

    def test_a_root_borrows_no_test_values(self):
        self.files(api__main_tf=NETWORK + 'variable "n" { default = 1 }\n' + service("api", "var.n"),
                   lab__main_tf='provider "aws" {}\nvariable "n" {}\nvariable "a" {}\nresource "aws_db_instance" "x" {}\n',
                   tfvars__dev_tfvars="n = 3\na = 1\n")
        self.assertIn("api has no second copy", self.screen())

    def test_a_named_unit_is_read_and_the_loser_of_a_tie_is_named(self):
        self.files(api__main_tf=NETWORK + service("api", 3), billing__main_tf=NETWORK + service("billing", 1))
        self.assertIn("Left out: billing.", self.screen())
        self.assertIn("billing has no second copy", self.screen("--unit", "api", "--unit", "billing"))

    def test_two_named_copies_of_one_workload_are_refused(self):
        self.files(blue__app_yaml=workload("feed", 3), green__app_yaml=workload("feed", 1))
        done = self.chokepoint("search", "repo", "--unit", "blue", "--unit", "green")
        self.assertEqual(done.returncode, 2)
        self.assertIn("'green' cannot be read together with 'blue'", done.stderr)

    def test_an_alias_gives_its_region_to_nothing_else(self):
        self.files(main_tf='provider "aws" {\n  alias = "edge"\n  region = "us-east-1"\n}\n'
                           'resource "aws_db_instance" "orders" {}\n'
                           'resource "aws_acm_certificate" "site" { provider = aws.edge }\n')
        self.assertIn("in: [aws/unknown-region/", self.chokepoint("import", "repo").stdout)

    def test_an_alias_with_an_open_region_lends_none_of_its_zones(self):
        self.files(main_tf='variable "far" {}\nprovider "aws" {\n  alias = "far"\n  region = var.far\n}\n'
                           'resource "aws_db_instance" "orders" {}\n'
                           'resource "aws_instance" "spare" {\n  provider = aws.far\n  availability_zone = "us-west-2a"\n}\n')
        self.assertIn("in: [aws/unknown-region/", self.chokepoint("import", "repo").stdout)


class Gate(Repository):
    def change(self, **contents):
        shutil.rmtree(self.folder / "old", ignore_errors=True)
        shutil.copytree(self.folder / "repo", self.folder / "old")
        self.files(**contents)
        done = self.chokepoint("search", "repo", "--baseline", "old")
        return f"{done.returncode} {' '.join(done.stdout.split())}"

    def test_a_count_of_zero_fails_and_a_removal_passes(self):
        def module(count):
            return f'module "orders" {{\n  source = "./orders"\n  count = {count}\n}}\n'
        base = NETWORK + service("web", 2)
        self.files(main_tf=base + service("cart", 3))
        self.assertRegex(self.change(main_tf=base + service("cart", 3, "  count = 0\n")), "^1 .*cart: replicas 3 → 0")
        self.files(main_tf=base + service("cart", 3))
        self.assertRegex(self.change(main_tf=base), "^0 ")
        self.files(main_tf=base + module(1), orders__main_tf=NETWORK.partition("\n")[2] + service("api", 3))
        self.assertRegex(self.change(main_tf=base + module(0)), "^1 .*replicas 3 → 0")

    def test_a_filter_that_drops_a_count_of_zero_fails_and_a_removed_entry_passes(self):
        def services(counts):
            return (NETWORK + f"locals {{\n  running = {{for name, count in {counts}: upper(name) => count if count > 0}}\n}}\n"
                    + 'resource "aws_ecr_repository" "r" { for_each = toset([for one in ["CART"]: one if false]) }\n'
                    + service("app", "each.value", "  for_each = local.running\n"))
        for counts, result in (("{web = 3, cart = 0}", "^1 .*replicas 3 → 0"), ("{web = 3}", "^0 ")):
            self.files(main_tf=services("{web = 3, cart = 3}"))
            self.assertRegex(self.change(main_tf=services(counts)), result)

    def test_zero_fails_for_a_type_that_is_not_modelled(self):
        text = NETWORK + service("web", 2) + 'resource "kubernetes_deployment" "api" {\n  count = 1\n  spec { replicas = 3 }\n}\n'
        self.files(main_tf=text)
        self.assertRegex(self.change(main_tf=text.replace("  count = 1", "  count = 0")), "^1 .*api: replicas 3 → 0")
        self.files(main_tf=text)
        twin = 'resource "kubernetes_deployment_v1" "green" {\n  spec { replicas = 3 }\n}\n'
        self.assertRegex(self.change(main_tf=text.replace("  count = 1", "  count = 0") + twin), "^0 ")

    def test_zero_fails_in_a_published_module_and_in_a_managed_cache(self):
        text = SOUND_CLOUD + ('resource "aws_elasticache_replication_group" "carts" {\n  num_cache_clusters = 3\n'
                              "  automatic_failover_enabled = true\n}\n")
        for old, new in (("enable_nat_gateway = true", "enable_nat_gateway = false"), ("clusters = 3", "clusters = 0")):
            self.files(main_tf=text)
            self.assertRegex(self.change(main_tf=text.replace(old, new)), "^1 ")

    def test_a_switch_from_blue_to_green_passes(self):
        def colours(blue, green):
            return NETWORK + service("blue", 3, f"  count = {blue}\n") + service("green", 3, f"  count = {green}\n")
        self.files(main_tf=colours(1, 0))
        self.assertRegex(self.change(main_tf=colours(0, 1)), "^0 ")

    def test_a_comment_accepts_a_count_of_zero(self):
        self.files(main_tf=COUNTED)
        accepted = COUNTED.replace('"api" {\n  count = 3', '"api" {\n  count = 0 # chokepoint:accept retired')
        self.assertRegex(self.change(main_tf=accepted), "^0 .*retired")

    def test_a_minimum_counts_beside_an_unchanged_desired_count(self):
        self.files(main_tf=COUNTED)
        self.assertRegex(self.change(main_tf=COUNTED.replace("min_size = 3", "min_size = 1")), "^1 .*minimum replicas 3 → 1")

    def test_a_backup_does_not_go_with_another_workload(self):
        self.files(app_yaml=SHOP + workload("banner", 1) + custom("velero.io/v1", "Schedule", "{schedule: '@daily'}"))
        self.assertRegex(self.change(app_yaml=SHOP), "^1 .*backup schedules 1 → 0")

    def test_each_root_reads_a_shared_variable_file(self):
        self.files(**{f"{name}__main_tf": NETWORK + f'variable "{name}" {{}}\n' + service(name, "var." + name)
                      for name in ("api", "site")}, tfvars__production_tfvars="api = 4\nsite = 4\n")
        self.assertIn("Redundant: site (4 replicas).", self.screen("--unit", "site"))
        self.assertRegex(self.change(tfvars__production_tfvars="api = 4\nsite = 0\n"), "^1 .*site: replicas 4 → 0")

    def test_a_shorter_retention_fails_between_drafts_and_an_older_baseline_says_so(self):
        for days in (7, 1):
            self.files(main_tf=CLOUD.replace("  multi_az", f"  backup_retention_period = {days}\n  multi_az"))
            self.chokepoint("import", "repo", "--out", f"days-{days}.yaml")
        stored = json.loads(self.chokepoint("search", "days-7.yaml", "--json", "--max-failures", "1").stdout)
        for is_older in (False, True):
            self.write("stored.json", stored)
            done = self.chokepoint("search", "days-1.yaml", "--baseline", "stored.json", "--max-failures", "1")
            self.assertEqual((done.returncode, "stored by an older version" in done.stdout), (1, is_older))
            stored[0].pop("version", None)


class Providers(Repository):
    def counts(self, *inputs):
        done = self.chokepoint("concentration", *(inputs or ("repo/a", "repo/b")), "--json")
        self.assertNotIn("not applied", done.stderr)
        return {one["name"]: (one["stops"], one["possible"]) for one in json.loads(done.stdout)["providers"]}

    def test_the_list_confirms_or_denies_a_host_that_only_a_setting_names(self):
        self.files(a__app_yaml=workload("swap", 2, RPC), b__main_tf=SOUND_CLOUD.replace(
            '"DB_HOST", value = aws_db_instance.ledger.address', '"RPC_URL", value = "https://mainnet.nodes.io"'))
        self.assertEqual(self.counts()["mainnet-nodes-io"], (0, 2))
        self.assertNotIn("nodes", self.chokepoint("import", "repo/b").stdout)
        self.files(a__chokepoint_calls="swap -> mainnet.nodes.io\n", b__chokepoint_calls="api -> mainnet-nodes-io\n")
        self.assertEqual(self.counts()["mainnet-nodes-io"], (2, 0))
        self.files(a__chokepoint_calls="swap -/> mainnet.nodes.io\n")
        self.assertEqual(self.counts()["mainnet-nodes-io"], (1, 0))

    def test_a_public_setting_can_name_a_vendor(self):
        self.files(app_yaml=workload("swap", 2, RPC.replace("ETH", "NEXT_PUBLIC")))
        self.assertEqual(self.counts("repo")["mainnet-nodes-io"], (0, 1))

    def test_only_a_host_with_a_domain_is_shared(self):
        text = workload("web", 2, "{name: REDIS_HOST, value: redis}, {name: DB_URL, value: 'postgres://pg.hosted.com/x'}")
        self.files(a__app_yaml=text, b__app_yaml=text)
        self.assertEqual(self.counts(), {"pg-hosted-com": (2, 0), "redis in repo/a": (1, 0), "redis in repo/b": (1, 0)})

    def test_a_vendor_can_be_asked_for_by_its_component(self):
        self.files(main_tf=SOUND_CLOUD.replace('"DB_HOST", value = aws_db_instance.ledger.address',
                                               '"STRIPE_URL", value = "https://api.stripe.com"'))
        self.assertIn("api-stripe-com", self.chokepoint("concentration", "repo", "--provider", "api-stripe").stdout)

    def test_two_providers_may_have_regions_of_one_name(self):
        for name in ("north", "south"):
            self.write(name + ".yaml", {"scenario": name, "places": {name: {"level": "provider"}, name + "/us-east-1": {}},
                                        "components": {"web": {"in": name + "/us-east-1"}}, "capabilities": {"use": "web"}})
        self.assertEqual(set(self.counts("north.yaml", "south.yaml").values()), {(1, 0)})

    def test_all_spellings_of_a_zone_are_one_place(self):
        for name, place in (("a", "eu-west-1a"), ("b", "eu-west-1/a"), ("c", "aws/eu-west-1/eu-west-1a")):
            self.write(name + ".yaml", {"scenario": name, "places": [place], "components": {"web": {"in": place}},
                                        "capabilities": {"use": "web"}})
        self.assertEqual(self.counts("a.yaml", "b.yaml", "c.yaml"),
                         dict.fromkeys(("aws", "aws/eu-west-1", "aws/eu-west-1/eu-west-1a"), (3, 0)))

    def test_an_assumed_zone_is_marked_and_the_files_have_their_formats(self):
        self.files(main_tf=CLOUD.replace("single_nat_gateway = true", "single_nat_gateway = false"))
        for name in ("out.csv", "out.json"):
            self.chokepoint("concentration", "repo", "--out", name)
        self.assertRegex((self.folder / "out.csv").read_text(), "^provider,kind")
        providers = json.loads((self.folder / "out.json").read_text())["providers"]
        self.assertEqual({one["kind"] for one in providers if one["stops"] and one["effects"][0]["is_unsure"]}, {"zone"})
        self.assertEqual(self.chokepoint("report", "out.json", "--out", "page.html").returncode, 0)


if __name__ == "__main__":
    unittest.main()
