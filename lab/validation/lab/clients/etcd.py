"""{"etcd": PORT, "timeout": SECONDS}: writes a key through etcd's HTTP gateway. Each thread keeps its connection."""
import urllib3

from ..environment import HOST
from . import Need, thread_connections


def call(need: Need, path: str) -> bool:
    port, kept = need["etcd"], thread_connections()
    if port not in kept:
        kept[port] = urllib3.HTTPConnectionPool(HOST, port, timeout=need["timeout"], retries=False)
    return kept[port].request("POST", "/v3/kv/put", body='{"key":"YQ==","value":"Yg=="}').status == 200
