"""The shop and the Helm chart in a new cluster, which cannot open connections to the command."""

import argparse
import json
import os
import subprocess
import sys
import tempfile
import urllib.request
from collections.abc import Callable
from pathlib import Path

import cluster
import images

HERE = Path(__file__).resolve().parent
CHART = HERE.parents[2] / "packages/chart"
SCENARIO = HERE / "scenario.yaml"
SHOP = "http://10.96.0.30"


def kubectl(*words: str | Path) -> str:
    return subprocess.run(["kubectl", *words], check=True, stdout=subprocess.PIPE, text=True).stdout


def answers(path: str, body: bytes | None = None) -> bool:
    try:
        urllib.request.urlopen(SHOP + path, data=body, timeout=2).close()
        return True
    except OSError:
        return False


def wait_for_shop() -> None:
    """Also for the pods of a node that was lost."""
    cluster.wait_for("kubectl", "wait", "--for=condition=Ready", "nodes", "--all")
    cluster.wait_for("kubectl", "-n", "shop", "rollout", "status", "deployment/web")
    cluster.wait("answer of the shop", lambda: all(answers("/cart") and answers("/orders", b"") for _ in range(20)))


def start_shop() -> None:
    kubectl("create", "namespace", "shop")
    kubectl("-n", "shop", "create", "configmap", "programs",
            *(f"--from-file={HERE.parent / 'compose' / name}" for name in ("app.py", "db.sh")))
    kubectl("apply", "-f", HERE / "shop.yaml")
    wait_for_shop()


def install_chart(*, nodes: bool) -> None:
    probes = {"cart": {"http": "http://web.shop/cart"}, "order": {"http": {"url": "http://web.shop/orders", "method": "POST"}}}
    cluster.run("helm", "install", "chokepoint", CHART, "--set", "namespaces={shop}", "--set", f"nodes={str(nodes).lower()}",
                "--set-json", f"probes={json.dumps(probes)}", stdout=subprocess.DEVNULL)


def game_day(folder: Path, fault: str, *flags: str | Path) -> list[str | Path]:
    return [folder / "chokepoint", "gameday", "run", SCENARIO, "--cluster", "--fault", fault, *flags]


def absolute(path: str) -> Path:
    return Path(path).resolve()


def run_in_new_cluster(parser: argparse.ArgumentParser, work: Callable[[argparse.Namespace], int]) -> int:
    """Starts the calling script again inside the cluster, and there does the work."""
    parser.add_argument("--bin", type=absolute, required=True, help="folder with the programs")
    parser.add_argument("--image", type=absolute, action="append", default=[],
                        help="image of the agent or of the controller, as a tar file (one is made of --bin)")
    options = parser.parse_args()
    if cluster.INSIDE in os.environ:
        return work(options)
    if os.geteuid() != 0:
        parser.error("run it as root")
    with tempfile.NamedTemporaryFile(suffix=".tar") as own:
        if not options.image:
            images.write_own_image(Path(own.name), options.bin)
        # The cluster has another current folder, so the paths are repeated as absolute ones.
        paths = [f"--{name}={path}" for name in ("bin", "out") if (path := getattr(options, name, None))]
        return subprocess.run([sys.executable, cluster.__file__, "--unreachable",
                               *(f"--image={file}" for file in options.image or [own.name]),
                               sys.executable, absolute(sys.argv[0]), *sys.argv[1:], *paths], check=False).returncode
