"""Finds out which cluster this is, so that no second cluster is created by mistake.

The fsid is read from four places: the mons' data, ceph.conf, the running mons, and the
identity that the orchestrator has stored. If the fsids differ, nothing is changed.

If no fsid is found, a new cluster is created. Before that, all possible mon hosts must
be reachable.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass

from orchestrator.model.confirmations import NEW_CLUSTER_DESPITE
from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.inventory_groups import GROUPS
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import Fsid
from orchestrator.model.plan import Reason
from orchestrator.planning.identity import other_clusters
from orchestrator.shared.well_known import MON_SECRET
from orchestrator.shared.wording import pluralize


@dataclass(frozen=True, slots=True, kw_only=True)
class Known:
    """The cluster exists already: its mons once had a quorum."""

    fsid: Fsid


@dataclass(frozen=True, slots=True, kw_only=True)
class Fresh:
    """The cluster does not exist yet: its mons never had a quorum.

    `fsid` is set if an earlier, interrupted run has already chosen an fsid.
    """

    fsid: Fsid | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Unknown:
    """It is uncertain which cluster this is, so nothing may be changed."""

    reasons: tuple[Reason, ...]


Identity = Known | Fresh | Unknown


@dataclass(frozen=True, slots=True, kw_only=True)
class FsidSighting:
    """An fsid and the place where it was found.

    `alive` is true if a daemon of that cluster is running.
    """

    fsid: Fsid
    where: str
    alive: bool = False


def identify(
    facts: Facts, mon_hosts: Sequence[Host], tolerated_fsids: Collection[Fsid] = ()
) -> Identity:
    """Decide whether the cluster on the hosts is an existing cluster, a new one, or unknown.

    - `mon_hosts`: all hosts that may have a mon
    - `tolerated_fsids`: other clusters; a new cluster may be created even if these are found
    """
    container_reasons = tuple(_containerized_reasons(facts))
    if container_reasons:
        return Unknown(reasons=container_reasons)
    sources = tuple(_fsid_sources(facts))
    if len({source.fsid for source in sources}) > 1:
        return Unknown(reasons=(_mismatch(sources),))
    if sources and _was_in_quorum(facts):
        return Known(fsid=sources[0].fsid)  # true even if one mon's data cannot be read
    unreadable = tuple(_unreadable_mon_reasons(facts))
    if unreadable:
        return Unknown(reasons=unreadable)
    return _identify_new_cluster(facts, mon_hosts, sources, tolerated_fsids)


def fsid_conflict(facts: Facts) -> Reason | None:
    """Return an error if we find two different fsids for the cluster.

    We trust two sources most: the mon quorum, and the orchestrator's own store. We look at the
    fsids on the hosts only if neither source has an fsid.
    """
    sources = tuple(_fsid_sources(facts))
    trusted = [source for source in sources if source.where in {STORED_SOURCE, QUORUM_SOURCE}]
    compared = trusted or sources
    return _mismatch(compared) if len({source.fsid for source in compared}) > 1 else None


def _was_in_quorum(facts: Facts) -> bool:
    """Return whether the mons ever had a quorum.

    Before the first quorum, every monmap has epoch 0. If an epoch cannot be read, an earlier quorum
    is assumed.
    """
    mons = facts.daemons(DaemonType.MON)
    return facts.cluster is not None or any(mon.fsid and mon.monmap_epoch for _, mon in mons)


STORED_SOURCE = "the stored identity"
QUORUM_SOURCE = "the mons in quorum"
MAX_LISTED = 3

_IDENTITY_LOST = Reason(
    code="ClusterStateUnknown",
    message=f"the Secret {MON_SECRET} is missing, or has no fsid. Restore it; its keys are "
    "also in the Secret rook-ceph-mons-keyring. The daemons go on, and nothing was changed",
)
# This advice is appended to the message about an unreachable host that may not be a mon host.
GROUPS_ADVICE = (
    ". If this host is no part of the cluster, put the cluster's hosts into groups mons, mgrs, osds"
)


def _fsid_sources(facts: Facts) -> Iterator[FsidSighting]:
    if facts.cluster and facts.cluster.fsid:
        yield FsidSighting(fsid=facts.cluster.fsid, where=QUORUM_SOURCE, alive=True)
    for host in facts.hosts.values():
        yield from fsids_on_host(host)
    if facts.identity:
        yield FsidSighting(fsid=facts.identity.fsid, where=STORED_SOURCE)


def fsids_on_host(host: Host) -> Iterator[FsidSighting]:
    """Yield the fsids found on `host`: in ceph.conf, in the data of mons, and in running OSDs.

    The disk of a stopped OSD does not count here.
    """
    if host.conf.fsid:
        yield FsidSighting(fsid=host.conf.fsid, where=f"{host.name}:/etc/ceph/ceph.conf")
    for mon in host.daemons_of(DaemonType.MON):
        if mon.fsid:
            where = f"{host.name}:{supervisor.folder(mon)}"
            yield FsidSighting(fsid=mon.fsid, where=where, alive=mon.running)
    for osd in host.daemons_of(DaemonType.OSD):
        if osd.fsid and osd.running:
            yield FsidSighting(fsid=osd.fsid, where=f"{host.name}:{osd.name} (it runs)", alive=True)


def _mismatch(sources: Sequence[FsidSighting]) -> Reason:
    places: dict[Fsid, list[str]] = {}
    for source in sources:
        places.setdefault(source.fsid, []).append(source.where)
    clusters = "; ".join(f"{fsid} in {format_locations(wheres)}" for fsid, wheres in places.items())
    return Reason(
        code="FsidMismatch",
        message=f"hosts belong to more than one Ceph cluster: {clusters}. "
        "Remove the remains of the other cluster from its host, or leave that host out of the "
        "inventory; nothing was changed",
    )


def format_locations(locations: Sequence[str]) -> str:
    omitted = len(locations) - MAX_LISTED
    more = f" and {pluralize(omitted, 'more place')}" if omitted > 0 else ""
    return ", ".join(locations[:MAX_LISTED]) + more


def _unreadable_mon_reasons(facts: Facts) -> Iterator[Reason]:
    """Report mons that have data, but whose fsid cannot be read."""
    for host, mon in facts.daemons(DaemonType.MON):
        if mon.data and not mon.fsid:
            if MON_SECRET in mon.lost_secrets:
                yield _IDENTITY_LOST
                return
            if mon.problem:  # why the mon's data cannot be read
                text = f"{mon.name} does not tell its cluster: {mon.problem}"
            else:
                text = (
                    f"{mon.name} has data whose fsid cannot be read; "
                    f"look at {supervisor.folder(mon)}"
                )
            yield Reason(
                code="ClusterStateUnknown",
                host=host.name,
                message=text,
                transient=bool(mon.problem) and not mon.store,
            )


def _containerized_reasons(facts: Facts) -> Iterator[Reason]:
    for host in facts.hosts.values():
        if other := other_clusters.find_containerized_cluster(host):
            yield other_clusters.other_manager_reason(host, other)


def _identify_new_cluster(
    facts: Facts,
    mon_hosts: Sequence[Host],
    sources: Sequence[FsidSighting],
    tolerated_fsids: Collection[Fsid],
) -> Identity:
    """Decide whether a cluster may be created, given that no mon shows an earlier quorum.

    It may not if there is another cluster or an unreachable mon host. Nor may it if something
    proves that this cluster once existed: its OSDs, a leftover fsid, or the stored identity's flag
    `established`, which is set at the first quorum.
    """
    stored = facts.identity
    if stored and stored.established and stored.fsid in tolerated_fsids:
        stored = None  # the user has abandoned that cluster, with an annotation in the manifest
        sources = [source for source in sources if source.where != STORED_SOURCE]
    is_partly_created = bool(stored) or any(mon.data for _, mon in facts.daemons(DaemonType.MON))
    others = other_clusters.blocking_reasons(
        facts,
        tolerated_fsids,
        begun=is_partly_created,
        claimed={source.fsid for source in sources},
    )
    if others:
        return Unknown(reasons=others)
    unreachable = tuple(host for host in mon_hosts if not host.reachable)
    if unreachable:
        exists = bool(stored and stored.established)
        return Unknown(
            reasons=tuple(_unreachable_host_reason(host, exists=exists) for host in unreachable)
        )
    existing_osd = next(_osds_of(facts, sources[0].fsid), "") if sources else ""
    # In Kubernetes, the advice to restore the Secret applies even if OSDs exist.
    is_stored_in_secret = facts.platform.has_secrets
    if stored and stored.established and (is_stored_in_secret or not existing_osd):
        build_reason = _secret_lost_reason if is_stored_in_secret else _mons_lost_reason
        return Unknown(reasons=(build_reason(stored.fsid),))
    if existing_osd:
        return Unknown(reasons=(_osds_without_mons_reason(sources[0].fsid, existing_osd),))
    if sources and not is_partly_created:
        return Unknown(reasons=(_orphaned_fsid_reason(sources[0]),))
    return Fresh(fsid=sources[0].fsid if sources else None)


def _osds_of(facts: Facts, fsid: Fsid) -> Iterator[str]:
    """Yield the OSDs of the cluster `fsid` on these hosts.

    They prove that the cluster's mons had a quorum, because OSDs cannot be created without one.
    """
    for host in facts.hosts.values():
        labels = [(disk.osd.id, disk.osd.fsid) for disk in host.devices if disk.osd]
        labels += [(osd.id, osd.fsid) for osd in host.osds_lvm]
        daemons = (osd.name for osd in host.daemons_of(DaemonType.OSD) if osd.fsid == fsid)
        disks = (f"osd.{osd}" for osd, label_fsid in labels if label_fsid == fsid and osd >= 0)
        yield from (f"{name} on {host.name}" for name in (*daemons, *disks))


def _unreachable_host_reason(host: Host, *, exists: bool) -> Reason:
    """Say that a host may hold a mon. `exists` is True if the cluster is known to have existed."""
    cluster, consequence = (
        ("the cluster", "nothing is changed until a host with a mon answers")
        if exists
        else ("an existing cluster", "no new cluster is begun before every mon host has answered")
    )
    # If the error already names a remedy, advice about inventory groups would only mislead.
    is_clear = _is_declared_mon_host(host) or host.error_has_remedy
    return Reason(
        code="ClusterStateUnknown",
        host=host.name,
        message=f"cluster state unknown: this host may hold a mon of {cluster}, and it did not "
        f"tell ({host.error or 'unreachable'}); {consequence}{'' if is_clear else GROUPS_ADVICE}",
    )


def _is_declared_mon_host(host: Host) -> bool:
    """Return whether the host is a node of Kubernetes, or is in the inventory's group for mons."""
    return not host.platform.has_inventory or GROUPS[DaemonType.MON] in host.groups


