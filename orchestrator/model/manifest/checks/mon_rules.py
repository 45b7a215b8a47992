"""Rules for `spec.mon`, `spec.network` and the health checks of mons."""

import ipaddress
from collections.abc import Iterator

from orchestrator.model.formats import durations
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.spec import CephClusterSpec
from orchestrator.shared.wording import pluralize


def check_zone_count(spec: CephClusterSpec) -> Iterator[Finding]:
    if len(spec.mon.zones) > spec.mon.count:
        yield Finding(
            ("mon", "zones"),
            f"has {pluralize(len(spec.mon.zones), 'zone')} for {pluralize(spec.mon.count, 'mon')}",
            "zones must be less than or equal to mon.count",
        )


def check_network_provider(spec: CephClusterSpec) -> Iterator[Finding]:
    network = spec.network
    if network.provider == "multus" and not network.selectors:
        yield Finding(
            ("network", "selectors"),
            "must have at least one network selector when the provider is multus",
            "add selectors.public or selectors.cluster",
        )
    if network.host_network and network.provider:
        yield Finding(
            ("network", "hostNetwork"),
            "can only be set when network.provider is empty",
            "remove hostNetwork: network.provider says it all",
            network.host_network,
        )


def check_ip_families(spec: CephClusterSpec) -> Iterator[Finding]:
    """Check that `addressRanges` covers each IP version that `ipFamily` or `dualStack` needs."""
    network = spec.network
    if network.dual_stack:
        wanted_versions = {4, 6}
    elif network.ip_family is None:
        return
    else:
        wanted_versions = {4} if network.ip_family == "IPv4" else {6}
    for name in ("public", "cluster"):
        ranges: tuple[str, ...] = getattr(network.address_ranges, name)
        ip_versions = {ipaddress.ip_network(text, strict=False).version for text in ranges}
        if ranges and (lacking := sorted(wanted_versions - ip_versions)):
            yield Finding(
                ("network", "addressRanges", name),
                f"has no range of IPv{lacking[0]}, which the manifest asks for",
                "add one, or correct network.ipFamily and network.dualStack",
            )


def check_multiple_per_node(spec: CephClusterSpec) -> Iterator[Finding]:
    """Refuse `allowMultiplePerNode` on the host network, where the mons' ports would conflict."""
    if spec.network.is_of_hosts and spec.mon.allow_multiple_per_node and spec.mon.count > 1:
        yield Finding(
            ("mon", "allowMultiplePerNode"),
            f"cannot be used with the host network and {spec.mon.count} mons",
            "set it to false: mons on the host network would share ports",
            spec.mon.allow_multiple_per_node,
        )


def warn_even_count(spec: CephClusterSpec) -> Iterator[Finding]:
    count = spec.mon.count
    if count % 2 == 0 and not spec.mon.external_ids:
        yield Finding(
            ("mon", "count"),
            f"is even: {count} mons survive no more failures than {count - 1}",
            f"use {count - 1} or {count + 1}",
            count,
        )


def warn_invalid_timeouts(spec: CephClusterSpec) -> Iterator[Finding]:
    health = spec.health_check.daemon_health
    for name, check in (("mon", health.mon), ("osd", health.osd), ("status", health.status)):
        if check.timeout and not durations.is_timeout(check.timeout):
            yield Finding(
                ("healthCheck", "daemonHealth", name, "timeout"),
                "is no duration, so the default counts",
                'write it as "10m", or "0" for never',
                check.timeout,
            )


def warn_ignored_external_mons(spec: CephClusterSpec) -> Iterator[Finding]:
    if spec.mon.external_mon_ids and not spec.mon.external_ids:
        yield Finding(
            ("mon", "externalMonIDs"),
            "has no effect in a stretch cluster, as in Rook: such a mon is removed from the monmap",
            "let the arbiter zone hold it",
            list(spec.mon.external_mon_ids),
        )
