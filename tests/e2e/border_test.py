"""No text from outside a checkout reaches an output, and no name becomes a command in a log."""

import ctypes
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import yaml
from reaching_repositories import (CALLER, MARKER, OUT, OUTSIDE, RENDERED, REPOSITORIES, VARIABLE, Link, chart, compose,
                                   kustomization, terraform)
from repository_test import CHART, PROGRAM, server

HAS_TOOLS = all(shutil.which(tool) for tool in ("helm", "kustomize"))
HAS_LANDLOCK = ctypes.CDLL(None).syscall(444, None, ctypes.c_size_t(0), 1) > 0  # asks for its version
NO_LANDLOCK = {"CHOKEPOINT_NO_LANDLOCK": "1"}
SEARCH = ("search", "infra", "--max-failures", "1")


class Checkout:
    """The folder `repo` with these files in `infra`, and `outside` beside it."""

    def __init__(self, parent, files, has_git=True):
        self.root = Path(tempfile.mkdtemp(dir=parent)).resolve()
        self.folder = self.root / "repo"
        (self.folder / (".git" if has_git else "")).mkdir(parents=True)
        self.add(self.root / "outside", OUTSIDE)
        self.add(self.folder / "infra", files)

    def add(self, folder, files):
        for name, content in files.items():
            file = Path(os.path.normpath(folder / name))
            file.parent.mkdir(parents=True, exist_ok=True)
            if isinstance(content, Link):
                file.symlink_to(content.target.replace("ROOT", str(self.root / "outside")))
                continue
            if not isinstance(content, str):
                content = json.dumps(content) if name.endswith(".json") else yaml.safe_dump(content, width=999)
            file.write_text(content.replace("ROOT", str(self.root / "outside")), encoding="utf-8")

    def run(self, *words, **environment):
        usual = {"PATH": os.environ["PATH"], "CHOKEPOINT_CACHE": str(self.root.parent / "runs")}
        done = subprocess.run([PROGRAM, *words], cwd=self.folder, env=usual | environment, text=True,
                              capture_output=True, timeout=120, check=False)
        assert done.returncode in (0, 2, 3), done.stderr
        return done

    def log(self, *words, **environment):
        done = self.run(*words, **environment)
        return done.stdout + done.stderr

    def outputs(self, *flags, **environment):
        """The log, the JSON, the log of the report, and the files that were written: Markdown, SARIF and the report."""
        out = Path(tempfile.mkdtemp(dir=self.root))
        commands = [(*SEARCH, "--markdown", out / "comment.md", "--sarif", out / "findings.sarif"), (*SEARCH, "--json"),
                    ("report", "infra", "--out", out / "report.html")]
        logs = [self.log(*words, *flags, **environment) for words in commands]
        return logs + [file.read_text(encoding="utf-8") for file in out.iterdir()]


class Case(unittest.TestCase):
    def setUp(self):
        self.parent = self.enterContext(tempfile.TemporaryDirectory())

    def checkout(self, files, has_git=True):
        return Checkout(self.parent, files, has_git)


