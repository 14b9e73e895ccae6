"""Counted venues, the table of remedies and bad days, and the cause and remedy of a theft."""

import json
import random
import re
import shlex
import unittest
from typing import Any

import yaml
from further import only_further
from story_test import ROOT, Stories

HELPS, IN_PART, NONE, HARMS = "EFFECT_HELPS", "EFFECT_HELPS_IN_PART", "EFFECT_NONE", "EFFECT_HARMS"
NEWS = {
    "horizon": "3d",
    "components": {"cdn": {"type": "external"}, "spare": {"type": "external"}, "dns": {"type": "external"},
                   "edge": {"one_of": "cdn"}, "site": {"needs": ["edge", "dns"]}},
    "capabilities": {"read": {"title": "reading", "needs": "site"}},
    "users": {},
    "faults": {"bad-hour": {"title": "The CDN fails", "at": "1h", "for": "1h", "down": "cdn"}},
}
TWO_NETWORKS = {"title": "a second network", "components": {"edge": {"one_of": ["cdn", "spare"]}}}
NAMES_FAIL = {"title": "a failure of DNS", "faults": {"bad-hour": {"down": "dns"}}}
TWO_DAYS = NEWS["faults"] | {"no-names": {"title": "DNS fails", "at": "30h", "for": "2h", "down": "dns"}}


class Pages(Stories):
    def page(self, name: str, *flags: str) -> Any:
        self.output("report", name, *flags, "-o", "page.html")
        found = re.search('(?s)id="report">(.*?)</script>', (self.folder / "page.html").read_text(encoding="utf-8"))
        assert found
        return json.loads(found[1])

    def repeated(self, cell: Any) -> Any:
        return json.loads(self.chokepoint(*shlex.split(cell["reproduce"])[1:], "--json").stdout)


def cells_of(story: Any, switch: str) -> dict[str, Any]:
    """By the title of the day. The switch "" is the design without remedies."""
    row = [one["switches"] for one in story["rows"]].index([switch] if switch else [])
    return {day["title"]: day["cells"][row] for day in story["days"]}


def best_on(report: Any) -> str:
    best = next(one for one in report["comparisons"][0]["ranking"] if one["has_same_faults"])
    return str(report["runs"][best["run"]]["variant"])


class OtherFaults(Pages):
    def test_are_not_offered_as_a_help(self) -> None:
        self.scenario(**NEWS, variants={"two": TWO_NETWORKS, "names": NAMES_FAIL,
                                        "both": TWO_NETWORKS | NAMES_FAIL | {"title": "both"}})
        helps, others = self.prose("compare", "shop.yaml", "--story").split("With other faults:")
        self.assertRegex(helps, "What would help.* a second network")
        self.assertNotRegex(helps, "DNS|both")
        self.assertRegex(others, "both Reading is down .* a failure of DNS Reading is down")

    def test_alone_they_raise_no_question(self) -> None:
        self.scenario(**NEWS, variants={"names": NAMES_FAIL})
        self.assertNotIn("help", self.output("compare", "shop.yaml", "--story"))

    def test_a_design_cannot_omit_an_event_but_may_retitle_it_or_repair_a_defect(self) -> None:
        defect = {"spare-broken": {"at": "0s", "down": "spare"}}
        self.scenario(**NEWS | {"faults": TWO_DAYS | defect}, variants={
            "lucky": {"faults": {"no-names": None}},
            "retitled": {"faults": {"bad-hour": {"title": "The first CDN fails"}}},
            "repaired": {"faults": {"spare-broken": None}},
            "without": {"components": {"dns": None, "site": {"needs": ["edge"]}}, "faults": {"no-names": None}}})
        designs = self.data("compare", "shop.yaml", "--story")["designs"]
        self.assertEqual([one["variant"] for one in designs if one["has_other_faults"]], ["lucky"])
        self.assertNotIn("is better", self.chokepoint("compare", "shop.yaml", "--variant", "base", "--variant", "lucky").stdout)

    def test_a_fault_may_follow_a_provider_that_the_design_adds(self) -> None:
        providers = {"cdn": {"one_of": ["one", "two"]}, "one": {"type": "external"}, "two": {"type": "external"}}
        self.scenario(**NEWS, variants={"split": {"components": providers, "faults": {"bad-hour": {"down": "one"}}}})
        self.assertFalse(self.data("compare", "shop.yaml", "--story")["designs"][1]["has_other_faults"])

    def test_a_switch_gains_nothing_by_a_shorter_fault(self) -> None:
        self.scenario(**NEWS, incident=True, switches={"short": {"change": {"faults": {"bad-hour": {"for": "5min"}}}}})
        short = self.page("shop.yaml")["stories"][0]["combinations"][1]
        self.assertEqual((short["gain"], short["drawbacks"]), ("", ["its faults differ"]))

    def test_the_worst_zone_of_each_design_is_the_same_fault(self) -> None:
        self.scenario(places=["a", "b", "c"], components={"db": {"in": "a"}}, capabilities={"buy": "db"},
                      faults={"lost": {"every": "1y", "for": "1h", "down": "any zone"}},
                      variants={"moved": {"components": {"db": {"in": "b", "startup": "5min"}}}})
        story = self.data("compare", "shop.yaml", "--story", "--fault", "lost")
        self.assertEqual([one["has_other_faults"] for one in story["designs"]], [False, False])


