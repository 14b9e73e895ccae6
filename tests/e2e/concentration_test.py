"""chokepoint concentration: its counts, a law that ties them to `run`, and its outputs."""

import csv
import io
import json
import os
import random
import shlex
import unittest

from workspace import Workspace

PLACES = ["cloud-a/east", "cloud-a/west", "cloud-b/east", "own-hall"]
SERVICE = """provider "aws" {{
  region = "{region}"
}}
resource "aws_ecs_service" "web" {{
  launch_type   = "FARGATE"
  desired_count = 2
}}
"""


def drawn_market(draw):
    """The vendors, and the components of each venue."""
    vendors = {f"vendor-{n}": {"type": "external"} for n in range(4)}
    for number, spec in enumerate(vendors.values()):
        spec |= draw.choice([{}, {"in": draw.choice(PLACES)}, {"in": draw.choice(PLACES), "software": "geth"}])
        if number > 0 and draw.random() < 0.4:
            spec["needs"] = [f"vendor-{draw.randrange(number)}"]
    venues = {}
    for name in (f"venue-{n}" for n in range(5)):
        parts = {name: {"in": draw.sample(PLACES, draw.choice([1, 1, 2])), "replicas": 4,
                        "needs": draw.sample(sorted(vendors), draw.randrange(2))}}
        if draw.random() < 0.6:
            parts[f"{name}-choice"] = {"members": draw.sample(sorted(vendors), 2), "quorum": 1}
            parts[name]["needs"].append(f"{name}-choice")
        venues[name] = parts
    return vendors, venues


def design(name, vendors, venues):
    return {"scenario": name, "places": PLACES, "capabilities": {venue: {"needs": venue + "-web"} for venue in venues},
            "components": vendors
            | {part + "-web" * (part in venues): spec for parts in venues.values() for part, spec in parts.items()}}


