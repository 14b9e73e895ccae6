"""No command calls an objective met that it has not tested, and `compare` and `year` test them in each recurring fault."""

import json
import unittest

from workspace import Workspace

HOUR = 3600
RECOVERY = {
    "places": ["east", "west"],
    "components": {"db": {"type": "database", "in": "east", "data": "100GB", "backup": "24h"}, "mail": {}},
    "capabilities": {"order": {"needs": "db", "slo": {"target": "99.9%", "rto": "1h", "rpo": "5min"}}},
    "users": {"people": {"rate": "5/s", "uses": "order"}},
    "faults": {"east-lost": {"every": "5y", "for": "12h", "down": "east"},
               "mail-down": {"every": "1y", "for": "1h", "down": "mail"}},
    "teams": {"on-call": {"watches": {"down": "order"}, "detection": "15min",
                          "runbook": {"restore": {"takes": "4h", "rebuild": "db", "in": "west"}}}},
    "variants": {"pilot-light": {
        "components": {"db": {"standby": {"in": "west", "automatic": False, "behind": "1min", "takes": "5min"}}},
        "teams": {"on-call": {"runbook": {"restore": None, "promote": {"takes": "20min", "promote": "db"}}}}}},
}


class Recovery(Workspace):
    def setUp(self):
        super().setUp()
        self.scenario(**RECOVERY)

    def output(self, command, code):
        done = self.chokepoint(*command.split())
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def text(self, command, code):
        return " ".join(self.output(command, code).split())

    def data(self, command, code):
        return json.loads(self.output(command + " --json", code))

    def results(self, command, code):
        table = self.data(command, code)
        return {(design["variant"], day["name"]): cell | cell["judgement"]
                for day in table["days"] for design, cell in zip(table["designs"], day["cells"]) if "judgement" in cell}


class Compare(Recovery):
    def test_plays_each_fault_in_each_design(self):
        results = self.results("compare shop.yaml", 1)
        self.assertEqual(len(results), 4)
        self.assertEqual({key: one["answer"] for key, one in results.items() if one["answer"] != "ANSWER_HOLDS"},
                         {("", "east-lost"): "ANSWER_FAILS",  # no capability needs mail, so nothing judges its loss
                          ("", "mail-down"): "ANSWER_UNKNOWN", ("pilot-light", "mail-down"): "ANSWER_UNKNOWN"})
        restore, promotion = results["", "east-lost"], results["pilot-light", "east-lost"]
        self.assertEqual((restore["ledger"]["lost_writes_s"], promotion["ledger"]["lost_writes_s"]), (24 * HOUR, 60))
        self.assertGreater(restore["longest_outage_s"], 4.25 * HOUR)
        self.assertAlmostEqual(promotion["longest_outage_s"], (15 + 20 + 5) * 60, delta=60)
        text = self.text("compare shop.yaml --table", 1)
        self.assertIn("Choose pilot-light: it saves", text)
        self.assertRegex(text,
                         r"east-lost FAILS: down 4 h \d+ min \(limit 1 h\); 24 h .*holds \[1\]: down 40 min \(limit 1 h\); "
                         r".*1 min of .*lost .* mail-down unknown \[2\]")

    def test_names_the_worst_run_of_each_design(self):
        table = self.data("compare shop.yaml", 1)
        for design, code, fault in zip(table["designs"], (1, 0), ("east-lost", "mail-down"), strict=True):
            record = self.data(design["worst_run"].removeprefix("chokepoint "), code)
            self.assertEqual((record["variant"], record["judgement"]["faults"]), (design["variant"], [fault]))

    def test_plays_the_designs_that_the_file_names(self):
        switches = {"spare": {"change": {"components": {"mail": {"replicas": 2}}}}}
        self.scenario(**RECOVERY, switches=switches, designs=["pilot-light", "spare"])
        for words, code, names in [("", 1, ["pilot-light", "base+spare"]),
                                   ("--fault mail-down", 0, ["pilot-light", "base+spare"]),
                                   ("--against shop.yaml", 1, ["pilot-light", "base+spare"]), ("--variant base", 1, ["base"])]:
            self.assertEqual([one["name"] for one in self.data(f"compare shop.yaml {words}", code)["designs"]], names, words)

    def test_refuses_a_wrong_list_of_designs(self):
        for changes, error in [({"designs": ["base", "pilot-lite"]}, "did you mean 'pilot-light'"),
                               ({"designs": ["base", "base"]}, "listed twice"), ({"designs": {"base": {}}}, "a list of names"),
                               ({"variants": {"other": {"designs": ["base"]}}}, "designs inside a variant")]:
            self.scenario(**RECOVERY | changes)
            self.assertRegex(self.chokepoint("check", "shop.yaml").stderr, rf"(?s)shop\.yaml:\d+:\d+: error.*{error}")

    def test_only_stated_objectives_decide_the_exit_code(self):
        self.output("compare shop.yaml --variant pilot-light", 0)
        results = self.results("compare shop.yaml --set capabilities.order.slo=null", 0)
        self.assertEqual(results["", "east-lost"]["answer"], "ANSWER_FAILS")

    def test_an_objective_can_be_missed_without_a_fault(self):
        changes = "--set capabilities.order.slo.p95=100ms --set components.db.takes=1s"
        self.assertRegex(self.text(f"compare shop.yaml --variant pilot-light {changes}", 1),
                         r"^The design fails even without a fault\. .* nothing fails .*always p95 \S+ s 100 ms FAILS")

    def test_a_run_that_ends_before_the_recovery_does_not_hold(self):
        results = self.results("compare shop.yaml --variant base --set horizon=30min", 0)
        self.assertEqual(results["", "east-lost"]["answer"], "ANSWER_UNKNOWN")
        self.assertTrue(results["", "east-lost"]["is_lasting"])

    def test_designs_have_their_own_faults(self):
        crash = {"every": "1y", "for": "2h", "down": "db"}
        self.scenario(**RECOVERY | {"variants": {"other": {"faults": {"east-lost": None, "crash": crash}}}})
        faults = [fault for variant, fault in self.results("compare shop.yaml", 1) if variant]
        self.assertEqual(sorted(faults), ["crash", "mail-down"])
        self.assertIn("The design has no such fault.", self.text("compare shop.yaml --table", 1))

    def test_a_named_or_scheduled_fault_is_played_alone(self):
        for words in ("--fault mail-down", "--set faults.mail-down.at=5min"):
            self.assertEqual([day["name"] for day in self.data(f"compare shop.yaml {words}", 0)["days"]], ["mail-down"])

    def test_a_design_without_a_fault_meets_nothing(self):
        self.scenario(**RECOVERY | {"variants": {"drill": {"faults": {"mail-down": {"at": "5min"}}}}})
        text = self.text("compare shop.yaml", 0)
        self.assertIn("No fault was simulated in base. Choose one: east-lost, mail-down.", text)
        self.assertIn("base not tested drill unknown", text)


