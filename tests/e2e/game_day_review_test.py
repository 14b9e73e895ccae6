"""The loop from game days to `calibrate` and to the review, with records that are made from real plans."""
import json
import pathlib
import shlex
import subprocess
import sys
import tempfile
import unittest

PROGRAM = sys.argv[1]
SHOP = """# Two zones.
scenario: shop
places: [a, b]
components:
  web: {in: [a, b], takes: 20ms, health_check: {every: 1s}, needs: [db, pay]}  # a guess
  db: {in: a, replicas: 1, startup: 1s, health_check: {every: 1s}, standby: {in: b, takes: 5s}}
  pay: {in: [a, b], replicas: 2, health_check: {every: 1s}}
capabilities: {buy: {needs: web, slo: {target: 99%, rto: 40s}}}
users: {buyers: {rate: 2/s, uses: buy}}
faults:
  a-lost: {every: 1y, for: 1min, down: a}
variants:
  quick: {components: {web: {takes: 2ms}}}
  bigger: {components: {web: {replicas: 4}}}
"""
STAGING = """deployment: staging
places:
  a: {agents: [a], interface: uplink, networks: [10.0.1.0/24]}
  b: {agents: [b], interface: uplink, networks: [10.0.2.0/24]}
components:
  web: {members: [{agent: a, process: web, service: web}, {agent: b, process: web, service: web}]}
  db: {members: [{agent: a, process: db, service: db}], standby: {agent: b, process: db, service: db}}
  pay: {members: [{agent: a, process: pay, service: pay}, {agent: b, process: pay, service: pay}]}
probes: {buy: {every: 500ms}}
budget: {buy: {outage: 5min}}
"""
SEARCH = ("search", "shop.yaml", "--max-failures", "1", "--game-days", "records")
# Which game days count does not depend on the simulated answers.
ONE_RUN = ("--max-runs", "1")
CORRECTION = "components.web.takes=70ms"


