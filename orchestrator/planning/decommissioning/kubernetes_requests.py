"""Starts the replacement or removal of OSDs in response to changes in Kubernetes.

An OSD is replaced if it has Rook's annotation for a replacement. An OSD is removed if
its Node was deleted and the manifest sets `removeOSDsIfOutAndSafeToRemove`.

Both cases store the same kind of request as `orchestrator osd replace` and `osd remove` do. A
request is canceled by changing its goal to `KEEP`. A `LeavingOsd` is a stored request with the
OSD's present state: `old_osd` is the OSD while it still exists, and `host` is its host while that
is reachable. A request `destroys` if its goal is to remove or to replace the OSD.

Here a `Daemon` is an OSD's Deployment:

- `replace_request`: the value of its annotation for a replacement
- `replace_stage`: the progress of a replacement, which further annotations record
- `claim`: the OSD's PVC, if it is on one

`host.stranded` has the Deployments that the host reports on behalf of unreachable nodes.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, Daemon, Facts, Osd
from orchestrator.model.plan import Action, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.stored_requests.retirements import OsdGoal, OsdRequest, Source
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.crush.crush_names import Buckets
from orchestrator.planning.decommissioning import leaving_osd, osd_requests, succession
from orchestrator.planning.decommissioning.leaving_osd import LeavingOsd
from orchestrator.planning.decommissioning.work import DecommissionChange, OnHost, store_task
from orchestrator.shared.well_known import REPLACE_OSD


def request_changes(
    spec: CephClusterSpec, facts: Facts, cluster: Cluster, osds: Sequence[LeavingOsd]
) -> Iterator[DecommissionChange]:
    """Yield the changes that store new OSD requests, and cancel obsolete ones.

    A request is obsolete if its annotation was removed, or if its Node exists again.
    """
    if facts.platform.has_api_server and cluster.requests.are_known:
        yield from _annotation_changes(spec, facts, cluster, osds)
        if spec.remove_osds_if_out_and_safe_to_remove:
            yield from _deleted_node_changes(facts, cluster, osds)


def _annotation_changes(
    spec: CephClusterSpec, facts: Facts, cluster: Cluster, osds: Sequence[LeavingOsd]
) -> Iterator[DecommissionChange]:
    """Yield the changes that start and cancel replacements, and clear outdated progress."""
    osds_by_uuid = {osd.uuid: osd for osd in cluster.osds}
    requests_by_uuid = {leaving.request.uuid: leaving.request for leaving in osds}
    for new_request, blocker in _new_replacements(spec, facts, cluster, osds):
        if not blocker:
            yield _store(new_request, f"its Deployment has the annotation {REPLACE_OSD}")
    for host, daemon in leaving_osd.osd_units(facts):
        osd = osds_by_uuid.get(daemon.osd_uuid)
        request = requests_by_uuid.get(daemon.osd_uuid)
        if osd is None or daemon.has_do_not_reconcile_label:
            continue
        is_annotated = _has_replace_annotation(daemon)
        replacing = request is not None and request.goal is OsdGoal.REPLACE
        if is_annotated and not (request and request.destroys):
            continue
        if not is_annotated and request and replacing and request.source is Source.ANNOTATION:
            yield _store(replace(request, goal=OsdGoal.KEEP), f"{REPLACE_OSD} was removed")
        elif daemon.replace_stage and not replacing:
            subject = Subject(Noun.PART, f"{daemon.name} {daemon.replace_stage}")
            reset: OnHost = {"deployments": {"id": daemon.id, "stage": "none"}}
            yield DecommissionChange(
                Action.UNSET, subject, host.name, "it is not replaced", on_host=reset
            )


def _has_replace_annotation(daemon: Daemon) -> bool:
    return daemon.replace_request == _confirmation(daemon) and not daemon.claim


def _new_replacements(
    spec: CephClusterSpec, facts: Facts, cluster: Cluster, osds: Sequence[LeavingOsd]
) -> Iterator[tuple[OsdRequest, str]]:
    """Yield the request for each new annotation, with its blocker or "" if it may begin.

    It is blocked if the new OSD (the successor) could not be created, or if the other OSDs have no
    room for the data meanwhile.
    """
    daemons = (
        daemon
        for _, daemon in leaving_osd.osd_units(facts)
        if not daemon.has_do_not_reconcile_label
    )
    requests_by_uuid = {leaving.request.uuid: leaving.request for leaving in osds}
    annotated_uuids = {daemon.osd_uuid for daemon in daemons if _has_replace_annotation(daemon)}
    annotated_uuids -= {uuid for uuid, request in requests_by_uuid.items() if request.destroys}
    if not cluster.requests.are_known:
        return
    for osd in cluster.osds:
        if osd.uuid not in annotated_uuids:
            continue
        request = requests_by_uuid.get(osd.uuid) or osd_requests.new_request(facts, cluster, osd)
        request = replace(request, goal=OsdGoal.REPLACE, source=Source.ANNOTATION)
        successors = succession.successors(spec, facts, [request])
        blocker = next((why for new in successors for why in new.blockers()), "")
        yield request, blocker or _capacity_blocker(cluster, request)


def _capacity_blocker(cluster: Cluster, request: OsdRequest) -> str:
    why = cluster.forecast.blocker(request.key) if cluster.forecast else ""
    return f"{why}. Add disks, or use `orchestrator osd replace --force`" if why else ""


def _deleted_node_changes(
    facts: Facts, cluster: Cluster, osds: Sequence[LeavingOsd]
) -> Iterator[DecommissionChange]:
    """Yield the work that requests the removal of a deleted Node's OSDs.

    The removal is requested only after Ceph has rebuilt the OSD's data on other OSDs. It is
    cancelled if the Node comes back.
    """
    for osd in _osds_of_deleted_nodes(facts, cluster, osds):
        if osd.id in (cluster.safe_to_destroy or ()):
            request = osd_requests.new_request(facts, cluster, osd)
            request = replace(request, goal=OsdGoal.REMOVE, source=Source.NODE_GONE)
            yield _store(request, "its node is gone, and Ceph has restored its data elsewhere")
    for leaving in osds:
        if (
            leaving.request.source is Source.NODE_GONE
            and leaving.request.destroys
            and leaving.old_osd
            and leaving.host
        ):
            yield _store(
                replace(leaving.request, goal=OsdGoal.KEEP, was_in=True), "its node is back"
            )


def _osds_of_deleted_nodes(facts: Facts, cluster: Cluster, osds: Sequence[LeavingOsd]) -> list[Osd]:
    """Return the OSDs that are down and whose Kubernetes Node was deleted.

    An OSD is skipped if its drain, removal or replacement was already requested.

    Somebody may have moved such an OSD's disk to another Node. So we must be able to check all
    other Nodes. While one of them is NotReady, the result is empty.

    `osd.host` is the OSD's CRUSH bucket. An OSD is also skipped if that bucket belongs to an
    existing Node, or to a host that has a stored request.
    """
    hosts = facts.hosts.values()
    stranded_uuids = {
        daemon.osd_uuid
        for host in hosts
        for daemon in host.stranded
        if not daemon.has_do_not_reconcile_label
    }
    stranded_uuids -= {leaving.request.uuid for leaving in osds}
    if not stranded_uuids or not all(host.reachable for host in hosts):
        return []
    stranded_uuids -= {disk.osd.uuid for host in hosts for disk in host.devices if disk.osd}
    existing_host_buckets = {*Buckets(facts=facts).bucket_by_host.values()}
    existing_host_buckets |= {request.bucket for request in decommissioning.host_requests(facts)}
    return [
        osd
        for osd in cluster.osds
        if osd.uuid in stranded_uuids and not osd.up and osd.host not in existing_host_buckets
    ]


def _store(request: OsdRequest, why: str) -> DecommissionChange:
    """Return the change that stores the request in the mons.

    A replacement drains the OSD. `moves` declares that, so that the plan can forecast whether the
    other OSDs have room for its data.
    """
    subject = request.name.part("request", link=f"to {request.goal}")
    in_ceph = store_task(request)
    drain = {"key": request.key, "osd": request.id, "reweight": 0}
    moves = (drain,) if request.goal is OsdGoal.REPLACE else ()
    return DecommissionChange(Action.CREATE, subject, request.host, why, in_ceph, moves=moves)


def _confirmation(daemon: Daemon) -> str:
    return f"yes-really-replace-osd-{daemon.id}"


def notices(
    spec: CephClusterSpec, facts: Facts, cluster: Cluster, osds: Sequence[LeavingOsd]
) -> Iterator[Reason]:
    for request, blocker in _new_replacements(spec, facts, cluster, osds):
        if blocker:
            text = f"{request.name} is not replaced yet: {blocker}"
            yield Reason(code="ReplacementWaits", host=request.host, message=text)
    for host, daemon in leaving_osd.osd_units(facts):
        if daemon.replace_request and daemon.claim:
            text = (
                f"{daemon.name} is on the PVC {daemon.claim}, where the annotation {REPLACE_OSD} "
                f"has no effect; use `orchestrator osd replace {daemon.id}`"
            )
            yield Reason(code="ReplacementNotConfirmed", host=host.name, message=text)
        elif daemon.replace_request and daemon.replace_request != _confirmation(daemon):
            text = (
                f"{daemon.name} is not replaced: the annotation {REPLACE_OSD} of its Deployment "
                f"is {daemon.replace_request!r}, and must be {_confirmation(daemon)}"
            )
            yield Reason(code="ReplacementNotConfirmed", host=host.name, message=text)
    for osd in _osds_of_deleted_nodes(facts, cluster, osds):
        text = (
            f"the node {osd.host} of osd.{osd.id} is gone; if it does not come back, use "
            f"`orchestrator host drain {osd.host}`. With spec.removeOSDsIfOutAndSafeToRemove, the "
            "OSD is purged once Ceph has restored its data"
        )
        yield Reason(code="NodeGone", message=text)
