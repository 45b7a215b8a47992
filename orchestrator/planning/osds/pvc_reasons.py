"""Builds messages about the PersistentVolumeClaims of OSDs.

Some messages explain why an OSD cannot be created. Others report a difference from the
manifest that we do not correct.

A `Group` is the set of PVCs of one OSD. `group.device_set_spec` is its device set, or None if that
was removed from the manifest. A group is `surplus` if its set has enough OSDs without it.
`group.job` is the Job that prepares the OSD, and `job.seconds` is the age of that Job.
"""

from collections.abc import Iterator, Sequence

from orchestrator.model.disks import claim_templates
from orchestrator.model.disks.volume_claims import DATA, ClaimedOsd, JobState, PrepareJob
from orchestrator.model.facts import DaemonType
from orchestrator.model.plan import Reason
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import pvc_tasks
from orchestrator.planning.osds import pvc_groups, pvc_steps
from orchestrator.planning.osds.pvc_groups import Group
from orchestrator.shared import wording

JOB_START_TIMEOUT_SECONDS = 120.0
"""Seconds that a Job may wait to start before we report it as stuck.

A Job waits, for example, if no volume is free.
"""


def blocking_reasons(context: Context, groups: Sequence[Group]) -> Iterator[Reason]:
    needed = [group for group in groups if not group.surplus]
    yield from _volume_reasons(context.view.namespace, list(filter(_lacks_volume, needed)))
    for group in needed:
        if _lacks_volume(group):
            continue
        if group.foreign_fsid and group.device_set_spec:
            text = (
                f"the PVC {group.names} holds data of the cluster {group.foreign_fsid}, and is not "
                "used; delete it if that data is of no use, or rename the device set"
            )
            yield Reason(code="ClaimNotBlank", message=text)
        elif group.osd:
            yield from _osd_reasons(context, group, group.osd)
        elif group.job and not group.deleting:
            yield _job_reason(group, group.job)
        elif group.deleting and group.device_set_spec:
            text = f"the PVC {group.names} is being deleted; then its set gets a new one"
            yield Reason(code="ClaimPreparing", message=text)


def _lacks_volume(group: Group) -> bool:
    waits = group.job is not None and group.job.state is JobState.WAITING
    return waits and bool(group.unbound) and not (group.holds_osd_data or group.deleting)


def _volume_reasons(namespace: str, groups: Sequence[Group]) -> Iterator[Reason]:
    """Yield one reason per device set, because the scheduler's message is the same for its Jobs."""
    for name in dict.fromkeys(group.device_set for group in groups):
        groups_of_set = [group for group in groups if group.device_set == name]
        oldest = max(
            (group.job for group in groups_of_set if group.job), key=lambda job: job.seconds
        )
        unbound = [claim for group in groups_of_set for claim in group.unbound]
        text = pvc_tasks.describe_unbound(unbound, namespace)
        yield Reason(
            code="ClaimPreparing",
            message=f"{text}. The Job {oldest.name} waits: {oldest.message}",
            transient=oldest.seconds <= JOB_START_TIMEOUT_SECONDS,
        )


def _job_reason(group: Group, job: PrepareJob) -> Reason:
    prefix = f"no OSD is made on the PVC {group.names}"
    if job.state is JobState.REFUSED:
        text = (
            f"{prefix}: {job.message}. Nothing was written. Clear the volume if its data is of no "
            "use. Deleting the PVC may destroy that data"
        )
        return Reason(code="ClaimNotBlank", message=text)
    if job.state is JobState.FAILED:
        text = f"{prefix}: the Job {job.name} failed: {job.message}. Delete it to try again now"
        return Reason(code="ClaimJobFailed", message=text)
    waits = job.state is not JobState.RUNNING
    activity = f"waits: {job.message}" if job.message else "makes an OSD"
    text = f"the Job {job.name} {activity}"
    is_overdue = waits and job.seconds > JOB_START_TIMEOUT_SECONDS
    return Reason(code="ClaimPreparing", message=text, transient=not is_overdue)


def _osd_reasons(context: Context, group: Group, osd: ClaimedOsd) -> Iterator[Reason]:
    if not osd.plain:  # Rook created it with encryption or LVM
        text = (
            f"Rook made osd.{osd.id} on {group.names} with encryption or LVM. It keeps running, "
            "but its Deployment is not changed; remove the OSD, or let Rook keep the cluster"
        )
        yield Reason(code="NotBuiltYet", message=text)
    others = (
        daemon for _, daemon in context.view.daemons(DaemonType.OSD) if daemon.osd_uuid != osd.uuid
    )
    is_id_in_use = any(daemon.id == str(osd.id) for daemon in others)
    if is_id_in_use and not pvc_groups.is_purged(context, osd):
        text = (
            f"osd.{osd.id} on {group.names} cannot start: the Deployment rook-ceph-osd-{osd.id} "
            "belongs to an OSD that Ceph no longer has; delete that Deployment"
        )
        yield Reason(code="ClaimPreparing", message=text)


