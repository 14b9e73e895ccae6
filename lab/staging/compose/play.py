#!/usr/bin/python3
"""A game day on a real Docker Compose project: starts the shop on two hosts, predicts what three faults do to it, injects
them, compares, and removes everything. Needs root. Exit code: that of the game day."""

import argparse
import os
import pathlib
import subprocess
import sys
import tempfile
import urllib.error
import urllib.request

sys.dont_write_bytecode = True  # as in mini_exchange.py

import hosts
import yaml

ROOT = pathlib.Path(__file__).resolve().parents[3]
SCENARIO = ROOT / "scenarios/library/gamedays/compose-shop.yaml"
DEPLOYMENT = ROOT / "scenarios/deployments/compose-shop.yaml"
FRONT = f"http://{hosts.HOSTS['host-1']}:8080"
CONTROLLER = f"{hosts.USERS}:7443"
INSIDE = "CHOKEPOINT_SHOP_IS_INSIDE"


def enter_namespaces():
    """Starts this program again as the first process of new namespaces: the kernel ends everything with it."""
    os.environ[INSIDE] = "1"
    os.execvp("unshare", ["unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc",
                          sys.executable, *sys.argv])


def answers(path, body=None):
    try:
        with urllib.request.urlopen(FRONT + path, data=body, timeout=5) as answer:
            return answer.status == 200
    except (OSError, urllib.error.HTTPError):
        return False


class GameDay:
    def __init__(self, programs, folder):
        self.programs, self.folder = programs, pathlib.Path(folder)
        self.pki = self.folder / "pki"

    def chokepoint(self, *words, **more):
        return subprocess.run([str(self.programs / "chokepoint"), *map(str, words)], check=False, **more)

    def certificate(self, role, name, *more):
        """Issues it, and returns what a configuration says about it."""
        self.chokepoint("pki", "issue", role, name, *more, "--folder", self.pki, capture_output=True).check_returncode()
        return {"authority": str(self.pki / "ca.pem"), "certificate": str(self.pki / f"{name}.pem"),
                "key": str(self.pki / f"{name}.key")}

    def write(self, name, config):
        path = self.folder / f"{name}.yaml"
        path.write_text(yaml.safe_dump(config), encoding="utf-8")
        return path

    def start_controller(self):
        self.chokepoint("pki", "init", "--folder", self.pki, capture_output=True).check_returncode()
        config = self.write("controller", {
            "controller": "shop", "listen": CONTROLLER, "state": str(self.folder / "controller"), "blast_radius": 1,
            "probes": {"browse": {"http": f"{FRONT}/items"}, "order": {"http": {"url": f"{FRONT}/orders", "method": "POST"}}},
            **self.certificate("controller", "controller", "--address", hosts.USERS)})
        with open(self.folder / "controller.log", "wb") as log:
            return subprocess.Popen([self.programs / "chokepoint-controller", "run", "--config", config], stderr=log)

    def start_agent(self, host):
        config = self.write(host.name, {
            "agent": host.name, "state": str(host.folder / "agent"), "lease": "5s", "docker": str(host.socket),
            "containers": {name: {"compose": f"shop/{name}"} for name in hosts.SERVICES[host.name]},
            "services": {"db": {"port": 5432, "container": "db"}} if "db" in hosts.SERVICES[host.name] else {},
            "interfaces": {"uplink": {"interface": "uplink", "peers": [hosts.NETWORK], "left_alone": [7443]}},
            "controller": {"address": CONTROLLER, **self.certificate("agent", host.name)}})
        return host.start("agent", self.programs / "chokepoint-agent", "run", "--config", config)

    def play(self, seeds, out):
        plan = self.folder / "plan.json"
        planned = self.chokepoint("gameday", "plan", SCENARIO, "--deployment", DEPLOYMENT, "--seeds", seeds, "--out", plan)
        if planned.returncode != 0:
            return planned.returncode
        operator = self.certificate("operator", "you")
        return self.chokepoint("gameday", "start", plan, "--controller", CONTROLLER, *(("--out", out) if out else ()),
                               *(word for name, path in operator.items() for word in (f"--{name}", path))).returncode


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", type=pathlib.Path, required=True, help="folder with the programs of Chokepoint")
    parser.add_argument("--seeds", type=int, default=20, help="simulated runs that predict (20)")
    parser.add_argument("--out", type=pathlib.Path, help="folder for the record")
    options = parser.parse_args()
    if os.geteuid() != 0:
        parser.error("run it as root: Docker needs that")
    if INSIDE not in os.environ:
        enter_namespaces()
    with tempfile.TemporaryDirectory(prefix="chokepoint-shop-") as folder, hosts.shop(folder) as both:
        hosts.wait(lambda: answers("/items") and answers("/orders", b""), "the shop does not answer")
        game_day = GameDay(options.bin.resolve(), folder)
        running = [game_day.start_controller(), *(game_day.start_agent(host) for host in both)]
        try:
            return game_day.play(options.seeds, options.out)
        finally:
            for program in reversed(running):
                program.terminate()
                program.wait()


if __name__ == "__main__":
    sys.exit(main())
