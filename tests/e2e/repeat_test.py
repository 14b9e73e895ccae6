"""`run` repeats the findings of a search, and game days take their ids."""

import json
import os
import re
import shlex
import unittest
from unittest import mock

from further import usual_or_further
from workspace import Workspace

PLACED = {"places": ["eu/a", "eu/b"], "faults": {}}
SINGLE_DB = PLACED | {"components": {"web": {"in": "eu", "replicas": 2, "needs": "db"},
                                     "db": {"type": "database", "in": "eu/a"}}}
STANDBY = "components.db.standby={in: eu/b, takes: 20s, sync: true}"


def figures(harm):
    return {key: value for key, value in harm.items() if key != "text"}


class Repeating(Workspace):
    def setUp(self):
        super().setUp()
        self.enterContext(mock.patch.dict(os.environ, CHOKEPOINT_CACHE=str(self.folder / "cache")))

    def data(self, *words):
        done = self.chokepoint(*words, "--json")
        self.assertIn(done.returncode, (0, 1), done.stderr)
        self.said = done.stderr
        return json.loads(done.stdout)

    def finding(self, id, *words):
        report = self.data("search", "shop.yaml", *words)[0]
        return next(one for one in report["findings"] + report["unconfirmed"] if one["id"] == id)

    def repeat(self, *words):
        return self.data("run", "shop.yaml", *words)

    def assert_repeats(self, file, finding, *words):
        record = self.data("run", file, "--finding", finding["id"], *words)
        self.assertIn(finding["title"], self.said)
        self.assertEqual(figures(record["judgement"]["harm"]), figures(finding["harm"]))
        return record

    def assert_repeats_first_findings(self, name, count):
        findings = self.data("search", name)[0]["findings"][:count]
        self.assertEqual(len(findings), count)
        for finding in findings:
            with self.subTest(name=name, id=finding["id"]):
                record = self.assert_repeats(name, finding)
                longest = max((one["to_s"] - one["from_s"] for one in record["outages"]), default=0)
                for harm in finding["harm"]["capabilities"]:
                    self.assertGreaterEqual(longest + 1e-6, harm["outage_s"])


class Library(Repeating):
    def test_the_first_findings_have_the_harm_of_the_search(self):
        for name, count in [("starter", 3), ("drift", 3), *usual_or_further([], [("may-2026", 3), ("recovery", 4), ("kelp", 4)])]:
            self.assert_repeats_first_findings(name, count)

    def test_stolen_collateral_counts_once(self):
        findings = {one["id"]: one for one in self.data("search", "kelp")[0]["findings"]}
        for finding in findings["exploit:adapter"], findings["theft:verifiers"]:
            record = self.assert_repeats("kelp", finding)
            self.assertEqual(record["findings"]["lost_funds"], finding["harm"]["lost_money"])

    def test_a_late_recovery_is_played_for_good_and_misses_its_objectives(self):
        done = self.chokepoint("run", "recovery", "--failure", "place:east")
        self.assertIn("the failure lasts until it is repaired", done.stderr)
        self.assertRegex(done.stdout, r"order +down 4 h \d+ min")
        self.assertEqual(done.returncode, 1)


