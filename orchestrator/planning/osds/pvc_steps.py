"""Decides which PersistentVolumeClaims are created or enlarged, and which get a Job.

The Job creates the OSD on the PVCs. A bound PVC is never deleted here. If `count` is lowered, or a
device set is removed from the manifest, we only delete its Jobs that are not running.

A `Group` is the set of PVCs of one OSD. `group.device_set_spec` is its device set, or None if that
was removed from the manifest. A group is `surplus` if its set has enough OSDs without it.
`ClaimChanges` is a pair: lines of the plan, and the input with which Ansible carries them out.
`context.view` has the facts about the cluster, and its `claims` are the existing PVCs, or None if
they are unknown. A Job's `record` is the hash of its settings.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict
from typing import Any

from orchestrator.model.disks import claim_templates, key_stores
from orchestrator.model.disks.volume_claims import (
    DATA,
    JobState,
    PrepareJob,
    Rotation,
    VolumeClaim,
    next_uuid,
)
from orchestrator.model.facts import DaemonType
from orchestrator.model.names import OsdId
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, PvcStep
from orchestrator.model.spec.kube import VolumeClaimTemplate
from orchestrator.model.spec.storage import StorageClassDeviceSet
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import pvc_tasks
from orchestrator.planning.daemons.pvc_tasks import ClaimChanges
from orchestrator.planning.options.config_hashes import config_hash
from orchestrator.planning.osds import pvc_groups, pvc_settings
from orchestrator.planning.osds.pvc_groups import Group
from orchestrator.planning.placement import device_sets
from orchestrator.shared import wording

FreeIds = Mapping[str, Iterator[OsdId]]
"""By device set, the ids of replaced OSDs. Each new OSD takes the next one."""


def steps(context: Context, groups: Sequence[Group]) -> Iterator[PvcStep]:
    """Yield the steps that create and enlarge PersistentVolumeClaims and manage their Jobs.

    Enlarging is a separate step, because a storage class may refuse to enlarge a claim.
    """
    if context.view.claims is None:
        return
    changes = list(_mon_pvc_annotations(context))
    free_ids = {
        device_set.name: iter(pvc_groups.ids_for_new_claims(context, device_set.name, groups))
        for device_set in _device_sets(context)
    }
    for group in groups:
        changes += _group_changes(context, group, free_ids)
    for device_set in _device_sets(context):
        changes += _new_groups(context, device_set, groups, free_ids)
    yield from pvc_tasks.step(Phase.OSDS, changes, context.fsid, context.admin_host)
    yield from pvc_tasks.step(
        Phase.OSDS, _growth(context, groups), context.fsid, context.admin_host
    )


def _device_sets(context: Context) -> tuple[StorageClassDeviceSet, ...]:
    """Return the device sets that may get new OSDs now.

    The result is empty while the mons are being upgraded, because no OSD may have a newer
    Ceph version than the mons.
    """
    upgrade = context.view.upgrade
    are_mons_upgrading = upgrade and upgrade.current is DaemonType.MON
    return () if are_mons_upgrading else context.spec.storage.storage_class_device_sets


def _new_groups(
    context: Context, device_set: StorageClassDeviceSet, groups: Sequence[Group], free_ids: FreeIds
) -> Iterator[ClaimChanges]:
    """Yield the PVCs and the Job for each OSD that the device set lacks to reach its `count`."""
    groups_of_set = [group for group in groups if group.device_set == device_set.name]
    first_free_index = max((group.index for group in groups_of_set), default=-1) + 1
    existing_count = sum(not group.is_replaced for group in groups_of_set)
    for index in range(first_free_index, first_free_index + device_set.count - existing_count):
        group = Group(
            device_set=device_set.name, index=index, claims={}, device_set_spec=device_set
        )
        yield _preparation(context, device_set, group, free_ids)


def _group_changes(context: Context, group: Group, free_ids: FreeIds) -> Iterator[ClaimChanges]:
    """Yield the changes for existing PVCs: annotate them, delete what is outdated, start a Job."""
    if group.osd and not group.deleting:
        yield from _osd_pvc_annotations(group)
    if group.job and (why := _job_removal_reason(context, group, group.job)):
        yield job_removal(group.job, why)
    outdated = outdated_claims(group)
    yield from map(pvc_tasks.unbound_pvc_deletion, outdated)
    is_in_use = group.holds_osd_data and not group.destroyed_osd
    if is_in_use or group.job or group.deleting or group.surplus or outdated:
        return
    if group.device_set_spec and group.device_set_spec in _device_sets(context):
        yield _preparation(context, group.device_set_spec, group, free_ids)


def outdated_claims(group: Group) -> list[VolumeClaim]:
    """Return the PVCs that have no volume yet, and whose template has changed since."""
    if group.device_set_spec is None or group.holds_osd_data or group.surplus:
        return []
    templates = claim_templates.by_role(group.device_set_spec)
    return [
        claim
        for claim in group.unbound
        if claim_templates.is_outdated(claim, templates.get(claim.role))
    ]


def _job_config_hash(context: Context, device_set: StorageClassDeviceSet) -> str:
    settings = pvc_settings.for_job(context.spec, device_set)
    roles = sorted(claim_templates.by_role(device_set))
    return config_hash(image=context.spec.ceph_version.image, roles=roles, **settings)


def _job_removal_reason(context: Context, group: Group, job: PrepareJob) -> str:
    """Return why the Job that prepares the OSD is deleted, or "" if it stays."""
    if job.state is JobState.RUNNING:
        return ""
    if group.deleting:
        return "its PVC is deleted"
    if group.osd:
        return f"it has made osd.{group.osd.id}"
    if job.state is JobState.DONE:
        # The Job is kept until the OSD that it has created is known.
        return ""
    if group.device_set_spec is None or group.surplus:
        return "the manifest no longer asks for its OSD"
    has_same_settings = job.record == _job_config_hash(context, group.device_set_spec)
    is_current = has_same_settings and not outdated_claims(group)
    return "" if is_current else "its settings have changed"


def job_removal(job: PrepareJob, why: str) -> ClaimChanges:
    change = Change(action=Action.REMOVE, subject=Subject(Noun.JOB, job.name), reason=why)
    return (change,), {"action": "remove_job", "name": job.name}


def rotation_removal(rotation: Rotation, why: str) -> ClaimChanges:
    """Return the removal of the CronJob that rotates an OSD's encryption key."""
    change = Change(action=Action.REMOVE, subject=Subject(Noun.CRON_JOB, rotation.name), reason=why)
    return (change,), {"action": "remove_rotation", "name": rotation.name}


