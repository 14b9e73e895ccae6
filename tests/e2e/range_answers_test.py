"""A written range gets its limits or its break-even, and --details lists the calls. Each answer has a closed form."""

import math
import re
import unittest

from day_workspace import DayWorkspace

TIMEOUT = "components.web.needs.pay.timeout"


def shop():
    """40 threads serve 10 requests a second, of which two call the vendor."""
    slo = {"target": "99%", "rto": "2min"}
    return {"scenario": "shop",
            "components": {"web": {"replicas": 2, "threads": 20, "takes": "10ms",
                                   "needs": {"pay": {"only_for": ["buy"], "timeout": "30s"}}},
                           "pay": {"type": "external", "takes": {"mean": "200ms"}}},
            "capabilities": {"buy": {"needs": "web", "value": "10USD", "slo": slo}, "browse": {"needs": "web", "slo": slo}},
            "users": {"people": {"rate": "10/s", "uses": {"buy": "20%", "browse": "80%"}, "patience": "10s"}},
            "faults": {"hang": {"at": "5min", "for": "20min", "cut_off": "pay"}}}


class RangeAnswers(DayWorkspace):
    def setUp(self):
        super().setUp()
        self.write("shop.yaml", shop())

    def answers(self, *words):
        return self.data(*words)["range_answers"]["answers"]

    def test_a_timeout_must_leave_threads_for_the_journey_that_is_judged(self):
        asked = ("run", "shop.yaml", "--set", f"{TIMEOUT}=1s..60s")
        (answer,) = self.answers(*asked, "--capability=browse")
        self.assertEqual(answer["answer"], "ANSWER_HOLDS")
        self.assertAlmostEqual(answer["at_most"], 40 / 2, delta=5)
        self.assertIn("FAILS with every value", self.chokepoint(*asked).stdout)
        self.assertIn("did you mean 'browse'?", self.chokepoint(*asked, "--capability=brows").stderr)

    def test_a_zone_that_always_fails_does_not_hide_the_limit_of_the_others(self) -> None:
        self.write("zones.yaml", {
            "scenario": "zones", "places": ["a", "b", "c"], "capabilities": {"buy": "web"},
            "components": {"web": {"in": ["a", "b", "c"], "replicas": 6, "capacity": "20/s", "needs": "db"},
                           "db": {"in": "a", "replicas": 1}},
            "users": {"people": {"rate": "70/s", "uses": "buy"}},
            "faults": {"zone": {"at": "5min", "for": "30min", "down": "any zone"}}})
        for event in (["--fault=zone"], ["--against=design-review", "--day=zone-lost"]):
            answers = self.answers("run", "zones.yaml", *event, "--set", "components.web.replicas=between 3 and 12")
            self.assertEqual([one["answer"] for one in answers[:2]], ["ANSWER_FAILS", "ANSWER_FAILS"])
            # 70/s need four survivors. Of five replicas, zone b has two, and zone c one.
            self.assertEqual([(one["event"], one["at_least"]) for one in answers[2:]], [("b", 6), ("c", 5)])

    def test_a_count_between_the_ends_can_lose_its_quorum(self):
        design = {"scenario": "votes", "places": ["a", "b", "c"], "capabilities": {"buy": "db"},
                  "components": {"db": {"in": ["a", "b", "c"], "replicas": "between 3 and 7", "quorum": {"election": "1s"}}},
                  "users": {"people": {"rate": "2/s", "uses": "buy"}},
                  "faults": {"z": {"at": "5min", "for": "5min", "down": "a"}}}
        self.write("votes.yaml", design)
        screen = self.chokepoint("run", "votes.yaml").stdout
        self.assertRegex(screen, r"^votes, .*: unknown\.")
        self.assertRegex(screen, r"holds with at least 5 replicas \(4: down")

    def test_a_timeout_has_both_limits(self):
        design = shop()
        design["capabilities"]["buy"]["slo"] = {"target": "99%", "rto": "1h"}
        self.write("shop.yaml", design)
        (answer,) = self.answers("run", "shop.yaml", "--set", f"{TIMEOUT}=100ms..60s")
        self.assertAlmostEqual(answer["at_least"], .2 * math.log(100), delta=.2)
        self.assertAlmostEqual(answer["at_most"], 40 / 2, delta=5)
        self.assertRegex(answer["text"], r"^holds with at least .*without a fault.* and at most .*browse")

    def test_a_list_has_the_limit_of_its_strictest_risk(self):
        self.write("shop.yaml", {
            "scenario": "shop", "places": ["a", "b", "c"],
            "components": {"web": {"in": ["a", "b", "c"], "replicas": "between 3 and 16", "capacity": "4/s"}},
            "capabilities": {"buy": {"needs": "web", "slo": {"target": "99%", "rto": "2min"}}},
            "users": {"people": {"rate": "14/s", "uses": "buy"}}})
        self.write("days.yaml", {"bad_days": "ours", "days": [
            {"name": "zone", "every": "5y", "phases": [{"down": "a", "for": "20min"}]},
            {"name": "surge", "every": "1y", "phases": [{"busy": "all users", "by": "3x", "for": "20min"}]}]})
        answers = self.answers("compare", "shop.yaml", "--against", "days.yaml")
        self.assertEqual({one["event"]: one["at_least"] for one in answers},
                         {"": 11, "surge": 11, "zone": 6, "without a fault": 4})
        self.assertIn("web.replicas  holds with at least 11 replicas (10: surge,",
                      self.chokepoint("compare", "shop.yaml", "--against", "days.yaml").stdout)
        self.assertIn("no value cures surge", self.answers(
            "compare", "shop.yaml", "--against", "days.yaml", "--set", "components.web.replicas=between 3 and 9")[0]["text"])

    def test_a_range_with_one_end_is_played_with_the_fault(self):
        self.write("shop.yaml", {
            "scenario": "shop", "places": ["a", "b", "c"],
            "components": {"web": {"in": ["a", "b", "c"], "replicas": 6, "capacity": "at least 0.5/s"}},
            "capabilities": {"buy": {"needs": "web", "slo": {"target": "99%", "rto": "2min"}}},
            "users": {"people": {"rate": "3.5/s", "uses": "buy"}},
            "faults": {"lost": {"at": "5min", "for": "20min", "down": "a"}}})
        (answer,) = self.answers("run", "shop.yaml")
        self.assertAlmostEqual(answer["at_least"], 3.5 / 4, delta=.1)

    def test_each_variant_has_the_break_even_of_its_own_range(self):
        self.day({"down": "pay", "for": "1h"}, every="2y")
        design = shop() | {"variants": {name: {"components": {
            "spare": {"type": "external", "price": price}, "web": {"needs": {"pay": None, "spare": {"only_for": ["buy"]}}}}}
            for name, price in (("cheap", "1kUSD..10kUSD"), ("dear", "100kUSD..500kUSD"))}}
        notes = " ".join(note["text"] for note in self.table(shop=design)["risk_register"]["notes"])
        self.assertRegex(notes, "cheap pays over the whole range.*dear pays nowhere")

    def test_a_bulkhead_limits_the_held_threads(self):
        screen = self.chokepoint("run", "shop.yaml", "--details",
                                 "--set", "components.web.needs.pay.pool={size: 10, timeout: 0s}")
        self.assertIn("20 of 40", screen.stdout)

    def test_a_price_and_a_value_have_a_break_even(self):
        self.day({"down": "pay", "for": "1h"}, every="2y")
        yearly_loss = 2 * 10 * 3600 / 2
        for price, value, wanted in (("1kUSD..90kUSD", "10USD", f"spare.price: new pays with at most {yearly_loss:,.0f} USD"),
                                     ("9kUSD", "1USD..50USD", "buy.value: new pays with at least 2.50 USD")):
            design = shop() | {"variants": {"new": {"components": {
                "spare": {"type": "external", "price": price}, "web": {"needs": {"pay": None, "spare": {"only_for": ["buy"]}}}}}}}
            design["components"]["pay"]["takes"] = "10ms"
            design["capabilities"]["buy"]["value"] = value
            notes = self.table(shop=design)["risk_register"]["notes"]
            self.assertEqual([re.sub(r"\.per_year", "", note["text"]) for note in notes if note["label"] == "break-even"],
                             [wanted])

    def test_details_list_the_threads_that_a_hang_holds(self):
        for command in ("run", "compare"):
            screen = self.chokepoint(command, "shop.yaml", "--details").stdout
            row = re.search(r"web → pay +([\d.]+) (m?s) +30 s +0 +60 of 40 +! longer than people's 10 s", screen)
            self.assertTrue(row, screen)
            self.assertAlmostEqual(float(row[1]) / (1000 if row[2] == "ms" else 1), .2 * math.log(100), delta=.15)


if __name__ == "__main__":
    unittest.main()