class Days(Pages):
    def test_each_switch_is_tried_on_each_day_alone(self) -> None:
        self.scenario(**NEWS | {"faults": TWO_DAYS}, switches={
            "two": {"change": TWO_NETWORKS}, "slow": {"change": {"components": {"dns": {"startup": "1h", "price": "5kUSD"}}}}})
        report = self.page("shop.yaml")
        story, = report["stories"]
        self.assertEqual({day: cell["effect"] for day, cell in cells_of(story, "two").items()},
                         {"The CDN fails": HELPS, "DNS fails": NONE})
        self.assertEqual([cell["effect"] for cell in cells_of(story, "slow").values()], [NONE, HARMS])
        self.assertEqual([row["price_text"] for row in story["rows"]],
                         ["", "no price stated", "5,000 USD a year", "5,000 USD a year"])
        self.assertTrue(report["searches"], "a few switches do not replace the review")
        self.assertIn("DNS fails: reading is down for 2 h. With slow, reading is down for 3 h.",
                      self.prose("compare", "shop.yaml", "--story"))

    def test_a_theft_hides_no_outage_whatever_its_name(self) -> None:
        parts = {"signers": {"members": ["a", "b", "c"], "quorum": 2},
                 "vault": {"funds": {"amount": "1kUSD", "released_by": "signers"}}}
        for name in ("a-trick", "z-trick"):
            faults = TWO_DAYS | {name: {"at": "30h", "lying": ["signers/a", "signers/b"]},
                                 "theft": {"at": "31h", "robbed": "vault"}}
            self.scenario(**NEWS | {"components": NEWS["components"] | parts, "faults": faults}, switches={
                "alone": {"change": {"components": {"site": {"needs": ["edge"]}}}},
                "slow": {"change": {"components": {"dns": {"startup": "1h"}}}}})
            story = self.data("compare", "shop.yaml", "--story")
            cells = [cells_of(story, switch)["DNS fails"] for switch in ("alone", "slow")]
            self.assertEqual([(cell["effect"], cell["note"]) for cell in cells],
                             [(IN_PART, "reading stays up"), (HARMS, "reading is down for 3 h instead of 2 h")])

    def test_a_count_hides_no_shorter_outage(self) -> None:
        parts: dict[str, Any] = {name: {} for name in "vwxyz"} | {"all": {"members": list("vwxyz"), "quorum": 3}}
        self.scenario(horizon="12h", components=parts | {"v": {"startup": "5h"}}, users={},
                      capabilities={f"use-{name}": name for name in parts},
                      faults={"lost": {"at": "1h", "for": "10min", "down": "v"}},
                      variants={"other": {"faults": {"lost": {"down": "w"}}}},
                      switches={"fast": {"change": {"components": {"v": {"startup": "0s"}}}}})
        cell = self.data("compare", "shop.yaml", "--story")["days"][0]["cells"][1]
        self.assertEqual((cell["amount"], cell["effect"], cell["note"]),
                         (1, IN_PART, "use-v is down for 10 min instead of 5 h 10 min"))

    def test_named_variants_keep_their_review(self) -> None:
        self.scenario(**NEWS, variants={"two": TWO_NETWORKS}, switches=dict.fromkeys("abcdefg", "two"))
        report = self.page("shop.yaml", "--variant", "two")
        self.assertEqual(([one["variant"] for one in report["searches"]], report["stories"][0]["replaces_review"]),
                         (["two"], False))

    def test_days_that_a_team_ties_together_stay_one(self) -> None:
        team = {"watches": {"down": "read"}, "runbook": {"fix": {"takes": "10min", "repair": "no-names"}}}
        self.scenario(**NEWS | {"faults": TWO_DAYS}, teams={"ops": team},
                      switches={name: {"change": TWO_NETWORKS} for name in "abcdefg"})
        story, = self.page("shop.yaml")["stories"]
        self.assertEqual(([day["title"] for day in story["days"]], story["combinations"]), (["As written"], []))

    def test_a_guess_needs_all_combinations(self) -> None:
        switches = {name: {"change": TWO_NETWORKS} for name in "abcdef"} | {"g": {"change": TWO_NETWORKS, "guess": "one"}}
        self.scenario(**NEWS, assumptions={"one": {"text": "There is one CDN."}}, switches=switches)
        self.assertIn("there are 7 switches; with a guess, the limit is 6", self.refusal("check", "shop.yaml"))


