"""Rebuilds OSDs one after the other, each on its own disk and with its own id.

`orchestrator osd rebuild` stores a request that lists the OSDs. With `storage.migration` or
`storage.store`, the manifest asks for the OSDs that differ from it, and nothing is stored. In both
cases this planner only begins the next replacement, as `osd replace --zap` would. The planner of
replacements then drains, destroys, wipes and creates that OSD.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from orchestrator.model import confirmations, new_fields
from orchestrator.model.disks import decommissioning
from orchestrator.model.disks.decommissioning import DESTROYED
from orchestrator.model.facts import Cluster, DaemonType, Facts, Osd
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.stored_requests.retirements import (
    REBUILD_KEY,
    OsdGoal,
    OsdRequest,
    RebuildRequest,
    Source,
)
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning import ok_to_stop
from orchestrator.planning.context import Context
from orchestrator.planning.decommissioning import osd_requests, room, succession, work
from orchestrator.planning.decommissioning.osd_differences import BLUESTORE, DeployedOsd
from orchestrator.planning.decommissioning.work import DecommissionChange
from orchestrator.planning.disks.disk_inventory import DiskInventory
from orchestrator.planning.inputs import Inputs, needs_admin_host
from orchestrator.planning.proposals import Proposal
from orchestrator.shared.wording import format_bytes, format_duration, join_limited, pluralize

RESUME = "orchestrator osd rebuild --resume"
_ASSUMED_BYTES_PER_SECOND = 50 << 20
"""The recovery rate for the estimate if Ceph has not recovered anything yet. One HDD manages it."""

_SECONDS_PER_OSD = 60
"""About how long it takes to destroy, wipe, create and start an OSD."""


@dataclass(frozen=True, kw_only=True)
class Rebuild:
    """The state of the rebuild in a cluster, which may have nothing to rebuild."""

    spec: CephClusterSpec
    view: View
    cluster: Cluster
    annotations: Mapping[str, str] = field(default_factory=dict)

    @property
    def request(self) -> RebuildRequest:
        return self.cluster.requests.rebuild or RebuildRequest()

    @cached_property
    def fields(self) -> frozenset[str]:
        """The fields of the manifest that ask for a rebuild. As in Rook, either is enough."""
        return new_fields.set_in(self.spec) - {new_fields.WIPE}

    @cached_property
    def deployed(self) -> Mapping[str, DeployedOsd]:
        """The OSDs that a reachable host has, by uuid."""
        inventory = DiskInventory(spec=self.spec, facts=self.view, fsid=self.cluster.fsid)
        osds = {osd.uuid: osd for osd in self.cluster.osds}
        claims = {claim.name: claim for claim in self.view.claims or ()}
        return {
            daemon.osd_uuid: DeployedOsd(
                osd=osds[daemon.osd_uuid],
                host=host,
                daemon=daemon,
                claim=claims.get(daemon.claim),
                disk_inventory=inventory,
            )
            for host, daemon in self.view.daemons(DaemonType.OSD)
            if host.reachable and daemon.osd_uuid in osds
        }

    @cached_property
    def migrating(self) -> list[Osd]:
        """The OSDs that the manifest asks to rebuild, even if that is not confirmed yet."""
        deployed = self.deployed.values() if self.fields else ()
        return in_order([osd.osd for osd in deployed if any(osd.migrations())])

    @cached_property
    def current(self) -> OsdRequest | None:
        return current_request(self.view)

    @cached_property
    def waiting(self) -> list[Osd]:
        """The OSDs that have not begun, in order. One that is drained or removed is left out."""
        leaving = {request.uuid for request in decommissioning.osd_requests(self.view)}
        osds = {osd.uuid: osd for osd in self.cluster.osds if osd.uuid not in {*leaving, DESTROYED}}
        confirmed_fields = self.fields - self.view.unconfirmed_fields
        migrating = (osd.uuid for osd in self.migrating) if confirmed_fields else ()
        uuids = dict.fromkeys((*self.request.uuids, *migrating))
        return [osds[uuid] for uuid in uuids if uuid in osds]

    def may_lack_replicas(self, osd: Osd) -> bool:
        is_forced = self.request.force and osd.uuid in self.request.uuids
        return is_forced or confirmations.allows_fewer_replicas(self.annotations)

    def describe(self, osd: Osd) -> str:
        """Return what the rebuild changes for this OSD."""
        deployed = self.deployed.get(osd.uuid)
        return "; ".join(deployed.differences() if deployed else ()) or "it is requested"

    def lack_of_domains(self, osd: Osd) -> str:
        return room.too_few_domains_message(self.cluster, {osd.id})

    def replacement(self, osd: Osd) -> OsdRequest:
        """Return the request that replaces this OSD with a new one on the same devices."""
        request = osd_requests.new_request(self.view, self.cluster, osd)
        deployed = self.deployed[osd.uuid]
        sizes = (request.database_mb, deployed.database_share_mb())
        database_mb = min((size for size in sizes if size), default=0)  # 0 means no limit
        return replace(
            request, goal=OsdGoal.REPLACE, source=Source.REBUILD, zap=True, database_mb=database_mb
        )

    def blocker(self, osd: Osd) -> str:
        """Return why this OSD cannot be rebuilt although the cluster is ready for it, or ""."""
        deployed = self.deployed.get(osd.uuid)
        if deployed is None:
            return "it is on no reachable host"
        if suspension := self.view.directive(deployed.host, deployed.daemon).suspension:
            return str(suspension)
        if not (osd.up and osd.in_):
            return f"it is {'out' if osd.up else 'down'}; for a dead disk use `osd replace`"
        if deployed.daemon.claim and deployed.claim is None:
            return "its PVC is not found"
        request = self.replacement(osd)
        if request.claim:
            return succession.pvc_blocker(self.spec, self.view, request)
        successors = succession.successors(self.spec, self.view, [request])
        blockers = (why for successor in successors for why in successor.blockers())
        return deployed.disk_blocker() or next(blockers, "")

    def cost(self, osds: Sequence[Osd]) -> str:
        """Describe how much data moves for these OSDs, and how long that takes."""
        usage = self.cluster.osd_usage  # None if the pools are almost empty
        if usage is not None and not all(osd.id in usage for osd in osds):
            return "how much data moves is unknown, because no mgr has told the OSDs' usage"
        stored = sum(usage[osd.id].used for osd in osds) if usage else 0
        rate = self.view.pace or _ASSUMED_BYTES_PER_SECOND
        duration = format_duration(2 * stored / rate + len(osds) * _SECONDS_PER_OSD)
        if not stored:
            return f"hardly any data must move away and back; this takes about {duration}"
        return (
            f"up to {format_bytes(stored)} move away and back, which takes about {duration} at "
            f"{'the measured' if self.view.pace else 'an assumed'} {format_bytes(rate)}/s"
        )


def current_request(facts: Facts) -> OsdRequest | None:
    """Return the replacement that a rebuild has begun and not finished."""
    unfinished = (request for request in facts.requests.osds.values() if not request.done)
    return next((request for request in unfinished if request.source is Source.REBUILD), None)


def in_order(osds: Sequence[Osd]) -> list[Osd]:
    return sorted(osds, key=lambda osd: (osd.host, osd.id))


def names(osds: Sequence[Osd]) -> str:
    return join_limited([f"osd.{osd.id}" for osd in osds])


@needs_admin_host
def propose(inputs: Inputs, context: Context) -> Proposal:
    """Propose to begin the next OSD, and list those that follow."""
    view = inputs.views.cluster_hosts
    annotations = inputs.objects.cluster.annotations
    cluster = view.cluster
    if cluster is None or context.known_osds is None or decommissioning.are_requests_unknown(view):
        return Proposal(notices=tuple(_store_notices(context.spec)))
    rebuild = Rebuild(spec=context.spec, view=view, cluster=cluster, annotations=annotations)
    changes, blocked = _next_change(rebuild)
    begun = {change.subject for change in changes}
    later = (_change(rebuild, osd).change for osd in rebuild.waiting)
    return Proposal(
        steps=tuple(work.steps(inputs.layout, changes)),
        postponed=tuple(change for change in later if change.subject not in begun),
        blocked=(*blocked, *_unconfirmed_reasons(rebuild)),
        notices=(*_notices(rebuild), *_store_notices(context.spec)),
    )


def cancellations(rebuild: Rebuild) -> Iterator[DecommissionChange]:
    """Yield the change that keeps the current OSD, if nobody asks for its rebuild any more."""
    current = rebuild.current
    if current is None or current.goal is not OsdGoal.REPLACE:
        return
    deployed = rebuild.deployed.get(current.uuid)
    is_migrating = rebuild.fields and (deployed is None or any(deployed.migrations()))
    exists = any(osd.uuid == current.uuid for osd in rebuild.cluster.osds)
    if exists and not is_migrating and current.uuid not in rebuild.request.uuids:
        in_ceph = work.store_task(replace(current, goal=OsdGoal.KEEP))
        subject = current.name.part("request", link="to keep")
        why = "its rebuild was taken back"
        yield DecommissionChange(Action.CREATE, subject, current.host, why, in_ceph)


def _next_change(rebuild: Rebuild) -> tuple[list[DecommissionChange], list[Reason]]:
    """Return the change that begins the next OSD or ends the rebuild, or else why there is none."""
    if rebuild.current:
        return [], []
    if not rebuild.waiting:
        return list(_request_removal(rebuild)), []
    if why := _cluster_blocker(rebuild):
        return [], [why]
    osds_by_blocker: dict[str, list[Osd]] = {}
    for osd in rebuild.waiting:  # one that cannot be rebuilt does not hold up the others
        no_room = "" if rebuild.may_lack_replicas(osd) else rebuild.lack_of_domains(osd)
        text = _no_room_text(no_room) if no_room else rebuild.blocker(osd)
        if text:
            osds_by_blocker.setdefault(text, []).append(osd)
        else:
            return _begin_osd(rebuild, osd)
    return [], [_blocked_reason(osds, text) for text, osds in osds_by_blocker.items()]


def _cluster_blocker(rebuild: Rebuild) -> Reason | None:
    """Return why no OSD may begin now."""
    if rebuild.request.paused:
        text = f"the rebuild is paused before {names(rebuild.waiting[:1])}; `{RESUME}` goes on"
        return Reason(code="RebuildPaused", message=text)
    pgmap = ok_to_stop.pgmap(rebuild.cluster)
    if rebuild.view.upgrade:
        why = "the upgrade has ended"
    elif rebuild.cluster.move:
        why = "the throttled backfill has ended"
    elif not ok_to_stop.are_pgs_healthy(pgmap):
        why = f"all placement groups are clean ({ok_to_stop.describe_states(pgmap)})"
    else:
        return None
    text = f"the rebuild of {names(rebuild.waiting[:1])} begins when {why}"
    return Reason(code="RebuildWaits", message=text, transient=True)


def _begin_osd(rebuild: Rebuild, osd: Osd) -> tuple[list[DecommissionChange], list[Reason]]:
    """Return the change that stores this OSD's replacement, or why its data has no room."""
    request = rebuild.replacement(osd)
    forecast = rebuild.cluster.forecast
    lacks_capacity = forecast.blocker(request.key) if forecast else ""
    if lacks_capacity and forecast and forecast.transient:
        text = f"the rebuild of {request.name} waits: {lacks_capacity}"
        return [], [Reason(code="RebuildWaits", message=text, transient=True)]
    no_room = rebuild.lack_of_domains(osd) or lacks_capacity
    if no_room and not rebuild.may_lack_replicas(osd):
        return [], [_blocked_reason([osd], _no_room_text(no_room))]
    change = _change(rebuild, osd)
    if no_room:
        why = f"{change.reason}. REPLICAS WILL BE MISSING meanwhile: {no_room}"
        store_forced = work.store_task(replace(request, force=True))
        return [replace(change, reason=why, in_ceph=store_forced)], []
    drain = {"key": request.key, "osd": osd.id, "reweight": 0}
    return [replace(change, in_ceph=work.store_task(request), moves=(drain,))], []


