"""Runs chokepoint from Python.

    from chokepoint import search, simulate, sweep
    run = simulate("starter", variant="three-zones")
    run.intervals          # what was up, degraded or down, from when to when, and why
    run.measure("outage", "order")

    sweep("../scenarios/sweeps/halls.yaml")      # one row per run
    search("starter")                            # one row per set of failures that stops a capability

A scenario is a file, or a name that `chokepoint library` lists. This module starts the program and reads its results.
"""

import atexit
import io
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
from dataclasses import dataclass

import pandas as pd

_REPOSITORY = pathlib.Path(__file__).resolve().parent.parent
_LIBRARIES = [_REPOSITORY / "scenarios/library", pathlib.Path("/usr/share/doc/chokepoint/examples")]
_MET = (0,)
_MET_OR_MISSED = (0, 1)
_SOME_WITHOUT_RESULT = (0, 3)
_MEASURES_OF_0_1 = {"members_off_mean": "replicas_off_mean", "members_off_peak": "replicas_off_peak",
                    "lowest_stake": "lowest_turnout"}


class ChokepointError(RuntimeError):
    """The program failed. The text is its error message."""


@dataclass(frozen=True, repr=False)
class Run:
    """The results of one run. Times are seconds since the start; `utc` is the same as date and time."""

    record: dict  # everything, as in record.json
    series: pd.DataFrame  # t_s, scope, subject, metric, value, utc
    intervals: pd.DataFrame  # from_s, to_s, scope, subject, state, cause, from_utc, to_utc
    events: pd.DataFrame  # at_s, kind, subject, text, cause, utc
    picture: str = ""  # the swimlanes, as SVG

    def __repr__(self):
        return f"Run of {self.record['scenario']}. Try .expectations(), .events, or .measure('outage', CAPABILITY)."

    def measure(self, name, subject):
        """One measure in its base unit (seconds, shares, US dollars), or None if it has no meaning in this run."""
        name = _MEASURES_OF_0_1.get(name, name)
        for measure in self.record["measures"]:
            if (measure["name"], measure["subject"]) == (name, subject):
                return measure["value"]
        return None

    def column(self, metric, subject):
        """A sampled value over time: a Series with UTC as its index."""
        rows = self.series.query("metric == @metric and subject == @subject")
        return rows.set_index("utc")["value"]

    def expectations(self):
        """One row per expectation, and whether it is met."""
        shown = ["name", "met", "basis", "grade", "expected", "observed", "source"]
        table = pd.DataFrame(self.record["verdicts"], columns=shown)
        table["basis"] = table["basis"].str.replace("BASIS_", "", regex=False).str.lower()
        table["observed"] = table["observed"].str.replace(r"([hm]\d+)\.\d+s", r"\1s", regex=True)  # whole seconds
        return table.set_index("name")

    def verdicts(self):
        """The expectations, with `met` also under its name of version 0.1, `held`."""
        return self.expectations().assign(held=lambda table: table["met"])


def program():
    """Path of the program: $CHOKEPOINT, the newest build in this repository, the one installed with this module, or on PATH."""
    named = os.environ.get("CHOKEPOINT")
    if named:
        return named
    built = sorted(_REPOSITORY.glob("build/*/bin/chokepoint"), key=lambda path: path.stat().st_mtime)
    beside = [str(folder / "bin") for folder in (_REPOSITORY, _REPOSITORY / "../../..")]  # PREFIX/share/doc/chokepoint
    found = str(built[-1]) if built else shutil.which("chokepoint", path=os.pathsep.join([*beside, *os.get_exec_path()]))
    if not found:
        raise ChokepointError("chokepoint was not found: add its folder to PATH, or set CHOKEPOINT to its path")
    return found


def library(name):
    """Path of a scenario of the library: by its name or its file. Without such a file, it is a temporary copy."""
    for folder in _LIBRARIES:
        if (folder / name).exists():
            return folder / name
    text = _call(["library", pathlib.Path(name).stem], _MET)
    folder = tempfile.mkdtemp(prefix="chokepoint-")
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    copy = pathlib.Path(folder) / f"{pathlib.Path(name).stem}.yaml"
    copy.write_text(text, encoding="utf-8")
    return copy


def simulate(scenario=None, variant=None, seed=1, **changes):
    """Runs one design of a scenario: its name, its file, or its text. Changes name single values by their path:

    simulate(path, **{"faults.chillers-fail.at": "3min"})
    """
    if scenario is None:
        if "path" not in changes:
            raise TypeError("simulate() needs a scenario")
        scenario = changes.pop("path")  # the name of this argument in 0.1
    with tempfile.TemporaryDirectory() as folder:
        command = ["run", _as_file(scenario, folder), "--seed", seed, "--json", "--out", f"{folder}/run", *_options(variant, changes)]
        _call(command, _MET_OR_MISSED)
        return _read(pathlib.Path(folder) / "run")


