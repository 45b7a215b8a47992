"""Decides when the maintenance of a host ends, and completes the drain of a host.

Each OSD of a drained host has its own removal request, which osd_steps.py handles.
The placement rules move the host's mons, mgrs and gateways to other hosts.

A `HostRequest` is a stored request to drain a host, to begin its maintenance, or to return it to
service. Its `bucket` is the host's CRUSH bucket. An `InCeph` dict tells the Ansible role
`retirement` which action to take in Ceph for the request with the given key. A `Layout` has the
fsid, the mons and the host that runs Ceph commands. `platform.places_daemons` means Kubernetes.
"""

from collections.abc import Iterator

from orchestrator.model.daemons import supervisor
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, Daemon, DaemonType, Facts, Host, RequestState
from orchestrator.model.phases import Phase
from orchestrator.model.plan import AbsentStep, Action, DataPolicy, Layout, Reason, Step
from orchestrator.model.stored_requests.retirements import HostGoal, HostRequest
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.daemons import daemon_removal
from orchestrator.planning.decommissioning import work
from orchestrator.planning.decommissioning.work import DecommissionChange, InCeph
from orchestrator.planning.disks import retired_disks

UNKNOWN_MGRS = "any mgr that it had (unknown until Ceph answers and all other hosts are reachable)"
MDS_HINT = " (an active MDS needs a standby for that: metadataServer.activeStandby)"
MDS_UPGRADE_HINT = " (an MDS leaves when the upgrade of Ceph has reached the MDS daemons)"


def is_back(request: HostRequest, facts: Facts) -> bool:
    """Return whether a host in maintenance has restarted and is reachable again.

    The host counts as restarted after a reboot, or after a restart of all its OSDs. Only
    restarts since the start of the maintenance count.
    """
    host = facts.hosts.get(request.host)
    if host is None or not host.reachable:
        return False
    rebooted = bool(request.boot_id and host.boot_id) and request.boot_id != host.boot_id
    return rebooted or _request_state(request, facts).restarted


def maintenance_needs_admin(facts: Facts) -> bool:
    """Return whether hosts are in maintenance, and none of them can leave it without a person.

    A host that does not answer may be rebooting, and `host reboot` ends what it has begun.
    """
    requests = decommissioning.maintenances(facts)
    reachable = {host.name for host in facts.hosts.values() if host.reachable} if requests else ()
    return bool(requests) and all(
        request.host in reachable and not request.for_reboot and not is_back(request, facts)
        for request in requests
    )


def _request_state(request: HostRequest, facts: Facts) -> RequestState:
    states = facts.cluster.request_states if facts.cluster else {}
    return states.get(request.key, RequestState())


def _missing_daemons(request: HostRequest, facts: Facts, cluster: Cluster) -> list[str]:
    """Return the host's mons and OSDs that ran before the maintenance and are still down.

    An OSD is skipped if it is marked `out`, if its unit has failed, or if its disk is gone.
    """
    down = (osd for osd in cluster.osds if osd.id in request.osds and osd.in_ and not osd.up)
    osds = [
        f"osd.{osd.id}" for osd in down if not _is_dead(osd.uuid, facts.hosts.get(request.host))
    ]
    out_of_quorum = {mon.name for mon in cluster.mons} - set(cluster.quorum_names)
    return [*(f"mon.{name}" for name in request.mons if name in out_of_quorum), *osds]


def _is_dead(uuid: str, host: Host | None) -> bool:
    """Return whether the OSD's systemd unit has failed or its disk is gone.

    Host maintenance ends without waiting for such an OSD. Otherwise `noout` would stay set,
    and Ceph could not rebuild the OSD's data elsewhere.
    """
    if host is None or not host.reachable:
        return False
    # An OSD on a PersistentVolumeClaim (`claim`) is always waited for.
    if any(daemon.osd_uuid == uuid and daemon.claim for daemon in host.daemons):
        return False
    failed = any(daemon.osd_uuid == uuid and daemon.failed for daemon in host.daemons)
    return failed or not retired_disks.data_devices(host, uuid)


