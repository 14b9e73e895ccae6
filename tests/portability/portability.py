"""Installs and runs the last commit on new, minimal Debian systems in build/portability. Needs root.

  archive    the archive of ./dev package, without root: in an empty chroot and on Debian 13; the first game day
  debian12   a clone, built with GCC and installed to a prefix, runs after the clone is deleted; so do its packages elsewhere
  debian13   the same on Debian 13
  readme     ./dev demo and ./dev test, by a user with sudo on Debian 12
  demo13     ./dev demo, by such a user on Debian 13
"""

import argparse
import os
import shlex
import shutil
import subprocess
import sys
import time
from functools import partial
from pathlib import Path

from main_job import check_main_job
from roots import FOLDER, PROJECT, USER, USER_ID, Root, output, say

MAX_ARCHIVE_BYTES = 20_000_000  # of the .tar.xz
HOME = f"/home/{USER}"
# As in docs/guides/install.md.
DAEMON_LIBRARIES = "libcurl4t64 libsqlite3-0 libmnl0 nftables"


def packages_of(*lists):
    lines = [line for name in lists for line in (PROJECT / f"packages/apt/{name}.txt").read_text().splitlines()]
    return [line.split()[0] for line in lines if line and not line.startswith("#")]


def check_archive(options):
    archive = options.archive or max(PROJECT.glob("build/packages/chokepoint-*.tar.xz"), default=None)
    assert archive, "there is no archive: run ./dev package"
    name = archive.name.partition("-linux")[0]

    empty = FOLDER / "empty"
    shutil.rmtree(empty, ignore_errors=True)
    empty.mkdir(parents=True)
    output("tar", "-xf", archive, "-C", empty)
    os.chown(empty, USER_ID, USER_ID)
    check_main_job(["env", "-i", "/usr/sbin/chroot", f"--userspec={USER_ID}:{USER_ID}", empty], empty, f"/{name}", "")
    say("it runs in an empty chroot")

    root = Root("archive", "trixie")
    gzipped = archive.with_suffix(".gz")  # a minimal system has no xz
    shutil.copy(gzipped, root / "tmp")
    root.run(f"tar -xf /tmp/{gzipped.name}")
    check_main_job(root.prefix(), root.path, f"{HOME}/{name}", HOME)
    say("it runs on a minimal Debian 13")

    root.install(f"{DAEMON_LIBRARIES} python3 iproute2 mount")  # these three are for the test of the tutorial
    output("git", "archive", "--output", root / "tmp/pages.tar", "HEAD", "docs", "scenarios", "tests/e2e", cwd=PROJECT)
    root.run(f"tar -xf /tmp/pages.tar; python3 tests/e2e/page_test.py {HOME}/{name}/bin docs/guides/sre-teams.md",
             as_root=True)
    smallest = archive.with_suffix(".xz")
    assert smallest.stat().st_size <= MAX_ARCHIVE_BYTES, f"{smallest} has {smallest.stat().st_size} bytes"


def clone_into(root):
    """Clones the last commit as the user, and returns the folder."""
    clone = Path("/srv/chokepoint")
    root.environment["CCACHE_DIR"] = "/var/cache/ccache"
    root.ccache = FOLDER / "ccache"
    root.ccache.mkdir(exist_ok=True)
    os.chown(root.ccache, USER_ID, USER_ID)
    for folder in (root / clone, root / "srv/origin.git"):
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
    output("git", "clone", "--bare", "--no-local", PROJECT, root / "srv/origin.git")
    output("chown", "-R", f"{USER_ID}:{USER_ID}", root / clone, root / "srv/origin.git")
    root.run(f"git clone --quiet file:///srv/origin.git {shlex.quote(str(clone))}")
    return clone


