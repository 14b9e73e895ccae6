"""The import writes ejection, shards and restart back-off where files state them, and asks about memory."""

import json
import unittest

import yaml
from repository_test import Repository, custom, server

NGINX_DEFAULTS = {"after": 1, "within": "10s", "for": "10s", "errors": False}


def service(name, **spec):
    return custom("v1", "Service", name, selector={"app": name}, **spec)


def workload(name, replicas=2, kind="Deployment", **container):
    made = server(name, replicas) | {"kind": kind}
    made["spec"]["template"]["spec"]["containers"][0].update(container)
    return made


def variables(**values):
    return [{"name": name, "value": value} for name, value in values.items()]


class Drafts(Repository):
    def components(self):
        """Imports the folder. The draft must load, and have no field that is ignored."""
        self.text = self.command("import", ".")
        self.draft = yaml.safe_load(self.text)
        self.file = self.root / "draft.yaml"
        self.file.write_text(self.text)
        self.assertNotIn("warning: '", self.command("check", str(self.file)) + self.said)
        return self.draft["components"]

    def search(self, *words):
        return json.loads(self.command("search", str(self.file), "--max-failures", "1", "--json", *words))[0]

    def confirmed_weak_points(self):
        return {name for one in self.search().get("findings", []) if not one.get("question")
                and not one.get("is_inherent") for name in one.get("weak_points", [])}

    def play(self, fault):
        faults = {"one": {"at": "1min", "for": "5min", **yaml.safe_load("{%s}" % fault)}}
        self.file.write_text(yaml.safe_dump(self.draft | {"faults": faults}))
        return self.command("run", str(self.file))

    def assumptions(self, part):
        return [one for one in self.draft["assumptions"].values() if part in one["text"]]


class Nginx(Drafts):
    def proxied(self, servers=("", "", ""), location="", outside="", **app):
        upstream = "".join(f"  server app{number}:8000 {rest};\n" for number, rest in enumerate(servers))
        self.write("nginx/upstream.conf", "upstream shop {\n%s  # server old:8000;\n}\n" % upstream)
        self.write("nginx/site.conf", '%s\nserver {\n  location ~ "^/a{2}#" { return 404; }\n'
                   "  location / { proxy_set_header Host $host; proxy_pass http://shop$uri; %s }\n}\n"
                   % (outside, location))
        services = {f"app{number}": {"image": "shop", **app} for number in range(len(servers))}
        services["proxy"] = {"image": "nginx", "ports": ["80:80"], "volumes": ["./nginx:/etc/nginx/conf.d"]}
        if app:
            services["payment"] = {"image": "payment", "scale": 2}
        self.write("compose.yaml", {"services": services})
        components = self.components()
        (name, need), = components["proxy"]["needs"].items()
        return components[name].get("ejects"), need

    def test_defaults_are_facts(self):
        self.assertEqual(self.proxied(),
                         (NGINX_DEFAULTS, {"timeout": "1min", "retries": {"attempts": 2, "errors": False, "next_replica": True}}))
        self.assertRegex(self.text, r"ejects: .*# configured")

    def test_stated_values_count_and_the_nearest_wins(self):
        ejects, need = self.proxied(
            ["max_fails=3 fail_timeout=1m"] * 3, "proxy_read_timeout 2; proxy_next_upstream_tries 2;",
            "proxy_read_timeout 9s; proxy_connect_timeout 500ms; proxy_next_upstream error timeout http_500;")
        self.assertEqual(ejects, {"after": 3, "within": "1min", "for": "1min"})
        self.assertEqual(need, {"timeout": "2s", "connect_timeout": "500ms", "retries": {"attempts": 1, "next_replica": True}})

    def test_what_turns_ejection_or_retries_off(self):
        for rest in ("max_fails=0", "fail_timeout=0", "max_fails=${FAILS}"):
            self.assertIsNone(self.proxied([rest] * 2)[0], rest)
        self.assertEqual(self.proxied([""]), (None, {"timeout": "1min"}))
        self.assertEqual(self.proxied(location="proxy_next_upstream off;"), (NGINX_DEFAULTS, {"timeout": "1min"}))
        self.assertEqual(self.proxied(["max_fails=0", ""])[0], NGINX_DEFAULTS | {"takes_out": "50%"})

    def test_a_timeout_that_may_be_elsewhere_is_no_fact(self):
        for location in ("proxy_read_timeout ${WAIT};", "include /etc/company/proxy.conf;"):
            self.assertNotIn("timeout", self.proxied(location=location)[1], location)

    def test_a_config_map_and_its_stream_block(self):
        def imported(template):
            upstream = "upstream app { least_conn; server app-0.app:80; server app-1.app:80; }"
            proxy = workload("proxy", image="nginx")
            proxy["spec"]["template"]["spec"]["volumes"] = [{"name": "conf", "configMap": {"name": "conf"}}]
            self.write("app.yaml", proxy, service("proxy", type="LoadBalancer"),
                       workload("app", kind="StatefulSet"), service("app"),
                       {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "conf"},
                        "data": {"nginx.conf": template % upstream}})
            return self.components()["app"]

        app = imported("http { %s\nserver { location / { fastcgi_pass app; } } }")
        self.assertEqual((app["ejects"], app["balance"]), (NGINX_DEFAULTS, "least_conn"))
        self.assertNotIn("ejects", imported("stream { %s\nserver { proxy_pass app; } }"))

    def test_search_finds_that_one_slow_dependency_ejects_all_replicas(self):
        def causes(rest):
            self.proxied([rest] * 3, "proxy_read_timeout 1s;", environment={"WEBHOOK_URL": "http://payment"})
            return json.dumps(self.search())

        self.assertIn("callers stop using replicas of app that fail (ejects:", causes(""))
        self.assertNotIn("callers stop using", causes("max_fails=0"))

    def test_its_retries_say_nothing_about_those_of_the_application(self):
        self.proxied(environment={"PAYMENT_URL": "http://payment"})
        row, = (one for one in self.search()["events"] if one["event"] == "gray")
        self.assertEqual((row["answer"], row["weak_point"]), ("ANSWER_FAILS", "app"))
        self.assertNotIn("retries", row["reason"])


