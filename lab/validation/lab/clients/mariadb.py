"""{"mariadb": PORT, "query": SQL}: a query without a timeout. Each thread keeps its connection."""
import pymysql

from ..environment import HOST
from . import Need, thread_connections


def call(need: Need, path: str) -> bool:
    port, kept = need["mariadb"], thread_connections()
    if port not in kept or not kept[port].open:
        kept[port] = pymysql.connect(host=HOST, port=port, autocommit=True)
    kept[port].cursor().execute(need["query"])
    return True
