"""The keys of docs/reference/json.md stay, and the commands really print them."""

import contextlib
import json
import os
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

from fixture import BIN, HERE, ROOT, ReleasedFiles

sys.path += [str(ROOT / "docs"), str(ROOT / "tests/e2e")]
from schema_pages import COMMANDS, ELSEWHERE, KINDS, JsonPage  # noqa: E402
from shop_on_staging import HANG, PatientShop  # noqa: E402

PAGE = JsonPage()
PRINTS = {command: (message, is_list) for command, message, is_list in COMMANDS}
FROZEN = HERE / "released/public-keys.txt"
TYPES = {"object": (dict,), "text": (str,), "code": (str,), "number as text": (str,), "number": (int, float), "boolean": (bool,)}
# No stored game day has these, so PlayedGameDay checks them.
FAILED_WRITES = {f"game_day.writes[].{key} of RunRecord" for key in ("failed", "failed_but_stored", "failed_and_unread")}
PRICE = "--set 'components.database.price={per_replica: 1000EUR}'"
# The row of the page's table of commands, and a command that fills some of its keys.
SIMULATED = [
    ("run", "run first --fault zone-a-lost --set 'capabilities.buy.slo={target: 99.9%, rto: 3h}'"
            " --set 'components.database.startup=between 1min and 5min'"),
    ("run", "run first --fault payment-down --set faults.payment-down.for=10s"),
    ("run --seeds", "run first --fault payment-down --seeds 2"),
    ("search", "search first"),
    ("search", "search drift"),
    ("search", "search old"),
    ("search", "search new --baseline old"),
    ("compare", f"compare first {PRICE}"),
    ("compare", "compare first --fault payment-down --set faults.payment-down.for=null"),
    ("compare", f"compare first --against design-review --day zone-lost {PRICE}"),
    ("year", f"year first {PRICE}"),
    ("check", "check broken.yaml"),
    ("concentration", "concentration first"),
    ("run --outage", "run first --outage fastly-2021"),
    ("outages", "outages"),
]


def public_keys():
    """The lines of the frozen list, as a key with its type and then its codes. They name no message, so those can be renamed."""
    lines = {f"{command} prints {'a list of ' * is_list}{KINDS[message]}": [] for command, message, is_list in COMMANDS}
    for message, kind in KINDS.items():
        for key in PAGE.schema.keys(message):
            name = f"{kind} .{key.path} ({'list of ' * key.is_list}{key.type}{', optional' * key.is_optional})"
            lines[name] = []
            if key.codes:  # the long lists of other pages stand only once
                lines[f"codes of {key.path.split('.')[-1]}" if key.type_name in ELSEWHERE else name] = list(key.codes)
    return lines


def lacking(lines, others):
    """What the first list has, and the other lacks."""
    found = {name: [code for code in codes if code not in others.get(name, [])] for name, codes in lines.items()}
    return [" ".join([f"{name}:", *codes]) for name, codes in found.items() if codes or name not in others]


def frozen_keys():
    lines = [line.partition(":") for line in FROZEN.read_text().splitlines() if not line.startswith("#")]
    return {name: codes.split() for name, _, codes in lines}


def objects_at(value, steps):
    if not steps:
        return [value]
    found = value.get(steps[0].removesuffix("[]"))
    inner = [] if found is None else found if steps[0].endswith("[]") else [found]
    return [one for item in inner for one in objects_at(item, steps[1:])]


def rows_in(message, result):
    """Checks a result against the page's table for its message, and yields the rows whose keys it has."""
    for key in PAGE.keys(message):
        *steps, name = key.path.split(".")
        for parent in objects_at(result, steps):
            where = f"{key.path} of {message}"
            if name not in parent:
                assert key.is_optional or (key.type == "object" and not key.is_list), f"{where} is absent"
                continue
            assert isinstance(parent[name], list) == key.is_list, f"{where} has another type"
            yield where
            for value in parent[name] if key.is_list else [parent[name]]:
                assert type(value) in TYPES[key.type], f"{where} is no {key.type}: {value}"
                assert key.type != "code" or value in key.codes, f"{where} has the undocumented code {value}"
                if key.type_name in PAGE.headings:
                    yield from rows_in(key.type_name, value)


def rows_printed(command, printed):
    message, is_list = PRINTS[command]
    assert isinstance(printed, list) == is_list, f"{command} prints another shape"
    results = printed if is_list else [printed]
    assert {result["kind"] for result in results} == {KINDS[message]}, f"{command} prints another kind"
    return {row for result in results for row in rows_in(message, result)}


class FrozenList(unittest.TestCase):
    maxDiff = None

    def test_no_key_or_code_goes_or_changes_its_type(self):
        self.assertEqual(lacking(frozen_keys(), public_keys()), [], "scripts rely on these")

    def test_each_public_key_is_frozen(self):
        self.assertEqual(lacking(public_keys(), frozen_keys()), [], f"add these to {FROZEN}")

    def test_notices_a_lost_key_a_new_type_and_a_lost_code(self):
        frozen = {"a (text)": [], "b (number)": [], "c (code)": ["X", "Y"]}
        self.assertEqual(lacking(frozen, {"b (text)": [], "c (code)": ["X", "Z"]}), ["a (text):", "b (number):", "c (code): Y"])


