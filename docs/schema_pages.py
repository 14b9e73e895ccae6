#!/usr/bin/python3
"""Prints a page of the manual from the schema. It needs protoc and Python's protobuf.

    docs/schema_pages.py json > docs/reference/json.md
    docs/schema_pages.py flaws > docs/reference/flaws.md

The text and the examples of json.md are in docs/json_template.txt, and its keys are the fields with the option `is_public`.
"""

import pathlib
import re
import runpy
import subprocess
import sys
import tempfile
from collections.abc import Container, Iterator
from dataclasses import dataclass
from typing import Any

from google.protobuf.descriptor_pb2 import FieldDescriptorProto, FileDescriptorSet  # type: ignore[import]

ROOT = pathlib.Path(__file__).resolve().parent.parent
SCHEMA = ROOT / "scenarios/schema"
JSON_TEMPLATE = ROOT / "docs/json_template.txt"
CAUSE_WORDS = next(ROOT.glob("analysis/**/cause_words.cpp"))

# The command, the message that it prints, and whether it prints a list of them.
COMMANDS = [
    ("run", "RunRecord", False),
    ("run --seeds", "RunRecord", True),
    ("search", "SearchReport", True),
    ("compare", "DesignTable", False),
    ("year", "YearReport", False),
    ("gameday run", "ShowReply", False),
    ("gameday show ID", "ShowReply", False),
    ("gameday run --against", "DesignTable", False),
    ("gameday list", "ListReply", False),
    ("compare PLAN GAMEDAY", "Comparison", False),
    ("gameday show FOLDER", "Comparison", False),
    ("calibrate", "Calibration", False),
    ("check", "Mistakes", False),
    ("concentration", "Concentration", False),
    ("run --outage", "OutageReport", False),
    ("outages", "OutageCatalog", False),
]
# The `kind` that each of these messages has in JSON.
KINDS = {
    "RunRecord": "run",
    "SearchReport": "review",
    "DesignTable": "comparison",
    "YearReport": "year",
    "ShowReply": "game_day",
    "ListReply": "game_day_list",
    "Comparison": "game_day_comparison",
    "Calibration": "calibration",
    "Mistakes": "check",
    "Concentration": "concentration",
    "OutageReport": "outage_replay",
    "OutageCatalog": "outage_catalog",
}
# Types that another page explains.
ELSEWHERE = {
    "Scenario": "[scenario](language.md), in base units",
    "Flaw": "[code](flaws.md)",
    "State": "code: `STATE_` and a [fault](faults.md) in capitals",
}
TYPES = {
    FieldDescriptorProto.TYPE_MESSAGE: "object",
    FieldDescriptorProto.TYPE_ENUM: "code",
    FieldDescriptorProto.TYPE_STRING: "text",
    FieldDescriptorProto.TYPE_BOOL: "boolean",
    FieldDescriptorProto.TYPE_INT64: "number as text",
    FieldDescriptorProto.TYPE_UINT64: "number as text",
    FieldDescriptorProto.TYPE_FIXED64: "number as text",
}

FLAWS_INTRODUCTION = """\
# Flaws

When `search` explains a failure, it labels each [cause](search.md#causes) with a code, called a flaw.
Scripts can match these codes in the [JSON output](json.md#cause) instead of parsing sentences:

```console
$ chokepoint search first --max-runs 5 --json | grep -o 'FLAW_[A-Z_]*' | head -1
FLAW_ONLY_PLACE
```

The tables give the sentence that `search` prints for each flaw. SUBJECT, OTHER and AMOUNT stand for the cause's JSON keys
of the same names. A field in parentheses is the setting at fault: changing it ended or halved the harm in a simulation.

`docs/schema_pages.py` generates this page from the schema and from the program's sentences."""
WITHOUT_SENTENCE = {
    "FLAW_STATED_VALUE": "a setting that no other flaw describes; `path` names it",
    "FLAW_REQUIRED": "SUBJECT is required, and all its replicas have failed",
}
PLACEHOLDERS = {"{}": "SUBJECT", "{subject}": "SUBJECT", "{other}": "OTHER", "{amount}": "AMOUNT", "{time}": "AMOUNT seconds"}
# What {detail} stands for in the sentence of a flaw.
DETAILS = {"FLAW_ONE_UNKNOWN_PLACE": "place", "FLAW_COPIES_MAY_SHARE_PLACE": "place", "FLAW_OPTIONAL_WAIT": "AMOUNT seconds"}


