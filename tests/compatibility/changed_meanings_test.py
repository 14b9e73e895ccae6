"""A file that an earlier release read differently gets a warning, until it states what it means."""

import json
import re
import unittest
from pathlib import Path

from fixture import ReleasedFiles

WARNING = "since version 0.8, a need with 'within' also sends messages"
WITHIN = {"labels": {"within": "10min"}}


def design(components=None, capabilities=None, **more):
    """In version 0.7, only the counter's 10 messages a second met the printer's capacity of 20."""
    Path("design.yaml").write_text(json.dumps({
        "scenario": "parcels",
        "components": {"counter": {"needs": "labels"}, "tracker": {"needs": WITHIN},
                       "labels": {"type": "queue", "needs": "printer"},
                       "printer": {"replicas": 2, "capacity": "10/s"}} | (components or {}),
        "capabilities": {"send": "counter", "track": "tracker"} | (capabilities or {}),
        "users": {"people": {"rate": "40/s", "uses": {"send": "25%", "track": "75%"}}}, "horizon": "5min"} | more, indent=1))


class Within(ReleasedFiles):
    releases = []

    def warned(self, run="run design.yaml"):
        """Whether the three commands warn. They must agree."""
        Path("copy.yaml").unlink(missing_ok=True)
        said = [self.call(line, (0, 1)).stderr for line in ("check design.yaml", run, "upgrade design.yaml --out copy.yaml")]
        self.assertEqual(Path("copy.yaml").read_text(), Path("design.yaml").read_text())
        self.assertNotIn("does not apply", "".join(said))
        (count,) = {one.count(WARNING) for one in said}
        for one in said if count else ():
            self.assertRegex(one, r"(?s)design.yaml:\d+.*calls: 0%")
        return count == 1

    def test_a_possible_reader_beside_another_source_gets_a_warning(self):
        fed = {"type": "queue", "needs": "printer", "queue": {"inflow": {"points": [{"at": "0s", "level": "100%"}]}}}
        for name, parts in {
            "a component": {},
            "a capability": {"components": {"tracker": {}}, "capabilities": {"track": {"needs": WITHIN}}},
            "a type": {"components": {"tracker": {"type": "reader"}}, "types": {"reader": {"needs": WITHIN}}},
            "beside a capability": {"components": {"counter": {}}, "capabilities": {"send": "labels"}},
            "beside an inflow": {"components": {"counter": {}, "labels": fed}},
            "beside another reader": {"components": {"counter": {"needs": WITHIN}}},
            "without requests": {"components": {"counter": {}, "tracker": {"called": False, "needs": WITHIN}}},
        }.items():
            with self.subTest(name):
                design(**parts)
                self.assertTrue(self.warned())

    def test_a_variant_gets_it_too(self):
        design({"tracker": {}}, variants={"late": {"components": {"tracker": {"needs": WITHIN}}}})
        self.assertTrue(self.warned("run design.yaml --variant late"))

    def test_either_advice_ends_the_warning(self):
        for calls in "0%", "1x":
            stated = {"needs": {"labels": {"within": "10min", "calls": calls}}}
            for parts in ({"tracker": stated}, {}), ({"tracker": {}}, {"track": stated}):
                design(*parts)
                self.assertFalse(self.warned(), parts)

    def test_the_only_source_of_a_queue_gets_none(self):
        design({"counter": {}})
        self.assertFalse(self.warned())

    def test_a_capability_without_users_sends_nothing(self):
        design({"counter": {}}, {"delivered": {"needs": WITHIN}})  # as in an imported draft
        self.assertFalse(self.warned())

    def test_a_condition_of_version_0_1_only_watches_its_queue(self):
        self.call("upgrade every-kind.yaml --out new.yaml")
        components = self.result("run new.yaml --variant stall")["design"]["components"].values()
        calls = [need["calls"] for one in components for need in one["needs"] if "within" in need]
        self.assertEqual(set(calls), {0})


class FailingAndSlow(ReleasedFiles):
    releases = []

    def warnings(self, **more):
        Path("design.yaml").write_text(json.dumps({
            "scenario": "shop", "components": {"web": {"replicas": 4, "needs": "db"}, "db": {}}, "capabilities": {"buy": "web"},
            "users": {"people": {"rate": "10/s", "uses": "buy"}}, "horizon": "5min"} | more, indent=1))
        said = [self.call(f"{command} design.yaml", (0, 1)).stderr for command in ("check", "run")]
        return [len(re.findall(r"(?s)design.yaml:\d+[^\n]*since version 0.9.*?degraded: web", one)) for one in said]

    def team(self, condition):
        return {"ops": {"watches": condition, "runbook": {"more": {"scale": "web", "by": 2}}}}

    def test_a_condition_on_several_replicas_gets_one_warning(self):
        self.assertEqual(self.warnings(teams=self.team({"failing": "web"})), [1, 1])
        when = {"any": [{"slow": "web"}, {"failing": "web"}]}
        self.assertEqual(self.warnings(faults={"next": {"when": when, "down": "db"}}), [1, 1])

    def test_a_threshold_or_another_subject_gets_none(self):
        for condition in ({"failing": "web", "share": "1%"}, {"slow": "web", "by": "1s"}, {"degraded": "web"},
                          {"failing": "buy"}, {"failing": "db"}):
            self.assertEqual(self.warnings(teams=self.team(condition)), [0, 0], condition)


if __name__ == "__main__":
    unittest.main()
