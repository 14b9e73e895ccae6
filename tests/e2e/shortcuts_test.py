"""--exact reaches each run of a verdict, and a number does not change the kind of a component."""

import json
import os
import unittest
from unittest import mock

from workspace import Workspace


class Shortcuts(Workspace):
    def record(self, *flags):
        return json.loads(self.chokepoint("run", "shop.yaml", "--json", *flags).stdout)

    def test_further_seeds_are_exact_too(self):
        # Chance decides about a restart loop. The visitors of `files` make the default run use packets.
        self.scenario(
            components={"app": {"replicas": 3, "takes": "100ms..300ms", "threads": 4, "backlog": 2048, "startup": "8500ms",
                                "health_check": {"every": "2s", "misses": 3, "timeout": "1s", "restarts": True}},
                        "files": {}},
            capabilities={"read": "app", "download": "files"}, horizon="110s",
            users={"clients": {"rate": "48/s", "uses": "read", "patience": "3s"},
                   "visitors": {"rate": "210/s", "uses": "download"}},
            faults={"surge": {"at": "20s", "for": "30s", "busy": "clients", "by": "2x"}})
        risk = self.record("--exact")["judgement"]["harm"]["risk"]
        counted = self.chokepoint("run", "shop.yaml", "--exact", "--seeds", str(risk["runs"])).stdout
        self.assertIn(f"collapses in {risk['bad_runs']} of {risk['runs']} runs", counted)

    def test_the_second_provider_of_a_cdn_without_hits_is_one_too(self):
        self.scenario(components={"web": {"type": "cdn", "hits": "0%", "needs": "api"}, "api": {"in": ["a", "b"]}}, faults={})
        self.chokepoint("search", "shop.yaml", "--max-failures", "1", "--fix", "safer")
        record = self.record("--variant", "safer", "--failure", "component:web")
        self.assertTrue(record["design"]["components"]["web-2"]["called"])
        self.assertLess(record["findings"]["longest_outage_s"], 600)

    def test_entries_without_a_life_hide_no_outage(self):
        for ttl in "0s", "1ms":
            self.scenario(components={"web": {"type": "cdn", "ttl": ttl, "needs": "db"}, "db": {"startup": "0s"}})
            self.assertGreater(self.record()["findings"]["longest_outage_s"], 280, ttl)

    def test_a_report_is_the_same_from_a_cache_and_from_a_damaged_one(self):
        self.scenario(incident=True)
        cache = self.folder / "cache"

        def page():
            self.assertEqual(self.chokepoint("report", "shop.yaml").returncode, 0)
            return (self.folder / "report.html").read_bytes()

        with mock.patch.dict(os.environ, CHOKEPOINT_CACHE=str(cache)):
            first = page()
            run = max(cache.iterdir(), key=lambda file: file.stat().st_size)
            os.link(run, self.folder / "kept")  # a new run would replace the file
            self.assertEqual((page(), run.stat().st_nlink), (first, 2))
            run.write_bytes(run.read_bytes()[:-9])
            self.assertEqual((page(), run.stat().st_nlink), (first, 1))


if __name__ == "__main__":
    unittest.main()
