"""Decides which encrypted OSDs on PersistentVolumeClaims get a CronJob for key rotation.

A `Group` is the set of PVCs of one OSD, and `group.device_set_spec` is their device set in the
manifest. `group.claims[DATA].rotation` is the OSD's CronJob, or None. The `record` of a CronJob is
the hash of the settings that it was created with. `osd.key_store` says where the encryption key is;
it is set only if this orchestrator encrypted the OSD.
"""

from collections.abc import Iterator, Sequence
from typing import Any

from orchestrator.model.disks import key_stores
from orchestrator.model.disks.volume_claims import DATA, ClaimedOsd
from orchestrator.model.facts import DaemonType
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, PvcStep, Reason
from orchestrator.model.subjects import Subject
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import pvc_tasks
from orchestrator.planning.options.config_hashes import config_hash
from orchestrator.planning.osds import pvc_groups, pvc_settings, pvc_steps
from orchestrator.planning.osds.pvc_groups import Group

WEEKLY = "@weekly"


def steps(context: Context, groups: Sequence[Group]) -> Iterator[PvcStep]:
    deployed_uuids = {osd.osd_uuid for _, osd in context.view.daemons(DaemonType.OSD)}
    work = (
        changes
        for group, osd in _encrypted_osds(groups)
        for changes in _cron_job_changes(context, group, osd, deployed=osd.uuid in deployed_uuids)
    )
    yield from pvc_tasks.step(Phase.OSDS, work, context.fsid, context.admin_host)


def _encrypted_osds(groups: Sequence[Group]) -> Iterator[tuple[Group, ClaimedOsd]]:
    return ((group, group.osd) for group in groups if group.osd and group.osd.key_store)


def _cron_job_changes(
    context: Context, group: Group, osd: ClaimedOsd, *, deployed: bool
) -> Iterator[pvc_tasks.ClaimChanges]:
    """Yield the change that creates, updates or removes the OSD's CronJob, if one is needed.

    The CronJob is created or updated only if the OSD has a Deployment (`deployed`).
    """
    cron_job = group.claims[DATA].rotation
    if why := _why_not_rotated(context, group, osd):
        if cron_job:
            yield pvc_steps.rotation_removal(cron_job, why)
    elif deployed:
        request = _rotation_request(context, group, osd)
        if cron_job is None or cron_job.record != request["record"]:
            change = Change(
                action=Action.UPDATE if cron_job else Action.CREATE,
                subject=Subject(DaemonType.OSD, osd.id).part("key rotation"),
                reason=f"{request['schedule']}, in {key_stores.describe(osd.key_store)}",
            )
            yield (change,), request


def _why_not_rotated(context: Context, group: Group, osd: ClaimedOsd) -> str:
    if not context.spec.security.key_rotation.enabled:
        return "security.keyRotation is not enabled"
    is_removed = group.deleting or pvc_groups.is_purged(context, osd)
    return f"osd.{osd.id} is gone" if is_removed else ""


def _rotation_request(context: Context, group: Group, osd: ClaimedOsd) -> dict[str, Any]:
    """Return the input from which the role `volume_claims` builds the OSD's CronJob."""
    spec = context.spec
    settings = pvc_settings.for_existing_osd(spec, group.device_set_spec, osd)
    request = {
        "action": "rotate",
        "name": osd.volumes[DATA],
        "id": osd.id,
        "volumes": dict(osd.volumes),
        "key_store": key_stores.for_osd(spec, osd.key_store),
        "schedule": spec.security.key_rotation.schedule.strip() or WEEKLY,
        "tolerations": settings.get("scheduling", {}).get("tolerations", []),
    }
    labels_and_annotations = (spec.labels, spec.annotations)
    metadata = [
        by_component.get(key)
        for by_component in labels_and_annotations
        for key in ("all", "keyrotation")
    ]
    # These settings are not in the request, but the CronJob must be updated if they change.
    cluster_settings = [spec.ceph_version.image, spec.priority_class_names, metadata]
    return {**request, "record": config_hash(shared=cluster_settings, **request)}


def notices(context: Context, groups: Sequence[Group]) -> Iterator[Reason]:
    """Report failed rotations, and keys that are not in the key store that the manifest names."""
    for group, osd in _encrypted_osds(groups):
        rotation = group.claims[DATA].rotation
        if rotation and rotation.failed_job:
            text = (
                f"the last rotation of the key of osd.{osd.id} has failed. The stored key still "
                f"works; see `kubectl -n {context.view.namespace} logs job/{rotation.failed_job}`"
            )
            yield Reason(code="DiskKeyNotRotated", message=text)
        if osd.key_store["provider"] != key_stores.provider(context.spec):
            place = key_stores.describe(osd.key_store)
            text = f"the key of osd.{osd.id} stays in {place}: only new OSDs follow security.kms"
            yield Reason(code="ClaimDiffers", message=text)
