"""Switches off a node, and finds out where the mons are."""

from lab import hosts
from tests.kubernetes.site import OPERATOR_SELECTOR, Site

STATUS_INTERVAL_SECONDS = 60.0
"""The interval of status updates. Ceph itself needs 20 s to notice that an OSD is down."""


def switch_off_a_node(site: Site) -> str:
    """Switch off a node that has neither the operator nor the toolbox, and return its name."""
    assert site.cluster is not None
    used = {node_of(site, selector) for selector in (OPERATOR_SELECTOR, "app=rook-ceph-tools")}
    free = [node for node in site.cluster.nodes if node not in used]
    # Avoid the node of the first mon, because other tests check that mon's data on the node.
    node = min(free, key=lambda one: one == node_of(site, "mon=a"))
    hosts.kill(site.cluster.lab, node)
    return node


def node_of(site: Site, selector: str) -> str:
    """Return the node of the first pod that matches the selector."""
    return str(site.get("pods", "--selector", selector)["items"][0]["spec"]["nodeName"])


def node_by_mon(site: Site) -> dict[str, str]:
    """Return the node of each mon that has a Deployment."""
    return {
        deployment["metadata"]["labels"]["mon"]: deployment["spec"]["template"]["spec"][
            "nodeSelector"
        ]["kubernetes.io/hostname"]
        for deployment in site.get("deployments", "--selector", "app=rook-ceph-mon")["items"]
    }


def mons_in_quorum(site: Site) -> set[str]:
    return set(site.ceph("quorum_status")["quorum_names"])
