"""Help fits one screen, --fault names any event, and first screens say each thing once."""

import json
import re
import unittest

from workspace import SHOP, Workspace

PLACED = {"components": {"web": {"in": ["a", "b"], "replicas": 2, "needs": "db"}, "db": {"in": "a", "replicas": 1}}}
DEPLOYMENT = {"deployment": "staging", "components": {"db": {"members": [{"agent": "one", "service": "db"}]}},
              "probes": {"buy": {"every": "500ms"}}}


class Help(Workspace):
    def subcommands(self, words):
        if "Commands:" not in self.chokepoint(*words, "--help").stdout and words:
            return []
        return re.findall(r"^([a-z]+)\t", self.chokepoint("complete", *words, "").stdout, re.M)

    def commands(self, *words):
        text = self.chokepoint(*words, "--help").stdout
        yield words, text
        for name in self.subcommands(words):
            yield from self.commands(*words, name)

    def test_each_help_fits_one_screen_and_points_to_the_rest(self):
        screens = dict(self.commands())
        self.assertGreater(len(screens), 35)
        for words, text in screens.items():
            with self.subTest(words):
                self.assertLessEqual(text.count("\n"), 33)
                self.assertLessEqual(max(map(len, text.splitlines())), 100)
                self.assertLessEqual(len(re.findall(r"^  -\S+ .*  \w", text, re.M)), 9)
                self.assertNotRegex(text, "Excludes|UINT|INT in")
                self.assertIn("--help-all", text)


class FaultFlag(Workspace):
    def setUp(self):
        super().setUp()
        self.scenario(**PLACED, switches={"more": {"change": {"components": {"web": {"replicas": 3}}}}})

    def output(self, *words):
        done = self.chokepoint(*words, "--json")
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return done.stdout

    def test_it_plays_what_the_other_flags_play(self):
        for word, flags in [("a", ["--failure", "place:a"]), ("db", ["--failure", "component:db"]),
                            ("hang:db", ["--failure", "hang:db"]), ("1", ["--finding", "1"]),
                            ("bad-release", ["--against", "design-review", "--day", "bad-release"]),
                            ("aws-use1-az4-2026", ["--outage", "aws-use1-az4-2026"])]:
            with self.subTest(word):
                self.assertEqual(self.output("run", "shop.yaml", "--fault", word), self.output("run", "shop.yaml", *flags))

    def test_a_fault_of_the_file_wins_over_a_day_of_the_same_name(self):
        self.scenario(**PLACED, faults={"zone-lost": {"at": "1min", "for": "2min", "down": "db"}})
        record = json.loads(self.output("run", "shop.yaml", "--fault", "zone-lost"))
        self.assertLess(record["horizon_s"], 3600)

    def test_it_says_whether_the_scheduled_faults_happen(self):
        self.assertIn("scheduled faults do not happen: lost", self.chokepoint("run", "shop.yaml", "--fault", "web").stderr)
        self.assertIn("did you mean 'event-log'?", self.chokepoint("run", "may-2026", "--fault", "kafka").stderr)

    def test_mistakes_get_a_next_step(self):
        for words, says in [(["--fault", "wbe"], "did you mean 'web'?"),
                            (["--fault", "1", "--fault", "lost"], "played alone"),
                            (["--day", "zone-lost", "--in-my-region"], "requires --outage"),
                            (["--fault", "zone-lost", "--against", "absent.yaml"], "absent.yaml"),
                            (["--fault", "db", "--fault-seed", "2"], "only to the faults of the file")]:
            done = self.chokepoint("run", "shop.yaml", *words)
            self.assertEqual(done.returncode, 2)
            self.assertIn(says, done.stderr)

    def test_a_folder_with_the_name_of_a_list_is_in_nobodys_way(self):
        (self.folder / "design-review").mkdir()
        self.assertEqual(self.output("run", "shop.yaml", "--fault", "1"), self.output("run", "shop.yaml", "--finding", "1"))

    def test_a_misspelt_variant_gets_the_nearest_variant_or_switch(self):
        self.scenario(variants={"stand-by": {}}, switches={"standbys": {"change": {"horizon": "1h"}}})
        for word, meant in (("stand-bi", "stand-by"), ("standbyss", "standbys")):
            self.assertIn(f"did you mean '{meant}'?", self.chokepoint("run", "shop.yaml", "--variant", word).stderr)

    def test_compare_and_a_plan_lose_a_component(self):
        table = json.loads(self.output("compare", "shop.yaml", "--fault", "db", "--variant", "base", "--variant", "more"))
        self.assertEqual([one["judgement"]["faults"] for one in table["days"][0]["cells"]], [["db-lost"]] * 2)
        self.write("staging.yaml", DEPLOYMENT)
        plan = json.loads(self.output("gameday", "plan", "shop.yaml", "--fault", "db", "--alone", "--for", "20s",
                                      "--deployment", "staging.yaml"))
        self.assertEqual(plan["faults"], ["db-lost"])
        self.assertEqual({one["duration_s"] for one in plan["injections"]}, {20})

    def test_a_lost_part_is_independent_of_the_faults_and_the_horizon_of_the_file(self):
        self.scenario(**PLACED, horizon="10min",
                      faults={"web-lost": {"every": "1y", "for": "1min", "down": "web", "share": "25%"}})
        for word in ("web", "component:web"):
            (day,) = json.loads(self.output("compare", "shop.yaml", "--fault", word, "--fault", "web"))["days"]
            self.assertGreaterEqual(day["cells"][0]["longest_outage_s"], 1800)

    def test_compare_looks_for_a_fault_in_every_file(self):
        self.write("other.yaml", SHOP | {"faults": {"bad-release": {"at": "1min", "for": "2min", "down": "db"}}})
        table = json.loads(self.output("compare", "shop.yaml", "other.yaml", "--fault", "bad-release"))
        self.assertLess(max(cell["longest_outage_s"] for cell in table["days"][0]["cells"]), 600)

    def test_companion_flags_accept_it(self):
        self.output("run", "shop.yaml", "--fault", "aws-use1-az4-2026", "--in-my-region")
        self.assertEqual(self.output("run", "shop.yaml", "--fault", "zone-cut", "--against", "design-review"),
                         self.output("run", "shop.yaml", "--day", "zone-cut", "--against", "design-review"))

    def test_a_switch_is_a_variant(self):
        for command in ("run", "compare", "search"):
            self.assertEqual(self.output(command, "shop.yaml", "--variant", "more"),
                             self.output(command, "shop.yaml", "--variant", "base+more"))


