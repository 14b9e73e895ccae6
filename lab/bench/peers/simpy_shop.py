#!/usr/bin/python3
"""The shop of lab/bench/run.py with SimPy 3, as its users write it. Usage: simpy_shop.py [N], for 1/N of its size"""

import json
import random
import sys
import time

import simpy

MINUTE = 60
NOTICED = 5  # seconds until the health check has taken out the replicas that are gone
PATIENCE, RETRIES, BACKOFF = 10, 2, 2

size = 1 / int(sys.argv[1]) if len(sys.argv) > 1 else 1
draws = random.Random(1)
asked = failed = 0


class Service:
    def __init__(self, env, workers, service_time, limit=float("inf"), calls=None, timeout=None):
        self.env = env
        self.workers = simpy.PriorityResource(env, round(workers * size))
        self.service_time = service_time
        self.limit = limit * size
        self.calls, self.timeout = calls, timeout
        self.inside = 0
        self.is_noticed = True

    def serve(self):
        """One request; returns whether it succeeds."""
        if not self.is_noticed and draws.random() < 1 / 3:
            yield self.env.event()  # the replica is gone: nobody answers
        if self.inside >= self.limit:
            return False
        self.inside += 1
        with self.workers.request(priority=1) as worker:
            yield worker
            yield self.env.timeout(draws.expovariate(1 / self.service_time))
        is_ok = self.calls is None or (yield from ask(self.env, self.calls, self.timeout))
        self.inside -= 1
        return is_ok

    def lose_zone(self, begin, duration):
        """Takes a third of the workers for as long."""
        yield self.env.timeout(begin)
        self.is_noticed = False
        lost = [self.workers.request(priority=0) for _ in range(self.workers.capacity // 3)]
        yield self.env.timeout(NOTICED)
        self.is_noticed = True
        yield self.env.timeout(duration - NOTICED)
        for worker in lost:
            self.workers.release(worker)


def ask(env, service, timeout):
    """Calls a service and gives up after the timeout; the service finishes its work all the same."""
    answer = env.process(service.serve())
    yield answer | env.timeout(timeout)
    return answer.processed and answer.value


def shopper(env, balancer):
    global failed
    for attempt in range(1 + RETRIES):
        if attempt > 0:
            yield env.timeout(BACKOFF * 2 ** (attempt - 1))
        if (yield from ask(env, balancer, PATIENCE)):
            return
    failed += 1


def shoppers(env, balancer):
    global asked
    while True:
        yield env.timeout(draws.expovariate(3000 * size))
        asked += 1
        env.process(shopper(env, balancer))


begin = time.perf_counter()
env = simpy.Environment()
database = Service(env, 30, 0.005)
catalogue = Service(env, 90, 0.020, calls=database, timeout=2)
web = Service(env, 180, 0.050, limit=900, calls=catalogue, timeout=5)
balancer = Service(env, 30, 0.001, calls=web, timeout=30)
env.process(shoppers(env, balancer))
for service in (web, catalogue):
    env.process(service.lose_zone(2 * MINUTE, 10 * MINUTE))
env.run(until=20 * MINUTE)
took = time.perf_counter() - begin
print(json.dumps({"requests": asked, "failed": failed, "seconds": took}))
