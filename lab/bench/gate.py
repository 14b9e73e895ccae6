#!/usr/bin/python3
"""Measures how the time of the gate grows with the number of changed keys. --write puts the table into the docs."""

import argparse
import tempfile
from collections.abc import Callable
from pathlib import Path

from analyses import ROOT, run_once
from table import publish

SIZES = (5_000, 20_000)
WORKLOAD = """apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    spec:
      containers:
      - name: web
        image: web
"""
FUNCTION = 'resource "aws_lambda_function" "web" {\n  environment {\n    variables = {\n'

# The name of the file, its first lines, the text for one key and value, and its last lines.
SHAPES: dict[str, tuple[str, str, Callable[[int, str], str], str]] = {
    "keys of one ConfigMap": ("app.yaml", WORKLOAD + "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: all}\ndata:\n",
                              lambda key, value: f"  key{key}: {value}\n", ""),
    "ConfigMaps of one key": ("app.yaml", WORKLOAD, lambda key, value:
                              f"---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: n{key}}}\ndata:\n  key: {value}\n", ""),
    "variables of one container": ("app.yaml", WORKLOAD + "        env:\n",
                                   lambda key, value: f"        - {{name: KEY{key}, value: {value}}}\n", ""),
    "variables of one function": ("main.tf", FUNCTION, lambda key, value: f'      KEY{key} = "{value}"\n', "    }\n  }\n}\n"),
}


def seconds_for(program: Path, shape: str, size: int) -> float:
    name, first, line, last = SHAPES[shape]
    with tempfile.TemporaryDirectory() as folder:
        for side in ("old", "new"):
            Path(folder, side).mkdir()
            Path(folder, side, name).write_text(first + "".join(line(key, side) for key in range(size)) + last)
        return run_once(program, ["search", f"{folder}/new", "--baseline", f"{folder}/old"]).seconds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default=ROOT / "build/dev")
    parser.add_argument("--small", action="store_true", help="only show that it works")
    parser.add_argument("--write", action="store_true")
    options = parser.parse_args()
    sizes = (50, 200) if options.small else SIZES
    rows = []
    for shape in SHAPES:
        few, many = (seconds_for(options.build / "bin/chokepoint", shape, size) for size in sizes)
        rows.append((shape, f"{many:.1f} s, {many / few:.1f} times that of {sizes[0]:,}"))
    publish("gate", rows, 1, options.build, options.write, (f"{sizes[1]:,} changed", "processor time of the gate"))


if __name__ == "__main__":
    main()
