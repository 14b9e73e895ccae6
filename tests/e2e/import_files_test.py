#!/usr/bin/python3
"""Files and folders as people have them. Usage: import_files_test.py PROGRAM"""

import gzip
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import yaml

PROGRAM = Path(sys.argv[1]).resolve()
COMPOSE = """services:
  web: {image: shop/web, ports: ["80:80"], environment: {DB_URL: "postgres://me:badger33@db/shop"}}
  db: {image: postgres}
"""
GRAPH = json.dumps([{"parent": "wéb😀", "child": "订单", "callCount": 9}], ensure_ascii=False)


def write(name, content):
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_bytes(content if isinstance(content, bytes) else content.encode())


class ImportFiles(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        os.chdir(folder.name)

    def command(self, *words, code=0, stdin=b""):
        done = subprocess.run([PROGRAM, *words], input=stdin, capture_output=True, timeout=120, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        self.assertNotIn(b"badger", done.stdout + done.stderr)
        return (done.stderr if code else done.stdout).decode()

    def test_encodings_give_the_same_draft(self):
        for text in (COMPOSE, GRAPH, "wéb → db\n"):
            plain = text.encode()
            expected = self.command("import", "-", stdin=plain)
            for data in (text.encode("utf-8-sig"), ("\ufeff" + text).encode("utf-16-be"),
                         gzip.compress(text.replace("\n", "\r\n").encode("utf-16")),
                         gzip.compress(plain[:9]) + gzip.compress(plain[9:])):
                self.assertEqual(self.command("import", "-", stdin=data), expected)

    def test_utf16_needs_its_byte_order_mark(self):
        self.assertIn("byte order mark", self.command("import", "-", stdin=COMPOSE.encode("utf-16-le"), code=2))
        write("deploy/compose.yaml", COMPOSE)
        write("deploy/more.yaml", COMPOSE.encode("utf-16-le"))
        self.assertIn("byte order mark", self.command("import", "deploy", code=2))
        write("old/compose.yaml", COMPOSE)
        self.command("search", "deploy", "--baseline", "old", code=1)
        write("deploy/more.yaml", "colour: red\n".encode("utf-16-le"))
        self.command("import", "deploy")

    def test_windows_1252_gives_the_same_draft(self):
        self.assertEqual(self.command("import", "-", stdin="wéb -> café".encode("cp1252")),
                         self.command("import", "-", stdin="wéb -> café".encode()))

    def test_the_gate_fails_a_file_that_is_no_longer_yaml(self):
        write("old/compose.yaml", "services: {web: {image: web}}\nvolumes:\n")
        for ending in ("volumes\n", "volumes: [a, , b]\n", "volumes:\n{}\n"):
            write("new/compose.yaml", "services: {web: {image: web}}\n" + ending)
            self.command("search", "new", "--baseline", "old", code=1)

    def test_characters_may_span_chunks(self):
        text = '[{"pad": "' + "😀a" * 300_000 + '"},' + GRAPH[1:]
        self.assertEqual(self.command("import", "-", stdin=gzip.compress(text.encode("utf-16"))),
                         self.command("import", "-", stdin=GRAPH.encode()))

    def test_a_repository_reports_what_was_not_read(self):
        other = "services: {other: {image: other}}"
        for name in ("tests/compose.yaml", "node_modules/a/compose.yaml", "chart/values.yaml", "prod/patch.yaml"):
            write("repo/" + name, other)
        write("repo/deploy/compose.yaml", COMPOSE)
        write("repo/chart/Chart.yaml", "apiVersion: v2\nname: shop\n")
        write("repo/prod/kustomization.yaml", "patches:\n- path: patch.yaml\n")
        write("repo/infra/main.tf", "")
        write("repo/tsconfig.json", "{ // no JSON\n")
        write("repo/README.md", "```mermaid\ngraph LR; commit --> release\n```\n")
        os.symlink("..", "repo/deploy/loop")
        self.assertIn("tsconfig.json", self.command("import", "repo", "--out", "repo/draft.yaml"))
        draft = yaml.safe_load(Path("repo/draft.yaml").read_text())
        self.assertEqual(list(draft["components"]), ["db", "web"])
        for words in ("repo/README.md", "repo/tests/"):
            self.assertIn(words, str(draft["assumptions"]))
        self.assertIn("no changes", self.command("import", "repo", "--out", "repo/draft.yaml"))
        self.assertIn("helm template repo/chart", self.command("search", "repo/chart", "--no-render", code=2))
        self.assertIn("would replace", self.command("report", "repo", "--out", "repo/deploy/compose.yaml", code=2))

    def test_other_formats_are_named(self):
        for data, name in ((b"<mxfile><diagram/></mxfile>", "draw.io"), (b"PK\3\4\0", "terraform show -json"),
                           (b"\x89PNG\r\n\0", "picture"), (b"\x28\xb5\x2f\xfd\0", "zstd"),
                           (b'{"Traces": [{"Segments": []}]}', "X-Ray"), (b"\n\x20\n\x0cservice.name\x12", "protobuf"),
                           (b'resource "a" "b" {\n password = "badger33"\n}', "Terraform source"),
                           (b'{"traces": [{"rootServiceName": "a"}]}', "Tempo"), (b'{"data": []}', "found nothing")):
            self.assertIn(name, self.command("import", "-", stdin=data, code=2))

    def test_a_broken_file_changes_nothing(self):
        write("deploy/compose.yaml", COMPOSE)
        self.command("import", "deploy", "--out", "draft.yaml")
        before = Path("draft.yaml").read_bytes()
        for data in (COMPOSE[:COMPOSE.index("@")], gzip.compress(COMPOSE.encode())[:-4], COMPOSE.encode("utf-16")[:-1]):
            write("deploy/more.yaml", data)
            self.assertIn("deploy/more.yaml", self.command("import", "deploy", "--out", "draft.yaml", code=2))
            self.assertEqual(Path("draft.yaml").read_bytes(), before)

    def test_commands_import_on_the_way(self):
        write("deploy/compose.yaml", COMPOSE)
        self.command("import", "deploy/", "--out", "deploy.yaml")
        self.assertEqual(self.command("search", "deploy/", "--json"), self.command("search", "deploy.yaml", "--json"))
        self.assertIn("FAILS  use-web  down", self.command("run", "-", stdin=COMPOSE.encode()))
        self.assertIn("report.html", self.command("report", "deploy"))

    def test_a_broken_scenario_is_not_imported(self):
        write("shop.yaml", "scenario: shop\n" + COMPOSE)
        self.assertIn("components", self.command("run", "shop.yaml", code=2))
        self.command("check", "-", stdin=COMPOSE.encode(), code=2)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
