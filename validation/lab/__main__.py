"""Plays one experiment: starts its servers, prints "ready", waits for a line of input, and prints the run as JSON."""
import argparse
import asyncio
import contextlib
import json
import os
import random
import signal
import sys
import tempfile

from . import load
from .environment import Lab, LabError
from .experiments import EXPERIMENTS


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("name", choices=EXPERIMENTS)
    parser.add_argument("seed")
    parser.add_argument("first_port", type=int)
    parser.add_argument("--smoke", action="store_true")
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    with contextlib.suppress(PermissionError):  # as `chrt -r 1`: other work on the machine must not delay the servers
        os.sched_setscheduler(0, os.SCHED_RR, os.sched_param(1))

    with tempfile.TemporaryDirectory(prefix="chokepoint-lab-") as folder, contextlib.chdir(folder), \
            contextlib.closing(Lab(arguments.first_port)) as lab:
        os.chmod(folder, 0o755)  # some servers drop root
        try:
            traffic = EXPERIMENTS[arguments.name](lab)
            asyncio.run(load.warm_up(traffic))
            print("ready", flush=True)
            if not sys.stdin.readline():
                return
            generator = random.Random(f"{arguments.name} {arguments.seed}")
            run = load.Run([], 0) if arguments.smoke else asyncio.run(load.generate(traffic, lab.schedule, generator))
        except (LabError, OSError) as error:
            sys.exit(f"{arguments.name}: {error}\n{lab.logs()}")
    print(json.dumps(run._asdict()))


if __name__ == "__main__":
    main()