def notices(context: Context, groups: Sequence[Group]) -> Iterator[Reason]:
    if context.view.claims is None:
        return
    yield from (
        Reason(code="ClaimUnused", message=text) for text in _unused_pvc_messages(context, groups)
    )
    yield from (Reason(code="ClaimDiffers", message=text) for text in _differences(context, groups))


def _unused_pvc_messages(context: Context, groups: Sequence[Group]) -> Iterator[str]:
    """Yield a message for each leftover PVC or group of PVCs, with the command to delete it."""
    delete_command = f"kubectl -n {context.view.namespace} delete pvc"
    for group in groups:
        command = f"`{delete_command} {group.names}`"
        if group.osd and group.is_replaced:
            yield f"osd.{group.osd.id} was replaced, and {command} removes its old PVCs"
        elif group.osd and pvc_groups.is_purged(context, group.osd):
            yield (
                f"Ceph no longer has osd.{group.osd.id}, but its PVCs stay and count for "
                f"{group.device_set}; {command} removes them"
            )
        elif group.holds_osd_data and DATA not in group.claims:
            yield (
                f"the data PVC beside {group.names} is gone; once its OSD is removed, {command} "
                f"frees their place in {group.device_set}"
            )
        elif not group.osd and not group.device_set_spec:
            yield f"the manifest has no device set {group.device_set}; {command} removes its PVCs"
        elif group.surplus and group.device_set_spec and not group.deleting:
            yield (
                f"the device set {group.device_set} has more PVCs than its count of "
                f"{group.device_set_spec.count}; {command} removes what gets no OSD"
            )
    mons = {mon.name for mon in context.mons}
    for claim in context.view.claims or ():
        if claim.mon and claim.mon not in mons:  # `claim.mon` is the mon whose store is on the PVC
            yield f"mon.{claim.mon} is gone; `{delete_command} {claim.name}` removes its store"


def _differences(context: Context, groups: Sequence[Group]) -> Iterator[str]:
    yield from _surplus_osd_messages(context, groups)
    for group in groups:
        yield from _osd_differences(group)
    for claim, template in pvc_steps.claims_with_templates(context, groups):
        if 0 < claim_templates.size(template) < claim.requested:
            yield f"the PVC {claim.name} is larger than its template, and cannot shrink"
        elif 0 < claim.capacity < claim.requested:
            size = wording.format_bytes(claim.requested)
            yield f"the volume of the PVC {claim.name} has not grown to {size} yet"
    for host, mon in context.view.daemons(DaemonType.MON):
        wants_claim = claim_templates.for_mon(context.spec, host.labels) is not None
        if mon.running and bool(mon.claim) != wants_claim:
            store = "on its PVC" if mon.claim else "in a folder of its node"
            yield f"{mon.name} keeps its store {store}: only new mons follow volumeClaimTemplate"


def _surplus_osd_messages(context: Context, groups: Sequence[Group]) -> Iterator[str]:
    """Yield a message for each device set that has more OSDs than the manifest asks for."""
    used = [group for group in groups if group.osd and not pvc_groups.is_purged(context, group.osd)]
    for name in dict.fromkeys(group.device_set for group in used):
        groups_of_set = [group for group in used if group.device_set == name]
        count = groups_of_set[0].device_set_spec.count if groups_of_set[0].device_set_spec else 0
        if len(groups_of_set) > count:
            yield (
                f"the device set {name} has {wording.pluralize(len(groups_of_set), 'OSD')}, "
                f"and the manifest asks for {count}; "
                "all stay until `orchestrator osd remove` takes them out"
            )


def _osd_differences(group: Group) -> Iterator[str]:
    osd = group.osd
    wanted = group.device_set_spec
    if osd is None or wanted is None or group.is_replaced:
        return
    if osd.portable != wanted.portable:
        yield f"osd.{osd.id} stays as it is: only OSDs on new PVCs follow `portable`"
    if set(osd.volumes) != set(claim_templates.by_role(wanted)):  # data, metadata, wal
        yield f"osd.{osd.id} keeps its PVCs until `orchestrator osd rebuild`"
    # `key_store` says where the encryption key is. It is set only if we encrypted the OSD.
    if osd.plain and bool(osd.key_store) != wanted.encrypted:
        state = "encrypted" if osd.key_store else "without encryption"
        yield f"osd.{osd.id} stays {state} until it is rebuilt, as by spec.storage.migration"
