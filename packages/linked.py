"""Finds the libraries that a program links, and the Debian packages that they come from."""

import functools
import re
import sys
import sysconfig
from pathlib import Path

from host import output


def libraries_of(program: Path, preferred: Path | None = None) -> dict[str, Path]:
    """Everything that the program loads, by name; from the preferred folder if it is there."""
    listing = output("env", f"LD_LIBRARY_PATH={preferred or ''}", "ldd", program)
    if "not found" in listing:
        sys.exit(f"{program} lacks libraries:\n{listing}")
    return {Path(path).name: debians_copy(Path(path)) for path in re.findall(r"^\t(?:\S+ => )?(/.+) \(0x", listing, re.M)}


def debians_copy(library: Path) -> Path:
    """A compiler's folder can hide further libraries of Debian from the loader, such as libquadmath."""
    debians = Path("/usr/lib", sysconfig.get_config_var("MULTIARCH"), library.name)
    is_own = is_compiler_runtime(library) or library.name.startswith("libsimgrid.")
    return debians if debians.exists() and not is_own else library


def is_compiler_runtime(library: Path) -> bool:
    """These come from the compiler, not from Debian. notices/source-code.txt has their licence."""
    return library.name.startswith(("libstdc++.", "libgcc_s."))


def needed_by(program: Path) -> list[str]:
    return re.findall(r"\(NEEDED\).*\[(.+)\]", output("readelf", "--dynamic", program))


def static_libraries_of(name: str, build: Path) -> set[Path]:
    """Those of others that a program's link command names. The build folder is one of Ninja."""
    inputs = output("ninja", "-C", build, "-t", "query", f"bin/{name}").partition("  outputs:")[0]
    return {Path(path) for path in re.findall(r"^ +\| (/.+\.a)$", inputs, re.M)}


@functools.cache
def library_owners() -> dict[tuple[str, ...], str]:
    """Debian packages, by the last two parts of a path: dpkg knows some files of /usr/lib by their path in /lib."""
    lines = output("dpkg-query", "--search", "*/lib/*.so*", "*/lib/*.a").splitlines()
    return {Path(path).parts[-2:]: package for package, _, path in (line.partition(": ") for line in lines)}


@functools.cache
def source_packages() -> dict[str, list[str]]:
    lines = output("dpkg-query", "--show", "--showformat=${binary:Package} ${source:Package} ${source:Version}\n")
    return {package: source for package, *source in map(str.split, lines.splitlines())}


def installed_package(name: str) -> str:
    """The name with its architecture, where dpkg adds one."""
    return output("dpkg-query", "--show", "--showformat=${binary:Package}\n", name).split()[0]


def package_of(library: Path) -> str:
    if library.name.startswith("libsimgrid."):  # our own build has the same source
        return installed_package("libsimgrid-dev")
    return library_owners().get(library.resolve().parts[-2:]) or sys.exit(
        f"{library} is not from Debian, so its licence is unknown. Link the library of a Debian package.")


def source_of(library: Path) -> str:
    return source_packages()[package_of(library)][0]


def copyright_of(package: str) -> str:
    return Path("/usr/share/doc", package.partition(":")[0], "copyright").read_text(encoding="utf-8")