def _change(rebuild: Rebuild, osd: Osd) -> DecommissionChange:
    deployed = rebuild.deployed.get(osd.uuid)
    host = deployed.host.name if deployed else HostName(osd.host)
    subject = Subject(DaemonType.OSD, osd.id)
    return DecommissionChange(Action.REBUILD, subject, host, rebuild.describe(osd))


def _request_removal(rebuild: Rebuild) -> Iterator[DecommissionChange]:
    # A pause without OSDs stays, because the manifest may ask for some later.
    if rebuild.request.uuids:
        subject = Subject(Noun.PART, "request to rebuild OSDs")
        forget: work.InCeph = {"orders": {"key": REBUILD_KEY, "action": "forget"}}
        yield DecommissionChange(
            Action.REMOVE, subject, host=None, reason="no OSD is left", in_ceph=forget
        )


def _no_room_text(why: str) -> str:
    return (
        f"its data has no place to go: {why}. Add disks, or accept that replicas are missing "
        f"meanwhile, with `orchestrator osd rebuild --force` or the annotation "
        f'{confirmations.FEWER_REPLICAS}: "true"'
    )


def _blocked_reason(osds: Sequence[Osd], why: str) -> Reason:
    return Reason(code="RebuildBlocked", message=f"no rebuild of {names(osds)}: {why}")


