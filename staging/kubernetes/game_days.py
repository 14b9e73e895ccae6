#!/usr/bin/python3
"""Plays game days on the shop in a new cluster of three nodes, as staging/README.md describes them, and prints their
verdicts. Then kills an agent during a fault. Needs root. Exit code: 0 if each prediction was right, otherwise 1.

These game days have run on Kubernetes 1.34, with containerd 1.6 and kube-proxy with iptables. Other tests cover less:

- The agent in its own cgroup namespace has run with containerd, on a kernel with control groups of version 1.
  No kubelet has run with version 2.
- A sidecar that starts before the application has run with containerd, without a kubelet.
- Mocks stand in for CRI-O, for kubectl.kubernetes.io/default-container, and for versions of Docker after 20.10.
- For IPv6 and the sockets of k3s, RKE2 and CRI-O, only the drafts are tested.
- The ResourceQuota that GKE demands for system-node-critical has run only on this cluster.
"""

import argparse
import json
import os
import signal
import subprocess
import sys
import tarfile
import urllib.request
from pathlib import Path
from typing import Any

import yaml

sys.dont_write_bytecode = True

import cluster  # noqa: E402

HERE = Path(__file__).resolve().parent
SCENARIO = HERE / "scenario.yaml"
SHOP = "http://10.96.0.30"
FAULTS = ["latency", "zone-loss", "config-bloat"]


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
    cluster.wait_for("kubectl", "-n", "shop", "wait", "--for=jsonpath={.status.readyReplicas}=3", "deployment/web")
    cluster.wait("answer of the shop", lambda: all(answers("/cart") and answers("/orders", b"") for _ in range(20)))


def start_shop() -> None:
    kubectl("create", "namespace", "shop")
    kubectl("-n", "shop", "create", "configmap", "programs",
            *(f"--from-file={HERE.parent / 'compose' / name}" for name in ("app.py", "db.sh")))
    kubectl("apply", "-f", HERE / "shop.yaml")
    wait_for_shop()


def fill_in_image(pod: dict[str, Any], options: argparse.Namespace) -> None:
    agent = pod["containers"][0]
    if options.image:
        with tarfile.open(options.image) as tar:
            manifest = tar.extractfile("manifest.json")
            assert manifest is not None
            agent["image"] = json.load(manifest)[0]["RepoTags"][0]
        return
    agent.update(image=cluster.IMAGE, env=[*agent["env"], {"name": "PATH", "value": "/programs:/usr/sbin:/usr/bin"}])
    for name, path in (("usr", "/usr"), ("programs", str(options.bin))):
        agent["volumeMounts"].append({"name": name, "mountPath": f"/{name}", "readOnly": True})
        pod["volumes"].append({"name": name, "hostPath": {"path": path}})


def start_agents(options: argparse.Namespace) -> None:
    Path("cluster.json").write_text(kubectl("get", "deploy,sts,svc,cm,hpa,ing,pods,nodes", "-A", "-o", "json"), encoding="utf-8")
    cluster.run(options.bin / "chokepoint", "init", SCENARIO, "--cluster", "cluster.json",
                "--controller", f"{cluster.ADDRESS}:7443", *([] if options.pods_only else ["--whole-nodes"]))
    manifest, controller = Path("gameday/agent.yaml"), Path("gameday/controller.yaml")
    objects = list(yaml.safe_load_all(manifest.read_text(encoding="utf-8")))
    fill_in_image(objects[-1]["spec"]["template"]["spec"], options)
    manifest.write_text(yaml.safe_dump_all(objects), encoding="utf-8")
    probes = {"cart": {"http": f"{SHOP}/cart"}, "order": {"http": {"url": f"{SHOP}/orders", "method": "POST"}}}
    controller.write_text(yaml.safe_dump({**yaml.safe_load(controller.read_text(encoding="utf-8")), "probes": probes}),
                          encoding="utf-8")
    kubectl("apply", "-f", manifest)
    kubectl("-n", "chokepoint", "create", "secret", "generic", "chokepoint-agent", "--from-file=gameday/pki/ca.pem",
            "--from-file=agent.pem=gameday/pki/nodes.pem", "--from-file=agent.key=gameday/pki/nodes.key")
    kubectl("-n", "chokepoint", "rollout", "status", "daemonset", f"--timeout={cluster.PATIENCE}s")


