"""Refuses manifest fields that are not implemented in Kubernetes and are unsafe to ignore.

Most fields without effect only cause a warning. But if these fields were ignored, mons and OSDs
could be created in the wrong place. For example, they would be on folders and disks of a node,
while the manifest asks for volume claims.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec

CLAIMS = (
    "mons can only keep their data in folders of their nodes; leave it out, or let Rook keep them"
)
SETS = "OSDs can only be made of disks of nodes; name disks in spec.storage instead"
MULTUS = "pods can only use the network of Kubernetes or of their host; leave it out, or say host"


def blocking_reasons(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """One reason for each field in the manifest that does not work in Kubernetes yet.

    On bare hosts, these fields only cause a warning.
    """
    if not facts.in_kubernetes:
        return
    for path, why in _unsupported_fields(spec):
        text = f"{path} has no effect yet, so nothing is done: {why}"
        yield Reason(code="NotBuiltYet", message=text)


def _unsupported_fields(spec: CephClusterSpec) -> Iterator[tuple[str, str]]:
    mon, storage = spec.mon, spec.storage
    if mon.volume_claim_template:
        yield "spec.mon.volumeClaimTemplate", CLAIMS
    if mon.stretch_cluster and any(one.volume_claim_template for one in mon.stretch_cluster.zones):
        yield "spec.mon.stretchCluster.zones[].volumeClaimTemplate", CLAIMS
    if any(one.volume_claim_template for one in mon.zones):
        yield "spec.mon.zones[].volumeClaimTemplate", CLAIMS
    if storage.storage_class_device_sets:
        yield "spec.storage.storageClassDeviceSets", SETS
    if storage.volume_claim_templates:
        yield "spec.storage.volumeClaimTemplates", SETS
    if any(node.volume_claim_templates for node in storage.nodes):
        yield "spec.storage.nodes[].volumeClaimTemplates", SETS
    if spec.network.provider == "multus":
        yield "spec.network.provider: multus", MULTUS
