"""Laws of a repository's review: reading less never reassures, and a patch only adds.

CHOKEPOINT_LAWS_OF names further repositories, separated by colons. CHOKEPOINT_LAWS_TRIALS is the number of addresses
and of files that are drawn from each.
"""

import json
import os
import random
import re
import shutil
import subprocess
import unittest
from contextlib import contextmanager
from pathlib import Path

import yaml

from further import only_further
from small_repositories import AUTH_GROUP, CLOUD, SHOP, SOUND_CLOUD
from workspace import Workspace

ROOT = Path(__file__).parents[2]
FOLDERS = [ROOT / "scenarios/cloud/checkout", ROOT / "scenarios/cloud/shop", ROOT / "notebooks/bikes",
           ROOT / "lab/staging/kubernetes", *sorted((ROOT / "tests/import/repositories").glob("*/")),
           *map(Path, filter(None, os.environ.get("CHOKEPOINT_LAWS_OF", "").split(":")))]
TEXTS = [{"main.tf": CLOUD}, {"app.yaml": SHOP},
         {"main.tf": CLOUD.replace("aws_db_instance.ledger.address", "aws_lb.auth.dns_name"), "auth.tf": AUTH_GROUP},
         {"main.tf": SOUND_CLOUD, "k8s/app.yaml": SHOP, "chokepoint.calls": "web -/> cart\ncomplete\n"}]
TRIALS = int(os.environ.get("CHOKEPOINT_LAWS_TRIALS", "4"))


@contextmanager
def replaced(path, content):
    """Without content, the file becomes a link to nowhere, which not even root can read."""
    before = path.read_bytes()
    path.unlink()
    if content:
        path.write_bytes(content)
    else:
        path.symlink_to("nowhere")
    try:
        yield
    finally:
        path.unlink()
        path.write_bytes(before)


def without_address(path, line, callee):
    """The setting and its value, which may be in the next line, no longer lead anywhere."""
    lines = path.read_bytes().splitlines(keepends=True)
    words = b"|".join(re.escape(word.encode()) for word in callee.split("-") if len(word) > 1)
    for at in range(line - 1, min(line + 1, len(lines))):
        hidden = re.sub(rb"\b(?:aws|google|azurerm|module)\w*(?:\.[\w-]+(?:\[\w+\])?){2,}", b'"hidden"', lines[at])
        if hidden == lines[at] and path.suffix != ".tf":
            key, value = re.match(rb"(?s)(.*?[:=]|)(.*)", hidden).groups()
            hidden = key + re.sub(words, b"hidden", value)
        if hidden != lines[at]:
            return b"".join([*lines[:at], hidden, *lines[at + 1:]])
    return None


class Laws(Workspace):
    def repositories(self):
        """Puts each into repo/ in turn. Yields its name and its draft."""
        repo = self.folder / "repo"
        for source in [*FOLDERS, *TEXTS]:
            shutil.rmtree(repo, ignore_errors=True)
            if isinstance(source, Path):
                shutil.copytree(source, repo, symlinks=True, ignore=shutil.ignore_patterns(".git"))
            for name, text in {} if isinstance(source, Path) else source.items():
                (repo / name).parent.mkdir(parents=True, exist_ok=True)
                (repo / name).write_text(text)
            done = self.chokepoint("import", "repo")
            if done.returncode == 0 and self.screen():
                yield str(source)[:80], yaml.safe_load(done.stdout)

    def screen(self):
        """The count of single points, whether it admits a gap, and whether it is an all-clear. None for an error."""
        done = self.chokepoint("search", "repo")
        found = re.match(r"At least|The parts? below|No verdict|(By your list)", done.stdout)
        if done.returncode != 0 or not found:
            return None
        points = len(re.findall(r"(?m)^\d+\. ", done.stdout))
        for rest in re.findall(r"(?m)^Also: (.*)\.", done.stdout):
            points += sum(int(item.split()[0]) if " " in item else 1 for item in re.split(", | and ", rest))
        return points, "Unknown:" in done.stdout, bool(found[1])

    @only_further
    def test_a_hidden_address_takes_no_point_off_the_screen(self):
        tried = 0
        for name, draft in self.repositories():
            points, _, is_clear = self.screen()
            lines = [line for origin in draft.get("origins", {}).values() for line in origin.get("lines", [])
                     if line["of"].startswith("needs.") and "line" in line and not line.get("is_arrow")]
            for line in random.Random(77).sample(lines, min(TRIALS, len(lines))):
                path = self.folder / line["file"]
                if not path.is_file() or not (content := without_address(path, line["line"], line["of"][6:])):
                    continue
                with replaced(path, content), self.subTest(name, line=line):
                    if after := self.screen():
                        tried += 1
                        self.assertGreaterEqual(after[0], points)
                        self.assertLessEqual(after[2], is_clear)
        self.assertGreater(tried, 10)

    @only_further
    def test_an_unreadable_file_is_an_error_or_a_gap(self):
        tried = 0
        for name, draft in self.repositories():
            places = [place for origin in draft.get("origins", {}).values()
                      for place in [origin, *origin.get("lines", [])]]
            files = sorted({place["file"] for place in places if (self.folder / place.get("file", "")).is_file()})
            for file in random.Random(77).sample(files, min(TRIALS, len(files))):
                path = self.folder / file
                has_syntax = path.suffix in {".tf", ".yaml", ".yml", ".json"}
                for content in [None, *has_syntax * [path.read_bytes() + b'\n"{[: {{ \n']]:
                    with replaced(path, content), self.subTest(name, file=file, is_link=not content):
                        tried += 1
                        if after := self.screen():
                            self.assertEqual(after[1:], (True, False))
        self.assertGreater(tried, 10)

    def protections(self):
        done = self.chokepoint("search", "repo", "--json", "--max-runs", "1", "--max-failures", "1")
        return {(one["component"], one["name"]): one["level"] for one in json.loads(done.stdout)[0]["protections"]}

    def test_a_patch_lowers_no_protection(self):
        tried = 0
        for name, _ in self.repositories():
            done = self.chokepoint("search", "repo", "--patch", "fix.diff")
            command = done.stderr.partition("to make them: ")[2]
            if not command:
                continue
            with self.subTest(name):
                tried += 1
                before, points = self.protections(), self.screen()[0]
                subprocess.run(command, shell=True, cwd=self.folder, check=True)
                after = self.protections()
                self.assertEqual([key for key, level in before.items() if after.get(key, level) < level], [])
                self.assertLess(self.screen()[0], points)
        self.assertGreater(tried, 4)


if __name__ == "__main__":
    unittest.main()