class Kubernetes(Drafts):
    def shop(self, *more, replicas=2, **web):
        self.write("app.yaml", workload("web", env=variables(CART_URL="http://cart"), **web),
                   service("web", type="LoadBalancer"), workload("cart", replicas), service("cart"), *more)
        return self.components()

    def ejects(self, replicas, **detection):
        rule = custom("networking.istio.io/v1", "DestinationRule", "cart", host="cart",
                      trafficPolicy={"outlierDetection": detection})
        return self.shop(rule, replicas=replicas)["cart"].get("ejects")

    def test_outlier_detection(self):
        self.assertEqual(self.ejects(10), {"after": 5, "for": "30s", "max": "5min", "takes_out": "10%"})
        self.assertEqual(self.ejects(1, consecutive5xxErrors=0, consecutiveGatewayErrors=2, baseEjectionTime="15m",
                                     maxEjectionPercent=100),
                         {"after": 2, "for": "15min", "takes_out": "100%", "errors": False})
        self.assertIsNone(self.ejects(10, consecutive5xxErrors=0))

    def test_a_tenth_of_few_replicas_is_none(self):
        self.assertIsNone(self.ejects(3, consecutive5xxErrors=7))
        self.assertEqual(len(self.assumptions("ejects nothing")), 1)

    def test_only_liveness_restarts_back_off(self):
        probe = {"httpGet": {"path": "/", "port": 80}}
        self.assertEqual(self.shop(livenessProbe=probe)["web"]["restart_backoff"], {"first": "10s", "max": "5min"})
        self.assertNotIn("restart_backoff", self.shop(readinessProbe=probe)["web"])


