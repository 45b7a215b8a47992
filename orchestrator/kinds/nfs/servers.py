"""Describes the NFS servers of a CephNFS as a set of daemons, for hosts and for Kubernetes.

A server's id is the name of its CephNFS, a dot and a letter, such as `shares.a`.
"""

import re
from collections.abc import Collection, Iterator
from functools import partial
from itertools import count
from typing import Any

from orchestrator.kinds import known, pod_daemons
from orchestrator.kinds.daemon_sets import in_pods, on_hosts
from orchestrator.kinds.daemon_sets.on_hosts import HostSet
from orchestrator.kinds.daemon_sets.wanted import DaemonChange, DaemonSet, SetPlan, by_resource
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.model import addon_requests, names
from orchestrator.model.applications import pool_outages
from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import Daemon, DaemonType, Facts, HeldPort, Host
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.subjects import Subject
from orchestrator.model.view import View
from orchestrator.planning.options import resources
from orchestrator.planning.options.config_hashes import hash_with_settings

KIND = "CephNFS"
NFS = DaemonType.NFS
_SECONDS_TO_WATCH = 60
"""A younger server may have begun to watch its exports only after the watchers were counted."""


def belongs_to(name: str, server_id: str) -> bool:
    return re.fullmatch(rf"{re.escape(name)}\.[a-z]{{1,2}}", server_id) is not None


def existing(name: str, facts: Facts) -> dict[str, tuple[Host, Daemon]]:
    """Return the servers of a CephNFS by id, in the order a, b … z, aa."""
    servers = {
        server.id: (host, server)
        for host, server in by_resource(NFS, ".", facts).get(name, ())
        if belongs_to(name, server.id)
    }
    ordered_ids = sorted(servers, key=lambda server_id: (len(server_id), server_id))
    return {server_id: servers[server_id] for server_id in ordered_ids}


def ids_with_keys(name: str, facts: Facts) -> list[str]:
    """Return the ids of the servers for which Ceph has a user and its key."""
    ids = on_hosts.ids_with_keys(NFS, f"{name}.", facts)
    return [server_id for server_id in ids if belongs_to(name, server_id)]


def deployed_ids(name: str, facts: Facts) -> list[str]:
    """Return the ids of the servers that we have set up. Each must still have its Ceph user.

    The mons' config-key store has an entry for each of them, such as `NfsServer/shares.a`.
    """
    stored = known.records("NfsServer", facts.cluster)
    return [server_id for server_id in ids_with_keys(name, facts) if server_id in stored]


def count_serving(child: Child[NfsSpec], facts: Facts, min_seconds: float = 0) -> int:
    """Count the servers that should have loaded the exports, and have run for `min_seconds`.

    With failover, only the server whose host has the virtual address counts. The others stand by,
    and load no exports.
    """
    servers = existing(child.key.name, facts).values()
    hosts = [
        host
        for host, server in servers
        if host.reachable and server.serves and server.running_seconds >= min_seconds
    ]
    if _has_failover(child, facts):
        address = addon_requests.address(child.annotations)
        return int(any(addon_requests.has_virtual_ip(host, address) for host in hosts))
    return len(hosts)


def has_lost_watch(child: Child[NfsSpec], facts: Facts) -> bool:
    """Return whether a server is known to hear of no changes to the exports.

    A server loses its watch on their list if the pool does not answer for 30 seconds, and never
    asks for a new one. During a pause of I/O, a restarted server could not start.
    """
    cluster = facts.cluster
    in_ceph = cluster.files.nfs.get(child.key.name) if cluster else None
    if not (cluster and in_ceph) or in_ceph.watchers is None or pool_outages.pause(cluster):
        return False
    return in_ceph.watchers < count_serving(child, facts, _SECONDS_TO_WATCH)


def _has_failover(child: Child[NfsSpec], facts: Facts) -> bool:
    """Return whether the CephNFS has a virtual address, and keepalived is set up for it.

    The annotation alone is not enough: if its address were refused, all servers would stand by.
    """
    addon_names = (addon.name for host in facts.hosts.values() for addon in host.addons)
    wants_virtual_address = bool(addon_requests.address(child.annotations))
    return wants_virtual_address and f"keepalived.nfs.{child.key.name}" in addon_names


