"""Reads the annotations that request add-ons on bare hosts.

Add-ons are programs that run beside Ceph, such as Prometheus, or haproxy and keepalived for a
virtual IP address. They are configured by annotations, because Rook's CRDs have no fields for them.
"""

import difflib
import ipaddress
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress

from orchestrator.model.facts import Host

_HIGHEST_PORT = 65535
_PREFIX = "ceph-orchestrator/"
ADDRESS = f"{_PREFIX}virtual-address"
PORT, SECURE_PORT = f"{_PREFIX}virtual-port", f"{_PREFIX}virtual-secure-port"
HOSTS = f"{_PREFIX}virtual-hosts"
HOST_METRICS, PROMETHEUS_HOSTS = f"{_PREFIX}host-metrics", f"{_PREFIX}prometheus-hosts"
ORCH_BACKEND = f"{_PREFIX}orch-backend"
KINDS = {
    ADDRESS: ("CephObjectStore", "CephNFS"),
    **dict.fromkeys((PORT, SECURE_PORT, HOSTS), ("CephObjectStore",)),
    **dict.fromkeys((HOST_METRICS, PROMETHEUS_HOSTS, ORCH_BACKEND), ("CephCluster",)),
}

Annotations = Mapping[str, str]


def address(annotations: Annotations) -> str:
    """Return the virtual IP address in the annotations, or "" if it is missing or invalid.

    A prefix length, as in cephadm's specs, is accepted but ignored: the hosts' own is used.
    """
    with suppress(ValueError):
        ip = ipaddress.ip_interface(annotations.get(ADDRESS, "").strip()).ip
        has_zone = "%" in annotations[ADDRESS]  # Python accepts any text as an IPv6 zone
        return "" if ip.is_multicast or ip.is_link_local or has_zone else str(ip)
    return ""


def has_virtual_ip(host: Host, virtual: str) -> bool:
    """Return whether the virtual IP address is currently assigned to this host."""
    return any(text.partition("/")[0] == virtual for text in host.moving_addresses)


def ports(annotations: Annotations) -> tuple[int, int]:
    """Return the virtual ports for HTTP and HTTPS."""
    return int(annotations.get(PORT, 80)), int(annotations.get(SECURE_PORT, 443))


def prometheus_hosts(annotations: Annotations) -> list[str]:
    return hosts_in(annotations, PROMETHEUS_HOSTS)


def hosts_in(annotations: Annotations, name: str) -> list[str]:
    """Return the host names in an annotation, which commas or spaces separate."""
    return list(dict.fromkeys(annotations.get(name, "").replace(",", " ").split()))


def has_host_metrics(annotations: Annotations) -> bool:
    """Return whether hosts export metrics. By default they do if Prometheus is requested."""
    if HOST_METRICS in annotations:
        return annotations[HOST_METRICS] == "true"
    return bool(prometheus_hosts(annotations))


def mistakes(annotations: Annotations) -> Iterator[tuple[str, str, str]]:
    """Yield the name of each wrong annotation, what is wrong, and the remedy."""
    for name, value in annotations.items():
        if name == ADDRESS and not address(annotations):
            yield name, "must be an IP address", f"write it as 192.0.2.10, and a port into {PORT}"
        elif name in {PORT, SECURE_PORT} and not _is_port(value):
            yield name, "must be a port", 'write it as "8080"'
        elif name in {HOST_METRICS, ORCH_BACKEND} and value not in {"true", "false"}:
            yield name, "must be true or false", 'write "true", with the quotes'
        elif name.startswith(_PREFIX) and name not in KINDS:
            for suggestion in difflib.get_close_matches(name, KINDS, n=1, cutoff=0.93):
                yield name, "is not known", f"write {suggestion}"


def _is_port(text: str) -> bool:
    return bool(re.fullmatch(r"[1-9][0-9]{0,4}", text)) and int(text) <= _HIGHEST_PORT
