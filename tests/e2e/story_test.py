"""Titles, switches, `compare --story`, and how a comparison ends."""

import json
import re
import shlex
import unittest
from pathlib import Path

from further import only_further
from workspace import Workspace

ROOT = Path(__file__).parents[2]
INCIDENTS = sorted((ROOT / "scenarios/library/incidents").glob("*.yaml"))

# Buying needs two stores, which fail for nearly the same hour.
TWO_FAILURES = {
    "title": "A bad hour stops the shop",
    "horizon": "2h",
    "components": {"web": {"needs": ["db", "stock"]},
                   "db": {"title": "the database", "startup": "0s"}, "stock": {"title": "the stock list", "startup": "0s"}},
    "capabilities": {"buy": {"title": "buying", "needs": "web"}},
    "faults": {"db-lost": {"title": "The database crashes", "at": "10min", "for": "55min", "down": "db"},
               "stock-lost": {"title": "The stock list crashes", "at": "15min", "for": "55min", "down": "stock"}},
    "variants": {"no-db": {"title": "an optional database", "components": {"web": {"needs": {"db": {"optional": True}}}}},
                 "no-stock": {"title": "an optional list", "components": {"web": {"needs": {"stock": {"optional": True}}}}},
                 "neither": {"title": "both",
                             "components": {"web": {"needs": {"db": {"optional": True}, "stock": {"optional": True}}}}}},
}
SHORTER = {"shorter": {"teams": {"ops": {"watches": {"down": "buy"}, "runbook": {"fix": {"takes": "1min", "repair": "lost"}}}}}}
LONG_FAULT = {"lost": {"at": "5min", "for": "3h", "down": "db"}}
GIVEN = {"known": {"outage": "buy", "is": "1min..", "basis": "given"}}


class Stories(Workspace):
    def output(self, *words):
        done = self.chokepoint(*words)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def prose(self, *words):
        return " ".join(self.output(*words).split())

    def data(self, *words):
        return json.loads(self.output(*words, "--json"))

    def refusal(self, *words):
        done = self.chokepoint(*words)
        self.assertEqual(done.returncode, 2, done.stdout + done.stderr)
        return done.stdout + done.stderr


class Replays(Stories):
    def test_leaving_the_cdn_shows_its_gain_for_the_featured_capability(self):
        story = self.data("compare", "cloudflare", "--story", "--variant", "base", "--variant", "second-cdn")
        self.assertEqual(story["measure"], "an exchange's site is down for")
        self.assertRegex(story["designs"][1]["gain"], r"^2 h \d+ min less")

    def test_a_theft_is_dated_by_the_minute_in_which_it_begins(self):
        words = ("compare", "kelp", "--story", "--variant", "base")
        self.assertIn("17:35 Attackers ask for a release", self.prose(*words))
        self.assertEqual(self.data(*words)["harm_at_s"], 35 * 60 + 35)

    def test_bounties_count_among_the_costs(self):
        text = self.prose("compare", "bounty", "--variant", "base", "--variant", "a-tenth")
        self.assertRegex(text, "a-tenth FAILS: 400 million USD lost 650 million USD")

    def test_a_run_uses_titles_and_dates_repeated_outages_by_the_first(self):
        self.scenario(**TWO_FAILURES | {"faults": {"early": {"at": "10min", "for": "5min", "down": "db"},
                                                   "late": {"at": "1h", "for": "30min", "down": "db"}}})
        self.assertRegex(self.prose("run", "shop.yaml"), r"buy: 35 min in 2 outages cause late → db → web "
                         r"at first because of early .* \+0 s The database goes down\. down db")

    def test_a_lane_shows_a_missed_p95_and_unusual_latency(self):
        for delay, objective in (("10ms", {"slo": {"target": "99%", "p95": "105ms"}}), ("2s", {})):
            self.scenario(horizon="72min", components={"web": {"takes": "100ms"}, "blog": {}}, users={},
                          capabilities={"buy": {"needs": "web"} | objective, "read": "blog"},
                          faults={"late": {"at": "12min", "for": "30min", "slow": "web", "by": delay}})
            self.assertRegex(self.chokepoint("run", "shop.yaml").stdout, r"holds +read +up(?s:.*)\n  buy +▒+─{1,4}\n  ▒ slow")


