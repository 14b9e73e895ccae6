"""Gray failures in `search`, the gate and `--fix`, and faults that name any zone or machine."""

import json
import unittest
from pathlib import Path

from workspace import Workspace

CASES = Path(__file__).resolve().parents[1] / "sim" / "gray"
ZONES = ["eu/zone-a", "eu/zone-b", "eu/zone-c"]
BUSY = "50/s"  # for tests that measure shares, or need requests to pile up
GRAY = {"slow replica", "failing replica", "slow zone", "failing zone", "slow alternative", "failing alternative"}


class Design(Workspace):
    def design(self, components, name="shop.yaml", rate="5/s", **sections):
        self.write(name, {"scenario": "shop", "places": ZONES, "components": components, "capabilities": {"buy": "web"},
                          "users": {"people": {"rate": rate, "uses": "buy"}}} | sections)

    def data(self, *words):
        done = self.chokepoint(*words, "--json")
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return json.loads(done.stdout)

    def search(self, *words):
        found = self.data("search", "shop.yaml", "--max-failures", "1", *words)
        return found[-1] if isinstance(found, list) else found


def by_id(findings):
    return {one["id"]: one for one in findings}


def lost_shares(report):
    """The share of the requests that each gray failure fails, and whether that is an estimate."""
    shares = {}
    for finding in report["findings"] + report["unconfirmed"]:
        for one in [finding] + finding["alike"]:
            failure = one["failures"][0]
            if failure["kind"] in GRAY:
                shares[failure["kind"], failure["name"]] = (one["harm"]["capabilities"][0]["lost_s"] / 1800,
                                                            one["harm"]["is_estimate"])
    return shares


def gray_answer(report):
    return next(row["answer"] for row in report["events"] if row["event"] == "gray")


class ClosedForms(Design):
    def test_exact_runs_meet_them(self):
        for name in ("replicas", "primaries"):
            record = self.data("run", str(CASES / f"{name}.yaml"), "--exact")
            self.assertGreater(len(record["verdicts"]), 8)
            self.assertEqual([one for one in record["verdicts"] if not one["met"]], [])


class Search(Design):
    def test_asks_once_about_all_replicas_that_harm_only_their_share(self):
        self.design({"web": {"in": "eu", "replicas": 3, "needs": "api"}, "api": {"in": "eu", "replicas": 6}}, rate=BUSY)
        report = self.search()
        self.assertEqual([one["id"] for one in report["findings"] if not one["is_inherent"]], [])
        self.assertEqual(list(by_id(report["unconfirmed"])), ["gray"])
        self.assertEqual(gray_answer(report), "ANSWER_UNKNOWN")
        shares = lost_shares(report)
        self.assertAlmostEqual(shares["failing replica", "web/0"][0], 1 / 3)
        self.assertAlmostEqual(shares["slow replica", "api/0"][0], 1 / 6)
        self.assertAlmostEqual(shares["failing zone", "eu/zone-a"][0], 1 - (2 / 3) ** 2, delta=.02)

    def test_estimates_agree_with_runs(self):
        self.design({"web": {"replicas": 4, "needs": {"api": {"calls": "3x"}, "mail": {"calls": "50%"}}},
                     "api": {"replicas": 10, "needs": "db"}, "mail": {"replicas": 5},
                     "db": {"replicas": 5, "writes": "10%"}}, rate=BUSY)
        estimated, simulated = lost_shares(self.search()), lost_shares(self.search("--max-runs", "1000"))
        self.assertEqual(estimated.keys(), simulated.keys())
        self.assertGreaterEqual(sum(is_estimate for _, is_estimate in estimated.values()), 7)
        for failure, (share, is_estimate) in simulated.items():
            self.assertFalse(is_estimate, failure)
            self.assertAlmostEqual(estimated[failure][0], share, delta=.02, msg=failure)

    def test_holds_with_deep_and_quick_checks(self):
        check = {"deep": True, "timeout": "200ms"}
        self.design({"web": {"in": "eu", "replicas": 3, "health_check": check, "needs": "api"},
                     "api": {"in": "eu", "replicas": 3, "health_check": check}})
        self.assertEqual(gray_answer(self.search()), "ANSWER_HOLDS")

    def test_ranks_harm_beyond_the_share_with_its_cause(self):
        cases = {
            "(calls: 8x)": ({"needs": {"api": {"calls": "8x", "parallel": True}}}, {}),
            "(balance: least_conn)": ({"needs": "api"}, {"balance": "least_conn", "takes": "200ms"}),
            "(threads: 2)": ({"needs": "api", "threads": 2, "timeout": "5s"}, {}),
            "(deep: false)": ({"needs": "api"}, {"replicas": 1, "in": ZONES[0], "standby": ZONES[1],
                                                 "health_check": {"deep": False}}),
            "(timeout: 2s)": ({"needs": "api", "timeout": "1s"}, {
                "replicas": 2, "in": ZONES[0], "standby": {"in": ZONES[1], "sync": True, "optional": True},
                "health_check": {"timeout": "2s"}}),
            "(election: 2s..4s)": ({"needs": "api", "timeout": "1s"}, {"quorum": {"election": "2s..4s"}, "replicas": 3,
                                                                       "health_check": {"timeout": "2s"}}),
        }
        for cause, (web, api) in cases.items():
            with self.subTest(cause):
                self.design({"web": web, "api": {"replicas": 10} | api}, rate=BUSY)
                report = self.search("--without=web")
                self.assertIn(cause, by_id(report["findings"])["gray:api"]["cause"])
                self.assertEqual(gray_answer(report), "ANSWER_FAILS")

    def test_asks_about_a_primary_whose_checks_are_not_stated(self):
        self.design({"web": {"needs": "db"}, "db": {"type": "database", "in": ZONES[0], "standby": ZONES[1]}})
        report = self.search("--without=web", *(f"--without={zone}" for zone in ZONES[:2]))
        self.assertNotIn("gray:db", by_id(report["findings"]))
        self.assertIn("health_check", by_id(report["unconfirmed"])["gray:db"]["question"])

    def test_tries_no_twin_of_a_single_instance(self):
        self.design({"web": {"replicas": 1, "in": ZONES[0]}})
        self.assertEqual([one for one in self.search("--max-runs", "1")["candidates"] if one["kind"] in GRAY], [])


