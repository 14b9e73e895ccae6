"""Files of Chokepoint open under any name, also under one that the import knows from another tool."""

import json
import os
import shutil
import textwrap
import unittest
from pathlib import Path

import yaml
from fixture import ReleasedFiles

SCENARIO = """\
scenario: shop
horizon: 20min
components: {web: {needs: db}, db: {}}
capabilities: {buy: {needs: web}}
faults: {crash: {down: db, at: 5min, for: 5min}}
"""
NAMES = """Chart.yaml compose.yaml docker-compose.yml kustomization.yaml Kustomization helmfile.yaml serverless.yml
    serverless.yaml template.yaml values.yaml Pulumi.yaml cdk.json terragrunt.hcl workspace.dsl record.json x.tf x.tfstate
    x.bicep x.nomad x.jsonnet x.d2 x.drawio x.tar x.md x.dot x.mmd x.json x.jsonl x.txt x.yaml.gz x.YAML x starter""".split()


class FileNames(ReleasedFiles):
    releases = ["0.2"]

    def test_a_scenario_runs_under_every_name(self):
        for name in NAMES:
            Path(name).write_text(SCENARIO)
            self.assertEqual(self.result(f"run {name}")["scenario"], "shop", name)

    def test_every_command_opens_it(self):
        for name in ["serverless.yaml", "x.tf", "x.md", "x.json", "x"]:
            Path(name).write_text(SCENARIO)
            Path("Chart.yaml").write_text(f"sweep: a\nscenario: {name}\nruns: 1\n")
            for line in [f"check {name} Chart.yaml", f"compare {name}", f"search {name} --baseline {name} --seeds 1",
                         f"report {name} --out page.html", f"sweep run Chart.yaml --out runs-{name}",
                         f"upgrade {name} --out copy-{name}"]:
                with self.subTest(line):
                    self.call(line)

    def test_every_style_of_yaml_counts(self):
        tree = yaml.safe_load(SCENARIO)
        for text in [json.dumps(tree), yaml.safe_dump(tree, default_flow_style=True), yaml.safe_dump(tree, default_style='"'),
                     textwrap.indent(SCENARIO, "  "), "\ufeff# apiVersion, kind:\r\n---\r\n" + SCENARIO.replace("\n", "\r\n")]:
            Path("Pulumi.yaml").write_bytes(text.encode())
            self.assertEqual(self.result("run Pulumi.yaml")["scenario"], "shop", text)

    def test_a_broken_scenario_gets_its_own_errors(self):
        unnamed = SCENARIO.replace("scenario: shop\n", "")
        for text in [SCENARIO + "users: {\n", unnamed, unnamed + "users: {\n", "scenario:\n" + unnamed,
                     "scenario: [a]\n" + unnamed, "scenaro: shop\n" + unnamed]:
            Path("serverless.yaml").write_text(text)
            refusal = self.refusal("run serverless.yaml")
            self.assertRegex(refusal, r"serverless\.yaml:\d+:\d+: error")
            self.assertNotIn("Serverless", refusal)

    def test_results_and_deployments_open_under_every_name(self):
        search = "search 0.2/scenarios/tickets.yaml --max-failures 1 --seeds 1"
        for name in ["Chart.yaml", "x.yaml", "x.tf", "x"]:
            for result in ["run/record.json", "sweep.json", "year.json", "search.json"]:
                shutil.copy(f"0.2/results/{result}", name)
                self.call(f"report {name} --out page.html")
            Path(name).write_text(self.call(f"{search} --json").stdout)
            self.call(f"{search} --baseline {name}")
            shutil.copy("0.2/game-day/deployment.yaml", name)
            self.call(f"check {name}")
            self.call(f"gameday plan 0.2/game-day/scenario.yaml --deployment {name} --seeds 1")

    def test_files_of_other_tools_are_still_named(self):
        os.mkdir("other")
        for name, text, what in [
            ("kustomization.yaml", "components:\n- ../scenario\n", "Kustomize"),
            ("serverless.yaml", "service: shop\ncustom:\n  scenario: load\n", "Serverless"),
            ("main.tf", 'variable "scenario" {}\n', "Terraform"),
        ]:
            Path("other", name).write_text(text)
            self.assertIn(what, self.refusal(f"run other/{name}"))

    def test_a_page_that_quotes_a_scenario_is_imported(self):
        for start in [f"# Shop\n\n```yaml\n{SCENARIO}```\n", "---\nscenario: checkout\n---\nThe shop\n"]:
            Path("README.md").write_text(start + "\n```mermaid\ngraph LR\n  front --> store\n```\n")
            self.assertEqual(set(self.result("run README.md")["design"]["components"]), {"front", "store"})


if __name__ == "__main__":
    unittest.main()
