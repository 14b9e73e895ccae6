"""{"breaker": NEED, "failures": COUNT, "recovery": SECONDS}: calls the need through one circuit breaker for all threads.

It opens after that many exceptions in a row. After the recovery time it lets all calls through, until the next one ends.
"""
from circuitbreaker import CircuitBreaker

from . import Client, Need, client_of

GUARDED: dict[str, Client] = {}


def call(need: Need, path: str) -> bool:
    inner = need["breaker"]
    if str(inner) not in GUARDED:
        GUARDED.setdefault(str(inner), CircuitBreaker(need["failures"], need["recovery"])(client_of(inner)))
    return GUARDED[str(inner)](inner, path)
