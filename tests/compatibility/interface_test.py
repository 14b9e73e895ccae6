"""Programs that use a released interface keep working."""

import contextlib
import http.client
import importlib
import json
import os
import shlex
import sys
import unittest
from pathlib import Path

import interface
from fixture import BIN, HERE, ROOT, ReleasedFiles, free_port, read_json

TICKETS = "0.2/scenarios/tickets.yaml"


def keys(value, path=""):
    if isinstance(value, list):
        return set().union(*(keys(item, path) for item in value))
    if not isinstance(value, dict):
        return set()
    found = {f"{path}.{key}" for key in value}
    if path == ".measures":
        found.add(f"measure {value['scope']} {value['name']}")
    return found.union(*(keys(item, f"{path}.{key}") for key, item in value.items()))


def status(port, route):
    method, path = route.split()
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=60)) as connection:
        connection.request(method, path, "{}" if method == "POST" else None)
        return connection.getresponse().status


class Interface(ReleasedFiles):
    def test_flags_messages_and_python_names_remain(self):
        current = interface.interface(ROOT, BIN)
        # Only configuration files have this field, and one string still loads; see docs/reference/compatibility.md.
        feed = current["message chokepoint.v1.WebSocketProbe"]
        if "send=2/string*" in feed:
            feed.append("send=2/string")
        baselines = list(HERE.glob("released/interface-*.txt"))
        self.assertTrue(baselines)
        for baseline in baselines:
            self.assertEqual(list(interface.missing(baseline.read_text(), current)), [], baseline.name)
        # This number identifies the plans of 0.1 in a database.
        self.assertNotIn("=2/", " ".join(current["message chokepoint.v1.Deployment"]))

    def test_a_removed_flag_is_noticed(self):
        program = Path("chokepoint").resolve()
        program.write_text(f'#!/bin/sh\n{shlex.quote(str(BIN / "chokepoint"))} "$@" | grep -v -e "^  --exact"\n')
        program.chmod(0o755)
        current = dict(interface.commands(program.parent, ["chokepoint", "run"]))
        gone = list(interface.missing((HERE / "released/interface-0.2.txt").read_text(), current))
        self.assertIn("command chokepoint run: --exact", gone)
        self.assertNotIn("command chokepoint run: --seed", gone)

    def test_json_keys_and_measures_remain(self):
        for stored, line in {
            "results/check.json": f"check {TICKETS}",
            "results/search.json": f"search {TICKETS}",
            "results/year.json": f"year {TICKETS}",
            "results/run/record.json": f"run {TICKETS} --fault zone-lost",
            "results/compare.json": f"compare {TICKETS} --fault zone-lost",
            "results/sweep.json": "sweep report 0.2/results/sweep-finished",
            "game-day/plan.json": "gameday plan 0.2/game-day/scenario.yaml --deployment 0.2/game-day/deployment.yaml",
        }.items():
            with self.subTest(line):
                old, new = read_json(f"0.2/{stored}"), self.result(line)
                self.assertIs(type(new), type(old))
                self.assertEqual(keys(old) - keys(new), set())

    def test_columns_and_event_keys_remain(self):
        self.call(f"run {TICKETS} --fault zone-lost --out run", (0, 1))
        Path("sweep.csv").write_text(self.call("sweep report 0.2/results/sweep-finished --csv").stdout)
        for name in ["run/series.csv", "run/intervals.csv", "sweep.csv", "run/events.jsonl"]:
            lines = [Path(folder, name).read_text().splitlines()[0] for folder in ["0.2/results", "."]]
            old, new = (set(line.split(",") if name.endswith(".csv") else json.loads(line)) for line in lines)
            self.assertLessEqual(old, new, name)

    def assert_routes(self, port, routes):
        for route in routes:
            is_open = route.startswith("GET") and "/api/v1/" not in route
            answered = {200} if is_open else {200, 400, 401, 403}  # we send no token
            self.assertIn(status(port, route), answered, route)
        self.assertEqual(status(port, "POST /api/v1/absent"), 404)

    def test_routes_of_the_controller_remain(self):
        _, port = self.start_controller("0.2-gamedays/database")
        self.assert_routes(port, [
            "GET /", "GET /live.js", "GET /live.css", "GET /healthz", "GET /readyz", "GET /metrics",
            "GET /api/v1/live", "GET /api/v1/agents", "GET /api/v1/game-days", "GET /api/v1/events",
            "GET /api/v1/game-days/tickets-e88a20c5", "POST /api/v1/session", "POST /api/v1/stop"])

    def test_routes_of_the_studio_remain(self):
        port = free_port()
        self.serve("chokepoint", f"studio {TICKETS} --port {port}", port)
        self.assert_routes(port, [
            "GET /", "GET /studio.js", "GET /studio.css", "GET /api/schema", "GET /api/file", "POST /api/file",
            "POST /api/run", "POST /api/search", "POST /api/import"])

    def test_flags_of_0_1_are_hidden_aliases(self):
        self.assertEqual(self.result(f"run {TICKETS} --circumstances-of 7")["fault_seed"], "7")
        old = self.result(f"search {TICKETS} --most 1 --let-pass 5min --most-runs 3")
        self.assertEqual(old, self.result(f"search {TICKETS} --max-failures 1 --min-outage 5min --max-runs 3"))
        self.assertEqual((old[0]["max_failures"], old[0]["min_outage_s"]), (1, 300))
        self.assertIn("--max-failures", self.refusal(f"search {TICKETS} --most 0"))
        self.assertNotRegex(self.call("--help-all").stdout + self.call("complete search --m").stdout,
                            "--most|--let-pass|--circumstances-of")

    def test_python_arguments_of_0_1_work(self):
        os.environ["CHOKEPOINT"] = str(BIN / "chokepoint")
        sys.path.append(str(ROOT / "notebooks"))
        module = importlib.import_module("chokepoint")
        self.assertEqual(module.simulate(path=TICKETS).record["scenario"], "tickets")
        self.assertEqual(set(map(len, module.search(TICKETS, most=1)["failures"])), {1})


if __name__ == "__main__":
    unittest.main()
