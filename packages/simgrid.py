"""Builds Debian's source package of SimGrid without ns-3, which is under the GPL and which Debian's library loads."""

import hashlib
import os
import shutil
import sys
from pathlib import Path

from host import PROJECT, output, say
from sources import download

OPTIONS = ["-Denable_ns3=OFF", "-Denable_smpi=OFF", "-Denable_fortran=OFF", "-Denable_java=OFF", "-Denable_python=OFF",
           "-Denable_documentation=OFF", "-Denable_lto=OFF", "-Dminimal-bindings=ON",
           "-DCMAKE_DISABLE_FIND_PACKAGE_Eigen3=ON",
           # Debian's compiler is the one that its source package is known to build with.
           "-DCMAKE_C_COMPILER=/usr/bin/gcc", "-DCMAKE_CXX_COMPILER=/usr/bin/g++"]
# SimGrid's own flags come first, and add debug information. Precompiled headers halve the time of the build.
SETTINGS = """function(add_settings)
  target_compile_options(simgrid PRIVATE -O2 -g0 -fno-unroll-loops)
  foreach(header IN ITEMS algorithm functional map memory set sstream string unordered_map vector)
    target_precompile_headers(simgrid PRIVATE "$<$<COMPILE_LANGUAGE:CXX>:<${header}$<ANGLE-R>>")
  endforeach()
  target_precompile_headers(simgrid PRIVATE "$<$<COMPILE_LANGUAGE:CXX>:<simgrid/s4u.hpp$<ANGLE-R>>")
  # It defines a macro before it includes SimGrid's headers.
  set_source_files_properties(src/xbt/xbt_main.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
  target_link_options(simgrid PRIVATE LINKER:--no-undefined)
endfunction()
cmake_language(DEFER CALL add_settings)
"""


def build() -> Path:
    """A folder with lib/libsimgrid.so.* in the installed version, and with source/. It is built once."""
    version = output("dpkg-query", "--show", "--showformat=${source:Version}", "libsimgrid-dev")
    recipe = f"cmake {' '.join(OPTIONS)} -DCMAKE_PROJECT_INCLUDE=settings.cmake\n"
    folder = PROJECT / "build/simgrid" / f"{version}-{hashlib.sha256((recipe + SETTINGS).encode()).hexdigest()[:8]}"
    if (folder / "lib").exists():
        return folder
    say(f"building SimGrid {version} without ns-3")
    work, source = folder / "work", folder / "source"
    if not (work / "simgrid").exists():
        if download({f"simgrid={version}"}, source, work):
            sys.exit(f"could not get the source of SimGrid {version}; upgrade libsimgrid-dev, and try again")
        output("dpkg-source", "--extract", next(source.glob("*.dsc")), work / "simgrid")
        (source / "settings.cmake").write_text(SETTINGS, encoding="utf-8")
        (source / "configure.txt").write_text(recipe, encoding="utf-8")
    output("cmake", "-GNinja", "-S", work / "simgrid", "-B", work / "build", *OPTIONS,
           f"-DCMAKE_PROJECT_INCLUDE={source}/settings.cmake", cwd=work)  # it leaves test programs where it runs
    output("ninja", "-C", work / "build", f"-j{os.cpu_count()}", "simgrid")
    (work / "build/lib").rename(folder / "lib")
    shutil.rmtree(work)
    return folder


if __name__ == "__main__":
    print(build())
