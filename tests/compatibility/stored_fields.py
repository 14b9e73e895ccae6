"""Lists the fields of the messages that are stored in binary form. Usage: stored_fields.py > released/stored-fields.txt"""

import subprocess
import tempfile
from pathlib import Path

from google.protobuf import descriptor_pb2

SCHEMA = Path(__file__).resolve().parents[2] / "scenarios/schema"
STORED = ["GameDayPlan", "GameDayNote", "JournalEntry", "SweepShard"]  # the database, journals and sweep folders


def types(scope, messages, enums):
    for one in [*messages, *enums]:
        yield scope + one.name, one
    for message in messages:
        yield from types(f"{scope}{message.name}.", message.nested_type, message.enum_type)


def schema():
    """All messages and enumerations, by name."""
    with tempfile.NamedTemporaryFile() as out:
        subprocess.run(["protoc", f"-I{SCHEMA}", f"-o{out.name}", *sorted(SCHEMA.rglob("*.proto"))], check=True)
        files = descriptor_pb2.FileDescriptorSet.FromString(Path(out.name).read_bytes()).file
    return {name: one for file in files for name, one in types("", file.message_type, file.enum_type)}


def type_of(field):
    return field.type_name.removeprefix(".chokepoint.v1.") or field.Type.Name(field.type).removeprefix("TYPE_").lower()


def members(one):
    """Each is NUMBER=NAME, and for a field also /TYPE, with * for a list."""
    if isinstance(one, descriptor_pb2.EnumDescriptorProto):
        return [f"{value.number}={value.name}" for value in one.value]
    return [f"{field.number}={field.name}/{type_of(field)}{'*' * (field.label == field.LABEL_REPEATED)}" for field in one.field]


def is_reserved(one, number):
    is_end_included = isinstance(one, descriptor_pb2.EnumDescriptorProto)
    return any(span.start <= number < span.end + is_end_included for span in one.reserved_range)


def stored_types(known):
    found, left = {}, list(STORED)
    while left:
        if (name := left.pop()) in known and name not in found:
            found[name] = known[name]
            left += map(type_of, getattr(known[name], "field", []))
    return found


def broken(listing, known):
    """What the listing has, and the schema neither has nor reserves."""
    for line in listing.splitlines():
        name, listed = line.split(":")
        for member in listed.split() if name in known else []:  # a field of a lost type is reported instead
            if member not in members(known[name]) and not is_reserved(known[name], int(member.partition("=")[0])):
                yield f"{name}: {member}"


if __name__ == "__main__":
    for key, value in sorted(stored_types(schema()).items()):
        print(f"{key}:", *members(value))
