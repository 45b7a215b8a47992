"""Validates `orchestrator osd rebuild`, and builds the request that it stores."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from orchestrator.model import terms
from orchestrator.model.disks.decommissioning import DESTROYED
from orchestrator.model.facts import Facts, Osd
from orchestrator.model.names import OsdId
from orchestrator.model.plan import Action, Plan
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.stored_requests.retirements import OsdGoal, RebuildRequest
from orchestrator.model.view import View
from orchestrator.planning.decommissioning import osd_requests, rebuilds
from orchestrator.planning.decommissioning.rebuilds import Rebuild
from orchestrator.planning.decommissioning.request_change import (
    NotFoundError,
    RefusedError,
    RequestChange,
    require_cluster,
)
from orchestrator.planning.hosts import host_names
from orchestrator.shared.wording import pluralize

_MAX_LISTED = 20
"""The maximum number of OSDs that get a line of their own."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _RebuildChange(RequestChange):
    """A change after which OSDs are rebuilt. It is carried out when none is left."""

    shows_forecast: bool = False

    def blocker(self, plan: Plan) -> str:
        """Return a message if newer manifests were applied, because new OSDs would follow ours."""
        return "; ".join(why.message for why in plan.blocked if why.code == terms.CONFLICT)

    def is_carried_out(self, plan: Plan, facts: Facts) -> bool:
        is_open = facts.requests.rebuild or rebuilds.current_request(facts)
        actions = {change.action for change in (*plan.changes, *plan.postponed)}
        return facts.requests.are_known and not is_open and Action.REBUILD not in actions

    def is_overruled(self, facts: Facts) -> bool:
        request = facts.requests.rebuild
        if facts.cluster is None or not facts.requests.are_known:
            return False
        requested_uuids: set[str] = set()
        for stored in self.to_store:
            if isinstance(stored, RebuildRequest):
                requested_uuids.update(stored.uuids)
        remaining = requested_uuids & {osd.uuid for osd in facts.cluster.osds}
        return request.paused if request else bool(remaining)


def begin(
    spec: CephClusterSpec, facts: Facts, ids: Sequence[OsdId], *, force: bool
) -> RequestChange:
    """Build the request to rebuild these OSDs, or without ids all that differ from the manifest."""
    rebuild = _rebuild_state(spec, facts)
    chosen = rebuilds.in_order(_osds_with_ids(rebuild, ids) if ids else _differing_osds(rebuild))
    if not chosen:
        return RequestChange(lines=(_nothing_differs_text(rebuild),))
    blockers = _blockers(rebuild, chosen, force=force)
    if blockers and (ids or len(blockers) == len(chosen)):
        raise RefusedError(next(iter(blockers.values())))
    osds = [osd for osd in chosen if osd.id not in blockers]
    earlier = rebuild.request
    # Earlier OSDs must not lose replicas because this command has --force, nor the other way round.
    other_earlier_uuids = set(earlier.uuids) - {osd.uuid for osd in osds}
    if earlier.force != force and any(osd.uuid in other_earlier_uuids for osd in rebuild.waiting):
        raise RefusedError(
            f"a rebuild {'with' if earlier.force else 'without'} --force is under way; wait for "
            "its end, or use `orchestrator osd rebuild --cancel`"
        )
    uuids = tuple(dict.fromkeys((*earlier.uuids, *(osd.uuid for osd in osds))))
    left_out = (f"left out: {why}" for why in list(blockers.values())[:_MAX_LISTED])
    return _RebuildChange(
        lines=(*_lines(rebuild, osds, force=force), *left_out),
        to_store=(RebuildRequest(uuids=uuids, force=force),),
    )


def pause(spec: CephClusterSpec, facts: Facts) -> RequestChange:
    rebuild = _require_open(spec, facts)
    finishing = f" {rebuild.current.name} is finished first." if rebuild.current else ""
    return RequestChange(
        lines=(f"pause the rebuild: no further OSD begins until `{rebuilds.RESUME}`.{finishing}",),
        to_store=(replace(rebuild.request, paused=True),),
        shows_forecast=False,
    )


def resume(spec: CephClusterSpec, facts: Facts) -> RequestChange:
    rebuild = _rebuild_state(spec, facts)
    if not rebuild.request.paused:
        return _RebuildChange(lines=("no rebuild is paused",))
    lines = (f"go on with the rebuild of {rebuilds.names(rebuild.waiting) or 'no OSD'}",)
    if rebuild.request.uuids:
        return _RebuildChange(lines=lines, to_store=(replace(rebuild.request, paused=False),))
    return _RebuildChange(lines=lines, to_delete=(rebuild.request,))


