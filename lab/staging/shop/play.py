#!/usr/bin/python3
"""Plays game days on the shop in three zones, on hosts and on Docker Compose, and prints predicted against observed.
Needs root. Exit code: 0 if each verdict on the prediction is the expected one, otherwise 1."""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
import urllib.request
from pathlib import Path
from typing import Any, NamedTuple

import yaml

sys.dont_write_bytecode = True

from zones import FRONT, PROMETHEUS, Shop, ShopOnCompose, ShopOnHosts, hosts  # noqa: E402

SCENARIO = Path(__file__).resolve().parents[3] / "scenarios/library/gamedays/shop-in-three-zones.yaml"
CONTROLLER = f"{hosts.USERS}:7443"
PLATFORMS: dict[str, type[Shop]] = {"hosts": ShopOnHosts, "compose": ShopOnCompose}
INSIDE = "CHOKEPOINT_SHOP_IS_INSIDE"


class Play(NamedTuple):
    flags: list[str]
    expected: str = "met"


PLAYS = {
    "latency": Play(["--fault", "latency"]),
    "zone-loss": Play(["--fault", "zone-loss"]),
    "config-bloat": Play(["--fault", "config-bloat"]),
    "provider-slow": Play(["--fault", "provider-slow"]),
    "wrong-model": Play(["--fault", "redis-slow", "--variant", "redis-optional"], "missed"),
    "unused-port": Play(["--fault", "mail-slow", "--variant", "with-mail"], "not exercised"),
}
USUAL = ["latency", "zone-loss", "config-bloat"]


def is_serving() -> bool:
    """Whether all three applications reach both stores, and Prometheus has seen them."""
    query = f"http://{PROMETHEUS}/api/v1/query?query=haproxy_backend_active_servers==3"
    try:
        for path, body in [("/cart", None)] * 3 + [("/orders", b"")] * 3:
            urllib.request.urlopen(FRONT + path, data=body, timeout=5).close()
        with urllib.request.urlopen(query, timeout=5) as answer:
            return bool(json.load(answer)["data"]["result"])
    except OSError:
        return False


class GameDays:
    def __init__(self, programs: Path, shop: Shop) -> None:
        self.programs, self.shop, self.pki = programs, shop, shop.folder / "pki"
        self.pki_command("init")
        self.operator = self.certificate("operator", "you")

    def pki_command(self, *words: str) -> None:
        hosts.run(self.programs / "chokepoint", "pki", *words, "--folder", self.pki, capture_output=True)

    def certificate(self, role: str, name: str, *more: str) -> dict[str, str]:
        self.pki_command("issue", role, name, *more)
        return {"authority": f"{self.pki}/ca.pem", "certificate": f"{self.pki}/{name}.pem", "key": f"{self.pki}/{name}.key"}

    def write_config(self, name: str, config: dict[str, Any]) -> Path:
        path = self.shop.folder / f"{name}.yaml"
        path.write_text(yaml.safe_dump(config), encoding="utf-8")
        return path

    def start_controller(self) -> subprocess.Popen[bytes]:
        config = self.write_config("controller", {
            "controller": "shop", "listen": CONTROLLER, "state": str(self.shop.folder / "controller"), "blast_radius": 3,
            "probes": {"cart": {"http": f"{FRONT}/cart"},
                       "order": {"http": {"url": f"{FRONT}/orders", "method": "POST"}},
                       "two-apps": {"prometheus": {"url": f"http://{PROMETHEUS}", "at_least": 2,
                                                   "query": "haproxy_backend_active_servers"}}},
            "load": {"command": ["/usr/bin/curl", "--silent", "--noproxy", "*", "--max-time", "1", "--rate", "10/s",
                                 f"{FRONT}/cart#[1-3000]"], "rate": "10/s"},
            **self.certificate("controller", "controller", "--address", hosts.USERS)})
        return self.shop.spawn("controller", self.programs / "chokepoint-controller", "run", "--config", config)

    def start_agent(self, host: hosts.Host) -> subprocess.Popen[bytes]:
        targets = self.shop.targets(host)
        if host.name == "c":
            targets["services"]["mail"] = {"port": 2525}
            host.start("mail", sys.executable, "-m", "http.server", "2525", "--directory", host.folder / "config")
        config = self.write_config(host.name, {
            "agent": host.name, "state": str(host.folder / "agent"), "places": [f"zone-{host.name}"], **targets,
            "interfaces": {"uplink": {"interface": "uplink", "peers": [hosts.NETWORK]}},
            "controller": {"address": CONTROLLER, **self.certificate("agent", host.name)}})
        agent: subprocess.Popen[bytes] = host.start("agent", self.programs / "chokepoint-agent", "run", "--config", config)
        return agent

    def command(self, *words: str | Path) -> list[str | Path]:
        return [self.programs / "chokepoint", "gameday", *words, "--controller", CONTROLLER,
                *(word for name, path in self.operator.items() for word in (f"--{name}", path))]

    def has_all_agents(self) -> bool:
        listed = subprocess.run(self.command("agents", "--json"), capture_output=True, check=False)
        return listed.returncode == 0 and len(json.loads(listed.stdout).get("agents", [])) == len(self.shop.hosts)

    def play(self, play: Play, record: Path) -> None:
        hosts.wait(is_serving, "the shop does not answer")
        subprocess.run(self.command("run", SCENARIO, *play.flags, "--check", "two-apps", "--out", record), check=False)

    def play_series(self, folder: Path) -> tuple[int, dict[str, Any]]:
        """The exit code and the table."""
        hosts.wait(is_serving, "the shop does not answer")
        done = subprocess.run(self.command("run", SCENARIO, "--against", Path(__file__).with_name("days.yaml"),
                                           "--fail-on", "system", "--out", folder), check=False)
        return done.returncode, json.loads((folder / "table.json").read_text(encoding="utf-8"))

    def finds_regression(self, folder: Path) -> bool:
        before, _ = self.play_series(folder / "healthy")
        self.shop.weaken()
        after, table = self.play_series(folder / "weakened")
        print(f"exit codes: {before} for the healthy shop, and {after} for the weakened one")
        return (before, after) == (0, 1) and "zone-lost" in table["worse_days"] and "zone-lost got worse" in table["headline"]


