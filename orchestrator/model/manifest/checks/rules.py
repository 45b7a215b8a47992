"""Validation rules that compare several fields of a CephCluster. A schema cannot do that.

The rules run before we contact any host. We refuse everything that Rook refuses. We also refuse
some harmful settings that Rook accepts. If a manifest works, but perhaps not as the user intended,
we only warn.
"""

import posixpath
from collections.abc import Iterator, Mapping

from orchestrator.model.manifest.checks import (
    config_rules,
    daemon_kinds,
    device_set_rules,
    key_store_rules,
    mgr_rules,
    mon_rules,
    osd_config,
    placement_rules,
    resource_rules,
    storage_rules,
)
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.checks.selections import devices, selections
from orchestrator.model.manifest.mistakes.problems import Finding, Path
from orchestrator.model.mons import mon_zones
from orchestrator.model.platform import Platform
from orchestrator.model.spec import CephClusterSpec, patterns

_STRETCH_ZONES = 3
_STRETCH_MON_COUNTS = (3, 5)
# Rook mounts these paths in its pods. A data directory at the same path would hide them.
_RESERVED_PATHS = frozenset({"/etc/ceph", "/rook", "/var/log/ceph"})


def _check_stretch_cluster(spec: CephClusterSpec) -> Iterator[Finding]:
    stretch = spec.mon.stretch_cluster
    if stretch is None:
        return
    path: Path = ("mon", "stretchCluster", "zones")
    if len(stretch.zones) != _STRETCH_ZONES:
        yield Finding(
            path,
            f"must have exactly {_STRETCH_ZONES} zones, not {len(stretch.zones)}",
            "name two zones for data and one for the arbiter",
        )
    elif len({zone.name for zone in stretch.zones if zone.name}) != _STRETCH_ZONES:
        yield Finding(path, "must have three different names", "name each zone as its label does")
    elif sum(zone.arbiter for zone in stretch.zones) != 1:
        yield Finding(path, "must have exactly one arbiter", "set arbiter: true on one zone")
    label = stretch.failure_domain_label
    if label and label not in mon_zones.TOPOLOGY_LABELS.values():
        yield Finding(
            ("mon", "stretchCluster", "failureDomainLabel"),
            "is no label that places OSDs in the CRUSH map",
            f"use one of {', '.join(mon_zones.TOPOLOGY_LABELS.values())}",
            label,
        )
    if spec.mon.count not in _STRETCH_MON_COUNTS:
        yield Finding(
            ("mon", "count"),
            "must be 3 or 5 in a stretch cluster",
            "use 5 for two mons in each data zone",
            spec.mon.count,
        )


def _check_reserved_data_dir(spec: CephClusterSpec) -> Iterator[Finding]:
    path = spec.data_dir_host_path
    if path and posixpath.normpath(path) in _RESERVED_PATHS:
        yield Finding(
            ("dataDirHostPath",),
            "is a directory that Ceph's daemons use themselves",
            "use another one, such as /var/lib/rook",
            path,
        )


def _check_missing_data_dir(spec: CephClusterSpec) -> Iterator[Finding]:
    storage = spec.storage
    if not spec.data_dir_host_path and storage.nodes and not storage.use_all_nodes:
        yield Finding(
            ("dataDirHostPath",),
            "is required when storage.nodes is given",
            "add dataDirHostPath: /var/lib/rook",
        )


def _check_node_names(spec: CephClusterSpec) -> Iterator[Finding]:
    first_index_by_name: dict[str, int] = {}
    for index, node in enumerate(spec.storage.nodes):
        path: Path = ("storage", "nodes", index, "name")
        if not node.name:
            yield Finding(path, "is required", "add the host's name")
        elif node.name != node.name.strip() or " " in node.name:
            yield Finding(path, "must not hold spaces", "write the host's name", node.name)
        elif (first_index := first_index_by_name.setdefault(node.name.lower(), index)) != index:
            message = f"names the same host as spec.storage.nodes[{first_index}]"
            yield Finding(path, message, "keep one of them", node.name)


def _check_device_names(spec: CephClusterSpec) -> Iterator[Finding]:
    for path, device in devices(spec):
        if not device.name and not device.fullpath:
            yield Finding(
                path,
                "must have a name or a fullpath",
                "add name: with the device's name or link, or remove the entry",
            )


def _check_module_names(spec: CephClusterSpec) -> Iterator[Finding]:
    for index, module in enumerate(spec.mgr.modules):
        if not module.name:
            path: Path = ("mgr", "modules", index, "name")
            yield Finding(path, "is required", "add the module's name")


def _warn_if_nodes_ignored(spec: CephClusterSpec) -> Iterator[Finding]:
    storage = spec.storage
    if storage.use_all_nodes and storage.nodes:
        yield Finding(
            ("storage", "nodes"),
            "is ignored because storage.useAllNodes is true",
            "name the disks in storage.devices, or set useAllNodes to false and list every node",
        )


