"""Builds the EndpointSlices of a headless Service, through which clients find all mons.

The functions in this file do no I/O.
"""

from __future__ import annotations

import ipaddress
from typing import TYPE_CHECKING, Any

from ..pods import mon as kubernetes_mon
from ..updates import drift as kubernetes_drift

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster
    from ..identity import MonMap

    Object = dict[str, Any]

KIND = "EndpointSlice"
SERVICE = "rook-ceph-active-mons"
FAMILIES = {4: "IPv4", 6: "IPv6"}


def slices(cluster: Cluster, mon_map: MonMap, api_version: str) -> list[Object]:
    """Return one EndpointSlice for the mons' IPv4 addresses and one for their IPv6 addresses.

    An EndpointSlice without addresses is left out. Mons out of quorum are left out too.
    """
    active = [mon.address for name, mon in sorted(mon_map.mons.items()) if name not in mon_map.out]
    endpoint_slices = []
    for ip_version in FAMILIES:
        addresses = [address for address in active if _ip_version(address) == ip_version]
        if addresses:
            endpoint_slices.append(_slice(cluster, ip_version, addresses, api_version))
    return endpoint_slices


def _ip_version(address: str) -> int:
    """Return the IP version of an address: 4 or 6.

    Return 0 if the address is a host name. An external cluster may use host names for its mons.
    """
    try:
        return ipaddress.ip_address(address).version
    except ValueError:
        return 0


def names() -> list[str]:
    return [f"{SERVICE}-{family.lower()}" for family in FAMILIES.values()]


def _slice(cluster: Cluster, ip_version: int, addresses: list[str], api_version: str) -> Object:
    family = FAMILIES[ip_version]
    msgr1_ports = [] if cluster.msgr2_only else [("tcp-msgr1", kubernetes_mon.MSGR1)]
    ports = [*msgr1_ports, ("tcp-msgr2", kubernetes_mon.MSGR2)]
    labels = {"kubernetes.io/service-name": SERVICE}
    return {
        "apiVersion": api_version,
        "kind": KIND,
        "metadata": cluster.metadata(f"{SERVICE}-{family.lower()}", labels),
        "addressType": family,
        "endpoints": [
            {"addresses": [address], "conditions": {"ready": True}} for address in addresses
        ],
        "ports": [{"name": name, "port": port, "protocol": "TCP"} for name, port in ports],
    }


def drift_messages(
    cluster: Cluster, mon_map: MonMap, live: Mapping[str, Mapping[str, Any]]
) -> list[str]:
    """Return a message for each EndpointSlice that is missing or outdated.

    A different apiVersion is ignored.
    """
    messages = []
    for wanted in slices(cluster, mon_map, api_version=""):
        name = wanted["metadata"]["name"]
        live_slice = live.get(name)
        if live_slice is None:
            messages.append(f"{KIND} {name}: missing")
            continue
        body = {**wanted, "apiVersion": live_slice.get("apiVersion", "")}
        if differing := kubernetes_drift.differences(live_slice, body):
            messages.append(f"{KIND} {name} differs: {kubernetes_drift.summarize_paths(differing)}")
    return messages