class Demo(Stories):
    def setUp(self):
        super().setUp()
        script = (ROOT / "dev").read_text(encoding="utf-8").replace("\\\n", "")
        self.flags = shlex.split(re.search(r'"\$chokepoint" compare "\$scenario"(.*)', script)[1])

    def test_tells_one_short_story_without_identifiers(self):
        text = self.output("compare", "may-2026", *self.flags)
        self.assertLessEqual(len(text.splitlines()), 25)
        design = self.data("run", "may-2026")["design"]
        names = [*design["components"], *design["faults"], *design["expect"], *self.flags]
        self.assertEqual([name for name in names if "-" in name and name in text], [])
        self.assertNotRegex(text, "(?i)seed|expectation|verdict|fails for")
        prose = " ".join(text.split())
        for part in ("23:48 Kafka loses servers .* Trading stops, and waits for Kafka.*\\.\\* 01:29 Servers of the matching",
                     "07:49 Trading is back", "still waits for the matching engine",
                     "repairing only one gains little", r"\(part of Coinbase's plan\), trading still waits for Kafka",
                     r"Assumed: Trading depends on Kafka.* would give 1 h 3\d min instead of 7 h 51 min",
                     "misses the published 28 minutes until the halt\\.$"):
            self.assertRegex(prose, part)

    def test_the_review_lists_the_hall_once_by_its_title(self):
        text = " ".join(self.chokepoint("search", "may-2026").stdout.split())
        self.assertEqual(text.count("FAILS The cooling fails in one hall"), 1)
        self.assertNotRegex(text, "hall-1 is lost")

    def test_a_hall_stays_listed_if_the_heat_spares_its_servers(self):
        cooling = {"heating": "5degC/min", "settling": "30min", "trip": {"mean": "40degC", "deviation": "1degC"}}
        self.write("hot.yaml", {
            "scenario": "hot", "horizon": "3h", "capabilities": {"browse": "web", "buy": "pay"},
            "places": {"a": {"cooling": cooling},
                       "b": {"cooling": cooling | {"trip_of": {"pay/0": "200degC", "pay/1": "200degC"}}}},
            "components": {"web": {"in": "a", "replicas": 2}, "pay": {"in": "b", "replicas": 2}},
            "faults": {"heat": {"at": "1min", "for": "2h", "hot": ["a", "b"]}}})
        self.assertIn("b is lost: buy down", self.chokepoint("search", "hot.yaml").stdout)

    def test_a_short_failover_does_not_hide_a_long_overload(self):
        self.write("clinic.yaml", {
            "scenario": "clinic", "horizon": "20min", "places": ["a", "b"], "capabilities": {"view": "api"},
            "components": {"api": {"in": ["a", "b"], "replicas": 2, "capacity": "100/s", "needs": "db"},
                           "db": {"type": "database", "in": "a", "standby": {"in": "b", "takes": "30s"}}},
            "users": {"all": {"rate": "140/s", "uses": "view"}}, "faults": {"lost": {"at": "1min", "for": "10min", "down": "a"}}})
        self.assertIn("  a → api (overloaded)", self.chokepoint("run", "clinic.yaml").stdout)

    def test_another_night_is_no_remedy(self):
        text = self.output("compare", "may-2026", "--story", "--variant", "base", "--variant", "drawn-racks")
        self.assertRegex(text, r"With other faults:\s+another night")

    def test_a_theft_has_the_date_on_which_the_funds_leave(self):
        self.assertRegex(self.output("compare", "drift", "--story", "--variant", "base"), "^1 Apr 2026: ")

    def test_its_figures_are_those_of_the_runs(self):
        changed = ["--set", "components.continuous-trading.startup=49min"]
        story = self.data("compare", "may-2026", *self.flags, *changed)
        variants = [name for flag, name in zip(self.flags, self.flags[1:]) if flag == "--variant"]
        runs = [self.data("run", "may-2026", "--variant", variant, *changed) for variant in variants]
        outages = [sum(one["to_s"] - one["from_s"] for one in run["outages"] if one["capability"] == "trade") for run in runs]
        self.assertEqual([round(one["amount"]) for one in story["designs"]], [round(seconds) for seconds in outages])
        self.assertIn("07:59 Trading is back", self.prose("compare", "may-2026", *self.flags, *changed))