def cancel(spec: CephClusterSpec, facts: Facts) -> RequestChange:
    """Build the change that ends the rebuild. An OSD that is destroyed already is still created."""
    rebuild = _require_open(spec, facts)
    if rebuild.migrating:
        raise RefusedError(
            f"spec.{min(rebuild.fields)} asks to rebuild {rebuilds.names(rebuild.migrating)}; "
            "remove its confirmation from the manifest, or use --pause"
        )
    lines = [f"leave as they are: {rebuilds.names(rebuild.waiting) or 'no further OSD'}"]
    current = rebuild.current
    exists = current is not None and any(osd.uuid == current.uuid for osd in rebuild.cluster.osds)
    cancellation = osd_requests.cancellation([current] if current and exists else [])
    if current and not exists and current.goal is OsdGoal.REPLACE:
        lines.append(f"{current.name} is destroyed already, so it is created again")
    return replace(
        cancellation,
        lines=(*lines, *cancellation.lines),
        to_delete=(rebuild.request,),
        shows_forecast=False,
    )


def _rebuild_state(spec: CephClusterSpec, facts: Facts) -> Rebuild:
    spec = host_names.resolve_in_spec(spec, facts)
    return Rebuild(spec=spec, view=View.of(facts), cluster=require_cluster(facts))


def _require_open(spec: CephClusterSpec, facts: Facts) -> Rebuild:
    rebuild = _rebuild_state(spec, facts)
    if not (rebuild.waiting or rebuild.current or facts.requests.rebuild):
        raise RefusedError("no rebuild of OSDs is under way")
    return rebuild


def _osds_with_ids(rebuild: Rebuild, ids: Sequence[OsdId]) -> list[Osd]:
    osds = {osd.id: osd for osd in rebuild.cluster.osds if osd.uuid != DESTROYED}
    if unknown := set(ids) - osds.keys():
        raise NotFoundError(f"the cluster has no osd.{min(unknown)}")
    return [osds[osd_id] for osd_id in ids]


def _differing_osds(rebuild: Rebuild) -> list[Osd]:
    return [osd.osd for osd in rebuild.deployed.values() if any(osd.differences())]


def _nothing_differs_text(rebuild: Rebuild) -> str:
    known = {DESTROYED, *rebuild.deployed}
    unknown = [osd for osd in rebuild.cluster.osds if osd.uuid not in known]
    doubt = f"; on no reachable host, and so not compared: {rebuilds.names(unknown)}"
    return f"no OSD differs from the manifest{doubt if unknown else ''}"


def _blockers(rebuild: Rebuild, osds: Sequence[Osd], *, force: bool) -> dict[OsdId, str]:
    """Return why some of these OSDs cannot be rebuilt, by id."""
    requests_by_uuid = {request.uuid: request for request in rebuild.cluster.requests.osds.values()}
    blockers = {}
    for osd in osds:
        no_room = "" if force else rebuild.lack_of_domains(osd)
        request = requests_by_uuid.get(osd.uuid)
        if request and request is not rebuild.current:
            why = f"it has a request to {request.goal} it"
        elif no_room:
            why = f"its data has no place to go: {no_room}. Add disks, or accept fewer replicas "
            why += "meanwhile with --force"
        else:
            why = "" if request else rebuild.blocker(osd)
        if why:
            blockers[osd.id] = f"no rebuild of osd.{osd.id}: {why}"
    return blockers


def _lines(rebuild: Rebuild, osds: Sequence[Osd], *, force: bool) -> Iterator[str]:
    yield f"rebuild {pluralize(len(osds), 'OSD')}, one after the other, each with its id:"
    for osd in osds[:_MAX_LISTED]:
        yield f"  osd.{osd.id} on {osd.host}: {rebuild.describe(osd)}"
    if len(osds) > _MAX_LISTED:
        yield f"  and {len(osds) - _MAX_LISTED} more, by host and id"
    yield "for each: move its data to other OSDs, destroy it, WIPE its devices, and create it again"
    if force:
        yield "where its data has no other place, REPLICAS WILL BE MISSING meanwhile (--force)"
    yield rebuild.cost(osds)
