"""`chokepoint upgrade`, checked against what the program of 0.1 wrote and predicted."""

import csv
import json
import random
import re
import unittest
from pathlib import Path

import yaml
from fixture import ReleasedFiles, read_json
from further import only_further, usual_or_further


def read_yaml(path):
    return yaml.safe_load(Path(path).read_text())


def outages(record):
    return {one["subject"]: one["value"] for one in record["measures"] if one["name"] == "outage"}


class Scenarios(ReleasedFiles):
    def test_the_library_is_upgraded_and_runs(self):
        paths = sorted(Path("0.1/library").rglob("*.yaml"))
        self.assertEqual(len(paths), 14)
        for path in paths:
            with self.subTest(path.name):
                original = path.read_text()
                self.assertIn(f"chokepoint upgrade {path} --out", self.refusal(f"run {path}"))
                notes = self.call(f"upgrade {path} --out {path.name}").stdout
                self.assertEqual(path.read_text(), original)
                old, new = read_yaml(path), read_yaml(path.name)
                self.assertEqual(list(new.get("variants", {})), list(old.get("variants", {})))
                for comment in re.findall(r"(?:^| )(# .*)", original, re.M):
                    self.assertIn(comment, Path(path.name).read_text())
                judged = {verdict["name"] for verdict in self.result(f"run {path.name}")["verdicts"]}
                for name in old.get("expect", {}).keys() - judged:
                    self.assertIn(f"expect.{name}: dropped", notes)

    @only_further
    def test_outages_are_those_that_0_1_predicted(self):
        self.assertIn("renamed to 'shop-team'", self.call("upgrade every-kind.yaml --out new.yaml").stdout)
        expected = read_json("0.1/every-kind-outages.json")
        cells = self.result("compare new.yaml")["days"][0]["cells"]
        records = [self.result(cell["reproduce"].removeprefix("chokepoint ")) for cell in cells]
        self.assertEqual(len(records), len(expected))
        for record in records:
            for capability, seconds in expected[record["variant"]].items():
                with self.subTest(variant=record["variant"], capability=capability):
                    # 0.1 judged requests once a minute.
                    self.assertAlmostEqual(outages(record)[capability], seconds, delta=60)

    def test_falsifiers_get_the_new_paths(self):
        self.call("upgrade 0.1/library/incidents/coinbase-use1-az4-2026.yaml --out new.yaml")
        self.assertEqual(read_yaml("new.yaml")["expect"]["backlog-drained"]["falsified_by"],
                         [f"components.event-log.queue.catches_up={ratio}" for ratio in ["1.5x", "4x"]])

    def test_no_file_is_replaced(self):
        Path("link.yaml").symlink_to("absent.yaml")
        original = Path("every-kind.yaml").read_text()
        for out in ["every-kind.yaml", "every-axis.yaml", "link.yaml"]:
            self.assertIn("exists already", self.refusal(f"upgrade every-kind.yaml --out {out}"))
        self.assertIn("exists already", self.refusal("upgrade 0.1/run --out 0.1/run"))
        self.assertEqual(Path("every-kind.yaml").read_text(), original)

    def test_current_files_are_copied(self):
        for name in ["0.2/scenarios/tickets.yaml", "0.2/sweep.yaml", "0.2/results/year.json",
                     "0.2-gamedays/config/agent-a.yaml"]:
            self.assertIn("needs no conversion", self.call(f"upgrade {name} --out new/{name}").stdout)
            self.assertEqual(Path("new", name).read_bytes(), Path(name).read_bytes())

    def test_an_unknown_key_is_an_error_with_its_place(self):
        Path("typo.yaml").write_text(Path("every-kind.yaml").read_text().replace("workers", "wrokers"))
        self.assertIn("typo.yaml:12:7", self.refusal("upgrade typo.yaml --out new.yaml"))
        self.assertFalse(Path("new.yaml").exists())

    def test_mutated_files_crash_nothing(self):
        def slots(tree):
            for key in tree if isinstance(tree, dict) else range(min(2, len(tree))) if isinstance(tree, list) else []:
                yield tree, key
                yield from slots(tree[key])

        draws = random.Random(1)
        for name in ["every-kind.yaml", "every-axis.yaml", "0.1/deployments/mini-exchange-edge.yaml",
                     "0.1/library/gamedays/rebuild.yaml", "0.1/search.json", "0.1/run/record.json", "0.1/plan.json"]:
            original = json.dumps(read_json(name) if name.endswith(".json") else read_yaml(name))
            for number in range(usual_or_further(6, 20)):
                tree = json.loads(original)
                parent, key = draws.choice(list(slots(tree)))
                parent[key] = draws.choice([None, {}, [], "", "store", 0, "0s", [[]], {"a": 1}])
                Path("mutant").write_text(json.dumps(tree))
                with self.subTest(name, key=key, value=parent[key]):
                    self.call(f"upgrade mutant --out out/{name}/{number}", (0, 1, 2))


