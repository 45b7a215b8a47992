"""Collects the admin's inputs to a recovery: manifests, a backup, and what is declared lost."""

from collections.abc import Collection

from orchestrator.backups.contents import Backup
from orchestrator.kinds.clients.access import ceph_user_name
from orchestrator.model.mons.recovery import RecoveryInputs
from orchestrator.model.objects import Objects


def gather(objects: Objects, backup: Backup | None, lost: Collection[str]) -> RecoveryInputs:
    """Return the inputs. `lost` names the mons, OSDs and hosts that will not come back.

    `backup_made` is the backup's creation time, and `backup_epochs` are the epochs of its monmap
    and its OSD map.
    """
    return RecoveryInputs(
        lost=lost,
        backup_made=backup.created_at if backup else "",
        backup_epochs=backup.epochs if backup else (0, 0),
        caps={
            ceph_user_name(client): dict(client.spec.caps) for client in objects.of("CephClient")
        },
        several_ranks=tuple(
            filesystem.key.name
            for filesystem in objects.of("CephFilesystem")
            if filesystem.spec.metadata_server.active_count > 1
        ),
    )
