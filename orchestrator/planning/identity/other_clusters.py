"""Finds signs of another Ceph cluster on the hosts where a new cluster would be created.

If there is another cluster, we create nothing. Even if its mons are stopped, they may start again
later, and our new mons would have taken their ports. To continue anyway, the user writes the other
cluster's fsid in an annotation of the manifest.

The other cluster's disks and folders are never touched.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass

from orchestrator.model.confirmations import NEW_CLUSTER_DESPITE
from orchestrator.model.facts import DaemonType, Facts, Host, Listener, OtherCluster
from orchestrator.model.mons import endpoints
from orchestrator.model.names import NO_FSID, Fsid, HostName
from orchestrator.model.plan import PlacedMon, Reason
from orchestrator.shared.well_known import ANOTHER_NAME
from orchestrator.shared.wording import join_limited

MAX_LISTED = 3
CONTAINERS = "ceph-ansible"
WILDCARD_IPS = ("0.0.0.0", "::")  # noqa: S104 - compared with, never bound to


@dataclass(frozen=True, slots=True, kw_only=True)
class Sign:
    """Evidence of a Ceph cluster on a host, such as the disk of an OSD.

    `keeper` is the tool that runs the cluster's daemons, if it is known.
    """

    fsid: Fsid
    host: HostName
    what: str
    keeper: str = ""
    running: bool = False


def blocking_reasons(
    facts: Facts, tolerated_fsids: Collection[Fsid], *, begun: bool, claimed: Collection[Fsid]
) -> tuple[Reason, ...]:
    """Report other clusters on the hosts. They prevent the creation of a new cluster.

    For each cluster found, the first matching rule applies:

    1. Its fsid is in `tolerated_fsids`: ignore it, as the user has asked.
    2. Its fsid is in `claimed`, so it may be our own: report it only if another tool runs it.
    3. `begun` is true, so our cluster is partly created: report only running daemons.
    4. Otherwise report it.
    """
    signs_by_fsid: dict[Fsid, list[Sign]] = {}
    for host in facts.hosts.values():
        for sign in _signs(host):
            may_be_ours = sign.fsid in claimed
            is_reported = bool(sign.keeper) if may_be_ours else sign.running or not begun
            if is_reported and sign.fsid not in tolerated_fsids:
                signs_by_fsid.setdefault(sign.fsid, []).append(sign)
    enabled_mons = tuple(_enabled_unformed_mons(facts)) if begun else ()
    return tuple(_reason(fsid, signs, enabled_mons) for fsid, signs in signs_by_fsid.items())


def sign_of_life(fsid: Fsid, facts: Facts) -> str:
    """Return why the cluster with this fsid may still exist, or "" if only its disks are left."""
    if facts.identity and facts.identity.fsid == fsid:
        return "this is the cluster that the manifest has described so far"
    for host in facts.hosts.values():
        if not host.reachable:
            return f"{host.name} does not answer, and may still belong to that cluster"
        if trace := next(_traces(fsid, host), ""):
            return f"{host.name} still knows that cluster ({trace}); remove that if nobody needs it"
        if host.platform.has_api_server and host.fsids_in_kubernetes is None:
            return "the other Ceph clusters in Kubernetes could not be listed"
        if fsid in (host.fsids_in_kubernetes or ()):
            return "that cluster still exists in another namespace"
    return ""


def only_on_disks(facts: Facts) -> set[Fsid]:
    """Return the fsids of the clusters of which nothing is left but OSD disks."""
    fsids = {sign.fsid for host in facts.hosts.values() for sign in _signs(host)}
    return {fsid for fsid in fsids if not sign_of_life(fsid, facts)}


def _traces(fsid: Fsid, host: Host) -> Iterator[str]:
    """Yield what the host has of this cluster, apart from disks. An unknown fsid may be its."""
    if host.conf.fsid == fsid:
        yield "/etc/ceph/ceph.conf"
    yield from (daemon.name for daemon in host.daemons if daemon.fsid == fsid)
    yield from (f"the data of {old.type}.{old.id}" for old in host.put_aside if old.fsid == fsid)
    yield from (other.path for other in host.other_clusters if other.fsid in {fsid, ""})
    yield from (mon.path for mon in host.other_mons if mon.fsid in {fsid, ""})
    yield from (
        f"ceph-mon on port {port.port}" for port in host.mon_ports if port.program == "ceph-mon"
    )


def find_containerized_cluster(host: Host) -> OtherCluster | None:
    """Return the cluster that ceph-ansible runs in containers on this host, or None.

    ceph-ansible gives its systemd units the same names as Ceph's packages do. Without this
    check, we would mistake the containers for our own daemons.
    """
    return next((other for other in host.other_clusters if other.keeper == CONTAINERS), None)


def find_other_manager(host: Host, fsid: Fsid) -> OtherCluster | None:
    """Return evidence that another tool runs this cluster's daemons on the host, or None."""
    running = (other for other in host.other_clusters if other.running and other.fsid == fsid)
    return find_containerized_cluster(host) or next(running, None)


