"""The gate on files: entries and patches, lost stores, and what the import cannot read."""

import pathlib
import shutil
import unittest

from search_changes_test import CLOUD, CLUSTER, SECRET, SINGLE, FileGate


class Patches(FileGate):
    def screen(self):
        return self.chokepoint("search", "new", "--baseline", "old", "--max-failures", "1").stdout

    def test_a_worse_change_has_its_failure_and_the_old_value(self):
        new = SINGLE.replace("= false", "= false # ferret").replace("protection = true", "protection = false")
        self.gate(CLOUD, new, 1)
        self.assertIn("- **Worse** `new/main.tf:19`: db: standby in another zone → none; deletion protection yes → no "
                      "(new/main.tf:20)\n  - The loss of its machine or its zone stops it.\n", self.comment)
        self.assertIn("  - Patch: Restore the line of old at new/main.tf:19.\n"
                      "    ```diff\n    - multi_az = false\n    + multi_az = true\n    ```\n", self.comment)
        self.assertRegex(self.screen(), r"\n  The loss of its machine(?s:.*)\n  patch  Restore .*\n +- multi_az = false\n")
        self.assertNotIn("ferret", self.comment)

    def test_the_manual_quotes_a_whole_comment(self):
        root = pathlib.Path(__file__).resolve().parents[2]
        for name, gateways in (("main", 3), ("checkout", 1)):
            for file in (root / "scenarios/cloud/checkout").iterdir():
                self.save(f"{name}/{file.name}", file.read_text().replace("default     = 1", f"default     = {gateways}"))
        done = self.chokepoint("search", "checkout", "--baseline", "main", "--markdown", "-")
        self.assertEqual(done.returncode, 1, done.stderr)
        page = (root / "docs/reference/gate.md").read_text()
        quoted = [line[2:] for line in page.splitlines() if line.startswith(">")]
        self.assertEqual(quoted, done.stdout.replace("checkout/", "").splitlines())

    def test_so_has_a_protection_that_is_removed(self):
        self.gate(CLOUD, CLOUD.replace("  point_in_time_recovery {\n    enabled = true\n  }\n", ""), 1)
        self.assertIn("carts-table: point-in-time recovery yes → no", self.comment)
        self.assertIn("    + point_in_time_recovery {\n    + enabled = true\n    + }\n", self.comment)

    def test_the_patch_is_at_the_edit_that_breaks_a_reference(self):
        self.gate(CLUSTER, CLUSTER.replace("{port: 80,", "{port: 81,").replace("web:1", "web:2"), 1)
        self.assertIn("**Broken** `new/app.yaml:25`", self.comment)
        self.assertIn("Patch: Restore the line of old at new/app.yaml:20.", self.comment)

    def test_a_value_that_may_be_secret_is_not_shown(self):
        old = CLOUD.replace('"shop"', '"weasel"')
        self.gate(old, CLOUD.replace('"shop"', '"ferret"'), 1)
        self.assertIn("Patch: Restore the line of old at new/main.tf:18.", self.comment)
        self.assertNotRegex(self.comment + self.screen(), "weasel|ferret")

    def test_nor_is_a_long_number(self):
        keys = CLUSTER + SECRET.replace("{mode: fast}", "\n  other: x")
        self.gate(keys + '  mode: "918273"\n', keys, 1)
        self.assertIn("Patch: Restore the line", self.comment)
        self.assertNotIn("918273", self.comment)

    def test_a_new_call_shows_its_failure_and_edits_no_other_part(self):
        self.simulate_fully()
        rates = "---\n" + CLUSTER.replace("web", "rates").replace("replicas: 3", "replicas: 1 # ferret")
        self.gate(CLUSTER + rates, CLUSTER.replace("env: [", "env: [{name: RATES_URL, value: 'http://rates'}, ") + rates, 1)
        self.assertRegex(self.comment,
                         r"RATES.*added\n  - rates .*use-web.*\n  - Patch: Restore the line of old at new/app.yaml:15.\n")
        self.assertNotIn("replicas", self.comment)


