"""The gate lists changes that concern files which are not on disk."""

import shutil
import unittest

from search_changes_test import CLOUD, CLUSTER, COMPOSE, Gate

TOKEN = "k3Zr9QxT7bW2mN8v"
ADDRESS = f"https://git.example.org/{TOKEN}/base.git?ref=v1"


def overlay(*addresses):
    return {"app.yaml": CLUSTER, "kustomization.yaml": "resources:\n- app.yaml\n" + "".join(f"- {one}\n" for one in addresses)}


def project(*addresses):
    return {"compose.yaml": "name: shop\n" + (f"include: {list(addresses)}\n" if addresses else "") + COMPOSE}


class Addresses(Gate):
    def compare(self, old, new):
        for side, files in (("old", old), ("new", new)):
            for name, text in files.items():
                self.save(f"{side}/{name}", text)
        changes = self.search("new", "old", 0)
        self.assertNotIn(TOKEN, self.output + self.comment + str(self.results))
        return [(kind, attribute) for kind, _, attribute in changes]

    def check(self, files, line):
        self.assertEqual(self.compare(files(ADDRESS), files(ADDRESS)), [])
        for other in (ADDRESS.replace("v1", "v2"), ADDRESS.replace(TOKEN, TOKEN[::-1])):
            self.assertEqual(self.compare(files(ADDRESS), files(other)), [("NOT_JUDGED", "address")])
            self.assertEqual(self.result["changes"][0]["location"]["line"], line)
        pinned = ADDRESS.replace(TOKEN, TOKEN[::-1])
        self.assertEqual(self.compare(files(ADDRESS, pinned), files(pinned, ADDRESS)), [])
        self.assertEqual(self.compare(files(ADDRESS), files()), [("NOT_JUDGED", "")])
        self.assertEqual(self.compare(files(), files(ADDRESS)), [("NOT_JUDGED", "")])

    def test_a_remote_resource_of_a_kustomization(self):
        self.check(overlay, 3)

    @unittest.skipUnless(shutil.which("kustomize"), "kustomize is not installed")
    def test_a_patch_for_what_is_not_on_disk(self):
        def patched(count=3, port=80, size=3, selected=3):
            files = overlay(ADDRESS)
            files["kustomization.yaml"] += (
                "patches:\n- path: settings.yaml\n- target: {kind: Deployment, name: proxy}\n"
                f"  patch: '- {{op: replace, path: /spec/replicas, value: {count}}}'\n"
                "- target: {kind: Deployment, labelSelector: app=proxy}\n"
                f"  patch: '- {{op: replace, path: /spec/replicas, value: {selected}}}'\n"
                "- target: {kind: Deployment, name: web}\n"
                f"  patch: '- {{op: add, path: /spec/unheard, value: {port}}}'\n")
            settings = f"{{apiVersion: v1, kind: ConfigMap, metadata: {{name: proxy}}, data: {{size: '{size}'}}}}"
            return files | {"settings.yaml": settings}

        self.assertEqual(self.compare(patched(), patched()), [])
        for change, resource in (({"count": 1}, "patch for Deployment/proxy"), ({"size": 1}, "patch for ConfigMap/proxy"),
                                 ({"selected": 0}, "patch for Deployment/*"), ({"port": 81}, "Deployment/web")):
            self.assertEqual([kind for kind, _ in self.compare(patched(), patched(**change))], ["NOT_JUDGED"])
            self.assertEqual(self.result["changes"][0]["location"]["resource"], resource)

    def test_the_namespace_of_a_chart(self):
        def release(space):
            return {"app.yaml": CLUSTER, "kustomization.yaml": "resources: [app.yaml]\nhelmCharts:\n"
                    f"- {{name: cert-manager, repo: 'https://example.org', namespace: {space}}}\n"}

        self.assertEqual(self.compare(release("a"), release("b")), [("NOT_JUDGED", "namespace")])

    def test_an_included_compose_file(self):
        self.check(project, 2)
        self.assertEqual(self.compare(project(), project("gone.yaml")), [("NOT_JUDGED", "")])
        self.assertEqual(self.compare(project("gone.yaml"), project("./gone.yaml")), [])

    def test_the_version_of_a_terragrunt_module(self):
        def live(source):
            return {"modules/shop/main.tf": CLOUD, "prod/shop/terragrunt.hcl": 'terraform { source = "../../modules/shop" }\n',
                    "prod/more/terragrunt.hcl": f'terraform {{\n  source = "{source}"\n}}\n'}

        for source in ("git::" + ADDRESS, "tfr:///terraform-aws-modules/s3-bucket/aws?version=v1"):
            self.assertEqual(self.compare(live(source), live(source)), [])
            self.assertEqual(self.compare(live(source), live(source.replace("=v1", "=v2"))), [("NOT_JUDGED", "version")])
            self.assertEqual(self.result["changes"][0]["location"]["line"], 2)


if __name__ == "__main__":
    unittest.main()
