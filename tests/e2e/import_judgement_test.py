"""What ordinary repositories contain beside their system, and what the import must not take for a fact."""

import unittest

import yaml
from chart_values_test import Values
from repository_test import CHART, argo, compose, custom, release, server


def service(name, **spec):
    return custom("v1", "Service", name, selector={"app": name}, **spec)


def configured(name, image=None, **variables):
    workload = server(name)
    container = workload["spec"]["template"]["spec"]["containers"][0]
    container["env"] = [{"name": key, "value": value} for key, value in variables.items()]
    container["image"] = image or container["image"]
    return workload


class Units(Values):
    def test_manifests_with_placeholders_outrank_a_local_copy(self):
        self.write("compose.yaml", compose(web=1))
        for stage, count in (("production", 3), ("staging", 1), ("staging-canary", 2)):
            text = yaml.safe_dump(server(f"web-{stage}", count)).replace("shop/", "{{ registry }}/")
            self.write(f"deploy/web-{stage}.tmpl", text)
        self.write("deploy/mail.tmpl", "Dear {{ name }}: a -> b")
        self.write("deploy/more.yaml.j2", "{% for a in b %}\n" + yaml.safe_dump(server("api")) + "{% endfor %}")
        self.assertEqual(self.replicas(), {"web-production": 3})
        self.assertIn("more.yaml.j2", self.unread())
        self.assertNotIn("mail", self.unread())

    def test_replicas_that_a_script_fills_in_are_a_guess(self):
        self.write("app.yaml", server("web", "${REPLICAS}"))
        self.replicas()
        self.assertEqual(self.guessed_counts(), {"web"})

    def test_a_repeated_key_of_a_container_is_read_as_kubectl_does(self):
        self.write("app.yaml", yaml.safe_dump(server("web", 2), sort_keys=False) + "        image: shop/other\n")
        self.assertEqual(self.replicas(), {"web": 2})
        self.assertIn("'image' has two values", str(self.draft["assumptions"]))

    def test_a_test_environment_is_no_folder_of_tests(self):
        self.write("deploy/production/app.yaml", server("web", 3))
        self.write("deploy/test/app.yaml", server("web", 2))
        self.assertEqual(self.replicas(), {"web": 3})
        self.assertEqual(self.replicas(".", "--unit", "deploy/test"), {"web": 2})

    def test_what_no_application_deploys_is_left_over(self):
        for name in ("shop", "wiki", "blog", "forum"):
            self.write(f"apps/{name}/app.yaml", server(name))
        self.write("apps/shop/patches/more.yaml", server("patch"))
        self.write("argo/apps.yaml", *(argo(name, f"apps/{name}") for name in ("shop", "wiki", "blog")))
        self.assertEqual(set(self.replicas()), {"shop", "wiki", "blog"})
        self.assertIn("--unit apps/forum", self.said)

    def test_staging_in_the_cluster_of_production(self):
        self.write("shop/app.yaml", server("shop", 3))
        self.write("trial/app.yaml", server("trial"))
        self.write("clusters/prod/apps.yaml", argo("shop", "shop"), argo("shop-staging", "trial"))
        self.assertEqual(self.replicas(), {"shop": 3})

    def test_one_cluster_with_all_environments_and_a_saved_object(self):
        stages = {"dev": 1, "staging": 2, "prod": 3}
        for stage, count in stages.items():
            self.write(f"shop/overlays/{stage}/app.yaml", server("shop", count, namespace=stage))
        self.write("proxy/app.yaml", server("proxy", 2))
        self.write("clusters/eks-dev/apps.yaml", argo("proxy", "proxy"),
                   *(argo(f"shop-{stage}", f"shop/overlays/{stage}") for stage in stages))
        self.write("runs/saved.yaml", server("shop", 7) | {"status": {"observedGeneration": 1}})
        self.assertEqual(self.replicas(), {"shop": 3, "proxy": 2})

    def test_an_unused_overlay_among_the_bases(self):
        for folder, name in (("base/shop", "shop"), ("base/options/db", "ledger")):
            self.write(f"{folder}/app.yaml", server(name))
            self.write(f"{folder}/kustomization.yaml", {"resources": ["app.yaml"]})
        self.write("env/main/kustomization.yaml", {"resources": ["../../base/shop"]})
        self.assertEqual(self.replicas(), {"shop": 1})
        self.assertEqual(self.replicas(".", "--unit", "base/options/db"), {"ledger": 1})

    def test_a_pod_for_minikube_beside_terraform(self):
        self.write("infra/main.tf", 'resource "aws_instance" "shop" {\n  availability_zone = "us-east-1a"\n}\n')
        self.write("web/pod.yaml", custom("v1", "Pod", "web", containers=[{"image": "web", "imagePullPolicy": "Never"}]))
        self.replicas()
        self.assertNotIn("web", self.draft["components"])

    def test_options_of_a_compose_project_are_not_added(self):
        self.write("compose.yaml", compose(web=1))
        self.write("whiteboard.yaml", compose(board=1))
        self.write("options/more.yaml", {"services": {"web": {"scale": 2, "depends_on": ["search"]}}})
        self.write("options/search.yaml", compose(search=1))
        self.assertEqual(self.replicas(), {"web": 1})
        self.assertEqual(self.replicas(".", "--unit", "options/more.yaml")["web"], 2)