def _warn_if_no_nodes(spec: CephClusterSpec) -> Iterator[Finding]:
    storage = spec.storage
    selected = storage.use_all_nodes or storage.nodes or storage.storage_class_device_sets
    if not selected and not spec.external.enable:
        yield Finding(
            ("storage",),
            "selects no node, so no OSD is made",
            "set useAllNodes to true or name nodes",
        )


def _warn_if_name_is_regex(spec: CephClusterSpec) -> Iterator[Finding]:
    for path, device in devices(spec):
        if patterns.looks_like_regex(device.name):
            yield Finding(
                (*path, "name"),
                "looks like a pattern, but a device's name is taken literally",
                "use deviceFilter for a pattern",
                device.name,
            )


def _warn_if_filter_is_path(spec: CephClusterSpec) -> Iterator[Finding]:
    for path, selection in selections(spec):
        if "/" in selection.device_filter:
            yield Finding(
                (*path, "deviceFilter"),
                "holds a slash, but is searched for in kernel names such as sda, without /dev",
                "use devicePathFilter for paths",
                selection.device_filter,
            )


# The rules for hosts and Kubernetes. The second argument of a `Rule` lists the spec fields that
# it reads; the rule is skipped if one of them is invalid. `*` stands for any key or index, and `**`
# for all nested fields.
_COMMON_RULES = (
    Rule(
        mon_rules.check_ip_families,
        ("network.ipFamily", "network.dualStack", "network.addressRanges.**"),
    ),
    Rule(
        mon_rules.check_multiple_per_node,
        ("network.provider", "network.hostNetwork", "mon.allowMultiplePerNode", "mon.count"),
    ),
    Rule(mon_rules.check_zone_count, ("mon.zones", "mon.count")),
    Rule(_check_stretch_cluster, ("mon.stretchCluster.**", "mon.count")),
    Rule(_check_node_names, ("storage.nodes.*.name",)),
    Rule(
        _check_device_names,
        (
            "storage.devices.*.name",
            "storage.devices.*.fullpath",
            "storage.nodes.*.devices.*.name",
            "storage.nodes.*.devices.*.fullpath",
        ),
    ),
    Rule(_check_module_names, ("mgr.modules.*.name",)),
    Rule(osd_config.check_values),
    Rule(
        storage_rules.check_full_ratio_order,
        ("storage.nearFullRatio", "storage.backfillFullRatio", "storage.fullRatio"),
    ),
    Rule(placement_rules.check_placements, ("placement.**",)),
    Rule(resource_rules.check_cluster_resources, ("resources.**", "storage.nodes.*.resources.**")),
    Rule(config_rules.check_options, ("cephConfig", "cephConfigFromSecret")),
)
# Rules for fields that only Kubernetes uses. On hosts, these fields only cause a warning.
_KUBERNETES_RULES = (
    Rule(
        mon_rules.check_network_provider,
        ("network.provider", "network.selectors.**", "network.hostNetwork"),
    ),
    Rule(device_set_rules.check_device_sets, ("storage.storageClassDeviceSets.**",)),
    Rule(device_set_rules.check_mon_templates, ("mon.**",)),
    Rule(key_store_rules.check_key_store, ("storage.storageClassDeviceSets.**", "security.kms.**")),
    Rule(key_store_rules.check_schedule, ("storage.storageClassDeviceSets.**", "security.**")),
    Rule(_check_reserved_data_dir, ("dataDirHostPath",)),
    Rule(_check_missing_data_dir, ("dataDirHostPath", "storage.useAllNodes")),
)
ERROR_RULES: Mapping[Platform, tuple[Rule[CephClusterSpec], ...]] = {
    Platform.HOSTS: _COMMON_RULES,
    Platform.KUBERNETES: (*_COMMON_RULES, *_KUBERNETES_RULES),
}
# These rules run only if the whole manifest is valid.
WARNINGS = (
    Rule(mon_rules.warn_even_count),
    Rule(mon_rules.warn_ignored_external_mons),
    Rule(mon_rules.warn_invalid_timeouts),
    Rule(_warn_if_nodes_ignored),
    Rule(_warn_if_no_nodes),
    Rule(storage_rules.warn_overridden_selectors),
    Rule(_warn_if_name_is_regex),
    Rule(_warn_if_filter_is_path),
    Rule(mgr_rules.warn_reserved_modules),
    Rule(mgr_rules.warn_privileged_port),
    Rule(mgr_rules.warn_shared_dashboard_port),
    Rule(mgr_rules.warn_unused_certificate),
    Rule(osd_config.warn_unknown_keys),
    Rule(osd_config.warn_wal_size_without_device),
    Rule(config_rules.warn_mclock_options),
    Rule(key_store_rules.warn_unused_settings),
    Rule(key_store_rules.warn_untested_store),
    Rule(daemon_kinds.warn_unknown_types),
)
