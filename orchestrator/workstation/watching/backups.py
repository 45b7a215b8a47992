"""Takes the backups of `orchestrator run --watch`."""

import os
from contextlib import suppress

from orchestrator.ansible.inventories import InventoryError
from orchestrator.backups import BackupError, destination
from orchestrator.model.daemons import overview
from orchestrator.reconcile import one_round
from orchestrator.reconcile.one_round import Result
from orchestrator.stores import StoreError
from orchestrator.workstation import on_hosts
from orchestrator.workstation.procedures import mon_playbooks


def are_wanted() -> bool:
    """Return whether the environment asks for backups, even if with a wrong setting."""
    try:
        return destination.read(os.environ) is not None
    except BackupError:
        return True


def after_run(workstation: on_hosts.Workstation, result: Result) -> str:
    """Save a backup if the environment configures backups. Return a warning if it fails, or ""."""
    if result.facts is None or workstation.interruption.event.is_set():
        return ""
    try:
        wanted = destination.read(os.environ)
        if wanted is None:
            return ""
        extra = {"backup_file": f"{wanted.folder}/", "backup_recipients": list(wanted.recipients)}
        outcome = mon_playbooks.run(workstation, result.facts, "backup.yml", extra)
        if outcome and outcome.ok and outcome.changed:
            _note_in_status(workstation)
    except (BackupError, InventoryError, StoreError, OSError) as error:
        return f"Warning: BackupFailed: {error}"
    # None means no quorum, which the run has already reported.
    if outcome is None or outcome.ok or outcome.canceled:
        return ""
    return f"Warning: BackupFailed: {'; '.join(map(str, outcome.failures))}"


def _note_in_status(workstation: on_hosts.Workstation) -> None:
    """Ask the mons for the time of the new backup. The run has written its status before."""
    cluster, dependencies = workstation.cluster, workstation.dependencies
    one_round.expire_facts(cluster.key, dependencies, ())
    facts, _ = one_round.get_or_gather_facts(cluster.key, dependencies, cluster)
    if ceph := facts.cluster:
        with suppress(StoreError):  # the backup is saved, even if the status cannot be
            dependencies.statuses.change(
                cluster.key, lambda before: overview.with_last_backup(before, ceph)
            )
