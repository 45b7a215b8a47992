"""Applies and deletes a cluster with kubectl, and checks what is left."""

import json
from typing import Any

from lab.kubernetes import demo
from tests.kubernetes.site import Site, wait_until

DAEMON_PODS_SELECTOR = "app in (rook-ceph-mon,rook-ceph-mgr,rook-ceph-osd)"
ALL_PODS_SELECTOR = "rook_cluster=rook-ceph"
OWNED_KINDS = ("deployments", "services", "secrets", "configmaps", "jobs", "poddisruptionbudgets")
CLEANUP_CONFIRMED = {"cleanupPolicy": {"confirmation": "yes-really-destroy-data"}}


def cluster_manifest(spec: dict[str, Any]) -> dict[str, Any]:
    """Return the CephCluster `rook-ceph` with this spec."""
    metadata = {"name": "rook-ceph", "namespace": demo.NAMESPACE}
    return {
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephCluster",
        "metadata": metadata,
        "spec": spec,
    }


def kubectl_apply(site: Site, *objects: dict[str, Any]) -> None:
    listed = {"apiVersion": "v1", "kind": "List", "items": list(objects)}
    site.kubectl("apply", "--filename", "-", stdin=json.dumps(listed))


def delete_cluster(site: Site) -> None:
    """Request the deletion of the CephCluster, without waiting for it."""
    site.kubectl("delete", "cephcluster", "rook-ceph", "--wait=false")


def is_cluster_gone(site: Site) -> bool:
    """Return whether the namespace has no CephCluster."""
    return not site.names("cephclusters")


def pod_uids(site: Site, selector: str = DAEMON_PODS_SELECTOR) -> dict[str, str]:
    """Return the uid of each matching pod, by name."""
    items = site.get("pods", "--selector", selector)["items"]
    return {pod["metadata"]["name"]: pod["metadata"]["uid"] for pod in items}


def owned_objects(site: Site) -> list[str]:
    """Return all objects whose owner is the cluster."""
    return [
        f"{resource['kind']} {resource['metadata']['name']}"
        for kind in OWNED_KINDS
        for resource in site.get(kind)["items"]
        if any(
            ref["kind"] == "CephCluster" for ref in resource["metadata"].get("ownerReferences", [])
        )
    ]


def wait_until_cluster_gone(site: Site) -> None:
    """Wait until the CephCluster and all its objects are gone."""
    wait_until(lambda: is_cluster_gone(site), 600, "the CephCluster is gone")
    wait_until(
        lambda: owned_objects(site) == [] and pod_uids(site, ALL_PODS_SELECTOR) == {},
        90,
        "all that it owned went with it",
    )