@dataclass(frozen=True)
class Type:
    """A message or an enum, with its comment and those of its fields or values."""
    descriptor: Any
    comment: str
    comments: list[str]


def types_in(descriptors: Any, path: tuple[int, ...], comments: dict[tuple[int, ...], str],
             prefix: str) -> Iterator[tuple[str, Type]]:
    """A path leads to a declaration by the field numbers of descriptor.proto."""
    for index, one in enumerate(descriptors):
        here, is_message = (*path, index), hasattr(one, "field")
        members = [comments.get((*here, 2, number), "") for number in range(len(one.field if is_message else one.value))]
        yield prefix + one.name, Type(one, comments.get(here, ""), members)
        if is_message:
            yield from types_in(one.nested_type, (*here, 3), comments, f"{prefix}{one.name}.")
            yield from types_in(one.enum_type, (*here, 4), comments, f"{prefix}{one.name}.")


def read_schema() -> tuple[Any, Any]:
    """The descriptors of all files, and that of the option `is_public`."""
    with tempfile.TemporaryDirectory() as folder:
        output = pathlib.Path(folder, "schema.binpb")
        subprocess.run(["protoc", f"-I{SCHEMA}", "--include_source_info", f"-o{output}", f"--python_out={folder}",
                        *map(str, sorted(SCHEMA.rglob("*.proto")))], check=True)
        rules = runpy.run_path(f"{folder}/chokepoint/v1/rule_pb2.py")  # it registers our options with the parser
        return FileDescriptorSet.FromString(output.read_bytes()).file, rules["is_public"]


@dataclass(frozen=True)
class Key:
    """A public key of a message, or of an object within it."""
    path: str  # such as days[].cells[].status
    type: str  # of one value: number, or one of TYPES
    type_name: str  # of its message or enum, else empty
    is_list: bool
    is_optional: bool
    comment: str
    codes: dict[str, str]  # with their comments

    @property
    def prefix(self) -> str:
        """What the paths of the keys within it begin with."""
        return self.path + ("[]." if self.is_list else ".")


class Schema:
    def __init__(self) -> None:
        self.types: dict[str, Type] = {}
        files, self.is_public = read_schema()
        for file in files:
            comments = {tuple(at.path): " ".join((at.leading_comments or at.trailing_comments).split())
                        for at in file.source_code_info.location}
            self.types.update(types_in(file.message_type, (4,), comments, ""))
            self.types.update(types_in(file.enum_type, (5,), comments, ""))

    def keys(self, message: str, prefix: str = "", stop_at: Container[str] = ()) -> Iterator[Key]:
        """The public keys of a message and of all objects within it, except within the types of `stop_at`."""
        for field, comment in zip(self.types[message].descriptor.field, self.types[message].comments):
            if not field.options.Extensions[self.is_public]:
                continue
            name = field.type_name.removeprefix(".chokepoint.v1.")
            key = Key(prefix + field.name, TYPES.get(field.type, "number"), name, field.label == field.LABEL_REPEATED,
                      field.HasField("oneof_index"), comment, self.codes(name) if field.type == field.TYPE_ENUM else {})
            yield key
            if key.type == "object" and name not in stop_at and name not in ELSEWHERE:
                yield from self.keys(name, key.prefix, stop_at)

    def codes(self, enum: str) -> dict[str, str]:
        one = self.types[enum]
        return {value.name: comment for value, comment in zip(one.descriptor.value, one.comments)
                if not value.name.endswith("_UNSPECIFIED")}


def row(*cells: str) -> str:
    return "| " + " | ".join(cell.replace("|", "\\|") for cell in cells) + " |"


