"""The reader gives the tree that PyYAML gives, or the difference is a rule of scenarios/yaml/tree.cpp.

    yaml_comparison_test.py PRINT_YAML             seeded drawn files, and the project's own
    yaml_comparison_test.py PRINT_YAML FOLDER...   all YAML files in these folders

In the YAML test suite, a text beside a file `error` is invalid and left out. Where PyYAML refuses or misreads a
text, the suite's `in.json` decides. Of the 308 valid texts of github.com/yaml/yaml-test-suite (data-2022-01-17), 237 are
equal, 32 follow the suite unlike PyYAML, 1 has no reference, 14 have a key that is no scalar, and both refuse 24.
"""
import collections
import functools
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
CORE = "tag:yaml.org,2002:"
DRAWN_FILES = 150
WORDS = ["web", "db:5432", "http://a/b?c=d", "no", "1.10", "0x1F", "2026-05-07", "~", "", "a: b", "# c", "@x", "größe",
         "two\nlines\n", "it's", '"', "\t", " ", "\U0001f525", "<<", "*a", "null", "long " * 30, None, True, 12, 1.5]


def scalar_of(node):
    if node.style is None and node.value in ("True", "TRUE", "False", "FALSE"):
        return node.value.lower()
    return node.value


def tree_of(node, loader):
    """PyYAML resolves the aliases and merge keys. Scalars stay text, and tags of CloudFormation become mappings."""
    if isinstance(node, yaml.MappingNode):
        loader.flatten_mapping(node)
        tree = {scalar_of(key): tree_of(value, loader) for key, value in node.value}
    elif isinstance(node, yaml.SequenceNode):
        tree = [tree_of(item, loader) for item in node.value]
    else:
        written = node.start_mark.buffer[node.start_mark.pointer:node.end_mark.pointer]
        tree = None if node.tag == CORE + "null" and "!" not in written.split() else scalar_of(node)
    if node.tag.startswith("!") and node.tag[1:2].isupper():
        return {("" if node.tag in ("!Ref", "!Condition") else "Fn::") + node.tag[1:]: tree}
    return tree


def refusals_of(node, around=()):
    """The messages of the rules that refuse something in this node."""
    if node in around:
        return {"an alias to a value that contains it"}
    if isinstance(node, yaml.ScalarNode):
        return set()
    found, children = set(), node.value
    if isinstance(node, yaml.MappingNode):
        keys = [key for key, _ in node.value if key.tag != CORE + "merge"]
        if not all(isinstance(key, yaml.ScalarNode) for key in keys):
            found.add("a key must be a name")
        elif len({key.value for key in keys}) < len(keys):
            found.add("duplicate key")
        children = [value for _, value in node.value]
    return found.union(*(refusals_of(child, (*around, node)) for child in children))


@functools.cache
def size_of(node):
    if isinstance(node, yaml.ScalarNode):
        return 1
    return 1 + sum(size_of(one[1] if isinstance(one, tuple) else one) for one in node.value)


def agrees_with_suite(ours, typed):
    if isinstance(typed, dict):
        return isinstance(ours, dict) and ours.keys() == typed.keys() and all(
            agrees_with_suite(ours[key], typed[key]) for key in typed)
    if isinstance(typed, list):
        return isinstance(ours, list) and len(ours) == len(typed) and all(map(agrees_with_suite, ours, typed))
    return ours == typed or (isinstance(ours, str) and not isinstance(typed, str) and yaml.safe_load(ours) == typed)


def suite_documents(path):
    answer = path.with_name("in.json")
    if path.name != "in.yaml" or not answer.exists():
        return None
    text, documents = answer.read_text(encoding="utf-8").strip(), []
    while text:
        document, end = json.JSONDecoder().raw_decode(text)
        documents.append(document)
        text = text[end:].strip()
    return documents


