"""Two hosts with Docker and the services of the shop. Each host is a network namespace with a daemon of its own. All of it
belongs to the namespaces of this process, and ends with it."""

import contextlib
import os
import pathlib
import subprocess
import time

import image

USERS = "10.79.0.1"  # our own address: users and the controller
NETWORK = "10.79.0.0/24"
HOSTS = {"host-1": "10.79.0.11", "host-2": "10.79.0.12"}
SERVICES = {"host-1": ("front", "app", "cache", "db"), "host-2": ("app",)}
PATIENCE = 60  # seconds


def run(*command, **more):
    return subprocess.run(command, check=True, text=True, **more)


def wait(holds, otherwise):
    until = time.monotonic() + PATIENCE
    while not holds():
        if time.monotonic() > until:
            raise SystemExit(f"{otherwise} within {PATIENCE} s")
        time.sleep(0.1)


def group_of(folder):
    """The control group of all containers."""
    return f"/{pathlib.Path(folder).name}"


class Host:
    def __init__(self, name, folder, address=None):
        self.name, self.address, self.folder = name, address or HOSTS[name], pathlib.Path(folder) / name
        self.folder.mkdir()
        self.network = self.folder / "network"
        self.socket = self.folder / "docker.sock"
        self.docker = ("docker", "--host", f"unix://{self.socket}")

    def start(self, log, *command):
        """In the network of the host."""
        with open(self.folder / f"{log}.log", "wb") as file:
            return subprocess.Popen(["nsenter", f"--net={self.network}", *map(str, command)], stdout=file, stderr=file)

    def connect(self):
        self.network.touch()
        run("unshare", f"--net={self.network}", "true")
        run("ip", "-batch", "-", input=f"link add name {self.name} type veth peer name uplink netns {self.network}\n"
            f"link set dev {self.name} master users up\n")
        run("nsenter", f"--net={self.network}", "ip", "-batch", "-",
            input=f"link set lo up\naddr add {self.address}/24 dev uplink\nlink set uplink up\n")

    def start_docker(self):
        self.daemon = self.start("dockerd", "dockerd", "--data-root", self.folder / "data", "--exec-root", self.folder / "run",
                                 "--host", f"unix://{self.socket}", "--pidfile", self.folder / "dockerd.pid",
                                 "--cgroup-parent", group_of(self.folder.parent))

    def is_ready(self):
        return subprocess.run([*self.docker, "version"], capture_output=True, check=False).returncode == 0

    def compose(self, *words):
        run("docker-compose", "--project-name", "shop", *words, cwd=pathlib.Path(__file__).parent, capture_output=True,
            env={**os.environ, "DOCKER_HOST": f"unix://{self.socket}", "SHOP": str(pathlib.Path(__file__).parent),
                 "FIRST": HOSTS["host-1"], "SECOND": HOSTS["host-2"]})

    def stop(self):
        self.compose("down", "--timeout", "0")
        self.daemon.terminate()
        self.daemon.wait()
        run("umount", str(self.network))


def create_bridge():
    run("ip", "-batch", "-", input=f"link set lo up\nlink add users type bridge\naddr add {USERS}/24 dev users\n"
        "link set users up\n")


@contextlib.contextmanager
def shop(folder, names=tuple(HOSTS)):
    """These hosts, with all their services started."""
    create_bridge()
    hosts = [Host(name, folder) for name in names]
    for host in hosts:
        host.connect()
        host.start_docker()
    for host in hosts:
        wait(host.is_ready, f"Docker does not answer on {host.name}")
        image.build(host.docker)
        host.compose("up", "--detach", *SERVICES[host.name])
    try:
        yield hosts
    finally:
        for host in hosts:
            host.stop()
        for group in pathlib.Path("/sys/fs/cgroup").glob(f"**{group_of(folder)}"):
            group.rmdir()