class Library(Pages):
    def test_each_capability_has_a_title(self) -> None:
        for file in (ROOT / "scenarios/library").rglob("*.yaml"):
            for name, spec in yaml.safe_load(file.read_text(encoding="utf-8")).get("capabilities", {}).items():
                self.assertTrue(isinstance(spec, dict) and spec.get("title"), f"{file.name}: {name}")

    def test_a_run_counts_the_venues_that_stop(self) -> None:
        self.assertRegex(self.prose("run", "many-venues"),
                         r"7 of 20 venues stop, for up to 1 h 4 min\. Down: ((?!use-market)[^.])*\.")
        self.assertRegex(self.prose("search", "many-venues"), r"1\. FAILS [^;]*; also (use-(?!market)[\w-]+,? ){2}and \d+ more")
        self.assertIn("16 of 20 venues stop", self.output("run", "many-venues", "--variant", "front-end-hour"))

    def test_many_venues_shows_what_each_second_provider_gains(self) -> None:
        report = self.page("many-venues")
        story, = report["stories"]
        # The region, the cloud, the CDN, the DNS provider and the software of nodes.
        for switch, stopped in {"": [7, 11, 16, 12, 7], "cdn": [7, 11, 0, 12, 7], "cloud": [3, 3, 16, 12, 7],
                                "nodes": [6, 10, 16, 12, 7], "independent": [6, 10, 16, 12, 0]}.items():
            self.assertEqual([cell["amount"] for cell in cells_of(story, switch).values()], stopped, switch)
        self.assertEqual(cells_of(story, "nodes")["One cloud region fails"]["note"], "4 directly, 2 through the stablecoin")
        ranked = [report["runs"][one["run"]]["variant"] for one in report["comparisons"][0]["ranking"]]
        self.assertLess(ranked.index(""), ranked.index("front-end-hour"), "the CDN does more harm than the region")
        self.assertIn(f"Choose {best_on(report)}:", self.output("compare", "many-venues"))
        designs = self.data("compare", "many-venues", "--story")["designs"]
        told = {one["variant"]: one["amount"] for one in designs if not one["has_other_faults"]}
        self.assertEqual(told[best_on(report)], min(told.values()))

    @only_further
    def test_a_variant_does_not_get_the_matrix_of_the_base(self) -> None:
        self.assertEqual(self.page("many-venues", "--variant", "second-cloud")["concentrations"], [])

    @only_further
    def test_exchange_shows_which_remedy_helps_on_which_day(self) -> None:
        story = self.data("compare", "exchange", "--story")
        self.assertEqual(len(story["days"]), 9)
        # The zone, the name, the file, the provider, the signers, the cut, the cloud, the flaw and the users' keys.
        for switch, helped in {"clouds": "++...++..", "hall": "+....++..", "distributed": "..++.....", "multisig": "....+....",
                               "verifiers": "...+.....", "bounty": ".......+.", "wallets": "~~~.~~~.-"}.items():
            marks = {HELPS: "+", IN_PART: "~", NONE: ".", HARMS: "-"}
            self.assertEqual("".join(marks[cell["effect"]] for cell in cells_of(story, switch).values()), helped, switch)
        self.assertTrue(all("a year" in row["price_text"] for row in story["rows"][1:]))
        drawbacks = {row["title"]: "; ".join(row["drawbacks"]) for row in story["rows"]}
        self.assertRegex(drawbacks["multi-cloud"], r"^trading takes \d+ ms longer$")
        self.assertEqual((drawbacks["strict multisig"], drawbacks["bug bounty"]), ("treasury needs 4 approvals instead of 2", ""))
        self.assertEqual(cells_of(story, "hall")["The whole cloud fails"]["note"], "but the lost writes cover 5 s")
        bounty = list(cells_of(story, "bounty").values())[-2]
        self.assertEqual((bounty["amount_text"], bounty["note"]), ("nothing stolen", "10 million USD paid as a bounty"))
        cell = cells_of(story, "verifiers")["The whole cloud fails"]
        outages = [one["to_s"] - one["from_s"] for one in self.repeated(cell)["outages"] if one["capability"] == "trade"]
        self.assertAlmostEqual(cell["amount"], sum(outages), delta=1)