def _secret_lost_reason(fsid: Fsid) -> Reason:
    return Reason(
        code="MonsLost",
        message=f"this CephCluster had the cluster {fsid}, and nothing of its mons is left in the "
        "namespace. Restore the Secret rook-ceph-mon and the ConfigMap rook-ceph-mon-endpoints "
        "with `orchestrator recover`; the mons' data is still on their nodes. "
        f"{_annotation_hint(fsid)}",
    )


def _annotation_hint(fsid: Fsid) -> str:
    return (
        "If it is gone and a new cluster is meant, say so in the manifest: metadata.annotations "
        f"{NEW_CLUSTER_DESPITE}: {fsid}"
    )


def _mons_lost_reason(fsid: Fsid) -> Reason:
    return Reason(
        code="MonsLost",
        message=f"cluster {fsid} had mons in quorum, yet no host holds any of its data now. "
        f"Restore a mon, or add its host to the inventory. {_annotation_hint(fsid)}",
    )


def _osds_without_mons_reason(fsid: Fsid, where: str) -> Reason:
    return Reason(
        code="MonsLost",
        message=f"cluster {fsid} had mons in quorum, as it has OSDs ({where}), yet no host holds "
        "one of these mons. Bring them back, or add their hosts to the inventory. If they are "
        "lost, the data is still on the OSDs, from which `orchestrator recover` makes new mons. "
        "Stop no encrypted OSD: only the mons or a backup can open it again",
    )


def _orphaned_fsid_reason(source: FsidSighting) -> Reason:
    return Reason(
        code="MonsLost",
        message=f"{source.where} names cluster {source.fsid}, yet no host holds one of its mons. "
        "Add the hosts of its mons to the inventory, or remove what is left of it to begin a new "
        "cluster",
    )