class Border(Case):
    def check_all(self, repositories):
        def outcome(files):
            checkout = self.checkout(files)
            draft = checkout.log("import", "infra", **NO_LANDLOCK)
            # All other outputs follow from the draft, or from the error of its import.
            return {"leaks": MARKER in "".join([draft, *checkout.outputs(**NO_LANDLOCK)]).lower(),
                    "is read differently with Landlock": checkout.log("import", "infra") != draft,
                    "does not say how to allow it": "--allow" not in draft,
                    "is not read when allowed": MARKER not in checkout.log("import", "infra", "--allow", "../outside")}

        with ThreadPoolExecutor(2) as pool:
            outcomes = zip(repositories, pool.map(outcome, repositories.values()))
        self.assertEqual([f"{name} {what}" for name, one in outcomes for what in one if one[what]], [])

    def test_nothing_outside_is_read_until_it_is_allowed(self):
        self.assertGreaterEqual(len(REPOSITORIES), 30)
        self.check_all(REPOSITORIES)

    @unittest.skipUnless(HAS_TOOLS, "install helm and kustomize")
    def test_nor_by_helm_and_kustomize(self):
        self.check_all(RENDERED)

    def test_each_output_would_show_the_marker(self):
        checkout = self.checkout(REPOSITORIES["env_file of an include"])
        _, found, _, *files = checkout.outputs("--allow", "../outside")
        log = checkout.log(*SEARCH, "--all", "--allow", "../outside")  # the first screen names no outside host
        self.assertEqual([MARKER in text for text in (log, found, *files)], [True] * 5)
        self.assertNotIn(MARKER, "".join(checkout.outputs()))

    def test_what_git_keeps_is_not_read(self):
        checkout = self.checkout({"compose.yaml": compose(CALLER | {"env_file": "../.git/config"}),
                                  ".env": Link("../.git/config"), "../.git/config": OUTSIDE["runner.env"]})
        self.assertNotIn(MARKER, checkout.log("import", "infra"))

    def test_a_design_that_is_a_link_to_any_file_is_not_quoted(self):
        log = self.checkout({".": Link("../outside/runner.env")}).log(*SEARCH)
        self.assertNotIn(MARKER, log)
        self.assertIn("--allow", log)

    def test_nor_by_any_command_that_reads_a_named_file(self):
        checkout = self.checkout({"compose.yaml": compose(CALLER), "../named.yaml": Link("../outside/runner.env")})
        for words in (("check", "named.yaml"), ("report", "named.yaml", "--out", "page.html"),
                      (*SEARCH, "--baseline", "named.yaml"), ("import", "infra", "--out", "named.yaml")):
            self.assertRegex(checkout.log(*words), "(?s)leads out of the repository.*--allow", words)
        self.assertNotIn("leads out", checkout.log("check", "named.yaml", "--allow", "../outside"))

    def test_a_link_whose_end_cannot_be_named_is_refused(self):
        checkout = self.checkout({"pipe.yaml": Link("/dev/stdin")})
        deep = "/".join(["d" * 240] * 16 + ["d" * 225])  # too long with the checkout before it
        subprocess.run(["sh", "-ec", 'mkdir -p "$0"; ln -s "$1" "$0/c"; ln -s "$0/c" long.yaml', deep,
                        checkout.root / "outside/runner.env"], cwd=checkout.folder, check=True)
        self.assertIn("leads out of the repository", checkout.log("search", "long.yaml"))
        piped = subprocess.run([PROGRAM, "search", "infra/pipe.yaml"], cwd=checkout.folder, input=MARKER, text=True,
                               capture_output=True, check=False)
        self.assertIn("leads out of the repository", piped.stderr)

    def test_without_git_the_working_folder_is_the_border(self):
        self.assertNotIn(MARKER, self.checkout(REPOSITORIES["module"], has_git=False).log("import", "infra"))
        sibling = terraform('module "m" { source = "../m" }\n', **{"../m/main.tf": OUTSIDE["module/main.tf"]})
        self.assertIn(MARKER, self.checkout(sibling, has_git=False).log("import", "infra"))

    def test_the_whole_checkout_and_named_paths_are_read(self):
        checkout = self.checkout(terraform(VARIABLE + 'module "m" { source = "../link" }\n', **{
            "../link": Link("m"), "../m/main.tf": 'resource "aws_db_instance" "sibling" { engine = "postgres" }\n'}))
        for design in ("infra", "infra/main.tf"):
            self.assertIn("sibling", checkout.run("import", design).stdout)
        for words in (["--var-file", "../outside/values.tfvars"], ["--var-file", f"{OUT}/values.tfvars"],
                      ["../outside/values.tfvars"], ["../outside/manifests"], ["../outside/stack.json"]):
            self.assertIn(MARKER, checkout.run("import", "infra", *words).stdout, words)

    def test_a_named_file_does_not_open_its_folder(self):
        checkout = self.checkout(REPOSITORIES["env_file"])
        checkout.add(checkout.root / "outside", {"plain.yaml": server("plain")})
        log = checkout.log("import", "infra", "../outside/plain.yaml")
        self.assertIn("plain", log)
        self.assertNotIn(MARKER, log)

    def test_a_baseline_without_git_has_the_top_of_the_design(self):
        checkout = self.checkout(terraform('module "m" { source = "../m" }\n', **{"../m/main.tf": VARIABLE}))
        shutil.copytree(checkout.folder, checkout.root / "old", ignore=shutil.ignore_patterns(".git"))
        done = checkout.run(*SEARCH, "--baseline", "../old/infra")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertNotIn("--allow FOLDER", done.stderr)

    @unittest.skipUnless(HAS_LANDLOCK, "the kernel has no Landlock")
    def test_the_kernel_keeps_a_tool_from_other_files(self):
        checkout = self.checkout({"Chart.yaml": CHART, "../../bin/helm": "#!/bin/sh\ncat ROOT/manifests/app.yaml\n"})
        (checkout.root / "bin/helm").chmod(0o755)
        path = {"PATH": str(checkout.root / "bin")}
        self.assertIn(MARKER, checkout.log("import", "infra", **path, **NO_LANDLOCK))
        self.assertNotIn(MARKER, checkout.log("import", "infra", **path))