def maintenance_changes(facts: Facts, cluster: Cluster) -> Iterator[DecommissionChange]:
    """Yield the changes that keep `noout` set during a maintenance, and end the maintenance."""
    for request in decommissioning.host_requests(facts):
        host, key = request.host, request.key
        end_maintenance: InCeph = {"orders": {"key": key, "action": "return"}}
        if request.goal is HostGoal.RETURN:
            yield DecommissionChange(
                Action.RELEASE,
                Subject(Noun.HOST, host),
                host,
                "it returns to service",
                end_maintenance,
            )
        elif request.goal is HostGoal.DRAIN:
            continue
        elif is_back(request, facts) and not _missing_daemons(request, facts, cluster):
            subject = Subject(Noun.HOST, host)
            yield DecommissionChange(
                Action.RELEASE, subject, host, "it is back from maintenance", end_maintenance
            )
        elif _request_state(request, facts).lacks_noout:
            in_ceph: InCeph = {"orders": {"key": key, "action": "noout"}}
            subject = Subject(Noun.PART, "noout")
            yield DecommissionChange(
                Action.SET, subject, host, "the host is in maintenance", in_ceph
            )
        elif request.beside_run:
            in_ceph = {"orders": {"key": key, "action": "await_return"}}
            subject = Subject(Noun.PART, "start of the maintenance")
            why = "it began during a run, whose restarts are not the host's return"
            yield DecommissionChange(Action.SET, subject, host, why, in_ceph)


def drain_steps(layout: Layout, facts: View, cluster: Cluster) -> Iterator[Step]:
    """Yield the steps that remove an MDS from each drained host, and finish completed drains."""
    for request in decommissioning.host_requests(facts):
        host = facts.hosts.get(request.host)
        if request.goal is not HostGoal.DRAIN:
            continue
        if host and host.reachable and not host.platform.places_daemons:
            yield from _mds_removal(layout, host, facts, cluster)
        if not request.done and not _remaining_daemons(request, facts, cluster):
            yield from work.steps(
                layout, [_completion(request, facts, cluster)], phase=Phase.DRAINED_HOSTS
            )


def _mds_removal(layout: Layout, host: Host, facts: View, cluster: Cluster) -> Iterator[AbsentStep]:
    """Yield a step that removes one MDS from a drained host, if clients do not need it.

    The planner of the CephFilesystem then creates the MDS on another host, so there must be one
    that can run it. An MDS that is not active goes first.
    """
    if _mds_awaits_upgrade(facts):
        return
    active = {name for filesystem in cluster.filesystems or () for name in filesystem.active}
    spare = (
        daemon for daemon in host.daemons_of(DaemonType.MDS) if _is_spare(daemon, facts, cluster)
    )
    mds = min(spare, key=lambda daemon: daemon.id in active, default=None)
    others = [
        other
        for other in facts.hosts.values()
        if supervisor.can_run(other, "ceph-mds")
        and not decommissioning.out_of_service_reason(facts, other.name)
    ]
    if mds and others and layout.admin_host:
        removals = [(host, mds, "the host is drained")]
        yield daemon_removal.step(
            Phase.DRAINED_HOSTS,
            removals,
            DataPolicy.DELETE,
            layout.fsid,
            layout.mons,
            layout.admin_host,
        )


def _mds_awaits_upgrade(facts: View) -> bool:
    """Return whether an MDS runs an older version, beside which no successor is created."""
    return any(
        mds.running and facts.directive(host, mds).is_pinned
        for host, mds in facts.daemons(DaemonType.MDS)
    )


def _is_spare(mds: Daemon, facts: Facts, cluster: Cluster) -> bool:
    """Return whether the filesystems keep working if this MDS is removed.

    The first rule that applies decides:

    1. If some rank lacks an active MDS, only a stopped MDS may be removed.
    2. The same holds if too few serving MDS daemons would remain to fill all ranks.
    3. Otherwise the MDS may be removed if it is not active, or if a standby can take over.
    """
    filesystems = cluster.filesystems
    if filesystems is None or any(len(fs.active) < fs.ranks for fs in filesystems):
        return not mds.running
    others = (daemon for _, daemon in facts.daemons(DaemonType.MDS) if daemon is not mds)
    serving = sum(daemon.running and not daemon.not_serving for daemon in others)
    if serving < sum(filesystem.ranks for filesystem in filesystems):
        return not mds.running  # Ceph may still list a standby that was just removed
    fsmap = cluster.status.get("fsmap") or {}
    rank_holders = [  # the active and standby-replay daemons, each as ((filesystem, rank), name)
        ((entry.get("filesystem_id"), entry.get("rank")), entry.get("name"))
        for entry in fsmap.get("by_rank") or ()
    ]
    ranks_of_mds = {rank for rank, name in rank_holders if name == mds.id}
    has_standby_replay = any(rank in ranks_of_mds and name != mds.id for rank, name in rank_holders)
    active = any(mds.id in filesystem.active for filesystem in filesystems)
    return not active or has_standby_replay or bool(fsmap.get("up:standby"))


