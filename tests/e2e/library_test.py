"""The scenarios that the program carries, in a folder without any file, and what results call their money."""

import json
import os
import re
import subprocess
import unittest
import urllib.request
from pathlib import Path

from workspace import PROGRAM, Workspace

ROOT = Path(__file__).parents[2]
LIBRARY = ROOT / "scenarios/library"


class Commands(Workspace):
    def output(self, *words):
        done = self.chokepoint(*words)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def refusal(self, *words):
        done = self.chokepoint(*words)
        self.assertEqual((done.returncode, done.stdout), (2, ""), done.stderr)
        return done.stderr


class ByName(Commands):
    def test_lists_every_incident_design_and_example_on_one_line(self):
        listed = json.loads(self.output("library", "--json"))["scenarios"]
        files = {str(path.relative_to(LIBRARY)) for path in LIBRARY.rglob("*.yaml") if path.parent.name != "gamedays"}
        self.assertEqual({one["file"] for one in listed}, files)
        text = self.output("library")
        for one in listed:
            self.assertRegex(text, rf" {one['name']} +{re.escape(one['summary'])}\n")
            printed = self.output("library", one["name"])
            self.assertEqual(one["full_name"], (LIBRARY / one["file"]).stem)
            self.assertIn("\nscenario: ", "\n" + printed)
            self.assertTrue((LIBRARY / one["file"]).read_text(encoding="utf-8").endswith(printed))
            self.assertNotIn("$schema", printed)
        self.output("check", *(one[key] for one in listed for key in ("name", "full_name")))

    def test_a_copy_is_the_same_design_and_overwrites_nothing(self):
        self.output("library", "retry-storm", "--out", "mine.yaml")
        named, copied = (json.loads(self.output("run", one, "--json")) for one in ("retry-storm", "mine.yaml"))
        self.assertEqual(named["digest"], copied["digest"])
        self.assertEqual(named["reproduce"], "chokepoint run retry-storm --seed 1")
        self.assertIn("exists already", self.refusal("library", "shop", "--out", "mine.yaml"))
        self.assertEqual((self.folder / "mine.yaml").read_text(), self.output("library", "retry-storm"))

    def test_commands_take_a_name(self):
        self.write("sweep.yaml", {"sweep": "twice", "scenario": "starter", "runs": 2})
        for words in (["compare", "starter"], ["year", "first"], ["explain", "starter", "horizon"],
                      ["search", "starter", "--max-failures", "1", "--baseline", "starter"],
                      ["report", "starter"], ["sweep", "run", "sweep.yaml", "--out", "swept"]):
            done = self.chokepoint(*words)
            self.assertIn(done.returncode, (0, 1), done.stderr)  # `first` is over its budget
        self.assertIn("starter", (self.folder / "report.html").read_text(encoding="utf-8"))
        for words in (["init", "starter", "--cluster", "no-cluster.json"], ["calibrate", "starter", "no-game-day"]):
            self.assertNotIn("starter: error", self.chokepoint(*words).stderr)

    def test_a_file_wins_and_a_missing_file_is_never_replaced(self):
        self.assertIn("for the scenario of the library, write 'shop'", self.refusal("run", "shop.yaml"))
        self.assertIn("no such file", self.refusal("run", "./shop"))
        self.scenario(scenario="mine")
        self.assertIn("for your file, write shop.yaml", self.chokepoint("check", "shop").stderr)
        (self.folder / "shop.yaml").rename(self.folder / "shop")
        self.assertEqual(json.loads(self.output("run", "shop", "--json"))["scenario"], "mine")

    def test_an_unknown_name_suggests_near_ones(self):
        for command in ("run", "library", "studio"):
            for word in ("may-2062", "May", "coinbase"):
                self.assertIn("did you mean 'may-2026'?", self.refusal(command, word))
            self.assertIn("`chokepoint library` lists", self.refusal(command, "zzz"))

    def test_a_fix_says_how_to_get_a_copy(self):
        said = self.output("search", "starter", "--fix", "safer", "--max-failures", "1")
        self.assertEqual(list(self.folder.iterdir()), [])
        self.assertIn("  chokepoint library starter --out starter.yaml\n  chokepoint search starter.yaml --fix safer\n", said)

    def test_bash_offers_names_and_files(self):
        (self.folder / "mayday.yaml").touch()
        script = 'source "$0"; COMP_WORDS=(chokepoint run may) COMP_CWORD=2; _chokepoint; echo "${COMPREPLY[@]}"'
        offered = subprocess.check_output(["bash", "-c", script, ROOT / "cli/completions/chokepoint.bash"], text=True,
                                          cwd=self.folder, env={"PATH": f"{Path(PROGRAM).parent}:{os.environ['PATH']}"})
        self.assertEqual(offered.split(), ["may-2026", "mayday.yaml"])

    def test_the_studio_saves_a_new_file(self):
        (self.folder / "starter.yaml").write_text("mine")
        studio = self.enterContext(subprocess.Popen([PROGRAM, "studio", "starter"], cwd=self.folder, text=True,
                                                    stdout=subprocess.PIPE))
        self.addCleanup(studio.terminate)
        address = studio.stdout.readline().split()[0]
        self.assertIn("starter-2.yaml", studio.stdout.readline())
        browser = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        token = re.search(r'name="token" content="(\w+)"', browser.open(address).read().decode())[1]
        file = json.load(browser.open(address + "api/file"))
        self.assertEqual(file["text"], self.output("library", "starter"))
        self.assertFalse((self.folder / "starter-2.yaml").exists())
        for _ in range(2):
            file["text"] += "# changed\n"
            headers = {"X-Chokepoint-Token": token, "Content-Type": "application/json"}
            file = json.load(browser.open(urllib.request.Request(address + "api/file", json.dumps(file).encode(), headers)))
        self.assertTrue((self.folder / "starter-2.yaml").read_text().endswith("# changed\n# changed\n"))
        self.assertEqual((self.folder / "starter.yaml").read_text(), "mine")
        again = self.enterContext(subprocess.Popen([PROGRAM, "studio", "starter"], cwd=self.folder, text=True,
                                                   stdout=subprocess.PIPE))
        self.addCleanup(again.terminate)
        again.stdout.readline()
        self.assertIn("Continuing with starter-2.yaml", again.stdout.readline())


