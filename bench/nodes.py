"""Measures a cluster in a real Kubernetes: its creation, and a pass without changes.

The cluster is the same as in bench/cluster.yaml, so its creation can be compared with the floor.
The floor has no containers, so the start of a container is measured separately. The time of a pass
comes from the operator's metrics.
"""

import json
import re
import time
import urllib.request
from collections.abc import Callable
from datetime import datetime
from pathlib import Path
from statistics import median
from typing import Any

import yaml

from bench import waiting
from lab.kubernetes import cluster, demo, kubectl, operator_image
from lab.kubernetes.cluster import Cluster
from lab.proc import LabError

FOLDER = Path(".lab-bench-kubernetes")
ROUNDS = 11
PATIENCE_SECONDS = 900.0
PAUSE = 0.2
PASS = "ceph_orchestrator_pass_duration_seconds"  # noqa: S105 - the name of a metric
PROBE = "bench-image-start"
OSDS = 3
KEYRING = "/etc/ceph/keyring-store/keyring"
_BOOT = re.compile(r"(osd\.\d+) .* boot$")


def measure() -> dict[str, float]:
    """Return the measured seconds. Raise LabError if KUBECONFIG names another Kubernetes."""
    if demo.given():
        raise LabError("the bench needs the lab's own nodes: unset KUBECONFIG")
    made = Cluster(FOLDER.absolute())
    try:
        kubeconfig = demo.prepare(made)
        return {
            "k8s_image_start_seconds": _image_start(kubeconfig),
            **_create(kubeconfig),
            "k8s_noop_seconds": _noop(kubeconfig),
        }
    finally:
        cluster.down(made)


def _image_start(kubeconfig: Path) -> float:
    """The time from the creation of a pod with Ceph's image to its end."""
    words = ("run", PROBE, f"--image={operator_image.CEPH}", "--restart=Never")
    began = time.monotonic()
    kubectl.run(kubeconfig, *words, "--image-pull-policy=IfNotPresent", "--command", "--", "true")
    _wait(lambda: _phase(kubeconfig) == "Succeeded")
    seconds = time.monotonic() - began
    kubectl.run(kubeconfig, "delete", "pod", PROBE)
    return seconds


def _phase(kubeconfig: Path) -> str:
    return str(kubectl.get(kubeconfig, "pod", PROBE)["status"].get("phase"))


def _create(kubeconfig: Path) -> dict[str, float]:
    """Apply the CephCluster, and measure the time until all OSDs are up and until it is Ready.

    It is Ready later, because crash collectors and objects for clients are made after the OSDs.
    """
    manifest = yaml.safe_load(demo.EXAMPLE.read_text())
    storage = manifest["spec"]["storage"]
    storage["devices"] = storage["devices"][:1]
    began = time.time()
    kubectl.run(kubeconfig, "apply", "--filename", "-", stdin=json.dumps(manifest))
    _wait(lambda: _status(kubeconfig).get("phase") == "Ready")
    ready = time.time()
    boots = booted(json.loads(_ceph(kubeconfig, "log", "last", "10000", "info", "cluster")))
    if len(boots) != OSDS:
        raise LabError(
            f"Ceph's log tells of OSDs that booted: {sorted(boots)}; the measure is void"
        )
    return {
        "k8s_create_seconds": max(boots.values()) - began,
        "k8s_ready_seconds": ready - began,
    }


def booted(log: list[dict[str, Any]]) -> dict[str, float]:
    """Return when each OSD came up, in seconds since 1970, from Ceph's cluster log."""
    lines = ((entry["stamp"], _BOOT.match(entry["message"])) for entry in log)
    return {
        found[1]: datetime.strptime(stamp, "%Y-%m-%dT%H:%M:%S.%f%z").timestamp()
        for stamp, found in lines
        if found
    }


def _ceph(kubeconfig: Path, *words: str) -> str:
    """Run a command of Ceph in a mon's pod, with the address and the key that the pod has."""
    ask = 'exec ceph --name client.admin --keyring "$1" --mon-host "$ROOK_CEPH_MON_HOST" "${@:2}"'
    inside = ("exec", "deployment/rook-ceph-mon-a", "--container", "mon", "--", "bash", "-c", ask)
    asked = ("ceph", KEYRING, *words, "--format", "json")
    return kubectl.run(kubeconfig, "--namespace", demo.NAMESPACE, *inside, *asked)


def _status(kubeconfig: Path) -> dict[str, Any]:
    found = kubectl.get(kubeconfig, "--namespace", demo.NAMESPACE, demo.NAME)
    status: dict[str, Any] = found.get("status") or {}
    return status


def _noop(kubeconfig: Path) -> float:
    """The median time of a pass without changes. An annotation starts each pass."""
    demo.wait_healthy(kubeconfig)
    return median(_pass(kubeconfig, number) for number in range(1 + ROUNDS))


def _pass(kubeconfig: Path, number: int) -> float:
    count, seconds = _passes(kubeconfig)
    words = ("annotate", "--overwrite", demo.NAME, f"bench/look={number}")
    kubectl.run(kubeconfig, "--namespace", demo.NAMESPACE, *words)
    _wait(lambda: _passes(kubeconfig)[0] > count)
    after, total = _passes(kubeconfig)
    return (total - seconds) / (after - count)


def _passes(kubeconfig: Path) -> tuple[float, float]:
    """How many passes the operator has made, and how many seconds they took."""
    within = ("--namespace", demo.NAMESPACE, "--selector", "app=rook-ceph-operator")
    (pod,) = kubectl.get(kubeconfig, "pods", *within)["items"]
    with urllib.request.urlopen(f"http://{pod['status']['podIP']}:8080/metrics") as page:
        return parsed(page.read().decode())


def parsed(page: str) -> tuple[float, float]:
    """Return the number of passes of all clusters and their seconds, from Prometheus' text."""
    lines = [line.rpartition(" ") for line in page.splitlines()]
    count, total = (
        sum(float(value) for name, _, value in lines if name.startswith(f"{PASS}_{part}{{"))
        for part in ("count", "sum")
    )
    return count, total


def _wait(done: Callable[[], bool]) -> None:
    waiting.until(done, "the cluster", seconds=PATIENCE_SECONDS, pause=PAUSE)


if __name__ == "__main__":
    print(json.dumps(measure()))
