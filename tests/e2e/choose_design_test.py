"""The headline of a table names the design that suffers less, in whichever order the designs come."""

import unittest

from day_workspace import VENDOR, DayWorkspace, database, service
from further import only_further

ZONE = {"down": "any zone", "for": "2h"}
HANG = {"cut_off": "any vendor", "for": "1h"}


def bridge(quorum=2, **funds):
    return {"scenario": "bridge", "components": {
        "verifiers": {"members": list("xyz"), "quorum": quorum},
        "escrow": {"type": "bridge", "funds": {"amount": "9MUSD", "released_by": "verifiers"} | funds}}}


def difference(one, is_gain):
    """The smaller harm comes first."""
    harms = [one["harm_text"], one["first_harm_text"]]
    return " instead of ".join(harms if is_gain else harms[::-1]) + f" at {one.get('largest_at')} ({one.get('cause')})"


class Choice(DayWorkspace):
    def assert_headline(self, pattern, old, new):
        self.assertRegex(self.table(old=old, new=new)["headline"], pattern)
        self.assertRegex(self.table(new=new, old=old)["headline"], pattern)

    def assert_better(self, old, new, more="."):
        """`more` is looked for in the headline and in the differences of the days."""
        for table in self.table(old=old, new=new), self.table(new=new, old=old):
            self.assertRegex(table["headline"], "^(Choose|Keep) new")
            second = table["designs"][1]
            differences = [difference(one, one in second["gains"]) for one in second["gains"] + second["losses"]]
            self.assertRegex(" ".join([table["headline"], *differences]), more)

    def test_a_choice_says_where_it_rests_on_assumed_values(self):
        self.day(ZONE)
        self.assert_better(service(db=database()), service(db=database(standby="b")), "2 h 1 min")
        self.assertEqual(self.statuses("new.yaml"), ["unknown"])
        self.assert_better(service(db=database("40min")), service(db=database("between 2min and 20min")))
        self.assert_headline("^(Choose|Keep) new.* That rests on assumed values", service(db=database("18min")),
                             service(db=database("between 2min and 20min")))

    def test_a_multisig_behind_a_timelock_keeps_its_quorum(self):
        def treasury(quorum, owner):
            return {"scenario": "treasury", "components": {
                "safe": {"members": list("vwxyz"), "quorum": quorum},
                "lock": {"members": ["safe"], "quorum": 1, "timelock": "1h"},
                "vault": {"funds": {"amount": "9MUSD", "controlled_by": owner}}}}
        self.day({"lying": "any 2 signers"}, {"robbed": "all vaults"})
        self.assert_better(treasury(2, "safe"), treasury(3, "lock"))
        self.assertRegex(self.table(old=treasury(3, "safe"), new=treasury(4, "lock"))["headline"],
                         "^No tested failure separates .* A theft needs .*4 (compromises )?in new")

    def test_a_further_database_adds_its_failovers(self):
        self.day(ZONE)
        lenient = {"capabilities": {"buy": {"needs": "web", "slo": {"target": "99%", "rto": "10min"}}}}
        first, second = database("1min"), database("1min") | {"in": "b"}
        second["standby"] = second["standby"] | {"in": "a"}
        self.assert_better(service(lenient, db=first, db2=second), service(lenient, db=first), "at b")

    def test_a_cell_shows_an_accepted_delay_because_it_counts_in_the_choice(self):
        self.day(HANG)
        design = service(outbox={"type": "queue", "needs": "mail"}, mail=VENDOR)
        design["components"]["web"]["needs"] = {"outbox": {"within": "4h"}}
        cell = self.table(queued=design)["days"][0]["cells"][0]
        self.assertEqual(cell["status_text"], "holds")
        self.assertRegex(cell["harm_text"], r"^work waits 1 h.* \(limit 4 h\)$")

    def test_a_collapse_without_an_end_counts_as_a_day_with_every_seed(self):
        self.day({"cut_off": "db", "frozen": True, "for": "20s"})
        design = service({"users": {"people": {"rate": "30/s", "uses": "buy"}}},
                         db=database(capacity="50/s", backlog=1000))
        design["components"]["web"]["needs"] = {"db": {"timeout": "500ms", "retries": 5}}
        cell = self.table(retrying=design, plain=service(db=database()))["days"][0]["cells"][0]
        self.assertGreater(cell["judgement"]["seeds"], 1)
        self.assertEqual([one["value"] for one in cell["harms"][0]["ranges"]], [86400])

    def test_a_difference_is_not_blamed_on_the_outage_of_another_capability(self):
        def design(takes):
            return {"scenario": "shop", "places": ["a", "b"], "components": {"db": database("10min"), "index": database(takes)},
                    "capabilities": {"buy": "db", "find": "index"},
                    "users": {"people": {"rate": "5/s", "uses": ["buy", "find"]}}}
        self.day({"down": "a", "for": "2h"})
        self.write("old.yaml", design("9min"))
        self.write("new.yaml", design("2min"))
        text = " ".join(self.chokepoint("compare", "old.yaml", "new.yaml", "--against", "days.yaml", "--details").stdout.split())
        self.assertRegex(text, r"of downtime for find 9 min [\w ]+ a → index")

    def test_an_unknown_day_gets_the_names_of_a_long_list(self):
        done = self.chokepoint("run", "first", "--against", "design-review", "--day", "load-triples")
        self.assertIn("surge", done.stderr)

    def test_a_tie_names_what_differs(self):
        self.day(ZONE)
        self.assert_headline(r"^No tested failure separates .* differ in db\.backup\.", service(db=database()),
                             service(db=database(backup="1h")))

    def test_saying_less_moving_a_weakness_or_asking_less_is_no_gain(self):
        lenient = {"capabilities": {"buy": {"needs": "web", "slo": {"target": "99%", "rto": "3h"}}}}
        self.day(ZONE)
        for new in (service(db=database(**{"in": "b"})), service(lenient, db=database()), service(db={"type": "database"}),
                    service({"capabilities": {"pay": "web"}, "users": {}}, db=database())):
            self.assert_headline("^No tested failure separates", service(db=database()), new)
        self.day({"failing": "any database", "for": "1h"})
        for new in service(db={"in": "a"}), service(store={"in": "a"}):
            self.assert_headline("^No tested failure separates", service(db=database()), new)
        self.day({"down": "any dns", "for": "1h"})
        self.assert_headline("^No tested failure separates", service(names={"type": "dns"}), service())

    def test_omitting_a_p95_or_the_software_is_no_gain(self):
        self.day({"slow": "db", "by": "500ms", "for": "20min"})
        strict = {"capabilities": {"buy": {"needs": "web", "slo": {"target": "99%", "p95": "100ms"}}}}
        self.assert_headline("^No tested failure separates", service(strict, db=database()), service(db=database()))
        self.day({"down": "any software", "for": "1h"})
        cache = {"type": "cache", "software": "redis"}
        self.assert_headline("^No tested failure separates",
                             service(api={"software": "nginx"}, memo=cache), service(api={}, memo=cache))

    def test_a_further_multisig_hides_no_weak_verifiers(self):
        old, new = bridge(), bridge(controlled_by="keys")
        new["components"]["keys"] = {"type": "multisig", "members": list("abcde")}
        self.assertRegex(self.table(against="design-review", old=old, new=new)["headline"], "^No tested failure separates")
        self.assertEqual(self.statuses("new.yaml", "--day=verifiers-hacked", against="design-review"), ["FAILS"])

    def test_a_bounty_counts_also_if_the_first_seed_loses(self):
        self.day({"robbed": "any vault", "how": {"found_in": "30d"}, "for": "31d"})
        for seed in range(1, 5):  # white hats are first in 1 - 1/e of the runs
            table = self.table(f"--seed={seed}", old=bridge(), new=bridge(bounty={"share": "10%", "found_in": "30d"}))
            self.assertRegex(table["headline"], "^Choose new")
            self.assertRegex(difference(table["designs"][1]["gains"][0], True), "on average instead of 9 million")

    def test_funds_lead_a_trade_off_with_downtime_that_has_no_value(self):
        old, new = service(db=database("20s")), service(db=database("30min"))
        old["components"] |= bridge()["components"]
        new["components"] |= bridge(quorum=3)["components"]
        table = self.table("--day=zone-lost", "--day=signers-deceived", against="design-review", old=old, new=new)
        # 9 million once in 50 years, and half an hour once in 5.
        self.assertRegex(table["headline"], "^A trade-off: new saves 180,000 USD of lost funds a year, but adds [56] min")
        self.assertEqual(table["ranking"], [1, 0])

    def test_a_lost_key_freezes_the_funds_of_three_of_three(self):
        def treasury(quorum):
            return {"scenario": "keys", "components": {"keys": {"type": "multisig", "members": list("abc"), "quorum": quorum},
                                                       "vault": {"funds": {"amount": "20MUSD", "released_by": "keys"}}}}
        table = self.table(against="design-review", two=treasury(2), three=treasury(3))
        flaw, deceived, lost = 20e6 / 50, 20e6 / 50, 3 * 20e6 / 20
        self.assertEqual([one["account"][0]["amount"] for one in table["designs"]], [flaw + deceived, flaw + lost])
        self.assertRegex(table["headline"], "^Keep two")
        turn = next(one for one in table["risk_register"]["tipping_points"] if "key is lost" in one["title"])
        self.assertEqual((round(20 / turn["factor"]), turn["then"]), (150, "choose three"))

    def test_a_false_answer_counts_apart_from_a_refusal(self):
        self.day({"lying": "any vendor", "for": "1h"})
        direct = {"scenario": "names", "components": {"names": {"type": "dns", "external": True}, "web": {}},
                  "capabilities": {"buy": {"needs": ["names", "web"]}}, "users": {"all": {"rate": "5/s", "uses": "buy"}}}
        checked = service(feed=VENDOR)
        checked["components"]["web"]["needs"] = {"feed": {"verified": True}}
        for trusting in direct, service(feed=VENDOR):
            self.assert_better(trusting, checked, "(1 h|59 min.*) of false answers")

    def test_a_release_hits_all_of_one_software_unless_it_is_staged(self):
        self.day({"bad_version": "any service", "for": "20min"})
        for rollout, targets in ({}, ["a and b"]), ({"rollout": {"canary": "10%"}}, ["a", "b"]):
            boxes = {"scenario": "shop", "capabilities": {"buy": "either"}, "components": {
                "either": {"one_of": ["a", "b"]}, "a": {"software": "shop"} | rollout, "b": {"software": "shop"}}}
            cell = self.table(old=boxes, new=boxes)["days"][0]["cells"][0]
            self.assertEqual([harm["target"] for harm in cell["harms"]], targets)

    def test_a_slow_minority_is_a_drawback(self):
        self.day({"busy": "all users", "by": "2x", "for": "1min"})
        split = service(near={}, far={"takes": "300ms"}, either={"one_of": {"near": "80%", "far": "20%"}})
        split["components"]["web"]["needs"] = "either"
        self.assertRegex(self.table(old=service(near={}), new=split)["headline"],
                         r"^Keep old: new has a usual p95 of 3\d\d ms")

    def test_the_rows_that_differ_come_first_with_their_target(self):
        self.write("days.yaml", {"bad_days": "ours", "days": [
            {"name": "hang", "every": "1y", "phases": [HANG]}, {"name": "zone", "every": "4y", "phases": [ZONE]}]})
        self.table(old=service(db=database(), pay=VENDOR), new=service(db=database("1min"), pay=VENDOR))
        screen = self.chokepoint("compare", "old.yaml", "new.yaml", "--against", "days.yaml", "--table").stdout
        self.assertRegex(screen, r"zone: a +FAILS: down 2 h 1 min +FAILS: down 1 min .*\n +hang: pay +FAILS: down 1 h ")

    def test_a_design_that_fails_at_rest_gains_nothing(self):
        self.day(HANG)
        small = {"components": {"web": {"capacity": "2.5/s", "replicas": 1, "in": "a", "timeout": "1s"}}}
        self.scenario(**service(pay=VENDOR) | {"horizon": "1h", "variants": {"small": small},
                                               "faults": {"lost": {"at": "10min", "for": "20min", "down": "pay"}}})
        self.assertIn("Keep base", self.chokepoint("compare", "shop.yaml").stdout)
        self.assertEqual(self.table("shop.yaml")["designs"][1]["standing"], "STANDING_WORSE")

    def test_a_third_design_without_a_capability_hides_no_difference(self):
        self.day(ZONE)
        both = {"capabilities": {"buy": "web", "read": "blog"}}
        designs = {name: service(both, db=database(takes)) for name, takes in (("slow", "1h"), ("fast", "1min"))}
        for design in designs.values():
            design["components"]["blog"] = {}
        lite = {"scenario": "lite", "components": {"blog": {}}, "capabilities": {"read": "blog"},
                "users": {"people": {"rate": "5/s", "uses": "read"}}}
        self.assertEqual(self.table(**designs, lite=lite)["ranking"][0], 1)

    def test_the_recurring_faults_of_a_variant_count_only_for_itself(self):
        lost = {"every": "1y", "for": "20min", "down": "pay"}
        self.scenario(**service(pay=VENDOR) | {"faults": {"lost": lost}, "variants": {
            "flaky": {"faults": {"lost": {"every": "0.1y"}}}, "storm": {"faults": {"more": lost | {"every": "1d"}}}}})
        self.assertRegex(self.chokepoint("compare", "shop.yaml").stdout, r"total +20 min +\+3 h +\+\d+ d")

    def test_a_small_gain_within_the_objectives_decides(self):
        self.write("days.yaml", {"bad_days": "ours", "days": [
            {"name": "hang", "phases": [HANG]}, {"name": "zone", "rto": "10min", "rpo": "1min", "phases": [ZONE]}]})
        self.assert_headline("^(Choose|Keep) new", service(db=database("2min"), pay=VENDOR),
                             service(db=database("1min"), pay=VENDOR))

    def test_a_difference_is_told_at_its_own_target(self):
        self.day({"down": "any database", "for": "10min"})
        other = database(startup="1h")
        self.assert_better(service(db=database(startup="5h"), other=other), service(db=database(startup="10min"), other=other),
                           "(20 min .* of 5 h 10 min|5 h 10 min .* of 20 min)")

    def test_a_day_that_is_a_trade_off_is_a_gain_and_a_loss(self):
        self.day({"lying": "any vendor", "for": "1h"})
        first = service(x=VENDOR, y=VENDOR, chain={"one_of": ["x", "y"]})
        both = self.table(old=first, new=service(x=VENDOR, y=VENDOR, chain={"members": ["x", "y"], "quorum": 2}))["designs"][1]
        self.assertEqual((both["standing"], len(both["gains"]), len(both["losses"])), ("STANDING_TRADE_OFF", 1, 1))

    def test_removing_a_risky_part_is_a_gain(self):
        self.day(HANG)
        self.assert_better(service(pay=VENDOR), service())
        self.assert_better(service(pay=VENDOR, tax=VENDOR), service(pay=VENDOR), "at tax")

    def test_a_remedy_for_one_of_two_vendors_is_a_gain(self):
        self.day(HANG)
        old = service(pay=VENDOR, tax=VENDOR)
        self.assert_better(old, service(pay=VENDOR, tax=VENDOR, spare=VENDOR, both={"one_of": ["tax", "spare"]}), "at tax")
        self.assert_better(old, service(pay=VENDOR, one=VENDOR, two=VENDOR, tax={"one_of": ["one", "two"]}), "at tax")

    def test_a_day_has_default_objectives_and_stated_ones_win(self):
        lagging = database(standby={"in": "b", "takes": "2min", "behind": "5s"})
        for objectives, status in (({"rto": "5min", "rpo": "1min"}, "holds"), ({"rto": "5min", "rpo": "1s"}, "FAILS"),
                                   ({"rto": "90s", "rpo": "1min"}, "FAILS")):
            self.day(ZONE, **objectives)
            self.assertEqual(self.statuses(plain=service(db=lagging)), [status])
            self.assertEqual(self.chokepoint("compare", "plain.yaml", "--against", "days.yaml").returncode, 0)
        for own in ({"capabilities": {"buy": {"needs": "web", "slo": {"target": "99%", "rto": "5min"}}}},
                    {"default_objectives": {"rto": "5min"}}):
            self.assertEqual(self.statuses(own=service(own, db=lagging)), ["holds"])

    def test_many_designs_get_one_row_each_with_the_best_first(self):
        self.day(ZONE)
        designs = {f"in-{minutes}": service(db=database(f"{minutes}min")) for minutes in (60, 4, 30, 2, 12)}
        self.assertEqual(self.table(**designs)["ranking"], [3, 1, 4, 2, 0])
        screen = self.chokepoint("compare", *(f"{name}.yaml" for name in designs), "--against", "days.yaml").stdout
        headline, rows, *_ = screen.split("\n\n")
        self.assertLessEqual(len(headline.splitlines()), 3)
        self.assertEqual([row.split()[0] for row in rows.splitlines()[1:]], ["in-2", "in-4", "in-12", "in-30", "in-60"])

    @only_further
    def test_the_exchange_ranks_its_seven_remedies_and_has_one_design_with_all(self):
        designs = self.table("exchange", "--day=contract-flaw", against="design-review")["designs"]
        self.assertEqual([one["name"] for one in designs], ["base", "multi-cloud", "base+hall", "base+distributed",
                                                            "strict-multisig", "verified-bridge", "bug-bounty", "own-wallets"])
        self.assertEqual(designs[2]["title"], "on-premises")
        together = "base+clouds+hall+distributed+multisig+verifiers+bounty+wallets"
        table = self.table("exchange", "--day=signers-deceived", "--variant=all-of-them", f"--variant={together}",
                           against="design-review")
        self.assertIn("They have the same components", table["headline"])
        self.assertEqual(*(one["price"] for one in table["designs"]))

    @only_further
    def test_each_remedy_of_the_exchange_has_a_gain_and_a_drawback(self):
        for variant, day in {"multi-cloud": "region-lost", "core-on-premises": "zone-lost", "bug-bounty": "contract-flaw",
                             "strict-multisig": "signers-deceived", "verified-bridge": "source-lies",
                             "distributed-front-end": "cdn-fails", "own-wallets": "signers-deceived"}.items():
            remedy = self.table("exchange", "--variant=base", f"--variant={variant}", f"--day={day}",
                                against="design-review")["designs"][1]
            self.assertEqual([gain["basis"] for gain in remedy["gains"]], ["BASIS_CERTAIN"], variant)
            self.assertTrue(remedy["drawbacks"] or remedy["price_text"], variant)


if __name__ == "__main__":
    unittest.main()