class OnlyWhatIsKnown(Commands):
    def test_may_2026_claims_no_views_no_cost_and_no_prediction(self):
        text = " ".join(self.output("run", "may-2026").split())
        self.assertRegex(text, r"viewing balances for (5 h 5|6 h).* missed trading volume (6\.99|7) billion USD")
        self.assertRegex(text, "expectations 16 of 16 met, by fitting rather than prediction")
        self.assertNotRegex(text, "stays? up|costs")

    def test_may_2026_names_both_causes_and_its_guess(self):
        text = " ".join(self.output("run", "may-2026").split())
        self.assertRegex(text, "23:48 1 h 41 min Kafka loses servers .* control plane fails. Trading stops, and waits for Kafka")
        self.assertRegex(text, "01:29 .* The matching engine has no quorum. Trading waits for Kafka and the matching engine")
        for shown in (text, self.output("compare", "may-2026", "--variant", "base", "--variant", "three-zones")):
            self.assertRegex(" ".join(shown.split()), "assumed Trading depends on Kafka.* This is a guess")

    def test_may_2026_needs_more_than_a_short_loss_of_cooling(self):
        text = self.output("run", "may-2026", "--set", "faults.chillers-fail={for: 20min, fades_over: 1min}",
                           "--set", "expect=null")
        self.assertIn("Every capability stays up.", text)

    def test_an_outage_that_outlasts_its_cause_names_the_step_that_it_waits_for(self):
        text = self.output("run", "may-2026", "--variant", "base+log", "--set", "faults.standby-not-ready=null",
                           "--set", "components.matching-engine.standby.automatic=true")
        self.assertIn('halted until responders finish "verify state"', " ".join(text.split()))

    def test_volume_and_cost_stay_apart(self):
        self.scenario(capabilities={"buy": {"needs": "web", "value": "1EUR"},
                                    "swap": {"needs": "web", "value": "1kEUR", "value_is": "turnover"}},
                      users={"people": {"rate": "2/s", "uses": ["buy", "swap"]}},
                      faults={"lost": {"at": "5min", "every": "30d", "for": "5min", "down": "db"}},
                      variants={"same": {"about": "The same."}})
        self.assertRegex(self.output("run", "shop.yaml"), r"cost +\d{3} EUR\n +missed turnover +\d{3},\d{3} EUR")
        self.assertRegex(self.output("compare", "shop.yaml"), r" cost +missed turnover")
        record = json.loads(self.output("run", "shop.yaml", "--json"))
        self.assertEqual([cost["what"] for cost in record["costs"]], ["missed turnover", "value lost"])
        self.assertEqual(record["findings"]["cost_label"], "cost and missed turnover")
        self.assertEqual(json.loads(self.output("year", "shop.yaml", "--json"))["value_label"], "missed turnover and value lost")
        year = " ".join(self.output("year", "shop.yaml").split())
        self.assertRegex(year, r"Failures cost \d,\d00 EUR .* missed turnover [\d.]+ M EUR")

    def test_a_loan_on_stolen_tokens_is_no_second_loss(self):
        record = json.loads(self.output("run", "kelp", "--json"))
        self.assertEqual([cost["what"] for cost in record["costs"]], ["stolen", "bad debt"])
        self.assertAlmostEqual(record["findings"]["cost"], 292e6, delta=1)

    def test_seeds_say_how_often_with_an_interval(self):
        self.scenario()
        # Wilson's interval for 10 of 10 begins at 10 / (10 + 1.96 ** 2).
        self.assertRegex(self.output("run", "shop.yaml", "--seeds", "10"), r"buy .* 10 of 10 runs +72% to 100%")

    def test_known_racks_must_name_a_replica(self):
        for name, message in (("wbe/0", "did you mean 'web'?"), ("web", "is not a replica"), ("web/x", "is not a replica")):
            self.scenario(places={"a": {"cooling": {"heating": "1degC/min", "trip": "40degC", "trip_of": {name: "30degC"}}}})
            self.assertIn(message, self.refusal("check", "shop.yaml"))


if __name__ == "__main__":
    unittest.main()
