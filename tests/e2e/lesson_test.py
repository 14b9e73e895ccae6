#!/usr/bin/python3
"""Runs one lesson, and answers its questions as the page for teachers says. Usage: lesson_test.py NOTEBOOK

The table in notebooks/teachers.md has a right and a wrong answer for each question. The check must agree with it. It must also
say what to write instead of nonsense. The stored outputs must have the same text as those of this run, and the results that the
lesson states must be true; see lesson_claims.py.
"""

import difflib
import json
import os
import pathlib
import re
import sys

import matplotlib.pyplot as plt
import numpy as np
from lesson_claims import check_claims

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "tools"))
from renew import outputs_of, text_of  # noqa: E402

NOTEBOOK = pathlib.Path(sys.argv[1]).resolve()
sys.path.insert(0, str(NOTEBOOK.parent))
os.chdir(NOTEBOOK.parent)
NONSENSE = ["", "nonsense", "3 apples", -1, 1e99, float("nan"), True, [], {}, len, lambda: 1, lambda *values: "many"]


def notes_for_teachers() -> str:
    page = (NOTEBOOK.parent / "teachers.md").read_text(encoding="utf-8")
    (section,) = [text for text in page.split("\n## ") if text.partition("\n")[0].endswith(f"({NOTEBOOK.name})")]
    return section


def answers():
    """Right and wrong answer by question, from the section about this lesson: | 1 | `right` | `wrong` | ... |"""
    rows = re.findall(r"^\| (\d) \| `([^`]+)` \| `([^`]+)` \|", notes_for_teachers(), re.M)
    return {number: (right, wrong) for number, right, wrong in rows}


def check_pictures():
    """No line leaves its picture at the top."""
    for axes in [axes for number in plt.get_fignums() for axes in plt.figure(number).axes]:
        for line in axes.lines:
            assert np.nanmax(line.get_ydata()) <= axes.get_ylim()[1], f"{axes.get_title()}: {line.get_label()}"


def check_stored(cell: dict, said: str) -> None:
    """Spaces do not count, because versions of pandas align tables differently."""
    stored = text_of(cell["outputs"])
    changes = "\n".join(difflib.unified_diff(stored.splitlines(), said.splitlines(), "stored", "now", lineterm=""))
    assert stored.split() == said.split(), f"{NOTEBOOK.name}, {cell['id']}: the output is stale; run ./dev renew\n{changes}"


def main():
    notebook = json.loads(NOTEBOOK.read_text(encoding="utf-8"))["cells"]
    cells = {cell["id"]: cell for cell in notebook if cell["cell_type"] == "code"}
    names = {}

    def run(identifier):
        return text_of(outputs_of(cells[identifier], names))

    expected = answers()
    questions = [identifier.removeprefix("question-") for identifier in cells if identifier.startswith("question-")]
    assert questions and questions == sorted(expected), f"teachers.md answers {sorted(expected)}, not {questions}"
    for identifier in cells:
        said = run(identifier)
        check_stored(cells[identifier], said)
        if not identifier.startswith("check-"):
            continue
        number = identifier.removeprefix("check-")
        assert "Replace None" in said, f"{identifier}: the stored question has an answer"
        variable = re.match(r"\w+", "".join(cells[f"question-{number}"]["source"]))[0]
        for answer, verdict in zip(expected[number], ("Right.", "Wrong.")):
            names[variable] = eval(answer, names)
            said = run(identifier)
            assert verdict in said, f"question {number}: {answer} should be {verdict}\n{said}"
            print(f"{number}: {answer}", " ".join(said.split()), sep="\n   ")
        for answer in NONSENSE:
            names[variable] = answer
            said = run(identifier)
            assert said.startswith("Write "), f"question {number}: {answer!r} is no answer\n{said}"
    texts = ["".join(cell["source"]) for cell in notebook if cell["cell_type"] == "markdown"]
    check_claims(NOTEBOOK.stem, texts, notes_for_teachers(), names)
    check_pictures()


main()