class JsonPage:
    """Fills in the template. Each {keys of MESSAGE} becomes a table, and keys of that type link to its heading."""

    def __init__(self) -> None:
        self.schema = Schema()
        self.template = JSON_TEMPLATE.read_text(encoding="utf-8")
        self.headings = {message: heading for heading, message in
                         re.findall(r"^### (.*)\n(?:(?!#).*\n)*?\{keys of (\w+)\}", self.template, re.M)}

    def link(self, message: str) -> str:
        heading = self.headings[message].lower()
        return f"[{heading}](#{heading.replace(' ', '-')})"

    def type_of(self, key: Key) -> str:
        one = self.link(key.type_name) if key.type_name in self.headings else ELSEWHERE.get(key.type_name, key.type)
        if key.is_list:
            return f"list of {one}s" if one == key.type else f"list of {one}"
        return f"{one}, optional" if key.is_optional else one

    def keys(self, message: str) -> list[Key]:
        return list(self.schema.keys(message, stop_at=self.headings))

    def table(self, message: str) -> str:
        lines, codes = ["| key | type | meaning |", "|---|---|---|"], []
        for key in self.keys(message):
            if not key.comment:
                sys.exit(f"the public key {key.path} of {message} needs a comment")
            lines.append(row(f"`{key.path}`", self.type_of(key), key.comment))
            if key.codes and key.type_name not in ELSEWHERE:
                codes += ["", f"The codes of `{key.path}`:", ""]
                codes += [f"- `{code}`" + (f": {comment}" if comment else "") for code, comment in key.codes.items()]
        return "\n".join(lines + codes)

    def commands(self) -> str:
        rows = [row(f"`{command}`", ("list of " if is_list else "") + self.link(message), f"`{KINDS[message]}`")
                for command, message, is_list in COMMANDS]
        return "\n".join(["| command | prints | `kind` |", "|---|---|---|", *rows])

    def lines(self) -> list[str]:
        page = re.sub(r"\{keys of (\w+)\}", lambda found: self.table(found[1]), self.template)
        return page.replace("{commands}", self.commands()).splitlines()


def filled(text: str) -> str:
    for placeholder, words in PLACEHOLDERS.items():
        text = text.replace(placeholder, words)
    return text


def says_the_same(one: str, other: str) -> bool:
    """Whether two sentences are equal, if "its standby" counts as "the standby"."""
    return filled(one).replace(" its ", " the ") == filled(other).replace(" its ", " the ")


def flaw_sentences() -> dict[str, list[str]]:
    """By flaw: its sentence as a fact of the structure, and one for each field that can have it."""
    sentences = {flaw: [text] for flaw, text in WITHOUT_SENTENCE.items()}
    for flaw, literals in re.findall(r'\{v1::(FLAW_\w+),((?:\s*"[^"]*")+)\}', CAUSE_WORDS.read_text(encoding="utf-8")):
        text = "".join(re.findall(r'"([^"]*)"', literals)).replace("{detail}", DETAILS.get(flaw, "AMOUNT"))
        sentences[flaw] = [re.sub(r"\[(.*?)\|.*?\]", r"\1", text)]  # the singular of [runs|run]
    for file in sorted(SCHEMA.rglob("*.proto")):
        for field, options in re.findall(r"(\w+) = \d+ \[(.*?)\];", file.read_text(encoding="utf-8"), re.S):
            for text, flaw in re.findall(r'text: "([^"]*)", flaw: "(\w+)"', options):
                others = [other for other in sentences.get(flaw, []) if not says_the_same(other, text)]
                sentences[flaw] = [*others, f"{text} (`{field}`)"]
    return {flaw: [filled(text) for text in texts] for flaw, texts in sentences.items()}


def flaws_page() -> list[str]:
    schema = (SCHEMA / "chokepoint/v1/cause.proto").read_text(encoding="utf-8")
    groups = schema.partition("enum Flaw {\n")[2].partition("\n}")[0].split("\n\n")
    sentences, lines, retired = flaw_sentences(), [FLAWS_INTRODUCTION], []
    for group in groups:
        title = re.match(r" *// ([^.]*)", group)
        flaws = re.findall(r"(FLAW_\w+) = [1-9]", group)
        retired += [flaw for flaw in flaws if flaw not in sentences]
        lines += ["", f"## {title[1] if title else 'Any field'}", "", "| flaw | meaning |", "|---|---|"]
        lines += [row(f"`{flaw}`", "; or ".join(sentences[flaw])) for flaw in flaws if flaw in sentences]
    lines += ["", "## Unused codes", "", "`search` does not produce these codes, but stored results may contain them:"]
    return lines + ["", ", ".join(f"`{flaw}`" for flaw in retired) + "."]


def main() -> None:
    if sys.argv[1:] not in (["json"], ["flaws"]):
        sys.exit(__doc__)
    print("\n".join(JsonPage().lines() if sys.argv[1] == "json" else flaws_page()))


if __name__ == "__main__":
    main()
