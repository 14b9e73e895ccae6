"""tools/lint with the real linters and the project's settings, on a small repository with planted findings."""

import json
import os
import runpy
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

ROOT = Path(__file__).resolve().parents[2]
PRESETS = {"version": 6,
           "configurePresets": [{"name": "lint", "generator": "Ninja", "binaryDir": "build/lint", "cacheVariables": {
               "CMAKE_CXX_COMPILER": "g++", "CMAKE_EXPORT_COMPILE_COMMANDS": "ON"}}],
           "buildPresets": [{"name": "lint", "configurePreset": "lint"}]}
PROJECT = "cmake_minimum_required(VERSION 4.4)\nproject(small CXX)\n"
FINDING = "#pragma once\ninline int* none() { return 0; }\n"


class Lint(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / "tools/lint", self.root / "tools/lint", ignore=shutil.ignore_patterns("node_modules"))
        for name in (".clang-tidy", ".clang-format"):
            shutil.copy(ROOT / name, self.root)
        self.write(".gitignore", "/build\n/tools\n")
        self.write("tools/lint/exempt.txt", "base/old.h\n")
        self.write("base/old.h", FINDING)
        self.git("init")
        self.cache = self.enterContext(tempfile.TemporaryDirectory())

    def write(self, name, text):
        (self.root / name).parent.mkdir(exist_ok=True)
        (self.root / name).write_text(text)

    def git(self, *arguments):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@localhost", *arguments], cwd=self.root,
                       env={"PATH": "/usr/bin"}, capture_output=True, check=True)

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--message=change")

    def lint(self, code, *files):
        done = subprocess.run([sys.executable, "tools/lint/lint.py", *files], cwd=self.root, capture_output=True,
                              text=True, check=False, env={**os.environ, "XDG_CACHE_HOME": self.cache})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def test_a_finding_counts_in_a_new_header_but_not_in_an_old_one(self):
        self.write("CMakePresets.json", json.dumps(PRESETS))
        self.write("CMakeLists.txt", PROJECT + "include_directories(.)\nadd_library(small base/user.cpp)\n")
        self.write("base/user.cpp", '#include "base/old.h"\n')
        self.lint(0)
        self.write("base/new.h", FINDING)
        self.assertRegex(self.lint(1), "base/new.h:2:.*use nullptr")
        self.lint(0, "base/user.cpp")
        self.write("base/user.cpp", '#include "base/new.h"\n')
        self.assertRegex(self.lint(1), "base/new.h:2:.*use nullptr")

    def test_files_that_do_not_compile_together_are_reported_and_checked_separately(self):
        self.write("CMakePresets.json", json.dumps(PRESETS))
        self.write("CMakeLists.txt", PROJECT + "add_library(small base/one.cpp)\n")
        self.write("base/one.cpp", "static int* same() { return nullptr; }\n")
        self.write("base/two.cpp", "static int* same() { return nullptr; }\n")
        self.assertRegex(self.lint(0), "warning: clang-tidy base .* only in parts.*\n.*redefinition of 'same'")
        for name in ("same", "other"):
            self.write("base/one.cpp", f"// Beside {name}.\nstatic int* same() {{ return nullptr; }}\n")
            self.write("base/two.cpp", f"static int* {name}() {{ return 0; }}\n")
            output = self.lint(1)
            self.assertRegex(output, "base/two.cpp:1:.*use nullptr")
            self.assertEqual("only in parts" in output, name == "same")
        self.write("base/one.cpp", "int one() { return unknown; }\n")
        self.assertNotIn("only in parts", self.lint(1))

    def test_two_programs_are_no_clash(self):
        self.write("CMakePresets.json", json.dumps(PRESETS))
        self.write("CMakeLists.txt", PROJECT + "add_library(small base/one.cpp)\n")
        for name in ("one", "two"):
            self.write(f"base/{name}.cpp", "int main() { return 0; }\n")
        self.assertNotIn("only in parts", self.lint(0))

    def test_scripts_are_linted_and_only_source_needs_types(self):
        self.write("tests/untyped.py", "def same(value):\n    return value\n")
        self.lint(0)
        shutil.copy(self.root / "tests/untyped.py", self.root / "base")
        self.write("tests/unused.py", "import os\n")
        self.write("tests/script", "#!/bin/sh\nls $1\n")
        output = self.lint(1)
        for finding in ("no-untyped-def", "F401", "SC2086"):
            self.assertIn(finding, output)

    def test_only_changed_input_is_checked_again_also_in_another_checkout(self):
        self.write("CMakePresets.json", json.dumps(PRESETS))
        self.write("CMakeLists.txt", PROJECT + "include_directories(.)\nadd_library(small base/user.cpp)\n")
        self.write("base/old.h", "using Handle = int;\n")
        self.write("base/user.cpp", '#include "base/old.h"\nHandle none() { return 0; }\n')
        self.write("sim/other.cpp", "int one() { return 1; }\n")
        self.assertIn("0 of 3 checks", self.lint(0))

        first, self.root = self.root, Path(self.enterContext(tempfile.TemporaryDirectory()), "other place")
        shutil.copytree(first, self.root, ignore=shutil.ignore_patterns("build"))
        self.assertIn("0 of 0 checks", self.lint(0))

        self.write("base/old.h", "using Handle = int*;\n")
        for _ in range(2):
            output = self.lint(1)
            self.assertRegex(output, "base/user.cpp:2:.*use nullptr")
            self.assertNotIn("clang-tidy sim", output)

        with (self.root / ".clang-tidy").open("a") as settings:
            settings.write("# changed\n")
        self.assertIn("clang-tidy sim", self.lint(1))

    def test_headers_have_the_same_order_wherever_the_checkout_is(self):
        in_order = runpy.run_path(str(ROOT / "tools/lint/clean_inputs.py"))["in_order"]
        for checkout in ("/home/a", "/var/a"):
            with mock.patch.object(Path, "cwd", return_value=Path(checkout)):
                self.assertEqual(in_order(["/usr/include/x.h", f"{checkout}/y.h"]), [f"{checkout}/y.h", "/usr/include/x.h"])

    def test_an_edit_during_a_check_discards_only_the_results_for_that_file(self):
        with mock.patch.dict(os.environ, XDG_CACHE_HOME=str(self.root / "other-cache")):
            cache = runpy.run_path(str(ROOT / "tools/lint/clean_inputs.py"))
        for name in ("kept.h", "edited.h"):
            self.write(name, "")
        keys = [cache["key_of"]([], [str(self.root / name)]) for name in ("kept.h", "edited.h")]
        os.utime(self.root / "edited.h", (0, 0))
        cache["remember"](keys)
        self.assertEqual([cache["is_clean"](key) for key in keys], [True, False])

    def test_a_missing_file_is_an_error(self):
        self.lint(2, "base/nothing.h")

    def test_a_moved_file_stays_old_when_it_is_rewritten(self):
        self.commit()
        self.git("tag", "release")
        self.git("mv", "base/old.h", "base/moved.h")
        self.commit()
        self.write("base/moved.h", "// Nothing of the old text is left.\n")
        self.write("base/new.h", FINDING)
        self.commit()
        old = runpy.run_path(ROOT / "tools/lint/exempt.py")["from_history"](self.root, "release")
        self.assertEqual({path for path in old if path.startswith("base/")}, {"base/moved.h"})


if __name__ == "__main__":
    unittest.main()
