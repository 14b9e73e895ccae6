"""Charts and overlays with the real helm and kustomize. `./dev test` installs them if it can."""

import json
import os
import shutil
import sys
import unittest

import yaml
from repository_test import CHART, Repository, argo, custom, flux, release, server

TEMPLATE = yaml.safe_dump(server("NAME", "COUNT"), sort_keys=False).replace("NAME", "{{ .Chart.Name }}").replace(
    "COUNT", "{{ if .Values.single }}1{{ else }}{{ .Values.pods.count }}{{ end }}").replace(
    "shop/{{ .Chart.Name }}", "shop")


class Rendering(Repository):
    def setUp(self):
        super().setUp()
        self.path = os.environ["PATH"]

    def chart(self, folder, name="shop", **fields):
        self.write(f"{folder}/Chart.yaml", CHART | {"name": name} | fields)
        self.write(f"{folder}/values.yaml", {"single": False, "pods": {"count": 2}})
        self.write(f"{folder}/templates/pods.yaml", TEMPLATE)

    def origin(self, name):
        origin = self.draft["origins"][name]
        return origin["file"], (self.folder / origin["file"]).read_text().splitlines()[origin["line"] - 1].strip()

    def test_a_chart_with_its_values(self):
        self.chart("deploy/shop")
        self.write("deploy/values-dev.yaml", {"pods": {"count": 1}})
        self.write("deploy/values-prod.yaml", {"other": 1, "pods": {"count": 5}})
        self.write("mine.yaml", {"pods": {"count": 7}})
        self.assertEqual(self.replicas(), {"shop": 5})
        self.assertEqual(self.origin("shop"), ("deploy/values-prod.yaml", "count: 5"))
        self.assertCountEqual(self.others(), [{"shop": 2}, {"shop": 1}])
        self.assertEqual(self.replicas(".", "--values", "mine.yaml"), {"shop": 7})

    def test_production_values_that_no_readable_application_deploys(self):
        self.chart("shop")
        self.write("shop/values-production.yaml", {"pods": {"count": 5}})
        self.write("argo/app.yaml", argo("shop-test", "shop"))
        self.assertEqual(self.replicas(), {"shop": 5})
        self.write("argo/app.yaml", argo("shop", "shop"))
        self.assertEqual(self.replicas(), {"shop": 2})
        self.assertEqual(self.others(), [{"shop": 5}])

    def test_a_workload_that_an_overlay_deletes_may_come_from_another_application(self):
        self.write("base/app.yaml", server("web"), server("edge"))
        self.write("base/kustomization.yaml", {"resources": ["app.yaml"]})
        self.write("overlays/oci/kustomization.yaml", {"resources": ["../../base"], "patches": [{"path": "less.yaml"}]})
        self.write("overlays/oci/less.yaml",
                   {"$patch": "delete", "apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "edge"}})
        self.write("edge/app.yaml", server("edge", 3))
        self.write("argo/apps.yaml", argo("shop", "overlays/oci"), argo("edge", "edge"))
        self.assertEqual(self.replicas(), {"web": 1, "edge": 3})

    def test_the_gate_gives_each_version_its_own_values(self):
        for version, count in (("old", 3), ("new", 1)):
            self.chart(f"{version}/chart")
            self.write(f"{version}/mine.yaml", {"pods": {"count": count}})
        found = self.command("search", "new", "--values", "new/mine.yaml", "--baseline", "old", "--max-failures", "1",
                             "--json", code=1)
        self.assertIn("new/mine.yaml", [one["location"]["file"] for one in json.loads(found)[0]["findings"]])

    def test_dependencies_that_are_local_missing_or_off(self):
        remote = {"version": "1.0.0", "repository": "https://example.invalid"}
        self.chart("api", "api")
        self.chart("shop", dependencies=[{"name": "api", "version": "1.0.0", "repository": "file://../api"},
                                         {"name": "ledger", **remote},
                                         {"name": "search", "condition": "single", **remote}])
        self.write("shop/values-prod.yaml", {"api": {"pods": {"count": 4}}})
        self.assertEqual(self.replicas(), {"shop": 2, "api": 4})
        self.assertEqual(self.origin("api"), ("shop/values-prod.yaml", "count: 4"))
        self.assertIn("the chart ledger", self.unread())
        self.assertIn("helm dependency update shop", self.unread())
        self.assertNotIn("search", self.unread())
        self.assertFalse((self.folder / "shop/charts").exists())

    def test_an_overlay_and_not_its_base(self):
        self.write("base/app.yaml", server("web", 3), server("api", 3), server("cart", 3))
        self.write("base/kustomization.yaml", {"resources": ["app.yaml"]})
        self.write("prod/few.yaml", {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "api"},
                                     "spec": {"replicas": 1}})
        self.write("prod/kustomization.yaml", {
            "resources": ["../base", "https://example.invalid/more.yaml"], "namePrefix": "a-",
            "patches": [{"path": "few.yaml"}], "replicas": [{"name": "web", "count": 2}],
            "images": [{"name": "shop/web", "newTag": "12"}], "secretGenerator": [{"name": "a", "envs": [".env"]}]})
        self.assertEqual(self.replicas(), {"a-web": 2, "a-api": 1, "a-cart": 3})
        self.assertEqual(self.origin("a-api"), ("prod/few.yaml", "replicas: 1"))
        self.assertEqual(self.origin("a-web"), ("prod/kustomization.yaml", "count: 2"))
        self.assertEqual(self.origin("a-cart")[0], "base/app.yaml")
        self.assertIn("example.invalid", self.unread())

    def test_an_overlay_may_name_files_anywhere_in_the_checkout(self):
        (self.folder / ".git").mkdir()
        web = server("web", 3)
        web["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": "settings"}}]
        self.write("shared/app.yaml", web)
        self.write("shared/two.yaml", custom("apps/v1", "Deployment", "web", replicas=2))
        self.write("shared/app.env", "DB_HOST=ledger.internal")
        self.write("prod/kustomization.yaml", {
            "resources": ["../shared/app.yaml"], "patches": [{"path": "../shared/two.yaml"}],
            "configMapGenerator": [{"name": "settings", "envs": ["../shared/app.env"], "files": ["a=../shared/app.env"]}]})
        self.assertEqual(self.replicas(), {"web": 2})
        self.assertIn("ledger-internal", self.draft["components"])
        self.assertEqual(self.origin("web"), ("shared/two.yaml", "replicas: 2"))

    def test_an_overlay_reads_nothing_outside_the_checkout(self):
        (self.folder / ".git").mkdir()
        web = server("web", 3)
        web["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": "settings"}}]
        self.write("app.yaml", web)
        self.write("../private/a.env", "DB_HOST=badger.internal")
        self.write("../private/app.yaml", server("badger"))
        self.write("../private/kustomization.yaml", {"resources": ["app.yaml"]})
        private, up = str(self.root / "private"), "../" * 20
        self.write("generator.yaml", {"apiVersion": "builtin", "kind": "ConfigMapGenerator",
                                      "metadata": {"name": "settings"}, "envs": [f"{private}/a.env"]})
        for keys in ({"generators": ["generator.yaml"]}, {"Bases": [up + private]},
                     {"configMapGenerator": [{"name": "settings", "Envs": [f"{private}/a.env"]}]},
                     {"configMapGenerator": [{"name": "settings", "envs": [f"{{/{up}{private}/a.env"]}]},
                     {"helmCharts": [{"name": "shop", "valuesFile": f"{private}/app.yaml"}]}):
            self.write("kustomization.yaml", {"resources": ["app.yaml"], "namePrefix": "a-"} | keys)
            self.assertEqual(list(self.replicas().values()), [3])
            self.assertNotIn("badger", str(self.draft) + self.said)

    def test_patches_reach_charts_and_may_miss_remote_resources(self):
        self.chart("charts/shop")
        self.write("few.yaml", custom("apps/v1", "Deployment", "wiki", replicas=5),
                   custom("apps/v1", "Deployment", "remote", replicas=2))
        self.write("kustomization.yaml", {
            "resources": ["https://example.invalid/more.yaml"], "patches": ["few.yaml"],
            "helmCharts": [{"name": "shop", "valuesInline": {"pods": {"count": 4}}},
                           {"name": "wiki", "valuesInline": {"replicaCount": 2}}]})
        self.assertEqual(self.replicas(), {"shop": 4, "wiki": 5, "remote": 2})

    def test_a_chart_without_its_passwords_and_its_library(self):
        remote = {"version": "1.0.0", "repository": "oci://example.invalid/bitnamicharts"}
        self.chart("shop", dependencies=[{"name": "common", **remote}, {"name": "postgresql", **remote}])
        pods = TEMPLATE.replace("{{ .Chart.Name }}", '{{ include "common.names.fullname" . }}')
        self.write("shop/templates/pods.yaml", pods + """\
        env:
        - {name: DB_HOST, value: {{ include "postgresql.v1.primary.fullname" . }} }
        - {name: READ_HOST, value: {{ include "common.names.fullname" .Subcharts.postgresql }} }
        - {name: TOKEN, value: {{ required "set: token" .Values.token | quote }} }
        - {name: USER, value: {{ .Values.postgresql.auth.username | quote }} }
# {{ required "a helper needs it" false | ternary "a" "b" }}
{{ if not .Values.licence }}{{ fail "no licence" }}{{ end }}
""")
        self.write("shop/templates/secret.yaml", "data: {{ .Values.password | b64enc }}")
        self.assertEqual(self.replicas(), {"shop": 2, "shop-postgresql": 1})
        self.assertIn("shop-postgresql", self.draft["components"]["shop"]["needs"])
        for words in ("values that the Helm chart shop requires", "secret.yaml", "helm dependency update shop"):
            self.assertIn(words, self.unread())

    def test_the_tests_of_a_chart_supply_texts_but_no_replicas(self):
        self.chart("shop")
        self.write("shop/templates/pods.yaml", TEMPLATE + "# {{ .Values.driver | upper }}")
        self.write("shop/ci/small-values.yaml", {"driver": "sql", "single": True, "pods": {"count": 1}})
        self.assertEqual(self.replicas(), {"shop": 2})

    def test_one_invalid_object_does_not_lose_the_chart(self):
        self.chart("shop")
        self.write("shop/templates/secret.yaml", "apiVersion: v1\nkind: Secret\ntype: a\nmetadata: {name: a}\ntype: b\n")
        self.assertEqual(self.replicas(), {"shop": 2})
        self.assertIn("templates/secret.yaml", self.unread())

    def test_a_chart_and_manifests_of_one_program_are_copies(self):
        self.write("chart/Chart.yaml", CHART)
        self.write("chart/templates/all.yaml", *(server(name) for name in ("shop", "ledger", "sessions")))
        core = server("shop")
        core["metadata"]["name"] = "core"
        self.write("plain/all.yaml", core, server("books"), server("carts"))
        self.assertEqual(len(self.replicas()), 3)

    def test_two_editions_of_a_chart_are_copies(self):
        parts = ("web", "api", "live", "admin", "space")
        for name, more in (("shop-free", ()), ("shop-paid", ("audit",))):
            self.write(f"{name}/Chart.yaml", CHART | {"name": name})
            self.write(f"{name}/templates/all.yaml", *(server(f"{name}-{part}") for part in parts + more))
        self.assertEqual(set(self.replicas()), {f"shop-paid-{part}" for part in (*parts, "audit")})

    def test_flux_patches_and_releases(self):
        patch = {"target": {"name": "web"}, "patch": "- {op: replace, path: /spec/replicas, value: 5}\n"}
        self.write("clusters/home/apps.yaml", flux("apps", "./apps", patches=[patch]))
        self.write("apps/app.yaml", server("web"), release("wiki", "pages", values={"single": True}),
                   release("shop", "./charts/shop", "GitRepository", values={"single": False, "pods": {"count": 4}}))
        self.chart("charts/shop")
        self.assertEqual(self.replicas(), {"web": 5, "shop": 4})
        self.chart(".chokepoint-charts/1-0-0/pages", "pages")
        self.assertEqual(self.replicas(), {"web": 5, "shop": 4, "pages": 1})
        self.assertEqual(self.unread(), "")

    def test_a_chart_of_applications(self):
        self.chart("shop")
        self.write("shop/big.yaml", {"single": True, "pods": {"count": 8}})
        helm = {"valueFiles": ["big.yaml"], "parameters": [{"name": "single", "value": "false"}]}
        self.write("apps/Chart.yaml", CHART | {"name": "apps"})
        self.write("apps/templates/shop.yaml", argo("shop", "shop", helm=helm))
        self.assertEqual(self.replicas(), {"shop": 8})


if __name__ == "__main__":
    if not all(shutil.which(tool) for tool in ("helm", "kustomize")):
        print("skipped: install helm and kustomize, or micromamba, with which ./dev test gets them")
        sys.exit(77)
    unittest.main()
