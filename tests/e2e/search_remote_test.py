"""The gate lists a change of the address of files that are not on disk."""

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
        self.assertEqual(self.compare(files(ADDRESS), files()), [("NOT_JUDGED", "")])
        self.assertEqual(self.compare(files(), files(ADDRESS)), [("NOT_JUDGED", "")])

    def test_a_remote_resource_of_a_kustomization(self):
        self.check(overlay, 3)

    def test_an_included_compose_file(self):
        self.check(project, 2)
        self.assertEqual(self.compare(project(), project("gone.yaml")), [("NOT_JUDGED", "")])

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
