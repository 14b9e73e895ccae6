"""Reads the notes of game days from a controller's database, also while the controller runs."""

import contextlib
import functools
import sqlite3
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from google.protobuf import descriptor_pb2, json_format, message_factory  # type: ignore[import]

SCHEMA = Path(__file__).resolve().parents[2] / "scenarios/schema"


@functools.cache
def note_class() -> Any:
    with tempfile.NamedTemporaryFile() as out:
        subprocess.run(["protoc", f"-I{SCHEMA}", "--include_imports", f"-o{out.name}", "chokepoint/v1/game_day.proto"],
                       check=True)
        files = descriptor_pb2.FileDescriptorSet.FromString(Path(out.name).read_bytes()).file
    return message_factory.GetMessages(files)["chokepoint.v1.GameDayNote"]


def stored_notes(state: Path) -> list[tuple[str, dict[str, Any]]]:
    """The ID of its game day and the JSON of each note, oldest first. `state` is the controller's folder."""
    with contextlib.closing(sqlite3.connect(f"{(state / 'controller.db').resolve().as_uri()}?mode=ro", uri=True)) as database:
        rows = database.execute("SELECT CAST(id AS TEXT), CAST(note AS BLOB) FROM notes ORDER BY number").fetchall()
    return [(game_day, json_format.MessageToDict(note_class().FromString(note), preserving_proto_field_name=True))
            for game_day, note in rows]