def settings(name: str, spec: NfsSpec, facts: Facts) -> dict[str, Any]:
    """Return the settings that an NFS server reads only when it starts.

    `remount` is a stored value that changes when the servers must restart, for example after their
    filesystem was re-created.
    """
    level = spec.server.log_level or "NIV_INFO"
    spec_settings = {"port": spec.server.port, "log_level": level, "principal": spec.principal}
    remount = known.records("NfsRemount", facts.cluster).get(name)
    return {"cluster": name, **spec_settings, **({"remount": remount} if remount else {})}


def removal(server_id: str, host: Host, reason: str) -> DaemonChange:
    host_name = None if host.platform.places_daemons else host.name
    subject = Subject(NFS, server_id)
    change = Change(action=Action.REMOVE, subject=subject, host=host_name, reason=reason)
    return DaemonChange(change=change, host=host.name, role_input={"id": server_id})


def host_set(child: Child[NfsSpec], cluster: CephClusterSpec, view: View) -> HostSet:
    """Describe the wanted servers for the planner that chooses their hosts."""
    name = child.key.name
    server = child.spec.server
    wanted = DaemonSet(
        type=NFS,
        owner=f"{KIND} {name}",
        count=server.active,
        existing=tuple(existing(name, view).values()),
        role_input=partial(_host_entry, child, view),
        creation_reason=f"{server.active} wanted for {KIND} {name}, on port {server.port}",
    )
    return HostSet(
        wanted=wanted,
        view=view,
        cluster=cluster,
        placement=server.placement,
        labels={"ceph_nfs": name},
        ids_with_cephx_keys=ids_with_keys(name, view),
        new_ids=partial(_free_ids, name),
        ports=[HeldPort(port=server.port)],
        port_field=lambda _port: "spec.server.port",
        packages="the packages nfs-ganesha, nfs-ganesha-ceph and nfs-ganesha-rados-grace",
    )


def _free_ids(name: str, used: Collection[str]) -> Iterator[str]:
    ids = (f"{name}.{names.daemon_letter(index)}" for index in count())
    return (server_id for server_id in ids if server_id not in used)


def _host_entry(child: Child[NfsSpec], facts: Facts, server_id: str) -> dict[str, Any]:
    """Return one server on a host as input for the role. `record` is its config hash."""
    resource_spec = child.spec.server.resources
    start_settings = settings(child.key.name, child.spec, facts)
    if _has_failover(child, facts):
        start_settings["mode"] = "failover"
    amounts = resources.read(resource_spec.limits, resource_spec.requests)
    record = hash_with_settings(
        type=str(NFS), id=server_id, **start_settings, **resources.config_hash_fields(amounts)
    )
    limits = {"resources": amounts.limits} if amounts.limits else {}
    return {"id": server_id, "record": record, **start_settings, **limits}


def plan_pods(child: Child[NfsSpec], view: View) -> SetPlan:
    """Plan the servers' Deployments in Kubernetes."""
    name = child.key.name
    active = child.spec.server.active
    wanted = DaemonSet(
        type=NFS,
        owner=f"{KIND} {name}",
        count=active,
        ids=[f"{name}.{names.daemon_letter(index)}" for index in range(active)],
        existing=tuple(existing(name, view).values()),
        role_input=partial(_pod_entry, child, view),
        creation_reason=f"{active} wanted for {KIND} {name}",
    )
    # `running_seconds` is negative if the server has no running pod.
    down = ", ".join(server.id for _, server in wanted.existing if server.running_seconds < 0)
    text = f"{KIND} {name} waits for {down}: "
    text += supervisor.pods_command(view.namespace, f"ceph_nfs={name}")
    return in_pods.plan(wanted, view, Reason(code="NfsServersStart", message=text, transient=True))


def _pod_entry(child: Child[NfsSpec], facts: Facts, server_id: str) -> dict[str, Any]:
    """Return one server in Kubernetes as input for the role."""
    spec = child.spec
    start_settings = settings(child.key.name, spec, facts)
    pod = {
        **start_settings,
        "host_network": spec.server.host_network,
        "image": spec.server.image,
        "image_pull_policy": spec.server.image_pull_policy,
        "security": spec.security.model_dump(mode="json", by_alias=True, exclude_unset=True),
    }
    owner_and_pod = {
        **pod_daemons.describe_owner(child, spec.server, min_available=0),
        "server": pod,
    }
    return pod_daemons.describe_daemon(NFS, server_id, object=owner_and_pod, **start_settings)