class Calls(Values):
    def doubted(self):
        return {name for one in self.draft["assumptions"].values() if one.get("if_wrong") == "better"
                for name in ([one["about"]] if isinstance(one["about"], str) else one["about"])}

    def test_scripts_and_helpers_of_the_host_are_no_needs_of_requests(self):
        services = {name: {"image": name, "restart": "always"} for name in ("web", "api", "firewall")}
        services["keys"] = {"build": "."}
        services["web"] |= {"ports": ["80"], "depends_on": ["api", "firewall", "keys"]}
        services["firewall"]["network_mode"] = "host"
        self.write("compose.yaml", {"services": services})
        self.replicas()
        self.assertEqual(self.draft["components"]["web"]["needs"], {"api": {}, "firewall": {"only_for": "startup"}})

    def test_workers_in_the_network_of_a_vpn_server_are_no_entries(self):
        self.write("compose.yaml", {"services": {
            "openvpn": {"image": "openvpn", "ports": ["1194:1194/udp"]},
            "celery": {"image": "shop", "network_mode": "service:openvpn"},
            "web": {"image": "shop", "ports": ["80"], "environment": {"JOBS_NETWORK_MODE": "service:openvpn"}}}})
        self.replicas()
        self.assertEqual(set(self.draft["capabilities"]), {"use-openvpn", "use-web", "run-celery"})
        self.assertEqual(self.needs("web"), set())

    def test_words_that_are_no_hosts(self):
        members = server("ledger", 3) | {"kind": "StatefulSet"}
        self.write("app.yaml", members, service("web", type="LoadBalancer"), configured(
            "web", AUTH_URL="auth-url", API_HOST="REPLACE_ME", STORE_URL="zk:ledger:2181", LEDGER_HOSTS="ledger-0,ledger-1",
            PEER_ADDRESS="10.0.0.0/8"))
        self.replicas()
        self.assertEqual(set(self.draft["components"]), {"web", "ledger"})
        self.assertIn("AUTH_URL", str(self.draft["assumptions"]))

    def test_a_service_in_another_namespace_is_a_guess_and_no_second_part(self):
        web = configured("web", CART_URL="http://shop-cart")
        web["metadata"]["namespace"] = "production"
        self.write("app.yaml", web, service("web", type="LoadBalancer"), server("shop-cart", namespace="prod"))
        self.replicas()
        self.assertEqual(set(self.draft["components"]), {"web", "shop-cart"})
        self.assertIn("web/shop-cart", self.doubted())

    def test_unrelated_applications_are_not_guessed_to_call_each_other(self):
        for name in ("shop", "wiki", "blog", "forum", "gallery"):
            self.write(f"{name}/app.yaml", server(name), service(name, type="LoadBalancer"))
        self.write("other/app.yaml", server("index"), service("index"), configured("ledger", "postgres"))
        self.write("wiki/store.yaml", configured("pages", "mysql"))
        self.replicas()
        self.assertEqual({name: self.needs(name) for name in self.draft["components"] if self.needs(name)}, {"wiki": {"pages"}})

    def test_what_only_a_guessed_entry_needs_is_a_guess(self):
        self.write("app.yaml", configured("web", CART_URL="http://cart"), service("web", type="LoadBalancer"), server("cart"),
                   configured("indexer", BLOB_URL="http://blobs"), service("indexer"), server("blobs"))
        self.replicas()
        self.assertEqual(self.doubted() - {"zone-1"}, {"indexer", "blobs"})

    def test_users_of_a_broker_call_its_servers_and_not_its_tools(self):
        self.write("app.yaml", configured("bus-proxy", "pulsar", BROKER_URL="pulsar://bus"), service("bus-proxy"),
                   configured("bus", "pulsar"), service("bus"), service("bus-toolset"),
                   configured("bus-toolset", "pulsar", PROXY_URL="pulsar://bus-proxy"))
        self.replicas()
        self.assertIn("use-bus-proxy", self.draft["capabilities"])
        self.assertNotIn("use-bus-toolset", self.draft["capabilities"])

    def test_a_store_that_is_scraped_still_has_callers(self):
        self.write("app.yaml", server("web"), service("web", type="LoadBalancer"), configured("sessions", "redis"),
                   configured("prometheus", "prom/prometheus", TARGET_HOST="sessions:9121"))
        self.replicas()
        self.assertEqual(self.needs("web"), {"sessions"})

    def test_volumes(self):
        store = server("web") | {"kind": "StatefulSet"}
        store["spec"]["template"]["spec"]["volumes"] = [{"name": "a", "persistentVolumeClaim": {"claimName": "data"}}]
        self.write("app.yaml", store, custom("v1", "PersistentVolumeClaim", "data", accessModes=["ReadWriteOnce"]))
        self.replicas()
        self.assertNotIn("node", self.draft["components"]["web"]["scheduling"])
        self.write("nfs.yaml", release("nfs", "nfs-subdir-external-provisioner",
                                       values={"nfs": {"server": "nas.lan"}, "storageClass": {"defaultClass": True}}))
        self.replicas()
        self.assertEqual(self.needs("web"), {"nas-lan"})
        files = configured("files", "nfs-provisioner", NAME="shop/nfs")
        default = {"name": "nfs", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}
        self.write("nfs.yaml", files, service("files"), service("web", type="LoadBalancer"),
                   {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": default, "provisioner": "shop/nfs"})
        self.replicas()
        self.assertEqual((self.needs("web"), self.doubted() - {"zone-1"}), ({"files"}, set()))

    def test_parameters_beside_a_chart(self):
        self.write("shop/Chart.yaml", CHART | {"dependencies": [{"name": "shop", "repository": "https://example.org"}]})
        self.write("shop/.argocd-source-shop.yaml", {"helm": {"parameters": [{"name": "shop.replicas", "value": "4"}]}})
        self.write("argo/app.yaml", argo("shop", "shop", plugin={"name": "secrets"}))
        self.assertEqual(self.replicas(), {"shop": 4})
        self.assertIn("plugin of shop", self.unread())

    def test_parameters_and_values_that_are_no_yaml_stop_the_import(self):
        self.write("shop/Chart.yaml", CHART | {"dependencies": [{"name": "part", "repository": "file://../part"}]})
        self.write("part/Chart.yaml",
                   CHART | {"name": "part", "dependencies": [{"name": "web", "repository": "https://example.org"}]})
        self.write("argo/app.yaml", argo("shop", "shop"))
        for name in ("shop/.argocd-source.yaml", "part/values.yaml"):
            with self.subTest(name):
                self.write(name, "a: 1\nb: [c, , d]\n")
                self.command("import", ".", code=2)
                self.assertIn(name + ":2", self.said)
            self.write(name, "# nothing\n")


if __name__ == "__main__":
    unittest.main()
