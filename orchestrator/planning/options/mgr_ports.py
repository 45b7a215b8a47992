"""Chooses ports for the web servers of mgr modules, if several mgrs use the same host.

Standby mgrs run web servers too, so each mgr on a host needs its own port. For example,
mgr.a keeps port 8443 from the manifest, and mgr.b gets 8444. The option for mgr.b is then
`mgr/dashboard/b/ssl_server_port`. Users find the address of the active mgr with
`ceph mgr services`.
"""

from collections.abc import Iterator, Mapping

from orchestrator.model.facts import Facts
from orchestrator.model.names import HostName
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.options import module_options

HIGHEST_PORT = 65535

Places = Mapping[str, HostName]
"""The host of each existing or planned mgr, by the mgr's id."""


def mgrs_on_host_network(
    spec: CephClusterSpec, facts: Facts, hosts_by_mgr: Places
) -> dict[str, HostName]:
    """Return the host of each mgr that uses the host network, by the mgr's id.

    Mgrs in pods that have their own IP address are left out.
    """
    host_network = spec.mgr.host_network
    if host_network is None:
        host_network = spec.network.host_network or spec.network.provider == "host"
    return dict(hosts_by_mgr) if host_network or not facts.platform.assigns_addresses else {}


def port_options(spec: CephClusterSpec, hosts_by_mgr: Places) -> dict[tuple[str, str], str]:
    """Return the Ceph options that give each additional mgr on a host its own ports.

    The first mgr on a host needs no such option. Each key of the result is a pair:
    (config section, option name).
    """
    ports = module_options.ports(spec)
    return {
        (module_options.SECTION, f"mgr/{module}/{mgr}/{option}"): str(_offset_port(port, index))
        for mgr, index in _additional_mgrs(hosts_by_mgr)
        for module, (option, port) in ports.items()
    }


def _additional_mgrs(hosts_by_mgr: Places) -> Iterator[tuple[str, int]]:
    counts: dict[HostName, int] = {}
    for mgr in sorted(hosts_by_mgr, key=lambda name: (len(name), name)):
        index = counts.get(hosts_by_mgr[mgr], 0)
        counts[hosts_by_mgr[mgr]] = index + 1
        if index:
            yield mgr, index


def _offset_port(port: int, index: int) -> int:
    """Return `port + index`, or `port - index` if the sum is above 65535."""
    return port + index if port + index <= HIGHEST_PORT else port - index
