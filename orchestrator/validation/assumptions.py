"""Builds facts for imaginary empty hosts that meet all requirements.

`orchestrator validate` runs the planner on these facts, so that any blocker must come from the
user's files.
"""

import re
from collections.abc import Sequence
from dataclasses import replace
from ipaddress import ip_address
from typing import Any

from pydantic import BaseModel

from orchestrator.model import adoption
from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.packages import Policy
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.objects import Child, Objects
from orchestrator.model.platform import Platform
from orchestrator.model.spec.kube import Placement
from orchestrator.model.spec.network import AddressRanges
from orchestrator.planning.hosts import cluster_hosts
from orchestrator.planning.upgrades import host_target, releases

_PROGRAMS = ("ceph", "ceph-volume", *(kind.traits.program for kind in DaemonType))
_ASSUMED_HOST_COUNT = 32
"""The number of hosts to assume if there is no inventory."""
_ADDRESS_BASES = (ip_address("198.18.0.0"), ip_address("2001:2::"))
"""Assumed hosts get addresses from these benchmarking ranges, which no manifest uses."""
_HOST_LIST_ANNOTATION = re.compile(r"ceph-orchestrator/[a-z]+-hosts")
_FULL_VERSION_PARTS = 3


def enough_hosts(objects: Objects, platform: Platform) -> list[Host]:
    """Return hosts to use instead of an inventory: those named in annotations, and many more."""
    names = [f"assumed-{number}" for number in range(_ASSUMED_HOST_COUNT)]
    all_annotations = (
        objects.cluster.annotations,
        *(child.annotations for child in objects.children),
    )
    for annotations in all_annotations:
        for key, value in annotations.items():
            if _HOST_LIST_ANNOTATION.fullmatch(key):
                names += value.replace(",", " ").split()
    has_pods = platform.places_daemons
    # In Kubernetes, daemons run in pods, and each new mon gets the address of its own Service.
    return [
        Host(name=HostName(name), pods=has_pods, mon_services=has_pods)
        for name in dict.fromkeys(names)
    ]


def facts(objects: Objects, hosts: Sequence[Host]) -> Facts:
    """Return facts in which these hosts have Ceph installed, and are in every network.

    Hosts that do not belong to the cluster, such as the workstation, get no Ceph programs.
    """
    tag = host_target.image_tag(objects.cluster.spec)
    version = releases.format_version(tag) if len(tag) == _FULL_VERSION_PARTS else ""
    ready = {
        host.name: _with_requirements_met(host, number, version)
        for number, host in enumerate(hosts, start=1)
    }
    assumed = Facts(hosts=ready, namespace=objects.cluster.key.namespace)
    unrelated = (assumed.hosts[name] for name, _ in cluster_hosts.unrelated_hosts(assumed))
    return assumed.merged(
        {host.name: supervisor.without_any_program(host) for host in unrelated}, None
    )


def _with_requirements_met(host: Host, number: int, version: str) -> Host:
    # The prefix length 0 puts the host into every network.
    assumed_addresses = [f"{base + number}/0" for base in _ADDRESS_BASES]
    inventory_addresses = (
        [f"{host.address}/{ip_address(host.address).max_prefixlen}"] if host.address else []
    )
    return replace(
        supervisor.with_programs(host, *_PROGRAMS),
        addresses=(*assumed_addresses, *inventory_addresses),
        interfaces=dict.fromkeys(assumed_addresses, "eth0"),
        package_policy=Policy.UNMANAGED,
        ceph_version=version,
    )


def without_host_dependencies(objects: Objects) -> Objects:
    """Remove the settings that only real hosts can satisfy: address ranges and adopted MDS."""
    spec = objects.cluster.spec
    anywhere = {"address_ranges": AddressRanges(), "ip_family": None, "dual_stack": False}
    spec = spec.model_copy(update={"network": spec.network.model_copy(update=anywhere)})
    children = tuple(map(_without_adopted_mds, objects.children))
    return Objects(cluster=replace(objects.cluster, spec=spec), children=children)


def _without_adopted_mds(child: Child[Any]) -> Child[Any]:
    if child.key.kind != "CephFilesystem":
        return child
    annotations = {
        key: value for key, value in child.annotations.items() if key != adoption.DAEMONS
    }
    return replace(child, annotations=annotations)


def without_placements(objects: Objects) -> Objects:
    """Remove placements and mon zones. Without an inventory, the hosts' labels are unknown."""
    spec = objects.cluster.spec
    mon = spec.mon.model_copy(update={"zones": (), "stretch_cluster": None})
    spec = spec.model_copy(update={"placement": {}, "mon": mon})
    children = (replace(child, spec=_placed_anywhere(child.spec)) for child in objects.children)
    return Objects(cluster=replace(objects.cluster, spec=spec), children=tuple(children))


def _placed_anywhere(section: BaseModel) -> BaseModel:
    """Return a copy of a part of a spec in which every placement, at any depth, is empty."""
    changes: dict[str, BaseModel] = {}
    for name in section.model_fields_set:
        value = getattr(section, name)
        if isinstance(value, Placement):
            changes[name] = Placement()
        elif isinstance(value, BaseModel):
            changes[name] = _placed_anywhere(value)
    return section.model_copy(update=changes)