class Alternatives(Design):
    def vendors(self, **check):
        self.design({"web": {"one_of": {"a": "50%", "b": "50%"}, "health_check": {"every": "5s"} | check},
                     "a": {"type": "external"}, "b": {"type": "external"}},
                    capabilities={"buy": {"needs": "web", "slo": {"target": "99%", "rto": "2min"}}})

    def test_finds_errors_that_pass_the_check_and_their_remedy(self):
        self.vendors(deep=False)
        finding = by_id(self.search()["findings"])["gray:web"]
        self.assertEqual(finding["title"], "a or b returns errors but passes its checks")
        self.assertEqual([(one["move"], one["changes"][0]["path"]) for one in finding["fix"]["remedies"]],
                         [("deep-check", ["components", "web", "health_check"])])

    def test_holds_with_a_deep_check_and_asks_about_an_unstated_one(self):
        self.vendors(deep=True)
        self.assertEqual(gray_answer(self.search()), "ANSWER_HOLDS")
        self.vendors()
        self.assertIn("health_check.deep", by_id(self.search()["unconfirmed"])["gray:web"]["question"])

    def test_finds_a_delay_that_passes_the_check(self):
        self.design({"web": {"replicas": 1, "needs": {"pay": {"timeout": "1s"}}},
                     "a": {"type": "external"}, "b": {"type": "external"},
                     "pay": {"one_of": ["a", "b"], "health_check": {"every": "5s", "timeout": "3s", "deep": True}}})
        finding = by_id(self.search("--without=web")["findings"])["gray:pay"]
        self.assertEqual(finding["title"], "a is slow but passes its checks")
        self.assertEqual([one["move"] for one in finding["fix"]["remedies"]], ["check-timeout"])

    def test_tries_the_primary_of_a_vendor(self):
        self.design({"web": {"type": "external", "standby": ZONES[1], "health_check": {"deep": False}}})
        self.assertIn("the primary of web returns errors", by_id(self.search()["findings"])["gray:web"]["title"])

    def test_finds_an_optional_need_that_slows_a_deep_check(self):
        self.design({"web": {"health_check": {"deep": True, "timeout": "200ms"},
                             "needs": {"tips": {"optional": True, "timeout": "1s"}}},
                     "tips": {"health_check": {"every": "2s", "timeout": "2s"}}})
        outcomes = self.search("--without=web")["outcomes"]
        outcome = next(one for one in outcomes if one["failures"] == [{"kind": "slow", "name": "tips"}])
        self.assertEqual(outcome["answer"], "ANSWER_FAILS")


