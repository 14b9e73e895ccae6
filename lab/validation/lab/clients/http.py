"""{"http": PORT, "timeout": SECONDS}: a GET on a new connection, without retries. The timeout and a "host" are optional."""
import urllib3

from ..environment import HOST
from . import Need

POOL = urllib3.PoolManager(maxsize=1)


def call(need: Need, path: str) -> bool:
    url = f"http://{need.get('host', HOST)}:{need['http']}{path}"
    return POOL.request("GET", url, timeout=need.get("timeout"), retries=False, headers={"Connection": "close"}).status == 200
