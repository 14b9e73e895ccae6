"""An architect's way from a review to a gate, with the commands of the manual's workflow."""

import hashlib
import os
import pathlib
import subprocess
import unittest

import yaml
from search_changes_test import CLUSTER
from workspace import PROGRAM, Workspace
from source_review_test import SHOP

WORKFLOW = pathlib.Path(__file__).resolve().parents[2] / "docs/pull-request-workflow.yml"


class Recipe(Workspace):
    def git(self, *words):
        subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@example.org", *words], cwd=self.folder,
                       check=True, capture_output=True)

    def step(self, name, **settings):
        """Runs an unchanged step of the workflow."""
        job = yaml.safe_load(WORKFLOW.read_text())["jobs"]["search"]
        [script] = [step["run"] for step in job["steps"] if step.get("name", "").startswith(name)]
        path = f"{pathlib.Path(PROGRAM).resolve().parent}:{os.environ['PATH']}"
        return subprocess.run(["bash", "-eo", "pipefail", "-c", script], cwd=self.folder, check=False, text=True,
                              env=os.environ | job["env"] | {"PATH": path} | settings, capture_output=True)

    def job(self, **settings):
        """Compares the last commit. Returns the exit code and the summary."""
        done = self.step("Compare", **{"GITHUB_BASE_REF": "trunk", "GITHUB_STEP_SUMMARY": "summary"} | settings)
        self.assertLess(done.returncode, 2, done.stderr)
        self.log = done.stdout.splitlines()
        return done.returncode, (self.folder / "summary").read_text()

    def test_only_the_archive_with_the_checksum_is_installed(self):
        (self.folder / "chokepoint-9/bin").mkdir(parents=True)
        (self.folder / "chokepoint-9/bin/chokepoint").write_text("the program")
        subprocess.run(["tar", "-czf", "release.tar.gz", "chokepoint-9"], cwd=self.folder, check=True)
        archive = self.folder / "release.tar.gz"
        for name, checksum in (("unset", ""), ("wrong", "0" * 64), ("right", hashlib.sha256(archive.read_bytes()).hexdigest())):
            temporary = self.folder / name
            temporary.mkdir()
            done = self.step("Install", ARCHIVE_URL=archive.as_uri(), ARCHIVE_SHA256=checksum, RUNNER_TEMP=str(temporary),
                             GITHUB_PATH=str(temporary / "path"))
            self.assertEqual((done.returncode == 0, (temporary / "chokepoint").exists()), (name == "right",) * 2, done.stderr)
        self.assertEqual(pathlib.Path((temporary / "path").read_text().strip(), "chokepoint").read_text(), "the program")

    def test_a_merge_queue_compares_all_its_commits_and_annotates_the_line(self):
        name = "a,b:%\n::warning::.yaml"
        (self.folder / name).write_text(CLUSTER)
        for words in (("init", "-q", "-b", "trunk"), ("add", "."), ("commit", "-qm", "Add the shop"),
                      ("checkout", "-qb", "queue")):
            self.git(*words)
        (self.folder / name).write_text(CLUSTER.replace("replicas: 3", "replicas: 1"))
        self.git("commit", "-qam", "Save money")
        self.git("commit", "-qm", "Change nothing", "--allow-empty")
        self.assertEqual(self.job(GITHUB_BASE_REF="", QUEUE_BASE="trunk")[0], 1)
        self.assertEqual(self.log[-2], "::" + self.log[0].split("::")[2] + "::")
        self.assertEqual(self.log[-1], r"::error file=a%2Cb%3A%25\n%3A%3Awarning%3A%3A.yaml,line=5,title=Chokepoint::"
                                       "web: replicas 3 → 1. The loss of one replica stops it.")

    def test_the_patch_passes_and_its_revert_fails(self):
        (self.folder / "app.yaml").write_text(SHOP)
        for words in (("init", "-q"), ("add", "."), ("commit", "-qm", "Add the shop")):
            self.git(*words)
        done = self.chokepoint("search", ".", "--patch", "safer.diff")
        self.assertIn("git apply safer.diff", done.stderr)
        stopped = self.chokepoint("search", ".", "--patch", "safer.diff", "--time-limit", "0s")
        self.assertEqual(stopped.returncode, 3)
        self.assertIn("no patch was written", stopped.stderr)  # so the earlier one still applies
        self.assertNotIn("--patch FILE", done.stdout)
        self.git("apply", "safer.diff")
        self.git("commit", "-qam", "Run two carts")
        self.assertIn("the patch is empty; --all gives advice", self.chokepoint("search", ".", "--patch", "safer.diff").stderr)
        self.assertEqual(self.job()[0], 0)
        self.git("revert", "--no-edit", "HEAD")
        code, summary = self.job()
        self.assertEqual(code, 1)
        self.assertIn("Since origin/trunk: 1 change makes things worse", summary)
        # A folder with the name of the branch does not replace it.
        (self.folder / "origin/trunk").mkdir(parents=True)
        (self.folder / "origin/trunk/app.yaml").write_text(SHOP)
        self.assertEqual(self.chokepoint("search", "app.yaml", "--baseline", "origin/trunk").returncode, 1)
        self.assertEqual(self.chokepoint("search", "app.yaml", "--baseline", "./origin/trunk").returncode, 0)

    def test_a_path_hides_only_a_local_branch_and_not_silently(self):
        design = self.folder / "app.yaml"
        design.write_text(SHOP)
        self.assertEqual(self.chokepoint("search", ".", "--patch", "safer.diff").returncode, 0)
        for words in (("init", "-q", "-b", "trunk"), ("apply", "safer.diff"), ("add", "app.yaml"),
                      ("commit", "-qm", "Run two carts")):
            self.git(*words)
        design.write_text(SHOP)
        commit = (self.folder / ".git/refs/heads/trunk").read_text().strip()
        for name, code in ((commit, 1), ("HEAD", 1), ("trunk^0", 1), ("refs/heads/trunk", 1), ("trunk", 0)):
            (self.folder / name).mkdir(parents=True)
            (self.folder / name / "app.yaml").write_text(SHOP)
            done = self.chokepoint("search", "app.yaml", "--baseline", name, "--markdown", "comment.md")
            self.assertEqual(done.returncode, code, name)
            self.assertEqual("both a path and a Git revision" in done.stdout, code == 0, name)
            self.assertEqual("ince ./" in (self.folder / "comment.md").read_text(), code == 0, name)
        self.assertNotIn("both a path", self.chokepoint("search", "app.yaml", "--baseline", "./trunk").stdout)


if __name__ == "__main__":
    unittest.main()
