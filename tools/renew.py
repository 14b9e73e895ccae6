"""Renews the stored outputs of the lessons, and the README's pictures. CHOKEPOINT is the path of the program.

The tests of the lessons run cells with `outputs_of` too, so neither they nor this script need Jupyter.
"""

import argparse
import ast
import base64
import contextlib
import io
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any
from unittest import mock

import matplotlib
import matplotlib.pyplot as plt
import pandas as pd
from PIL import Image

ROOT = Path(__file__).resolve().parent.parent
PICTURES = ROOT / "docs/pictures"
GAME_DAY = Path("build/venue/records/provider-hung-viem-base")
WITHHELD = "This output shows an answer. Run the lesson to see it.\n"
Json = dict[str, Any]

matplotlib.use("agg")


def small_png(picture: bytes) -> bytes:
    """The same picture with a palette, and without metadata."""
    out = io.BytesIO()
    colours = Image.open(io.BytesIO(picture)).convert("RGB")
    colours.quantize(256).save(out, "png", optimize=True)
    return out.getvalue()


def printed(text: str) -> Json:
    without_folder = re.sub(rf"{re.escape(tempfile.gettempdir())}/tmp\w+/", "", text)
    return {"name": "stdout", "output_type": "stream", "text": without_folder.splitlines(keepends=True)}


def displayed(value: Any, draws: bool) -> Json:
    data: Json = {}
    if isinstance(value, plt.Figure):
        labels = [label for axes in value.axes for label in [axes.get_title(), *axes.get_legend_handles_labels()[1]]]
        text = "Picture: " + "; ".join(filter(None, labels))
        if draws:
            picture = io.BytesIO()
            value.savefig(picture, format="png", dpi=80, bbox_inches="tight")
            data["image/png"] = base64.b64encode(small_png(picture.getvalue())).decode()
    elif isinstance(value, pd.DataFrame):
        text = value.to_string()
        data["text/html"] = value.to_html().splitlines(keepends=True)
    else:
        text = repr(value)
    return {"data": data | {"text/plain": text.splitlines(keepends=True)}, "metadata": {}, "output_type": "display_data"}


def outputs_of(cell: Json, names: Json, draws: bool = False) -> list[Json]:
    """Runs a cell with these global names, and returns the outputs to store. Without `draws`, a picture has only its text."""
    outputs = []
    said = io.StringIO()

    def show(value: object) -> None:
        if said.getvalue():
            outputs.append(printed(said.getvalue()))
            said.seek(0)
            said.truncate()
        if value is not None:
            outputs.append(displayed(value, draws))

    code = ast.parse("".join(cell["source"]), cell["id"])
    last = code.body[-1] if code.body else None
    if isinstance(last, ast.Expr):
        code.body.pop()
    with contextlib.redirect_stdout(said), mock.patch.object(plt, "show", lambda: show(plt.gcf())):
        exec(compile(code, cell["id"], "exec"), names)
        show(eval(compile(ast.Expression(last.value), cell["id"], "eval"), names) if isinstance(last, ast.Expr) else None)
    return [printed(WITHHELD)] if "shows-answer" in cell["metadata"].get("tags", []) else outputs


def text_of(outputs: list[Json]) -> str:
    return "\n".join("".join(output.get("text") or output["data"]["text/plain"]) for output in outputs)


def renew_lesson(path: Path) -> None:
    notebook = json.loads(path.read_text(encoding="utf-8"))
    names: Json = {}
    with contextlib.chdir(path.parent):
        for count, cell in enumerate((cell for cell in notebook["cells"] if cell["cell_type"] == "code"), 1):
            cell.update(execution_count=count, outputs=outputs_of(cell, names, draws=True))
            plt.close("all")
    path.write_text(json.dumps(notebook, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
    print("renewed", path.relative_to(ROOT))


def renew_picture(name: str, source: str | Path, last: str) -> str:
    """Pictures the report of `source` down to the element that `last` selects. Returns the text in the picture."""
    with tempfile.TemporaryDirectory() as folder:
        page, picture = Path(folder, "report.html"), Path(folder, name)
        subprocess.run([os.environ["CHOKEPOINT"], "--quiet", "report", source, "-o", page], check=True, stdout=subprocess.DEVNULL)
        text = subprocess.check_output(["node", ROOT / "tests/pages/picture.mjs", page, last, picture], encoding="utf-8")
        (PICTURES / name).write_bytes(small_png(picture.read_bytes()))
    print("renewed", (PICTURES / name).relative_to(ROOT))
    return text


def main() -> None:
    parser = argparse.ArgumentParser(prog="./dev renew", description="Renews the lessons' outputs and the README's pictures.")
    parser.add_argument("part", nargs="?", choices=["lessons", "pictures"], help="renew only these")
    part = parser.parse_args().part
    if part != "pictures":
        sys.path.insert(0, str(ROOT / "notebooks"))
        for path in sorted(ROOT.glob("notebooks/*.ipynb")):
            renew_lesson(path)
    if part != "lessons":
        (PICTURES / "may-2026.txt").write_text(renew_picture("may-2026.png", "may-2026", ".switchboard"), encoding="utf-8")
        if (ROOT / GAME_DAY / "record.json").exists():
            renew_picture("game-day.png", ROOT / GAME_DAY, ".day-chart")
        else:
            print(f"kept docs/pictures/game-day.png: {GAME_DAY} has no record. Make one with: sudo ./dev venue provider-hung")


if __name__ == "__main__":
    main()
