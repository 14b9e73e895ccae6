"""Plays experiments on real servers, and prints predicted against measured figures."""
import argparse
import shutil
import signal
import subprocess
import sys

from . import chance, figures, measurement, report
from .case import Case, all_cases
from .prediction import predict


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./dev validate", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help="folders of lab/validation/cases (all)")
    parser.add_argument("--program", default="build/release/bin/chokepoint", help="the simulator (%(default)s)")
    parser.add_argument("--runs", type=int, default=1, help="real runs of each experiment (%(default)s)")
    parser.add_argument("--jobs", type=int, default=8, help="experiments at the same time (%(default)s)")
    parser.add_argument("--first-port", type=int, default=21000, help="lowest port of the servers (%(default)s)")
    parser.add_argument("--shaped", action="store_true", help="these new experiments shaped the simulator: no first prediction")
    output = parser.add_mutually_exclusive_group()
    output.add_argument("--table", action="store_true", help="print Markdown tables")
    output.add_argument("--csv", action="store_true",
                        help="print CSV, as in lab/validation/results.csv; totals go to standard error")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--recorded", action="store_true", help="start no servers: use the recorded measurements")
    mode.add_argument("--smoke", action="store_true", help="only check that the servers answer, without faults")
    mode.add_argument("--predict", action="store_true", help="save the first prediction of new experiments")
    mode.add_argument("--record", action="store_true", help="replace the recorded measurements")
    mode.add_argument("--add", action="store_true", help="add the runs to the recorded measurements")
    arguments = parser.parse_args()

    cases = all_cases()
    if unknown := [name for name in arguments.names if name not in cases]:
        parser.error(f"no experiment is named {unknown[0]}. Choose from: {', '.join(cases)}")
    if arguments.shaped and not (arguments.record and arguments.names):
        parser.error("--shaped needs --record and the names of the experiments")
    if min(arguments.runs, arguments.jobs) < 1:
        parser.error("--runs and --jobs must be at least 1")
    if not 1024 <= arguments.first_port <= 60000:
        parser.error("--first-port must be from 1024 to 60000")
    if not arguments.smoke and not shutil.which(arguments.program):
        parser.error(f"cannot run {arguments.program}. Build it, or name another with --program")
    arguments.cases = [case for name, case in cases.items() if name in (arguments.names or cases)]
    for case in arguments.cases:
        is_new = not case.measured() and not case.first_prediction()
        if arguments.predict and not is_new:
            parser.error(f"{case.name} was already predicted or measured. Name only new experiments")
        if is_new and not (arguments.predict or arguments.smoke or arguments.shaped):
            parser.error(f"{case.name} has no first prediction. Save it with --predict, and commit it")
    return arguments


def smoke_test(cases: list[Case], jobs: int, first_port: int) -> int:
    outputs = [output for start in range(0, len(cases), jobs)
               for output in measurement.play(cases[start:start + jobs], 1, first_port, smoke=True)]
    for case, output in zip(cases, outputs):
        print(f"{case.name}: {'answers' if output else 'FAILED'}")
    return 0 if all(outputs) else 1


def main() -> int:
    arguments = parse_arguments()
    cases: list[Case] = arguments.cases
    if arguments.smoke:
        return smoke_test(cases, arguments.jobs, arguments.first_port)
    predicted = {case: predict(arguments.program, case) for case in cases}
    if arguments.predict:
        for case in cases:
            case.save_first_prediction(predicted[case])
            verdict = f", {report.band_verdict(predicted[case])}" if figures.has_band(predicted[case]) else ""
            print(f"{case.name}: {report.summary(case, predicted[case])}{verdict}")
        return 0

    if arguments.recorded:
        results = {case: measurement.Result(case.measured(), case.proof()) for case in cases if case.measured()}
    else:
        results = measurement.measure(cases, arguments.runs, arguments.jobs, arguments.first_port)
    for case, result in results.items():
        if arguments.record or arguments.add:
            (case.add_measured if arguments.add else case.save_measured)(*result)
        if not (arguments.table or arguments.csv):
            print(report.details(case, predicted[case], *result))
    relapses = {case: chance.relapses(arguments.program, case, result.measured) for case, result in results.items()}
    if arguments.table:
        print(report.tables(predicted, results))
    if arguments.csv:
        print(report.csv_text(predicted, results, relapses), end="")
    totals = sys.stderr if arguments.csv else sys.stdout
    for case, odds in relapses.items():
        if odds:
            print(f"Chance decides `{case.name}`: {odds}.\n", file=totals)
    right = sum(not figures.misses(predicted[case], result.measured) for case, result in results.items())
    print(f"{right} of {len(results)} predictions are right.", file=totals)
    for name, predictions in ("First predictions", {case: case.first_prediction() for case in results}), ("Today", predicted):
        if bands := report.band_totals(predictions, results):
            print(f"{name} with ranges. {bands}", file=totals)
    if missing := [case.name for case in cases if case not in results]:
        print(f"Not measured: {', '.join(missing)}", file=totals)
    return 1 if missing else 0


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        sys.exit(main())
    except subprocess.CalledProcessError as error:
        sys.exit(f"validate: {' '.join(error.cmd)} failed:\n{error.stderr}")
    except KeyboardInterrupt:
        sys.exit(130)
