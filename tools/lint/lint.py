"""Runs the linters on the given files or folders, or on the whole tree. Exits 1 if any has a finding."""

import argparse
import json
import os
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Callable, Iterator, NamedTuple, Sequence

import clean_inputs
import exempt

ROOT = Path(__file__).resolve().parents[2]
NEVER_EXEMPT = {"dev", ".ci/run"}
BATCH_SIZE = 64  # sources; the headers of libraries cost a batch as much as 20 of them
# Earlier versions also search all library headers, which takes three times as long.
CLANG_TIDY = "clang-tidy-22"
LANGUAGES = {".cpp": "c++", ".h": "c++", ".py": "python", ".sh": "shell",
             ".ts": "script", ".tsx": "script", ".js": "script", ".mjs": "script"}


class Check(NamedTuple):
    title: str
    command: list[str]
    keys: Sequence[str]  # the hashes of its inputs, which are remembered if it passes
    halves: Callable[[], Sequence["Check"]] = tuple  # of a batch of files, in case it does not compile as one


class Findings(NamedTuple):
    text: str  # empty if the check passes
    clashes: list[str]  # the first error of each batch that compiles only in parts


def language_of(path: str) -> str | None:
    file = Path(path)
    if file.is_symlink() or not file.is_file():
        return None
    if file.suffix:
        return LANGUAGES.get(file.suffix)
    with file.open("rb") as stream:
        shebang = re.match(rb"#!.*\b(bash|sh|python3)\b", stream.readline(200))
    if not shebang:
        return None
    return "python" if shebang[1] == b"python3" else "shell"


def run(command: list[str]) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)


def findings_of(check: Check) -> Findings:
    result = run(check.command)
    errors = re.findall(r".+: error: .*\[clang-diagnostic-error\]", result.stdout)
    errors.sort(key=lambda error: "redefinition" not in error)  # the others follow from it
    if not errors or not (halves := check.halves()):
        return Findings((result.stdout or f"exit {result.returncode}") if result.returncode else "", [])
    parts = [findings_of(half) for half in halves]
    text = "".join(part.text for part in parts)
    clashes = [clash for part in parts for clash in part.clashes]
    return Findings(text, clashes or ([] if errors[0] in text else errors[:1]))


def prepare(*command: str) -> None:
    result = run(list(command))
    if result.returncode != 0:
        sys.exit(f"{result.stdout}lint: '{' '.join(command)}' failed")


def version_of(*program: str) -> str:
    """The version of a linter, without the line in which LLVM names this machine's processor."""
    return re.sub(r".*Host CPU.*", "", run([*program, "--version"]).stdout)


def unless_clean(title: str, command: list[str], version: str, inputs: list[str]) -> Iterator[Check]:
    key = clean_inputs.key_of([version, *command], inputs)
    if not clean_inputs.is_clean(key):
        yield Check(title, command, [key])


def npm_program(folder: str, name: str) -> str:
    installed = Path(folder, "node_modules/.package-lock.json")
    if not installed.exists() or installed.stat().st_mtime < Path(folder, "package-lock.json").stat().st_mtime:
        prepare("npm", "ci", "--prefix", folder, "--no-audit", "--no-fund")
    return f"{folder}/node_modules/.bin/{name}"


def generate_page_types() -> None:
    """Only if they are out of date, because a new file makes the next build link the programs again."""
    made = [Path("pages/generated", name) for name in ("schema.ts", "numbers.ts")]
    sources = [Path("pages/generate.mjs"), Path("pages/package-lock.json"), *Path("scenarios/schema").rglob("*.proto")]
    newest = max(source.stat().st_mtime for source in sources)
    if not all(file.exists() and file.stat().st_mtime >= newest for file in made):
        prepare("node", "pages/generate.mjs")


def merged_flags(commands: list[str]) -> list[str]:
    """The include paths and macros of all targets, and GCC's standard library."""
    flags = {word.split("=")[0]: word for command in commands
             for word in shlex.split(command.replace("-isystem ", "-isystem"))
             if word.startswith(("-I", "-isystem", "-D", "-std="))}
    gcc = Path(run(["g++", "-print-libgcc-file-name"]).stdout.strip()).resolve().parent
    return ["-xc++", "-Wno-pragma-once-outside-header", f"--gcc-install-dir={gcc}", *flags.values()]


