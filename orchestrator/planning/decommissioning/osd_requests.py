"""Validates the `orchestrator osd` commands, and builds the requests that they store.

A request is an entry in the mons' config-key store, such as "remove osd.3". Later plans carry it
out. A `RequestChange` has the requests to store, and a description for the user.

A `LeavingOsd` is a request with the OSD's present state: `old_osd` is the OSD while it still
exists, `successor` is a new OSD that has got its id, and `unit` is the old OSD's unit or
Deployment. The goal `KEEP` cancels an earlier request: the OSD returns to the state that it had
before.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from orchestrator.model.disks import decommissioning
from orchestrator.model.disks.decommissioning import DESTROYED
from orchestrator.model.disks.volume_claims import VolumeClaim
from orchestrator.model.facts import Cluster, Facts, Host, Osd
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.stored_requests.retirements import OsdGoal, OsdRequest, Source
from orchestrator.planning.crush.crush_names import Buckets
from orchestrator.planning.decommissioning import leaving_osd, room
from orchestrator.planning.decommissioning.leaving_osd import LeavingOsd
from orchestrator.planning.decommissioning.request_change import (
    NotFoundError,
    RefusedError,
    RequestChange,
    require_cluster,
)
from orchestrator.planning.disks import retired_disks
from orchestrator.planning.disks.unusable_devices import Tree
from orchestrator.shared import wording
from orchestrator.shared.well_known import REPLACE_OSD

SHOWN = 20
"""The maximum number of OSD ids that a message lists."""
_MIB = 1024**2


def decommission(
    facts: Facts, ids: Sequence[OsdId], goal: OsdGoal, *, zap: bool = False, force: bool = False
) -> RequestChange:
    """Build the requests to drain, remove or replace OSDs.

    `goal` selects the operation. If an earlier command has stored a request for an OSD,
    that request is updated.
    """
    cluster = require_cluster(facts)
    leaving_osds = [_find_request_to_update(facts, cluster, osd_id, goal) for osd_id in ids]
    requests = [_updated_request(osd.request, goal, zap=zap, force=force) for osd in leaving_osds]
    requests = [_with_pvc(facts, request) for request in requests]
    for request in requests:
        if request.claim and zap and goal is OsdGoal.REMOVE:
            raise RefusedError(
                f"{request.name} is on the PVC {request.claim}, which is not wiped here; use "
                f"`orchestrator osd remove {request.id}`, and then delete the PVC"
            )
    existing_osds = [osd.old_osd for osd in leaving_osds if osd.old_osd]
    if not force:
        _require_enough_failure_domains(cluster, existing_osds, goal)
    lines_per_osd = (
        _request_lines(new, osd) for new, osd in zip(requests, leaving_osds, strict=True)
    )
    return RequestChange(
        lines=tuple(line for lines in lines_per_osd for line in lines), to_store=tuple(requests)
    )


def pvc_of(facts: Facts, uuid: str) -> VolumeClaim | None:
    return next((pvc for pvc in facts.claims or () if pvc.osd and pvc.osd.uuid == uuid), None)


def _with_pvc(facts: Facts, request: OsdRequest) -> OsdRequest:
    """Return the request with the OSD's PVC, if it has one. Its volume is no disk of the node."""
    if pvc := pvc_of(facts, request.uuid):
        return replace(request, claim=pvc.name, device_set=pvc.device_set, disks={}, database=False)
    return request


def _find_request_to_update(
    facts: Facts, cluster: Cluster, osd_id: OsdId, goal: OsdGoal
) -> LeavingOsd:
    """Return the request that a new command for this OSD id updates.

    That is a stored request that is still open, or else a new request for the OSD in the OSD map,
    or else the request of a finished removal. Raise NotFoundError if there is none of these, and
    RefusedError if the command is impossible.
    """
    stored_for_id = [
        leaving for leaving in leaving_osd.find_all(facts) if leaving.request.id == osd_id
    ]
    osd_map_entry = next((osd for osd in cluster.osds if osd.id == osd_id), None)
    for leaving in stored_for_id:
        # A replacement stays open for a repeated `osd replace` even if its new OSD exists already.
        # For any other command, an id that has a new OSD refers to that new OSD.
        replaces_again = goal is OsdGoal.REPLACE and leaving.request.goal is OsdGoal.REPLACE
        is_open = not leaving.request.done and (replaces_again or not leaving.successor)
        if leaving.old_osd or is_open:
            return _require_possible(leaving, goal)
    if osd_map_entry:
        request = new_request(facts, cluster, osd_map_entry)
        return _require_possible(LeavingOsd(request=request, facts=facts, cluster=cluster), goal)
    removed = [leaving for leaving in stored_for_id if leaving.request.goal is OsdGoal.REMOVE]
    if goal is OsdGoal.REMOVE and removed:
        return min(removed, key=lambda leaving: leaving.request.zap)  # prefer an unwiped one
    known = wording.join_limited([str(osd.id) for osd in cluster.osds], SHOWN) or "none"
    raise NotFoundError(f"the cluster has no osd.{osd_id}; its OSDs are: {known}")


