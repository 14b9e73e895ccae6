"""Products of allowed values are refused with place, cause and next step; large real systems are not."""

import re
import unittest

from workspace import Workspace


def chain(length, need=None, **fields):
    names = ["web", *(f"c{i}" for i in range(length - 1)), "db"]
    components = {a: {"needs": {b: need or {}}, **fields} for a, b in zip(names, names[1:], strict=False)}
    return components | {"db": fields}


def fault(**fields):
    return {"lost": {"down": "db", "for": "500us", **fields}}


def with_db(**fields):
    return {"web": {"needs": "db"}, "db": fields}


def many(count, value):
    return {f"n{i}": value for i in range(count)}


def team(**step):
    return {"ops": {"watches": {"down": "db"}, "runbook": {"act": step}}}


class Limits(Workspace):
    def assert_refused(self, field, cause, **sections):
        self.scenario(**sections)
        done = self.chokepoint("check", "shop.yaml")
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertIn(f"{cause}; the limit is ", done.stderr)
        line = int(re.match(r"shop.yaml:(\d+):", done.stderr)[1])
        self.assertIn(f'"{field}"', (self.folder / "shop.yaml").read_text().splitlines()[line - 1])

    def assert_passes(self, command, **sections):
        self.scenario(**sections)
        done = self.chokepoint(command, "shop.yaml")
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_nested_calls(self):
        for need in [{"calls": "1000x"}, {"only_for": {"buy": "1000x"}}]:
            self.assert_refused("needs", "1,001,000 calls", components=chain(3, need | {"parallel": True}))
        self.assert_refused("needs", "9,030,000 calls", components=chain(2, {"calls": "300x", "parallel": True}),
                            users={"people": {"rate": "100/s", "uses": "buy"}})

    def test_calls_that_a_timeout_prevents_do_not_count(self):
        self.assert_passes("run", components=chain(3, {"calls": "1000x"}))

    def test_paths_that_double_in_each_layer(self):
        layers = {f"{side}{i}": {"needs": [f"l{i + 1}", f"r{i + 1}"]} for i in range(40) for side in "lr"}
        self.assert_refused("needs", " calls", components=with_db(needs="l0") | layers | {"l40": {}, "r40": {}})

    def test_instant_calls(self):
        self.assert_refused("needs", "90,300 calls in a row that take no time",
                            components=chain(2, {"calls": "300x"}, takes="0s"))
        self.assert_passes("run", components=chain(2, {"calls": "223x"}, takes="0s"), horizon="5s", faults={})

    def test_retries_count_only_when_they_can_multiply(self):
        self.assert_refused("needs", "1,000,000 calls by retries during a fault", components=chain(3, retries=99))
        self.assert_passes("check", components=chain(4, retries={"attempts": 99, "budget": "20%"}))
        self.assert_passes("check", components=chain(3, retries=99), faults=fault(every="1y"))
        self.assertIn("is too large: components.web.needs", self.chokepoint("year", "shop.yaml").stderr)

    def test_repeats(self):
        self.assert_refused("every", "3,600,000 repeats of faults", horizon="1h", faults=fault(at="0s", every="1ms"))
        self.assert_refused("every", "repeats of faults", faults=fault(at="1s", every="1ms"))
        self.assert_passes("run", horizon="1h", faults=fault(every="1ms"))
        done = self.chokepoint("run", "shop.yaml", "--at-random", "--out", "run")
        self.assertEqual(done.returncode, 3)
        self.assertIn("faults.lost.every", done.stderr)
        self.assertFalse((self.folder / "run").exists())

    def test_repeats_times_racks_or_fading_steps(self):
        self.assert_refused("every", "fading steps)", faults=fault(at="1s", every="10s", down="a"),
                            places={"a": {"racks": 10000}})
        self.assert_refused("every", "fading steps)", faults={
            "lost": {"at": "1s", "every": "100ms", "for": "40ms", "fades_over": "50ms", "failing": "db"}})

    def test_retries_of_users_multiply_too(self):
        self.assert_refused("needs", "1,000,000 calls by retries during a fault", components=chain(2, retries=99),
                            users={"people": {"rate": "1/s", "uses": "buy", "retries": 99}})

    def test_delays_and_surges_change_replicas_too(self):
        self.assert_refused("replicas", "2,500,000,000 updates", components=with_db(replicas=50000),
                            faults={"late": {"at": "1s", "slow": "db", "by": "5s"}})
        self.assert_refused("replicas", " updates", components=with_db(replicas="2..100000", capacity="1/s"),
                            faults={"sale": {"at": "1s", "busy": "people", "by": "50000x"}})

    def test_the_largest_place(self):
        hall = {"a": {"racks": 100000, "cooling": {"heating": "1degC/min", "trip": "30degC..40degC"}}}
        self.assert_refused("hot", "100,000 racks", places=hall, faults={"heat": {"at": "1s", "hot": "a"}})
        self.assert_passes("run", places={"a": {"racks": 100000}})

    def test_length(self):
        self.assert_refused("at", "1,000 years", faults=fault(at="1000y"))
        self.assert_refused("takes", "1,000 years", teams=team(takes="1000y"))
        self.assert_refused("at", " samples", faults=fault(at="100y"), components=chain(200))

    def test_timers(self):
        demand = {"period": "2us", "points": [{"at": "0s", "level": "10%"}, {"at": "1us", "level": "90%"}]}
        self.assert_refused("period", "periodic events",
                            users={"people": {"rate": "1/s", "uses": "buy", "demand": demand}})
        self.assert_refused("health_check", "periodic events",
                            components={"web": {"one_of": ["db", "spare"], "health_check": "1us"},
                                        "db": {}, "spare": {}})

    def test_replicas(self):
        fleet = with_db(replicas=20000, **{"in": ["a", "b"]})
        self.assert_refused("replicas", "200,000,000 updates", components=fleet, faults=fault(at="1s", down="a"))
        self.assert_passes("check", components=fleet, faults=fault(at="1s", down="web"))
        self.assert_passes("check", components=with_db(replicas="2..100000", capacity="100/s"))
        self.assert_refused("replicas", " updates", components=with_db(replicas="2..100000", capacity="1/d"))
        self.assert_refused("replicas", "20,001 replicas", components=with_db(replicas=20001, quorum={}))
        self.assert_refused("replicas", "3,100,000 replicas", components=chain(30, replicas=100000))
        self.assert_refused("by", " replicas", teams=team(scale="web", by=10**9))

    def test_size(self):
        self.assert_refused("racks", "1,100,000 racks", places=many(11, {"racks": 100000}))
        self.assert_refused("needs", "20,001 components", components=chain(20000))
        self.assert_refused("variants", "3,000,000 components", components=chain(999), variants=many(3000, {}))
        self.assert_refused("faults", "25,001 faults, teams and steps", faults=many(25001, fault(at="1s")["lost"]))

    def test_analyses(self):
        self.scenario(faults=many(15001, fault(every="1y")["lost"]))
        self.assertIn("15,001 faults with 'every'", self.chokepoint("year", "shop.yaml").stderr)
        self.scenario(components=chain(15001))
        self.assertIn("use --max-failures 1", self.chokepoint("search", "shop.yaml").stderr)
        self.scenario(components=chain(50), horizon="20min")
        self.assertIn("the results of 100000 runs", self.chokepoint("run", "shop.yaml", "--seeds", "100000").stderr)

    def test_a_large_company_passes(self):
        service = {"in": ["a", "b"], "replicas": 100, "retries": 3}
        layers = {f"s{i}": service | {"needs": [f"s{j}" for j in range(4 * i + 1, min(4 * i + 5, 5000))]}
                  for i in range(5000)}
        self.assert_passes("check", components=with_db(needs="s0") | layers, horizon="1y",
                           faults=fault(at="1h", down=["a", "b"]))

    def test_explain_names_the_limits_of_fields(self):
        for field, limit in [("horizon", "732d"), ("replicas", "100000"), ("racks", "100000")]:
            self.assertIn(limit, self.chokepoint("explain", field).stdout)


if __name__ == "__main__":
    unittest.main()
