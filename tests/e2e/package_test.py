#!/usr/bin/python3
"""Debian packages: made, installed, used and removed, on a copy of this system. Usage: package_test.py BUILD"""

import os
import re
import shutil
import stat
import subprocess
import sys
import tempfile
from pathlib import Path

PACKAGES = {
    "chokepoint": {"chokepoint"},
    "chokepoint-agent": {"chokepoint-agent", "chokepoint-delay", "chokepoint-guardian", "chokepoint-link",
                         "chokepoint-load", "chokepoint-proxy"},
    "chokepoint-controller": {"chokepoint-controller"},
}
# What dpkg and its triggers keep of every package that was ever there.
BOOKKEEPING = ("/var/lib/dpkg", "/var/log", "/var/cache", "/etc/ld.so.cache", "/tmp", "/dev", "/proc", "/run")
OUTAGE = "/usr/share/doc/chokepoint/examples/incidents/coinbase-use1-az4-2026.yaml"


def run(*command, **options):
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, f"{command}: exit code {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stdout


def files_in(folder):
    """What was written over the system, without the bookkeeping."""
    # An overlay marks a removed file with a character device. A purge removes an agent's state that this host had.
    return {name for path in folder.rglob("*") if not path.is_dir() and not path.is_char_device()
            if not (name := "/" + str(path.relative_to(folder))).startswith(BOOKKEEPING)}


def check_units(root):
    for name in ("agent", "controller"):
        unit = (root / f"usr/lib/systemd/system/chokepoint-{name}.service").read_text(encoding="utf-8")
        assert re.search(rf"^ExecStart=/usr/bin/chokepoint-{name} run --config /etc/chokepoint/{name}.yaml$",
                         unit, re.M), unit
        assert "@CMAKE" not in unit, unit
        run("systemd-analyze", "verify", "--man=no", "--root", root, f"/usr/lib/systemd/system/chokepoint-{name}.service")
    # 5.5 of 10 at most, although it may do all that faults need.
    run("systemd-analyze", "security", "--offline=true", "--no-pager", "--threshold=55",
        root / "usr/lib/systemd/system/chokepoint-agent.service")


def check_use(inside):
    """`inside` runs a command on the system that has the packages."""
    assert "Trading is down" in inside("chokepoint", "run", OUTAGE)
    for path in ("docs/game_day_client.py", "scenarios/schema/chokepoint/v1/game_days.proto"):
        assert "GameDays" in inside("cat", f"/usr/share/doc/chokepoint/{path}")
    for package, programs in PACKAGES.items():
        for program in programs:
            assert inside("sh", "-c", f"command -v {program}") == f"/usr/bin/{program}\n"
        page = inside("sh", "-c", f"zcat -f /usr/share/man/man*/{package}.[18]*")
        assert "Exit" in page and "/tmp" not in page, f"the manual page of {package}"
    offered = inside("bash", "-c", f"""
        source /usr/share/bash-completion/completions/chokepoint
        COMP_WORDS=(chokepoint run {OUTAGE} --variant '') COMP_CWORD=4
        _chokepoint
        echo "${{COMPREPLY[@]}}" """)
    assert "base" in offered.split() and "three-zones" in offered.split(), offered


def copy_of_this_system(folder):
    """A root folder that looks like / and can be written to; also what is written to it."""
    written, root = folder / "written", folder / "root"
    for path in (written, folder / "work", root):
        path.mkdir()
    run("mount", "-t", "overlay", "none", "-o", f"lowerdir=/,upperdir={written},workdir={folder}/work", root)
    run("mount", "-t", "proc", "none", root / "proc")
    # Its own devices: the real ones must not be within reach.
    for name, minor in (("null", 3), ("zero", 5), ("urandom", 9)):
        (root / "dev" / name).unlink(missing_ok=True)
        os.mknod(root / "dev" / name, stat.S_IFCHR | 0o666, os.makedev(1, minor))
        os.chmod(root / "dev" / name, 0o666)
    (root / "dev/fd").unlink(missing_ok=True)
    (root / "dev/fd").symlink_to("/proc/self/fd")
    return root, written


def check(build, folder):
    """In a mount namespace of its own."""
    run("mount", "-t", "tmpfs", "none", folder)
    run("cpack", "--config", build / "CPackConfig.cmake", "-B", folder / "made")
    packages = sorted((folder / "made").glob("*.deb"))
    assert {path.name.split("_")[0] for path in packages} == set(PACKAGES), packages
    root, written = copy_of_this_system(folder)
    for path in packages:
        shutil.copy(path, root / "tmp")

    def inside(*command):
        return run("chroot", root, *command)

    inside("dpkg", "--install", *(f"/tmp/{path.name}" for path in packages))
    check_units(root)
    check_use(inside)
    inside("dpkg", "--purge", *PACKAGES)
    assert not files_in(written), f"left behind: {files_in(written)}"


def main():
    build = Path(sys.argv[1])
    if len(sys.argv) > 2:
        check(build, Path(sys.argv[2]))
        return
    if os.geteuid() != 0:
        print("only root installs packages: skipped")
        sys.exit(77)
    folder = tempfile.mkdtemp()
    try:
        subprocess.run(["unshare", "--mount", sys.executable, __file__, build, folder], check=True)
    finally:
        os.rmdir(folder)  # it is empty outside the namespace


if __name__ == "__main__":
    main()