def verdict_of(path, ours):
    error = ours["error"] if isinstance(ours, dict) else None
    try:
        nodes = list(yaml.compose_all(path.read_bytes(), yaml.SafeLoader))
        if error and error.startswith("aliases expand") and sum(map(size_of, nodes)) > 1_000_000:
            return "refused by a rule: the limit of aliases"
        rules = [rule for node in nodes for rule in refusals_of(node)] if error else []
        if rule := next((rule for rule in rules if rule in error), None):
            return f"refused by a rule: {rule}"
        theirs = [tree_of(node, yaml.SafeLoader("")) for node in nodes]
    except yaml.YAMLError:
        theirs = None
    except (TypeError, RecursionError):  # a key that is no scalar, or an alias in itself
        return "WRONG"
    if ours == theirs:
        return "equal"
    if error:
        return "refused by both" if theirs is None else "WRONG"
    suite = suite_documents(path)
    if suite is not None:
        return "as the test suite says, unlike PyYAML" if agrees_with_suite(ours, suite) else "WRONG"
    return "read, but refused by PyYAML" if theirs is None else "WRONG"


class Merge:
    """A merge key. Each is another key for Python, so a mapping can have two."""


class Dumper(yaml.SafeDumper):
    def represent_data(self, data):
        if isinstance(data, Merge):
            return yaml.ScalarNode(CORE + "merge", "<<")
        return super().represent_data(data)

    def choose_scalar_style(self):
        self.analysis = self.analysis or self.analyze_scalar(self.event.value)
        return "" if self.event.tag == CORE + "merge" else super().choose_scalar_style()


def drawn_value(draw, depth, earlier):
    """A value that occurs twice gets an anchor from the dumper."""
    kind = draw.random()
    if depth == 0 or kind < 0.25:
        return draw.choice(WORDS)
    if kind < 0.35 and earlier:
        return draw.choice(earlier)
    if kind < 0.5:
        value = [drawn_value(draw, depth - 1, earlier) for _ in range(draw.randrange(4))]
    else:
        entries = [(key, drawn_value(draw, depth - 1, earlier)) for key in draw.sample("abcdef", draw.randrange(5))]
        mappings = [one for one in earlier if isinstance(one, dict)]
        for _ in range(draw.choice([0, 1, 1, 2]) if mappings else 0):
            merged = draw.choice([draw.choice(mappings), draw.choices(mappings, k=draw.randint(1, 3))])
            entries.insert(draw.randint(0, len(entries)), (Merge(), merged))
        value = dict(entries)
    if depth < 3:
        earlier.append(value)
    return value


def drawn_text(seed):
    draw = random.Random(seed)
    documents = []
    for _ in range(draw.randint(1, 2)):
        earlier = []
        documents.append({key: drawn_value(draw, 3, earlier) for key in "xyz"})
    return yaml.dump_all(documents, Dumper=Dumper, sort_keys=False, default_flow_style=draw.choice([False, None, True]),
                         default_style=draw.choice([None, None, None, '"', "|", ">"]), indent=draw.randint(2, 5),
                         width=draw.choice([30, 80]), allow_unicode=draw.random() < 0.5,
                         line_break=draw.choice(["\n", "\n", "\r\n", "\r"]), explicit_end=draw.random() < 0.2)


def compare(program, title, paths):
    lines = subprocess.run([program, *paths], check=True, capture_output=True).stdout.split(b"\n")[:-1]
    verdicts = collections.defaultdict(list)
    for path, line in zip(paths, lines, strict=True):
        verdicts[verdict_of(path, json.loads(line))].append(path)
    print(f"{title}: {len(paths)} files")
    for verdict, files in sorted(verdicts.items()):
        print(f"{len(files):6}  {verdict}", *([] if verdict == "equal" else files))
    return verdicts


def yaml_files(folder):
    found = sorted(path for path in Path(folder).rglob("*.y*ml") if path.is_file())
    in_suite = [path for path in found if path.name == "in.yaml" and not path.with_name("error").exists()]
    return sorted({path.resolve() for path in in_suite}) or found


def main(program, *folders):
    if folders:
        return int(any(["WRONG" in compare(program, folder, yaml_files(folder)) for folder in folders]))
    with tempfile.TemporaryDirectory() as folder:
        texts = [drawn_text(seed) for seed in range(DRAWN_FILES)]
        assert sum("<<: *" in text for text in texts) > DRAWN_FILES / 3, "the drawn files merge"
        for seed, text in enumerate(texts):
            Path(folder, f"seed-{seed}.yaml").write_bytes(text.encode())
        verdicts = compare(program, "drawn and own", yaml_files(folder) + yaml_files(ROOT / "import"))
    return int(list(verdicts) != ["equal"])


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