def _preparation(
    context: Context, device_set: StorageClassDeviceSet, group: Group, free_ids: FreeIds
) -> ClaimChanges:
    """Return the changes that create the missing PVCs, and the Job that prepares their OSD."""
    templates = claim_templates.by_role(device_set)
    name = f"{device_set.name}/{group.index}"
    changes = [
        Change(
            action=Action.CREATE,
            subject=Subject(Noun.DEVICE, name).part(f"{role} claim"),
            reason=claim_templates.describe(template),
        )
        for role, template in templates.items()
        if role not in group.claims
    ]
    why = f"the device set has count {device_set.count}; its volumes must be blank"
    replacement: dict[str, object] = {}
    if old := group.destroyed_osd:
        why = f"the remains of osd.{old.id} are wiped, and the new OSD gets its id"
        replacement = {"id": old.id, "wiped_uuid": old.uuid, "uuid": next_uuid(old.uuid)}
    elif (free_id := next(free_ids[device_set.name], None)) is not None:
        why = f"it becomes osd.{free_id}; its volumes must be blank"
        replacement = {"id": free_id}
    if device_set.encrypted:
        store = key_stores.describe(key_stores.from_spec(context.spec))
        why += f"; encrypted, with the key in {store}"
    osd_subject = Subject(Noun.DEVICE, name).part("osd", "on")
    changes.append(Change(action=Action.PREPARE, subject=osd_subject, reason=why))
    role_input = {
        "action": "prepare",
        "index": group.index,
        "templates": {
            role: device_sets.as_written(template) for role, template in templates.items()
        },
        "job": {
            **pvc_settings.for_job(context.spec, device_set),
            "record": _job_config_hash(context, device_set),
            **({"succession": replacement} if replacement else {}),
        },
    }
    return tuple(changes), role_input


def _osd_pvc_annotations(group: Group) -> Iterator[ClaimChanges]:
    """Yield the changes that record on a new OSD's PVCs which cluster and OSD they belong to."""
    # `claim.fsid` is empty until it is annotated.
    for claim in group.used_pvcs:
        names_old_osd = claim.osd and group.osd and claim.osd.uuid != group.osd.uuid
        if group.osd and (not claim.fsid or names_old_osd):
            osd_record = {**asdict(group.osd), "settings": {}} if claim.role == DATA else {}
            yield _annotate(claim, f"osd.{group.osd.id}", osd_record)


def _mon_pvc_annotations(context: Context) -> Iterator[ClaimChanges]:
    """Yield the changes that record on a mon's PVC which cluster it belongs to, once in quorum."""
    cluster = context.view.cluster
    members = cluster.quorum_names if cluster else ()
    used = {mon.claim for _, mon in context.view.daemons(DaemonType.MON) if mon.id in members}
    for claim in context.view.claims or ():
        if claim.name in used and not claim.fsid and not claim.deleting:
            yield _annotate(claim, f"mon.{claim.mon}", osd={})


def _annotate(claim: VolumeClaim, daemon: str, osd: dict[str, Any]) -> ClaimChanges:
    why = f"an annotation says that it holds {daemon}"
    subject = Subject(Noun.VOLUME_CLAIM, claim.name)
    change = Change(action=Action.UPDATE, subject=subject, reason=why)
    return (change,), {"action": "note", "name": claim.name, "osd": osd}


def _growth(context: Context, groups: Sequence[Group]) -> Iterator[ClaimChanges]:
    """Yield a change for each bound PVC whose template now requests a larger size."""
    for claim, template in claims_with_templates(context, groups):
        size = claim_templates.size(template)
        if size > max(claim.requested, claim.capacity) and claim.capacity and not claim.deleting:
            why = f"from {wording.format_bytes(claim.capacity)} to {wording.format_bytes(size)}"
            subject = Subject(Noun.VOLUME_CLAIM, claim.name).part("size")
            change = Change(action=Action.SET, subject=subject, reason=why)
            text = str(template.spec.resources.requests["storage"])
            yield (change,), {"action": "grow", "name": claim.name, "size": text}


def claims_with_templates(
    context: Context, groups: Sequence[Group]
) -> Iterator[tuple[VolumeClaim, VolumeClaimTemplate]]:
    """Yield each PersistentVolumeClaim of a mon or OSD, together with its template.

    A claim is skipped if the manifest no longer has its template.
    """
    for group in groups:
        templates = claim_templates.by_role(group.device_set_spec) if group.device_set_spec else {}
        yield from (
            (claim, templates[claim.role]) for claim in group.used_pvcs if claim.role in templates
        )
    claims = {claim.name: claim for claim in context.view.claims or ()}
    for host, mon in context.view.daemons(DaemonType.MON):
        if mon.claim in claims and (template := claim_templates.for_mon(context.spec, host.labels)):
            yield claims[mon.claim], template