class RealOutput(ReleasedFiles):
    releases = ["0.8", "0.9"]

    def printed(self, line):
        return json.loads(self.call(f"{line} --json", (0, 1, 2, 3)).stdout)

    def simulations(self):
        Path("broken.yaml").write_text("scenario: broken\ncomponents: {web: {needs: nobody}}\n")
        for copy in ("old", "new"):
            shutil.copytree(ROOT / "scenarios/cloud/shop", copy)
        source = Path("new/main.tf")
        source.write_text(source.read_text().replace("desired_count   = 4", "desired_count   = 1"))
        return [(command, self.printed(line)) for command, line in SIMULATED]

    def stored_game_days(self):
        """Their controllers have no agents, so nothing is injected."""
        outputs = []
        with contextlib.chdir("0.9/game-day"):
            Path("state").mkdir(mode=0o700)
            shutil.copy("controller.db", "state")
            controller, _ = self.start_controller("state")
            outputs += [("gameday show ID", self.printed(f"gameday show depot-cfa47992 {controller}")),
                        ("gameday list", self.printed(f"gameday list {controller}")),
                        ("gameday show FOLDER", self.printed("gameday show records/week-2/store-down")),
                        ("compare PLAN GAMEDAY", self.printed("compare records/twice/plan.json records/twice")),
                        ("calibrate", self.printed("calibrate doubted.yaml records/week-1 --seeds 3"))]
        with contextlib.chdir("0.8/game-day"):
            Path("state").mkdir(mode=0o700)
            shutil.copy("controller.db", "state")
            controller, _ = self.start_controller("state")
            series = f"gameday run stall.yaml --against weekly.yaml --seeds 3 --fail-on system --resume {controller}"
            outputs += [("gameday run --against", self.printed(f"{series} --out records/week-3")),
                        ("calibrate", self.printed("calibrate stall.yaml records/week-1 --seeds 3"))]
        return outputs

    def test_the_commands_print_each_documented_key(self):
        outputs = self.simulations() + self.stored_game_days()
        self.assertEqual(set(PRINTS) - {command for command, _ in outputs}, {"gameday run"})  # PlayedGameDay has that
        documented = {f"{key.path} of {message}" for message in PAGE.headings for key in PAGE.keys(message)}
        printed = set().union(*(rows_printed(command, output) for command, output in outputs))
        self.assertEqual(sorted(documented - printed - FAILED_WRITES), [], "no command of this test prints these")

    def test_the_example_of_a_game_day_is_real(self):
        """page_test.py runs the other examples, which need no stored results."""
        lines = "\n".join(PAGE.lines()).partition("```bash\n")[2].partition("```")[0].splitlines(True)
        script = "".join(line[2:] for line in lines if line.startswith("$ "))
        printed = subprocess.check_output(["bash", "-c", script], cwd="0.9/game-day", text=True,
                                          env={**os.environ, "PATH": f"{BIN}:{os.environ['PATH']}"})
        self.assertEqual(printed, lines[-1])


class PlayedGameDay(PatientShop):
    bin = BIN

    def more_probes(self):
        """Stores each value first, and then fails if the shop is down."""
        rows = str(self.folder / "rows")
        script = f"echo $1 >> $0; : < /dev/tcp/127.0.0.1/{self.shop_port} || {{ echo $1 >> $0.failed; exit 1; }}"
        writes = {"write": {"command": ["/bin/bash", "-c", script, rows, "{value}"]}, "read": {"command": ["/bin/cat", rows]}}
        return f", order: {json.dumps({'writes': writes})}"

    def deployment(self):
        return super().deployment().replace("every: 100ms, timeout: 2s", f"every: 100ms, timeout: {HANG}s, request: order")

    def test_prints_the_documented_keys(self):
        done = subprocess.run([BIN / "chokepoint", "gameday", "run", "scenario.yaml", "--deployment", "deployment.yaml", "--json",
                               "--seeds", "3", "--controller", f"{self.host}:{self.port}"],
                              cwd=self.folder, capture_output=True, text=True, check=False, timeout=5 * HANG)
        self.assertTrue(done.stdout, done.stderr + self.logs())
        self.assertLessEqual({"state of GameDayStatus", "game_day.id of RunRecord", "judgement of Comparison", *FAILED_WRITES},
                             rows_printed("gameday run", json.loads(done.stdout)))
        (writes,) = json.loads(done.stdout)["record"]["game_day"]["writes"]
        failed = len((self.folder / "rows.failed").read_text().split())
        self.assertEqual((writes["failed"], writes["failed_but_stored"], writes["failed_and_unread"]), (failed, failed, 0))


if __name__ == "__main__":
    unittest.main()