def play_all(options: argparse.Namespace, platform: str) -> bool:
    """Runs as the first process of new namespaces. False if a series does not end as expected."""
    hosts.run("mount", "-t", "tmpfs", "tmpfs", "/run")
    folder = Path(tempfile.mkdtemp(prefix="chokepoint-shop-", dir="/run"))
    folder.chmod(0o711)
    shop = PLATFORMS[platform](folder)
    daemons = []
    try:
        shop.start()
        game_days = GameDays(options.bin, shop)
        daemons = [game_days.start_controller(), *(game_days.start_agent(host) for host in shop.hosts)]
        hosts.wait(game_days.has_all_agents, "the agents do not connect")
        if options.series:
            return game_days.finds_regression(options.out / platform)
        for name, record in records(options, platform):
            print(f"\n=== {name} on {platform}", flush=True)
            game_days.play(PLAYS[name], record)
        return True
    finally:
        for daemon in reversed(daemons):
            daemon.terminate()
            daemon.wait()
        shop.stop()
        for log in [*folder.glob("*.log"), *folder.glob("*/*.log")]:
            shutil.copy(log, options.out / "-".join([platform, *log.relative_to(folder).parts]))


def records(options: argparse.Namespace, platform: str) -> list[tuple[str, Path]]:
    return [(name, options.out / f"{platform}-{name}-{turn}")
            for turn in range(1, options.repeat + 1) for name in options.names]


def summarize(programs: Path, record: Path) -> tuple[str, str, str]:
    """What the faults touched, predicted against observed seconds, and the verdict on the prediction."""
    if not (record / "record.json").exists():
        return "", "", "not played"
    origin = json.loads((record / "record.json").read_text(encoding="utf-8"))["game_day"]
    impacts = origin.get("impacts", [])
    touched = f"{sum(int(impact.get('count', 0)) for impact in impacts)} {impacts[0].get('unit', '')}" if impacts else ""
    compared = subprocess.run([programs / "chokepoint", "compare", record / "plan.json", record, "--json"],
                              capture_output=True, check=False)
    times = [f"{one['measure']} of {capability['capability']} {one['predicted']['low']:.1f}..{one['predicted']['high']:.1f}: "
             f"{one.get('observed', 0):.1f}"
             for capability in json.loads(compared.stdout or "{}").get("capabilities", []) for one in capability["measures"]
             if one["measure"] in ("outage", "slow_time") and (one["predicted"]["high"] or one.get("observed"))]
    verdict = origin.get("prediction", {}).get("result", "RESULT_UNKNOWN")
    return touched, ", ".join(times), verdict.removeprefix("RESULT_").lower().replace("_", " ")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"{', '.join(PLAYS)} ({' '.join(USUAL)})")
    parser.add_argument("--bin", type=lambda path: Path(path).resolve(), required=True, help="folder with the programs")
    parser.add_argument("--on", choices=PLATFORMS, action="append", help="platform (both)")
    parser.add_argument("--series", action="store_true", help="play days.yaml, weaken the shop, and play it again")
    parser.add_argument("--repeat", type=int, default=1, help="times to play each game day (1)")
    parser.add_argument("--out", type=Path, help="new folder for records and logs (they are not kept)")
    options = parser.parse_args()
    options.names = [] if options.series else options.names or USUAL
    if unknown := set(options.names) - set(PLAYS):
        parser.error(f"no such game day: {min(unknown)}")
    if os.geteuid() != 0:
        parser.error("run it as root")
    if INSIDE in os.environ:
        return 0 if play_all(options, os.environ[INSIDE]) else 1
    rows = [("on", "game day", "touched", "predicted: observed seconds", "prediction")]
    is_expected = True
    with tempfile.TemporaryDirectory(prefix="chokepoint-records-") as scratch:
        options.out = (options.out or Path(scratch)).resolve()
        options.out.mkdir(parents=True, exist_ok=True)
        for platform in options.on or PLATFORMS:
            done = subprocess.run(["unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc",
                                   sys.executable, *sys.argv, "--out", options.out],
                                  env={**os.environ, INSIDE: platform}, check=False)
            is_expected &= done.returncode == 0 or not options.series
            for name, record in sorted(records(options, platform)):
                rows.append((platform, name, *summarize(options.bin, record)))
                is_expected &= rows[-1][-1] == PLAYS[name].expected
    widths = [max(map(len, column)) for column in zip(*rows)]
    print()
    for row in rows if options.names else []:
        print("  ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip())
    return 0 if is_expected else 1


if __name__ == "__main__":
    sys.exit(main())