def _remaining_daemons(request: HostRequest, facts: Facts, cluster: Cluster) -> list[str]:
    """Return the names of the daemons that must still leave a drained host.

    In Kubernetes only mons and OSDs count, because Kubernetes itself moves the other daemons.
    """
    host = facts.hosts.get(request.host)
    names = {f"osd.{osd.id}" for osd in cluster.osds if osd.host and osd.host == request.bucket}
    if host and host.reachable:
        counted_types = (
            (DaemonType.MON, DaemonType.OSD) if host.platform.places_daemons else DaemonType
        )
        names |= {daemon.name for daemon in host.daemons if daemon.type in counted_types}
    else:
        names |= {f"mon.{mon.name}" for mon in cluster.mons if mon.name in request.mons}
        lost = _lost_mgrs(facts, cluster)
        if lost is None:
            names.add(UNKNOWN_MGRS)
        else:
            names |= lost & {f"mgr.{name}" for name in (cluster.mgr.active, *cluster.mgr.standbys)}
    return sorted(names)


def _lost_mgrs(facts: Facts, cluster: Cluster) -> set[str] | None:
    """Return the names of mgrs that have a cephx key, but were not found on any host.

    We assume that these mgrs are on an unreachable host that is being drained. This is safe
    only if all unreachable hosts are being drained. Otherwise return None, for "unknown".
    Also return None if Ceph's list of keys is empty.

    In Kubernetes, the result is always an empty set.
    """
    if facts.platform.places_daemons:
        return set()
    unreachable = [host for host in facts.hosts.values() if not host.reachable]
    are_all_drained = all(decommissioning.is_drained(facts, host.name) for host in unreachable)
    if not cluster.auth or not are_all_drained:
        return None
    located_mgrs = {mgr.name for _, mgr in facts.daemons(DaemonType.MGR)}
    return {user.entity for user in cluster.auth if user.entity.startswith("mgr.")} - located_mgrs


def _completion(request: HostRequest, facts: Facts, cluster: Cluster) -> DecommissionChange:
    """Return the change that removes an empty host's CRUSH bucket, and the keys of lost mgrs."""
    host = facts.hosts.get(request.host)
    users = [] if host and host.reachable else sorted(_lost_mgrs(facts, cluster) or ())
    text = "it has no daemons any more, and leaves the CRUSH map"
    if users:
        text += f"; the keys of {', '.join(users)} are deleted"
    in_ceph: InCeph = {"orders": {"key": request.key, "action": "drained", "users": users}}
    return DecommissionChange(
        Action.REMOVE, Subject(Noun.HOST, request.host), request.host, text, in_ceph
    )


def notices(facts: View, cluster: Cluster) -> Iterator[Reason]:
    for request in decommissioning.host_requests(facts):
        host = request.host
        undo = f"`orchestrator host return {host}`"
        if request.goal is HostGoal.MAINTENANCE:
            missing = ", ".join(_missing_daemons(request, facts, cluster))
            until = "it has rebooted" if request.beside_run else "it has restarted"
            if is_back(request, facts):
                until = "the next run"
            if missing:
                until = f"these are back: {missing}"
            text = f"its data and mons stay in place until {until}; {undo} ends that now"
            yield Reason(code="HostInMaintenance", host=host, message=text)
        elif request.goal is HostGoal.RETURN or (request.done and host not in facts.hosts):
            continue
        elif remaining := _remaining_daemons(request, facts, cluster):
            hint = ""
            if any(name.startswith("mds.") for name in remaining):
                hint = MDS_UPGRADE_HINT if _mds_awaits_upgrade(facts) else MDS_HINT
            text = f"these must still leave: {', '.join(remaining)}{hint}; {undo} stops the drain"
            yield Reason(code="HostDraining", host=host, message=text)
        elif host in facts.hosts:
            text = f"the cluster no longer needs it; take it away, or use it again with {undo}"
            yield Reason(code="HostDrained", host=host, message=text)
