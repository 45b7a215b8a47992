"""Decides the next step for each OSD that is drained, removed or replaced.

The steps follow Ceph's procedure: mark out, wait for safe-to-destroy, stop, then destroy or purge.
A device is wiped only after its OSD has been destroyed or purged.

A `LeavingOsd` is a stored request with the OSD's present state: `old_osd` is the OSD while it still
exists, `successor` is a new OSD that has got its id, and `unit` is its systemd unit or Deployment.
A `DecommissionChange` is one line of the plan, followed by what the Ansible role `retirement` does
for it in Ceph and on the host. Its `moves` are the edits of the OSD map that it causes. The
forecast uses them to check whether the data will fit, and judges edits with the same `key`
together. It never refuses an edit that has the fields of `edits.FORCED`.

The goal `KEEP` means that the admin has canceled the request. An OSD `is_moving` while Ceph still
needs it for its data.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from orchestrator.model.disks import edits
from orchestrator.model.disks.forecast import Edit
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Action, DecommissionStep, Layout, Reason, WipeStep
from orchestrator.model.stored_requests.retirements import OsdGoal, OsdRequest, Source
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.daemons import deleted_pvcs
from orchestrator.planning.decommissioning import leaving_osd, movement, room, work
from orchestrator.planning.decommissioning.leaving_osd import LeavingOsd
from orchestrator.planning.decommissioning.work import DecommissionChange, InCeph, OnHost
from orchestrator.planning.disks import retired_disks
from orchestrator.planning.ok_to_stop import is_whole
from orchestrator.shared.removal_arguments import (
    ReplacementStage,
    RetirementAction,
    RetirementOrder,
    WipedOsd,
)

TIB = 1024**4
SIZE_TOLERANCE = 0.1
"""Two disks count as equal in size if they differ by less than this fraction.

If a replacement disk is equal in size to the old disk, the OSD keeps its CRUSH weight.
"""


def steps(
    layout: Layout, facts: Facts, osds: Sequence[LeavingOsd], reused: Collection[int]
) -> Iterator[DecommissionStep]:
    """Yield the next steps for these OSDs. `reused` has the ids that new disks get in this plan."""
    units = [
        change for osd in osds for change in _unit_changes(osd, reused=osd.request.id in reused)
    ]
    yield from work.steps(layout, (change for osd in osds for change in out_or_in_work(osd)))
    yield from work.steps(layout, (_destruction(osd) for osd in osds if osd.may_be_destroyed))
    yield from work.steps(layout, (*units, *_units_of_purged_osds(facts, osds)))
    disk_updates = [change for osd in osds for change in _newly_found_disks(osd)]
    # Store the list of disks first. After a wipe, they can no longer be traced to the OSD.
    wipes = [] if disk_updates else [change for osd in osds for change in _wipe(osd)]
    yield from work.steps(layout, disk_updates)
    yield from work.steps(layout, wipes, WipeStep)
    yield from work.steps(layout, (change for osd in osds for change in _completion(osd)))


def out_or_in_work(osd: LeavingOsd) -> Iterator[DecommissionChange]:
    """Yield the work that marks the OSD `out`.

    If the admin has canceled the drain, removal or replacement, the work restores the OSD's
    earlier state instead.
    """
    request = osd.request
    if request.goal is OsdGoal.KEEP:
        text = "the request was taken back"
        in_ceph = _ceph_task(request, "restore", osd.wanted_weight)
        subject = Subject(Noun.PART, f"{request.name} as before")
        moves = _return_edits(osd)
        yield DecommissionChange(Action.SET, subject, request.host, text, in_ceph, moves=moves)
    elif osd.must_go_out:
        text = f"its data moves to other OSDs (osd {request.goal})"
        in_ceph = _ceph_task(request, "out", osd.wanted_weight)
        subject = Subject(Noun.PART, f"{request.name} out")
        forecast_group = edits.FORCED if request.force else {"key": edits.OUT}
        edit = {
            **forecast_group,
            "osd": request.id,
            **_weight_field(osd.wanted_weight),
            "reweight": 0,
        }
        yield DecommissionChange(Action.SET, subject, request.host, text, in_ceph, moves=(edit,))


def _return_edits(osd: LeavingOsd) -> tuple[Edit, ...]:
    """Return the OSD map edit that restores the OSD's CRUSH weight and marks it `in` again."""
    request = osd.request
    is_out = any(known.uuid == request.uuid and not known.in_ for known in osd.cluster.osds)
    changed = _weight_field(osd.wanted_weight)
    if request.was_in and is_out:
        changed["reweight"] = 1
    return ({**edits.FORCED, "osd": request.id, **changed},) if changed else ()


