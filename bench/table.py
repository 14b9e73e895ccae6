"""The table that a benchmark prints, and its place in the docs."""

import csv
import os
import platform
from pathlib import Path

PAGE = Path(__file__).resolve().parent.parent / "docs/PERFORMANCE.md"
TABLES = PAGE.parent / "performance"


def publish(rows, runs, begin, end, write):
    """Prints the rows; with `write` also puts them into the page, between the two marks, or else into a CSV file."""
    lines = ["| measured | median | compared with | goal |", "|---|---|---|---|"]
    lines += [f"| {' | '.join(row)} |" for row in rows]
    method = "one run" if runs == 1 else f"{runs} runs each, in turn; medians"
    method = f"{os.cpu_count()} cores, {platform.machine()}, {method}"
    text = "\n".join(lines) + f"\n\n{method}\n"
    print(text, end="")
    if write and f"<!-- {begin} -->" not in PAGE.read_text(encoding="utf-8"):
        with (TABLES / f"{begin.replace(' ', '-')}.csv").open("w", encoding="utf-8", newline="") as file:
            csv.writer(file, lineterminator="\n").writerows(
                [["measured", "median", "compared with", "goal", "method"], *([*row, method] for row in rows)])
    elif write:
        head, _, rest = PAGE.read_text(encoding="utf-8").partition(f"<!-- {begin} -->\n")
        _, _, tail = rest.partition(f"<!-- {end} -->")
        PAGE.write_text(f"{head}<!-- {begin} -->\n{text}<!-- {end} -->{tail}", encoding="utf-8")
