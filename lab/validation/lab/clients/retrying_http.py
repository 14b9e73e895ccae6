"""{"retrying_http": PORT, "retries": COUNT, "backoff": SECONDS}: a GET on a new connection, with urllib3's retries.

The first retry comes at once. The second waits twice the backoff, and each further one twice as long again.
"""
import urllib3

from ..environment import HOST
from . import Need
from .http import POOL


def call(need: Need, path: str) -> bool:
    return POOL.request("GET", f"http://{HOST}:{need['retrying_http']}{path}", headers={"Connection": "close"},
                        retries=urllib3.Retry(need["retries"], backoff_factor=need["backoff"])).status == 200