def kill_agent_during_a_fault() -> None:
    """The next agent on that node must revert the fault. This namespace has only the processes of the cluster."""
    pod = kubectl("-n", "chokepoint", "get", "pods", "--field-selector=spec.nodeName=node-1", "-o", "name").strip()
    Path("fault.yaml").write_text("duration: 1h\npacket_reject: {interface: redis}\n", encoding="utf-8")
    with open("fault.yaml", "rb") as fault:
        subprocess.Popen(["kubectl", "-n", "chokepoint", "exec", "-i", pod, "--", "chokepoint-agent", "apply", "/dev/stdin"],
                         stdin=fault, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    cluster.wait("effect of the fault", lambda: not answers("/cart"))
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if b"NODE_NAME=node-1" in (process / "environ").read_bytes().split(b"\0"):
                os.kill(int(process.name), signal.SIGKILL)
        except OSError:
            pass  # it ended meanwhile
    wait_for_shop()
    print("the fault of a killed agent was reverted")


def summarize(record: Path) -> tuple[str, str]:
    """The verdict on the prediction, and what the faults touched."""
    try:
        origin = json.loads((record / "record.json").read_text(encoding="utf-8"))["game_day"]
    except OSError:
        return "not played", ""
    verdict = origin.get("prediction", {}).get("result", "RESULT_UNKNOWN").removeprefix("RESULT_").lower().replace("_", " ")
    return verdict, ", ".join(f"{impact.get('count', '?')} {impact.get('unit', '')}" for impact in origin.get("impacts", []))


def play(options: argparse.Namespace) -> int:
    start_shop()
    start_agents(options)
    results = {}
    for turn in range(1, options.repeat + 1):
        for fault in options.faults:
            print(f"\n=== {fault}, play {turn}", flush=True)
            wait_for_shop()
            record = (options.out or Path("records")) / f"{fault}-{turn}"
            subprocess.run([options.bin / "chokepoint", "gameday", "run", SCENARIO, "--fault", fault, "--out", record],
                           check=False)
            results[record.name] = summarize(record)
    wait_for_shop()
    kill_agent_during_a_fault()
    for name, (verdict, touched) in sorted(results.items()):
        print(f"{name:16} prediction: {verdict:14} touched: {touched}")
    return 0 if all(verdict == "met" for verdict, _ in results.values()) else 1


def main() -> int:
    def absolute(path: str) -> Path:
        return Path(path).resolve()

    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("faults", nargs="*", metavar="FAULT", default=FAULTS, help=f"{', '.join(FAULTS)} (all)")
    parser.add_argument("--bin", type=absolute, required=True, help="folder with the programs")
    parser.add_argument("--image", type=absolute, help="image of the agent, as a tar file (the agents run from --bin)")
    parser.add_argument("--pods-only", action="store_true", help="a lost zone cuts off the pods, not the nodes")
    parser.add_argument("--repeat", type=int, default=1, help="times to play each game day (1)")
    parser.add_argument("--out", type=absolute, help="new folder for the records (they are not kept)")
    options = parser.parse_args()
    if cluster.INSIDE in os.environ:
        return play(options)
    if unknown := set(options.faults) - set(FAULTS):
        parser.error(f"no such fault: {min(unknown)}")
    if os.geteuid() != 0:
        parser.error("run it as root")
    # The cluster has another current folder, so the paths are repeated as absolute ones.
    paths = [f"--{name}={path}" for name in ("bin", "image", "out") if (path := getattr(options, name))]
    os.execv(sys.executable, [sys.executable, cluster.__file__, *([f"--image={options.image}"] if options.image else []),
                              sys.executable, str(HERE / "game_days.py"), *sys.argv[1:], *paths])


if __name__ == "__main__":
    sys.exit(main())