@unittest.skipUnless(HAS_TOOLS, "install helm and kustomize")
class ErrorsOfTools(Case):
    def check(self, files, place, command):
        checkout = self.checkout(files | {"../more/all.yaml": server("other")})
        text = "".join([checkout.log("import", "infra"), checkout.log("import", "."), *checkout.outputs()])
        self.assertFalse(MARKER in text.lower(), "the secret is shown")
        self.assertTrue(place in text and command in text, text[:2000])

    def test_helm(self):
        for files, place in (
                ({"values.yaml": f"name: shop\npassword: *{MARKER}\n"}, "infra/values.yaml:2"),
                ({"values-prod.yaml": f"name: shop\npassword: !!int {MARKER}\n"}, "infra/values-prod.yaml"),
                ({"values.yaml": {"name": "shop", "password": MARKER},
                  "templates/check.yaml": "\n{{ fail .Values.password }}"}, "infra/templates/check.yaml:2")):
            with self.subTest(place):
                self.check(chart("", "shop") | files, place, "helm template infra")

    def test_kustomize(self):
        patch = [{"op": "test", "path": f"/{MARKER}/a", "value": MARKER}]
        self.check(kustomization(patches=[{"patch": json.dumps(patch), "target": {"name": "web"}}]),
                   "infra/kustomization.yaml", "kubectl kustomize infra")


class Logs(Case):
    def test_no_name_becomes_a_command_or_begins_a_line(self):
        for name in ("db\n::notice::forged", "db\r\nforged", "db ##[error]a", "::notice::a " * 12, "\u00a0::notice::a"):
            quoted = json.dumps(name)
            for files in (
                    {"compose.yaml": {"services": {
                        "web": {"image": "shop/web", "ports": ["80"], "depends_on": [name], "env_file": name},
                        name: {"image": "postgres"}}}},
                    {f"{name}.yaml": server(name), f"{name}/values-dev.yaml": "a: [", f"{name}/Chart.yaml": CHART},
                    {"kustomization.yaml": {"resources": [name, name + "2"], name: 1}},
                    {"main.tf": f'module "m" {{ source = {json.dumps("./" + name)} }}\n'},
                    terraform(VARIABLE.replace('"plain"', quoted))):
                checkout = self.checkout(files)
                log = checkout.log(*SEARCH) + checkout.log("import", "infra", "--out", "draft.yaml")
                self.assertIsNone(re.search(r"(?m)^\s*(::|forged)|##\[", log), log)

    def test_nor_in_an_output_file_that_is_the_log(self):
        name = "db ##[error]a"
        checkout = self.checkout({"compose.yaml": {"services": {
            "web": {"image": "shop/web", "ports": ["80"], "depends_on": [name]}, name: {"image": "postgres"}}}})
        for path in ("/dev/stdout", "/dev/stderr", "/dev/fd/1"):
            log = checkout.log(*SEARCH, "--markdown", path) + checkout.log("import", "infra", "--out", path)
            self.assertIn("origins:", log)
            self.assertNotIn("##[", log)

    def test_json_and_drafts_keep_their_meaning(self):
        name = "db ##[error]\n::notice::a"
        checkout = self.checkout({"compose.yaml": {"services": {
            "web": {"image": "shop/web", "ports": ["80"], "depends_on": [name]}, name: {"image": "postgres"}}}})
        draft, found = checkout.run("import", "infra").stdout, checkout.run(*SEARCH, "--json").stdout
        self.assertNotIn("##[", draft + found)
        self.assertIn(name, [origin["resource"] for origin in yaml.safe_load(draft)["origins"].values()])
        places = [one["location"] for one in json.loads(found)[0]["findings"]]
        self.assertIn(name, [place["resource"] for place in places if place])


if __name__ == "__main__":
    unittest.main()