class Run(Recovery):
    def test_without_a_fault_no_objective_is_met(self):
        self.assertIn("play one with --fault: east-lost or mail-down", self.text("run shop.yaml", 0))
        for words in ("", "--details", "--seeds 2"):
            text = self.text(f"run shop.yaml {words}", 0)
            self.assertRegex(text, "[Nn]ot tested")
            self.assertNotRegex(text, r"\bmet\b(?! by)|can do everything")
        findings = self.data("run shop.yaml", 0)["findings"]
        self.assertEqual(findings["untested_objectives"], ["rto of order", "rpo of order"])

    def test_random_faults_that_do_not_come_are_no_test(self):
        self.assertIn("not tested order", self.text("run shop.yaml --set horizon=1h --at-random", 0))

    def test_a_harmless_fault_is_a_test(self):
        self.assertRegex(self.text("run shop.yaml --fault mail-down", 0), "^shop, mail goes down for 1 h: unknown.* order up 1 h")

    def test_an_rto_that_failed_requests_miss_is_not_counted_as_met(self):
        (self.folder / "errors.yaml").write_text("""
scenario: errors
places: [a, b, c]
components: {web: {in: [a, b, c], replicas: 3, health_check: {disabled: true}}}
capabilities: {buy: {needs: web, slo: {target: 99.9%, rto: 2min}}}
users: {people: {rate: 10/s, uses: buy}}
faults: {lost: {at: 5min, for: 30min, down: a}}
expect: {short: {outage: buy, is: 0s..1min}}
""")
        text = self.text("run errors.yaml", 1)
        self.assertRegex(text, r"FAILS buy 3\d% errors equal to 10 min down 2 min .* the rto of buy\.$")


