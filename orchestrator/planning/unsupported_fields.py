"""Refuses a few manifest fields that we do not support yet in Kubernetes.

Most unsupported fields only cause a warning. But ignoring a field such as
`storage.volumeClaimTemplates` is unsafe: OSDs could be created in the wrong place. Other
fields could put them on the wrong network.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec

USE_DEVICE_SETS = (
    "OSDs on PVCs are made only for device sets; use spec.storage.storageClassDeviceSets"
)
NO_MULTUS = (
    "pods can only use the network of Kubernetes or of their host; leave it out, or say host"
)


def blocking_reasons(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Yield one reason for each field in the manifest that does not work in Kubernetes yet.

    On bare hosts, these fields only cause a warning.
    """
    if not facts.platform.places_daemons:  # only Kubernetes places daemons itself
        return
    for path, why in _unsupported_fields(spec):
        text = f"{path} has no effect yet, so nothing is done: {why}"
        yield Reason(code="NotBuiltYet", message=text)


def _unsupported_fields(spec: CephClusterSpec) -> Iterator[tuple[str, str]]:
    storage = spec.storage
    if storage.volume_claim_templates:
        yield "spec.storage.volumeClaimTemplates", USE_DEVICE_SETS
    if any(node.volume_claim_templates for node in storage.nodes):
        yield "spec.storage.nodes[].volumeClaimTemplates", USE_DEVICE_SETS
    if spec.network.provider == "multus":
        yield "spec.network.provider: multus", NO_MULTUS