def includes_by_file(files: list[str], flags: list[str]) -> dict[str, list[str]]:
    """All that each file includes, and the file itself. Leaves out a file with an include that does not exist."""
    database = Path("build/lint/scanned.json")
    database.write_text(json.dumps([{"directory": str(ROOT), "file": file,
                                     "arguments": ["/usr/bin/clang++-22", *flags, "-c", file, "-o", f"{file}.o"]}
                                    for file in files]), encoding="utf-8")
    rules = subprocess.run(["clang-scan-deps-22", f"--compilation-database={database}"], capture_output=True, text=True,
                           check=False).stdout.replace("\\\n", " ")
    return {target.removesuffix(".o"):
            clean_inputs.in_order(path.replace("\\ ", " ") for path in re.split(r"(?<!\\) +", paths.strip()))
            for target, _, paths in (rule.partition(": ") for rule in rules.splitlines())}


def split_evenly(files: list[str], count: int) -> list[list[str]]:
    """Keeps neighbours together, because they share their headers."""
    return [files[number * len(files) // count:(number + 1) * len(files) // count] for number in range(count)]


def clang_tidy_checks(files: list[str]) -> Iterator[Check]:
    if not Path("build/lint/build.ninja").exists():
        prepare("cmake", "--preset", "lint")
    prepare("cmake", "--build", "--preset", "lint")
    database = json.loads(Path("build/lint/compile_commands.json").read_text(encoding="utf-8"))
    flags = merged_flags([entry["command"] for entry in database])

    settings = [version_of(CLANG_TIDY), *clean_inputs.in_order(flags)]
    keys = {file: clean_inputs.key_of([file, *settings], [".clang-tidy", *includes])
            for file, includes in includes_by_file(files, flags).items()}
    files = [file for file in files if file not in keys or not clean_inputs.is_clean(keys[file])]

    def check_of(title: str, unit: Path, batch: list[str]) -> Check:
        unit.parent.mkdir(parents=True, exist_ok=True)
        unit.write_text("".join(f'#include "{ROOT / file}"  // NOLINT(bugprone-suspicious-include)\n' for file in batch),
                        encoding="utf-8")
        command = [CLANG_TIDY, "--quiet", "--warnings-as-errors=*", f"--header-filter=/({'|'.join(map(re.escape, batch))})$",
                   str(unit) if len(batch) > 1 else batch[0], "--", *flags]
        return Check(title, command, [keys[file] for file in batch if file in keys],
                     lambda: [check_of(title, unit.with_stem(f"{unit.stem}-{number}"), half)
                              for number, half in enumerate(split_evenly(batch, 2)) if len(batch) > 1])

    # Most of the time goes into library headers, so the files of a layer are checked together. Each `main` is alone.
    layers: dict[Path, list[str]] = {}
    for file in files:
        layer = Path(*Path(file).parent.parts[:2 if file.startswith("tests/") else 1])
        has_main = re.search(r"^int main\(", Path(file).read_text(encoding="utf-8"), re.M)
        layers.setdefault(Path(file).with_suffix("") if has_main else layer, []).append(file)
    for layer, members in layers.items():
        count = 1 + sum(file.endswith(".cpp") for file in members) // BATCH_SIZE
        for number, batch in enumerate(split_evenly(members, count)):
            yield check_of(f"clang-tidy {layer} ({number + 1} of {count})",
                           Path("build/lint/batches", layer, f"{number}.cpp"), batch)


def python_checks(files: list[str], importable: list[str]) -> Iterator[Check]:
    settings = "tools/lint/python.ini"
    flake8, mypy = [sys.executable, "-m", "flake8"], [sys.executable, "-m", "mypy"]
    yield from unless_clean("flake8", [*flake8, f"--config={settings}", *files], version_of(*flake8), [settings, *files])
    sources = [file for file in files if not file.startswith("tests/")]
    version = version_of(*mypy)
    # One run per folder, because scripts in different folders may have the same module name.
    for folder in sorted({Path(file).parent for file in sources}):
        command = [*mypy, f"--config-file={settings}", f"--cache-dir=build/mypy/{folder}",
                   *(file for file in sources if Path(file).parent == folder)]
        yield from unless_clean(f"mypy {folder}", command, version, [settings, *importable])


def checks(files: list[str], new_files: set[str], tree: list[str]) -> Iterator[Check]:
    """The checks of `files` whose inputs have changed since they last passed. `tree` is all files of the project."""
    def every(language: str) -> list[str]:
        return [file for file in files if language_of(file) == language]

    def new(language: str) -> list[str]:
        return [file for file in every(language) if file in new_files]

    page_inputs = [file for file in tree if file.startswith(("pages/", "scenarios/schema/"))]
    if chosen := every("c++"):
        yield from unless_clean("clang-format", ["clang-format", "--dry-run", "-Werror", *chosen],
                                version_of("clang-format"), [".clang-format", *chosen])
    if chosen := new("shell"):
        yield from unless_clean("shellcheck", ["shellcheck", *chosen], version_of("shellcheck"), chosen)
    if chosen := new("python"):
        yield from python_checks(chosen, [file for file in tree if file.endswith(".py") and not file.startswith("tests/")])
    if chosen := new("script"):
        settings = "tools/lint/eslint.config.mjs"
        command = [npm_program("tools/lint", "eslint"), "--config", settings, "--max-warnings=0", *chosen]
        yield from unless_clean("ESLint", command, "", [settings, "tools/lint/package-lock.json", *chosen, *page_inputs])
    if any(file.endswith((".ts", ".tsx")) for file in files):
        tsc = npm_program("pages", "tsc")
        generate_page_types()
        yield from unless_clean("tsc", [tsc, "--project", "pages"], "", page_inputs)
    if chosen := new("c++"):
        yield from clang_tidy_checks(chosen)


def main() -> int:
    parser = argparse.ArgumentParser(prog="./dev lint", description=__doc__)
    parser.add_argument("paths", nargs="*", metavar="FILE", type=lambda path: Path(path).resolve())
    parser.add_argument("--update-exempt", action="store_true", help=f"follow moves and deletions in {exempt.LIST}")
    options = parser.parse_args()
    for path in options.paths:
        if not path.exists() or not path.is_relative_to(ROOT):
            parser.error(f"{path} is not a file or folder of this project")
    os.chdir(ROOT)
    os.environ.setdefault("GLIBC_TUNABLES", "glibc.malloc.hugetlb=1")  # fewer page faults

    tree = sorted(exempt.git(ROOT, "ls-files", "-zco", "--exclude-standard"))
    sources = {file for file in tree if language_of(file)}
    listed = exempt.read_list(ROOT)
    old = (listed | exempt.from_history(ROOT)) & (sources - NEVER_EXEMPT)
    if options.update_exempt:
        exempt.write_list(ROOT, old)
        return 0
    if old != listed:
        print(f"note: {exempt.LIST} is out of date; run ./dev lint --update-exempt")

    files = sorted(file for file in sources if any(map((ROOT / file).is_relative_to, options.paths or [ROOT])))
    planned = list(checks(files, sources - old, tree))
    failures = split_batches = 0
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        for check, findings in zip(planned, pool.map(findings_of, planned)):
            print(f"FAILED {check.title}\n{findings.text}" if findings.text else f"ok     {check.title}", flush=True)
            for clash in findings.clashes:
                print(f"warning: {check.title} compiles only in parts, which is slow. Rename what clashes:\n{clash}")
            failures += bool(findings.text)
            split_batches += bool(findings.clashes)
            if not findings.text:
                clean_inputs.remember(check.keys)
    clean_inputs.forget_unused()
    print(f"{failures} of {len(planned)} checks failed; what passed before and has not changed was not checked again.\n"
          f"Of {len(files)} files, {len(old.intersection(files))} are from version 0.2 and get only clang-format and tsc.")
    if split_batches:
        print(f"warning: {split_batches} of the batches did not compile as one; see above.")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
