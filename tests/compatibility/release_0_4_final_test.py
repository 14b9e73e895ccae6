"""What the released build of 0.4.0 stored opens. It has more kinds of imports than the archive of release_0_4_test.py."""

import json
import re
import shutil
import unittest
from pathlib import Path

import stored_release
from fixture import read_json


class Release04Final(stored_release.StoredRelease):
    releases = ["0.4-final"]

    def assert_next_import(self, source, news):
        draft = Path(f"drafts/{source}.yaml")
        old = draft.read_text()
        edits = [line for line in old.splitlines()
                 if re.search("counted in March|Two teams|drill:|alice|ann, bob", line) and "text:" not in line]
        self.call(f"import import/{source} --out {draft}")
        for kept in [*edits, news, *re.findall(r"^  [\w-]+:$", old, re.M)]:
            self.assertIn(kept, draft.read_text(), source)
        for removed in ["-down:", "web-6dc4", "web-91b4", "owner-0xd1d1d1d1-2ebc"]:  # a fault, and answered assumptions
            self.assertEqual(removed in draft.read_text(), removed in old, f"{removed} in {source}")
        self.call(f"check {draft}")

    def test_drafts_keep_their_edits_and_take_the_news(self):
        for source, news in {"compose": "replicas: 5", "terraform": "2..9",
                             "l2beat": "quorum: 4", "hyperlane": "quorum: 4"}.items():
            self.assert_next_import(source, news)

    @unittest.skipUnless(shutil.which("helm") and shutil.which("kustomize"), "needs helm and kustomize")
    def test_so_do_rendered_drafts(self):
        for source in ["helm", "kustomize"]:
            self.assert_next_import(source, "replicas: 5")

    def test_counts_of_compromises_stay(self):
        for design, stored in {"scenarios/treasury.yaml": "theft", "import/l2beat/discovered.json": "l2beat"}.items():
            reports = read_json(f"results/search-{stored}.json"), json.loads(self.call(f"search {design} --json").stdout)
            self.assertEqual(*([(one["vault"], one["theft"]["at_least"]) for one in report[0]["vaults"]] for report in reports))

    def test_further_results_open(self):
        for name in ["run-new-fields", "search-new-fields", "search-theft", "search-l2beat", "gate-terraform"]:
            self.call(f"report results/{name}.json --out page.html")
            self.assertRegex(Path("page.html").read_text(),
                             "<title>[^<]*(new-fields|treasury|discovered|l2beat|harbour|terraform)")
        self.call("check game-day/writes-probe.yaml")


if __name__ == "__main__":
    unittest.main()
