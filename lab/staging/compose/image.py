"""The only image of the shop: links into /usr, and the users of this host. Containers mount the host's /usr read-only, so all
programs that Debian has installed run in it. It needs no registry, and less than a second."""

import io
import subprocess
import tarfile

NAME = "chokepoint/debian"
LINKS = ("bin", "sbin", "lib", "lib64")  # as on Debian
FOLDERS = ("usr", "proc", "sys", "dev", "run", "tmp", "data", "etc", "var/log/nginx", "var/lib/nginx")
FILES = ("etc/passwd", "etc/group", "etc/nsswitch.conf")


def archive():
    made = io.BytesIO()
    with tarfile.open(fileobj=made, mode="w") as tar:
        for name in FOLDERS:
            entry = tarfile.TarInfo(name)
            entry.type, entry.mode = tarfile.DIRTYPE, 0o1777 if name in ("run", "tmp", "data") else 0o755
            tar.addfile(entry)
        for name in LINKS:
            entry = tarfile.TarInfo(name)
            entry.type, entry.linkname = tarfile.SYMTYPE, f"usr/{name}"
            tar.addfile(entry)
        for name in FILES:
            tar.add(f"/{name}", name)
    return made.getvalue()


def build(docker):
    """`docker` begins the command: a program and its options."""
    path = "/usr/lib/postgresql/15/bin:/usr/lib/postgresql/17/bin:/usr/sbin:/usr/bin"
    subprocess.run([*docker, "import", "--change", f"ENV PATH={path}", "-", NAME],
                   input=archive(), check=True, capture_output=True)
