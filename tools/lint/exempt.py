"""Which files the linters leave alone: those of version 0.2, wherever they have moved since."""

import subprocess
from pathlib import Path

BASELINE = "3e461fb"
LIST = "tools/lint/exempt.txt"
HEADER = "# Source files of version 0.2, at today's paths. `./dev lint --update-exempt` follows moves.\n"


def git(root: Path, *arguments: str) -> list[str]:
    """The NUL-separated fields that git prints."""
    output = subprocess.run(["git", *arguments], cwd=root, stdout=subprocess.PIPE, text=True, check=True).stdout
    return [field.lstrip("\n") for field in output.split("\0") if field]


def from_history(root: Path, baseline: str = BASELINE) -> set[str]:
    """Follows moves commit by commit, so that later edits do not hide them. Empty without that history."""
    if subprocess.run(["git", "merge-base", "--is-ancestor", baseline, "HEAD"], cwd=root,
                      capture_output=True, check=False).returncode != 0:
        return set()
    paths = set(git(root, "ls-tree", "-rz", "--name-only", baseline))
    moves = ["-z", "--name-status", "--find-renames", "-l0", "--diff-filter=RD"]
    fields = iter(git(root, "log", "--reverse", "--topo-order", "--format=", *moves, f"{baseline}..HEAD")
                  + git(root, "diff", *moves, "HEAD"))
    for status in fields:
        source = next(fields)
        target = next(fields) if status.startswith("R") else None
        if target and source in paths:
            paths.add(target)
        paths.discard(source)
    return paths


def read_list(root: Path) -> set[str]:
    """The stored list, which serves shallow clones and moves that git does not recognize."""
    lines = (root / LIST).read_text(encoding="utf-8").splitlines()
    return {line for line in lines if line and not line.startswith("#")}


def write_list(root: Path, paths: set[str]) -> None:
    (root / LIST).write_text(HEADER + "".join(f"{path}\n" for path in sorted(paths)), encoding="utf-8")