class FirstScreens(Workspace):
    def test_only_a_stated_date_is_shown(self):
        self.scenario()
        for flags in ([], ["--details"]):
            self.assertNotRegex(self.chokepoint("run", "shop.yaml", *flags).stdout, "2026|Jan|UTC")
        self.scenario(start="2027-03-02T08:00:00Z")
        self.assertIn("2027-03-02 08:00:00 UTC", self.chokepoint("run", "shop.yaml").stdout)

    def test_a_phase_says_that_one_of_its_causes_ends_early(self):
        self.assertRegex(" ".join(self.chokepoint("run", "may-2026").stdout.split()), r"Kafka \(first 3\d min\)")

    def test_a_missed_rto_is_told_once(self):
        self.scenario(capabilities={"buy": {"needs": "web", "slo": {"target": "99%", "rto": "1min"}}})
        self.assertEqual(len(re.findall(r"\brto\b", self.chokepoint("run", "shop.yaml").stdout, re.I)), 1)

    def test_a_cell_has_the_longest_delay_also_of_a_rare_capability(self):
        self.scenario(components={"web": {"needs": {"db": {"only_for": [{"buy": "1x"}, {"pay": "3x"}]}}}, "db": {}},
                      capabilities={"buy": "web", "pay": "web"}, horizon="3min",
                      users={"many": {"rate": "10/s", "uses": "buy"}, "few": {"rate": "0.3/s", "uses": "pay"}},
                      faults={"late": {"every": "1y", "for": "90s", "slow": "db", "by": "450ms"}})
        self.assertRegex(self.chokepoint("compare", "shop.yaml", "--table").stdout, r"1\.[34] s slower")

    def test_a_cell_has_the_strictest_limit_of_equally_harmed_capabilities(self):
        limits = {"browse": "24h", "buy": "10min", "tip": "12h"}
        self.scenario(capabilities={name: {"needs": "web", "slo": {"target": "99%", "rto": rto}} for name, rto in limits.items()},
                      users={"people": {"rate": "3/s", "uses": list(limits)}},
                      faults={"lost": {"every": "1y", "for": "2min", "down": "db"}})
        self.assertRegex(self.chokepoint("compare", "shop.yaml", "--table").stdout, r"holds: buy down .* 10 min\n")

    def test_a_cell_has_the_rpo_of_the_store_that_lost_writes(self):
        store = {"type": "database", "in": "a", "standby": {"in": "b", "behind": "2min", "takes": "10s"}}
        self.scenario(components={"db": store, "notes": store},
                      capabilities={name: {"needs": needs, "slo": {"target": "99%", "rto": "1h", "rpo": rpo}}
                                    for name, needs, rpo in (("buy", "db", "5min"), ("jot", "notes", "3min"))},
                      faults={"lost": {"every": "1y", "for": "20min", "down": "db/0"}})
        self.assertIn("of writes lost (limit 5 min)", " ".join(self.chokepoint("compare", "shop.yaml", "--table").stdout.split()))

    def test_a_year_names_the_loss_without_any_fault_beside_its_only_fault(self):
        faults = {"lost": {"every": "30d", "for": "1h", "down": "db"}}
        self.scenario(faults=faults)
        self.assertNotIn("nothing fails", self.chokepoint("year", "shop.yaml").stdout)
        self.scenario(faults=faults, components={"web": {"needs": "db"}, "db": {"replicas": 1, "capacity": "0.9/s"}})
        self.assertIn("nothing fails", self.chokepoint("year", "shop.yaml").stdout)

    def test_the_caller_of_an_optional_dependency_that_lies_does_not_wait(self):
        self.scenario(components={"web": {"needs": {"db": {"optional": True}}}, "db": {}},
                      faults={"lie": {"at": "5min", "for": "5min", "lying": "db"}})
        self.assertIn("db → web (uses the false answers)", self.chokepoint("run", "shop.yaml").stdout)

    def test_a_deep_check_can_include_an_optional_dependency(self):
        web = {"replicas": 4, "health_check": {"deep": True}, "needs": {"db": {"optional": True, "timeout": "200ms"}}}
        self.scenario(components={"web": web, "db": {}},
                      faults={"late": {"every": "1y", "for": "10min", "slow": "db", "by": "1s"}})
        self.assertIn("includes_optional", self.chokepoint("check", "shop.yaml").stderr)
        self.write("days.yaml", {"bad_days": "ours", "days": [{"name": "lie", "phases": [{"lying": "db", "for": "5min"}]}]})
        self.assertIn("assumed to notice false answers", self.chokepoint("compare", "shop.yaml", "--against", "days.yaml").stdout)
        for fault in ("db", "late"):
            for is_included, answer in (("false", "ANSWER_HOLDS"), ("true", "ANSWER_FAILS")):
                done = self.chokepoint("run", "shop.yaml", "--fault", fault, "--json",
                                       "--set", f"components.web.health_check.includes_optional={is_included}")
                self.assertEqual(json.loads(done.stdout)["judgement"]["answer"], answer, (fault, is_included))

    def test_no_fix_speeds_up_checks_that_add_no_time(self):
        db = {"in": "a", "replicas": 1,
              "standby": {"in": "b", "takes": "100s", "includes_detection": True, "sync": True, "optional": True}}
        self.scenario(components={"web": PLACED["components"]["web"], "db": db})
        text = " ".join(self.chokepoint("search", "shop.yaml").stdout.split())
        self.assertIn("Let db fail over faster: promote the standby within", text)

    def test_a_plan_misses_the_rto_whenever_its_harm_exceeds_it(self):
        self.write("staging.yaml", DEPLOYMENT)
        exceeded = 0
        for rto in range(8, 14):
            self.scenario(capabilities={"buy": {"needs": "web", "slo": {"target": "99%", "rto": f"{rto}s"}}},
                          faults={"errors": {"every": "1y", "for": "30s", "failing": "db", "share": "50%"}},
                          users={"people": {"rate": "2/s", "uses": "buy"}})
            text = self.chokepoint("gameday", "plan", "shop.yaml", "--fault", "errors", "--deployment", "staging.yaml").stdout
            if float(re.search(r"outage of ([\d.]+) s to", text)[1]) > rto:
                exceeded += 1
                self.assertIn("missed in 10 of 10 runs", text)
        self.assertGreater(exceeded, 0)


if __name__ == "__main__":
    unittest.main()
