"""Groups the PersistentVolumeClaims of device sets by OSD.

Claims with the same device set and the same index belong to one OSD.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from orchestrator.model.disks.decommissioning import DESTROYED
from orchestrator.model.disks.volume_claims import (
    DATA,
    ClaimedOsd,
    JobState,
    PrepareJob,
    VolumeClaim,
)
from orchestrator.model.mons.mon_zones import TOPOLOGY_LABELS
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.spec.storage import StorageClassDeviceSet
from orchestrator.model.stored_requests.retirements import OsdGoal
from orchestrator.planning.context import Context
from orchestrator.planning.crush import topology
from orchestrator.planning.crush.crush_names import crush_name


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """The PersistentVolumeClaims of one OSD, by their role: data, metadata or wal.

    - `device_set_spec`: the device set of the claims; None if it was removed from the manifest
    - `osd`: the OSD on the claims; None until a Job has created the OSD
    - `foreign_fsid`: the fsid of another cluster, if the claims hold data of that cluster
    - `surplus`: the claims have no OSD and get none, because the set has enough without them
    - `destroyed_osd`: the OSD that `osd replace --zap` has destroyed here; a Job wipes its remains
    - `is_replaced`: `osd` is destroyed and new claims get its id, so these do not count for the set
    """

    device_set: str
    index: int
    claims: Mapping[str, VolumeClaim]
    device_set_spec: StorageClassDeviceSet | None
    osd: ClaimedOsd | None = None
    foreign_fsid: str = ""
    surplus: bool = False
    destroyed_osd: ClaimedOsd | None = None
    is_replaced: bool = False

    @property
    def holds_osd_data(self) -> bool:
        """Whether the claims hold an OSD or a part of one, or a Job is writing one."""
        writes = self.job is not None and self.job.state in {JobState.RUNNING, JobState.DONE}
        return bool(self.osd or writes or any(claim.fsid for claim in self.claims.values()))

    @property
    def unbound(self) -> tuple[VolumeClaim, ...]:
        return tuple(claim for _, claim in sorted(self.claims.items()) if claim.unbound)

    @property
    def job(self) -> PrepareJob | None:
        return self.claims[DATA].job if DATA in self.claims else None

    @property
    def deleting(self) -> bool:
        return any(claim.deleting for claim in self.claims.values())

    @property
    def names(self) -> str:
        return " ".join(claim.name for _, claim in sorted(self.claims.items()))

    @property
    def used_pvcs(self) -> tuple[VolumeClaim, ...]:
        """The PersistentVolumeClaims that the OSD uses."""
        names = self.osd.volumes.values() if self.osd else ()
        return tuple(claim for _, claim in sorted(self.claims.items()) if claim.name in names)


def find(context: Context) -> list[Group]:
    """Return one group for each OSD, existing or not, that has PVCs of a device set."""
    claims_by_osd: dict[tuple[str, int], dict[str, VolumeClaim]] = {}
    for claim in context.view.claims or ():
        if claim.device_set:
            claims_by_osd.setdefault((claim.device_set, claim.index), {})[claim.role] = claim
    groups = [
        _group(context, name, index, claims) for (name, index), claims in claims_by_osd.items()
    ]
    return sorted(_mark_surplus(groups), key=lambda group: (group.device_set, group.index))


def _mark_surplus(groups: Sequence[Group]) -> Iterator[Group]:
    """Mark the groups that exceed their set's `count`. Prefer to keep those that are most ready."""

    def keep_order(group: Group) -> tuple[bool, bool, bool, int]:
        return not group.holds_osd_data, group.deleting, bool(group.unbound), group.index

    groups_per_set: Counter[str] = Counter()
    for group in sorted(groups, key=keep_order):
        if not group.is_replaced:
            groups_per_set[group.device_set] += 1
        count = group.device_set_spec.count if group.device_set_spec else 0
        yield replace(
            group, surplus=not group.holds_osd_data and groups_per_set[group.device_set] > count
        )


