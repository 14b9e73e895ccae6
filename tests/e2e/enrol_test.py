#!/usr/bin/python3
"""`chokepoint init --host` writes bundles, and `chokepoint-agent enrol` reads them. Usage: enrol_test.py BIN_FOLDER

No agent starts here: derived_setup_test.py plays game days.
"""

import json
import os
import pathlib
import random
import stat
import subprocess
import sys
import tempfile
import unittest

import yaml

BIN = pathlib.Path(sys.argv[1]).resolve()
SHOP = """
scenario: shop
places: [zone-a, zone-b, zone-c]
components:
  storefront: {in: [zone-a, zone-b], needs: [orders-etcd, features, payment]}
  orders-etcd: {type: database, in: zone-b}
  features: {type: config}
  payment: {type: external}
capabilities: {buy: storefront, browse: storefront}
users: {people: {rate: 10/s, uses: [buy, browse]}}
faults: {zone-b-lost: {every: 1y, for: 10s, down: zone-b}}
"""
HOSTS = ("--host", "a=zone-a", "--host", "b1=zone-b", "--host", "b2=zone-b")
SERVER = """
import os, socket, sys, time
listener = socket.create_server(("127.0.0.1", 0))
if "--pid-file" in sys.argv:
    open(sys.argv[-1], "w").write(str(os.getpid()))
print(listener.getsockname()[1], flush=True)
time.sleep(600)
"""


def container(service, number=1, ports="80/tcp", image="shop"):
    labels = f"com.docker.compose.project=shop,com.docker.compose.service={service}," \
             f"com.docker.compose.container-number={number}"
    return {"Names": f"shop-{service}-{number}", "Ports": ports, "Image": image, "Labels": labels}


