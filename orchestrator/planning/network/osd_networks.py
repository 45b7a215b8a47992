"""Finds hosts on which an OSD cannot start, because they lack an address in a network.

An OSD needs an address of each IP family that it uses, in both the public network and
the cluster network. If an address is missing, the OSD exits when it starts.
"""

import ipaddress
import re
from collections.abc import Iterator, Mapping

from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.formats.option_spelling import with_underscores
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.network import addresses, network_options


def missing_address(spec: CephClusterSpec, facts: Facts, host: Host) -> str:
    """Return an error message if the host lacks an IP address that an OSD needs.

    Return "" if the addresses are fine, or if we cannot tell.
    """
    if host.platform.assigns_addresses or not host.addresses:
        return ""
    for name, ranges in (("public", spec.public_ranges), ("cluster", spec.cluster_ranges)):
        family = _missing_family(spec, host, ranges) if ranges else ""
        if family and not _is_overridden(name, spec, facts, host):
            return (
                f"it has no {family} address in network.addressRanges.{name} "
                f"({', '.join(ranges)}); give it one, or correct the range"
            )
    return ""


def blocking_reasons(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Block the plan if new network options would prevent existing OSDs from starting."""
    if not _are_options_new(spec, facts):
        return
    for host in facts.hosts.values():
        if host.daemons_of(DaemonType.OSD) and (why := missing_address(spec, facts, host)):
            text = f"nothing is done, because the OSDs of this host would not start again: {why}"
            yield Reason(code="NoOsdAddress", host=host.name, message=text)


def restart_notices(facts: Facts, options: Mapping[tuple[str, str], str]) -> Iterator[Reason]:
    """Report hosts whose OSDs run now, but would fail to restart because of a network option.

    `options` has Ceph's options as they will be after this run, no matter who has set them.
    """
    for network in ("public", "cluster"):
        network_option = f"{network}_network"
        addr_option = f"{network}_addr"
        ranges = options.get(
            ("osd", network_option), options.get((network_options.GLOBAL, network_option), "")
        )
        has_fixed_address = any(option == addr_option for _, option in options)
        differs_by_osd = any(
            option == network_option and (section.startswith("osd.") or "/" in section)
            for section, option in options
        )
        if not ranges or has_fixed_address or differs_by_osd:
            continue
        for host in facts.hosts.values():
            sections = host.conf.sections.values()
            in_conf = {
                with_underscores(option)
                for options_in_file in sections
                for option in options_in_file
            }
            is_overridden = network_option in in_conf or addr_option in in_conf
            if (
                _is_bare_host_with_running_osds(host)
                and not is_overridden
                and _has_no_address_in(host, ranges)
            ):
                text = (
                    "the OSDs of this host run, but would not start again: it has no address in "
                    f"Ceph's option {network_option} ({ranges}); give it one, or correct the option"
                )
                yield Reason(code="NoOsdAddress", host=host.name, message=text)


def _is_bare_host_with_running_osds(host: Host) -> bool:
    osds = host.daemons_of(DaemonType.OSD)
    return not host.platform.assigns_addresses and any(osd.running for osd in osds)


def _has_no_address_in(host: Host, ranges: str) -> bool:
    try:
        networks = [
            ipaddress.ip_network(cidr_text, strict=False)
            for cidr_text in re.findall(r"[^,;\s]+", ranges)
        ]
        ips = [ipaddress.ip_interface(address).ip for address in host.addresses]
    except ValueError:
        return False  # Ceph may accept a syntax that Python cannot parse
    return bool(ips) and not any(ip in network for ip in ips for network in networks)


def _missing_family(spec: CephClusterSpec, host: Host, ranges: tuple[str, ...]) -> str:
    ips = tuple(addresses.host_ips(host, own=True))
    for family in _families(spec, ranges):
        if not any(addresses.is_allowed_ip(ip, ranges, family) for ip in ips):
            return family
    return ""


def _families(spec: CephClusterSpec, ranges: tuple[str, ...]) -> tuple[str, ...]:
    """Return the IP families that OSDs use.

    The result is empty if the manifest does not determine them.
    """
    if spec.network.dual_stack:
        return tuple(addresses.FAMILIES)
    if spec.network.ip_family:
        return (spec.network.ip_family,)
    families_of_ranges = {addresses.family_of(cidr) for cidr in spec.public_ranges or ranges}
    return tuple(families_of_ranges) if len(families_of_ranges) == 1 else ()


def _is_overridden(network: str, spec: CephClusterSpec, facts: Facts, host: Host) -> bool:
    """Return whether a Ceph option may override the manifest's address range for the OSDs.

    Examples are `public_addr` and `public_network`, set by the user in `cephConfig` or in
    ceph.conf.
    """
    stored = facts.cluster.config if facts.cluster else ()
    sections = (*spec.ceph_config.values(), *host.conf.sections.values())
    names = {name.replace(" ", "_").replace("-", "_") for section in sections for name in section}
    names |= {entry.name for entry in stored if entry.who != network_options.GLOBAL}
    return bool(names & {f"{network}_network", f"{network}_addr"})


def _are_options_new(spec: CephClusterSpec, facts: Facts) -> bool:
    if facts.cluster is None or "config" in facts.cluster.failed_queries:
        return False
    stored = {(entry.who, entry.name): entry.value for entry in facts.cluster.config}
    wanted = {**network_options.range_options(spec), **network_options.bind_options(spec)}
    return any(
        stored.get((network_options.GLOBAL, name)) != value for name, value in wanted.items()
    )
