"""Where chance decides between recovery and collapse, every command says how often."""

import json
import re
import unittest

from workspace import Workspace


class RestartLoop(Workspace):
    """On real servers, this design relapsed in three of six runs."""

    def design(self, rate="48/s", **sections):
        self.write("shop.yaml", {
            "scenario": "shop",
            "components": {
                "proxy": {"replicas": 1, "takes": "1ms", "capacity": "1000000/s", "timeout": "50s", "needs": "app"},
                "app": {"replicas": 3, "takes": "100ms..300ms", "threads": 4, "backlog": 2048, "startup": "8500ms",
                        "health_check": {"every": "2s", "misses": 3, "timeout": "1s", "restarts": True}}},
            "capabilities": {"read": "proxy"},
            "users": {"clients": {"rate": rate, "uses": "read", "patience": "3s"}},
            "faults": {"surge": {"at": "20s", "for": "30s", "busy": "clients", "by": "2x"}}} | sections)

    def data(self, *words):
        return json.loads(self.chokepoint(*words, "shop.yaml", "--json").stdout)

    def test_no_seed_holds_and_the_count_is_that_of_single_runs(self):
        self.design(horizon="110s")
        alone = [record["judgement"]["answer"] for record in self.data("run", "--seeds", "6")]
        self.assertIn("ANSWER_HOLDS", alone)
        for seed in (1, 6):
            judgement = self.data("run", "--seed", str(seed))["judgement"]
            self.assertNotEqual(judgement["answer"], "ANSWER_HOLDS")
            risk = judgement["harm"]["risk"]
            self.assertTrue(risk["is_collapse"])
            self.assertIn(f"collapses in {risk['bad_runs']} of {risk['runs']} runs", judgement["reason"])
        counted = self.chokepoint("run", "shop.yaml", "--seed", "6", "--seeds", str(risk["runs"])).stdout
        self.assertIn(f"collapses in {risk['bad_runs']} of {risk['runs']} runs", counted)

    def test_one_seed_is_judged_as_one_of_several(self):
        self.design(horizon="110s")
        for record in self.data("run", "--seeds", "3"):
            self.assertEqual(self.data("run", "--seed", str(record["seed"]), "--seeds", "1")["judgement"], record["judgement"])

    def test_the_named_seed_shows_the_collapse(self):
        self.design(horizon="110s")
        records = self.data("run", "--seeds", "6")
        lucky = next(record["seed"] for record in records if record["judgement"]["answer"] == "ANSWER_HOLDS")
        seed = re.search(r"see --seed (\d+)", self.data("run", "--seed", str(lucky))["judgement"]["reason"])[1]
        self.assertGreater(self.data("run", "--seed", seed)["outages"][-1]["to_s"], 80)

    def test_search_says_how_often(self):
        self.design()
        report = self.data("search", "--max-failures", "1", "--without", "app", "--without", "proxy")[0]
        row = next(row for row in report["events"] if row["event"] == "fault")
        self.assertNotEqual(row["answer"], "ANSWER_HOLDS")
        self.assertRegex(row["outcome"] + row["reason"], r"collapses in \d+ of \d+ runs")

    def test_with_headroom_it_holds(self):
        self.design(rate="20/s", horizon="110s")
        judgement = self.data("run")["judgement"]
        self.assertEqual(judgement["answer"], "ANSWER_HOLDS")
        self.assertNotIn("risk", judgement["harm"])


class ColdCache(Workspace):
    def test_a_collapse_with_every_seed_is_no_matter_of_chance(self):
        """The first run lasts a day, and the further ones are cut off sooner."""
        self.scenario(components={"api": {"replicas": 2, "capacity": "30/s", "timeout": "2s", "needs": "cache"},
                                  "cache": {"type": "cache", "hits": "90%", "needs": "db"},
                                  "db": {"type": "database", "capacity": "10/s"}},
                      capabilities={"search": "api"}, users={"guests": {"rate": "20/s", "uses": "search"}},
                      faults={"crash": {"at": "10min", "for": "20min", "down": "cache"}})
        records = json.loads(self.chokepoint("run", "shop.yaml", "--seeds", "3", "--json").stdout)
        self.assertEqual([record["outages"][-1]["is_lasting"] for record in records], [True] * 3)
        judgement = json.loads(self.chokepoint("run", "shop.yaml", "--json").stdout)["judgement"]
        self.assertEqual(judgement["answer"], "ANSWER_FAILS")
        self.assertNotIn("risk", judgement["harm"])


class BriefSlowdown(Workspace):
    def test_it_must_keep_a_stated_rto(self):
        for rto, answer in (("10s", "ANSWER_FAILS"), ("5min", "ANSWER_HOLDS")):
            self.write("shop.yaml", {
                "scenario": "shop",
                "components": {"web": {"needs": {"api": {"timeout": "1s", "retries": 5}}},
                               "api": {"replicas": 6, "capacity": "10/s", "queue_limit": 2}},
                "capabilities": {"buy": {"needs": "web", "slo": {"target": "99%", "rto": rto}}},
                "users": {"people": {"rate": "20/s", "uses": "buy"}}})
            record = json.loads(self.chokepoint("run", "shop.yaml", "--fault", "brief slowdown:api", "--json").stdout)
            self.assertEqual(record["judgement"]["answer"], answer)

    def test_its_errors_count_against_the_rto(self):
        self.write("shop.yaml", {
            "scenario": "shop",
            "components": {"web": {"replicas": 3, "needs": {"api": {"calls": "40%", "timeout": "1s", "retries": 9}}},
                           "api": {"replicas": 2, "capacity": "30/s", "queue_limit": 2}},
            "capabilities": {"buy": {"needs": "web", "slo": {"target": "99%", "rto": "5s"}}},
            "users": {"people": {"rate": "50/s", "uses": "buy"}}})
        record = json.loads(self.chokepoint("run", "shop.yaml", "--fault", "brief slowdown:api", "--json").stdout)
        self.assertEqual(record["judgement"]["answer"], "ANSWER_FAILS")


class Standby(Workspace):
    def test_a_standby_that_would_run_out_of_memory_too_does_not_hold(self):
        db = {"type": "database", "in": "a", "standby": {"in": "b"}, "crashes_above": 20, "startup": "5min",
              "needs": {"disk": {"timeout": "10s"}}}
        self.scenario(components={"web": {"needs": "db", "timeout": "10s"}, "db": db, "disk": {"replicas": 1}},
                      capabilities={"buy": {"needs": "web", "slo": {"target": "99%", "rto": "5min"}}},
                      users={"people": {"rate": "30/s", "uses": "buy"}},
                      faults={"late": {"at": "5min", "for": "15min", "slow": "disk", "by": "2s"}})
        judgement = json.loads(self.chokepoint("run", "shop.yaml", "--json").stdout)["judgement"]
        self.assertEqual(judgement["answer"], "ANSWER_UNKNOWN")
        self.assertIn("standby of db run out of memory", judgement["reason"])


if __name__ == "__main__":
    unittest.main()