class Enrol(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        (self.folder / "shop.yaml").write_text(SHOP)
        self.config = self.folder / "etc/agent.yaml"
        self.containers()

    def containers(self, *listed):
        docker = self.folder / "docker"
        docker.write_text("#!/bin/sh\n" + "".join(f"echo '{json.dumps(one)}'\n" for one in listed))
        docker.chmod(0o755)

    def command(self, program, *words, code=0, answer=""):
        done = subprocess.run([BIN / program, *words], cwd=self.folder, capture_output=True, input=answer, text=True,
                              errors="replace", check=False, timeout=100,
                              env={**os.environ, "PATH": f"{self.folder}:{os.environ['PATH']}"})
        if code is not None:
            self.assertEqual(done.returncode, code, f"{words}\n{done.stdout}{done.stderr}")
        self.code = done.returncode
        return done.stdout + done.stderr

    def init(self, *words, code=0):
        return self.command("chokepoint", "init", "shop.yaml", *words, code=code)

    def init_hosts(self):
        return self.init(*HOSTS, "--controller", "127.0.0.1:7000", "--probe", "buy=http://127.0.0.1:1/buy?a=b")

    def enrol(self, *words, bundle="gameday/a.bundle", **more):
        return self.command("chokepoint-agent", "enrol", bundle, "--config", self.config, "--no-start", *words, **more)

    def enrolled(self, *words, **more):
        self.enrol("--yes", "--interface", "none", *words, **more)
        self.command("chokepoint", "check", self.config)
        return self.read(self.config)

    def read(self, name):
        return yaml.safe_load((self.folder / name).read_text())

    def serve(self, script, *words):
        (self.folder / script).write_text(SERVER)
        server = self.enterContext(subprocess.Popen([sys.executable, script, *words], cwd=self.folder,
                                                    stdout=subprocess.PIPE))
        self.addCleanup(server.kill)
        return int(server.stdout.readline())

    def test_init_writes_the_whole_request_of_a_probe(self):
        self.init(*HOSTS, "--controller", "127.0.0.1:7000", "--probe", "buy=http://127.0.0.1:1/buy",
                  "--send", 'buy={"item": 1}', "--contains", "buy=paid")
        self.assertEqual(self.read("gameday/controller.yaml")["probes"]["buy"]["http"],
                         {"url": "http://127.0.0.1:1/buy", "method": "POST", "body": '{"item": 1}', "contains": "paid"})

    def test_init_writes_certificates_and_private_bundles(self):
        said = self.init_hosts()
        self.assertIn("chokepoint gameday run shop.yaml --fault zone-b-lost", said)
        self.assertIn("no host is in zone-c", said)
        self.assertIn("nothing watches browse", said)
        controller = self.read("gameday/controller.yaml")
        self.assertEqual(controller["blast_radius"], 2)
        self.assertEqual(controller["probes"], {"buy": {"http": "http://127.0.0.1:1/buy?a=b"}})
        bundle = self.read("gameday/a.bundle")
        self.assertEqual({name for name, one in bundle["components"].items() if one["expected"]},
                         {"storefront", "features", "payment"})
        self.assertEqual(stat.S_IMODE((self.folder / "gameday/a.bundle").stat().st_mode), 0o600)
        keys = [path.name for path in (self.folder / "gameday/pki").glob("*.key")
                if path.read_text().splitlines()[1] in (self.folder / "gameday/a.bundle").read_text()]
        self.assertEqual(keys, ["a.key"])
        certificate = subprocess.run(["openssl", "x509", "-text"], input=bundle["certificate"], text=True,
                                     capture_output=True, check=True).stdout
        self.assertIn("/chokepoint/agent/a\n", certificate)
        self.command("chokepoint", "check", "gameday/a.bundle", "gameday/controller.yaml", "gameday/first.yaml")

    def test_init_keeps_a_loopback_address_and_says_where_it_listens(self):
        for number, (address, listen) in enumerate([
                ("127.0.0.1:7000", "127.0.0.1:7000"), ("127.0.0.2", "127.0.0.2:7443"), ("[::1]:7000", "[::1]:7000"),
                ("localhost:7000", "127.0.0.1:7000"), ("192.0.2.7:7000", "0.0.0.0:7000"), ("2001:db8::7", "[::]:7443")]):
            with self.subTest(address):
                said = self.init(*HOSTS, "--controller", address, "--out", f"out-{number}")
                self.assertEqual(self.read(f"out-{number}/controller.yaml")["listen"], listen)
                self.assertIn(f"will listen on {listen}", said)
                self.assertIn(f"metrics will be on {self.read(f'out-{number}/controller.yaml')['http']}", said)

    def test_init_refuses_bad_flags_and_writes_nothing(self):
        address = ("--controller", "127.0.0.1")
        for words, message in [(("--host", "a", *address), "NAME=PLACE"), (("--host", "a=zone-d", *address), "zone-a"),
                               (("--host", "a=edge", *address), "add it to 'places', or choose from: zone-a"),
                               (("--host", "../a=zone-a", *address), "../a"),
                               (("--host", "operator=zone-a", *address), "taken"),
                               ((*HOSTS, "--host", "a=zone-c", *address), "taken"),
                               ((*HOSTS, "--controller", "a b"), "HOST:PORT"),
                               ((*HOSTS, "--controller", "a:70000"), "HOST:PORT"),
                               ((*HOSTS, *address, "--probe", "bui=http://a/"), "did you mean 'buy'"),
                               ((*HOSTS, *address, "--probe", "buy=a/b"), "CAPABILITY=URL"),
                               ((*HOSTS, "--renew"), "no certificates")]:
            with self.subTest(words):
                self.assertIn(message, self.init(*words, code=2))
                self.assertFalse((self.folder / "gameday").exists())

    def test_init_keeps_an_existing_folder(self):
        self.init_hosts()
        before = (self.folder / "gameday/pki/ca.key").read_text()
        self.assertIn("--renew", self.init(*HOSTS, "--controller", "127.0.0.1", code=2))
        self.init("--renew", "--host", "c=zone-c")
        self.assertEqual((self.folder / "gameday/pki/ca.key").read_text(), before)
        self.assertEqual(self.read("gameday/c.bundle")["address"], "127.0.0.1:7000")

    def test_writes_nothing_until_the_owner_agrees(self):
        self.init_hosts()
        port = self.serve("storefront.py")
        for answer in ("", "n\n", "yesterday\n"):
            said = self.enrol("--interface", "none", answer=answer, code=2)
            self.assertRegex(said, f"storefront +delay or break connections to port {port}, "
                                   "and break all other connections of storefront\n")
            self.assertRegex(said, rf"storefront +pause the process at port {port} \(/")
            self.assertIn("--file features=PATH\n  --calls payment=HOST:PORT\n", said)
            self.assertFalse(self.config.parent.exists())
        self.enrol("--interface", "none", answer="y\n")
        config = self.read(self.config)
        self.assertEqual((config["agent"], config["places"], config["services"]),
                         ("a", ["zone-a"], {"storefront": {"port": port, "process": "storefront"}}))
        self.assertEqual(config["processes"], {"storefront": {"port": port, "executable": os.path.realpath(sys.executable)}})
        self.assertEqual(stat.S_IMODE(os.stat(config["controller"]["key"]).st_mode), 0o600)

    def test_adds_what_it_cannot_find(self):
        self.init_hosts()
        port = self.serve("other.py", "--pid-file", "other.pid")
        (self.folder / "real.json").write_text("{}")
        (self.folder / "link.json").symlink_to("real.json")
        config = self.enrolled("--target", f"storefront={port}", "--file", "features=link.json",
                               "--calls", "payment=192.0.2.7:443", "--http", "storefront",
                               "--reload", "features=storefront:USR1")
        self.assertEqual(config["services"], {"storefront": {"port": port, "process": "storefront", "speaks": "http"},
                                              "payment": {"address": "192.0.2.7", "port": 443}})
        self.assertEqual(config["files"], {"features": {"path": str(self.folder / "real.json"), "format": "json",
                                                        "reload": "storefront", "signal": "USR1"}})
        self.assertEqual(config["processes"]["storefront"], {
            "pid_file": str(self.folder / "other.pid"), "executable": os.path.realpath(sys.executable),
            "restart": [sys.executable, "other.py", "--pid-file", "other.pid"]})

    def test_guesses_no_restart_command_and_no_twin(self):
        self.init_hosts()
        (self.folder / "wrapper.sh").write_text(f"echo $$ > server.pid; exec {sys.executable} storefront.py")
        (self.folder / "storefront.py").write_text(SERVER)
        server = self.enterContext(subprocess.Popen(["sh", "wrapper.sh"], cwd=self.folder, stdout=subprocess.PIPE))
        self.addCleanup(server.kill)
        server.stdout.readline()
        self.assertNotIn("restart", self.enrolled()["processes"]["storefront"])
        self.serve("storefront.py")
        self.assertNotIn("services", self.enrolled("--replace"))

    def test_finds_replicas_and_products_in_compose(self):
        self.init_hosts()
        self.containers(container("storefront", 3), container("storefront", 1),
                        container("store", ports="2380/tcp, 2379/tcp", image="quay.io/coreos/etcd:v3.5"))
        config = self.enrolled("--calls", "payment=192.0.2.7:443", "--file", "features=storefront:/etc/features.csv",
                               "--reload", "features=storefront")
        self.assertEqual(config["containers"], {
            "orders-etcd": {"compose": "shop/store"}, "storefront": {"compose": "shop/storefront"},
            "storefront-2": {"compose": {"service": "shop/storefront", "number": 3}, "component": "storefront"}})
        self.assertEqual(config["services"]["orders-etcd"]["port"], 2379)
        self.assertEqual(config["services"]["storefront-2-to-payment"],
                         {"address": "192.0.2.7", "port": 443, "container": "storefront-2", "component": "payment"})
        self.assertEqual([file["container"] for file in config["files"].values()], ["storefront", "storefront-2"])
        self.assertEqual([file["reload"] for file in config["files"].values()], ["storefront", "storefront-2"])

    def test_names_the_other_ports_of_a_server(self):
        self.init_hosts()
        self.containers(container("storefront"), container("orders-etcd", ports="2380/tcp, 2379/tcp"))
        said = self.enrol("--interface", "none", code=2)
        self.assertIn("  orders-etcd also listens on 2380: --target orders-etcd=shop/orders-etcd:2380\n", said)
        self.assertNotIn("storefront also", said)
        self.assertEqual(self.enrolled("--target", "orders-etcd=shop/orders-etcd:2380")["services"]["orders-etcd"]["port"], 2380)

    def test_drops_no_repeated_flag(self):
        self.init_hosts()
        self.containers(container("storefront"), container("orders-etcd", ports="2380/tcp, 2379/tcp"))
        etcd, file = "--target=orders-etcd=shop/orders-etcd", "--file=features=storefront:/etc/a.csv"
        reload = "--reload=features=storefront"
        for words, message in [((etcd + ":2379", etcd + ":2380"), "two ports for 'orders-etcd'.*\n.*its callers use"),
                               ((etcd, "--target=orders-etcd=shop/storefront"), "two servers.*\n.*component: orders-etcd"),
                               ((file, reload + ":USR1", reload), "--reload names 'features' twice")]:
            with self.subTest(words):
                self.assertRegex(self.enrol("--yes", "--interface", "none", *words, code=2), message)
        self.assertFalse(self.config.parent.exists())
        config = self.enrolled(etcd, etcd + ":2379", file, file.replace("a.csv", "b.csv"), reload, reload + ":HUP",
                               "--calls=payment=192.0.2.7:443", "--calls=payment=192.0.2.8:443")
        self.assertEqual(config["services"]["orders-etcd"]["port"], 2379)
        self.assertEqual([(one["path"], one["reload"]) for one in config["files"].values()],
                         [("/etc/a.csv", "storefront"), ("/etc/b.csv", "storefront")])
        self.assertEqual([one["address"] for one in config["services"].values() if "address" in one],
                         ["192.0.2.7", "192.0.2.8"])

    def test_warns_of_flags_that_have_no_effect(self):
        self.init_hosts()
        self.assertIn("--peers has no effect",
                      self.enrol("--yes", "--interface", "none", "--peers", "192.0.2.0/24", "--state", "journal"))
        self.assertNotIn("no effect", self.enrol("--state", "./journal/"))
        self.assertIn("--state has no effect", self.enrol("--state", "other"))

    def test_names_a_process_by_its_pid_file(self):
        self.init_hosts()
        self.serve("storefront.py", "--pid-file", "front.pid")
        self.assertIn(f"pause the process of {self.folder}/front.pid", self.enrol("--interface", "none", code=2))

    def test_refuses_bad_flags(self):
        self.init_hosts()
        for words, message in [(("--target", "payment=80"), "no component"), (("--target", "storefront=1"), "nothing"),
                               (("--file", "features=absent"), "no file"), (("--file", "features"), "no value"),
                               (("--calls", "payment=host"), "host and a port"), (("--http", "features"), "port"),
                               (("--reload", "features=storefront"), "without a file"),
                               (("--reload", "features=storefront:KILL"), "unknown signal"),
                               (("--file", f"features={__file__}", "--reload", "features=storefront"), "PID file")]:
            with self.subTest(words):
                self.assertIn(message, self.enrol("--yes", "--interface", "none", *words, code=2))
        self.assertIn("--interface", self.enrol("--yes", "--interface", "absent0", code=2))
        self.assertFalse(self.config.parent.exists())

    def test_a_new_bundle_never_widens_the_targets(self):
        self.init_hosts()
        self.enrolled()
        before, key = self.config.read_text(), (self.folder / "etc/agent.key").read_text()
        self.serve("storefront.py")
        self.init("--renew", "--host", "a=zone-a")
        self.assertIn("its targets stay", self.enrol())
        self.assertNotEqual((self.folder / "etc/agent.key").read_text(), key)
        self.assertIn("--replace", self.enrol("--yes", bundle="gameday/b1.bundle", code=2))
        self.assertIn("--replace", self.enrol("--yes", "--calls", "payment=192.0.2.7:443", code=2))
        self.assertEqual(self.config.read_text(), before)
        self.assertIn("storefront", self.enrolled("--replace")["services"])
        self.assertEqual((self.folder / "etc/agent.yaml.old").read_text(), before)

    def test_a_bundle_cannot_name_a_target(self):
        self.init_hosts()
        bundle = self.folder / "gameday/a.bundle"
        bundle.write_text("units: {ssh: {unit: ssh.service}}\n" + bundle.read_text())
        self.assertRegex(self.enrol("--yes", "--interface", "none", code=2), r"a\.bundle:\d+:1: error: .*'units'")
        self.assertFalse(self.config.parent.exists())

    def test_a_bundle_may_have_spaces_at_its_line_ends(self):
        self.init_hosts()
        key = self.read("gameday/a.bundle")["key"]
        bundle = self.folder / "gameday/a.bundle"
        bundle.write_text(bundle.read_text().replace("\n", "  \r\n"))
        self.assertEqual((self.folder / self.enrolled()["controller"]["key"]).read_text(), key)

    def test_a_damaged_bundle_is_refused_and_its_key_is_not_shown(self):
        self.init_hosts()
        text = (self.folder / "gameday/a.bundle").read_text()
        secret = self.read("gameday/a.bundle")["key"].splitlines()[1]
        damaged = [text[:end] for end in range(0, len(text) - 2, 97)]
        damaged += [SHOP, text.replace("  " + secret, secret), text.replace(secret, secret[:-1])]
        for number, content in enumerate(damaged):
            (self.folder / "bad.bundle").write_text(content)
            said = self.enrol("--yes", "--interface", "none", bundle="bad.bundle", code=2)
            self.assertIn("bad.bundle is not a valid bundle", said, number)
            self.assertNotIn(secret[:-1], said)
        self.assertFalse(self.config.parent.exists())
        chance = random.Random(1)
        for _ in range(30):
            mutated = bytearray(text.encode())
            for _ in range(3):
                mutated[chance.randrange(len(mutated))] = chance.randrange(256)
            (self.folder / "bad.bundle").write_bytes(mutated)
            self.enrol("--interface", "none", bundle="bad.bundle", code=2)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