def _weight_field(weight: float | None) -> dict[str, float]:
    return {} if weight is None else {"weight": weight}


def _ceph_task(
    request: OsdRequest, action: RetirementAction, weight: float | None = None
) -> InCeph:
    task: RetirementOrder = {"key": request.key, "action": action}
    return {"orders": task if weight is None else {**task, "weight": weight}}


def _destruction(osd: LeavingOsd) -> DecommissionChange:
    """Return the change that checks the OSD once more, stops it, and destroys or purges it."""
    request = osd.request
    why = "all data is available without it" if request.force else "it is safe to destroy"
    follow_up = "keeps its id for the new OSD" if request.goal is OsdGoal.REPLACE else "is purged"
    stop = _stage_task(osd, "stopped") if _keeps_deployment(osd) else _unit_removal(request.id)
    return DecommissionChange(
        Action.DESTROY,
        request.name,
        osd.unit.host.name if osd.unit else request.host,
        f"Ceph says that {why}; it stops, and {follow_up}",
        {"checked": {"key": request.key, "action": "check"}, **_ceph_task(request, "destroy")},
        stop if osd.unit else {},
        # `ends` names a daemon that may still be in use. Without --force, the OSD has no data.
        ends=request.name if request.force else "",
    )


def _keeps_deployment(osd: LeavingOsd) -> bool:
    """Return whether the OSD's Deployment stays after the OSD is destroyed.

    Return True for the replacement of a disk in Kubernetes. As in Rook, the Deployment shows the
    progress until the new disk is there.
    """
    is_disk_replaced = osd.request.goal is OsdGoal.REPLACE and not osd.request.claim
    return osd.facts.platform.has_api_server and is_disk_replaced


def _stage_task(osd: LeavingOsd, stage: ReplacementStage) -> OnHost:
    return {"deployments": {"id": str(osd.request.id), "stage": stage}}


def _unit_removal(osd_id: object, data: str = "delete") -> OnHost:
    """Return the task that removes a unit. Its data folder is deleted, or renamed with `aside`."""
    return {"units": {"id": str(osd_id), "data": data}}


def _unit_changes(osd: LeavingOsd, *, reused: bool) -> Iterator[DecommissionChange]:
    """Yield the work that removes the unit or Deployment of a destroyed OSD.

    During a replacement in Kubernetes, the work updates the progress on the Deployment instead.
    `reused` is true if this plan gives the OSD's id to a new disk.
    """
    if osd.unit is None or osd.may_be_destroyed or osd.unit.daemon.has_do_not_reconcile_label:
        return
    host, daemon = osd.unit
    name = osd.request.name
    stage: ReplacementStage = "ready-for-swap" if osd.awaits_disk else "in-progress"
    if osd.old_osd is None and (reused or osd.successor or not _keeps_deployment(osd)):
        text = "Ceph no longer has this OSD"
        subject = Subject(Noun.PART, f"old {name}")
        yield DecommissionChange(
            Action.REMOVE, subject, host.name, text, on_host=_unit_removal(daemon.id)
        )
    elif _keeps_deployment(osd) and daemon.replace_stage != stage:
        text = "its Deployment shows how far the replacement is"
        subject = Subject(Noun.PART, f"{name} {stage}")
        yield DecommissionChange(
            Action.SET, subject, host.name, text, on_host=_stage_task(osd, stage)
        )