class AnyScenario(Stories):
    def test_a_shorter_run_or_one_without_faults_is_no_remedy(self):
        self.scenario(**TWO_FAILURES | {"variants": {"short": {"horizon": "30min"},
                                                     "calm": {"faults": {"db-lost": None, "stock-lost": None}}}})
        self.assertRegex(self.prose("compare", "shop.yaml", "--story"),
                         "short .*, but its run ends sooner With other faults: calm Buying stays up")
        self.assertIn("No tested failure separates", self.chokepoint("compare", "shop.yaml").stdout)

    def test_a_design_that_fails_is_shown_with_its_own_harm(self):
        self.scenario(horizon="1h", places=["a", "b"], components={"db": {"in": "a"}, "other": {"in": "b"}},
                      capabilities={"buy": {"needs": "db"}, "see": {"needs": "other"}},
                      faults={"lost": {"at": "10min", "for": "20min", "down": "a"}},
                      variants={"moved": {"components": {"db": {"in": "b"}, "other": {"in": "a"}}}})
        self.assertRegex(" ".join(self.chokepoint("compare", "shop.yaml").stdout.split()),
                         r"base FAILS: buy down .* moved FAILS \[1\]: see down")

    def test_the_samples_count_the_retries_of_users(self):
        self.scenario(users={"people": {"rate": "20/s", "uses": "buy", "retries": 2}})
        columns = self.data("run", "shop.yaml")["samples"]["columns"]
        sums = {one["metric"]: sum(one["values"]) for one in columns if one["subject"] == "buy"}
        self.assertAlmostEqual(sums["retried"] / sums["failed"], 2, delta=.05)

    def test_two_overlapping_failures_give_the_lesson(self):
        self.scenario(**TWO_FAILURES)
        text = self.prose("compare", "shop.yaml", "--story")
        self.assertRegex(text, r"^A bad hour stops the shop\. Buying is down for 1 h\. 00:10:00 The database crashes\.")
        self.assertRegex(text, r"What would help\?.* as it is █{16} 1 h .* both no outage")
        self.assertIn("gains little. With an optional database, buying still waits for the stock list.", text)

    def test_failures_that_follow_each_other_give_no_lesson(self):
        self.scenario(**TWO_FAILURES)
        text = self.prose("compare", "shop.yaml", "--story", "--set", "faults.db-lost.for=30min",
                          "--set", "faults.stock-lost={at: 50min, for: 30min}")
        self.assertRegex(text, r"Buying stops.* 00:40:0\d The database is back\. Buying works again\..* Buying stops")
        self.assertNotIn("little", text)

    def test_names_stand_in_for_titles(self):
        self.scenario(faults=LONG_FAULT, variants=SHORTER)
        text = self.prose("compare", "shop.yaml", "--story")
        self.assertRegex(text, r"^shop\. buy is down for 3 h.* db goes down\..* buy is back\..* shorter ▍? ?\d min")

    def test_plays_the_worst_recurring_fault(self):
        self.scenario(faults={"blip": {"every": "30d", "for": "2min", "down": "db"},
                              "lost": {"every": "30d", "for": "3h", "down": "db"}},
                      variants=SHORTER)
        self.assertRegex(self.prose("compare", "shop.yaml", "--story"), r"^shop\. buy is down for 3 h.* db goes down")

    def test_names_what_a_remedy_makes_worse(self):
        self.scenario(components={"web": {"needs": "db"}, "db": {}, "help": {}},
                      capabilities={"buy": "web", "ask": "help"},
                      variants={"swap": {"components": {"web": {"needs": {"db": None}}, "help": {"needs": "db"}}}})
        self.assertRegex(self.prose("compare", "shop.yaml", "--story"), r"swap no outage, but ask is down for \d min")

    def test_a_remedy_that_fails_with_other_seeds_is_no_gain(self):
        standby = {"in": "b", "sync": True, "optional": True, "automatic": True, "takes": "8min"}
        self.scenario(places=["a", "b"], components={"db": {"type": "database", "in": "a", "standby": standby}},
                      capabilities={"buy": {"needs": "db", "slo": {"target": "50%", "rto": "10min"}}},
                      faults={"lost": {"at": "5min", "for": "2h", "down": "db"}},
                      variants={"erratic": {"components": {"db": {"standby": {"takes": "10s..20min"}}}}})
        told = json.loads(self.chokepoint("compare", "shop.yaml", "--story", "--json").stdout)["designs"][1]
        self.assertNotIn("less", told["gain"])
        self.assertRegex(told["drawbacks"][0], r"^it fails in \d+ of \d+ runs$")
        self.assertRegex(" ".join(self.chokepoint("compare", "shop.yaml").stdout.split()),
                         r"^Keep base.* erratic FAILS: .* in \d+ of \d+ runs")

    def test_wording_changes_no_digest(self):
        self.scenario(**TWO_FAILURES, switches={"db": "no-db"}, incident=True)
        worded = self.data("run", "shop.yaml")
        (self.folder / "shop.yaml").write_text(re.sub(r'"title": "[^"]*",|"incident": true', lambda found: (
            '"incident": false' if "incident" in found[0] else ""), (self.folder / "shop.yaml").read_text()))
        self.assertEqual(self.data("run", "shop.yaml")["digest"], worded["digest"])
        replay = str(ROOT / "tests/e2e/may-2026-with-wording.yaml")
        self.assertEqual(self.data("run", replay)["digest"], "3244b0993efab827")


