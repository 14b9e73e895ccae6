#!/usr/bin/python3
"""Runs every command of the pages, in one shell, as a reader does. Usage: page_test.py BIN_FOLDER PAGE...

The commands are the lines of `sh` blocks, and those after a $ in `console` blocks. Below these, the page shows all that they
print on standard output, or nothing. In an excerpt, `...` stands for omitted lines, or for the rest of one.
Commands in `bash` blocks are not run, because they need the reader's own files or machines.
A `yaml`, `hcl`, `python` or `text` block after "Add these lines to `FILE`" goes to the end of that file;
one after "Save this as `FILE`" becomes that file. A `diff` block after "edit `FILE`" is applied to that file.
A comment such as `# exit code 3` names the exit code when it is not 0.
If the comment says `numbers vary`, each line is compared only up to its first number or drawing.
A game day measures the machine, so the layout that follows from its measurements is not compared.
Pages that use the hello.yaml of the SRE guide begin with that guide's running shop and its finished hello.yaml.
Ports, processes and /var/lib are those of the test.
With CHOKEPOINT_UPDATE_GOLDEN=1, the test writes today's outputs into the pages, except excerpts and those that vary.
With CHOKEPOINT_KEEP_RECORDS=FOLDER, it copies the records of the game days there.
"""

import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile

from network import NEW_NAMESPACES

ROOT = pathlib.Path(__file__).resolve().parents[2]
BIN, PAGES = pathlib.Path(sys.argv[1]).resolve(), sys.argv[2:]
TUTORIAL = "docs/guides/sre-teams.md"
INSIDE = "CHOKEPOINT_TEST_IS_INSIDE"
UPDATES = os.environ.get("CHOKEPOINT_UPDATE_GOLDEN") == "1"
BUILDS = ("./dev ", "export PATH=")
OMISSION = re.compile(r"(?:^| )\.\.\.\n", re.M)
PROLOGUE = """
edit() {  # FILE OLD NEW
  local text; text=$(< "$1")
  [[ $text == *"$2"* ]] && printf '%s\\n' "${text/"$2"/"$3"}" > "$1"
}
export GIT_CONFIG_GLOBAL=/dev/null GIT_AUTHOR_NAME=reader GIT_COMMITTER_NAME=reader EMAIL=reader@example.com
chokepoint() {
  if [ "$1" != studio ]; then command chokepoint "$@"; return; fi
  timeout -s INT 120 chokepoint "$@" &  # it runs until somebody ends it
  until [ -s /dev/stdout ] || ! kill -0 $!; do sleep 0.1; done
  kill -ALRM $!; wait $!; [ $? = 124 ]
}
"""


def enter_namespaces():
    """Starts this script again in namespaces of its own; exits 77 where there are none."""
    root = [] if os.geteuid() == 0 else ["--user", "--map-root-user"]
    if subprocess.run([*NEW_NAMESPACES, *root, "true"], check=False, capture_output=True).returncode != 0:
        print("skipped: no namespaces can be made here")
        sys.exit(77)
    os.environ[INSIDE] = "user" if root else "root"
    os.execvp(NEW_NAMESPACES[0], [*NEW_NAMESPACES, "--mount-proc", *root, sys.executable, *sys.argv])


def commands(page):
    """Each command with the text that the page shows below it."""
    for found in re.finditer(r"^```(sh|console|yaml|hcl|python|text|diff)\n(.*?)^```", page, re.M | re.S):
        kind, block = found.groups()
        if kind in ("yaml", "hcl", "python", "text", "diff"):
            before = page[:found.start()].rsplit("\n\n", 2)[1]
            if file := re.search(r"Add these lines to `(\S+)`", before):
                yield f"cat >> {file[1]} << 'END'\n{block}END", ""
            elif file := re.search(r"Save this as `(\S+)`", before):
                yield f"cat > {file[1]} << 'END'\n{block}END", ""
            elif kind == "diff" and (file := re.search(r"edit `(\S+)`", before)):
                old, new = ("".join(f"\n{line[1:]}" for line in block.splitlines() if line[0] != other) for other in "+-")
                yield shlex.join(["edit", file[1], old, new]), ""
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
    for part in OMISSION.split(shown):
        position = printed.find(part, position)
        if position < 0:
            return False
        position += len(part)
    return True


