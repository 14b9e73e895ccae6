"""A cluster of one node for the rendered Helm chart. The pods are real, in containerd. A mock of the API server keeps their
objects, enforces the chart's roles, and does the work of their StatefulSet. A mock of kubectl leads to the controller."""

import base64
import http.server
import json
import os
import shutil
import ssl
import subprocess
import threading
import time
import urllib.parse
import urllib.request

import yaml
from network import wait

PATIENCE = 60  # seconds
SERVICE = "10.96.0.10"
KINDS = {"pods": "Pod", "nodes": "Node", "services": "Service", "configmaps": "ConfigMap", "endpointslices": "EndpointSlice",
         "deployments": "Deployment", "statefulsets": "StatefulSet", "daemonsets": "DaemonSet"}
PAGE = 2  # a server may send fewer items than the limit
WEB = ["python3", "-m", "http.server", "8080"]
POD = {"nodeName": "node-1", "volumes": [{"name": "features", "configMap": {"name": "features"}}],
       "containers": [{"name": "web", "ports": [{"containerPort": 8080}],
                       "volumeMounts": [{"name": "features", "mountPath": "/etc/shop"}]}]}
KUBECTL = """#!/bin/sh
case "$1 $2" in
  "get secret") for file in ca.crt tls.crt tls.key; do cat {folder}/operator/$file; printf '|'; done ;;
  port-forward*) echo 'Forwarding from 127.0.0.1:7443 -> 7443'; exec sleep infinity ;;
esac
"""


def merge(target, patch):
    for key, value in patch.items():
        if value is None:
            target.pop(key, None)
        elif isinstance(value, dict):
            merge(target.setdefault(key, {}), value)
        else:
            target[key] = value


def rights_in(chart):
    """Namespace, resource and verb of each right of the controller's account. The namespace of a node is empty."""
    bound = {(one["metadata"].get("namespace"), one["roleRef"]["name"]) for one in chart if one["kind"].endswith("RoleBinding")
             and any(subject["name"] == "chokepoint-controller" for subject in one["subjects"])}
    return {(one["metadata"].get("namespace", ""), resource, verb) for one in chart
            if one["kind"].endswith("Role") and (one["metadata"].get("namespace"), one["metadata"]["name"]) in bound
            for rule in one["rules"] for resource in rule["resources"] for verb in rule["verbs"]}