class Year(Recovery):
    def missed(self, design):
        return {one["objective"]: one for one in design["capabilities"][0]["missed_objectives"]}

    def test_counts_lost_writes_and_missed_objectives(self):
        base, pilot_light = self.data("year shop.yaml", 1)["designs"]
        self.assertFalse(base["capabilities"][0]["is_over_budget"])
        self.assertAlmostEqual(base["lost_writes_s"], 24 * HOUR / 5, delta=HOUR / 50)
        self.assertAlmostEqual(pilot_light["lost_writes_s"], 60 / 5, delta=0.1)
        missed = self.missed(base)
        for objective in ("rto", "rpo"):
            self.assertAlmostEqual(missed[objective]["times"], 1 / 5, delta=0.001)
            self.assertEqual(missed[objective]["faults"], ["east-lost"])
        self.assertEqual(missed["rpo"]["worst_s"], 24 * HOUR)
        self.assertEqual(self.missed(pilot_light), {})
        self.assertIn("base misses rto of order and rpo of order", self.text("year shop.yaml", 1))
        text = self.text("year shop.yaml --all", 1)
        self.assertIn("Lost writes: up to 24 h once in 5 years (east-lost).", text)
        self.assertIn("Misses its rpo of 5 min once in 5 years", text)
        self.assertIn("Meets 99.9% over a year", self.text("year shop.yaml --variant pilot-light --all", 0))

    def test_only_the_long_occurrences_miss_the_rto(self):
        self.scenario(components={"web": {"startup": "0s"}},
                      capabilities={"buy": {"needs": "web", "slo": {"target": "99%", "rto": "40min"}}},
                      faults={"crash": {"every": "1y", "for": "10min..50min", "down": "web"}})
        # A quarter of the lengths exceed 40 minutes; 16 stratified samples find that to one in 16.
        self.assertAlmostEqual(self.missed(self.data("year shop.yaml", 1)["designs"][0])["rto"]["times"], 1 / 4, delta=1 / 16)

    def test_an_overlap_is_reported_but_does_not_change_the_exit_code(self):
        self.scenario(components={"web": {"in": ["a", "b"], "replicas": 2}},
                      capabilities={"buy": {"needs": "web", "slo": {"target": "99%", "rto": "5min"}}},
                      faults={zone + "-lost": {"every": "30d", "for": "6h", "down": zone} for zone in "ab"})
        self.assertRegex(self.text("year shop.yaml --all", 0), "Misses its rto of 5 min .* an overlap of a-lost and b-lost")

    def test_a_design_that_is_always_slow_misses_its_slo(self):
        changes = "--set capabilities.order.slo.p95=100ms --set components.db.takes=1s"
        text = self.text(f"year shop.yaml --all --variant pilot-light {changes}", 1)
        self.assertIn("Misses its p95 of 100 ms even when nothing fails.", text)


class SameVerdict(Recovery):
    """`run`, `compare`, `year` and a sweep agree, and only stated objectives decide an exit code."""

    def shop(self, fault, slo=None, web=None, users=None, **more):
        buy = {"needs": "web"} | ({"slo": {"target": "99%"} | slo} if slo is not None else {})
        self.scenario(components={"web": {"startup": "0s"} | (web or {})}, capabilities={"buy": buy},
                      users={"people": {"rate": "5/s", "uses": "buy"} | (users or {})},
                      faults={"it": {"every": "1y"} | fault}, **more)

    def sweep(self, **more):
        self.sweeps = getattr(self, "sweeps", 0) + 1
        self.write("sweep.yaml", {"sweep": "s", "scenario": "shop.yaml", "runs": 2} | more)
        return self.data(f"sweep run sweep.yaml --out swept-{self.sweeps}", 0)["points"]

    def check(self, answer, reason, code=0, others=0):
        judgement = self.data("run shop.yaml --fault it", code)["judgement"]
        self.assertEqual((judgement["answer"], judgement["faults"]), ("ANSWER_" + answer, ["it"]))
        self.assertRegex(judgement["reason"], reason)
        self.assertEqual(self.results("compare shop.yaml", code)["", "it"]["answer"], judgement["answer"])
        self.assertEqual(self.data("year shop.yaml", others)["designs"][0]["judgements"][0]["answer"], judgement["answer"])
        point = self.sweep(set=["faults.it.every=null", "faults.it.at=10min"])[0]
        self.assertEqual(point[{"HOLDS": "runs_holding", "FAILS": "runs_failing", "UNKNOWN": "runs_unknown"}[answer]], "2")

    def test_a_default_objective(self):
        self.shop({"down": "web", "for": "5min"})
        self.check("FAILS", "default limit 1 min")
        self.assertRegex(self.text("run shop.yaml --fault it", 0), r"FAILS buy down 5 min.* 1 min \(default\)")

    def test_a_stated_rto(self):
        self.shop({"down": "web", "for": "5min"}, {"rto": "10min"})
        self.check("HOLDS", "^$")
        self.shop({"down": "web", "for": "20s"}, {"rto": "10s"})
        self.check("FAILS", r"buy down .* \(limit 10 s\)", 1, 1)

    def test_errors_that_also_occur_without_the_fault(self):
        self.shop({"slow": "web", "by": "1ms", "for": "1h"}, web={"replicas": 1, "rate_limit": "4/s"})
        self.check("HOLDS", "Without any fault")
        self.shop({"failing": "web", "share": "20%", "for": "1h"})
        self.check("FAILS", r"buy 20% errors")

    def test_errors_without_an_end_count_by_their_share(self):
        for share, slo, answer in ("3%", {"rto": "2h"}, "FAILS"), ("0.5%", None, "HOLDS"):
            self.shop({"failing": "web", "share": share}, slo, users={"rate": "2/s"})
            self.check(answer, *(("buy 3% errors", 1, 1) if slo else ("^$",)))
            report = json.loads(self.chokepoint("search", "shop.yaml", "--max-failures", "1", "--json").stdout)
            rows = {row["event"]: row["answer"] for row in report[0]["events"]}
            self.assertEqual(rows["fault"], "ANSWER_" + answer)

    def test_slow_answers(self):
        self.shop({"slow": "web", "by": "1s", "for": "20min"}, {"p95": "500ms"})
        self.check("FAILS", "buy p95 .*limit 500 ms", 1, 1)
        late = self.data("run shop.yaml --fault it --set faults.it.at=1d", 1)
        self.assertEqual(late["judgement"]["answer"], "ANSWER_FAILS", "a day without the fault must not hide it")

    def test_a_split_brain(self):
        standby = {"in": "b", "takes": "1s", "fenced": False}
        self.shop({"cut_off": "a", "for": "10min"}, {"rto": "1h", "rpo": "1h"}, places=["a", "b"],
                  web={"type": "database", "in": "a", "standby": standby})
        self.check("FAILS", "split brain")
        self.assertIn("no fencing 1 y split brain none FAILS", self.text("year shop.yaml", 0))

    def test_an_assumption_about_what_is_hit(self):
        self.shop({"down": "web", "for": "20s"}, assumptions={"start": {"text": "web starts at once.", "about": "web"}})
        self.check("UNKNOWN", "web starts at once")

    def test_a_component_that_may_be_in_the_lost_place(self):
        self.shop({"down": "a", "for": "1h"}, places=["a", "b"])
        self.check("UNKNOWN", "In which zones does web run")

    def test_nothing_fails_is_judged_at_the_peak(self):
        self.shop({"down": "web", "for": "5s"}, web={"replicas": 1, "rate_limit": "10/s"},
                  users={"demand": {"period": "1d", "points": [{"at": "0s", "level": "10%"}, {"at": "12h", "level": "300%"}]}})
        self.assertEqual(self.results("compare shop.yaml", 0)["", ""]["answer"], "ANSWER_FAILS")

    def test_without_a_fault_nothing_holds(self):
        self.assertEqual(self.data("run shop.yaml", 0)["judgement"]["answer"], "ANSWER_UNKNOWN")
        point = self.sweep()[0]
        self.assertEqual((point["runs_holding"], point["runs_without_fault"]), ("0", "2"))
        counts = [(one["runs"], one["runs_untested"], "met" in one) for one in point["expectations"]]
        self.assertEqual(counts, [("2", "2", True)] * 2)
        self.assertIn("No run played a fault", self.text("sweep report swept-1", 0))


