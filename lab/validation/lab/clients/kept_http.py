"""{"kept_http": PORT, "timeout": SECONDS}: a GET without retries. Each thread keeps its connection."""
import urllib3

from ..environment import HOST
from . import Need, thread_connections


def call(need: Need, path: str) -> bool:
    port, kept = need["kept_http"], thread_connections()
    if port not in kept:
        kept[port] = urllib3.HTTPConnectionPool(HOST, port, timeout=need["timeout"], retries=False)
    return kept[port].request("GET", path).status == 200
