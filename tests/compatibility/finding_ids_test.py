"""Findings keep the ids and the SARIF fingerprints of version 0.4."""

import json
import re
import unittest
from pathlib import Path

import yaml
from fixture import HERE, ReleasedFiles, finding_ids, fingerprints, read_json
from further import usual_or_further

FROZEN = yaml.safe_load((HERE / "released/ids-0.4.yaml").read_text())
# Each form of id that version 0.4 writes. NAME has no colon.
KINDS = """backup:NAME cascade:NAME component:NAME data data/NAME data:NAME drain:NAME endless-waits exploit:NAME fault:NAME
gray gray:NAME gray:zones inherent:NAME node:NAME nothing place:NAME release:NAME service:NAME shared-node:NAME shared:NAME
software:NAME start:NAME stopped:NAME surge surge:NAME targets:NAME theft:NAME theft:NAME:2 timeouts update:NAME""".split()


def write_input(case, role):
    """Returns the name of the file. A text is Terraform source or a manifest, as the case's `file` says."""
    content = case[role]
    path = Path(role, case.get("file", "shop.yaml"))
    path.parent.mkdir(exist_ok=True)
    path.write_text(content if isinstance(content, str) else json.dumps(FROZEN["common"] | content))
    return path


class FindingIds(ReleasedFiles):
    releases = []

    def test_each_kind_of_id_has_a_case(self):
        ids = [one for case in FROZEN["cases"].values() for one in case["ids"]]
        for kind in KINDS:
            self.assertTrue(any(re.fullmatch(kind.replace("NAME", "[^:]+"), one) for one in ids), kind)

    def test_ids_and_fingerprints_remain(self):
        for name, case in list(FROZEN["cases"].items())[::usual_or_further(3, 1)]:
            with self.subTest(name):
                line = f"search {write_input(case, 'design')} --sarif out.sarif"
                if "baseline" in case:
                    line += f" --baseline {write_input(case, 'baseline')}"
                self.assertEqual(set(case["ids"]) - finding_ids(self.result(line)), set())
                self.assertEqual(set(case["fingerprints"]) - fingerprints(read_json("out.sarif")), set())


if __name__ == "__main__":
    unittest.main()
