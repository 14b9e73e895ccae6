"""For drawn designs, every format states the same status and figures for each result."""
import json
import random
import re
import unittest
import xml.etree.ElementTree as ElementTree

from day_workspace import DayWorkspace
from further import usual_or_further

SEEDS = range(usual_or_further(3, 6))
WORDS = {"ANSWER_HOLDS": "holds", "ANSWER_FAILS": "FAILS", "ANSWER_UNKNOWN": "unknown"}
DAYS = {"bad_days": "ours", "days": [
    {"name": "zone", "every": "4y", "phases": [{"down": "any zone", "for": "2h"}]},
    {"name": "errors", "every": "1y", "phases": [{"failing": "any database", "for": "20min"}]}]}


def drawn_design(seed):
    draw = random.Random(seed)
    database = {"type": "database", "in": "a", "backup": "1h"}
    if draw.random() < .6:
        database["standby"] = {"in": "b", "takes": f"{draw.choice([20, 90, 400])}s", "behind": draw.choice(["0s", "5s"])}
    journeys = {"buy": {"needs": "web", "value": "2USD", "slo": {"target": "99.9%", "rto": f"{draw.choice([1, 5, 45])}min"}}}
    if draw.random() < .5:
        journeys["read"] = {"needs": draw.choice(["web", "db"])}
    return {"scenario": "drawn", "places": ["a", "b"], "capabilities": journeys,
            "components": {"web": {"in": ["a", "b"], "replicas": draw.choice([2, 4]), "needs": ["db", "pay"]},
                           "db": database, "pay": {"type": "external"}},
            "users": {name + "ers": {"rate": "5/s", "uses": name} for name in journeys}}


def flat(text):
    """Without line breaks, and without the escapes of Markdown and SARIF."""
    return " ".join(text.replace("\\", "").split())


class SameWords(DayWorkspace):
    def output(self, *words):
        return self.chokepoint(*words).stdout

    def test_a_finding_reads_the_same_in_every_format(self):
        seen = 0
        for seed in SEEDS:
            self.write("design.yaml", drawn_design(seed))
            review = json.loads(self.output("search", "design.yaml", "--json"))[0]
            screen = self.output("search", "design.yaml")
            self.assertLessEqual(len(screen.splitlines()), 35)
            markdown = flat(self.output("search", "design.yaml", "--markdown", "-"))
            sarif = json.loads(self.output("search", "design.yaml", "--sarif", "-"))["runs"][0]["results"]
            messages = {one["partialFingerprints"]["findingId/v1"]: flat(one["message"]["text"]) for one in sarif}
            for finding in review["findings"]:
                if finding["id"] not in review["overview"]["listed"]:
                    continue
                seen += 1
                with self.subTest(seed=seed, finding=finding["id"]):
                    self.assertIn(f"{finding['number']}. FAILS {finding['summary']}", flat(screen))
                    self.assertIn("FAILS: " + finding["summary"], markdown)
                    self.assertTrue(messages[finding["id"]].startswith(finding["summary"]))
                    replay = flat(self.output("run", "design.yaml", "--finding", finding["id"]))
                    for figure in re.findall(r"down (?:\d+ (?:h|min|s) ?)+(?= \()", finding["summary"])[:1]:
                        self.assertIn(figure, replay)
        self.assertGreater(seen, len(SEEDS))

    def test_a_cell_reads_the_same_in_every_format_and_in_its_own_run(self):
        self.write("days.yaml", DAYS)
        compare = ["compare", "design.yaml", "--against", "days.yaml"]
        for seed in SEEDS:
            self.write("design.yaml", drawn_design(seed))
            table = json.loads(self.output(*compare, "--json"))
            markdown = flat(self.output(*compare, "--markdown", "-"))
            screen = flat(self.output(*compare, "--table"))
            junit = ElementTree.fromstring(self.output(*compare, "--junit", "-"))
            cases = {one.get("name"): one for one in junit.iter("testcase")}
            for day in table["days"]:
                cell = day["cells"][0]
                if not day["name"]:
                    continue
                with self.subTest(seed=seed, day=day["name"]):
                    status = WORDS[cell["judgement"]["answer"]]
                    run = flat(self.output("run", "design.yaml", "--against", "days.yaml", "--day", day["name"]))
                    self.assertIn(f": {status}.", run)
                    verdicts = [one.get("message") for one in cases[day["title"]]]
                    self.assertEqual([one.split(":")[0].split(".")[0] for one in verdicts], [] if status == "holds" else [status])
                    for figure in re.findall(r"down (?:\d+ (?:h|min|s) ?)+(?= \()", cell["harm_text"]):
                        for text in [run, markdown, *verdicts]:
                            self.assertIn(figure, text)
                    self.assertRegex(markdown, rf"\| {day['title']}[^|]*\| {status}\b")
                    self.assertRegex(screen, rf"{day['title']}\S* (\S+ )?{status}\b")

    def page_data(self, result):
        self.write("result.json", json.loads(result))
        self.chokepoint("report", "result.json", "-o", "page.html")
        return json.loads(re.search(r'id="report">(.*?)</script>', (self.folder / "page.html").read_text(), re.S)[1])

    def test_a_run_reads_the_same_in_the_terminal_and_on_its_page(self):
        run = ["run", "design.yaml", "--failure", "place:a"]
        for seed in SEEDS:
            self.write("design.yaml", drawn_design(seed))
            screen = flat(self.output(*run))
            briefing = self.page_data(self.output(*run, "--json"))["run_briefings"][0]
            journeys = next(section for section in briefing["sections"] if section["id"] == "journeys")
            with self.subTest(seed=seed):
                self.assertIn(f"{briefing['title']}: {briefing['answer']['text']}.", screen)
                self.assertTrue(journeys["rows"])
                for row in journeys["rows"]:
                    self.assertIn(flat(" ".join(cell["text"] for cell in row["cells"])), screen)

    def test_a_risk_reads_the_same_in_the_terminal_and_on_its_page(self):
        self.write("days.yaml", DAYS)
        year = ["year", "design.yaml", "--against", "days.yaml"]
        for seed in SEEDS:
            self.write("design.yaml", drawn_design(seed))
            screen = flat(self.output(*year, "--all"))
            page = self.page_data(self.output(*year, "--json"))
            register = (page["years"] + page["design_tables"])[0]["risk_register"]
            with self.subTest(seed=seed):
                self.assertIn(flat(register["headline"]), screen)
                for journey in register["journeys"]:
                    self.assertIn(flat(f"{journey['name']} {journey['cells'][0]['text']}"), screen)
                self.assertTrue(register["sections"][0]["risks"])
                for risk in register["sections"][0]["risks"]:
                    facts = [risk["every"], risk["harm"], risk["limit"], WORDS[risk["answer"]], risk["cells"][0]["text"]]
                    self.assertIn(flat(" ".join(facts)), screen.replace("?", ""))


