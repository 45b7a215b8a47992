"""Refuses device sets and volume claim templates that cannot be used to create an OSD or a mon."""

import re
from collections.abc import Iterator

from orchestrator.model.disks import claim_templates
from orchestrator.model.disks.volume_claims import DATA, METADATA, WAL
from orchestrator.model.facts import DaemonType
from orchestrator.model.manifest.checks import osd_config, placement_rules, resource_rules
from orchestrator.model.manifest.mistakes.problems import ABSENT, Finding, Path
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.kube import VolumeClaimTemplate
from orchestrator.model.spec.storage import StorageClassDeviceSet
from orchestrator.shared import kube_names

LONGEST_NAMES = 46
"""The maximum length of a device set's name and a claim template's name together.

Both become part of the name of a pod's volume, and Kubernetes limits the length of that name.
"""

_CONFIG_KEY_BY_ANNOTATION = {
    claim_templates.DEVICE_CLASS: "deviceClass",
    claim_templates.INITIAL_WEIGHT: "initialWeight",
    claim_templates.PRIMARY_AFFINITY: "primaryAffinity",
}


def check_device_sets(spec: CephClusterSpec) -> Iterator[Finding]:
    names: set[str] = set()
    for index, device_set in enumerate(spec.storage.storage_class_device_sets):
        path: Path = ("storage", "storageClassDeviceSets", index)
        name = device_set.name.replace(".", "-")
        if name in names:
            yield Finding(
                (*path, "name"), "is the name of another set", "rename it", device_set.name
            )
        names.add(name)
        yield from _check_names(path, device_set)
        yield from _check_roles((*path, "volumeClaimTemplates"), device_set)
        yield from _check_pods(path, device_set)
        for template_index, template in enumerate(device_set.volume_claim_templates):
            yield from _check_template((*path, "volumeClaimTemplates", template_index), template)


def _check_names(path: Path, device_set: StorageClassDeviceSet) -> Iterator[Finding]:
    """Check that the names of the set and of its templates combine to valid PVC names."""
    templates = [template.metadata.name or DATA for template in device_set.volume_claim_templates]
    suffixes = [name.replace(" ", "-") for name in templates]
    problem = "gives no valid name for a PVC"
    for index, suffix in enumerate(suffixes):
        # The suffix must be valid even after the shortest name of a set, such as "a".
        if len(suffix) >= LONGEST_NAMES - 1 or not re.fullmatch(kube_names.PART, f"a-{suffix}"):
            field = (*path, "volumeClaimTemplates", index, "metadata", "name")
            yield Finding(field, problem, "use a short name of a-z, 0-9 and -", templates[index])
            return
    names = [f"{device_set.name.replace('.', '-')}-{suffix}" for suffix in suffixes]
    valid = all(
        re.fullmatch(kube_names.PART, claim_name) and len(claim_name) <= LONGEST_NAMES
        for claim_name in names
    )
    if not valid or not kube_names.VALID.fullmatch(device_set.name):
        remedy = (
            f"use a-z, 0-9 and -; with a template's name it may have {LONGEST_NAMES} characters"
        )
        yield Finding((*path, "name"), problem, remedy, device_set.name)


def _check_roles(path: Path, device_set: StorageClassDeviceSet) -> Iterator[Finding]:
    names = [template.metadata.name or DATA for template in device_set.volume_claim_templates]
    is_single_data_template = len(names) == 1 and names[0] not in {METADATA, WAL}
    are_distinct_roles = len(names) == len(set(names)) and set(names) <= {DATA, METADATA, WAL}
    is_valid = is_single_data_template or (DATA in names and are_distinct_roles)
    if not is_valid:
        message = "must have one template named data, and may have one each named metadata and wal"
        yield Finding(path, message, "set metadata.name of each template", ", ".join(names))


def _check_pods(path: Path, device_set: StorageClassDeviceSet) -> Iterator[Finding]:
    yield from resource_rules.check_daemon_resources(
        (*path, "resources"), DaemonType.OSD, device_set.resources
    )
    yield from placement_rules.check_placement((*path, "placement"), device_set.placement)
    if placement := device_set.prepare_placement:
        yield from placement_rules.check_placement((*path, "preparePlacement"), placement)


def _check_template(path: Path, template: VolumeClaimTemplate) -> Iterator[Finding]:
    if (mode := template.spec.volume_mode) != "Block":
        place = (*path, "spec", "volumeMode")
        yield Finding(place, "must be Block for an OSD", "write volumeMode: Block", mode or ABSENT)
    if claim_templates.size(template) <= 0:
        place = (*path, "spec", "resources", "requests", "storage")
        yield Finding(place, "is required", "add the size, such as 100Gi")
    for name, key in _CONFIG_KEY_BY_ANNOTATION.items():
        value = template.metadata.annotations.get(name, "")
        if message := osd_config.problem(key, value):
            place = (*path, "metadata", "annotations", name)
            yield Finding(place, message, "correct it, or remove it", value)


def check_mon_templates(spec: CephClusterSpec) -> Iterator[Finding]:
    mon = spec.mon
    stretch_zones = mon.stretch_cluster.zones if mon.stretch_cluster else ()
    templates: list[tuple[Path, VolumeClaimTemplate | None]] = [((), mon.volume_claim_template)]
    for index, zone in enumerate(mon.zones):
        templates.append((("zones", index), zone.volume_claim_template))
    for index, zone in enumerate(stretch_zones):
        templates.append((("stretchCluster", "zones", index), zone.volume_claim_template))
    for path, template in templates:
        if template and template.spec.volume_mode not in {None, "Filesystem"}:
            yield Finding(
                ("mon", *path, "volumeClaimTemplate", "spec", "volumeMode"),
                "must be Filesystem for a mon",
                "remove it",
                template.spec.volume_mode,
            )
