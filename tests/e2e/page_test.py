#!/usr/bin/python3
"""Runs every command of a page, in one shell, as a reader does. Usage: page_test.py BIN_FOLDER PAGE

The commands are the lines of `sh` blocks, and those after a $ in `console` blocks. Below these, the page shows what they print;
`...` stands for omitted lines, or for the rest of one.
A `yaml` or `hcl` block after "Add these lines" goes to the end of first.yaml; one after "Save this as `FILE`" becomes that file.
A comment such as `# exit code 3` names the exit code when it is not 0.
Ports, processes and /var/lib are those of the test.
"""

import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

from network import NEW_NAMESPACES

ROOT = pathlib.Path(__file__).resolve().parents[2]
BIN, PAGE = pathlib.Path(sys.argv[1]).resolve(), sys.argv[2]
INSIDE = "CHOKEPOINT_TEST_IS_INSIDE"
BUILDS = ("./dev ", "export PATH=")
PROLOGUE = """
chokepoint() {
  if [ "$1" != studio ]; then command chokepoint "$@"; return; fi
  timeout -s INT 2 chokepoint "$@"; [ $? = 124 ]  # it runs until somebody ends it
}
"""


def enter_namespaces():
    """Starts this script again in namespaces of its own; exits 77 where there are none."""
    root = [] if os.geteuid() == 0 else ["--user", "--map-root-user"]
    if subprocess.run([*NEW_NAMESPACES, *root, "true"], check=False, capture_output=True).returncode != 0:
        print("skipped: no namespaces can be made here")
        sys.exit(77)
    os.environ[INSIDE] = "yes"
    os.execvp(NEW_NAMESPACES[0], [*NEW_NAMESPACES, "--mount-proc", *root, sys.executable, *sys.argv])


def commands(page):
    """Each command with the text that the page shows below it."""
    for found in re.finditer(r"^```(sh|console|yaml|hcl)\n(.*?)^```", page, re.M | re.S):
        kind, block = found.groups()
        if kind in ("yaml", "hcl"):
            before = page[:found.start()].rsplit("\n\n", 2)[1]
            if "Add these lines" in before:
                yield f"cat >> first.yaml << 'END'\n{block}END", ""
            elif file := re.search(r"Save this as `(\S+)`", before):
                yield f"cat > {file[1]} << 'END'\n{block}END", ""
        elif kind == "console":
            for part in re.split(r"^\$ ", block, flags=re.M)[1:]:
                yield part.split("\n", 1)
        else:
            for line in block.replace("\\\n", " ").splitlines():
                if line and not line.startswith(BUILDS):
                    yield line, ""


def is_excerpt(shown, printed):
    """Whether the parts between the `...` were all printed, in this order."""
    position = 0
    for part in re.split(r"(?:^| )\.\.\.\n", shown, flags=re.M):
        position = printed.find(part, position)
        if position < 0:
            return False
        position += len(part)
    return True


def main():
    subprocess.run(["mount", "-t", "tmpfs", "state", "/var/lib"], check=True)
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    steps = list(commands((ROOT / PAGE).read_text(encoding="utf-8")))
    assert steps, f"{PAGE} has no commands"
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        shutil.copy(ROOT / "scenarios/library/examples/first.yaml", folder)
        for tree in ("notebooks", "scenarios"):
            (folder / tree).symlink_to(ROOT / tree)
        script = PROLOGUE + "".join(
            f"{{\n{line}\n}} > {number}.out 2> {number}.err; echo $? > {number}.code\n"
            for number, (line, _) in enumerate(steps))
        path = f"{BIN}:{os.environ['PATH']}"
        (folder / "page.sh").write_text(script, encoding="utf-8")
        subprocess.run(["bash", "page.sh"], cwd=folder, env={**os.environ, "PATH": path}, check=True,
                       stdin=subprocess.DEVNULL)
        for number, (line, shown) in enumerate(steps):
            printed, complaints = [(folder / f"{number}.{end}").read_text(encoding="utf-8") for end in ("out", "err")]
            code = (folder / f"{number}.code").read_text().strip()
            named = re.search(r"# exit code (\d+)", line)
            assert code == (named[1] if named else "0"), f"{line}: exit code {code}\n{printed}{complaints}"
            assert is_excerpt(shown, printed), f"{PAGE} shows another output of '{line}', which prints:\n{printed}"
            print(f"{code}  {line}")


if __name__ == "__main__":
    if INSIDE not in os.environ:
        enter_namespaces()
    main()