class Loop(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "shop.yaml").write_text(SHOP)
        (self.folder / "staging.yaml").write_text(STAGING)
        (self.folder / "records").mkdir()
        self.days = 0

    def chokepoint(self, *words, codes=(0,)):
        done = subprocess.run([PROGRAM, *words], cwd=self.folder, text=True, capture_output=True, check=False)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        return done.stdout

    def play(self, answer, *flags, corrected=False, prediction="RESULT_MET", whole_digest=False):
        """Plans a game day, and records its first run as if staging had given this answer."""
        self.days += 1
        self.chokepoint("gameday", "plan", "shop.yaml", *flags, *(["--set", CORRECTION] if corrected else []), "--seeds", "1",
                        "--deployment", "staging.yaml", "--out", f"plan-{self.days}.json")
        plan = json.loads((self.folder / f"plan-{self.days}.json").read_text())
        changes = [word for change in plan["overrides"] for word in ("--set", change)]
        record = json.loads(self.chokepoint("run", "shop.yaml", "--variant", plan["variant"] or "base", *changes,
                                            "--json", codes=(0, 1)))
        if not whole_digest:
            record["digest"] = plan["digest"]
        record["judgement"] = {"answer": f"ANSWER_{answer}", "reason": "buy is down for 50 s"}
        record["game_day"] = {"id": f"day-{self.days}", "started_at": self.days, "pace": 1, "resolution_s": {"buy": 1},
                              "prediction": {"result": prediction}, "corrections": plan["corrections"]}
        if corrected:
            record["game_day"].update(baseline={}, corrections=[{"overrides": [CORRECTION], "text": "web is slower."}])
        (self.folder / f"records/{self.days}").mkdir()
        (self.folder / f"records/{self.days}/record.json").write_text(json.dumps(record))

    def review(self, *flags):
        [report] = json.loads(self.chokepoint(*SEARCH, "--json", *flags))
        checks = {row["event"]: row["game_day"]["text"] for row in report["events"] if "game_day" in row}
        return checks, report["game_days"]

    def test_the_next_command_plays_a_game_day_that_counts(self):
        for played in range(3):
            checks, days = self.review()
            self.assertEqual((len(checks), days["ignored"]), (played, []))
            words = shlex.split(days["next_command"])
            self.assertEqual(words[:4], ["chokepoint", "gameday", "run", "shop.yaml"])
            self.play("HOLDS" if played < 2 else "FAILS", *words[4:])
        checks, days = self.review()
        self.assertEqual((len(checks), days["ignored"]), (3, []))
        self.assertRegex(checks["zone"], r"^confirmed by game day day-\d \(a-lost\); 1 of 2 failures played$")

    def test_the_latest_game_day_of_a_failure_counts(self):
        self.play("FAILS", "--fault", "a-lost")
        text = self.chokepoint(*SEARCH)
        self.assertIn("Game days confirm 0 of 7 answers, and contradict 1.", " ".join(text.split()))
        self.assertIn("a zone is lost  contradicted by game day day-1 (a-lost): buy is down for 50 s", text)
        self.play("HOLDS", "--fault", "a-lost")
        self.assertIn("confirmed by game day day-2", self.review()[0]["zone"])
        self.assertEqual(self.observed(), [])

    def observed(self, *flags):
        """The ids of the failed game days, which must come first."""
        [report] = json.loads(self.chokepoint(*SEARCH, "--json", *flags))
        ids = [finding["id"] for finding in report["findings"] if "game_day" in finding]
        self.assertEqual([finding["id"] for finding in report["findings"][:len(ids)]], ids)
        return ids

    def test_a_failed_game_day_is_a_finding_without_any_matching_row(self):
        self.play("FAILS", "--set", "faults.odd={every: 1y, for: 20s, slow: pay/1, by: 77ms}", "--set",
                  "faults.odder={every: 1y, for: 20s, down: web/1}", "--fault", "odd", "--fault", "odder")
        self.assertEqual(self.observed(), ["game-day:odd+odder"])
        text = self.chokepoint(*SEARCH, "--sarif", "out.sarif", "--markdown", "out.md")
        self.assertIn("\n\nFAILS  a game day failed (odd, odder): buy is down for 50 s\n", text)
        self.assertIn("Observed in game day day-1", text)
        self.assertNotIn("Not counted: day-", text)
        self.assertIn("a game day failed (odd, odder)", (self.folder / "out.md").read_text())
        first = json.loads((self.folder / "out.sarif").read_text())["runs"][0]["results"][0]
        self.assertEqual((first["ruleId"], first["partialFingerprints"]), ("game-day", {"findingId/v1": "game-day:odd+odder"}))
        (self.folder / "old.json").write_text(self.chokepoint(*SEARCH, "--json"))
        self.assertIn("\nFAILS  a game day failed", self.chokepoint(*SEARCH, "--baseline", "old.json"))

    def test_a_shorter_fault_clears_no_failure_and_a_trial_is_none(self):
        self.play("FAILS", "--fault", "a-lost")
        self.play("HOLDS", "--fault", "a-lost", "--for", "9s")
        self.assertEqual(self.observed(), ["game-day:a-lost"])
        path = self.folder / "records/1/record.json"
        record = json.loads(path.read_text())
        record["game_day"]["trial"] = {}
        path.write_text(json.dumps(record))
        self.assertEqual(self.observed(), [])

    def test_weak_evidence_and_other_designs_confirm_nothing(self):
        self.play("HOLDS", "--fault", "a-lost", "--for", "9s")
        self.play("UNKNOWN", "--fault", "a-lost")
        self.play("HOLDS", "--fault", "a-lost", "--variant", "quick", corrected=True)
        self.play("HOLDS", "--fault", "a-lost", "--set", "components.web.needs.db.optional=true")
        checks, days = self.review()
        self.assertEqual(checks, {})
        for day, reason in enumerate(("ended too soon", "is unknown", "the design was 'quick'", "another design"), 1):
            self.assertRegex("\n".join(days["ignored"]), f"day-{day}, because .*{reason}")

    def test_moved_copies_make_another_design(self):
        (self.folder / "staging.yaml").write_text(STAGING.replace("standby: {agent: b", "standby: {agent: a"))
        self.play("FAILS", "--fault", "a-lost")
        checks, days = self.review()
        self.assertEqual(checks, {})
        self.assertIn("another design", days["ignored"][0])

    def test_a_changed_scenario_loses_its_confirmations(self):
        self.play("HOLDS", "--fault", "a-lost")
        (self.folder / "shop.yaml").write_text(SHOP.replace("takes: 5s", "takes: 6s"))
        checks, days = self.review(*ONE_RUN)
        self.assertEqual((checks, days["ignored"]), ({}, ["Not counted: day-1, because the scenario has changed since."]))

    def write_faults(self, faults, text=SHOP):
        (self.folder / "shop.yaml").write_text(text.replace("faults:\n", f"faults:\n  {faults}\n"))

    def test_history_belongs_to_the_design_and_the_played_fault(self):
        self.write_faults("old: {at: 20s, for: 5s, down: web}")
        self.play("FAILS", "--fault", "a-lost", "--alone")
        self.write_faults("new: {at: 1h, for: 5s, slow: pay, by: 1s..2s}", SHOP.replace("1y", "30d..60d") + "about: Ours.\n")
        self.assertEqual(self.observed(*ONE_RUN), ["game-day:a-lost"])
        (self.folder / "shop.yaml").write_text(SHOP.replace("for: 1min", "for: 2min"))
        self.assertEqual(self.observed(*ONE_RUN), [])

    def test_calibration_plays_no_fault_that_came_later(self):
        self.write_faults("old: {at: 20s, for: 5s, down: web}")
        self.play("HOLDS", "--fault", "a-lost", "--alone", corrected=True)
        self.write_faults("new: {at: 20s, for: 1min, down: pay}")
        done = subprocess.run([PROGRAM, "calibrate", "shop.yaml", "records", "--seeds", "2"], cwd=self.folder, text=True,
                              capture_output=True, check=False)
        self.assertEqual((done.returncode, done.stderr), (0, ""), done.stdout)

    def test_a_record_of_version_0_7_outlives_an_added_fault(self):
        self.play("FAILS", "--fault", "a-lost", whole_digest=True)
        self.write_faults("new: {at: 20s, for: 5s, down: pay}")
        self.assertEqual(self.observed(*ONE_RUN), ["game-day:a-lost"])

    def test_the_objectives_of_a_bad_day_make_no_other_design(self):
        (self.folder / "days.yaml").write_text("bad_days: ours\ndays: [{name: zone, rto: 9s, phases: [{down: a, for: 1min}]}]\n")
        self.play("FAILS", "--against", "days.yaml", "--day", "zone")
        self.assertEqual(self.observed(), ["game-day:zone"])

    def test_a_simulated_run_predicts_the_game_day_of_its_design(self):
        self.play("HOLDS", "--fault", "a-lost")
        changes = json.loads((self.folder / "plan-1.json").read_text())["overrides"]
        self.chokepoint("run", "shop.yaml", *(f"--set={change}" for change in changes), "--out", "run")
        self.chokepoint("compare", "run", "records/1")

    def test_a_calibrated_variant_keeps_its_origin_and_its_confirmations(self):
        self.play("HOLDS", "--fault", "a-lost", corrected=True)
        self.chokepoint("calibrate", "shop.yaml", "records", "--seeds", "2", "--out", "shop.yaml")
        written = (self.folder / "shop.yaml").read_text()
        self.assertTrue(written.startswith(SHOP))
        design = json.loads(self.chokepoint("run", "shop.yaml", "--variant", "calibrated", "--json"))["design"]
        self.assertEqual(design["components"]["web"]["takes"]["to"], 0.07)
        self.assertEqual(design["origins"]["components-web-takes"],
                         {"type": "game day", "resource": CORRECTION, "file": "records/1", "line": 0, "lines": []})
        for variant, is_confirmed in (("base", True), ("calibrated", True), ("quick", False), ("bigger", False)):
            self.assertEqual("zone" in self.review("--variant", variant, *ONE_RUN)[0], is_confirmed, variant)
        self.assertEqual(self.review("--variant", "calibrated", "--set", "components.web.takes=1ms", *ONE_RUN)[0], {})

    def measure(self, timeout):
        """Writes the variant as a measurement does. Its new needs are not in the order of their names."""
        needs = {"mail.optional": "true", "cache.optional": "true", "db.timeout": timeout}
        origins = {f"components-web-needs-{path.replace('.', '-')}":
                   {"type": "trial", "resource": f"components.web.needs.{path}={value}"} for path, value in needs.items()}
        web = "{needs: {mail: {optional: true}, cache: {optional: true}, db: {timeout: %s}}}" % timeout
        (self.folder / "shop.yaml").write_text(SHOP.replace("capabilities:", "  mail: {}\n  cache: {}\ncapabilities:") +
                                               f"  measured: {{components: {{web: {web}}}, origins: {json.dumps(origins)}}}\n")

    def test_a_measurement_hides_no_failed_game_day(self):
        self.measure("1s")
        self.play("FAILS", "--fault", "a-lost")
        self.assertEqual(self.observed("--variant", "measured", *ONE_RUN), ["game-day:a-lost"])
        self.play("HOLDS", "--fault", "a-lost")
        self.play("FAILS", "--fault", "a-lost", "--variant", "measured")
        self.measure("2s")
        self.assertEqual(self.observed("--variant", "measured", *ONE_RUN), ["game-day:a-lost"])

    def test_a_missing_folder_is_an_error(self):
        self.chokepoint("search", "shop.yaml", "--game-days", "recods", codes=(2,))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