class NothingIsCut(DayWorkspace):
    def test_the_runs_at_the_ends_are_all_listed(self):
        design = drawn_design(1)
        design["components"]["db"]["standby"] = {"in": "b", "takes": "between 10s and 5min", "behind": "between 0s and 9s"}
        self.write("design.yaml", design)
        screen = self.chokepoint("run", "design.yaml", "--failure", "place:a", "--ends").stdout
        self.assertNotIn("more]", screen[screen.index("Runs at the ends"):])

    def test_the_phases_of_a_day_have_no_numbered_names(self):
        screen = self.chokepoint("run", "exchange", "--fault", "signers-deceived").stdout
        self.assertIn("signers-deceived", screen)
        self.assertNotRegex(screen, r"signers-deceived-\d|more fault")

    def test_markdown_has_all_designs_of_a_register_with_the_causes(self):
        variants = {f"v{count}": {"components": {"web": {"replicas": count}}} for count in range(5, 10)}
        self.write("design.yaml", drawn_design(1) | {"variants": variants})
        self.write("days.yaml", DAYS)
        markdown = self.chokepoint("compare", "design.yaml", "--against", "days.yaml", "--markdown", "-").stdout
        [titles] = [line for line in markdown.splitlines() if line.startswith("| loss, USD")]
        self.assertEqual(sorted(re.findall(r"v\d", titles)), list(variants))
        self.assertIn("cause", titles)

    def test_stored_runs_of_one_variant_are_named_after_their_changes(self):
        self.write("design.yaml", drawn_design(1))
        for name, change in [("a.json", []), ("b.json", ["--set", "components.web.replicas=8"])]:
            run = self.chokepoint("run", "design.yaml", "--failure", "place:a", "--json", *change)
            self.write(name, json.loads(run.stdout))
        self.chokepoint("report", "a.json", "b.json", "-o", "page.html")
        self.assertIn('"base, components.web.replicas=8"', (self.folder / "page.html").read_text())


if __name__ == "__main__":
    unittest.main()
