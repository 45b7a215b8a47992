"""Builds the example cluster with the operator.

It uses the lab's Kubernetes, or the Kubernetes that KUBECONFIG points to.
"""

import json
import os
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from lab.kubernetes import cluster, kubectl, operator_image, pods
from lab.kubernetes.cluster import Cluster
from lab.proc import LabError
from lab.settings import Options

ROOT = Path(__file__).resolve().parents[2]
DEPLOY = ROOT / "deploy"
POLICIES, WITHOUT_POLICIES = DEPLOY / "admission.yaml", DEPLOY / "without-policies"
ON_NODES = Path(__file__).parent / "deploy"  # for disks that are loop devices
EXAMPLE = ROOT / "examples" / "cluster-kubernetes.yaml"
NAMESPACE = "rook-ceph"
NAME = f"cephcluster/{NAMESPACE}"
OPERATOR, DISCOVERY = "deployment/rook-ceph-operator", "daemonset/rook-discover"
BUILT_SECONDS = 1200.0
NOTICED_SECONDS = 60.0
PAUSE = 2.0


def given() -> Path | None:
    """Return the path in KUBECONFIG, or None. If set, it replaces the lab's Kubernetes."""
    path = os.environ.get("KUBECONFIG")
    return Path(path) if path else None


def prepare(made: Cluster, nodes: int | None = None) -> Path:
    """Start the operator of this clone in Kubernetes. Return the kubeconfig of that cluster."""
    path = given()
    if path:
        _apply_operator(path, DEPLOY)
        return path
    images = operator_image.ensure()
    cluster.up(made, nodes, made.lab.options() or Options(), *images)
    new = pods.load(made.lab, made.nodes, *images)
    _apply_operator(made.kubeconfig, ON_NODES)
    if new:  # the image has changed but not its name, so pods must be restarted
        again = ("rollout", "restart", OPERATOR, DISCOVERY)
        kubectl.run(made.kubeconfig, "--namespace", NAMESPACE, *again)
    wait = ("rollout", "status", OPERATOR, "--timeout=300s")
    kubectl.run(made.kubeconfig, "--namespace", NAMESPACE, *wait, timeout=330)
    return made.kubeconfig


def build(kubeconfig: Path, tell: Callable[[str], None] = print) -> str:
    """Apply the example, wait until Ceph is healthy, and return the output of `kubectl get`."""
    kubectl.run(kubeconfig, "apply", "--filename", str(EXAMPLE))
    wait_healthy(kubeconfig, tell)
    return kubectl.run(kubeconfig, "--namespace", NAMESPACE, "get", "cephcluster")


def wait_healthy(
    kubeconfig: Path, tell: Callable[[str], None] = print, seconds: float = BUILT_SECONDS
) -> dict[str, Any]:
    """Wait until the cluster's newest generation is Ready and Ceph reports HEALTH_OK."""
    said, deadline = "", time.monotonic() + seconds
    while time.monotonic() < deadline:
        found = kubectl.get(kubeconfig, "--namespace", NAMESPACE, NAME)
        if healthy(found):
            return found
        if (now := progress(found)) != said:
            said = now
            tell(said)
        time.sleep(PAUSE)
    raise LabError(f"{NAME} is not healthy after {seconds:g} s: {said or 'the operator is silent'}")


def healthy(found: dict[str, Any]) -> bool:
    status = found.get("status") or {}
    current = status.get("observedGeneration") == found["metadata"]["generation"]
    health = (status.get("ceph") or {}).get("health")
    return bool(current and status.get("phase") == "Ready" and health == "HEALTH_OK")


def progress(found: dict[str, Any]) -> str:
    """Return the status as one line."""
    status = found.get("status") or {}
    ceph = status.get("ceph") or {}
    checks = ", ".join(sorted(ceph.get("details") or {}))
    words = (status.get("phase"), status.get("message"), ceph.get("health"), checks)
    return " · ".join(word for word in words if word)


def remove(kubeconfig: Path) -> None:
    """Remove the example cluster and the operator. The data on the disks stays."""
    gone = ("delete", "--ignore-not-found", "--filename", str(EXAMPLE), "--timeout=300s")
    kubectl.run(kubeconfig, *gone, timeout=330)
    remove_policies(kubeconfig)
    with _for_server(kubeconfig, DEPLOY) as overlay:
        kubectl.run(kubeconfig, "delete", "--ignore-not-found", "--kustomize", str(overlay))


def remove_policies(kubeconfig: Path) -> None:
    """Remove the admission policies, and wait until the API server has noticed."""
    if not _has_policies(kubeconfig):
        return
    kubectl.run(kubeconfig, "delete", "--ignore-not-found", "--filename", str(POLICIES))
    trial = ("delete", "namespace", NAMESPACE, "--ignore-not-found", "--dry-run=server")
    deadline = time.monotonic() + NOTICED_SECONDS
    while time.monotonic() < deadline:
        with suppress(LabError):
            kubectl.run(kubeconfig, *trial)
            return
        time.sleep(PAUSE)
    kubectl.run(kubeconfig, *trial)


def _has_policies(kubeconfig: Path) -> bool:
    group = kubectl.run(kubeconfig, "get", "--raw", "/apis/admissionregistration.k8s.io/v1")
    return "validatingadmissionpolicies" in group


@contextmanager
def _for_server(kubeconfig: Path, folder: Path) -> Iterator[Path]:
    """Yield the folder, or an overlay of it without the policies if the server has none."""
    if _has_policies(kubeconfig):
        yield folder
        return
    with tempfile.TemporaryDirectory() as name:
        base, component = (os.path.relpath(path, name) for path in (folder, WITHOUT_POLICIES))
        overlay = {"resources": [base], "components": [component]}
        Path(name, "kustomization.yaml").write_text(json.dumps(overlay), encoding="utf-8")
        yield Path(name)


def _apply_operator(kubeconfig: Path, folder: Path) -> None:
    with _for_server(kubeconfig, folder) as overlay:
        kubectl.run(kubeconfig, "apply", "--kustomize", str(overlay))
    kubectl.wait_for(kubeconfig, "cephclusters", 60)