class Endings(Stories):
    def test_designs_that_all_fail_are_told_apart(self):
        self.scenario(faults=LONG_FAULT, variants=SHORTER)
        for flags in ([], ["--details"]):
            self.assertRegex(self.prose("compare", "shop.yaml", *flags),
                             r"^Choose shorter.* base FAILS: down 3 h.* shorter FAILS: down \d min")

    def test_equal_designs_share_their_verdict(self):
        self.scenario(variants={"same": {"about": "The same."}})
        self.assertRegex(self.prose("compare", "shop.yaml"), r"^No tested failure separates.* base (FAILS.*\)) same \1")

    def test_no_default_objective_judges_an_incident(self):
        for declared in ({"incident": True}, {"expect": GIVEN}):
            self.scenario(faults=LONG_FAULT, variants=SHORTER, **declared)
            for words in (["run"], ["run", "--details"], ["run", "--seeds", "2"], ["compare"], ["compare", "--details"]):
                self.assertNotRegex(self.output(*words, "shop.yaml"), "FAILS|default", words)
            self.assertIn("Choose shorter", self.output("compare", "shop.yaml"))
        self.scenario(expect=GIVEN, incident=False)
        self.assertIn("1 min (default)", self.output("run", "shop.yaml"))

    def test_a_stated_objective_judges_an_incident(self):
        self.scenario(faults=LONG_FAULT, variants=SHORTER, incident=True,
                      capabilities={"buy": {"needs": "web", "slo": {"target": "99%", "rto": "30min"}}})
        done = self.chokepoint("compare", "shop.yaml")
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout, r"base +FAILS: down 3 h.*\n +shorter +holds")


