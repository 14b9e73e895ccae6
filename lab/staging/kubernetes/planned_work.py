#!/usr/bin/python3
"""Predicts a drain and a release for each manifest in planned/, and then measures them. Run it in the cluster:
./dev kubernetes lab/staging/kubernetes/planned_work.py. Exit code: 1 if an answer was wrong, otherwise 0."""

import json
import subprocess
import sys
import threading
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

sys.dont_write_bytecode = True

import cluster  # noqa: E402

MANIFESTS = sorted((Path(__file__).resolve().parent / "planned").glob("*.yaml"))
SERVICE = "http://10.96.0.40"
STARTUP_S = 40  # no manifest can state it
ALLOWED_S = 30  # the default objective for planned work
INTERVAL_S = 0.25


def kubectl(*words: str | Path) -> None:
    subprocess.run(["kubectl", *words], check=True, stdout=subprocess.DEVNULL)


def predict(manifest: Path) -> dict[str, dict[str, Any]]:
    """The rows of the review, by event."""
    draft = Path(manifest.name)
    subprocess.run(["chokepoint", "import", manifest, "--out", draft], check=True, capture_output=True)
    found = subprocess.run(["chokepoint", "search", draft, "--set", f"components.web.startup={STARTUP_S}s", "--json"],
                           check=False, stdout=subprocess.PIPE)
    return {row["event"]: row for row in json.loads(found.stdout)[0]["events"] if row["event"] in EVENTS}


def answers() -> bool:
    try:
        urllib.request.urlopen(SERVICE, timeout=1).close()
        return True
    except OSError:
        return False


def wait_until_all_serve() -> None:
    kubectl("rollout", "status", "deployment/web")
    cluster.wait("answer of all pods", lambda: all(answers() for _ in range(30)))


def drain() -> None:
    for node in cluster.ZONES:
        kubectl("drain", f"node-{node}", "--ignore-daemonsets")
        kubectl("uncordon", f"node-{node}")


def release() -> None:
    kubectl("rollout", "restart", "deployment/web")


EVENTS: dict[str, Callable[[], None]] = {"drain": drain, "release": release}


def measure(event: Callable[[], None]) -> float:
    """The downtime in seconds: each failed request counts until the next one."""
    samples: list[tuple[float, bool]] = []
    has_ended = threading.Event()

    def ask() -> None:
        while not has_ended.wait(INTERVAL_S):
            samples.append((time.monotonic(), answers()))

    client = threading.Thread(target=ask, daemon=True)
    client.start()
    event()
    wait_until_all_serve()
    has_ended.set()
    client.join()
    return sum(later - at for (at, is_ok), (later, _) in zip(samples, samples[1:]) if not is_ok)


def main() -> int:
    predictions = {manifest: predict(manifest) for manifest in MANIFESTS}
    for manifest, events in predictions.items():
        for event, row in events.items():
            answer = row["answer"].removeprefix("ANSWER_").lower()
            print(f"predicted: {event} of {manifest.name}: {answer}; {row['outcome'] or row['reason']}", flush=True)
    wrong = 0
    for manifest, events in predictions.items():
        cluster.wait_for("kubectl", "get", "serviceaccount", "default")
        kubectl("apply", "-f", manifest)
        wait_until_all_serve()
        for event, row in events.items():
            downtime = measure(EVENTS[event])
            wrong += row["answer"] == ("ANSWER_FAILS" if downtime <= ALLOWED_S else "ANSWER_HOLDS")
            print(f"measured: {event} of {manifest.name}, down for {downtime:.0f} s", flush=True)
        kubectl("delete", "--cascade=foreground", "-f", manifest)
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