class Overrides(FileGate):
    MODULE = CLOUD.replace("multi_az            = true", "multi_az = var.standby") + 'variable "standby" { default = false }\n'
    CALL = 'module "shop" {\n  source = "./shop"\n  standby = true\n  # the rest\n}\n'

    def edit(self, files, name, old, new, code):
        for path, text in files.items():
            self.save("old/" + path, text)
            self.save("new/" + path, text.replace(old, new) if path == name else text)
        for checkout in ("old", "new"):  # neither may read the other, as with a Git revision
            (self.folder / checkout / ".git").mkdir(exist_ok=True)
        self.search("new", "old", code)

    def test_a_removed_argument_is_shown_and_accepted_where_it_was(self):
        files = {"shop/main.tf": self.MODULE, "main.tf": self.CALL}
        self.edit(files, "main.tf", "  standby = true\n", "", 1)
        self.assertIn("**Worse** `new/main.tf:4`", self.comment)
        self.edit(files, "main.tf", "standby = true", "# chokepoint:accept It is cheaper", 0)
        self.assertIn("Accepted", self.comment)

    def test_an_older_comment_at_the_next_line_does_not_accept_it(self):
        files = {"main.tf": self.MODULE + 'variable "size" {}\n',
                 "terraform.tfvars": "standby = true\nsize = 1 # chokepoint:accept It is small\n"}
        self.edit(files, "terraform.tfvars", "standby = true\n", "", 1)

    def test_nor_does_a_comment_at_an_edited_line(self):
        files = {"main.tf": self.MODULE + 'variable "size" {}\n', "terraform.tfvars": "standby = true\nsize = 2\n"}
        for new, code in {"size = 1 # chokepoint:accept It is small": 1, "# chokepoint:accept It is small\nsize = 1": 1,
                          "size = 2 # chokepoint:accept No standby is cheaper": 0}.items():
            with self.subTest(new):
                self.edit(files, "terraform.tfvars", "standby = true\nsize = 2", new, code)

    @unittest.skipUnless(shutil.which("helm"), "helm is not installed")
    def test_so_is_a_removed_value_of_an_environment(self):
        files = CHART | {"values.yaml": "count: 1\n", "values-prod.yaml": "team: a\ncount: 3\nsize: s\n"}
        self.edit(files, "values-prod.yaml", "count: 3\n", "", 1)
        self.assertIn("**Worse** `new/values-prod.yaml:2`", self.comment)


class Stores(FileGate):
    NOTES = 'resource "aws_db_instance" "notes" {\n  engine = "postgres"\n}\n'

    def test_a_store_that_is_deleted_or_renamed_is_broken(self):
        for rest in ("", self.NOTES.replace("notes", "memos"), "removed {\n  from = aws_db_instance.notes\n}\n"):
            self.assertIn(("BROKEN", "aws_db_instance.notes", ""), self.gate(CLOUD + self.NOTES, CLOUD + rest, 1))
            self.assertIn("deletes a store", self.comment)

    def test_a_move_keeps_only_what_arrives(self):
        move = "moved {\n  from = aws_db_instance.notes\n  to = aws_db_instance.%s\n}\n"
        self.gate(CLOUD + self.NOTES, CLOUD + self.NOTES.replace("notes", "memos") + move % "memo", 1)
        counted = self.NOTES.replace("{", "{\n  count = 1")
        self.gate(CLOUD + counted + move % "notes[0]", CLOUD + move % "notes[0]", 1)
        self.assertIn("deletes a store", self.comment)

    def test_an_unknown_count_deletes_nothing(self):
        old = CLOUD + 'variable "copies" {}\n' + self.NOTES.replace("{", "{\n  count = 2")
        self.assertEqual({one[0] for one in self.gate(old, old.replace("count = 2", "count = var.copies"), 0)}, {"NOT_JUDGED"})

    def test_one_that_terraform_keeps_is_not(self):
        for rest in ("removed {\n  from = aws_db_instance.notes\n  lifecycle {\n    destroy = false\n  }\n}\n",
                     'module "notes" { source = "acme/db/aws" }\n'
                     "moved {\n  from = aws_db_instance.notes\n  to = module.notes.aws_db_instance.this\n}\n"):
            self.assertIn(("NOT_JUDGED", "aws_db_instance.notes", ""), self.gate(CLOUD + self.NOTES, CLOUD + rest, 0))


CHART = {"Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n", "values.yaml": "count: 3\n",
         "templates/app.yaml": CLUSTER.replace("replicas: 3", "replicas: {{ .Values.count }}")
         + "{{ if .Values.mail }}\n---\nkind: mail\n{{ end }}\n"}
LOCKED = "\0GITCRYPT\0\x01\x02: ["