class Switches(Stories):
    def test_a_combination_is_the_design_with_all_its_changes(self):
        self.scenario(**TWO_FAILURES, switches={"db": "no-db", "stock": {"change": TWO_FAILURES["variants"]["no-stock"]}})
        names = ("neither", "base+db+stock", "base+stock+db", "no-db+stock", "no-db+db+stock")
        self.assertEqual(len({self.data("run", "shop.yaml", "--variant", name)["digest"] for name in names}), 1)

    def test_a_list_replaces_the_whole_list_as_in_a_variant(self):
        self.scenario(**TWO_FAILURES, switches={"alone": {"change": {"components": {"web": {"needs": ["db"]}}}}})
        web = self.data("run", "shop.yaml", "--variant", "base+alone")["design"]["components"]["web"]
        self.assertEqual([need["name"] for need in web["needs"]], ["db"])

    def test_a_guess_keeps_the_expectations_and_a_remedy_drops_them(self):
        done = self.chokepoint("run", "may-2026", "--variant", "base+no-guess")
        self.assertEqual(done.returncode, 1)
        self.assertIn("halt: expected", done.stdout)
        self.assertNotIn("Assumed", done.stdout)
        self.assertEqual(self.data("run", "may-2026", "--variant", "base+zones+no-guess")["verdicts"], [])

    def test_a_stored_story_is_not_taken_for_another_result(self):
        self.scenario(**TWO_FAILURES)
        self.write("story.json", self.data("compare", "shop.yaml", "--story"))
        done = self.chokepoint("report", "story.json")
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        self.assertIn('"stories":[{"scenario":"shop"', (self.folder / "report.html").read_text())

    def test_two_switches_may_remove_the_same_entry(self):
        change = {"change": {"faults": {"lost": None}}}
        self.scenario(switches={"one": change, "other": change})
        self.output("report", "shop.yaml", "--fault", "lost")

    def test_mistakes_name_their_place_and_a_next_step(self):
        def replicas(count):
            return {"change": {"components": {"db": {"replicas": count}}}}

        for switches, message in (
                ({"a": replicas(3), "b": replicas(4)},
                 r"the switch 'b' sets components\.db\.replicas, which line \d+ sets differently"),
                ({"a": replicas(3), "b": {"change": {"components": {"db": {"quorum": 2}}}},
                  "c": {"change": {"components": {"db": None, "web": {"needs": {"db": None}}}, "faults": None}}},
                 r"'c' sets components\.db, .*with the switches 'a' and 'c'"),
                ({"a": {"change": {"places": {"b": None}}}, "b": {"change": {"components": {"db": {"in": "b"}}}}},
                 "with the switches 'a' and 'b'"),
                ({name: replicas(3) for name in "abcdefghijk"}, "there are 11 switches; the limit is 10"),
                ({name: replicas(3) for name in "abcdef"} | {"g": replicas(4)}, "the switch 'g' sets components"),
                ({"a": "shortr"}, "(?s)there is no variant 'shortr'.*did you mean 'shorter'"),
                ({"a": {"title": "nothing"}}, "the switch 'a' changes nothing"),
                ({"a": {"variant": "shorter", **replicas(3)}}, "not both"),
                ({"a": {"variant": "shorter", "guess": "cause"}}, "there is no assumption 'cause'"),
                ({"a": {"variant": "shorter", "titel": "x"}}, "unknown key 'titel'"),
                ({"a": {"change": {"components": {"db": {"replica": 3}}}}}, "unknown key 'replica'"),
                ({"a": {"change": {"switches": {}}}}, "switches inside a variant"),
                ({"A b": "shorter"}, "switches: "),
                (3, "expected a mapping")):
            with self.subTest(message):
                self.scenario(variants=SHORTER, switches=switches)
                said = self.refusal("check", "shop.yaml")
                self.assertRegex(said, message)
                self.assertRegex(said, r"shop\.yaml:\d+:\d+: error")

    def test_unknown_names_are_refused(self):
        self.assertRegex(self.refusal("run", "may-2026", "--variant", "base+zone"), "(?s)no switch 'zone'.*'zones'")
        self.assertIn("did you mean 'zones'?", self.refusal("run", "may-2026", "--variant", "zone"))
        self.assertIn("base+SWITCH", self.refusal("run", "may-2026", "--set", "switches.log.title=x"))

    @only_further
    def test_each_incident_has_switches_that_matter_and_no_review(self):
        for file in INCIDENTS:
            with self.subTest(file.name):
                self.output("report", str(file), "-o", "page.html")
                page = (self.folder / "page.html").read_text(encoding="utf-8")
                report = json.loads(re.search('(?s)id="report">(.*?)</script>', page)[1])
                self.assertEqual((report["searches"], report["outage_reports"]), ([], []))
                story, = report["stories"]
                amounts = [one["amount"] for one in story["combinations"]]
                self.assertEqual(len(amounts), 2 ** len(story["switches"]))
                self.assertLess(min(amounts), amounts[0] / 2)
                self.assertLess(len(json.dumps(story)), 100_000)


if __name__ == "__main__":
    unittest.main()
