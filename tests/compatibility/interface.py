"""Lists the public interface, one owner per line. Usage: interface.py SOURCE BIN > released/interface-X.Y.txt"""

import ast
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from google.protobuf import descriptor_pb2

PROGRAMS = ["chokepoint", "chokepoint-agent", "chokepoint-controller", "chokepoint-proxy"]


def help_of(folder, words, flag):
    return subprocess.run([folder / words[0], *words[1:], flag], capture_output=True, text=True, check=True).stdout


def rows_of(text):
    for title, body in re.findall(r"^(\w[\w -]*):\n((?: .*\n)+)", text, re.M):
        if title not in {"Examples", "Positionals"}:
            yield from re.findall(r"^  (\S+)(.*)", body, re.M)


def commands(folder, words):
    text = help_of(folder, words, "--help")
    children = [one for name, _ in rows_of(text) for one in name.split(",") if one and not one.startswith("-")]
    for child in children:
        yield from commands(folder, [*words, child])
    if "More in --help-all" in text:
        text = help_of(folder, words, "--help-all")
    flags = []
    for name, rest in rows_of(re.split(r"^(?:Main commands|Subcommands):", text, flags=re.M)[0] if children else text):
        if name.startswith("-"):
            flags += name.split(",")
            flags += [] if "REQUIRED" in rest else [name.split(",")[-1] + "?"]  # may be left out
    yield "command " + " ".join(words), flags


def schema(source):
    """JSON has the names of these fields and values, so they stand for its keys too."""
    folder = source / "scenarios/schema"
    with tempfile.NamedTemporaryFile() as out:
        subprocess.run(["protoc", f"-I{folder}", f"-o{out.name}", *sorted(folder.rglob("*.proto"))], check=True)
        files = descriptor_pb2.FileDescriptorSet.FromString(Path(out.name).read_bytes()).file
    for file in files:
        yield from types(file.package, file.message_type, file.enum_type)
        for service in file.service:
            yield f"service {file.package}.{service.name}", [
                f"{rpc.name}({'*' * rpc.client_streaming}{rpc.input_type}){'*' * rpc.server_streaming}{rpc.output_type}"
                for rpc in service.method]


def types(scope, messages, enums):
    for enum in enums:
        yield f"enum {scope}.{enum.name}", [f"{value.name}={value.number}" for value in enum.value]
    for message in messages:
        fields = []
        for field in message.field:
            kind = field.type_name.split(".")[-1] or field.Type.Name(field.type).removeprefix("TYPE_").lower()
            label = "*" if field.label == field.LABEL_REPEATED else "?" if field.HasField("oneof_index") else ""
            fields.append(f"{field.name}={field.number}/{kind}{label}")
        yield f"message {scope}.{message.name}", fields
        yield from types(f"{scope}.{message.name}", message.nested_type, message.enum_type)


def python_names(scope, body):
    for node in body:
        if isinstance(node, ast.ClassDef) and not node.name.startswith("_"):
            fields = [item.target.id for item in node.body if isinstance(item, ast.AnnAssign)]
            yield f"class {scope}.{node.name}", [*map(ast.unparse, node.bases), *fields]
            yield from python_names(f"{scope}.{node.name}", node.body)
        elif isinstance(node, ast.FunctionDef) and not node.name.startswith("_"):
            names = [argument.arg for argument in node.args.args]
            required = len(names) - len(node.args.defaults)
            yield f"function {scope}.{node.name}", [
                *(f"{position}/{name}" for position, name in enumerate(names)),
                *(f"{name}={ast.unparse(value)}" for name, value in zip(names[required:], node.args.defaults)),
                *(f"takes-{count}" for count in range(required, len(names) + 1)),
                *(["**"] if node.args.kwarg else [])]


def interface(source, folder):
    found = dict(schema(source))
    found.update(python_names("chokepoint", ast.parse((source / "notebooks/chokepoint.py").read_text()).body))
    for program in PROGRAMS:
        found.update(commands(folder, [program]))
    return found


def missing(baseline, current):
    """What the text of a baseline lists and the current interface lacks."""
    for line in baseline.splitlines():
        owner, members = line.split(":", 1)
        if owner not in current:
            yield owner
        else:
            yield from (f"{owner}: {member}" for member in members.split() if member not in current[owner])


if __name__ == "__main__":
    for key, values in sorted(interface(Path(sys.argv[1]), Path(sys.argv[2])).items()):
        print(f"{key}:", *values)
