"""tools/apt/install.sh with the real apt and dpkg, in an overlay of this system that has only a local repository."""

import hashlib
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/e2e"))
from package_test import copy_of_this_system, run  # noqa: E402

# The calls that debhelper writes for a package with a service.
POSTINST = """#!/bin/sh -e
update-rc.d {0} defaults
if deb-systemd-helper --quiet was-enabled {0}.service; then
  deb-systemd-helper enable {0}.service
else
  deb-systemd-helper update-state {0}.service
fi
invoke-rc.d {0} start
deb-systemd-invoke start {0}.service
"""
INIT = "#!/bin/sh\n### BEGIN INIT INFO\n# Provides: {0}\n# Default-Start: 2\n# Default-Stop: 0\n### END INIT INFO\n"
UNIT = "[Service]\nExecStart=/bin/true\n[Install]\nWantedBy=multi-user.target\n"


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.unlink(missing_ok=True)
    path.write_text(text)
    path.chmod(0o755)


def publish(repository, name, version, relations=""):
    tree = repository / f"{name}_{version}"
    control = f"Package: {name}\nVersion: {version}\nArchitecture: all\nMaintainer: test\nDescription: test\n{relations}"
    write(tree / "DEBIAN/control", control)
    write(tree / "DEBIAN/postinst", POSTINST.format(name))
    write(tree / f"etc/init.d/{name}", INIT.format(name))
    write(tree / f"usr/lib/systemd/system/{name}.service", UNIT)
    run("dpkg-deb", "--build", tree)
    package = Path(f"{tree}.deb").read_bytes()
    with (repository / "Packages").open("a") as index:
        index.write(f"{control}Filename: ./{tree.name}.deb\nSize: {len(package)}\n"
                    f"SHA256: {hashlib.sha256(package).hexdigest()}\n\n")


def check(folder):
    run("mount", "-t", "tmpfs", "none", folder)
    root, _ = copy_of_this_system(folder)
    project = root / "chokepoint-test"
    shutil.copytree(ROOT / "tools/apt", project / "tools/apt", symlinks=True)
    shutil.rmtree(root / "etc/apt/sources.list.d", ignore_errors=True)
    write(root / "etc/apt/sources.list", "deb [trusted=yes] file:/chokepoint-test ./\n")
    # Records and denies each attempt to start a service.
    write(root / "usr/sbin/policy-rc.d", '#!/bin/sh\necho "$*" >> /chokepoint-test/starts\nexit 101\n')
    publish(project, "ck-old", 1)
    publish(project, "ck-old", 2)
    publish(project, "ck-removed", 1)
    publish(project, "ck-new", 1, "Depends: ck-old (>= 2)\n")
    publish(project, "ck-rival", 1, "Conflicts: ck-old\n")

    def install(lines):
        write(project / "packages/apt/list.txt", lines)
        return subprocess.run(["chroot", root, "/chokepoint-test/tools/apt/install.sh", "list"], check=False).returncode

    def enabled():
        return sorted(path.name for pattern in ("systemd/system/*/ck-*", "rc2.d/S*ck-*")
                      for path in (root / "etc").glob(pattern))

    # The control: without the guard, these packages enable and start their services.
    run("chroot", root, "dpkg", "--install", "/chokepoint-test/ck-old_1.deb", "/chokepoint-test/ck-removed_1.deb")
    run("chroot", root, "dpkg", "--remove", "ck-removed")
    assert len(enabled()) == 4, enabled()
    assert "ck-old" in (project / "starts").read_text()
    (project / "starts").unlink()
    before = [name for name in enabled() if "ck-old" in name]

    assert install("# comment\nck-new\nck-removed\nck-rival sh\n") == 0
    assert run("chroot", root, "dpkg-query", "-W", "ck-new", "ck-old").split() == ["ck-new", "1", "ck-old", "2"]
    assert enabled() == before, enabled()
    assert not (project / "starts").exists()
    assert install("ck-rival\n") != 0, "a package of the user was removed"

    run("chroot", root, "dpkg", "--install", "/chokepoint-test/ck-new_1.deb")
    assert enabled() == before, f"a later upgrade enabled {enabled()}"


if __name__ == "__main__":
    if len(sys.argv) > 1:
        check(Path(sys.argv[1]))
    elif os.geteuid() != 0:
        print("skipped: only root installs packages")
        sys.exit(77)
    else:
        mount_point = tempfile.mkdtemp()
        try:
            subprocess.run(["unshare", "--mount", "--net", sys.executable, "-B", __file__, mount_point], check=True)
        finally:
            os.rmdir(mount_point)
