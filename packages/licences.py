"""Checks each library that a program links against its Debian copyright file.

A program under the Apache License 2.0 cannot be distributed with a library under GPL-2 only. With a library under
GPL-2-or-later or GPL-3, it could be distributed only under GPL-3. So both are refused.
"""

import re
import sys
from collections.abc import Iterable
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path

from host import PROJECT
from linked import (copyright_of, installed_package, is_compiler_runtime, libraries_of, needed_by, package_of, source_packages,
                    static_libraries_of)


@dataclass(frozen=True)
class Review:
    """What a reader of the copyright file has found."""

    licence: str  # under which we use the library
    # For a source package that also has parts under the GPL: the libraries that were reviewed, and one of their files.
    libraries: tuple[str, ...] = ("*",)
    file: str = ""
    quote: str = ""  # the words that grant the licence, in a copyright file that is not machine-readable
    wrong_in: tuple[str, ...] = ()  # upstream versions whose copyright file is known to be wrong


# By source package, for Debian 12 and 13.
REVIEWED = {
    "abseil": Review("Apache-2.0"),
    "brotli": Review("MIT"),
    "c-ares": Review("MIT", quote="The project in general is under the MIT License"),
    "cli11": Review("BSD-3-Clause"),
    "cpp-httplib": Review("MIT"),
    "curl": Review("curl"),
    "cyrus-sasl2": Review("BSD-4-Clause"),
    # Debian 12 omits lib/et. The NOTICE of that version's source, and Debian 13, give it a licence in the style of MIT.
    "e2fsprogs": Review("MIT", ("libcom_err.*",), "lib/et/com_err.c", wrong_in=("1.47.0",)),
    "fmtlib": Review("MIT"),
    "glibc": Review("LGPL-2.1-or-later", file="stdlib/exit.c",
                    quote="The GNU C Library is free software; you can redistribute it and/or modify it under the terms of "
                          "the GNU Lesser General Public License"),
    "gmp": Review("LGPL-3.0-or-later"),
    "gnutls28": Review("LGPL-3.0-or-later", ("libgnutls.*",),
                       quote="The main library is licensed under GNU Lesser General Public License (LGPL) version 2.1+"),
    "grpc": Review("Apache-2.0"),
    "keyutils": Review("LGPL-2.0-or-later", ("libkeyutils.*",), "keyutils.c"),
    "krb5": Review("BSD-2-Clause", quote="Massachusetts Institute of Technology. All rights reserved. Redistribution and use"),
    "libffi": Review("MIT"),
    # Debian 12 lists lib/ as GPL-3+. The headers of that version's files, and Debian 13, offer the LGPL too.
    "libidn2": Review("LGPL-3.0-or-later", ("libidn2.*",), "lib/lookup.c", wrong_in=("2.3.3",)),
    "libmnl": Review("LGPL-2.1"),
    "libpsl": Review("MIT"),
    "libssh2": Review("BSD-3-Clause"),
    "libtasn1-6": Review("LGPL-2.1-or-later", quote="The library itself is licensed as LGPLv2.1+"),
    "libunistring": Review("LGPL-3.0-or-later", ("libunistring.*",), "lib/version.c"),
    "libyaml": Review("MIT"),
    "libzstd": Review("BSD-3-Clause"),
    "nettle": Review("LGPL-3.0-or-later"),
    "nghttp2": Review("MIT"),
    "nghttp3": Review("MIT"),
    "nlohmann-json3": Review("MIT"),
    "openldap": Review("OLDAP-2.8"),
    "openssl": Review("Apache-2.0"),
    "p11-kit": Review("BSD-3-Clause"),
    "prometheus-cpp": Review("MIT"),
    "protobuf": Review("BSD-3-Clause"),
    "re2": Review("BSD-3-Clause"),
    "rtmpdump": Review("LGPL-2.1-or-later", ("librtmp.*",),
                       quote="librtmp is free software; you can redistribute it and/or modify it under the terms of the "
                             "GNU Lesser General Public License"),
    # Debian also lists the GPL for parsers that Bison and FleXML generated. Their headers allow other terms.
    "simgrid": Review("LGPL-2.1"),
    "spdlog": Review("MIT"),
    "sqlite3": Review("public domain"),
    "zlib": Review("Zlib"),
}


