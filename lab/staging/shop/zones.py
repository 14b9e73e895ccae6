"""The shop in three zones, as processes on hosts or as Compose projects. Each host is a network namespace.

Everything belongs to the PID, mount and network namespaces of this process, and ends with it.

10.79.0.1    HAProxy, Prometheus, the controller, and load from curl
10.79.0.11   zone-a: the application, PostgreSQL
10.79.0.12   zone-b: the application, Redis
10.79.0.13   zone-c: the application
10.79.0.20   a payment provider, known by its host name
"""

import abc
import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
COMPOSE = HERE.parent / "compose"
sys.path.append(str(COMPOSE))

import hosts  # noqa: E402
import image  # noqa: E402

FRONT = f"http://{hosts.USERS}:8080"
PROMETHEUS = "127.0.0.1:9090"
BLOAT = {"format": "json", "entries": 2000, "entry": '"feature-{n}": true'}
PROVIDER = ("payments.test", "10.79.0.20", 8443)
# Name of the agent: its address and the store that runs beside the application.
HOSTS = {"a": ("10.79.0.11", "db"), "b": ("10.79.0.12", "redis"), "c": ("10.79.0.13", None)}
PORTS = {"app": 8080, "db": 5432, "redis": 6379}


class Shop(abc.ABC):
    app_port: int

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.hosts = [hosts.Host(name, folder, address) for name, (address, _) in HOSTS.items()]

    @abc.abstractmethod
    def start_services(self) -> None:
        """Starts the application and the stores."""

    @abc.abstractmethod
    def targets(self, host: hosts.Host) -> dict[str, Any]:
        """The sections of the agent's configuration for services and files."""

    def stop(self) -> None:
        """Removes what the end of the namespaces would leave."""

    def start(self) -> None:
        hosts.create_bridge()
        name, address, _ = PROVIDER
        names = self.folder / "hosts"
        names.write_text(f"127.0.0.1 localhost\n{address} {name}\n", encoding="utf-8")
        hosts.run("mount", "--bind", names, "/etc/hosts")
        provider = hosts.Host("provider", self.folder, address)
        provider.connect()
        provider.start("nginx", "nginx", "-e", "stderr", "-c", HERE / "provider.conf")
        for host in self.hosts:
            host.connect()
            (host.folder / "config").mkdir()
            (host.folder / "config/features.json").write_text('{"seat-map": true}\n', encoding="utf-8")
        self.start_services()
        self.start_front(HERE / "haproxy.cfg")
        self.spawn("prometheus", "prometheus", f"--config.file={HERE}/prometheus.yml",
                   f"--web.listen-address={PROMETHEUS}", f"--storage.tsdb.path={self.folder}/prometheus")

    def start_front(self, config: Path) -> None:
        self.front = self.spawn("haproxy", "env", f"APP_PORT={self.app_port}", "haproxy", "-f", config)

    def weaken(self) -> None:
        """Sends nearly all requests to zone-c, and lets the health checks take a minute to remove it."""
        text = (HERE / "haproxy.cfg").read_text(encoding="utf-8").replace("fall 3", "fall 60")
        config = self.folder / "weak.cfg"
        config.write_text(text.replace('13:$APP_PORT"', '13:$APP_PORT" weight 256'), encoding="utf-8")
        self.front.terminate()
        self.front.wait()
        self.start_front(config)

    def spawn(self, log: str, *command: str | Path) -> subprocess.Popen[bytes]:
        with open(self.folder / f"{log}.log", "wb") as file:
            return subprocess.Popen(command, stdout=file, stderr=file)

    @staticmethod
    def components(host: hosts.Host) -> list[str]:
        store = HOSTS[host.name][1]
        return ["app", store] if store else ["app"]


class ShopOnHosts(Shop):
    app_port = PORTS["app"]

    def start_services(self) -> None:
        a, b, _ = self.hosts
        data = a.folder / "postgres"
        data.mkdir()
        shutil.chown(data, "postgres")
        programs = max(Path("/usr/lib/postgresql").glob("*/bin"))
        a.start("db", "setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "env", "--chdir=/",
                f"PGDATA={data}", f"PATH={programs}:/usr/bin", "sh", "-c", (COMPOSE / "db.sh").read_text(encoding="utf-8"))
        b.start("redis", "redis-server", "--save", "", "--protected-mode", "no")
        for host in self.hosts:
            host.start("app", "env", f"DB_HOST={a.address}", f"CACHE_HOST={b.address}",
                       f"PAYMENT={PROVIDER[0]}:{PROVIDER[2]}", f"FEATURES={host.folder}/config/features.json",
                       sys.executable, COMPOSE / "app.py")

    def targets(self, host: hosts.Host) -> dict[str, Any]:
        services: dict[str, Any] = {name: {"port": PORTS[name]} for name in self.components(host)}
        services["payment"] = {"address": PROVIDER[0], "port": PROVIDER[2]}
        return {"services": services,
                "files": {"features": {"path": f"{host.folder}/config/features.json", **BLOAT}}}


class ShopOnCompose(Shop):
    app_port = 8081
    SERVICES = {"app": "app", "db": "db", "redis": "cache"}  # by component

    def compose(self, host: hosts.Host, *words: str) -> None:
        hosts.run("docker-compose", "--project-name", "shop", "--file", COMPOSE / "compose.yaml",
                  "--file", HERE / "compose.yaml", *words, capture_output=True,
                  env={**os.environ, "DOCKER_HOST": f"unix://{host.socket}", "SHOP": str(COMPOSE),
                       "CONFIG": str(host.folder / "config"), "FIRST": HOSTS["a"][0], "SECOND": HOSTS["b"][0]})

    def start_services(self) -> None:
        for host in self.hosts:
            host.start_docker()
        for host in self.hosts:
            hosts.wait(host.is_ready, f"Docker does not answer on {host.name}")
            image.build(host.docker)
            self.compose(host, "up", "--detach", *(self.SERVICES[name] for name in self.components(host)))

    def targets(self, host: hosts.Host) -> dict[str, Any]:
        names = self.components(host)
        services: dict[str, Any] = {name: {"port": PORTS[name], "container": name} for name in names}
        services["payment"] = {"address": PROVIDER[0], "port": PROVIDER[2], "container": "app", "component": "payment"}
        return {"docker": str(host.socket), "services": services,
                "containers": {name: {"compose": f"shop/{self.SERVICES[name]}"} for name in names},
                "files": {"features": {"path": "/config/features.json", **BLOAT,
                                       "container": "app", "component": "features"}}}

    def stop(self) -> None:
        for host in self.hosts:
            if host.is_ready():
                self.compose(host, "down", "--timeout", "0")
                host.daemon.terminate()
                host.daemon.wait()
        for group in Path("/sys/fs/cgroup").glob(f"**{hosts.group_of(self.folder)}"):
            group.rmdir()
