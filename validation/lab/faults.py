"""Schedules faults of servers."""
import json
import os
import signal

from ..figures import FAULT_END, FAULT_START
from .environment import Lab, write


def degrade(lab: Lab, name: str, times: float = 1, plus: float = 0, errors: float = 0, until: int = FAULT_END) -> None:
    """The work of an application, or of "db", takes `times` as long `plus` seconds, or a share of it fails."""
    lab.at(FAULT_START, lambda: write(f"{name}.fault", json.dumps({"times": times, "plus": plus, "errors": errors})))
    lab.at(until, lambda: os.remove(f"{name}.fault"))


def freeze(lab: Lab, name: str) -> None:
    lab.at(FAULT_START, lambda: lab.send_signal(name, signal.SIGSTOP))
    lab.at(FAULT_END, lambda: lab.send_signal(name, signal.SIGCONT))


def kill(lab: Lab, name: str) -> None:
    lab.at(FAULT_START, lambda: lab.send_signal(name, signal.SIGKILL))
    lab.at(FAULT_END, lambda: lab.respawn(name))