def _units_of_purged_osds(facts: Facts, osds: Sequence[LeavingOsd]) -> Iterator[DecommissionChange]:
    """Yield the work that cleans up after an admin has purged an OSD by hand.

    The OSD's systemd unit or Deployment is removed, but only if its disk is gone too.
    """
    cluster = facts.cluster
    if cluster is None or "osds" in cluster.failed_queries:
        return
    # These uuids are skipped: Ceph has the OSD, a request covers it, or the uuid is unknown.
    skipped_uuids = (
        {osd.uuid for osd in cluster.osds} | {leaving.request.uuid for leaving in osds} | {""}
    )
    for host, daemon in leaving_osd.osd_units(facts):
        if daemon.running or daemon.osd_uuid in skipped_uuids or daemon.fsid != cluster.fsid:
            continue
        uuids_on_disks = {disk.osd.uuid for disk in host.devices if disk.osd}
        uuids_on_disks |= {volume.uuid for volume in host.osds_lvm}
        was_set_up_by_us = bool(daemon.config_hash)  # the hash of the config that we applied
        if was_set_up_by_us and daemon.osd_uuid not in uuids_on_disks:
            text = "its disk is gone, and Ceph no longer has this OSD"
            removal = _unit_removal(daemon.id, data="aside")
            subject = Subject(Noun.PART, f"old {daemon.name}")
            yield DecommissionChange(Action.REMOVE, subject, host.name, text, on_host=removal)


def _newly_found_disks(osd: LeavingOsd) -> Iterator[DecommissionChange]:
    """Yield the work that updates the stored list of a removed OSD's disks.

    The listed disks must stay unused. After a wipe, only the list shows that they belonged to
    the OSD.

    The list can be outdated, because it was made when the admin asked for the removal. At that
    time, a disk may have been missing or may have had another path.
    """
    request = osd.request
    if request.goal is OsdGoal.REMOVE and osd.old_osd is None and osd.host:
        disks = retired_disks.identities(retired_disks.data_devices(osd.host, request.uuid))
        if disks and disks != request.disks:
            in_ceph = work.store_task(replace(request, disks=disks))
            text = f"{', '.join(disks)} must stay unused"
            yield DecommissionChange(
                Action.SET, request.name.part("disk", link="of old"), request.host, text, in_ceph
            )


def _wipe(osd: LeavingOsd) -> Iterator[DecommissionChange]:
    """Yield the wipe of a destroyed OSD's database volume or, with --zap, of all its devices."""
    request = osd.request
    if request.destroys and request.needs_wipe and osd.old_osd is None and osd.host:
        what = "database"
        why = "the new OSD needs its space on the metadata device"
        if request.zap:
            cause = "it is rebuilt" if request.source is Source.REBUILD else "--zap was given"
            what = "devices"
            why = f"{cause}: {', '.join(request.disks) or 'if found'}"
        why = "; ".join((why, *retired_disks.partition_warnings(osd.host, request.uuid)))
        wipe: WipedOsd = {"key": request.key, "uuid": request.uuid, "data": request.zap}
        yield DecommissionChange(
            Action.DESTROY, request.name.part(what), request.host, why, on_host={"wiped": wipe}
        )


def _completion(osd: LeavingOsd) -> Iterator[DecommissionChange]:
    """Yield the change that closes the request, once the old OSD is gone and any new one is up."""
    request = osd.request
    new = osd.successor
    if request.done or osd.old_osd or request.goal is OsdGoal.KEEP:
        return
    subject = request.name.part("request", link="for")
    # A drained OSD is gone from Ceph here, so `restore` only deletes the request.
    if request.goal is OsdGoal.DRAIN:
        in_ceph = _ceph_task(request, "restore")
        yield DecommissionChange(
            Action.REMOVE, subject, request.host, "Ceph no longer has this OSD", in_ceph
        )
    elif request.goal is OsdGoal.REMOVE:
        in_ceph = _ceph_task(request, "destroy")
        yield DecommissionChange(
            Action.RELEASE, request.name.part("id"), request.host, "it is removed", in_ceph
        )
    elif new and new.up:
        weight = _weight_of_new_disk(osd, new.uuid)
        text = "the new OSD is up" + (f"; its size asks for the weight {weight}" if weight else "")
        in_ceph = _ceph_task(request, "finish", weight)
        moves = () if weight is None else ({**edits.FORCED, "osd": request.id, "weight": weight},)
        yield DecommissionChange(Action.RELEASE, subject, request.host, text, in_ceph, moves=moves)