class Unread(FileGate):
    def save_both(self, files, *edits):
        for name, text in files.items():
            self.save("old/" + name, text)
            for edit in edits:
                text = text.replace(*edit)
            self.save("new/" + name, text)

    def both(self, files, code, *edits):
        self.save_both(files, *edits)
        return self.search("new", "old", code)

    @unittest.skipUnless(shutil.which("helm"), "helm is not installed")
    def test_a_rendered_edit_hides_no_other_of_its_template(self):
        rendered = ("RollingUpdate}", "RollingUpdate}\n  revisionHistoryLimit: 2")
        self.assertEqual([one[1] for one in self.both(CHART, 0, rendered, ("web:1", "web:2"))], ["Deployment/web"] * 2)
        self.assertIn(("NOT_JUDGED", "app.yaml", ""), self.both(CHART, 0, rendered, ("kind: mail", "kind: mial")))
        self.assertIn("(new/templates/app.yaml:29)", self.comment)

    @unittest.skipUnless(shutil.which("helm"), "helm is not installed")
    def test_a_new_image_hides_no_edit_of_values(self):
        files = CHART | {"values.yaml": "count: 3\ntag: v12\nsms:\n  active: true\n  pods: 2\nfax:\n  pods: 1\n"}
        files["templates/app.yaml"] = files["templates/app.yaml"].replace("web:1", "web:{{ .Values.tag }}")
        image = ("v12", "v21")
        self.assertEqual([one[0] for one in self.both(files, 0, image)], ["IRRELEVANT"])
        for edit in (("true", "false"), ("2\nfax:\n  pods: 1", "1\nfax:\n  pods: 2")):
            self.assertIn(("NOT_JUDGED", "values.yaml", ""), self.both(files, 0, image, edit))

    @unittest.skipUnless(shutil.which("helm"), "helm is not installed")
    def test_a_chart_with_values_of_an_environment_must_still_render(self):
        files = CHART | {"values-prod.yaml": "count: 4\n", "templates/keys.yaml": SECRET}
        for edit in (("fast", "{{ fast }}"), ("web:1", "{{ end }}")):
            self.assertEqual([one[0] for one in self.both(files, 1, edit)], ["BROKEN"])

    @unittest.skipUnless(shutil.which("helm"), "helm is not installed")
    def test_a_value_that_was_lacking_before_breaks_nothing(self):
        files = CHART | {"templates/keys.yaml": SECRET.replace("{mode: fast}", '\n  mode: {{ required "set it" .Values.mode }}')}
        self.assertIn(("NOT_JUDGED", "Secret/keys", "stringData.size"), self.both(files, 0, ("\n  mode", "\n  size: s\n  mode")))

    def test_a_swap_or_a_deletion_is_listed(self):
        staging = CLUSTER + "---\n" + CLUSTER.replace("web", "blog").replace("replicas: 3", "replicas: 1")
        files = {"prod/app.yaml": CLUSTER.replace("replicas: 3", "replicas: 4"), "staging/app.yaml": staging}
        swap = (("replicas: 3", "replicas: x"), ("replicas: 1", "replicas: 3"), ("replicas: x", "replicas: 1"))
        self.assertEqual(self.both(files, 0, *swap), [("NOT_JUDGED", "staging", "")])
        self.save("new/staging/app.yaml", "---\n".join(reversed(staging.split("---\n"))).replace("\n", "\r\n"))
        self.assertEqual(self.search("new", "old", 0), [])
        shutil.rmtree(self.folder / "new/staging")
        self.assertEqual(self.search("new", "old", 0), [("NOT_JUDGED", "staging", "")])

    @unittest.skipUnless(shutil.which("helm"), "helm is not installed")
    def test_the_rest_is_judged_without_encrypted_values(self):
        files = CHART | {"values-prod.yaml": LOCKED}
        self.assertCountEqual(self.both(files, 1, ("count: 3", "count: 1"), ("\x02", "\x03")),
                              [("JUDGED", "Deployment/web", "spec.replicas"), ("NOT_JUDGED", "values-prod.yaml", "")])
        self.assertIn("judged without new/values-prod.yaml", self.comment)
        self.assertRegex(self.chokepoint("search", "new").stderr, r"values-prod.yaml \(it is encrypted\)(?s:.*)git-crypt unlock")

    @unittest.skipUnless(shutil.which("helm"), "helm is not installed")
    def test_and_without_those_of_sops_if_helm_fails_on_them(self):
        files = CHART | {"values-prod.yaml": "count: ENC[AES256_GCM,data:AA==,type:int]\nsops: {version: 3.9.0}\n"}
        files["templates/app.yaml"] = files["templates/app.yaml"].replace(".Values.count", "ternary 3 1 (gt .Values.count 2.0)")
        self.assertEqual(self.both(files, 1, ("count: 3", "count: 1")), [("JUDGED", "Deployment/web", "spec.replicas")])

    def test_and_without_encrypted_variables(self):
        self.both({"main.tf": CLOUD, "terraform.tfvars": LOCKED}, 1, ("multi_az            = true", "multi_az = false"))
        self.assertRegex(self.chokepoint("search", "new").stderr, r"terraform.tfvars: error: it is encrypted")

    def test_a_change_beyond_the_limit_of_entries_is_judged(self):
        names = [first + second + "x" for first in "bcdfghjkl" for second in "aeiou"][:42]
        files = {"shop/main.tf": CLOUD.replace("enabled = true", "enabled = var.safe") + 'variable "safe" {}\n',
                 "main.tf": "".join(f'module "{name}" {{\n  source = "./shop"\n  safe = true # {name}\n}}\n' for name in names)}
        self.save_both(files, ("true # lex", "false"))
        done = self.chokepoint("search", "new", "--baseline", "old", "--markdown", "-")
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertIn("lex-carts-table: point-in-time recovery", done.stdout)

    def test_new_versions_of_modules_share_a_line(self):
        calls = "".join(f'module "mail{n}" {{\n  source = "acme/mail/aws"\n  version = "1.0.0"\n}}\n' for n in range(2))
        self.assertEqual(len(self.both({"main.tf": CLOUD + calls}, 0, ("1.0.0", "2.0.0"))), 2)
        self.assertIn("version of module.mail0 and module.mail1 changed", self.comment)


if __name__ == "__main__":
    unittest.main()
