"""Prepares a Kubernetes in which you can run the playbooks by hand, without the operator.

The operator's pod exists but does nothing. Each node has a pod that gives access to its disks. The
operator would start such pods with Jobs, only while a step needs them.
"""

import json
import zipfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from lab.kubernetes import binaries, demo, kubectl, operator_image, pods
from lab.kubernetes.cluster import Cluster
from lab.proc import LabError
from orchestrator.ansible.kubernetes import jobs
from orchestrator.shared import kube_names

OPERATOR = Path(__file__).parent / "by-hand"
COLLECTION = Path("ansible_collections", "kubernetes", "core")
ROLLED_OUT = "--timeout=300s"


@dataclass(frozen=True, slots=True)
class Files:
    """The files for running Ansible by hand. `lab down` removes them with the lab's Kubernetes."""

    folder: Path

    @property
    def programs(self) -> Path:
        """Return the folder with kubectl, for PATH."""
        return self.folder / "bin"

    @property
    def collections(self) -> Path:
        """Return the folder with the collection `kubernetes.core`, for ANSIBLE_COLLECTIONS_PATH."""
        return self.folder / "collections"

    @property
    def cluster(self) -> Path:
        """Return the file with the CephCluster as it is in the API server."""
        return self.folder / "cluster.json"


def prepare(made: Cluster, manifest: Path) -> Files:
    """Apply the manifest, and start the pods in which the tasks of the roles can run."""
    files = Files(made.lab.dir / "by-hand")
    files.programs.mkdir(parents=True, exist_ok=True)
    pods.load(made.lab, made.nodes, *operator_image.ensure())
    _link_kubectl(files)
    unpack_collection(files)
    found = _apply(made.kubeconfig, manifest)
    _reach_disks(made, found)
    files.cluster.write_text(json.dumps(found))
    return files


def _link_kubectl(files: Files) -> None:
    link = files.programs / "kubectl"
    link.unlink(missing_ok=True)
    link.symlink_to(binaries.path("kubectl"))


def unpack_collection(files: Files) -> None:
    """Unpack `kubernetes.core`, which connects Ansible to pods, from the Ansible package."""
    target = files.collections / COLLECTION
    if target.is_dir():
        return
    with zipfile.ZipFile(operator_image.collections_wheel()) as wheel:
        wanted = [name for name in wheel.namelist() if Path(name).is_relative_to(COLLECTION)]
        if not wanted:
            raise LabError(f"{wheel.filename} has no {COLLECTION}")
        wheel.extractall(files.collections, wanted)


def _apply(kubeconfig: Path, manifest: Path) -> dict[str, Any]:
    """Apply the CephCluster and an operator that does nothing. Return the CephCluster."""
    within = ("--namespace", demo.NAMESPACE)
    kubectl.run(kubeconfig, "apply", "--kustomize", str(OPERATOR))
    kubectl.wait_for(kubeconfig, "cephclusters", 60)
    kubectl.run(kubeconfig, "apply", "--filename", str(manifest))
    kubectl.run(kubeconfig, *within, "rollout", "status", demo.OPERATOR, ROLLED_OUT, timeout=330)
    return kubectl.get(kubeconfig, "--filename", str(manifest))


def _reach_disks(made: Cluster, cluster: dict[str, Any]) -> None:
    """Start a pod on each node that gives access to its disks. It stays until it is deleted."""
    wanted = [pod(cluster, node) for node in made.nodes]
    text = json.dumps({"apiVersion": "v1", "kind": "List", "items": wanted})
    kubectl.run(made.kubeconfig, "apply", "--filename", "-", stdin=text)
    names = [f"pod/{one['metadata']['name']}" for one in wanted]
    within = ("--namespace", demo.NAMESPACE)
    kubectl.run(
        made.kubeconfig, *within, "wait", "--for=condition=Ready", ROLLED_OUT, *names, timeout=330
    )


def pod(cluster: dict[str, Any], node: str) -> dict[str, Any]:
    """Return the pod that gives access to a node's disks.

    It is like the pod of the operator's Job, but it restarts when it ends.
    """
    job = jobs.job(cluster, node)
    metadata = {
        "name": kube_names.job_name(jobs.PREPARE.name_template, node),
        "namespace": job["metadata"]["namespace"],
        "labels": {"app": "by-hand"},
    }
    spec = {**job["spec"]["template"]["spec"], "restartPolicy": "Always"}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}
