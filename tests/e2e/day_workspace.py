"""A workspace in which small designs meet a file of bad days."""

import json

from workspace import Workspace

VENDOR = {"type": "external"}


def service(sections=None, **components):
    """A web service in two zones that needs each component that no other one names."""
    roots = [name for name in components if f'"{name}"' not in json.dumps([
        {key: value for key, value in spec.items() if key != "type"} for spec in components.values()])]
    return {"scenario": "shop", "places": ["a", "b"],
            "components": {"web": {"in": ["a", "b"]} | ({"needs": roots} if roots else {})} | components,
            "capabilities": {"buy": "web"}, "users": {"people": {"rate": "5/s", "uses": "buy"}}} | (sections or {})


def database(takes=None, **fields):
    return {"type": "database", "in": "a"} | ({"standby": {"in": "b", "takes": takes}} if takes else {}) | fields


class DayWorkspace(Workspace):
    def day(self, *phases, **fields):
        self.write("days.yaml", {"bad_days": "ours", "days": [{"name": "bad", "phases": phases, **fields}]})

    def data(self, *words):
        done = self.chokepoint(*words, "--json")
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return json.loads(done.stdout)

    def table(self, *words, against="days.yaml", **designs):
        for name, design in designs.items():
            self.write(f"{name}.yaml", design)
        return self.data("compare", *(f"{name}.yaml" for name in designs), *words, "--against", against)

    def statuses(self, *words, **designs):
        return [cell["status_text"] for day in self.table(*words, **designs)["days"] for cell in day["cells"]]
