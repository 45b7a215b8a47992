"""Finds the volume claim templates for OSDs and mons in the manifest."""

from collections.abc import Mapping

from pydantic import ValidationError

from orchestrator.model.disks.volume_claims import DATA, VolumeClaim
from orchestrator.model.mons import mon_zones
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.kube import ClaimSpec, VolumeClaimTemplate
from orchestrator.model.spec.storage import StorageClassDeviceSet
from orchestrator.shared import quantities

DEVICE_CLASS = "crushDeviceClass"
INITIAL_WEIGHT = "crushInitialWeight"
PRIMARY_AFFINITY = "crushPrimaryAffinity"


def by_role(device_set: StorageClassDeviceSet) -> Mapping[str, VolumeClaimTemplate]:
    """Return the claim templates of a device set by their role: data, metadata or wal.

    As in Rook, if there is only one template, it is the data template. Its name does not
    matter.
    """
    templates = device_set.volume_claim_templates
    if len(templates) == 1:
        return {DATA: templates[0]}
    return {template.metadata.name or DATA: template for template in templates}


def annotation(device_set: StorageClassDeviceSet, name: str) -> str:
    return by_role(device_set)[DATA].metadata.annotations.get(name, "")


def for_mon(spec: CephClusterSpec, node_labels: Mapping[str, str]) -> VolumeClaimTemplate | None:
    """Return the volume claim template for a mon on a node with the given labels.

    If the node's zone has its own template, that template is used.
    """
    mon = spec.mon
    zoning = mon_zones.from_spec(spec)
    zones = mon.stretch_cluster.zones if mon.stretch_cluster else mon.zones
    for zone in zones:
        if zoning and zone.name == zoning.zone_of(node_labels):
            return zone.volume_claim_template or mon.volume_claim_template
    return mon.volume_claim_template


def size(template: VolumeClaimTemplate) -> int:
    """Return the size in bytes that a claim template requests, or 0 if it requests no size."""
    return quantities.whole(template.spec.resources.requests.get("storage", 0))


def describe(template: VolumeClaimTemplate) -> str:
    amount = template.spec.resources.requests.get("storage")
    name = template.spec.storage_class_name
    source = (
        "the default storage class" if name is None else f"the storage class {name or '(none)'}"
    )
    return f"{amount or 'a volume'} from {source}"


def is_outdated(claim: VolumeClaim, template: VolumeClaimTemplate | None) -> bool:
    """Return whether an unbound PVC was created from a template that has since changed.

    Kubernetes does not allow editing such a PVC, so it must be recreated. We compare the saved
    template and not the PVC's spec, because Kubernetes adds fields to the spec, such as the default
    storage class.
    """
    if not claim.unbound or claim.deleting or claim.template is None:
        return False
    try:
        return template is None or ClaimSpec.model_validate(claim.template) != template.spec
    except ValidationError:
        return False