def _require_possible(osd: LeavingOsd, goal: OsdGoal) -> LeavingOsd:
    request = osd.request
    if goal in {OsdGoal.DRAIN, OsdGoal.KEEP} and osd.old_osd is None:
        raise RefusedError(
            f"{request.name} is destroyed already, and its data cannot come back; "
            f"`orchestrator osd remove {request.id}` gives up its id"
        )
    if goal is not OsdGoal.REMOVE and decommissioning.is_drained(osd.facts, request.host):
        raise RefusedError(
            f"{request.name} is on the drained host {request.host}; "
            f"use `orchestrator host return {request.host}` first"
        )
    if goal in {OsdGoal.DRAIN, OsdGoal.KEEP} and osd.unit and osd.unit.daemon.replace_request:
        raise RefusedError(
            f"an annotation asks to replace {request.name}; remove it with "
            f"`kubectl -n {osd.facts.namespace} annotate deployment "
            f"rook-ceph-osd-{request.id} {REPLACE_OSD}-`"
        )
    if goal is OsdGoal.KEEP and request.source is Source.REBUILD and request.destroys:
        raise RefusedError(
            f"{request.name} is being rebuilt, and would begin again; use "
            "`orchestrator osd rebuild --cancel`"
        )
    if goal is OsdGoal.REPLACE and osd.host is None and not request.claim:
        raise RefusedError(
            f"the new disk for {request.name} must be in {request.host or 'its host'}, which is "
            f"unreachable; bring the host back, or use `orchestrator osd remove {request.id}`"
        )
    return osd


def _updated_request(request: OsdRequest, goal: OsdGoal, *, zap: bool, force: bool) -> OsdRequest:
    """Update an OSD's stored request after a new command, such as `orchestrator osd remove`.

    `goal` is the new operation: drain, remove or replace. The flags `--zap` and `--force` come
    from the new command only. The result is a copy of `request`.
    """
    # `source` is what triggered the request, such as a host drain. A new goal is this command's.
    source = request.source if request.goal is goal else Source.COMMAND
    is_zap_new = zap and not request.zap
    wiped = request.wiped and not is_zap_new
    return replace(request, goal=goal, source=source, zap=zap, force=force, wiped=wiped)


def _require_enough_failure_domains(
    cluster: Cluster, leaving: Sequence[Osd], goal: OsdGoal
) -> None:
    if why := room.too_few_domains_message(cluster, {osd.id for osd in leaving}):
        names = ", ".join(f"osd.{osd.id}" for osd in leaving)
        raise RefusedError(
            f"the data of {names} has no place to go: {why}. {_remedy(leaving, goal)}"
        )


def _remedy(leaving: Sequence[Osd], goal: OsdGoal) -> str:
    if goal is OsdGoal.DRAIN:
        return "Add disks"
    if any(osd.up for osd in leaving):
        return "Add disks, or accept fewer replicas with --force"
    return (
        "For a dead disk, --force is the normal way: its replicas are missing already, and Ceph "
        "restores them on the new disk. All data must still be available"
    )


def new_request(facts: Facts, cluster: Cluster, osd: Osd) -> OsdRequest:
    """Return a new `OsdRequest` with the OSD's present host, disks and CRUSH weight.

    The caller must set its `goal` to the operation: drain, remove or replace.
    """
    host = host_of(facts, osd) or Host(name=HostName(osd.host))
    tree = Tree(host=host)  # the host's block devices, with their volumes as children
    data_disks = retired_disks.data_devices(host, osd.uuid)
    volumes = next((volume for volume in host.osds_lvm if volume.uuid == osd.uuid), None)
    if volumes:
        has_lvm_database = bool(volumes.db or volumes.wal)
    else:  # if the data disk is gone, any logical volume of the host may be the database
        is_disk_gone = not data_disks and osd.uuid != DESTROYED
        has_lvm_database = is_disk_gone and any(disk.type == "lvm" for disk in host.devices)
    request = OsdRequest(
        id=osd.id,
        uuid=osd.uuid,
        goal=OsdGoal.KEEP,
        host=host.name,
        bucket=osd.host,
        weight=cluster.crush_weights.get(osd.id, 0.0),
        was_in=osd.in_,
        was_up=osd.up,
        disks=retired_disks.identities(data_disks),
        size=next((disk.size for disk in data_disks if disk.osd), 0),
        database=has_lvm_database or bool(retired_disks.database_devices(host, osd.uuid)),
        database_mb=_database_bytes(osd, tree) // _MIB,
    )
    return _with_pvc(facts, request)


def _database_bytes(osd: Osd, tree: Tree) -> int:
    """Return the size of the logical volume with the OSD's database, or 0 if there is none."""
    # ceph-volume names such a volume `osd-db-...`, and the device mapper doubles the hyphens.
    # `labels` gives the OSDs on a volume, and `db_or_wal_osds` those whose database or WAL it
    # holds.
    for volume in tree.host.devices:
        if "osd--db--" not in volume.path:
            continue
        labelled = any(label.uuid == osd.uuid for label in tree.labels(volume))
        if labelled or any(served.uuid == osd.uuid for served in tree.db_or_wal_osds(volume)):
            return volume.size
    return 0


