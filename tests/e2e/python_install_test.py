#!/usr/bin/python3
"""pip installs the package into a new virtual environment, without an index of packages. The fifth lesson runs there."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = Path(os.environ["CHOKEPOINT"]).resolve()
SOURCES = ["pyproject.toml", "LICENSE", "notebooks/chokepoint.py", "packages/python/wheel_backend.py"]


class InstallTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.environment = {"PATH": "/usr/bin:/bin", "HOME": str(cls.folder), "PYTHONDONTWRITEBYTECODE": "1",
                           "PIP_NO_INDEX": "1", "PIP_CONFIG_FILE": os.devnull}
        cls.call("/usr/bin/python3", "-m", "venv", "--system-site-packages", "venv")
        cls.python = cls.folder / "venv/bin/python"

    @classmethod
    def call(cls, *words, cwd=None, **variables):
        done = subprocess.run(words, cwd=cwd or cls.folder, env={**cls.environment, **variables}, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        assert done.returncode == 0, f"{words}: {done.stdout}"
        return done.stdout

    def install(self, source, cwd=None):
        """Replaces the package that an earlier test has installed."""
        for installed in self.folder.glob("venv/lib/*/site-packages/chokepoint*"):
            shutil.rmtree(installed)
        self.call(self.python, "-m", "pip", "install", source, cwd=cwd)
        (module,) = self.folder.glob("venv/lib/*/site-packages/chokepoint/__init__.py")
        self.assertEqual(module.read_bytes(), (ROOT / "notebooks/chokepoint.py").read_bytes())
        return module

    def copy_sources(self, folder):
        for path in SOURCES:
            (folder / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(ROOT / path, folder / path)
        return folder

    def test_the_package_of_the_checkout_runs_the_fifth_lesson(self):
        self.install(".", cwd=ROOT)
        lessons = shutil.copytree(ROOT / "notebooks", self.folder / "lessons",
                                  ignore=shutil.ignore_patterns("chokepoint.py", "__pycache__"))
        said = self.call(self.python, ROOT / "tests/e2e/lesson_test.py", lessons / "market.ipynb", PATH=str(PROGRAM.parent))
        self.assertEqual(said.count("   Right. "), 4, said)
        self.assertNotIn("Warning", said)

    def test_the_package_of_an_archive_has_the_version_of_the_program(self):
        top = self.folder / "archive"
        for entry in self.copy_sources(top / "share/doc/chokepoint").iterdir():  # as packages/archive.py links them
            (top / entry.name).symlink_to(entry.relative_to(top))
        module = self.install(top)
        version = self.call(PROGRAM, "--version").split()[1]
        self.assertEqual([path.name for path in module.parents[1].glob("chokepoint-*")], [f"chokepoint-{version}.dist-info"])

    def test_the_package_of_a_git_url_says_how_to_find_the_program(self):
        clone = self.copy_sources(self.folder / "clone")
        for words in (["init"], ["add", "."], ["-c", "user.name=A", "-c", "user.email=a@example.org", "commit", "-m", "Add"]):
            self.call("git", *words, cwd=clone)
        self.install(f"git+{clone.as_uri()}")
        code = "import chokepoint\ntry: chokepoint.year('first')\nexcept chokepoint.ChokepointError as error: print(error)"
        self.assertIn("add its folder to PATH, or set CHOKEPOINT", self.call(self.python, "-c", code, PATH="/nowhere"))

    def test_a_source_distribution_installs(self):
        code = f"import wheel_backend; print(wheel_backend.build_sdist({str(self.folder)!r}))"
        name = self.call(self.python, "-c", code, cwd=ROOT, PYTHONPATH="packages/python").strip()
        self.assertTrue(self.install(self.folder / name).with_name("py.typed").exists())


if __name__ == "__main__":
    unittest.main()
