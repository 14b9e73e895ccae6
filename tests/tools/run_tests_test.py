"""tools/run_tests.py with the real ctest, a few small tests, and an installer that only prints its arguments."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TESTS = """
add_test(Plain /bin/sh -c "echo runs as $(id -un)")
add_test(Browser /bin/true)
add_test(Server /bin/true)
add_test(Mount /bin/sh -c "echo skipped: cannot mount; exit 77")
add_test(Sweep /bin/true)
set_tests_properties(Sweep PROPERTIES LABELS "long;tests/sim")
set_tests_properties(Plain PROPERTIES LABELS "unit;tests/sim/laws")
set_tests_properties(Browser PROPERTIES LABELS "slow;apt-browser;tests/simple")
set_tests_properties(Server PROPERTIES LABELS "system;apt-staging")
set_tests_properties(Mount PROPERTIES LABELS root SKIP_RETURN_CODE 77)
"""


class RunTests(unittest.TestCase):
    def run_tests(self, *arguments, tests=TESTS, installer_code=0, code=0, folder=None):
        folder = folder or Path(self.enterContext(tempfile.TemporaryDirectory()))
        folder.chmod(0o755)
        for name in ("tools/apt", "tests/sim/laws", "tests/simple"):
            (folder / name).mkdir(parents=True, exist_ok=True)
        for script in ("run_tests.py", "test_results.py"):
            shutil.copy(ROOT / "tools" / script, folder / "tools")
        installer = folder / "tools/apt/install.sh"
        installer.write_text(f'#!/bin/sh\necho "installs [$*]"\nexit {installer_code}\n')
        installer.chmod(0o755)
        (folder / "CTestTestfile.cmake").write_text(tests)
        done = subprocess.run([sys.executable, folder / "tools/run_tests.py", "--build", folder, *arguments],
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def test_names_skipped_tests_with_their_reasons(self):
        output = self.run_tests()
        self.assertIn("installs [browser]", output)
        self.assertIn("Skipped 1: cannot mount\n  Mount\n", output)
        self.assertIn("Skipped 1: ./dev test-system", output)
        self.assertNotIn(": Server", output)

    def test_lists_the_costly_tests(self):
        output = self.run_tests(tests="""add_test(One /bin/sh -c "echo 450 One >> $CHOKEPOINT_TEST_TIMES")
                                         add_test(Two /bin/sh -c "echo 250 Two >> $CHOKEPOINT_TEST_TIMES")""")
        self.assertRegex(output, r"used 7 s of processor time.*\n.*over 3 s:\n +4.5 s  One\n\n")

    def test_a_second_run_can_keep_its_logs_apart(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.run_tests("--long", "--logs", "laws", folder=folder)
        self.assertEqual([path.parent.name for path in folder.glob("test-runs/*/junit.xml")], ["laws"])

    def test_writes_the_slowest_tests(self):
        file = Path(self.enterContext(tempfile.TemporaryDirectory()), "slowest")
        self.run_tests("--slowest", file, tests="""add_test(Busy /bin/sh -c "echo 450 Busy >> $CHOKEPOINT_TEST_TIMES")""")
        self.assertRegex(file.read_text(), r"1 tests used 4 s .*\n +\d+\.\d s +4.5 s  Busy\n")

    def test_the_timer_counts_child_processes_and_keeps_the_exit_code(self):
        times = Path(self.enterContext(tempfile.TemporaryDirectory()), "times")
        work = [sys.executable, "-c", "import time\nwhile time.process_time() < .13: pass"]
        done = subprocess.run([ROOT / "tools/test/timed.sh", "A.b", "sh", "-c", '"$@"; exit 77', "sh", *work],
                              env=os.environ | {"CHOKEPOINT_TEST_TIMES": str(times)}, check=False)
        hundredths, name = times.read_text().split()
        self.assertEqual((done.returncode, name), (77, "A.b"))
        self.assertGreaterEqual(int(hundredths), 10)

    def test_a_name_finds_a_long_test(self):
        self.assertIn(": Sweep", self.run_tests("-R", "Sweep"))

    def test_a_folder_chooses_the_tests_below_it(self):
        for arguments in (["sim"], ["./tests/sim/laws/"], ["-j", "1", "-V", "sim"]):
            output = self.run_tests(*arguments)
            self.assertIn(": Plain", output)
            self.assertNotRegex(output, ": (Browser|Mount|Sweep)")

    def test_a_folder_builds_only_its_layer(self):
        self.assertEqual(self.run_tests("--print-targets", "sim/laws", "-R", "simple"), "tests/sim/all\n")
        self.assertEqual(self.run_tests("--print-targets", "-L", "sim"), "all\n")

    def test_an_unknown_folder_gets_the_choices(self):
        self.assertIn("sim sim/laws", self.run_tests("sim/world", code=1))

    def test_long_sweeps_have_their_own_command(self):
        usual, long = self.run_tests(), self.run_tests("--long")
        self.assertIn("Skipped 1: ./dev test-long", usual)
        self.assertNotIn(": Sweep", usual)
        self.assertIn(": Sweep", long)
        self.assertNotIn(": Plain", long)

    def test_installs_only_for_the_chosen_tests(self):
        self.assertIn("installs []", self.run_tests("-L", "unit"))

    def test_another_exclusion_does_not_let_system_tests_in(self):
        output = self.run_tests("-LE", "slow")
        self.assertIn(": Plain", output)
        self.assertNotRegex(output, ": (Server|Browser)")

    def test_skips_what_the_user_may_not_install(self):
        self.assertIn("browser.txt are missing\n  Browser\n", self.run_tests(installer_code=77))

    def test_fails_with_a_test_or_the_installer_or_without_tests(self):
        self.run_tests(tests="add_test(Wrong /bin/false)", code=8)
        self.run_tests(installer_code=100, code=100)
        self.assertIn("No test was chosen", self.run_tests("-R", "Server", code=8))

    @unittest.skipUnless(os.geteuid() == 0, "needs root")
    def test_system_tests_include_those_that_check_more_as_root(self):
        output = self.run_tests("--system")
        for expected in ("installs [staging]", ": Server", ": Mount"):
            self.assertIn(expected, output)
        self.assertNotIn(": Plain", output)

    @unittest.skipUnless(os.geteuid() == 0, "needs root")
    def test_root_repeats_only_what_has_not_passed_in_this_build(self):
        tests = """add_test(Anybody /bin/true)
                   add_test(More /bin/true)
                   add_test(Refused /bin/sh -c "test $(id -u) = 0 || exit 77")
                   set_tests_properties(Anybody Refused PROPERTIES LABELS may-skip SKIP_RETURN_CODE 77)
                   set_tests_properties(More PROPERTIES LABELS "root;may-skip")"""
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "bin").mkdir()

        def run_as_root(*arguments):
            return set(re.findall(r"Start +\d+: (\w+)", self.run_tests("--system", *arguments, tests=tests, folder=folder)))

        self.assertEqual(run_as_root(), {"Anybody", "More", "Refused"})
        self.run_tests("--user", "nobody", tests=tests, folder=folder)
        self.assertEqual(run_as_root(), {"More", "Refused"})
        self.assertEqual(run_as_root("-R", "Anybody"), {"Anybody"})
        (folder / "bin/program").touch()
        self.assertEqual(run_as_root(), {"Anybody", "More", "Refused"})

    @unittest.skipUnless(os.geteuid() == 0, "needs root")
    def test_drops_privileges(self):
        self.assertIn("runs as nobody", self.run_tests("--user", "nobody", "-V"))


if __name__ == "__main__":
    unittest.main()