def host_of(facts: Facts, osd: Osd) -> Host | None:
    """Return the OSD's host, or None if it is unknown.

    First look for the host that has the OSD's systemd unit or Deployment. If that fails, use the
    OSD's position in the CRUSH map.
    """
    hosts = facts.hosts.values()
    for host in hosts:
        if any(daemon.osd_uuid == osd.uuid for daemon in host.daemons):
            return host
    bucket_by_host = Buckets(facts=facts).bucket_by_host
    return next((host for host in hosts if bucket_by_host.get(host.name) == osd.host), None)


def _request_lines(request: OsdRequest, osd: LeavingOsd) -> Iterator[str]:
    """Yield the lines that describe a request to the user: a heading, and numbered stages."""
    if request.claim:
        disks = f"PVC {request.claim}"
    else:
        disks = ", ".join(request.disks) or "its disk is not found"
    yield f"{request.goal} {request.name} on {request.host or 'no host'} ({disks}):"
    stages = (
        *(_drain_stage_texts(request) if osd.old_osd else ()),
        *_final_stage_texts(request),
    )
    yield from (f"  {number}. {text}" for number, text in enumerate(stages, start=1))


def _drain_stage_texts(request: OsdRequest) -> Iterator[str]:
    yield "move its data to other OSDs, and mark it out"
    if request.force:
        yield "wait only until all data is available without it; REPLICAS WILL BE MISSING (--force)"
    else:
        yield "wait until Ceph says that it is safe to destroy"
    if request.destroys:
        yield "stop it"


def _final_stage_texts(request: OsdRequest) -> Iterator[str]:
    if request.goal is OsdGoal.DRAIN:
        yield "keep it, empty and out"
        return
    replaced = request.goal is OsdGoal.REPLACE
    if replaced:
        yield "destroy it in Ceph, but keep its id and its place; there is no way back from here"
    elif not request.done:
        yield "purge it from Ceph; there is no way back from here"
    if request.zap:
        yield f"WIPE its data{' and its database' if request.database else ''} (--zap)"
    elif request.needs_wipe:
        yield "DELETE its database; your own volume or partition stays. The data disk is not wiped"
    else:
        yield "wipe nothing"
    if replaced and request.claim:
        new_pvcs = f"new PVCs of {request.device_set}; the old ones stay until you delete them"
        yield f"create {request.name} on {'the same PVCs' if request.zap else new_pvcs}"
    elif replaced:
        wiped_disk_note = ", which may be the wiped one" if request.zap else ""
        new_disk = f"the next blank disk that the manifest selects here{wiped_disk_note}"
        yield f"create {request.name} on {new_disk}"
    elif request.claim:
        yield "keep its PVCs until you delete them"
    else:
        yield f"leave the disk unused until `orchestrator osd forget {request.id}`"


def cancel(facts: Facts, ids: Sequence[OsdId]) -> RequestChange:
    """Build the `RequestChange` that cancels the drain, removal or replacement of these OSDs.

    Raise RefusedError if one of the OSDs is already destroyed.
    """
    cluster = require_cluster(facts)
    unfinished = {
        leaving.request.id: leaving
        for leaving in leaving_osd.find_all(facts)
        if not leaving.request.done
    }
    if unknown := set(ids) - set(unfinished) - {osd.id for osd in cluster.osds}:
        raise NotFoundError(f"the cluster has no osd.{unknown.pop()}, and no open request for it")
    requests = [
        _require_possible(unfinished[osd], OsdGoal.KEEP).request for osd in ids if osd in unfinished
    ]
    no_request_lines = tuple(
        f"osd.{osd} has no open request" for osd in ids if osd not in unfinished
    )
    canceled = cancellation(requests)
    return replace(canceled, lines=(*no_request_lines, *canceled.lines))


def cancellation(requests: Sequence[OsdRequest]) -> RequestChange:
    return RequestChange(
        lines=tuple(
            f"keep {request.name} on {request.host}: "
            f"{'in' if request.was_in else 'out'}, as before the request"
            for request in requests
        ),
        to_store=tuple(replace(request, goal=OsdGoal.KEEP) for request in requests),
    )


def forget(facts: Facts, ids: Sequence[OsdId]) -> RequestChange:
    """Build the `RequestChange` for `orchestrator osd forget`, which frees the disks of old OSDs.

    After an OSD is removed or replaced, its stored request stays and prevents the reuse of its
    disks. The command deletes this request.
    """
    require_cluster(facts)
    done = [request for request in decommissioning.osd_requests(facts) if request.done]
    if unknown := set(ids) - {request.id for request in done}:
        known = wording.join_limited([str(request.id) for request in done], SHOWN) or "none"
        raise NotFoundError(f"no removed osd.{unknown.pop()} is remembered; these are: {known}")
    forgotten = [request for request in done if request.id in ids]
    lines = (
        f"forget the old {request.name} on {request.host}: "
        f"{', '.join(request.disks) or 'its disk'} becomes an "
        "OSD if it is blank and the manifest selects it"
        for request in forgotten
    )
    return RequestChange(lines=tuple(lines), to_delete=tuple(forgotten))