class Failures(Repeating):
    def test_replaces_the_faults_and_says_how_to_do_it_again(self):
        self.scenario()
        record = self.repeat("--failure", "bad version:web", "--seed", "4", "--set", "components.web.replicas=3")
        self.assertIn("the failure lasts 30 min", self.said)
        self.assertEqual(record["judgement"]["faults"], ["bad version web"])
        self.assertEqual((record["seed"], record["overrides"]), ("4", ["components.web.replicas=3"]))
        self.assertIn("--failure bad-version:web", record["reproduce"])
        self.assertEqual(self.data(*shlex.split(record["reproduce"])[1:]), record)

    def test_writes_a_folder_that_a_report_reads(self):
        self.scenario()
        done = self.chokepoint("run", "shop.yaml", "--failure", "hang:db", "--details", "--out", "hang")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("hang db", done.stdout)
        self.assertEqual(self.chokepoint("report", "hang", "--out", "page.html").returncode, 0)

    def test_failures_happen_together(self):
        self.scenario(**PLACED, components={"web": {"in": "eu", "replicas": 2}})
        self.assertEqual(self.repeat("--failure", "place:eu/a")["judgement"]["harm"]["capabilities"], [])
        both = self.repeat("--failure", "place:eu/b", "--failure", "place:eu/a")
        self.assertEqual(both["judgement"]["answer"], "ANSWER_FAILS")

    def test_shows_the_worst_zone(self):
        self.scenario(places=["eu/a", "eu/b"],
                      components={"web": {"in": "eu", "replicas": 2, "needs": "db"}, "db": {"in": "eu/b"}},
                      faults={"cut": {"every": "1y", "for": "10min", "cut_off": "any zone"}})
        record = self.repeat("--failure", "fault:cut")
        self.assertIn("the worst target of cut is eu/b", self.said)
        self.assertIn("the failure lasts 10 min", self.said)
        self.assertEqual(record["design"]["faults"]["cut"]["cut_off"]["of"], ["eu/b"])

    def test_shows_the_worst_seed(self):
        check = {"every": "2s", "misses": 3, "timeout": "1s", "restarts": True}
        self.scenario(
            components={"proxy": {"replicas": 1, "takes": "1ms", "capacity": "1000000/s", "timeout": "50s", "needs": "app"},
                        "app": {"replicas": 3, "takes": "100ms..300ms", "threads": 4, "backlog": 2048,
                                "startup": "8500ms", "health_check": check}},
            capabilities={"read": "proxy"}, users={"clients": {"rate": "48/s", "uses": "read", "patience": "3s"}},
            faults={"surge": {"at": "20s", "for": "30s", "busy": "clients", "by": "2x"}})
        record = self.repeat("--failure", "fault:surge")
        harm = record["judgement"]["harm"]
        self.assertNotEqual(harm["risk"]["seed"], "1")
        self.assertEqual(record["seed"], harm["risk"]["seed"])
        self.assertIn(f"the worst seed is {record['seed']}", self.said)
        self.assertIn("--seed 1 ", record["reproduce"])

    def test_a_long_timer_keeps_its_length(self):
        day = 86400
        self.scenario(faults={}, capabilities={"buy": "cache"},
                      components={"cache": {"type": "cache", "needs": "db", "stale_if_error": "30d"}, "db": {"replicas": 1}})
        record = self.assert_repeats("shop.yaml", self.finding("component:db"))
        self.assertIn("a timer hides a short one", self.said)
        self.assertEqual(record["outages"][-1]["from_s"] // day, 30)
        self.assertEqual(record["judgement"]["harm"]["capabilities"][0]["onset_s"] // day, 30)
        longer = self.repeat("--failure", "component:db", "--set", "components.cache.stale_if_error=3y")
        self.assertIn("buy down after 3 years", longer["judgement"]["reason"])

    def test_mistakes_get_a_hint(self):
        self.scenario()
        for flag, value, hint in [
                ("--failure", "hang", "KIND:NAME"), ("--failure", "hnag:db", "did you mean 'hang'"),
                ("--failure", "hang:wbe", "did you mean 'web'"), ("--failure", "place:db", "component:db"),
                ("--failure", "hang:buy", "is a capability"), ("--failure", "empty:web", "'hits'"),
                ("--failure", "drain:web", "does not say"), ("--failure", "fault:lots", "did you mean 'lost'"),
                ("--finding", "inherent:bd", "did you mean 'inherent:db'"), ("--finding", "0", "the number 1"),
                ("--finding", "99", "the search has"), ("--finding", "", "needs an id")]:
            with self.subTest(value):
                done = self.chokepoint("run", "shop.yaml", flag, value)
                self.assertEqual((done.returncode, done.stdout), (2, ""))
                self.assertIn(hint, done.stderr)
        self.assertIn("excludes", self.chokepoint("run", "shop.yaml", "--finding", "1", "--fault", "lost").stderr)


class Findings(Repeating):
    def test_an_id_names_the_same_failure_after_its_fix(self):
        standby = {"in": "eu/b", "takes": "20s", "sync": True}
        self.scenario(**SINGLE_DB, variants={"safe": {"components": {"db": {"standby": standby}}}})
        before = self.assert_repeats("shop.yaml", self.finding("place:eu/a"))
        self.assertEqual(before["judgement"]["answer"], "ANSWER_FAILS")
        for cure in ("--set", STANDBY), ("--variant", "safe"):
            after = self.repeat("--finding", "place:eu/a", *cure)
            self.assertEqual("so this is the base's" in self.said, cure[0] == "--variant")
            self.assertEqual(after["judgement"]["faults"], before["judgement"]["faults"])
            self.assertEqual(after["judgement"]["harm"]["capabilities"], [])

    def test_an_id_may_exist_only_with_the_changes(self):
        self.scenario(**SINGLE_DB)
        change = ("--set", "components.db.in=eu/b")
        self.assert_repeats("shop.yaml", self.finding("place:eu/b", *change), *change)

    def test_a_theft_robs_only_its_own_vault_and_a_fix_stops_it(self):
        self.write("shop.yaml", {"scenario": "funds", "components": {
            "board": {"quorum": 2, "members": ["ann", "bob", "eve"]}, "guards": {"quorum": 1, "members": ["joe"]},
            "both": {"quorum": 2, "members": ["board", "guards"]},
            "vault": {"funds": {"amount": "1MUSD", "released_by": "board"}},
            "reserve": {"funds": {"amount": "3MUSD", "released_by": "both"}}}})
        losses = set()
        for id in "theft:board", "theft:board:2":
            record = self.assert_repeats("shop.yaml", self.finding(id))
            self.assertEqual(self.data(*shlex.split(record["reproduce"])[1:]), record)
            losses.add(record["findings"]["lost_funds"])
            cured = self.repeat("--finding", id, "--set", "components.board.quorum=3")
            self.assertEqual(cured["judgement"]["answer"], "ANSWER_HOLDS")
        self.assertEqual(losses, {1e6, 3e6})

    def test_the_findings_at_rest_and_about_timeouts(self):
        self.scenario(faults={}, components={"web": {"takes": "300ms"}},
                      capabilities={"buy": {"needs": "web", "slo": {"target": "99%", "p95": "200ms"}}})
        self.assertIn("--failure nothing:nothing", self.assert_repeats("shop.yaml", self.finding("nothing"))["reproduce"])
        self.scenario(**PLACED, components={"web": {"in": "eu", "needs": [{"tips": {"optional": True}}]},
                                            "tips": {"in": "eu", "health_check": {"disabled": True}}})
        record = self.assert_repeats("shop.yaml", self.finding("timeouts"))
        self.assertIn("components.web.needs.tips.timeout is an assumption", self.said)
        self.assertIn("--finding timeouts", record["reproduce"])


class GameDays(Repeating):
    def plan(self, finding):
        self.write("staging.yaml", {
            "deployment": "staging", "probes": {"buy": {"every": "250ms"}},
            "components": {name: {"members": [{"agent": agent, "service": name} for agent in agents]}
                           for name, agents in {"web": "ab", "db": "a", "tax": "b"}.items()}})
        return self.data("gameday", "plan", "shop.yaml", "--deployment", "staging.yaml", "--seeds", "1", "--finding", finding)

    def test_an_id_needs_no_warning_and_a_number_names_its_id(self):
        self.scenario(**PLACED, components={"web": {"in": "eu", "replicas": 2, "needs": ["db", "tax"]},
                                            "db": {"type": "database", "in": "eu/a"}, "tax": {"in": "eu/b", "replicas": 1}})
        report = self.data("search", "shop.yaml")[0]
        entries = [one["id"] for one in report["findings"] + report["unconfirmed"]]
        self.assertEqual({one["target"] for one in self.plan("component:tax")["injections"]}, {"tax"})
        self.assertNotIn("--finding", self.said)
        for number in range(1, 5):
            said = self.chokepoint("gameday", "plan", "shop.yaml", "--deployment", "staging.yaml", "--seeds", "1",
                                   "--finding", str(number)).stderr
            self.assertIn(re.search(rf"finding {number}: .* \(id (\S+)\)\n.*in a script, write --finding \1\n", said)[1], entries)


if __name__ == "__main__":
    unittest.main()
