"""`search --fix --against` writes a variant, and `compare` must agree with what it says about that."""

import json
import unittest

from day_workspace import VENDOR, DayWorkspace, database, service


class FixDays(DayWorkspace):
    def fix(self, design):
        (self.folder / "shop.yaml").write_text("".join(f"{key}: {json.dumps(value)}\n" for key, value in design.items()))
        return self.data("search", "shop.yaml", "--fix", "safer", "--against", "days.yaml")

    def assert_fixed(self, design, *moves):
        self.assertEqual([remedy["move"] for remedy in self.fix(design)["fix"]["remedies"]], list(moves))
        self.assertEqual(self.statuses("shop.yaml")[1], "holds")

    def test_the_objective_decides_how_much_must_change(self):
        for rto, moves in ("10min", ["standby"]), ("1min", ["standby", "faster-failover"]):
            self.day({"down": "any zone", "for": "1h"}, rto=rto)
            self.assert_fixed(service(db=database(), pay=VENDOR), *moves)

    def test_a_remedy_can_build_on_another(self):
        self.day({"failing": "any vendor", "status": 200, "for": "1h"}, rto="5min")
        self.assert_fixed(service(pay=VENDOR), "second-provider", "deep-check")

    def test_a_surge_gets_capacity(self):
        self.day({"busy": "all users", "by": "3x", "for": "20min"})
        design = service({"users": {"people": {"rate": "50/s", "uses": "buy"}}})
        design["components"]["web"]["capacity"] = "40/s"
        self.assert_fixed(design, "capacity")

    def test_a_theft_gets_a_larger_quorum(self):
        self.day({"lying": "any 2 signers"}, {"robbed": "all vaults"})
        self.assert_fixed({"scenario": "vault", "components": {
            "keys": {"members": list("abcde"), "quorum": 2},
            "vault": {"funds": {"amount": "9MUSD", "released_by": "keys"}}}}, "quorum")

    def test_no_health_check_is_shorter_than_a_second(self):
        self.day({"slow": "any vendor", "by": "1500ms", "for": "1h"}, rto="5min")
        design = service(pay=VENDOR)
        design["components"]["web"]["timeout"] = "1200ms"
        self.assert_fixed(design, "second-provider", "check-timeout")
        choice = self.data("run", "shop.yaml", "--variant=safer")["design"]["components"]["pay-providers"]
        self.assertEqual(choice["health_check"]["timeout"], 1)

    def test_a_day_without_a_remedy_is_named_and_nothing_is_written(self):
        self.day({"down": "any region", "for": "1h"})
        report = self.fix(service(db=database()))
        self.assertIn("Could not fix bad.", report["headline"])
        self.assertIn("another region", report["days"][0]["next_step"])
        self.assertNotIn("safer", (self.folder / "shop.yaml").read_text())


if __name__ == "__main__":
    unittest.main()