def _unconfirmed_reasons(rebuild: Rebuild) -> Iterator[Reason]:
    if rebuild.migrating and rebuild.fields <= rebuild.view.unconfirmed_fields:
        effect = f"wipe and rebuild {names(rebuild.migrating)}"
        yield new_fields.waiting_reason(min(rebuild.fields), effect)


def _notices(rebuild: Rebuild) -> Iterator[Reason]:
    if rebuild.waiting:
        text = (
            f"{pluralize(len(rebuild.waiting), 'OSD is', 'OSDs are')} still to be rebuilt, in this "
            f"order: {names(rebuild.waiting)}; {rebuild.cost(rebuild.waiting)}"
        )
        yield Reason(code="OsdsToRebuild", message=text)


def _store_notices(spec: CephClusterSpec) -> Iterator[Reason]:
    if (store := spec.storage.store.type) != BLUESTORE:
        text = (
            f"spec.storage.store.type is {store}, which Ceph's own releases do not have; new OSDs "
            f"use {BLUESTORE}, and no OSD is rebuilt for its store"
        )
        yield Reason(code="StoreUnavailable", message=text)


def into_status(status: Mapping[str, Any], spec: CephClusterSpec, view: View) -> dict[str, Any]:
    """Return the status with Rook's `storage.osd.migrationStatus`, while a migration is set."""
    storage = status.get("storage") or {}
    if view.cluster is None or "osd" not in storage:
        return dict(status)
    rebuild = Rebuild(spec=spec, view=view, cluster=view.cluster)
    if not rebuild.fields:
        return dict(status)
    pending = {osd.id for osd in rebuild.migrating}
    if rebuild.current:
        pending.add(rebuild.current.id)
    osd = {**storage["osd"], "migrationStatus": {"pending": len(pending)}}
    return {**status, "storage": {**storage, "osd": osd}}
