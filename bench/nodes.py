"""Measures the creation of a cluster in a real Kubernetes, and a reconcile without changes.

The cluster is the same as in bench/cluster.yaml, so its creation can be compared with
plain commands. Plain commands use no containers, so the start of a container is
measured separately. The time of a reconcile comes from the operator's metrics.
"""

import json
import re
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager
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
TIMEOUT_SECONDS = 900.0
PAUSE = 0.2
PASS = "ceph_orchestrator_pass_duration_seconds"  # noqa: S105 - the name of a metric
PROBE = "bench-image-start"
OSDS = 3
KEYRING = "/etc/ceph/keyring-store/keyring"
_BOOT = re.compile(r"(osd\.\d+) .* boot$")


def measure() -> dict[str, float]:
    with _nodes() as kubeconfig:
        return {
            "k8s_image_start_seconds": _image_start(kubeconfig),
            **_create(kubeconfig),
            "k8s_noop_seconds": _noop(kubeconfig),
        }


@contextmanager
def ready_cluster() -> Iterator[Path]:
    with _nodes() as kubeconfig:
        _create(kubeconfig)
        yield kubeconfig


@contextmanager
def _nodes() -> Iterator[Path]:
    """Yield the kubeconfig of new nodes with the operator."""
    if demo.given():
        raise LabError("the bench needs the lab's own nodes: unset KUBECONFIG")
    made = Cluster(FOLDER.absolute())
    try:
        yield demo.prepare(made)
    finally:
        cluster.down(made)


def _image_start(kubeconfig: Path) -> float:
    """Return the seconds from the creation of a pod with Ceph's image until the pod ends."""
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
    """Apply the CephCluster. Return the seconds until all OSDs are up and until it is Ready.

    Ready comes later, because the crash collectors and the objects for clients are created
    after the OSDs.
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
    """Return the median time of a reconcile without changes.

    Each reconcile is triggered with an annotation.
    """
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
    """Return the number of reconciles that the operator has run, and their total seconds."""
    within = ("--namespace", demo.NAMESPACE, "--selector", "app=rook-ceph-operator")
    (pod,) = kubectl.get(kubeconfig, "pods", *within)["items"]
    with urllib.request.urlopen(f"http://{pod['status']['podIP']}:8080/metrics") as page:
        return parsed(page.read().decode())


def parsed(page: str) -> tuple[float, float]:
    """Return the number of reconciles and their total seconds from a Prometheus metrics page.

    The numbers are the sums over all clusters.
    """
    lines = [line.rpartition(" ") for line in page.splitlines()]
    count, total = (
        sum(float(value) for name, _, value in lines if name.startswith(f"{PASS}_{part}{{"))
        for part in ("count", "sum")
    )
    return count, total


def _wait(done: Callable[[], bool]) -> None:
    waiting.until(done, "the cluster", seconds=TIMEOUT_SECONDS, pause=PAUSE)


if __name__ == "__main__":
    print(json.dumps(measure()))
