"""{"redis_cluster": [PORT, ...], "timeout": SECONDS}: writes to a Redis Cluster, with the default retries of the library."""
import functools
from typing import Any

from redis.cluster import ClusterNode, RedisCluster

from ..environment import HOST
from . import Need


@functools.cache
def cluster_at(ports: tuple[int, ...], timeout: float) -> Any:
    return RedisCluster(startup_nodes=[ClusterNode(HOST, port) for port in ports], socket_timeout=timeout)


def call(need: Need, path: str) -> bool:
    return cluster_at(tuple(need["redis_cluster"]), need["timeout"]).set(path, 1)
