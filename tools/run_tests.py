"""Installs what the chosen tests need, runs them, and says what did not run.

A FOLDER, such as analysis or sim/laws, chooses the tests below tests/FOLDER. Other arguments go to ctest.
"""

import argparse
import json
import os
import pwd
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from test_results import PassedTests, print_costly, skipped_by_reason, slowest_text

ROOT = Path(__file__).resolve().parents[1]
INSTALLER = ROOT / "tools/apt/install.sh"
MAY_NOT_INSTALL = 77
LONG_REASON = "./dev test-long runs the long tests"
SYSTEM_REASON = "./dev test-system runs the tests that need root, Docker, Slurm or real servers"
PASSED_REASON = "they have passed without root, and check no more with it"
# A word after any other option of ctest is its value.
CTEST_SWITCHES = {"-N", "-V", "-VV", "-Q", "--verbose", "--extra-verbose", "--quiet", "--progress", "--show-only",
                  "--rerun-failed", "--stop-on-failure", "--output-on-failure", "--schedule-random"}
# As in the test presets. tools/cmake/ChokepointTest.cmake explains the eight jobs and the labels.
CTEST = ["ctest", "--parallel", "8", "--output-on-failure", "--no-tests=error", "--no-label-summary"]
# ./dev installs helm and kustomize there. The shell extends the PATH that sudo or --user has set.
WITH_RENDERERS = ["sh", "-c", 'PATH="$0:$PATH" exec "$@"', str(ROOT / "build/render/bin")]


def split_folders(words: list[str]) -> tuple[list[Path], list[str]]:
    """The folders that the words name, each beginning with tests/, and the words for ctest."""
    folders, arguments = [], []
    for before, word in zip(["", *words], words):
        is_value = re.fullmatch(r"-[A-Za-z]{1,2}|--[a-z-]+", before) and before not in CTEST_SWITCHES
        if is_value or word.startswith("-"):
            arguments.append(word)
            continue
        named = Path(os.path.relpath((ROOT / word).resolve(), ROOT))
        folder = named if named.is_relative_to("tests") else "tests" / named
        if ".." in folder.parts or not (ROOT / folder).is_dir():
            nearest = next(one for one in folder.parents if ".." not in one.parts and (ROOT / one).is_dir())
            choices = [nearest, *sorted(one.relative_to(ROOT) for one in (ROOT / nearest).iterdir() if one.is_dir())]
            sys.exit(f"dev: '{word}' is not a test folder. Choose tests by name with -R, or one of these folders:\n  "
                     + " ".join(str(one).removeprefix("tests/") for one in choices))
        folders.append(folder)
    return folders, arguments


def build_targets(folders: list[Path]) -> list[str]:
    return sorted({f"{Path(*folder.parts[:2])}/all" for folder in folders}) or ["all"]


def make_test_folder(build: Path, name: str) -> Path:
    """A folder for ctest's logs, one per command and user, so that root leaves no files in another user's way."""
    folder = build / "test-runs" / name
    (folder / "Testing/Temporary").mkdir(parents=True, exist_ok=True)
    (folder / "CTestTestfile.cmake").write_text(f"subdirs([==[{build}]==])\n", encoding="utf-8")
    # Ordered by their last duration, the long tests would run one after the other with nothing beside them.
    (folder / "Testing/Temporary/CTestCostData.txt").unlink(missing_ok=True)
    (folder / "CTestCustom.cmake").unlink(missing_ok=True)
    return folder


def labels_by_test(folder: Path, arguments: list[str]) -> dict[str, set[str]]:
    listing = subprocess.run(["ctest", "--show-only=json-v1", *arguments], cwd=folder, stdout=subprocess.PIPE,
                             text=True, check=False)
    if listing.returncode != 0 or not listing.stdout.startswith("{"):
        sys.exit(f"{listing.stdout}dev: ctest cannot list the tests with these arguments; see ctest --help")
    return {test["name"]: {label for item in test.get("properties", []) if item["name"] == "LABELS"
                           for label in item["value"]}
            for test in json.loads(listing.stdout)["tests"]}


def excluding(arguments: list[str], labels: list[str]) -> list[str]:
    """ctest excludes a test only if it matches every -LE, so the labels are added to each of the user's."""
    if not labels:
        return arguments
    pattern = f"^({'|'.join(labels)})$"
    merged = [f"{word}|{pattern}" if flag in ("-LE", "--label-exclude") else word
              for flag, word in zip(["", *arguments], arguments)]
    return merged if merged != arguments else [*arguments, "-LE", pattern]


def install(labels: list[str]) -> bool:
    """False if packages are missing that this user may not install."""
    code = subprocess.run([str(INSTALLER), *(label.removeprefix("apt-") for label in labels)], check=False).returncode
    if code not in (0, MAY_NOT_INSTALL):
        sys.exit(code)
    return code == 0


def as_user(user: pwd.struct_passwd, folder: Path, home: Path) -> list[str]:
    """The prefix of a command that root runs as `user`, who gets `folder` and a new `home`."""
    (home / ".gitconfig").write_text(f'[safe]\ndirectory = "{ROOT}"\n', encoding="utf-8")
    subprocess.run(["chown", "-R", f"{user.pw_uid}:{user.pw_gid}", folder, home], check=True)
    return ["setpriv", f"--reuid={user.pw_uid}", f"--regid={user.pw_gid}", "--clear-groups",
            "env", "-i", f"HOME={home}", f"USER={user.pw_name}", "LANG=C.UTF-8", "PATH=/usr/local/bin:/usr/bin:/bin"]


