"""The settings that a device set gives to the pods of its OSDs and of their Jobs."""

from collections.abc import Mapping
from typing import Any

from orchestrator.model.disks import claim_templates, key_stores
from orchestrator.model.disks.volume_claims import ClaimedOsd
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.kube import Resources
from orchestrator.model.spec.storage import StorageClassDeviceSet
from orchestrator.planning.placement import device_sets

SLOW_DEVICE_OPTIONS = {"osd-recovery-sleep": 0.1, "osd-snap-trim-sleep": 2, "osd-delete-sleep": 2}
"""The OSD options that Rook sets for `tuneDeviceClass`. They are meant for slow volumes."""

FAST_DEVICE_OPTIONS = {
    "osd-op-num-threads-per-shard": 2,
    "osd-op-num-shards": 8,
    "osd-recovery-sleep": 0,
    "osd-snap-trim-sleep": 0,
    "osd-delete-sleep": 0,
    "bluestore-min-alloc-size": 4096,
    "bluestore-prefer-deferred-size": 0,
    "bluestore-compression-min-blob-size": 8192,
    "bluestore-compression-max-blob-size": 65536,
    "bluestore-max-blob-size": 65536,
    "bluestore-cache-size": 3 << 30,
    "bluestore-throttle-cost-per-io": 4000,
    "bluestore-deferred-batch-ops": 16,
}
"""Rook's OSD options for `tuneFastDeviceClass`. They suit fast volumes that look like HDDs."""


def for_existing_osd(
    spec: CephClusterSpec, device_set: StorageClassDeviceSet | None, osd: ClaimedOsd
) -> Mapping[str, Any]:
    """Return the pod settings of an existing OSD.

    If the OSD's device set was removed from the manifest, the OSD keeps its last settings.
    """
    return for_osd(spec, device_set) if device_set else osd.settings


def for_osd(spec: CephClusterSpec, device_set: StorageClassDeviceSet) -> dict[str, Any]:
    """Return the scheduling rules, resources and arguments for the pod of an OSD.

    A change of these settings takes effect only in a new pod.
    """
    options: dict[str, object] = {}
    if device_set.tune_device_class:
        options.update(SLOW_DEVICE_OPTIONS)
    elif device_set.tune_fast_device_class:
        options.update(FAST_DEVICE_OPTIONS)
    if weight := claim_templates.annotation(device_set, claim_templates.INITIAL_WEIGHT):
        options["osd-crush-initial-weight"] = weight
    return {
        "scheduling": device_sets.for_osd(spec, device_set),
        "resources": _resources(spec, device_set),
        "arguments": [f"--{name}={value}" for name, value in options.items()],
    }


def for_job(spec: CephClusterSpec, device_set: StorageClassDeviceSet) -> dict[str, Any]:
    return {
        "device_set": device_set.name,
        "device_class": claim_templates.annotation(device_set, claim_templates.DEVICE_CLASS),
        "scheduling": device_sets.for_job(spec, device_set),
        "resources": device_sets.as_written(device_set.resources),
        **({"key_store": key_stores.from_spec(spec)} if device_set.encrypted else {}),
    }


def _resources(spec: CephClusterSpec, device_set: StorageClassDeviceSet) -> dict[str, Any]:
    device_class = claim_templates.annotation(device_set, claim_templates.DEVICE_CLASS)
    default = spec.resources.get(f"osd-{device_class}") or spec.resources.get("osd") or Resources()
    return device_sets.as_written(device_set.resources) or device_sets.as_written(default)