def has_same_words(shown, printed):
    """Whether each line was printed up to its first number or drawing, in this order."""
    starts = [" ".join(re.split(r"[^ -/:-~]", line)[0].split()) for line in shown.splitlines() if line != "..."]
    return is_excerpt(" ...\n".join(starts), " ".join(printed.split()))


def without_measured_layout(text):
    """On a slow machine, a game day corrects its prediction, and tells that in a further part, `differences`."""
    text = re.sub(" +", " ", text)  # the longest title sets the width of a column
    text = re.sub(r"^(With --details: ).*tables$", r"\1tables", text, flags=re.M)
    text = re.sub(r"the slowest answers of (\S+) take", r"\1 answers in", text)  # whichever figure is clearer
    # The rows of a comparison are in the order of their deviations.
    return re.sub(r"(?:predicted|corrected)( observed off by\n)((?: .*\n)+)",
                  lambda table: "predicted" + table[1] + "".join(sorted(table[2].splitlines(True))), text)


def check_output(page, line, shown, printed):
    whole = printed.strip("\n") + "\n"
    if "numbers vary" in line:
        is_right = has_same_words(without_measured_layout(shown), without_measured_layout(printed))
    elif "gameday run" in line and OMISSION.search(shown):
        is_right = is_excerpt(without_measured_layout(shown), without_measured_layout(printed))
    elif not shown or OMISSION.search(shown):
        is_right = is_excerpt(shown, printed)
    else:
        is_right = UPDATES or shown == whole
        if UPDATES:
            text = (ROOT / page).read_text(encoding="utf-8")
            (ROOT / page).write_text(text.replace(f"$ {line}\n{shown}", f"$ {line}\n{whole}", 1), encoding="utf-8")
    assert is_right, f"{page} shows another output of '{line}', which prints:\n{printed}"


def steps_of(page):
    steps = [(page, line, shown) for line, shown in commands((ROOT / page).read_text(encoding="utf-8"))]
    assert steps, f"{page} has no commands"
    return steps


def shop_of_tutorial() -> list[tuple[str, str, str]]:
    """The steps that start the shop, and write hello.yaml and the set-up folder."""
    steps = steps_of(TUTORIAL)
    plays = next(number for number, (_, line, _) in enumerate(steps) if "gameday run" in line)
    edits = [step for step in steps[plays:] if step[1].startswith(("edit hello.yaml", "cat >> hello.yaml"))]
    return [*steps[:plays], *edits]


def main():
    for state in ("/var/lib", "/run"):  # `chokepoint-agent revert` would find the journals of other tests
        subprocess.run(["mount", "-t", "tmpfs", "state", state], check=True)
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    steps = [step for page in PAGES for step in steps_of(page)]
    if TUTORIAL not in PAGES and any("hello.yaml" in line for _, line, _ in steps):
        steps = shop_of_tutorial() + steps
    if os.environ[INSIDE] != "root" and any(page == TUTORIAL for page, _, _ in steps):
        print("skipped: only root can trace the shop's connections")
        sys.exit(77)
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        shutil.copy(ROOT / "scenarios/library/examples/first.yaml", folder)
        for tree in ("notebooks", "scenarios"):
            (folder / tree).symlink_to(ROOT / tree)
        script = PROLOGUE + "".join(
            f"{{\n{line}\n}} > {number}.out 2> {number}.err; echo $? > {number}.code\n"
            for number, (_, line, _) in enumerate(steps))
        path = f"{BIN}:{os.environ['PATH']}"
        (folder / "page.sh").write_text(script, encoding="utf-8")
        subprocess.run(["bash", "page.sh"], cwd=folder, env={**os.environ, "PATH": path}, check=True,
                       stdin=subprocess.DEVNULL)
        if kept := os.environ.get("CHOKEPOINT_KEEP_RECORDS"):
            shutil.copytree(folder / "records", kept, dirs_exist_ok=True)
        for number, (page, line, shown) in enumerate(steps):
            printed, complaints = [(folder / f"{number}.{end}").read_text(encoding="utf-8") for end in ("out", "err")]
            code = (folder / f"{number}.code").read_text().strip()
            named = re.search(r"# exit code (\d+)", line)
            assert code == (named[1] if named else "0"), f"{line}: exit code {code}\n{printed}{complaints}"
            check_output(page, line, shown, printed)
            print(f"{code}  {line}")


if __name__ == "__main__":
    if INSIDE not in os.environ:
        enter_namespaces()
    main()