def ignore_tests(folder: Path, names: list[str]) -> None:
    """Makes ctest leave out these tests, whatever its arguments choose."""
    quoted = " ".join(f"[==[{name}]==]" for name in names)
    (folder / "CTestCustom.cmake").write_text(f"set(CTEST_CUSTOM_TESTS_IGNORE {quoted})\n", encoding="utf-8")


def main() -> int:
    parser = argparse.ArgumentParser(prog="./dev test", usage="%(prog)s [FOLDER...] [OPTION...]", description=__doc__,
                                     allow_abbrev=False)
    parser.add_argument("--build", type=Path, default="build/dev", help="the build folder")
    parser.add_argument("--long", action="store_true", help="the same as ./dev test-long")
    parser.add_argument("--logs", metavar="NAME", help="another folder for the logs, so that two runs can overlap")
    parser.add_argument("--print-targets", action="store_true", help="only name what must be built first")
    parser.add_argument("--slowest", type=Path, metavar="FILE", help="write the slowest tests to this file")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--system", action="store_true", help="the same as ./dev test-system")
    mode.add_argument("--user", help="as root: run the tests as this user")
    options, arguments = parser.parse_known_args()
    if options.user and (os.geteuid() != 0 or options.user not in {user.pw_name for user in pwd.getpwall()}):
        parser.error("--user needs root and the name of an existing user")
    folders, arguments = split_folders(arguments)
    if options.print_targets:
        print(*build_targets(folders))
        return 0

    user = pwd.getpwnam(options.user) if options.user else None
    name = "system" if options.system else f"user-{user.pw_uid if user else os.geteuid()}"
    folder = make_test_folder(options.build.resolve(), options.logs or name + ("-long" if options.long else ""))
    if folders:
        arguments += ["-L", f"^({'|'.join(map(str, folders))})(/|$)"]
    if options.long:
        arguments += ["-L", "^long$"]
    if options.system:
        arguments += ["-L", "^(system|root|may-skip)$"]
    passed = PassedTests(options.build.resolve())
    matching = labels_by_test(folder, arguments)
    is_named = not {"-R", "--tests-regex", "--rerun-failed"}.isdisjoint(arguments)
    repeated = []
    if options.system and not is_named:
        repeated = sorted(test for test in passed.names() & set(matching) if matching[test].isdisjoint({"system", "root"}))
        ignore_tests(folder, repeated)
    excluded = {} if options.system else {"system": SYSTEM_REASON}
    if not options.system and not options.long:
        excluded["extended" if is_named else "long"] = LONG_REASON
    needed = sorted({label for labels in matching.values() if labels.isdisjoint(excluded)
                     for label in labels if label.startswith("apt-")})
    if "-N" not in arguments and not install(needed):
        excluded |= {label: f"packages of packages/apt/{label.removeprefix('apt-')}.txt are missing"
                     for label in needed if not install([label])}

    report, times = folder / "junit.xml", folder / "processor-times.txt"
    report.unlink(missing_ok=True)
    times.unlink(missing_ok=True)
    with tempfile.TemporaryDirectory(prefix="chokepoint-home-") as home:
        prefix = as_user(user, folder, Path(home)) if user else []
        if options.system and os.geteuid() != 0:
            prefix = ["sudo"]
        # Only the tests with SHARES_RUNS use the cache of runs, which starts empty. Root needs none.
        cache = [] if options.system else [f"XDG_CACHE_HOME={home}/.cache"]
        code = subprocess.run([*prefix, *WITH_RENDERERS, "env", "PYTHONDONTWRITEBYTECODE=1", "CHOKEPOINT_CACHE=off",
                               f"CHOKEPOINT_TEST_TIMES={times}", *cache, *CTEST, "--output-junit", str(report),
                               *excluding(arguments, list(excluded))], cwd=folder, check=False).returncode

    if times.exists():
        print_costly(times)
    if report.exists() and options.slowest:
        options.slowest.write_text(slowest_text(report, times), encoding="utf-8")
    if report.exists() and not options.system and (user.pw_uid if user else os.geteuid()) != 0:
        passed.update(report)
    skipped = skipped_by_reason(report) if report.exists() else {}
    if repeated:
        skipped[PASSED_REASON] = repeated
    for test, labels in matching.items():
        if reasons := [reason for label, reason in excluded.items() if label in labels]:
            skipped.setdefault(reasons[0], []).append(test)
    other_tiers = {reason: skipped.pop(reason) for reason in (LONG_REASON, SYSTEM_REASON, PASSED_REASON) if reason in skipped}
    for reason, tests in skipped.items():
        print(f"\nSkipped {len(tests)}: {reason}", *sorted(tests), sep="\n  ")
    print()
    for reason, tests in other_tiers.items():
        print(f"Skipped {len(tests)}: {reason}.")
    if any(labels.isdisjoint(excluded) for test, labels in matching.items() if test not in repeated):
        print("The tests FAILED; see above." if code else "No test failed.")
    else:
        print("No test was chosen. Try another of the test commands, another name, or the folder above.")
    return code


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
