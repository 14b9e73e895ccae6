"""Laws of "better", on drawn pairs of designs: choice_laws.py PROGRAM FIRST_SEED COUNT."""

import copy
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

DAYS = [
    {"name": "zone", "every": "5y", "rto": "10min", "rpo": "2min", "phases": [{"down": "any zone", "for": "2h"}]},
    {"name": "release", "every": "0.5y", "rto": "10min", "phases": [{"bad_version": "any service", "for": "20min"}]},
    {"name": "vendor", "every": "1y", "rto": "10min", "phases": [{"cut_off": "any vendor", "for": "1h"}]}]
# Changes of the base, each with the standing that it must have.
CHANGES = [
    ({"db": {"standby": {"in": "b", "takes": "40s", "sync": True, "optional": True}}}, "STANDING_BETTER"),
    ({"api": {"needs": ["db", "pay", "tax"]}, "tax": {"type": "external"}}, "STANDING_WORSE"),
    ({"api": {"needs": ["db"]}}, "STANDING_BETTER"),
    ({"db": {"startup": "1h"}}, "STANDING_WORSE"),
    ({"db": {"title": "the database"}}, "STANDING_SAME")]


def drawn_pair(seed):
    draw = random.Random(seed)
    value = {"value": f"{draw.randint(1, 9)}USD"} if draw.random() < .5 else {}
    base = {"scenario": "shop", "places": ["a", "b"],
            "components": {"api": {"in": ["a", "b"], "replicas": 4, "software": "shop", "timeout": "2s", "needs": ["db", "pay"]},
                           "db": {"type": "database", "in": "a", "startup": f"{draw.randint(20, 90)}s"},
                           "pay": {"type": "external"}},
            "capabilities": {"buy": {"needs": "api"} | value},
            "users": {"people": {"rate": f"{draw.randint(4, 12)}/s", "uses": "buy"}}}
    change, standing = CHANGES[seed % len(CHANGES)]
    changed = copy.deepcopy(base)
    for name, fields in change.items():
        changed["components"].setdefault(name, {}).update(fields)
    return base, changed, change, standing


def as_two_boxes(design):
    design = copy.deepcopy(design)
    api = design["components"].pop("api")
    design["components"] |= {f"api-{half}": api | {"replicas": 2} for half in "xy"}
    design["components"]["api"] = {"one_of": {"api-x": "50%", "api-y": "50%"}}
    return design


def with_split_capability(design):
    design = copy.deepcopy(design)
    design["capabilities"]["buy-more"] = design["capabilities"]["buy"]
    design["users"]["people"]["uses"] = ["buy", "buy-more"]
    return design


def days_twice():
    return [day | {"name": f"{day['name']}-{half}", "every": f"{2 * float(day['every'][:-1])}y"} for day in DAYS for half in "xy"]


def descriptions_with_less(design):
    for section, name, field in (("components", "api", "software"), ("components", "db", "in"),
                                 ("components", "pay", "type"), ("capabilities", "buy", "value")):
        less = copy.deepcopy(design)
        if less[section][name].pop(field, None):
            yield f"no {field}", less
    yield "no users", {key: value for key, value in design.items() if key != "users"}


class Bench:
    def __init__(self, program, folder):
        self.program, self.folder = program, Path(folder)

    def call(self, *words, **files):
        for name, content in files.items():
            (self.folder / f"{name}.yaml").write_text(json.dumps(content))
        done = subprocess.run([self.program, *words], cwd=self.folder, capture_output=True, text=True, check=False,
                              env=os.environ | {"CHOKEPOINT_CACHE": str(self.folder / "cache")})
        assert done.returncode in (0, 1), done.stderr
        return done.stdout

    def standing(self, old, new, days=None):
        table = self.call("compare", "old.yaml", "new.yaml", "--against", "days.yaml", "--json",
                          old=old, new=new, days={"bad_days": "ours", "days": days or DAYS})
        return json.loads(table)["designs"][1]["standing"]

    def answers_on_one_day(self, base, change):
        """Whether the table, the plain screen, the story and the report call the change better."""
        design = base | {"faults": {"lost": {"at": "10min", "for": "2h", "down": "a"},
                                    "hang": {"at": "5h", "for": "1h", "cut_off": "pay"}},
                         "variants": {"new": {"components": change}}, "switches": {"new": "new"}}
        table = json.loads(self.call("compare", "one.yaml", "--against", "one.yaml", "--json", one=design))
        story = json.loads(self.call("compare", "one.yaml", "--story", "--json"))
        self.call("report", "one.yaml", "--variant", "base", "--variant", "new")
        page = json.loads(re.search('(?s)id="report">(.*?)</script>', (self.folder / "report.html").read_text())[1])
        return {"table": table["designs"][1]["standing"] == "STANDING_BETTER",
                "screen": "Choose new" in self.call("compare", "one.yaml"),
                "story": story["designs"][1]["gain"].endswith("less"),
                "ranking of the report": page["comparisons"][0]["ranking"][0]["run"] == 1,
                "switch of the report": page["stories"][0]["combinations"][1]["gain"].endswith("less")}


def broken_laws(bench, seed):
    base, changed, change, wanted = drawn_pair(seed)
    found = {"as drawn": bench.standing(base, changed),
             "two boxes": bench.standing(base, as_two_boxes(changed)),
             "a split capability": bench.standing(with_split_capability(base), changed),
             "each day twice": bench.standing(base, changed, days_twice())}
    broken = [f"{law}: {standing} instead of {wanted}" for law, standing in found.items() if standing != wanted]
    law, less = random.Random(seed).choice(list(descriptions_with_less(base)))
    if bench.standing(base, less) == "STANDING_BETTER":
        broken.append(f"a design gains by stating {law}")
    answers = bench.answers_on_one_day(base, change)
    if set(answers.values()) != {wanted == "STANDING_BETTER"}:
        broken.append(f"better: {answers}")
    return [f"seed {seed}: {one}" for one in broken]


def main():
    program, first, count = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
    with tempfile.TemporaryDirectory() as folder:
        broken = [one for seed in range(first, first + count) for one in broken_laws(Bench(program, folder), seed)]
    sys.exit("\n".join(broken) or None)


if __name__ == "__main__":
    main()
