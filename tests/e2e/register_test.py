#!/usr/bin/python3
"""What users can state about risks and prices reaches the register, and its screens fit a terminal."""

import json
import math
import re
import unittest

from workspace import Workspace

HANGS = {"name": "vendor-hangs", "every": "1y", "guessed": True, "phases": [{"down": "any vendor", "for": "2h"}]}
EACH_OUTAGE = 10 * 2 * 7200


class Register(Workspace):
    def design(self, days=(HANGS,), variants=None, **components):
        self.scenario(components={"web": {"in": ["a", "b"], "replicas": 2, "needs": "pay"}, "pay": {"type": "external"}}
                      | components, capabilities={"buy": {"needs": "web", "value": "2USD", "slo": {"target": "99.99%"}}},
                      users={"people": {"rate": "10/s", "uses": "buy"}}, faults={}, variants=variants or {})
        self.write("days.yaml", {"bad_days": "ours", "days": list(days)})

    def call(self, command, *words):
        return self.chokepoint(command, "shop.yaml", "--against", "days.yaml", *words)

    def rows(self):
        return json.loads(self.call("year", "--json").stdout)["risk_register"]["sections"][0]["risks"]

    def test_one_design_gets_its_targets_risks_and_causes(self):
        self.design()
        done = self.call("year")
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout, r"^buy misses its target\. Failures cost 140,000 USD a year\.")
        self.assertRegex(done.stdout, r"buy +99\.97\d* % +99\.99 % +FAILS +228 %")
        self.assertRegex(done.stdout, r"1 +vendor-hangs: pay +one provider +~1 y +2 h +1 min +FAILS +140 k")

    def test_a_lost_zone_is_blamed_on_the_only_copy_and_not_on_the_waits_for_it(self):
        self.design([{"name": "zone", "every": "5y", "phases": [{"down": "a", "for": "1h"}]}],
                    web={"in": "b", "replicas": 2, "threads": 2, "timeout": "2s", "needs": {"engine": {"only_for": "buy"}}},
                    engine={"in": "a", "replicas": 1})
        done = self.chokepoint("year", "shop.yaml", "--against", "days.yaml", "--set", "capabilities.look={needs: web}",
                               "--set", "users.people.uses={buy: 90%, look: 10%}")
        self.assertRegex(done.stdout, r"1 +zone.* engine in 1 zone")

    def test_an_unknown_zone_costs_as_much_as_a_named_one(self):
        zones = ["a", "b"]
        for pay in {"type": "external"}, {"in": "a"}, {"in": zones, "one_place": True}:
            self.design([{"name": "zone", "every": "1y", "phases": [{"down": "any zone", "for": "2h"}]}], pay=pay,
                        web={"in": zones, "one_place": True, "needs": "pay"})
            # One zone's loss is an outage if either component is there.
            outages = 1.5 if "in" in pay else 1
            self.assertAlmostEqual(sum(row["cells"][0].get("amount", 0) for row in self.rows()) / EACH_OUTAGE, outages, delta=.05)

    def test_twins_in_unknown_zones_are_no_worse_than_single_copies(self):
        anywhere = {"in": ["a", "b"], "one_place": True}
        single = {"web": {"in": ["a", "b"], "needs": list("xyz")}}
        twins = {}
        for name in "xyz":
            single |= {name: {"one_of": [f"{name}1"]}, f"{name}1": anywhere}
            twins |= {name: {"one_of": [f"{name}1", f"{name}2"]}, f"{name}2": anywhere}
        self.design([{"name": "zone", "every": "1y", "phases": [{"down": "any zone", "for": "2h"}]}],
                    variants={"twins": {"components": twins}}, **single)
        self.assertNotIn("Keep base", self.call("compare").stdout)

    def review(self, days, web, change):
        self.design(variants={"change": {"components": {"web": change}}}, web=web)
        return " ".join(self.chokepoint("compare", "shop.yaml", "--against", "design-review",
                                        *(f"--day={day}" for day in days)).stdout.split())

    def test_a_cadence_does_not_avoid_bad_releases(self):
        self.assertRegex(self.review(["bad-release"], {"replicas": 2}, {"rollout": {"every": "2d"}}), "^No tested failure")

    def test_deploys_and_nodes_count_where_a_design_describes_them(self):
        web = {"replicas": 2, "startup": "45s", "rollout": {"every": "2d"}}
        said = self.review(["deploy"], web, {"rollout": {"max_unavailable": "100%", "max_surge": 0}})
        lost = float(re.match(r"Keep base: change adds ([\d,]+) USD", said)[1].replace(",", ""))
        self.assertAlmostEqual(lost / (365 / 2 * 45 * 10 * 2), 1, delta=.15)
        web = {"replicas": 2, "scheduling": {"apart": False, "moves_after": "5min"}}
        self.assertRegex(self.review(["node-lost"], web, {"scheduling": {"apart": True}}), "^Choose change")

    def test_a_drain_names_the_missing_budget(self):
        web = {"replicas": 2, "startup": "3min", "scheduling": {"apart": True, "readiness": True}}
        self.assertRegex(self.review(["nodes-drained"], web, {"scheduling": {"disruption_budget": 1}}), "^Choose change")
        self.design([{"name": "drain", "every": "1y", "phases": [{"node_drain": "any workload"}]},
                     {"name": "deploy", "every": "1y", "phases": [{"new_version": "any deployment"}]}],
                    web=web | {"scheduling": {"apart": True, "readiness": False}})
        self.assertEqual({row["cause"] for row in self.rows()}, {"no disruption budget", "no readiness check"})

    def test_a_deploy_and_a_lost_node_name_what_stops_all_replicas(self):
        self.design([{"name": "node", "every": "1y", "phases": [{"node_down": "any workload", "for": "1h"}]},
                     {"name": "deploy", "every": "1y", "phases": [{"new_version": "any deployment"}]}],
                    web={"replicas": 2, "startup": "3min", "scheduling": {"apart": False, "moves_after": "5min"},
                         "rollout": {"max_unavailable": "100%", "max_surge": 0}})
        self.assertEqual({row["cause"] for row in self.rows()}, {"replicas share a node", "too many replaced at once"})

    def test_a_vendor_in_a_place_is_still_one_provider(self):
        self.design(pay={"type": "external", "in": ["a", "b"]})
        self.assertEqual(self.rows()[0]["cause"], "one provider")

    def test_a_missing_capacity_does_not_favour_the_design_that_already_fails(self):
        self.design([{"name": "surge", "every": "0.25y", "phases": [{"busy": "all users", "by": "3x", "for": "30min"}]}],
                    variants={"small": {"components": {"web": {"crashes_above": 4}}}},
                    web={"replicas": 2, "takes": "200ms", "startup": "60s", "crashes_above": 200})
        said = self.call("compare").stdout
        self.assertRegex(said, "Keep base")
        self.assertNotIn("choose small", said)

    def test_deleted_messages_are_no_gain(self):
        self.design([{"name": "stuck", "every": "1y", "phases": [{"down": "worker", "for": "3h"}]}],
                    variants={"short": {"components": {"pay": {"queue": {"retention": "10min"}}}}},
                    pay={"type": "queue", "queue": {"max_deliveries": "never"}, "needs": "worker"}, worker={})
        self.assertRegex(self.call("compare").stdout, "^Keep base")

    def test_duplicates_without_a_fault_count_all_year(self):
        self.design(variants={"keyed": {"components": {"web": {"retries": {"idempotency_key": True}}}}},
                    web={"timeout": "3s", "retries": {"attempts": 2}, "needs": "pay"},
                    pay={"type": "external", "idempotent": False, "takes": {"median": "800ms", "p95": "2s"}})
        said = self.call("compare").stdout
        self.assertRegex(said, r"duplicate execution +about [\d.]+ ?(million|,\d{3})")
        self.assertRegex(said, r"vendor-hangs: pay .* one provider")

    def test_a_run_with_duplicates_says_how_to_avoid_them(self):
        self.scenario(components={"web": {"timeout": "1s", "retries": {"attempts": 2}, "needs": "pay"},
                                  "pay": {"idempotent": False}},
                      capabilities={"buy": "web"}, users={"people": {"rate": "10/s", "uses": "buy"}},
                      faults={"late": {"at": "1min", "for": "20s", "slow": "pay", "by": "3s"}})
        self.assertRegex(self.chokepoint("run", "shop.yaml").stdout, r"duplicates +[\d,]+ calls\s+to avoid: idempotent: true")
        for remedy in ("pay.idempotent", "web.retries.idempotency_key"):
            self.assertIn(": holds", self.chokepoint("run", "shop.yaml", "--set", f"components.{remedy}=true").stdout)

    def test_the_last_line_names_a_target_only_if_that_is_missed(self):
        self.design()
        for every, missed in ("1y", "an availability target"), ("9y", "an objective of the file"):
            done = self.chokepoint("year", "shop.yaml", "--set", "capabilities.buy.slo.rto=5min",
                                   "--set", f"faults.hang={{every: {every}, for: 2h, down: pay}}")
            self.assertIn(f"Exit code 1: base misses {missed}.", done.stdout)

    def test_a_quorum_of_one_lacks_a_spare(self):
        self.design(pay={"type": "rpc", "members": ["only"], "quorum": 1})
        self.assertIn("no spare in pay", self.call("year").stdout)

    def test_a_store_in_an_unknown_zone_gets_a_standby(self):
        self.design([{"name": "zone", "every": "1y", "phases": [{"down": "any zone", "for": "2h"}]}],
                    pay={"type": "database", "in": ["a", "b"], "one_place": True})
        self.assertRegex(self.call("search").stdout, r"Give pay a standby.*\n.*saves 1[45]0,000 USD")

    def test_the_headline_says_what_a_design_does_without(self):
        self.design(variants={"skip": {"components": {"web": {"needs": {"pay": {"optional": True}}}}}})
        self.assertRegex(self.call("compare").stdout, r"^Choose skip: (?s:.*)It\sskips\spay\swhen")

    def test_a_rate_limit_is_the_cause_of_what_it_refuses(self):
        self.design(pay={"type": "external", "rate_limit": {"rate": "9/s"}})
        self.assertRegex(self.call("year").stdout, r"nothing fails +rate limit of pay")

    def test_a_day_newly_fails_if_one_of_its_targets_does(self):
        self.design(variants={"strict": {"components": {"web": {"needs": {"mail": {"optional": False}}}}}},
                    web={"needs": {"pay": {}, "mail": {"optional": True}}}, mail={"type": "external"})
        self.assertRegex(self.call("compare").stdout, r"newly FAILS +strict: vendor-hangs")

    def test_two_rows_of_one_component_name_their_replicas(self):
        self.design([{"name": "errors", "every": "1y", "phases": [{"failing": "any machine", "gray": True, "for": "1h"}]}],
                    pay={"in": ["a", "b"], "replicas": 3, "quorum": "majority"})
        labels = [row["target"] for row in self.rows()]
        self.assertEqual(len(set(labels)), len(labels), labels)
        self.assertTrue(any(label.startswith("pay/") for label in labels), labels)

    def test_a_surge_is_blamed_on_the_part_that_lacks_capacity(self):
        self.design([{"name": "surge", "every": "1y", "phases": [{"busy": "all users", "by": "3x", "for": "30min"}]}],
                    web={"threads": 4, "timeout": "5s", "needs": {"pay": {"only_for": "buy"}}}, pay={"capacity": "8/s"})
        done = self.chokepoint("year", "shop.yaml", "--against", "days.yaml", "--set", "capabilities.look={needs: web}",
                               "--set", "capabilities.refund={needs: pay}",
                               "--set", "users.people.uses={buy: 20%, look: 10%, refund: 70%}")
        self.assertRegex(done.stdout, r"1 +surge +pay lacks capacity")

    def test_a_managed_database_needs_no_type(self):
        rds = {"service": "aws/rds", "in": "a", "standby": "b", "price": {"per_replica": "1000USD"}}
        self.design(variants={"typed": {"components": {"pay": {"type": "database"}}}}, pay=rds)
        designs = [json.loads(self.chokepoint("run", "shop.yaml", "--variant", name, "--json").stdout)["design"]["components"]
                   for name in ("base", "typed")]
        self.assertEqual(designs[0], designs[1])

    def test_a_stated_frequency_is_no_guess(self):
        self.design(pay={"type": "external", "risks": {"vendor-hangs": "10y"}})
        (row,) = self.rows()
        self.assertEqual(row["every"], "10 y")
        self.assertTrue(math.isclose(row["cells"][0]["amount"], EACH_OUTAGE / 10, rel_tol=.02))

    def test_an_sla_is_the_share_of_the_time_without_the_failure(self):
        self.design(pay={"type": "external", "risks": {"vendor-hangs": {"sla": "99.9%"}}})
        (journey,) = json.loads(self.call("year", "--json").stdout)["designs"][0]["capabilities"]
        self.assertAlmostEqual(journey["availability"], .999, delta=2e-5)

    def test_a_misspelt_day_is_named(self):
        self.design(pay={"type": "external", "risks": {"vendor-hang": "10y"}})
        self.assertIn("pay.risks.vendor-hang: there is no such day; did you mean 'vendor-hangs'?", self.call("year").stdout)

    def test_replicas_and_calls_have_their_price(self):
        self.design(web={"in": ["a", "b"], "replicas": 2, "needs": "pay", "price": {"per_replica": "3000USD"}},
                    pay={"type": "external", "price": {"per_call": "0.001USD"}},
                    variants={"more": {"components": {"web": {"replicas": 6}}}})
        base, more = json.loads(self.call("compare", "--json").stdout)["designs"]
        self.assertTrue(math.isclose(base["price"], 6000 + .001 * 10 * 365.25 * 86400, rel_tol=.002), base["price"])
        self.assertAlmostEqual(more["net_gain"], -12000, delta=.02 * EACH_OUTAGE)

    def test_two_currencies_are_not_netted(self):
        self.design()
        euros = json.loads((self.folder / "shop.yaml").read_text().replace("USD", "EUR"))
        self.write("euros.yaml", euros | {"scenario": "euros"})
        done = self.call("compare", "euros.yaml")
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, "EUR.*USD|USD.*EUR")
        self.scenario(capabilities={"buy": {"needs": "web", "value": "2USD"}},
                      faults={"lost": {"every": "1y", "for": "1h", "down": "db"}},
                      variants={"euros": {"capabilities": {"buy": {"value": "2EUR"}}}})
        for command in ("year", "compare"):
            self.assertIn("cannot be netted", self.chokepoint(command, "shop.yaml").stderr)

    def test_a_variant_with_more_traffic_does_not_reprice_the_base(self):
        self.design(variants={"growth": {"users": {"people": {"rate": "100/s"}}}})
        text = self.call("year", "--variant", "base", "--variant", "growth").stdout
        self.assertIn("Failures cost 140,000 USD a year.", text)
        self.assertIn("growth has other traffic or values", text)

    def test_a_fault_of_one_variant_counts_against_it(self):
        outage = {"every": "0.1y", "for": "10min"}
        self.scenario(components={"pay": {"type": "external", "price": "1000USD"}}, faults={"hangs": outage | {"down": "pay"}},
                      capabilities={"buy": {"needs": "pay", "value": "10USD"}},
                      variants={"extra": {"components": {"tax": {"type": "external"}, "pay": {"price": "500USD"}},
                                          "capabilities": {"buy": {"needs": ["pay", "tax"]}},
                                          "faults": {"tax-hangs": outage | {"down": "tax"}}}})
        for command in ("year", "compare"):
            self.assertRegex(self.chokepoint(command, "shop.yaml").stdout, "Keep base: extra costs (59|60),000 USD a year net")

    def test_one_member_cannot_make_the_failure_of_its_group_rare(self):
        day = {"name": "config", "every": "1y", "phases": [{"failing": "any application", "for": "2h"}]}
        self.design(days=[day], web={"software": "shop", "needs": "pay"}, pay={"software": "shop", "risks": {"config": "100y"}})
        self.assertEqual([row["every"] for row in self.rows()], ["1 y"])

    def test_a_perfect_sla_removes_the_risk(self):
        self.design(pay={"type": "external", "risks": {"vendor-hangs": {"sla": "100%"}}})
        self.assertNotIn("pay", self.call("year").stdout)

    def test_a_stored_year_without_a_register_gets_one(self):
        self.scenario(faults={"lost": {"every": "1y", "for": "1h", "down": "db"}}, capabilities={"buy": "web"},
                      variants={"without": {"components": {"web": {"needs": {"db": {"optional": True}}}}}})
        year = json.loads(self.chokepoint("year", "shop.yaml", "--variant", "without", "--variant", "base", "--json").stdout)
        del year["risk_register"]
        for design in year["designs"]:
            del design["risks"]
        self.write("year.json", year)
        self.assertEqual(self.chokepoint("report", "year.json").returncode, 0)
        self.assertRegex((self.folder / "report.html").read_text(), r"Keep without: base adds (59 min|1 h)")

    def test_a_sample_of_many_targets_counts_each_as_often(self):
        members = [f"vendor-{number}" for number in range(29)] + ["pay"]
        self.design(days=[{"name": "pair", "every": "1y", "phases": [{"down": "any 2 vendors", "for": "1h"}]}],
                    web={"needs": members}, **{name: {"type": "external", "takes": f"{len(name)}ms"} for name in members})
        cell = json.loads(self.call("compare", "--json").stdout)["days"][-1]["cells"][0]
        times = {name: sum(one["weight"] for one in cell["harms"] if re.search(name + r"\b", one["target"]))
                 for name in members}
        for name, share in times.items():
            self.assertAlmostEqual(share, 2 / 30, delta=.25 * 2 / 30, msg=name)

    def test_a_screen_fits_a_terminal_and_all_lists_the_rest(self):
        vendors = {f"vendor-with-a-long-name-{number}": {"type": "external"} for number in range(3)}
        days = [HANGS | {"name": f"day-{hours}", "phases": [{"down": "any vendor", "for": f"{hours}0min"}]}
                for hours in range(1, 14)]
        self.design(days=days, web={"needs": list(vendors)}, **vendors,
                    variants={"fewer": {"components": {"web": {"needs": list(vendors)[:1]}}}})
        for command in ("year", "compare"):
            lines = self.call(command).stdout.splitlines()
            self.assertLessEqual(len(lines), 35)
            self.assertLessEqual(max(map(len, lines)), 100)
            self.assertNotIn("day-1:", "\n".join(lines))
            self.assertIn("day-1:", self.call(command, "--all").stdout)


if __name__ == "__main__":
    unittest.main()