def licences_by_files(text: str) -> list[tuple[list[str], str]]:
    """The patterns and the licence of each paragraph of a machine-readable copyright file. The last match counts."""
    paragraphs = []
    for paragraph in re.split(r"\n[ \t]*\n", text) if text.startswith("Format:") else []:
        files = re.search(r"^Files:(.*(?:\n[ \t].*)*)", paragraph, re.M)
        licence = re.search(r"^License: *(.*)", paragraph, re.M)
        if files and licence:
            paragraphs.append((files[1].split(), licence[1].strip()))
    return paragraphs


def requires(licence: str, pattern: str) -> bool:
    """Whether a licence expression leaves no way around the licences that match the pattern."""
    return any(all(any(re.fullmatch(pattern, name.strip(), re.I) for name in choice.split(" and "))
                   for choice in part.split(" or ")) for part in re.split(r", *and ", licence))


ANY_GPL = r"GPL[-v.\d]*(\+|-only|-or-later)?"
GPL_2_ONLY = r"GPL[-v]?2(\.0)?(-only)?"


def objection(text: str, review: Review | None) -> str:
    """Why a library with this copyright file must not be linked; empty if it may."""
    paragraphs = licences_by_files(text)
    file = review.file if review and review.file else "*"
    licence = next((name for patterns, name in reversed(paragraphs) if any(fnmatchcase(file, one) for one in patterns)), "")
    if requires(licence, ANY_GPL):
        return f"its copyright file says {licence}"
    if not review:
        return "nobody has checked its licence"
    if not licence:
        is_quoted = review.quote and review.quote in " ".join(text.split())
        return "" if is_quoted else "its copyright file no longer says what was checked"
    for patterns, name in [] if review.file else paragraphs:
        if requires(name, GPL_2_ONLY) and not all(one.startswith("debian/") for one in patterns):
            return f"its copyright file says {name} for {patterns[0]}"
    return ""


def objection_to(package: str, library: str) -> str:
    source, version = source_packages()[package]
    review = REVIEWED.get(source)
    if review and not any(fnmatchcase(library, pattern) for pattern in review.libraries):
        review = None
    if review and version.partition("-")[0] in review.wrong_in:
        return ""
    return objection(copyright_of(package), review)


def shared_libraries_of(program: Path, simgrid: Path | None, below_simgrid: bool) -> set[Path]:
    loaded = libraries_of(program, simgrid) if needed_by(program) else {}
    found: set[Path] = set()
    pending = [program]
    while pending:
        for library in {loaded[name] for name in needed_by(pending.pop())} - found:
            found.add(library)
            if below_simgrid or not library.name.startswith("libsimgrid."):
                pending.append(library)
    return found


def compiled_in_packages() -> list[str]:
    lines = (PROJECT / "packages/notices/compiled-in.txt").read_text(encoding="utf-8").splitlines()
    return [installed_package(line.split()[0]) for line in lines if not line.startswith("#")]


def objections(programs: Iterable[Path], build: Path, simgrid: Path | None = None, below_simgrid: bool = True) -> list[str]:
    """A line for each library that stands in the way. `simgrid` is a folder with another build of SimGrid."""
    compiled_in = compiled_in_packages()
    noticed = {source_packages()[package][0] for package in compiled_in}
    found = {package: objection_to(package, package) for package in compiled_in}
    for program in programs:
        static = static_libraries_of(program.name, build)
        for library in static | shared_libraries_of(program, simgrid, below_simgrid):
            if is_compiler_runtime(library):
                continue
            package = package_of(library)
            source = source_packages()[package][0]
            why = objection_to(package, library.name)
            if not why and library in static and source not in noticed:
                why = "packages/notices/compiled-in.txt does not name it"
            found[f"{program.name} links {library.name} of {source}"] = why
    return sorted(f"{what}: {why}" for what, why in found.items() if why)


def check(programs: Iterable[Path], build: Path, simgrid: Path | None = None) -> None:
    """Ends the script unless everybody may pass on the programs."""
    if found := objections(programs, build, simgrid):
        sys.exit("\n".join(found) + "\nLink no library that is only under the GPL. If /usr/share/doc/PACKAGE/copyright offers "
                 "another licence, record it in packages/licences.py.")
