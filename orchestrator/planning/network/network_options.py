"""Translates `spec.network` into Ceph options.

We set the same options as Rook. With `dualStack`, we may set one more option, for the
mgrs. If the user turns off a field of `spec.network`, its options are unset.
"""

from collections.abc import Iterable, Mapping

from orchestrator.model.plan import PlacedMon
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.network import addresses

GLOBAL = "global"
MAP_OPTIONS = "rbd_default_map_options"


def settings(spec: CephClusterSpec, mons: Iterable[PlacedMon]) -> Mapping[tuple[str, str], str]:
    """Return the options of Ceph that follow from `spec.network`, by section and name.

    If the manifest does not choose between IPv4 and IPv6, the addresses of the mons decide.
    """
    mons = tuple(mons)
    global_options = {**range_options(spec), **bind_options(spec, mons), **_connections(spec)}
    by_section = {(GLOBAL, name): value for name, value in global_options.items()}
    return _mgr_family(spec, mons) | by_section


def _mgr_family(spec: CephClusterSpec, mons: Iterable[PlacedMon]) -> dict[tuple[str, str], str]:
    """Return the option that turns off IPv6 for mgrs in a dual-stack cluster with IPv4 mons.

    In other clusters, return {}.

    A mgr learns its own address from a mon. With only IPv4 mons, the mgr never learns its IPv6
    address, and would publish `[::]` instead. OSDs would try `[::]` first, and their reports
    would not reach the mgr.
    """
    families = {addresses.family_of(mon.address) for mon in mons}
    only_ipv4 = spec.network.dual_stack and families == {"IPv4"}
    return {("mgr", "ms_bind_ipv6"): "false"} if only_ipv4 else {}


def range_options(spec: CephClusterSpec) -> dict[str, str]:
    ranges = {"public_network": spec.public_ranges, "cluster_network": spec.cluster_ranges}
    return {name: ",".join(cidrs) for name, cidrs in ranges.items() if cidrs}


def bind_options(spec: CephClusterSpec, mons: Iterable[PlacedMon] = ()) -> dict[str, str]:
    """Return the options that make daemons use IPv4, IPv6 or both.

    The first matching rule wins:

    1. The manifest sets `dualStack` or `ipFamily`: follow the manifest.
    2. All mons have IPv6 addresses: use IPv6.
    3. Otherwise return {}. Ceph then uses its default, IPv4.

    If one IP family is chosen, the other is turned off, because the hosts may lack it.
    """
    if spec.network.dual_stack:
        return {"ms_bind_ipv4": "true", "ms_bind_ipv6": "true"}
    families = {addresses.family_of(mon.address) for mon in mons}
    family = spec.network.ip_family or ("IPv6" if families == {"IPv6"} else None)
    if family is None:
        return {}
    return {
        "ms_bind_ipv4": str(family == "IPv4").lower(),
        "ms_bind_ipv6": str(family == "IPv6").lower(),
    }


def _connections(spec: CephClusterSpec) -> dict[str, str]:
    connections = spec.network.connections
    options = {}
    if connections.encryption.enabled:
        modes = ("ms_client_mode", "ms_cluster_mode", "ms_service_mode")
        options = dict.fromkeys(modes, "secure") | {MAP_OPTIONS: "ms_mode=secure"}
    elif spec.network.connections.only_msgr2:
        options = {MAP_OPTIONS: "ms_mode=prefer-crc"}
    if connections.compression.enabled:
        options["ms_osd_compress_mode"] = "force"
    return options
