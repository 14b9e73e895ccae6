"""Builds the Python package for pip, as PEP 517 describes. It runs in the folder of pyproject.toml.

pip downloads any other backend, such as setuptools, before each build. This one needs only Python, so that the package
installs without the internet. It also writes nothing next to its sources, which may be read-only.
"""

import base64
import hashlib
import io
import sys
import tarfile
import zipfile
from pathlib import Path

if sys.version_info < (3, 11):
    sys.exit("The package chokepoint needs Python 3.11 or newer.")

import tomllib

MODULE = Path("notebooks/chokepoint.py")
SETTINGS = Path("pyproject.toml")
LICENCE = Path("LICENSE")
BACKEND = Path("packages/python/wheel_backend.py")


def describe() -> tuple[str, bytes]:
    """The name with its version, and the package's metadata."""
    project = tomllib.loads(SETTINGS.read_text(encoding="utf-8"))["project"]
    lines = ["Metadata-Version: 2.2", f"Name: {project['name']}", f"Version: {project['version']}",
             f"Summary: {project['description']}", f"Requires-Python: {project['requires-python']}",
             *(f"Requires-Dist: {dependency}" for dependency in project["dependencies"])]
    return f"{project['name']}-{project['version']}", "".join(f"{line}\n" for line in lines).encode()


def record_line(path: str, content: bytes) -> str:
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
    return f"{path},sha256={digest},{len(content)}\n"


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: str | None = None) -> str:
    name, metadata = describe()
    info = f"{name}.dist-info"
    # The module becomes a folder, because type checkers look for py.typed only there.
    files = {"chokepoint/__init__.py": MODULE.read_bytes(),
             "chokepoint/py.typed": b"",
             f"{info}/LICENSE": LICENCE.read_bytes(),
             f"{info}/METADATA": metadata,
             f"{info}/WHEEL": b"Wheel-Version: 1.0\nGenerator: chokepoint\nRoot-Is-Purelib: true\nTag: py3-none-any\n"}
    record = "".join(record_line(path, content) for path, content in files.items())
    files[f"{info}/RECORD"] = f"{record}{info}/RECORD,,\n".encode()
    wheel = Path(wheel_directory, f"{name}-py3-none-any.whl")
    with zipfile.ZipFile(wheel, "w") as archive:
        for path, content in files.items():
            entry = zipfile.ZipInfo(path)  # with a fixed date, so that the same sources give the same bytes
            entry.external_attr = 0o100644 << 16
            archive.writestr(entry, content, zipfile.ZIP_DEFLATED)
    return wheel.name


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    name, metadata = describe()
    files = {"PKG-INFO": metadata, **{path.as_posix(): path.read_bytes() for path in (SETTINGS, LICENCE, BACKEND, MODULE)}}
    sdist = Path(sdist_directory, f"{name}.tar.gz")
    with tarfile.open(sdist, "w:gz") as archive:
        for path, content in files.items():
            entry = tarfile.TarInfo(f"{name}/{path}")
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    return sdist.name
