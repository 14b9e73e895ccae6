"""The clients with which the application calls what it needs, each through the usual library.

A need is a dictionary, such as {"http": 21000, "timeout": 1}. Its first key names a module of this package, whose function
`call(need, path)` returns whether the call succeeded. An exception counts as a failure.
Every need may also have "only_for" (a capability) and "optional".
"""
import importlib
import random
import threading
from collections.abc import Callable
from typing import Any

Need = dict[str, Any]
Client = Callable[[Need, str], bool]

THREAD = threading.local()


def client_of(need: Need) -> Client:
    return importlib.import_module(f"{__name__}.{next(iter(need))}").call


def thread_connections() -> dict[object, Any]:
    """The connections that the current thread keeps, by a key that the client chooses."""
    return vars(THREAD).setdefault("connections", {})


def draw_duration(mean: float) -> float:
    return mean * random.uniform(0.5, 1.5)
