"""The real side of each case. Every module of this package is loaded.

An experiment starts the servers, schedules the fault, states its proof, and returns the traffic.
The `about` of the scenario with the same name describes it. A run lasts 110 s, and the fault usually lasts from second 20 to 50.

    @experiment
    def frozen_nginx(lab: Lab) -> Traffic:
        proxy = nginx(lab, three_replicas(lab), server="proxy_read_timeout 1s;")
        freeze(lab, "app0")
        lab.prove("ejections", logged("nginx", "upstream server temporarily disabled"))
        return Traffic(proxy, {"read": 45}, patience=3)

Prove the mechanism, never the success rate that you expect. The scenario's capabilities must have the names of the traffic.
servers.py, proxies.py and stores.py start servers, faults.py has the faults, and proof.py the readings.

To start another server, take a port from `lab.free_port()`, `write` its configuration, and call `lab.start`. It must stay in
the foreground. Add its package to packages/apt/validate.txt or, if Debian lacks it, to lab/validation/conda-forge.txt.
"""
import importlib
import pkgutil
from collections.abc import Callable

from ..environment import Lab
from ..load import Traffic

Experiment = Callable[[Lab], Traffic]
_EXPERIMENTS: dict[str, Experiment] = {}


def experiment(function: Experiment) -> Experiment:
    name = function.__name__.replace("_", "-")
    if name in _EXPERIMENTS:
        raise ValueError(f"{_EXPERIMENTS[name].__module__} already has an experiment named {name}")
    _EXPERIMENTS[name] = function
    return function


def all_experiments() -> dict[str, Experiment]:
    for module in pkgutil.iter_modules(__path__):
        importlib.import_module(f"{__name__}.{module.name}")
    return _EXPERIMENTS
