#!/usr/bin/python3
"""By the rules of each tool, an export hits what the scenario does, or is left out with a reason.
Usage: export_hits_test.py CHOKEPOINT
"""

import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

import jsonschema
import yaml

import chaos_tool_rules as rules

CHOKEPOINT = sys.argv[1]
SCHEMAS = pathlib.Path(__file__).resolve().parent / "chaos_tools"
ZONES = ["zone-a", "zone-b"]
DATABASE = {"replicas": 3, "writes": "20%"}


def fault(at="1min", lasts="1min", **what):
    return {"at": at, "for": lasts, **what}


def cluster_of(*groups, kind="Deployment"):
    items = []
    for pods in groups:
        labels, namespace = {"app": pods[0].app}, pods[0].namespace
        items.append({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": pods[0].app, "namespace": namespace},
                      "spec": {"selector": {"matchLabels": labels},
                               "template": {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main"}]}}}})
        items += [{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": pod.name, "namespace": namespace, "labels": labels},
                   "spec": {"nodeName": "n1"}, "status": {"phase": "Running"}} for pod in pods]
    return {"kind": "List", "items": items}


class Hits(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def export(self, tool, faults, *more, cart=None, cluster=None, **scenario):
        """The objects, which fit the tool's schema. What was left out is in self.said."""
        components = {"web": {"needs": "cart"}, "api": {"needs": "cart"}, "cart": cart or {"replicas": 3}}
        path = self.folder / "shop.yaml"
        path.write_text(yaml.safe_dump({
            "scenario": "shop", "horizon": "10min", "components": components, "capabilities": {"buy": "web", "sell": "api"},
            "users": {"customers": {"rate": "0.1/s", "uses": ["buy", "sell"]}}, "faults": faults, **scenario}))
        if cluster:
            (self.folder / "cluster.json").write_text(json.dumps(cluster))
            more += ("--cluster", self.folder / "cluster.json")
        done = subprocess.run([CHOKEPOINT, "export", path, "--as", tool, "--role", "arn:aws:iam::111122223333:role/r", *more],
                              capture_output=True, text=True, check=False)
        self.said, self.text = done.stderr, done.stdout
        self.assertTrue(done.returncode == 0 or "left out: " in done.stderr, done.stderr)
        objects = list(yaml.safe_load_all(done.stdout))
        for one in objects:
            jsonschema.validate(one, yaml.safe_load((SCHEMAS / f"{tool}.yaml").read_text()))
        return objects

    def test_each_number_of_replicas_is_hit_exactly(self):
        for size in (2, 3, 7):
            pods = rules.replicas("cart", size) + rules.replicas("web", 2)
            for count in range(1, size + 1):
                for how in ({"down": [f"cart/{i}" for i in range(count)]}, {"down": "cart", "share": f"{100 * count // size}%"}):
                    with self.subTest(size=size, how=how):
                        [experiment] = self.export("chaos-mesh", {"lost": fault(**how)}, cart={"replicas": size})
                        self.assertEqual(rules.chaos_mesh_hits(experiment["spec"], pods), (pods[:size], {count}))
                        [template] = self.export("aws-fis", {"lost": fault(**how)}, cart={"replicas": size})
                        [target] = template["targets"].values()
                        self.assertEqual(rules.fis_hits(target, pods), (pods[:size], count))

    def test_a_share_of_errors_needs_whole_pods(self):
        pods = rules.replicas("cart", 3)
        for share, count in (("33%", 1), ("67%", 2), ("100%", 3), ("5%", None), ("50%", None)):
            made = self.export("chaos-mesh", {"errors": fault(failing="cart", share=share)}, "--name", "cart=cart:8080")
            self.assertEqual([rules.chaos_mesh_hits(one["spec"], pods)[1] for one in made], [{count}] if count else [])
            self.assertIn("spares those that are open" if count else "use --as istio", self.text + self.said)

    def test_http_errors_must_not_hit_the_calls_of_the_pod(self):
        ports = ("--name", "web=web:8080", "--name", "cart=cart:8080")
        self.assertEqual(self.export("chaos-mesh", {"errors": fault(failing="web")}, *ports), [])
        self.assertIn("its own calls to cart use port 8080", self.said)

    def test_a_replica_with_a_role_is_named_or_left_out(self):
        pods = rules.replicas("cart", 3, namespace="shop")
        primary = {"primary-lost": fault(down="cart/0")}
        for tool in ("chaos-mesh", "aws-fis"):
            self.assertEqual(self.export(tool, primary, cart=DATABASE), [])
            self.assertIn("add --name cart/0=NAME", self.said)
        self.assertEqual(self.export("istio", {"late": fault(slow="cart/0", by="1s")}, cart=DATABASE), [])

        [experiment] = self.export("chaos-mesh", primary, cart=DATABASE, cluster=cluster_of(pods, kind="StatefulSet"))
        self.assertEqual(rules.chaos_mesh_hits(experiment["spec"], pods), ([pods[0]], {1}))
        [experiment] = self.export("chaos-mesh", primary, "--name", "cart/0=cart-2", cart=DATABASE)
        self.assertEqual(rules.chaos_mesh_hits(experiment["spec"], pods, "shop"), ([pods[2]], {1}))
        [template] = self.export("aws-fis", primary, "--name", "cart/0=cart-2", cart=DATABASE)
        self.assertEqual([rules.fis_hits(one, pods) for one in template["targets"].values()], [([pods[2]], 1)])

    def test_two_faults_must_not_draw_the_same_replica(self):
        faults = {"first": fault(down="cart/0", lasts="5min"), "second": fault("2min", down="cart/1")}
        for tool in ("chaos-mesh", "aws-fis"):
            self.assertEqual(len(self.export(tool, faults)), 1)
            self.assertRegex(self.said, "^left out: second .* could draw the same")
            self.export(tool, faults, "--name", "cart/0=cart-0", "--name", "cart/1=cart-1")
            self.assertEqual(self.said, "")

    def test_a_cluster_with_another_number_of_pods_is_refused(self):
        cluster = cluster_of(rules.replicas("cart", 2))
        self.assertEqual(self.export("chaos-mesh", {"lost": fault(down=["cart/0", "cart/1"])}, cluster=cluster), [])
        self.assertIn("the cluster runs 2 pods of it, the scenario 3", self.said)

    def test_racks_become_the_pods_that_they_hold(self):
        pods = rules.replicas("cart", 8, ZONES) + rules.replicas("web", 2, ZONES)
        [experiment] = self.export("chaos-mesh", {"racks": fault(down="zone-a", share="50%")},
                                   cart={"replicas": 8, "in": ZONES}, places={zone: {"racks": 4} for zone in ZONES})
        self.assertEqual(rules.chaos_mesh_hits(experiment["spec"], pods), (pods[:8:2], {2}))

    def test_a_zone_has_pods_of_all_namespaces_of_the_scenario(self):
        cart, web = rules.replicas("cart", 4, ZONES, "back"), rules.replicas("web", 2, ZONES, "front")
        [experiment] = self.export("chaos-mesh", {"zone": fault(down="zone-a")}, cart={"replicas": 4, "in": ZONES},
                                   places=ZONES, cluster=cluster_of(cart, web))
        self.assertEqual(rules.chaos_mesh_hits(experiment["spec"], cart + web)[0], [cart[0], cart[2], web[0]])

    def test_a_delay_acts_once_on_calls_through_a_service(self):
        web, api, cart = (rules.Replica(name, name) for name in ("web", "api", "cart"))
        for target, of_api in (("web/cart", 0), ("cart", 1)):
            [experiment] = self.export("chaos-mesh", {"late": fault(slow=target, by="300ms")})
            delays = [rules.chaos_mesh_delays(experiment["spec"], [web, api, cart], one, cart) for one in (web, api)]
            self.assertEqual(delays, [1, of_api], target)

    def test_callers_reach_an_alternative_without_passing_its_choice(self):
        late = {"late": fault(slow="cart", by="300ms")}
        components = {"web": {"needs": "carts"}, "api": {}, "carts": {"one_of": ["cart", "spare"]}, "cart": {}, "spare": {}}
        web, cart = (rules.Replica(name, name) for name in ("web", "cart"))
        [experiment] = self.export("chaos-mesh", late, components=components)
        self.assertEqual(rules.chaos_mesh_delays(experiment["spec"], [web, cart], web, cart), 1)
        self.assertEqual(self.export("istio", late, components=components, capabilities={"buy": "carts", "sell": "api"}), [])
        self.assertIn("add --gateway", self.said)

    def test_istio_writes_no_part_of_a_fault_that_it_leaves_out(self):
        components = {"web": {"needs": ["cart", "store"]}, "api": {}, "cart": {"software": "v1"},
                      "store": {"software": "v1", "type": "database"}}
        made = self.export("istio", {"bug": fault(down="v1"), "late": fault(slow="cart", by="1s")}, components=components)
        self.assertEqual([one["metadata"]["name"] for one in made], ["late-cart"])
        self.assertNotIn("bug starts", self.text)

    def test_a_fault_between_zones_needs_pods_on_both_sides(self):
        layout = {"cart": {"type": "database", "in": "zone-a", "standby": "zone-b"}, "places": [*ZONES, "empty"]}
        [experiment] = self.export("chaos-mesh", {"late": fault(slow="zone-a", by="1s")}, **layout)
        self.assertEqual(list(experiment["spec"]["target"]["selector"]["nodeSelectors"].values()), ["zone-b"])
        self.assertEqual(self.export("chaos-mesh", {"split": fault(cut_off="zone-a", towards="empty")}, **layout), [])

    def test_a_region_is_the_zones_that_the_cluster_has(self):
        cluster = cluster_of(rules.replicas("cart", 2, ZONES))
        cluster["items"] += [{"apiVersion": "v1", "kind": "Node",
                              "metadata": {"name": zone, "labels": {"topology.kubernetes.io/zone": zone}}} for zone in ZONES]
        zones = [f"eu/{zone}" for zone in ZONES]
        made = self.export("chaos-mesh", {"lost": fault(down="eu")}, cart={"in": zones}, places=["eu", *zones], cluster=cluster)
        self.assertEqual([zone for one in made for zone in one["spec"]["selector"]["nodeSelectors"].values()], ZONES)

    def test_istio_needs_a_caller_in_the_mesh(self):
        components = {"web": {"needs": "cdn"}, "api": {}, "cdn": {"type": "external", "needs": "cart"},
                      "cart": {"type": "external"}}
        made = self.export("istio", {"lost": fault(down="cart")}, "--name", "cart=c.example.com", components=components)
        self.assertEqual(made, [])
        self.assertIn("outside the mesh", self.said)

    def test_a_share_of_one_need_is_a_share_of_its_requests(self):
        some = {"some": fault(down="web/cart", share="30%")}
        self.assertEqual(self.export("chaos-mesh", some), [])
        [service] = self.export("istio", some)
        abort = rules.istio_fault(service, "cart.default.svc.cluster.local", "web")["abort"]
        self.assertEqual(abort["percentage"], {"value": 30})

    def test_istio_has_one_virtual_service_for_the_callers_of_one_fault(self):
        cart = rules.replicas("cart", 3, namespace="back")
        cluster = cluster_of(cart, *(rules.replicas(name, 2, namespace="front") for name in ("web", "api")))
        [service] = self.export("istio", {"late": fault(slow=["web/cart", "api/cart"], by="1s", every="4min")}, cluster=cluster)
        hit = [caller for caller in ("web", "api", "batch") if rules.istio_fault(service, "cart.back.svc.cluster.local", caller)]
        self.assertEqual(hit, ["web", "api"])

    def test_istio_reaches_users_only_with_their_gateway(self):
        errors = {"errors": fault(failing="web")}
        self.assertEqual(self.export("istio", errors), [])
        self.assertIn("add --gateway GATEWAY=HOST", self.said)
        [service] = self.export("istio", errors, "--gateway", "edge/public=shop.example.com")
        self.assertTrue(rules.istio_fault(service, "shop.example.com", gateway="edge/public"))
        self.assertTrue(rules.istio_fault(service, "web.default.svc.cluster.local", "load"))
        [service] = self.export("istio", errors, "--gateway", "mesh")
        self.assertTrue(rules.istio_fault(service, "web.default.svc.cluster.local", "load"))

    def test_http_faults_are_left_out_for_other_protocols(self):
        errors, types = {"errors": fault(failing="cart")}, {"store": {"type": "database"}}
        for tool in ("istio", "chaos-mesh"):
            for cart, name in (({"type": "database"}, "cart:80"), ({"type": "cache"}, "cart:80"), ({"type": "store"}, "cart:80"),
                               ({"software": "mysql"}, "cart:80"), ({"replicas": 1}, "cart:6379"), ({"replicas": 1}, "cart:443")):
                with self.subTest(tool=tool, cart=cart, name=name):
                    self.assertEqual(self.export(tool, errors, "--name", f"cart={name}", cart=cart, types=types), [])
                    self.assertIn("only plain HTTP", self.said)
            self.assertTrue(self.export(tool, errors, "--name", "cart=elasticsearch:9200", cart={"type": "database"}))

    def test_the_protocol_of_a_service_decides(self):
        for port, kind, count in (({"appProtocol": "http"}, "database", 1), ({"name": "tcp-cart"}, "service", 0)):
            cluster = cluster_of(*(rules.replicas(name, 1) for name in ("web", "api", "cart")))
            cluster["items"].append({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "cart", "namespace": "default"},
                                     "spec": {"selector": {"app": "cart"}, "ports": [{"port": 80, **port}]}})
            made = self.export("istio", {"lost": fault(down="cart")}, cart={"type": kind}, cluster=cluster)
            self.assertEqual(len(made), count, self.said)

    def test_an_external_component_needs_its_host_name(self):
        late, external = {"late": fault(slow="cart", by="1s")}, {"type": "external"}
        for tool in ("istio", "chaos-mesh"):
            self.assertEqual(self.export(tool, late, cart=external), [])
            self.assertIn("--name cart=HOST", self.said)
        [service] = self.export("istio", late, "--name", "cart=cart.example.com", cart=external)
        self.assertTrue(rules.istio_fault(service, "cart.example.com", "web"))

    def test_a_place_needs_own_replicas_and_for_aws_its_zone(self):
        lost = {"lost": fault(down="zone-a")}
        for tool in ("chaos-mesh", "aws-fis"):
            self.assertEqual(self.export(tool, lost, cart={"type": "external", "in": "zone-a"}, places=ZONES), [])
            self.assertIn("none of your own components", self.said)
        self.assertEqual(self.export("aws-fis", lost, cart={"in": ZONES}, places=ZONES), [])
        for zone in ("eu-west-1a", "use1-az4"):
            self.assertTrue(self.export("aws-fis", lost, "--name", f"zone-a={zone}", cart={"in": ZONES}, places=ZONES))

    def test_aws_fis_stays_within_its_quotas_and_keeps_the_times(self):
        cases = {"20 actions": [(1 + 10 * i, 5) for i in range(12)], "10 actions": [(1, 5)] * 11 + [(3, 1)],
                 "12 hours": [(1, 5), (661, 60), (662, 60)]}
        for quota, times in cases.items():
            faults = {f"f{i:02}": fault(f"{at}min", f"{lasts}min", down="cart") for i, (at, lasts) in enumerate(times)}
            [template] = self.export("aws-fis", faults, horizon="13h")
            spans = rules.fis_schedule(template)
            self.assertIn(quota, self.said)
            self.assertLessEqual(len(spans), 20)
            self.assertLessEqual(max(end for _, end in spans.values()), 12 * 60)
            self.assertLessEqual(max(sum(a <= at < b for a, b in spans.values()) for at, _ in spans.values()), 10)
            for name, (at, lasts) in zip(faults, times):
                if f"left out: {name} " not in self.said:
                    self.assertEqual(spans[f"{name}-cart"], (at - 1, at - 1 + lasts))

    def test_names_of_objects_are_valid_and_differ(self):
        names = ["x-", "x", "x--", "y" * 62 + "-a", "y" * 62 + "-b"]
        for step in (0, 1):  # separate experiments, and a workflow
            faults = {name: fault(f"{1 + i * step}min", down="cart") for i, name in enumerate(names)}
            for tool in ("chaos-mesh", "istio", "aws-fis"):
                made = self.export(tool, faults, scenario="shop-")
                self.assertEqual(self.said, "")
                found = [one["metadata"]["name"] for one in made if "metadata" in one]
                found += [part["name"] for one in made for part in one.get("spec", {}).get("templates", [])]
                found += [name for one in made for name in one.get("actions", {})]
                self.assertGreaterEqual(len(found), len(names))
                self.assertEqual(len(found), len(set(found)))
                for label in (part for name in found for part in name.lower().split(".")):
                    self.assertTrue(re.fullmatch("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?", label), label)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