class Sweeps(ReleasedFiles):
    def test_paths_and_values_are_converted(self):
        self.assertIn("chokepoint upgrade every-axis.yaml", self.refusal("sweep plan every-axis.yaml"))
        self.call("upgrade every-axis.yaml --out new/sweep.yaml")
        sweep = read_yaml("new/sweep.yaml")
        self.assertEqual(sweep["variants"], ["members-3", "members-5"])  # they change the fault's share too
        self.assertEqual(sweep["vary"]["workers"],
                         {"set": ["components.shop-component.capacity"], "values": ["1000/s", "2000/s"]})
        self.assertEqual(sweep["draw"]["election"], {"set": ["components.store.quorum.election.to"], "range": "2s..4s"})
        shares = [[(one["name"], one["within"]["value"]) for point in report["points"]
                   for one in point["measures"]]
                  for report in (self.result("sweep run new/sweep.yaml --out runs"), read_json("0.1/sweep.json"))]
        self.assertEqual(*shares)

    def test_fixed_changes_are_converted(self):
        Path("old.yaml").write_text(re.sub(r"  members:.*\n", "", Path("every-axis.yaml").read_text()))
        self.call("upgrade old.yaml --out new.yaml")
        self.assertEqual(read_yaml("new.yaml")["set"], ["components.store.standby.takes=1min"])

    def test_the_sweep_of_the_library_loads(self):
        self.call("upgrade 0.1/sweeps/halls.yaml --out halls.yaml")
        self.assertEqual(len(read_yaml("halls.yaml")["draw"]), 2)
        self.call("sweep plan halls.yaml")

    def test_stored_runs_give_the_same_table(self):
        self.assertIn("chokepoint upgrade 0.1/sweep ", self.refusal("sweep report 0.1/sweep"))
        self.call("upgrade 0.1/sweep --out runs")
        old = Path("0.1/sweep.csv").read_text().replace("members_off", "replicas_off").replace("_stake", "_turnout")
        tables = [list(csv.DictReader(text.splitlines())) for text in (old, self.call("sweep report runs --csv").stdout)]
        self.assertEqual(*tables)
        self.assertEqual(*([[one["within"] for one in point["measures"]] for point in report["points"]]
                           for report in (self.result("sweep report runs"), read_json("0.1/sweep.json"))))
        self.assertIn("0.1.0", self.refusal("sweep run runs --out runs"))


class Results(ReleasedFiles):
    def test_a_run_keeps_its_verdicts_and_outages(self):
        self.call("upgrade 0.1/run --out run")
        old, new = read_json("0.1/run/record.json"), read_json("run/record.json")
        self.assertEqual([one["met"] for one in new["verdicts"]], [one["held"] for one in old["verdicts"]])
        self.assertAlmostEqual(sum(one["to_s"] - one["from_s"] for one in new["outages"]), sum(outages(old).values()))
        self.assertEqual({(one["at_s"], one["state"], one["is_reverted"]) for one in new["injections"]},
                         {(1200, "STATE_DOWN", False), (3000, "STATE_DOWN", True)})
        self.assertEqual(Path("run/timeline.svg").read_bytes(), Path("0.1/run/timeline.svg").read_bytes())

    def test_results_open_with_and_without_conversion(self):
        for name, content in {"run": '"outcome":"OUTCOME_MET"', "played.json": '"state":"STATE_SLOW"',
                              "search.json": '"text":"place cloud"',
                              "sweep.json": '"runs_done":"8"', "comparison.json": '"normalised_error"'}.items():
            self.assertNotIn("no conversion", self.call(f"upgrade 0.1/{name} --out {name}").stdout)
            for path in [name, f"0.1/{name}"]:
                self.call(f"report {path} --out {path}.html")
                self.assertTrue(content in Path(f"{path}.html").read_text(), path)
        self.assertEqual(self.result("compare 0.1/plan.json 0.1/played.json")["is_inside"],
                         read_json("0.1/comparison.json")["is_inside"])


class GameDays(ReleasedFiles):
    def test_deployments_give_plans(self):
        for name, scenario in {"mini-exchange": "zone-loss", "mini-exchange-balanced": "slow-zone",
                               "mini-exchange-edge": "config-bloat"}.items():
            old, old_scenario = f"0.1/deployments/{name}.yaml", f"0.1/library/gamedays/{scenario}.yaml"
            self.call(f"upgrade {old_scenario} --out {scenario}.yaml")
            self.assertIn(f"chokepoint upgrade {old}", self.refusal(f"check {scenario}.yaml --deployment {old}"))
            self.call(f"upgrade {old} --scenario {old_scenario} --out {name}.yaml")
            self.assertTrue(self.result(f"gameday plan {scenario}.yaml --deployment {name}.yaml --seeds 2")["injections"])
            self.assertEqual(read_yaml(f"{name}.controller.yaml")["probes"]["trade"]["http"],
                             read_yaml(old)["probes"]["trade"]["http"])
        self.assertEqual(read_yaml("mini-exchange-edge.agents.yaml")["edge"]["files"]["features"]["format"], "nginx-map")

    def test_the_size_of_a_bad_file_is_not_guessed(self):
        self.assertIn("--scenario", self.call("upgrade 0.1/deployments/mini-exchange-edge.yaml -o new.yaml").stdout)
        self.assertNotIn("entries:", Path("new.yaml").read_text())

    def test_commands_of_a_controller_become_probes(self):
        Path("old.yaml").write_text("controller: a\ncommands: {order: {command: [/bin/true]}}\n")
        self.assertIn("chokepoint upgrade old.yaml", self.refusal("audit --config old.yaml", "chokepoint-controller"))
        self.call("upgrade old.yaml --out new.yaml")
        self.assertEqual(read_yaml("new.yaml")["probes"], {"order": {"command": ["/bin/true"]}})

    def test_what_was_unsafe_stays_removed(self):
        Path("clock.yaml").write_text("duration: 1s\nprocess_clock: {process: web, ahead: 1h}\n")
        self.assertIn("removed as unsafe", self.refusal("upgrade clock.yaml --out new.yaml"))
        Path("lie.yaml").write_text("duration: 1s\nrpc_answer: {service: node, method: balance, result: '7'}\n")
        self.assertIn("for safety", self.call("upgrade lie.yaml --out new.yaml").stdout)
        self.assertEqual(read_yaml("new.yaml")["rpc_answer"], {"service": "node", "false_result": "upgraded"})
        self.assertIn("balance", Path("new.agent.yaml").read_text())


if __name__ == "__main__":
    unittest.main()