class Memcached(Drafts):
    def cached(self, servers, defined=True, setting="MEMCACHED_SERVERS"):
        services = {name: {"image": "memcached"} for name in servers if defined}
        services["stock"] = {"image": "stock", "scale": 2}
        services["web"] = {"image": "web", "ports": ["80"], "scale": 2, "environment": {
            setting: ",".join(f"{name}:11211" for name in servers), "STOCK_URL": "http://stock"}}
        self.write("compose.yaml", {"services": services})
        return {name: (one.get("replicas"), one.get("shard_size"))
                for name, one in self.components().items() if one.get("type") == "cache"}

    def test_a_list_is_one_component_with_shards(self):
        self.assertEqual(self.cached(["mc1", "mc2", "mc3"]), {"mc": (3, 1)})
        self.assertEqual(self.assumptions("several replicas") + self.assumptions("taken for replicas"), [])
        self.assertEqual(self.cached(["mc-shard-1", "mc-shard-2"]), {"mc-shard": (2, 1)})
        self.assertEqual(self.cached(["left", "right"]), {"left": (2, 1)})
        self.assertEqual(list(self.cached(["10.0.0.1", "10.0.0.2"], defined=False).values()), [(2, 1)])
        self.assertEqual(self.cached(["mc"]), {"mc": (1, None)})

    def test_pods_are_shards_only_if_the_client_lists_them(self):
        for servers, shard_size in (("mc-0.mc:11211,mc-1.mc:11211", 1), ("mc:11211", None)):
            cache = workload("mc", kind="StatefulSet", image="memcached", readinessProbe={"tcpSocket": {"port": 11211}})
            self.write("app.yaml", workload("web", env=variables(MEMCACHED_SERVERS=servers)),
                       service("web", type="LoadBalancer"), cache, service("mc"))
            self.assertEqual(self.components()["mc"].get("shard_size"), shard_size)

    def test_a_lost_server_is_an_outage_only_for_its_sessions(self):
        self.cached(["mc1", "mc2", "mc3"])
        self.assertIn("holds  use-web  up ", self.play("down: mc/0"))
        self.assertNotIn("mc", self.confirmed_weak_points())
        self.cached(["mc1", "mc2", "mc3"], setting="SESSION_SERVERS")
        self.assertIn("for 33.3% of the users", self.play("down: mc/0"))
        self.assertIn("mc", self.confirmed_weak_points())


class MemoryLimits(Drafts):
    def limited(self, **limit):
        web = {"image": "web", "ports": ["80"], "scale": 2, "environment": {"STOCK_URL": "http://stock"}}
        self.write("compose.yaml", {"services": {"web": web | limit, "stock": {"image": "stock", "scale": 2} | limit}})
        self.components()
        self.assertNotIn("crashes_above:", self.text)
        return [one["about"] for one in self.assumptions("memory limit")]

    def test_one_question_about_the_services_that_wait(self):
        self.assertEqual(self.limited(mem_limit="256m"), [["web/stock"]])
        self.assertEqual(self.limited(deploy={"resources": {"limits": {"memory": "1G"}}}), [["web/stock"]])
        self.assertEqual(self.limited(mem_limit=0), [])
        (self.folder / "compose.yaml").unlink()
        self.write("app.yaml", service("web", type="LoadBalancer"), workload("stock"), service("stock"),
                   workload("web", env=variables(STOCK_URL="http://stock"), resources={"limits": {"memory": "1Gi"}}))
        self.components()
        self.assertEqual([one["about"] for one in self.assumptions("memory limit")], [["web/stock"]])

    def test_it_is_asked_last_and_only_where_it_matters(self):
        def reasons(*settings):
            words = [word for one in ("components.web.needs.stock={optional: true, timeout: 1s}", *settings)
                     for word in ("--set", one)]
            return {row["event"]: row.get("reason", "") for row in self.search(*words)["events"]}

        self.limited()
        before = reasons()
        self.limited(mem_limit="256m")
        changed = {event: reason for event, reason in reasons().items() if reason != before[event]}
        question = "How many requests fit into the memory of web? State 'crashes_above'."
        self.assertEqual(changed, {"dependency": question, "traffic": question})
        self.assertEqual(reasons("components.web.crashes_above=5000")["dependency"], before["dependency"])

    def test_a_run_names_it_only_when_requests_wait(self):
        self.limited(mem_limit="256m")
        for fault, is_named in (("slow: stock, by: 200ms", True), ("down: stock/0", False)):
            self.assertEqual("memory limit" in self.play(fault), is_named, fault)


if __name__ == "__main__":
    unittest.main()