def other_manager_reason(host: Host, other: OtherCluster) -> Reason:
    text = (
        f"{_describe_cluster(other.keeper)}: {other.fsid or 'its fsid is not known'} "
        f"({host.name}:{other.path}); this tool does not manage it"
    )
    return Reason(code="OtherCluster", host=host.name, message=text)


def port_conflict_reasons(facts: Facts, mons: Sequence[PlacedMon]) -> Iterator[Reason]:
    """Report ports that new mons need, but that another program uses."""
    for mon in mons:
        host = facts.hosts.get(mon.host) if mon.host else None
        for listener in host.mon_ports if host else ():
            if _has_port_conflict(mon, listener):
                text = (
                    f"{listener.program or 'another program'} listens on port {listener.port}, "
                    f"which mon.{mon.name} needs; stop it, or keep mons off this host with "
                    "spec.placement or the group mons"
                )
                yield Reason(code="PortInUse", host=mon.host, message=text)


def _has_port_conflict(mon: PlacedMon, listener: Listener) -> bool:
    ports = {port for _, _, port in endpoints.parse_address_vector(mon.addrs)}
    return listener.port in ports and listener.address in (*WILDCARD_IPS, mon.address)


def _signs(host: Host) -> Iterator[Sign]:
    """Yield the host's evidence of clusters: other tools' daemons, listening mons, OSD disks."""
    for other in host.other_clusters:
        yield Sign(
            fsid=other.fsid,
            host=host.name,
            what=other.path,
            keeper=other.keeper,
            running=other.running,
        )
    listeners = () if host.other_clusters else host.mon_ports  # else their mons explain the ports
    for port in listeners:
        if port.program == "ceph-mon":
            what = f"ceph-mon on port {port.port}"
            yield Sign(fsid=NO_FSID, host=host.name, what=what, running=True)
    labels = [(disk.osd.id, disk.osd.fsid) for disk in host.devices if disk.osd]
    for osd, fsid in (*labels, *((osd.id, osd.fsid) for osd in host.osds_lvm)):
        if fsid:
            name = f"osd.{osd}" if osd >= 0 else "a part of an OSD"
            yield Sign(fsid=fsid, host=host.name, what=name)


def _reason(fsid: Fsid, signs: Sequence[Sign], enabled_mons: Sequence[str]) -> Reason:
    tool = next((sign.keeper for sign in signs if sign.keeper), "")
    running = any(sign.running for sign in signs)
    relevant = [sign for sign in signs if sign.keeper == tool]  # omit disks if a tool is known
    places = "; ".join(_format_locations(relevant))
    what = _describe_cluster(tool) if tool or running else "disks hold OSDs of another cluster"
    name = fsid or "its fsid is not known"
    reboot_warning = (
        f". {', '.join(enabled_mons)} would take its ports after a reboot" if enabled_mons else ""
    )
    remedy = _remedy(fsid, tool, running=running)
    text = f"{what}: {name} ({places}); {remedy}{reboot_warning}"
    return Reason(code="OtherCluster", message=text)


def _format_locations(signs: Sequence[Sign]) -> Iterator[str]:
    """Describe where traces of another cluster were found, such as `host1: osd.0`.

    Hosts with the same traces share one string.
    """
    traces_by_host: dict[HostName, list[str]] = {}
    for sign in signs:
        traces_by_host.setdefault(sign.host, []).append(sign.what)
    hosts_by_traces: dict[str, list[HostName]] = {}
    for host, what in traces_by_host.items():
        hosts_by_traces.setdefault(join_limited(what, MAX_LISTED), []).append(host)
    return (f"{join_limited(hosts, MAX_LISTED)}: {what}" for what, hosts in hosts_by_traces.items())


def _describe_cluster(tool: str) -> str:
    if tool == CONTAINERS:
        return "a cluster that ceph-ansible runs in containers"
    if tool == ANOTHER_NAME:
        return "a cluster whose name is not ceph"
    return f"a cluster that {tool} runs" if tool else "a mon runs outside Ceph's packaged units"


def _remedy(fsid: Fsid, tool: str, *, running: bool) -> str:
    is_active = bool(tool) or running
    advice = (
        "this tool does not manage it. Leave its hosts out of the inventory"
        if is_active
        else "if it is still needed, add the hosts of its mons to the inventory"
    )
    if tool in {"cephadm", CONTAINERS}:
        advice += ", or take it over with `orchestrator adopt`"
    if not fsid:
        return f"{advice}, or remove its remains if nobody needs them"
    annotation = f"metadata.annotations {NEW_CLUSTER_DESPITE}: {fsid}"
    intention = (
        "a new cluster is meant beside it" if is_active else "it is gone and a new cluster is meant"
    )
    return f"{advice}. If {intention}, say so in the manifest: {annotation}"


def _enabled_unformed_mons(facts: Facts) -> Iterator[str]:
    """Yield the mons that never had a quorum, but whose systemd units are still enabled."""
    for host, mon in facts.daemons(DaemonType.MON):
        if mon.enabled and mon.monmap_epoch == 0:
            yield f"{mon.name} on {host.name}"