def _weight_of_new_disk(osd: LeavingOsd, uuid: str) -> float | None:
    """Return the CRUSH weight for a replaced OSD, scaled to the size of its new disk.

    Ceph does not adjust the weight itself. With the old weight, a smaller disk would become
    too full. Return None if the size is unknown or nearly unchanged.
    """
    request = osd.request
    disks = osd.host.devices if osd.host else ()
    new_size = next((disk.size for disk in disks if disk.osd and disk.osd.uuid == uuid), 0)
    # If the request has no size, estimate it: a CRUSH weight is normally the size in TiB.
    old_size = request.size or request.weight * TIB
    if not new_size or not old_size or abs(new_size / old_size - 1) < SIZE_TOLERANCE:
        return None
    return round(request.weight * new_size / old_size, 5)


def blocked(osds: Sequence[LeavingOsd]) -> Iterator[Reason]:
    """Report why the drain, removal or replacement of these OSDs must wait."""
    moving = [osd for osd in osds if osd.is_moving and not osd.must_go_out]
    if moving:
        yield _movement_reason(moving)
    for osd in osds:
        if osd.old_osd and osd.request.destroys and not osd.is_moving and osd.stop_blocker:
            text = f"{osd.request.name} is empty, and cannot be stopped: {osd.stop_blocker}"
            # `is_ending`: the Deployment is deleted, but Ceph still lists the OSD as up.
            if osd.is_ending:
                text = f"{osd.request.name} is empty, and its pod has not ended yet"
            yield Reason(
                code="OsdNotStopped", host=osd.request.host, message=text, transient=osd.is_ending
            )


def _movement_reason(moving: Sequence[LeavingOsd]) -> Reason:
    cluster = moving[0].cluster
    unforced = [osd.request.id for osd in moving if not osd.request.force]
    why = ""
    if unforced:
        why = room.too_few_domains_message(cluster, unforced) or room.backfill_full_message(cluster)
    if why:
        ids = " ".join(map(str, unforced))
        text = (
            f"the data of {', '.join(f'osd.{osd}' for osd in unforced)} has no place to go: {why}. "
            f"Add disks, ask again with --force, or use `orchestrator osd cancel {ids}`"
        )
        return Reason(code="OsdDataCannotMove", message=text)
    # `objection` says why the OSD is not yet safe to destroy.
    parts = [f"{osd.request.name}: {osd.state.objection}{_hint(osd)}" for osd in moving]
    if estimate := movement.estimate(cluster):
        parts.append(estimate)
    return Reason(code="OsdDraining", message="; ".join(parts), transient=True)


def _hint(osd: LeavingOsd) -> str:
    """Return a remark for an OSD that is down while the cluster lacks replicas, or ""."""
    if osd.old_osd is None or osd.should_run or osd.host is None or is_whole(osd.cluster):
        return ""
    if osd.unit and deleted_pvcs.missing_pvcs(osd.facts, osd.unit.daemon):
        return " (it is down, and its PVC is gone)"
    cancel = f"`orchestrator osd cancel {osd.old_osd.id}`"
    return f" (it is down; if its data is needed, {cancel} starts it)"


def notices(osds: Sequence[LeavingOsd], reused: Collection[int]) -> Iterator[Reason]:
    """Report OSDs that need an admin's action: they are drained, or need a new disk."""
    for osd in osds:
        request = osd.request
        if osd.awaits_disk and request.id not in reused:
            text = (
                f"{request.name} is destroyed, and {', '.join(request.disks) or 'its disk'} can be "
                "pulled; the next blank disk that the manifest selects on this host gets its id"
            )
            yield Reason(code="OsdAwaitsDisk", host=request.host, message=text)
        elif request.goal is OsdGoal.DRAIN and osd.old_osd and not osd.is_moving:
            text = (
                f"{request.name} is empty and stays out; `orchestrator osd remove {request.id}` "
                f"removes it, `orchestrator osd cancel {request.id}` takes it back in"
            )
            yield Reason(code="OsdDrained", host=request.host, message=text)