class Thefts(Stories):
    def test_the_cause_is_the_way_in(self) -> None:
        for name, way_in in {"kelp": "nodes", "drift": "council", "bybit": "bucket"}.items():
            self.assertEqual(self.data("run", name)["findings"]["chokepoints"], [way_in])

    def test_the_fix_reaches_a_demanded_count(self) -> None:
        self.write("keys.yaml", {"scenario": "keys", "components": {
            "signers": {"quorum": 2, "members": [f"s{key}" for key in range(60)]},
            "vault": {"funds": {"amount": "10MUSD", "released_by": "signers", "min_compromises": 30}}}})
        self.assertIn("Require 30 of 60 members of signers.", self.chokepoint("search", "keys.yaml", "--fix", "safer").stdout)

    def test_the_remedy_is_one_more_multisig(self) -> None:
        draw = random.Random(1)
        parts: dict[str, Any] = {}
        for number in range(20):
            own = range(5 * number, 5 * number + 5)
            guest = draw.choice([key for key in range(100) if key not in own])
            parts[f"m{number}"] = {"quorum": 3, "members": [f"k{key}" for key in [*own, guest]]}
        parts |= {"owner": {"quorum": 2, "members": list(parts)}, "vault": {"funds": {"controlled_by": "owner"}}}
        self.write("keys.yaml", {"scenario": "keys", "components": parts})
        self.assertIn(" Require 3 of 20 members of owner.\n", self.chokepoint("search", "keys.yaml").stdout)


if __name__ == "__main__":
    unittest.main()
