"""Parts that a model easily takes for ideal: the queue of each replica, a frozen cache, and a database behind its callers."""
from redis import Redis

from ...figures import FAULT_END, FAULT_START, RUN_END
from ..environment import HOST, Lab
from ..faults import degrade, freeze
from ..load import Traffic
from ..proof import connections, logged
from ..proxies import nginx
from ..servers import exponential_worker, gunicorn, node_cache_reader
from ..stores import postgres, redis
from . import experiment

KEYS = 200


def eight_workers(lab: Lab, balance: str) -> Traffic:
    workers = [exponential_worker(lab, f"app{number}", 0.08) for number in range(8)]
    lab.prove("answers of one worker in the surge, of about 280", logged("app0", "answered"), at_least=200, at_most=380,
              since=FAULT_START, until=FAULT_END)
    return Traffic(nginx(lab, workers, balance=balance), {"read": 25}, patience=5, surge=3)


@experiment
def busy_round_robin(lab: Lab) -> Traffic:
    return eight_workers(lab, "")


@experiment
def busy_least_conn(lab: Lab) -> Traffic:
    return eight_workers(lab, "least_conn;")


def frozen_redis(lab: Lab) -> tuple[int, int]:
    """The ports of a full cache and of its origin."""
    cache = redis(lab)
    Redis(HOST, cache).mset({f"/read/{key}": 1 for key in range(KEYS)})
    freeze(lab, "redis")
    return cache, gunicorn(lab, "store", 0.1, threads=200)


@experiment
def frozen_redis_node(lab: Lab) -> Traffic:
    web = node_cache_reader(lab, "web", *frozen_redis(lab))
    lab.prove("reads that waited for the cache", logged("web", "waited over 1 s"), at_least=400, until=RUN_END)
    return Traffic(web, {"read": 20}, patience=3, keys=KEYS)


@experiment
def frozen_redis_timeout(lab: Lab) -> Traffic:
    cache, store = frozen_redis(lab)
    web = gunicorn(lab, "web", 0.02, threads=50, needs=[{"redis": cache, "timeout": 0.5, "origin": {"http": store}}])
    lab.prove("reads that gave up the cache", logged("web", "the cache timed out"), at_least=400)
    return Traffic(web, {"read": 20}, patience=3, keys=KEYS)


def retried_queries(lab: Lab, options: str) -> Traffic:
    need = {"locking_postgres": postgres(lab, options=options), "takes": 0.05, "timeout": 1, "retries": 2}
    degrade(lab, "db", times=3, until=30)
    lab.prove("queries that timed out", logged("web", "timed out"), at_least=20)
    return Traffic(gunicorn(lab, "web", 0.02, threads=200, needs=[need]), {"read": 12}, patience=5)


@experiment
def postgres_retry_storm(lab: Lab) -> Traffic:
    return retried_queries(lab, "")


@experiment
def postgres_refuses_storm(lab: Lab) -> Traffic:
    lab.prove("refused connections", logged("postgres", "too many clients already"), at_least=50)
    return retried_queries(lab, "-c max_connections=12")


@experiment
def slow_behind_two_tiers(lab: Lab) -> Traffic:
    accounts = gunicorn(lab, "accounts", 0.02, threads=200, needs=[{"postgres": [postgres(lab)], "takes": 0.05}])
    api = gunicorn(lab, "api", 0.05, workers=8, needs=[{"http": accounts, "timeout": 30, "only_for": "login"}])
    degrade(lab, "db", times=20)
    lab.prove("requests in the backlog of api", connections(api), at_least=100)
    lab.prove("connections of accounts, which only waits", connections(accounts), at_least=4, at_most=12)
    return Traffic(api, {"browse": 15, "login": 15}, patience=3)
