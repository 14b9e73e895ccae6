#!/usr/bin/python3
"""Prices appear wherever designs or remedies are compared. Without faults, `compare` compares reviews."""

import json
import unittest

from workspace import Workspace

WEB = {"in": ["a", "b"], "needs": "db"}
DB = {"type": "database", "in": "a"}
STANDBY = {"standby": {"in": "b", "takes": "30s"}}
PRICES = r"price a year base .* 16,000 EUR .*standby .* 28,000 EUR"
LOST_ZONE = {"lost": {"at": "5min", "for": "10min", "down": "a"}}
BOTH = ("--variant", "base", "--variant", "standby")


def priced(component, price):
    return component | ({"price": price} if price else {})


class Designs(Workspace):
    def design(self, web="4000EUR", db="12000EUR", with_standby="24000EUR", faults=None, **web_fields):
        self.scenario(components={"web": priced(WEB | web_fields, web), "db": priced(DB, db)}, faults=faults or {},
                      capabilities={"buy": {"needs": "web", "slo": {"target": "99%", "rto": "5min"}}},
                      variants={"standby": {"components": {"db": priced(STANDBY, with_standby)}}})

    def text(self, command, *words, code=0):
        done = self.chokepoint(command, "shop.yaml", *words)
        self.assertEqual(done.returncode, code, done.stderr)
        return " ".join(done.stdout.split())


class Prices(Designs):
    def test_the_decision_has_the_yearly_price_of_its_fix(self):
        self.design()
        self.assertIn("with automatic failover. It adds 1 replica, for about 12,000 EUR a year.",
                      self.text("search"))
        review = json.loads(self.text("search", "--json"))[-1]
        self.assertEqual((review["price"], review["findings"][0]["fix"]["added_price"]), (16000, 12000))

    def test_a_fix_has_its_yearly_price(self):
        self.design()
        self.assertIn("It adds 1 replica, for about 12,000 EUR a year.",
                      self.text("search", "--fix", "safer", "--dry-run"))

    def test_an_incomplete_price_says_so(self):
        self.design(web=None, **{"in": "a", "replicas": 1})
        self.assertIn("No price is given for web.", self.text("search", "--all"))

    def test_designs_side_by_side_have_their_prices(self):
        self.design()
        self.assertRegex(self.text("search", *BOTH), PRICES)
        self.assertRegex(self.text("compare"), PRICES)
        self.design(faults=LOST_ZONE)
        self.assertRegex(self.text("compare", code=1), PRICES)

    def test_a_design_without_a_price_is_not_free(self):
        self.design(web=None, db=None)
        self.assertRegex(self.text("compare"), "price a year base .* not set standby .* 24,000 EUR")

    def test_a_year_leads_with_the_design_that_gains_most(self):
        self.scenario(components={"web": {"type": "external", "price": "1000EUR"}},
                      capabilities={"buy": {"needs": "web", "value": "1EUR"}}, users={"all": {"rate": "10/s", "uses": "buy"}},
                      faults={"lost": {"every": "30d", "for": "1h", "down": "web"}},
                      variants={name: {"components": {"web": {"price": price}}, "faults": {"lost": {"for": lasts}}}
                                for name, price, lasts in (("gold", "901000EUR", "1min"), ("silver", "2000EUR", "30min"))})
        text = self.text("year")
        self.assertRegex(text, r"Choose silver: it gains 2\d0,000 EUR a year net")
        self.assertRegex(text, r"base silver gold .* extra price – \+1.0 k \+900 k net gain – \+2\d0 k −4\d0 k")
        base, _, silver = json.loads(self.text("year", "--json"))["designs"]
        saved = base["capabilities"][0]["value_lost"] - silver["capabilities"][0]["value_lost"]
        self.assertAlmostEqual(silver["net_gain"], saved - 1000)
        self.assertNotIn("net_gain", base)

    def test_no_price_is_made_up(self):
        self.design(web=None, db=None, with_standby=None)
        for words in (["search"], ["search", *BOTH], ["compare"]):
            self.assertNotRegex(self.text(*words), "rice a year|EUR|USD")


class CompareWithoutFaults(Designs):
    def test_it_shows_the_table_of_the_reviews_and_succeeds(self):
        self.design()
        compared = self.text("compare")
        self.assertRegex(compared, r"a zone is lost FAILS: down 31 min \(limit 5 min\) "
                                   r"holds: down .*; assumes that the standby of db")
        self.assertIn("these reviews leave the exit code alone", compared)
        table = self.text("search", *BOTH, "--max-failures", "1").partition("price a year")[0]
        self.assertEqual(compared.partition("price a year")[0], table)

    def test_changes_reach_the_reviews(self):
        self.design()
        self.assertRegex(self.text("compare", "--set", "components.web.in=a"),
                         r"a zone is lost FAILS: down 31 min \(limit 5 min\) FAILS")

    def test_json_is_the_table(self):
        self.design()
        (day,) = json.loads(self.text("compare", "--json"))["days"]
        self.assertEqual([cell["status"] for cell in day["cells"]], ["STATUS_UNKNOWN"] * 2)

    def test_a_fault_is_played_instead(self):
        self.design(faults=LOST_ZONE)
        self.assertNotIn("these reviews leave the exit code alone", self.text("compare", code=1))


if __name__ == "__main__":
    unittest.main()