class Concentration(Workspace):
    def result(self, *words):
        done = self.chokepoint("concentration", *words, "--json")
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def effects(self, *words):
        return {(one["name"], effect["system"]): effect for one in self.result(*words)["providers"] for effect in one["effects"]}

    def stopped(self, *words):
        return {key for key, effect in self.effects(*words).items() if effect["effect"] == "EFFECT_STOPPED"}

    def test_the_library_has_the_counts_that_its_file_states(self):
        counts = {one["name"]: one["stops"] for one in self.result("many-venues")["providers"]}
        self.assertEqual(list(counts.items())[:4], [("cdn-one", 16), ("dns-one", 12), ("cloud-a", 11), ("cloud-b", 10)])
        self.assertEqual((counts["cloud-a/east"], counts["geth"], counts["reth"]), (7, 7, 0))

    def test_each_count_is_that_of_a_run_and_of_one_file_for_each_venue(self):
        """DRAWS in the environment tries more markets."""
        for seed in range(int(os.environ.get("DRAWS", "3"))):
            with self.subTest(seed=seed):
                vendors, venues = drawn_market(random.Random(seed))
                self.write("market.yaml", design("market", vendors, venues))
                whole = self.stopped("market.yaml")
                for provider in self.result("market.yaml")["providers"]:
                    record = json.loads(self.chokepoint(*shlex.split(provider["effects"][0]["command"])[1:], "--json").stdout)
                    down = {one["capability"] for one in record["findings"]["capabilities"] if one["is_down"]}
                    self.assertEqual(down, {venue for name, venue in whole if name == provider["name"]}, provider["name"])
                    self.assertEqual(provider["stops"], len(down))
                for name, parts in venues.items():
                    self.write(name + ".yaml", design(name, vendors, {name: parts}))
                self.assertEqual(self.stopped(*(name + ".yaml" for name in venues)), whole)

    def two_vendors(self, name, first, second):
        vendors = {"rpc-one": {"type": "external"} | first, "rpc-two": {"type": "external"} | second}
        parts = {name: {"in": "own-hall", "needs": "nodes"}, "nodes": {"members": sorted(vendors), "quorum": 1}}
        self.write(name + ".yaml", design(name, vendors, {name: parts}))

    def test_two_vendors_on_one_cloud_are_no_alternative(self):
        self.two_vendors("swap", {"in": "cloud-a/east"}, {"in": "cloud-a/west"})
        effects = self.effects("swap.yaml")
        self.assertEqual(effects["cloud-a/east", "swap"]["text"], "It goes on with rpc-two.")
        self.assertEqual([effects["cloud-a", "swap"][key] for key in ("effect", "through", "alternatives")],
                         ["EFFECT_STOPPED", ["rpc-one", "rpc-two"], ["rpc-one", "rpc-two"]])

    def test_what_one_file_knows_about_a_vendor_counts_for_the_others(self):
        self.two_vendors("swap", {"in": "cloud-a/east"}, {"in": "cloud-a/west"})
        self.two_vendors("wallet", {}, {})
        effect = self.effects("swap.yaml", "wallet.yaml")["cloud-a", "wallet"]
        self.assertEqual(effect["effect"], "EFFECT_STOPPED")
        self.assertIn("FAILS  wallet  ", self.chokepoint(*shlex.split(effect["command"])[1:]).stdout)
        self.assertIn("What one file says about rpc-one and rpc-two",
                      self.chokepoint("concentration", "swap.yaml", "wallet.yaml").stdout)
        self.assertIn("The files do not say which providers rpc-one and rpc-two",
                      self.chokepoint("concentration", "wallet.yaml").stdout)

    def test_a_vendor_with_an_alternative_that_worked_is_not_the_way(self):
        vendors = {"cdn": {"type": "external", "in": "cloud-a/east"}, "rpc-one": {"type": "external", "in": "cloud-a/east"},
                   "rpc-two": {"type": "external"}}
        parts = {"swap": {"in": "own-hall", "needs": ["cdn", "nodes"]}, "nodes": {"members": ["rpc-one", "rpc-two"], "quorum": 1}}
        self.write("swap.yaml", design("swap", vendors, {"swap": parts}))
        self.assertEqual(self.effects("swap.yaml")["cloud-a", "swap"]["through"], ["cdn"])

    def test_vendors_behind_vendors_are_followed_across_files(self):
        def write(name, vendors, needed):
            self.write(name + ".yaml", design(name, vendors, {name: {name: {"in": "own-hall", "needs": needed}}}))

        bare = {"type": "external"}
        write("one", {"ledger": bare | {"in": "cloud-a/east"}}, "ledger")
        write("two", {"ledger": bare, "pay": bare | {"needs": "ledger"}}, "pay")
        write("three", {"pay": bare}, "pay")
        self.assertLessEqual({("cloud-a", name) for name in ("one", "two", "three")},
                             self.stopped("one.yaml", "two.yaml", "three.yaml"))

    def test_own_parts_behind_a_cdn_are_hit_directly_and_an_idle_standby_is_no_way(self):
        self.assertEqual({tuple(effect["through"]) for (name, _), effect in self.effects("exchange").items()
                          if name == "cloud-a"}, {()})
        self.assertEqual(self.effects("many-venues", "--variant", "second-cloud")["cloud-b", "use-wallet"]["through"],
                         ["rpc-two"])

    def test_a_zone_is_matched_by_its_path_or_its_id(self):
        region = "aws/us-east-1"
        for name, place, spec in (("a", "/us-east-1a", {"zone_id": "use1-az4"}), ("b", "/us-east-1a", {}),
                                  ("c", "/use1-az4", {}), ("d", "", {})):
            self.write(name + ".yaml",
                       {"scenario": name, "places": {region + place: spec}, "components": {"web": {"in": region + place}},
                        "capabilities": {"use": "web"}})
        effects = self.effects("a.yaml", "b.yaml", "c.yaml", "d.yaml")
        self.assertEqual([effects[region + "/use1-az4", name]["effect"] for name in "abcd"], 3 * ["EFFECT_STOPPED"]
                         + ["EFFECT_UNKNOWN"])

    def test_repositories_are_matched_by_their_regions(self):
        for name, region in (("shop", "eu-west-1"), ("blog", "eu-west-1"), ("mail", "us-east-1")):
            (self.folder / name).mkdir()
            (self.folder / name / "main.tf").write_text(SERVICE.format(region=region))
        stopped = self.stopped("shop", "blog", "mail")
        self.assertEqual({system for name, system in stopped if name.endswith("eu-west-1")}, {"shop", "blog"})
        self.assertEqual({system for name, system in stopped if name == "aws"}, {"shop", "blog", "mail"})

    def test_the_csv_has_each_effect_and_no_formula(self):
        self.two_vendors("swap", {"in": "cloud-a/east"}, {})
        (self.folder / "swap.yaml").rename(self.folder / "=1+1.yaml")
        rows = list(csv.DictReader(io.StringIO(self.chokepoint("concentration", "=1+1.yaml", "--csv").stdout)))
        self.assertEqual({(row["provider"], row["system"]) for row in rows}, set(self.effects("=1+1.yaml")))
        self.assertEqual({row["source"] for row in rows}, {"'=1+1.yaml"})

    def test_bad_input_gets_its_place_and_a_next_step(self):
        self.two_vendors("swap", {}, {})
        self.write("empty.yaml", {"scenario": "empty", "components": {"db": {}}})
        for words, said in ((["swap.yaml", "empty.yaml"], "empty.yaml"), (["swap.yaml", "--provider", "rpc-on"], "rpc-one"),
                            (["swap.yaml", "--variant", "none"], "none"), (["swap.yaml", "--out", "swap.yaml"], "swap.yaml")):
            done = self.chokepoint("concentration", *words)
            self.assertEqual((done.returncode, done.stdout), (2, ""), words)
            self.assertIn(said, done.stderr)


if __name__ == "__main__":
    unittest.main()
