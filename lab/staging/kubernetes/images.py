#!/usr/bin/python3
"""Makes an image of programs of this machine, with only the libraries that they load. It takes a second, and needs no registry.
`./dev image` makes the images for real clusters.

Usage: images.py FILE.tar NAME:TAG[,NAME:TAG...] PROGRAM..."""

import hashlib
import io
import json
import os
import re
import subprocess
import sys
import tarfile
from collections.abc import Iterable
from pathlib import Path

OWN_PROGRAMS = ("agent", "controller", "delay", "guardian", "link", "load", "proxy")
SETTINGS = ("passwd", "group", "nsswitch.conf", "protocols", "services")


def image_of(tags: list[str], layer: bytes, config: dict[str, object]) -> bytes:
    defaults: dict[str, object] = {"Env": ["PATH=/usr/sbin:/usr/bin"]}
    image = {"architecture": "amd64", "os": "linux", "config": defaults | config,
             "rootfs": {"type": "layers", "diff_ids": [f"sha256:{hashlib.sha256(layer).hexdigest()}"]}}
    manifest = [{"Config": "config.json", "RepoTags": tags, "Layers": ["layer.tar"]}]
    made = io.BytesIO()
    with tarfile.open(fileobj=made, mode="w") as tar:
        for name, content in (("layer.tar", layer), ("config.json", json.dumps(image).encode()),
                              ("manifest.json", json.dumps(manifest).encode())):
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            tar.addfile(entry, io.BytesIO(content))
    return made.getvalue()


def layer_of(programs: Iterable[Path]) -> bytes:
    """Programs from outside /usr go to /usr/bin."""
    files = {f"/etc/{name}": f"/etc/{name}" for name in SETTINGS}
    for program in programs:
        files[str(program) if program.is_relative_to("/usr") else f"/usr/bin/{program.name}"] = str(program)
        loaded = subprocess.run(["ldd", program], capture_output=True, text=True, check=False).stdout
        for library in re.findall(r"(/\S+) \(0x", loaded):
            is_of_system = library.startswith(("/lib", "/usr/lib"))  # the loader looks nowhere else
            files[os.path.normpath(library) if is_of_system else f"/usr/lib/{Path(library).name}"] = library
    layer = io.BytesIO()
    with tarfile.open(fileobj=layer, mode="w") as tar:
        for name in ("tmp", "run", "var/lib"):
            entry = tarfile.TarInfo(name)
            entry.type, entry.mode = tarfile.DIRTYPE, 0o1777 if name == "tmp" else 0o755
            tar.addfile(entry)
        for target, source in files.items():
            tar.add(os.path.realpath(source), target.lstrip("/"))
    return layer.getvalue()


def write_own_image(file: Path, folder: Path) -> None:
    """One image with the controller and the agent of a build folder, under the two names that the chart uses."""
    version = subprocess.check_output([folder / "chokepoint-agent", "--version"], text=True).split()[1]
    programs = [*(folder / f"chokepoint-{name}" for name in OWN_PROGRAMS), Path("/usr/sbin/nft")]
    file.write_bytes(image_of([f"chokepoint-{name}:{version}" for name in ("agent", "controller")], layer_of(programs), {}))


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    Path(sys.argv[1]).write_bytes(image_of(sys.argv[2].split(","), layer_of(Path(name).absolute() for name in sys.argv[3:]), {}))
