#!/usr/bin/python3
"""Makes the portable archive of all programs from a build folder. docs/guides/install.md says what it needs to run."""

import argparse
import platform
import re
import shutil
import sys
import tarfile
import tempfile
from pathlib import Path

import licences
import simgrid
from host import output
from linked import copyright_of, is_compiler_runtime, libraries_of, needed_by, package_of, source_of, source_packages

PREFIX = "/opt/chokepoint"  # only the units of systemd contain it
# The libraries to bundle, by Debian source package.
# Every program gets these from the archive, because their interfaces differ between distributions.
BUNDLED = {"simgrid", "fmtlib", "spdlog", "cpp-httplib", "prometheus-cpp"}
# Only the command line gets these from the archive. The daemons use those of the system, with its security updates.
RUNTIME = {"glibc", "openssl", "zlib", "brotli", "libzstd"}
# The daemons get these from the system too.
SYSTEM = {"curl", "sqlite3", "libmnl"}


def choose_libraries(programs: Path, simgrid_folder: Path | None) -> dict[str, Path]:
    """The libraries to bundle, by their path in the archive's lib/."""
    chosen = {}
    unknown = set()
    for program in sorted(programs.iterdir()):
        if not (needed := needed_by(program)):
            continue
        is_cli = program.name == "chokepoint"
        for name, library in libraries_of(program, simgrid_folder).items():
            if not is_cli and name not in needed:
                continue
            if is_compiler_runtime(library) or (source := source_of(library)) in BUNDLED:
                chosen[name] = library
            elif source in RUNTIME:
                chosen |= {f"runtime/{name}": library} if is_cli else {}
            elif is_cli or source not in SYSTEM:
                unknown.add(f"{source} ({program.name})")
    if unknown:
        sys.exit(f"archive: it is not decided who provides {', '.join(sorted(unknown))}.\n"
                 "Add each to BUNDLED, RUNTIME or SYSTEM in packages/archive.py.")
    return chosen


def notices_of(libraries: dict[str, Path]) -> str:
    text = "\nThe folder lib of the archive contains these shared libraries. You can replace them.\n"
    from_debian = {source_of(library): library for library in libraries.values() if not is_compiler_runtime(library)}
    for source, library in sorted(from_debian.items()):
        text += (f"\n==== {source} ({licences.REVIEWED[source].licence})\n\n"
                 f"Debian source package: {' '.join(source_packages()[package_of(library)])}\n\n"
                 + copyright_of(package_of(library)))
    for name in sorted(set(re.findall(r"/usr/share/common-licenses/[\w.-]*\w", text))):
        if Path(name).exists():
            text += f"\n==== {name}\n\n{Path(name).read_text(encoding='utf-8')}"
    return text


def install(build: Path, top: Path) -> None:
    with tempfile.TemporaryDirectory(dir=top.parent) as staging:
        output("env", f"DESTDIR={staging}", "cmake", "--install", build, "--prefix", PREFIX, "--strip")
        Path(staging + PREFIX).rename(top)


def make_portable(top: Path, launcher: Path, libraries: dict[str, Path]) -> None:
    """Adds the libraries to an installation, and makes its programs use them. launcher.cpp knows this layout."""
    (top / "lib/runtime").mkdir(parents=True)
    for name, library in libraries.items():
        shutil.copyfile(library, top / "lib" / name)
        if library.name.startswith("libsimgrid."):
            output("strip", "--strip-unneeded", top / "lib" / name)
    for folder in top.glob("lib/chokepoint*/"):
        shutil.rmtree(folder)  # each package's copy of the compiler's libraries
    loader = next((top / "lib/runtime").glob("ld-*"))
    loader.chmod(0o755)
    loader.with_name("chokepoint").symlink_to(loader.name)
    (top / "bin/chokepoint").rename(top / "lib/chokepoint-cli")
    output("strip", "-o", top / "bin/chokepoint", launcher)
    for program in (top / "bin").iterdir():
        if any(name in libraries for name in needed_by(program)):
            # Unlike RUNPATH, RPATH also applies to what the bundled libraries need.
            output("patchelf", "--force-rpath", "--set-rpath", "$ORIGIN/../lib", program)


def add_documents(top: Path, libraries: dict[str, Path]) -> None:
    documents = Path("share/doc/chokepoint")
    for entry in (top / documents).iterdir():  # so that the README's links work from here too
        (top / entry.name).symlink_to(documents / entry.name)
    with (top / "THIRD-PARTY-NOTICES.txt").open("a", encoding="utf-8") as notices:
        notices.write(notices_of(libraries))
    for folder in top.glob("share/doc/chokepoint-*"):
        shutil.rmtree(folder)  # the same licences again


def pack(top: Path, tar_path: Path) -> list[Path]:
    """Writes the archive as `tar_path` with .xz and with .gz, and returns both files."""
    def anonymous(entry: tarfile.TarInfo) -> tarfile.TarInfo:
        entry.uid, entry.gid, entry.uname, entry.gname = 0, 0, "", ""
        entry.mode = 0o755 if entry.mode & 0o100 else 0o644
        entry.mtime = int(entry.mtime)
        return entry

    unfinished = tar_path.with_suffix(".part")
    with tarfile.open(unfinished, "w") as tar:
        tar.add(top, top.name, filter=anonymous)
    # The programs repeat protobuf, gRPC and the schema. Only a dictionary as large as this one shares them.
    output("xz", "--threads=1", "--lzma2=preset=9e,dict=64MiB", "--keep", "--force", unfinished)
    output("libdeflate-gzip", "-12", "-f", unfinished)  # 3 % smaller than with zlib
    return [Path(f"{unfinished}.{suffix}").rename(f"{tar_path}.{suffix}") for suffix in ("xz", "gz")]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="a build folder of a preset, such as build/release")
    parser.add_argument("folder", type=Path, help="where to write the archive and the source of SimGrid")
    options = parser.parse_args()
    own_simgrid = simgrid.build()
    version = output(options.build / "bin/chokepoint", "--version").split()[1]
    tar_path = options.folder / f"chokepoint-{version}-linux-{platform.machine()}.tar"
    options.folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as folder:
        top = Path(folder, f"chokepoint-{version}")
        install(options.build, top)
        licences.check((top / "bin").iterdir(), options.build, own_simgrid / "lib")
        libraries = choose_libraries(top / "bin", own_simgrid / "lib")
        make_portable(top, options.build / "bin/chokepoint-launcher", libraries)
        add_documents(top, libraries)
        # The same file and seed give the same bytes, with either build of SimGrid.
        replay = ["run", "may-2026"]
        if output(top / "bin/chokepoint", *replay) != output(options.build / "bin/chokepoint", *replay):
            sys.exit("archive: with its own SimGrid, the command line gives other results")
        archives = pack(top, tar_path)
    shutil.copytree(own_simgrid / "source", options.folder / "simgrid-source", dirs_exist_ok=True)
    for archive in archives:
        print(f"{archive} ({archive.stat().st_size / 1e6:.1f} MB)")


if __name__ == "__main__":
    main()
