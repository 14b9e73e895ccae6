"""chokepoint search --fix, checked with chokepoint run."""

import json
import shutil
import unittest
from pathlib import Path

from further import only_further
from workspace import Workspace

LIBRARY = Path(__file__).parents[2] / "scenarios/library"
ONE_ZONE = """# Ours.
scenario: shop
places: [eu/a, eu/b, eu/c]
components:
  web: {in: eu/a, needs: [api, ads: {optional: true}]}  # front
  api: {in: eu/a, replicas: 1, needs: db}
  db: {type: database, in: eu/a, price: 5kEUR}
  ads: {in: eu/a, replicas: 1}
capabilities: {buy: web}
faults: {dark: {at: 10min, for: 1h, down: eu/a}}
"""


class Fix(Workspace):
    def fix(self, file, *flags):
        done = self.chokepoint("search", file, "--fix", "safer", "--json", "--max-failures", "1", *flags)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)[-1]["fix"]

    def largest(self, measure, file, *flags):
        done = self.chokepoint("run", file, "--variant", "safer", "--json", *flags)
        self.assertEqual(done.returncode, 0, done.stderr)
        return max(one["value"] for one in json.loads(done.stdout)["measures"] if one["name"] == measure)

    def test_a_second_provider_gets_no_warning(self):
        self.write("shop.yaml", {"scenario": "shop", "components": {"web": {"needs": "pay"}, "pay": {"type": "external"}},
                                 "capabilities": {"buy": "web"}})

        self.assertIn("second-provider", [one["move"] for one in self.fix("shop.yaml")["remedies"]])

        self.assertNotIn("changes nothing", self.chokepoint("run", "shop.yaml", "--variant", "safer").stderr)

    def test_finds_moves_that_help_only_together_and_keeps_the_file(self):
        before = b"\xef\xbb\xbf" + ONE_ZONE.replace("\n", "\r\n").encode()
        (self.folder / "real.yaml").write_bytes(before)
        (self.folder / "shop.yaml").symlink_to("real.yaml")

        fix = self.fix("shop.yaml")

        self.assertEqual({(one["move"], one["component"], one["is_proved"]) for one in fix["remedies"]},
                         {("spread", "web", True), ("spread", "api", True), ("standby", "db", True),
                          ("faster-failover", "db", True)})
        self.assertEqual((fix["added_replicas"], fix["added_price"]), (2, 5000))
        self.assertLess(self.largest("outage", "shop.yaml"), 120)
        after = (self.folder / "real.yaml").read_bytes()
        self.assertTrue(after.startswith(before + b"variants:"))
        self.assertEqual(after.count(b"\n"), after.count(b"\r\n"))
        for name in ("safer", "base", "Not A Name", ""):
            self.assertEqual(self.chokepoint("search", "shop.yaml", "--fix", name).returncode, 2, name)
        self.assertEqual((self.folder / "real.yaml").read_bytes(), after)

    def test_starts_from_a_variant_and_keeps_json_and_requirements(self):
        self.scenario(variants={"small": {"components": {"web": {"replicas": 1}, "db": {"startup": "2min"}}}},
                      expect={"short": {"outage": "buy", "is": "..1min"}})

        fix = self.fix("shop.yaml", "--variant", "small")

        variant = json.loads((self.folder / "shop.yaml").read_text())["variants"]["safer"]
        self.assertEqual(variant, {"components": {"web": {"replicas": 2}, "db": {"startup": "2min"}}})
        self.assertEqual(fix["missed_expectations"], ["short"])

    def test_writes_nothing_for_a_sound_design_a_dry_run_or_other_formats(self):
        self.scenario(faults={})
        (self.folder / "weak.yaml").write_text(ONE_ZONE)
        (self.folder / "compose.yaml").write_text("services:\n  web: {image: shop, ports: ['80:80']}\n")
        before = {path: path.read_bytes() for path in self.folder.iterdir()}

        self.assertEqual(self.fix("shop.yaml")["remedies"], [])
        self.assertIn("standby", self.fix("weak.yaml", "--dry-run")["variant_text"])
        self.assertTrue(self.fix("compose.yaml")["remedies"])

        self.assertEqual({path: path.read_bytes() for path in self.folder.iterdir()}, before)

    def test_more_replicas_do_not_fix_a_volume_or_a_broker(self):
        (self.folder / "compose.yaml").write_text(
            "services:\n"
            "  chat: {image: chat, ports: ['80:80'], volumes: ['files:/data'], environment: {AMQP_URL: 'amqp://rabbitmq'}}\n"
            "  rabbitmq: {image: rabbitmq}\nvolumes: {files: {}}\n")

        words = {one["component"]: one["source_text"] for one in self.fix("compose.yaml")["remedies"]
                 if one["move"] != "faster-failover"}

        self.assertIn("more replicas alone copy no data", words["chat"])
        self.assertIn("form one cluster", words["rabbitmq"])

    def test_doubles_nothing_that_an_image_or_a_command_shows_to_run_once(self):
        (self.folder / "compose.yaml").write_text(
            "services:\n"
            "  web: {image: shop, ports: ['80:80'], command: 'sh -c \"./manage.py migrate && gunicorn shop\"',\n"
            "        environment: {A_URL: 'http://timer:80', B_URL: 'http://keys:80'}}\n"
            "  timer: {image: jobs, command: celery -A shop beat}\n"
            "  keys: {image: 'prysm/validator:v5'}\n")

        moves = {(one["move"], one["component"]) for one in self.fix("compose.yaml")["remedies"]}

        self.assertEqual(moves, {("spread", "web"), ("standby", "timer"), ("standby", "keys")})

    def test_the_example_fault_of_a_draft_shows_the_gain(self):
        (self.folder / "sketch.txt").write_text("users -> web -> orders\n")
        self.assertEqual(self.chokepoint("import", "sketch.txt", "--out", "shop.yaml").returncode, 0)

        fix = self.fix("shop.yaml")

        self.assertLess(self.largest("outage", "shop.yaml"), 60)
        self.assertIn("holds: use-web within its limit of 1 min", [one["after"]["text"] for one in fix["outcomes"]])
        self.assertTrue(any(one["title"].endswith("(one instance)") for one in fix["outcomes"]), fix["outcomes"])

    @only_further
    def test_survives_may_2026(self):
        shutil.copy(LIBRARY / "incidents/coinbase-use1-az4-2026.yaml", self.folder / "may.yaml")
        # Failures of these parts have nothing to do with that night, and take long to simulate.
        others = ("customers", "edge", "gateway", "auction", "cancel-only", "continuous-trading", "consumer-products",
                  "quotes", "ledger", "account-views")
        self.fix("may.yaml", *(f"--without={name}" for name in others))
        for seed in ("11", "12", "13"):
            self.assertLess(self.largest("outage", "may.yaml", "--seed", seed), 60)

    def test_stops_a_theft_by_one_signer(self):
        self.scenario(components={"keys": {"members": ["ann"], "quorum": 1},
                                  "web": {"funds": {"amount": "1MUSD", "released_by": "keys"}}}, users={},
                      faults={"phished": {"at": "1min", "lying": "keys/ann"}, "theft": {"at": "5min", "robbed": "web"}})
        self.fix("shop.yaml")
        self.assertEqual(self.largest("funds_lost", "shop.yaml"), 0)

    def test_raises_the_count_of_compromises_first(self):
        trusting = [{name: {"needs": "page"}} for name in "abcdef"]
        hosted = [{name: {"in": "a"}} for name in "abcde"] + ["f", "g"]
        for keys, objective, count in (({"members": list("abcdefghijk"), "quorum": 3}, {}, 4),
                                       ({"members": trusting, "quorum": 3}, {}, 3),
                                       ({"members": hosted, "quorum": 5}, {}, 2),
                                       ({"members": list("abc"), "quorum": 2}, {"min_compromises": 5}, 5)):
            with self.subTest(keys=keys):
                self.write("vault.yaml", {"scenario": "vault", "places": ["a"], "components": {
                    "page": {}, "keys": keys, "vault": {"funds": {"amount": "1MUSD", "released_by": "keys"} | objective}}})
                self.fix("vault.yaml")
                done = self.chokepoint("search", "vault.yaml", "--variant", "safer", "--json")
                report = json.loads(done.stdout)
                self.assertEqual((report[0] if isinstance(report, list) else report)["vaults"][0]["theft"]["at_most"], count)


if __name__ == "__main__":
    unittest.main()
