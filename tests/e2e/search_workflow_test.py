"""An architect's way from a review to a gate, with the commands of the manual's workflow."""

import os
import pathlib
import subprocess
import unittest

import yaml
from workspace import PROGRAM, Workspace
from source_review_test import SHOP

WORKFLOW = pathlib.Path(__file__).resolve().parents[2] / "docs/pull-request-workflow.yml"


class Recipe(Workspace):
    def git(self, *words):
        subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@example.org", *words], cwd=self.folder,
                       check=True, capture_output=True)

    def job(self):
        """Runs the unchanged workflow on the last commit. Returns its exit code and its summary."""
        job = yaml.safe_load(WORKFLOW.read_text())["jobs"]["search"]
        [script] = [step["run"] for step in job["steps"] if "run" in step]
        path = f"{pathlib.Path(PROGRAM).resolve().parent}:{os.environ['PATH']}"
        settings = job["env"] | {"GITHUB_BASE_REF": "trunk", "GITHUB_STEP_SUMMARY": "summary", "PATH": path}
        done = subprocess.run(["bash", "-eo", "pipefail", "-c", script], cwd=self.folder, env=os.environ | settings,
                              check=False, capture_output=True, text=True)
        self.assertLess(done.returncode, 2, done.stderr)
        return done.returncode, (self.folder / "summary").read_text()

    def test_the_patch_passes_and_its_revert_fails(self):
        (self.folder / "app.yaml").write_text(SHOP)
        for words in (("init", "-q"), ("add", "."), ("commit", "-qm", "Add the shop")):
            self.git(*words)
        done = self.chokepoint("search", ".", "--patch", "safer.diff")
        self.assertIn("git apply safer.diff", done.stderr)
        self.assertNotIn("--patch FILE", done.stdout)
        self.git("apply", "safer.diff")
        self.git("commit", "-qam", "Run two carts")
        self.assertIn("make any changes by hand", self.chokepoint("search", ".", "--patch", "safer.diff").stderr)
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