def retried(replicas, attempts=1):
    return {"web": {"in": ZONES[:2], "replicas": 2, "needs": {"api": {"retries": attempts, "timeout": "3s"}}},
            "api": {"in": ZONES[:2], "replicas": replicas}}


class Gate(Design):
    def gate(self, components, baseline="old.yaml"):
        self.design(components)
        return self.chokepoint("search", "shop.yaml", "--max-failures", "1", "--baseline", baseline).returncode

    def test_passes_one_more_replica_and_fails_fewer_retries(self):
        self.design(retried(2, 3), "old.yaml")
        self.assertEqual(self.gate(retried(3, 3)), 0)
        self.assertEqual(self.gate(retried(2, 1)), 1)

    def test_passes_what_a_stored_result_has_not_tried(self):
        self.design(retried(2))
        old = self.search()
        self.assertIn("gray", by_id(old["findings"]))
        old["candidates"] = [one for one in old["candidates"] if one["kind"] not in GRAY]
        old["findings"] = [one for one in old["findings"] if one["id"] != "gray"]
        self.write("old.json", old)
        self.assertEqual(self.gate(retried(2), "old.json"), 0)


class Fix(Design):
    def moves(self, components):
        self.design(components)
        report = self.search("--fix", "safer")
        self.assertNotIn("gray:api", by_id(report["findings"]))
        return {one["move"] for one in report["fix"]["remedies"]}

    def test_cures_each_symptom_with_its_move(self):
        fan_out = {"needs": {"api": {"calls": "8x", "parallel": True}}, "timeout": "30s"}
        self.assertEqual(self.moves({"web": fan_out, "api": {"replicas": 40, "needs": "db"}, "db": {"replicas": 2}}),
                         {"retry", "deep-check", "check-timeout"})
        slow = {"replicas": 10, "health_check": {"deep": True, "timeout": "5s"}}
        self.assertEqual(self.moves({"web": fan_out | {"timeout": "1s"}, "api": slow}), {"check-timeout"})


class AnyTarget(Design):
    def setUp(self):
        super().setUp()
        self.design({"web": {"in": "eu", "needs": "db"}, "db": {"type": "database", "in": ZONES[1], "startup": "0s"}},
                    faults={"zone-lost": {"every": "100d", "for": "10h", "down": "any zone"},
                            "machine-slow": {"every": "1000y", "for": "10min", "slow": "any machine", "by": "1.5s"}},
                    variants={"moved": {"components": {"db": {"in": ZONES[2]}}}})

    def test_run_takes_the_worst_and_says_so(self):
        for fault, worst in (("zone-lost", "eu/zone-b"), ("machine-slow", "db/0")):
            done = self.chokepoint("run", "shop.yaml", "--fault", fault, "--json")
            self.assertIn(f"the worst is {worst}", done.stderr)
            self.assertEqual({one["target"] for one in json.loads(done.stdout)["injections"]}, {worst})

    def test_compare_takes_the_worst_of_each_design(self):
        (day,) = self.data("compare", "shop.yaml", "--fault", "zone-lost")["days"]
        records = [self.data(*cell["reproduce"].split()[1:]) for cell in day["cells"]]
        self.assertEqual([record["injections"][0]["target"] for record in records], ZONES[1:])

    def test_each_occurrence_draws_a_zone(self):
        record = self.data("run", "shop.yaml", "--at-random", "--set", "horizon=100d", "--set", "faults.zone-lost.every=3d")
        self.assertEqual({one["target"] for one in record["injections"]}, set(ZONES))

    def test_year_counts_one_zone_in_three(self):
        def lost(target):
            year = self.data("year", "shop.yaml", "--set", f"faults.zone-lost.down={target}")
            return year["designs"][0]["capabilities"][0]["lost_s"]
        self.assertAlmostEqual(lost("any zone") / lost("eu/zone-b"), 1 / 3, delta=.03)

    def test_search_finds_the_worst_machine(self):
        finding = by_id(self.search()["findings"])["fault:machine-slow"]
        self.assertAlmostEqual(finding["harm"]["capabilities"][0]["outage_s"], 600, delta=15)


if __name__ == "__main__":
    unittest.main()