def _group(context: Context, name: str, index: int, claims: Mapping[str, VolumeClaim]) -> Group:
    sets = context.spec.storage.storage_class_device_sets
    wanted = next((device_set for device_set in sets if device_set.name == name), None)
    data_claim = claims.get(DATA)
    foreign = next(
        (claim.fsid for claim in claims.values() if claim.fsid not in {"", context.fsid}), ""
    )
    osd = None
    if data_claim and not foreign:
        osd = data_claim.osd or _new_osd(context, data_claim, wanted)
    group = Group(
        device_set=name,
        index=index,
        claims=claims,
        device_set_spec=wanted,
        osd=osd,
        foreign_fsid=foreign,
    )
    if osd and is_purged(context, osd):
        return _with_replacement(context, group, osd)
    return group


def _with_replacement(context: Context, group: Group, old: ClaimedOsd) -> Group:
    """Return the group of an OSD that Ceph no longer has, with the effect of its replacement."""
    requests = context.disk_inventory.requests
    request = next((request for request in requests if request.uuid == old.uuid), None)
    if request is None or request.goal is not OsdGoal.REPLACE:
        return group
    if not request.zap or request.done:
        return replace(group, is_replaced=True)
    new = _new_osd(context, group.claims[DATA], group.device_set_spec)
    if new is None or new.uuid == old.uuid:
        return replace(group, osd=None, destroyed_osd=old)
    # It keeps its place in the CRUSH map, wherever its Job has run.
    place = {name: getattr(old, name) for name in ("node", "location", "portable", "affinity")}
    return replace(group, osd=replace(new, **place))


def ids_for_new_claims(context: Context, device_set: str, groups: Sequence[Group]) -> list[OsdId]:
    """Return the ids of this set's replaced OSDs that still wait for a new OSD on other claims."""
    osds_in_ceph = context.known_osds or {}
    rebuilt_on_old_claims = {group.destroyed_osd.id for group in groups if group.destroyed_osd}
    ids = []
    for request in context.disk_inventory.requests:
        if request.goal is not OsdGoal.REPLACE or request.device_set != device_set or request.done:
            continue
        is_destroyed = request.id in osds_in_ceph and osds_in_ceph[request.id].uuid == DESTROYED
        if is_destroyed and request.id not in rebuilt_on_old_claims:
            ids.append(request.id)
    return ids


def _new_osd(
    context: Context, claim: VolumeClaim, device_set: StorageClassDeviceSet | None
) -> ClaimedOsd | None:
    """Return the OSD that a Job has created on this PersistentVolumeClaim, or None.

    The OSD's CRUSH location comes from the Kubernetes node that ran the Job.

    A portable OSD can move between nodes. Its CRUSH host bucket is named after the claim,
    not after the node, so that Ceph does not rebalance data when the OSD moves. Its `affinity` is
    the node's narrowest topology label, such as its rack, and keeps it in that failure domain.

    The result is also None while the node's topology labels contradict those of other nodes.
    """
    job = claim.job
    host = context.view.hosts.get(HostName(job.node)) if job else None
    if job is None or job.state is not JobState.DONE or host is None:
        return None
    if host.name in context.disk_inventory.topology_conflicts:
        return None
    portable = bool(device_set and device_set.portable)
    bucket = crush_name(claim.name) if portable else ""
    labels = [
        f"{key}={host.labels[key]}" for key in TOPOLOGY_LABELS.values() if host.labels.get(key)
    ]
    return ClaimedOsd(
        id=OsdId(job.osd_id),
        uuid=job.osd_uuid,
        node=host.name,
        location=topology.location(context.spec, context.disk_inventory.buckets, host, bucket),
        volumes=job.volumes,
        key_store=job.key_store,
        portable=portable,
        affinity=labels[-1] if portable and labels else "",
    )


def is_purged(context: Context, osd: ClaimedOsd) -> bool:
    """Return whether the OSD was purged, which means that Ceph no longer lists it.

    Return False if Ceph's list of OSDs is unknown.
    """
    osds_in_ceph = context.known_osds
    return osds_in_ceph is not None and (
        osd.id not in osds_in_ceph or osds_in_ceph[osd.id].uuid != osd.uuid
    )