class NoFalseHolds(Recovery):
    def answer(self, faults, slo=None, web=None, **rest):
        self.scenario(**{"places": ["campus/north", "campus/south"], "components": {"web": {"in": "campus", **(web or {})}},
                         "capabilities": {"buy": {"needs": "web", "slo": {"target": "99%", **(slo or {})}}},
                         "users": {"people": {"rate": "2/s", "uses": "buy"}}, "faults": faults, **rest})
        return json.loads(self.chokepoint("run", "shop.yaml", "--json").stdout)["judgement"]["answer"]

    def test_a_long_run_hides_no_slow_hour(self):
        slow = {"at": "10min", "for": "1h", "slow": "web/0", "by": "800ms"}
        blip = {"at": "10h", "for": "1s", "slow": "web", "by": "1ms"}
        faults = {"slow": slow, "blip": blip}
        web = {"replicas": 3, "health_check": {"timeout": "2s"}}
        self.assertEqual(self.answer(faults, {"p95": "300ms"}, web, horizon="12h"), "ANSWER_FAILS")
        self.assertEqual(self.answer(faults, {"p95": "300ms"}, {"replicas": 3}, horizon="12h"), "ANSWER_UNKNOWN",
                         "a check with a short timeout would remove the slow replica")

    def test_what_is_not_stated_is_unknown(self):
        self.assertEqual(self.answer({"zone": {"at": "10min", "for": "1h", "down": "any zone"}}), "ANSWER_UNKNOWN")
        teams = {"ops": {"watches": {"destroyed": "web"}, "runbook": {"restore": {"takes": "20min", "rebuild": "web"}}}}
        self.assertEqual(self.answer({"drop": {"at": "10min", "destroyed": "web"}}, {"rto": "2h"}, teams=teams), "ANSWER_UNKNOWN")
        guess = {"load": {"text": "the capacity is a guess", "topic": "capacity"}}
        rush = {"at": "10min", "for": "10min", "busy": "people", "by": "3x"}
        self.assertEqual(self.answer({"rush": rush}, assumptions=guess), "ANSWER_UNKNOWN")


if __name__ == "__main__":
    unittest.main()