def sweep(path, folder=None):
    """Runs what is missing of a sweep. Returns one row per run: variant, varied values, seed, drawn values,
    measures as scope.subject.name, expectations as expect.name (1: met), fingerprint, error.

    With a folder, the results stay there, and the next call uses them.
    """
    with tempfile.TemporaryDirectory() as temporary:
        return pd.read_csv(io.StringIO(_call(["sweep", "run", path, "--out", folder or temporary, "--csv"],
                                             _SOME_WITHOUT_RESULT)))


def search(path, variant=None, changes=None, **options):
    """The smallest sets of failures that stop a capability, one per row. Options are those of the program:

    search(path, max_failures=3, seeds=1, capability="trade")
    """
    command = ["search", path, "--json", *_options(variant, changes or {})]
    for name, value in options.items():
        command += [f"--{name.replace('_', '-')}", value]
    (report,) = json.loads(_call(command, _MET))
    rows = [{"capability": cuts["capability"],
             "failures": tuple(f"{one['kind']} {one['name']}" for one in found["failures"]),
             "longest_outage_s": found["longest_outage_s"], "is_lasting": found["is_lasting"],
             "runs_down": found["runs_down"], "cause": found["cause"]}
            for cuts in report["capabilities"] for found in cuts["sets"]]
    return pd.DataFrame(rows, columns=["capability", "failures", "longest_outage_s", "is_lasting", "runs_down", "cause"])


def count(scenario, variant=None, **changes):
    """The fewest compromises that take the funds, one row per vault. The scenario is a name, a file, or its text.

    `compromises` is empty where no theft is known, and above `at_least` where an authority is unknown.
    """
    with tempfile.TemporaryDirectory() as folder:
        (report,) = json.loads(_call(["search", _as_file(scenario, folder), "--json", *_options(variant, changes)], _MET))
    rows = [{"vault": vault["vault"],
             "compromises": vault.get("theft", {}).get("at_most"), "at_least": vault.get("theft", {}).get("at_least"),
             "set": ", ".join(one["name"] for one in vault.get("theft", {}).get("failures", [])),
             "notice_s": vault["notice_s"], "losses_that_freeze": vault.get("freeze", {}).get("at_most")}
            for vault in report["vaults"]]
    return pd.DataFrame(rows, columns=["vault", "compromises", "at_least", "set", "notice_s", "losses_that_freeze"]).set_index("vault")


def import_system(*files, out):
    """Drafts a scenario from traces, manifests and metrics, and writes it to `out`."""
    print(_call(["import", *files, "--out", out], _MET))


def explain(path):
    """What the reference says about a field of scenarios, such as components.NAME.needs.NAME."""
    return _call(["explain", path], _MET)


def _as_file(scenario, folder):
    if "\n" not in str(scenario):
        return scenario
    path = pathlib.Path(folder) / "scenario.yaml"
    path.write_text(scenario, encoding="utf-8")
    return path


def _options(variant, changes):
    options = ["--variant", variant] if variant else []
    for path, value in changes.items():
        options += ["--set", f"{path}={value}"]
    return options


def _call(words, good):
    done = subprocess.run([program(), "--quiet", *map(str, words)], capture_output=True, text=True, check=False)
    if done.returncode not in good:
        raise ChokepointError(done.stderr.strip())
    return done.stdout


def _read(folder):
    record = json.loads((folder / "record.json").read_text(encoding="utf-8"))
    start = pd.Timestamp(record["start"]).tz_localize(None)

    def to_utc(seconds):
        return start + pd.to_timedelta(seconds, unit="s")

    series = pd.read_csv(folder / "series.csv")
    series["utc"] = to_utc(series["t_s"])
    intervals = pd.read_csv(folder / "intervals.csv", keep_default_na=False)
    intervals["from_utc"] = to_utc(intervals["from_s"])
    intervals["to_utc"] = to_utc(intervals["to_s"])
    lines = (folder / "events.jsonl").read_text(encoding="utf-8").splitlines()
    events = pd.DataFrame([json.loads(line) for line in lines],
                          columns=["at_s", "kind", "subject", "text", "cause"])
    events["utc"] = to_utc(events["at_s"])
    return Run(record, series, intervals, events, (folder / "timeline.svg").read_text(encoding="utf-8"))