def check_source(root, options, then="true"):
    clone = clone_into(root)
    quick = "-DCMAKE_BUILD_TYPE=None" if options.quick else ""
    root.run(f"cd {shlex.quote(str(clone))}; cmake -S . -B build -G Ninja -DCMAKE_CXX_COMPILER_LAUNCHER=ccache {quick} "
             "-DCMAKE_CXX_COMPILER=g++ "
             f"> /dev/null; cmake --build build -- -k 0 -j {options.jobs}; "
             f"rm -rf ~/prefix; cmake --install build --prefix ~/prefix > /dev/null; {then}")
    shutil.rmtree(root / clone)
    check_main_job(root.prefix(), root.path, f"{HOME}/prefix", HOME)
    root.run("~/prefix/bin/chokepoint-controller --version; ~/prefix/bin/chokepoint-agent --version")


def root_with_gcc(name, suite, options, *lists):
    root = Root(name, suite, options.keep)
    root.install(" ".join(["git", *packages_of("build", *lists)]))
    root.install_toolchain()
    return root


def check_release(name, suite, options):
    root = root_with_gcc(name, suite, options, "package")
    check_source(root, options, then="rm -rf ~/packages; cpack --config build/CPackConfig.cmake -B ~/packages")
    other = Root(f"{name}-packages", suite)
    for package in (root / HOME).glob("packages/*.deb"):
        shutil.copy(package, other / "tmp")
    other.install("/tmp/*.deb")
    check_main_job(other.prefix(), other.path, "/usr", HOME)
    other.run("chokepoint-controller --version; chokepoint-agent --version")


def check_readme(name, suite, commands, options):
    root = Root(name, suite, options.keep)
    root.install("git sudo")
    root.install_toolchain()
    (root / "etc/sudoers.d/tester").write_text(
        f'Defaults env_keep += "http_proxy https_proxy no_proxy"\n{USER} ALL=(ALL) NOPASSWD: ALL\n')
    clone = clone_into(root)
    for command in options.commands or commands:
        start = time.monotonic()
        root.run(f"cd {shlex.quote(str(clone))}; {command}")
        say(f"{command} took {time.monotonic() - start:.0f} s")


def main():
    parts = {"archive": check_archive, "debian12": partial(check_release, "debian12", "bookworm"),
             "debian13": partial(check_release, "debian13", "trixie"),
             "readme": partial(check_readme, "readme", "bookworm", ["./dev demo", "./dev test"]),
             "demo13": partial(check_readme, "demo13", "trixie", ["./dev demo"])}
    parser = argparse.ArgumentParser(prog="./dev portability", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("parts", nargs="*", metavar="PART", help="all, if none is named")
    parser.add_argument("--archive", type=lambda path: Path(path).resolve(),
                        help="instead of the one in build/packages; its other format must lie beside it")
    parser.add_argument("--quick", action="store_true", help="debian12, debian13: build without optimization")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="debian12, debian13: compilers at a time")
    parser.add_argument("--keep", action="store_true", help="keep the packages that the last run installed")
    parser.add_argument("--command", dest="commands", action="append", help="readme: run this instead; can be repeated")
    options = parser.parse_args()
    if unknown := set(options.parts) - set(parts):
        parser.error(f"unknown part {', '.join(sorted(unknown))}; the parts are {', '.join(parts)}")
    if os.geteuid() != 0:
        parser.error("this needs root: run it with sudo")
    os.umask(0o022)
    results = {}
    for name in options.parts or parts:
        start = time.monotonic()
        try:
            parts[name](options)
            results[name] = "passed"
        except (AssertionError, OSError, subprocess.CalledProcessError) as error:
            # The command of a failed process contains the proxy settings, and has printed its own message.
            say(f"exit code {error.returncode}" if isinstance(error, subprocess.CalledProcessError) else str(error))
            results[name] = "FAILED"
        results[name] += f" after {time.monotonic() - start:.0f} s"
    for name, result in results.items():
        print(f"{name}: {result}")
    return int(any(result.startswith("FAILED") for result in results.values()))


if __name__ == "__main__":
    sys.exit(main())