def serve(address, answer, context=None):
    """`answer` gets the method, the path and the body, and gives the status and a value for JSON."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def respond(self):
            sent = self.rfile.read(int(self.headers["Content-Length"] or 0))
            status, value = answer(self.command, self.path, json.loads(sent or "{}"))
            body = json.dumps(value).encode()
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            if status == 429:
                self.send_header("Retry-After", "1")
            self.end_headers()
            self.wfile.write(body)

        do_GET = do_PATCH = do_POST = do_DELETE = respond  # noqa: N815

        def log_message(self, *_):
            pass

    server = http.server.ThreadingHTTPServer(address, Handler)
    if context:
        server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()


class MockCluster:
    def __init__(self, node, chart, programs):
        self.node, self.folder, self.programs = node, node.folder, programs
        self.rights, self.used, self.changes, self.waiting = rights_in(chart), set(), [], []
        self.lock, self.requests, self.births, self.daemons = threading.RLock(), 0, 0, []
        self.events, self.limited_at, self.stop_map = [], None, {}
        self.is_stop_unreadable = False
        self.objects = {kind: {} for kind in KINDS}
        self.add("nodes", "node-1", {"topology.kubernetes.io/zone": "zone-a"})
        self.add("services", "web", spec={"clusterIP": SERVICE, "selector": {"app": "web"},
                                          "ports": [{"port": 80, "targetPort": 8080}]})
        self.add("configmaps", "features", data={"features.json": '{"flags": [{"name": "cart", "on": true}]}'})
        self.add("endpointslices", "kube-dns-x1", {"kubernetes.io/service-name": "kube-dns"},
                 endpoints=[{"addresses": ["10.244.0.2"], "nodeName": "node-1"}])["metadata"]["namespace"] = "kube-system"
        self.write_files(chart)
        subprocess.run(["ip", "addr", "add", SERVICE, "dev", "lo"], check=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.folder / "controller/tls.crt", self.folder / "controller/tls.key")
        serve(("127.0.0.1", 6443), self.answer_as_api, context)
        serve((SERVICE, 80), self.answer_as_service)
        self.environment = {**os.environ, "PATH": f"{self.folder}:{os.environ['PATH']}", "NODE_NAME": "control",
                            "KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": "6443"}

    def write_files(self, chart):
        """What the kubelet would mount, with the paths of this test."""
        for one in chart:
            role = one["metadata"]["name"].removeprefix("chokepoint-").removesuffix("-config")
            if one["kind"] != "Secret":
                continue
            decoded = {name: base64.b64decode(text).decode() for name, text in one.get("data", {}).items()}
            for name, content in (decoded | one.get("stringData", {})).items():
                (self.folder / role).mkdir(exist_ok=True)
                (self.folder / role / name).write_text(content.replace("/etc/chokepoint", str(self.folder / role)))
        (self.folder / "controller/token").write_text("secret")
        (self.folder / "controller/namespace").write_text("chokepoint")
        self.configure("controller", state=f"{self.folder}/history", cluster={"service_account": f"{self.folder}/controller"})
        self.configure("agent", state=f"{self.folder}/journal", kubernetes=str(self.node.socket),
                       controller={"address": "127.0.0.1:7443"})
        (self.folder / "kubectl").write_text(KUBECTL.format(folder=self.folder))
        (self.folder / "kubectl").chmod(0o755)

    def configure(self, role, **changes):
        path = self.folder / role / f"{role}.yaml"
        config = yaml.safe_load(path.read_text())
        merge(config, changes)
        path.write_text(yaml.safe_dump(config))

    def command(self, role, *words):
        return [self.programs / f"chokepoint-{role}", *words, "--config", self.folder / role / f"{role}.yaml"]

    def start(self, role, *words):
        with open(self.folder / f"{role}.log", "wb") as log:
            self.daemons.append(subprocess.Popen(self.command(role, "run", *words), env=self.environment, stderr=log))

    def stop(self):
        for daemon in self.daemons:
            daemon.terminate()
            daemon.wait()

    def add(self, kind, name, labels=None, **rest):
        metadata = {"name": name, "uid": name, "resourceVersion": "1", "labels": labels or {}}
        self.objects[kind][name] = {"metadata": metadata | ({} if kind == "nodes" else {"namespace": "shop"}), "spec": {}, **rest}
        return self.objects[kind][name]

    def start_pod(self, name):
        """Returns its address. The API does not list it yet."""
        pod = self.node.run_pod(name, {"app": "web"})
        self.node.run(pod, "web", WEB)
        assert wait(lambda: self.is_serving(self.node.address(pod)), PATIENCE)
        return self.node.address(pod)

    def list_pod(self, name, address):
        """A successor has the name and the containers of its predecessor, and a new UID."""
        with self.lock:
            self.births += 1
            made = self.add("pods", name, {"app": "web"}, spec=POD, status={"phase": "Running", "podIP": address})
            made["metadata"].update(uid=str(self.births),
                                    ownerReferences=[{"kind": "StatefulSet", "name": "web", "controller": True}])

    @staticmethod
    def is_serving(address):
        try:
            urllib.request.urlopen(f"http://{address}:8080/", timeout=2).close()
            return True
        except OSError:
            return False

    def answer_as_service(self, *_):
        """It tries each pod in turn."""
        addresses = [pod["status"]["podIP"] for pod in list(self.objects["pods"].values())]
        self.requests += 1
        turn = self.requests % max(1, len(addresses))
        return 200 if any(map(self.is_serving, addresses[turn:] + addresses[:turn])) else 503, ""

    def answer_as_api(self, method, target, body):
        url = urllib.parse.urlsplit(target)
        words = url.path.partition("/v1/")[2].split("/")
        space, words = (words[1], words[2:]) if words[0] == "namespaces" else ("", words)
        kind, name, part = [*words, "", ""][:3]
        verb = {"GET": "get" if name else "list", "POST": "create"}.get(method, method.lower())
        right = (space, f"{kind}/{part}" if part else kind, verb)
        if right not in self.rights:
            right = ("", *right[1:])  # a ClusterRole covers all namespaces
        self.used.add(right)
        if right not in self.rights:
            return 403, {"message": f"forbidden: {right}"}
        if (space, name) == ("chokepoint", "chokepoint-stop"):
            if self.is_stop_unreadable:
                return 500, {"message": "etcd is unavailable"}
            merge(self.stop_map, body)
            return 200, self.stop_map
        with self.lock:
            return self.obey(verb, kind, name, dict(urllib.parse.parse_qsl(url.query)), body)

    def obey(self, verb, kind, name, query, body):
        if kind == "events":
            self.events.append(body)
            return 201, body
        if verb == "create" and not self.limited_at:
            self.limited_at = time.monotonic()
            return 429, "Too many requests"
        assert not self.limited_at or time.monotonic() >= self.limited_at + 1, "Retry-After was ignored"
        if verb == "list":
            label, first = query.get("labelSelector"), len(query.get("continue", ""))
            items = [one for one in self.objects[kind].values() if not label or label in one["metadata"]["labels"]]
            more = {"continue": "+" * (first + PAGE)} if first + PAGE < len(items) else {}
            return 200, json.loads(json.dumps({"kind": f"{KINDS[kind]}List", "metadata": more,
                                               "items": items[first:first + PAGE]}))
        if kind == "statefulsets":
            for pod in self.objects["pods"]:
                self.list_pod(pod, self.objects["pods"][pod]["status"]["podIP"])
            return 200, {}
        if (one := self.objects[kind].get(name)) is None:
            return 404, {"message": "not found"}
        if verb == "patch":
            merge(one, body)
            self.changes.append(json.loads(json.dumps(one)))
        elif verb != "get":
            del self.objects[kind][name]
            self.waiting.append((name, one["status"]["podIP"]))
        if not self.objects["nodes"]["node-1"]["spec"].get("unschedulable"):
            while self.waiting:
                self.list_pod(*self.waiting.pop())
        return 200, one


def rendered(chart, *values):
    """The objects of the chart."""
    command = [shutil.which("helm"), "template", "chokepoint", chart, "--set", "namespaces={shop}", *values]
    return [one for one in yaml.safe_load_all(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout) if one]
