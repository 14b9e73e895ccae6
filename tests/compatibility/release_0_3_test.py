"""What 0.3.0 stored opens."""

import re
import unittest
from pathlib import Path

import stored_release


class Release03(stored_release.StoredRelease):
    releases = ["0.3"]

    def test_drafts_keep_their_edits_and_take_the_news(self):
        for source, news in {"compose": "replicas: 5", "kubernetes": "replicas: 5", "state.json": "2..9",
                             "template.yaml": "2..9", "traces.jsonl": "mailer", "calls.txt": "mailer"}.items():
            draft = Path(f"drafts/{Path(source).stem}.yaml")
            entries = re.findall(r"^  [\w-]+:$", draft.read_text(), re.M)
            self.call(f"import import/{source} --out {draft}")
            for kept in ["35/s", "counted in March", "Two teams share this system", "drill:", news, *entries]:
                self.assertIn(kept, draft.read_text(), source)
        for name, removed in {"calls": "cart-down", "compose": "orders-down", "state": "web-down"}.items():
            self.assertNotIn(removed, Path(f"drafts/{name}.yaml").read_text())


if __name__ == "__main__":
    unittest.main()
