"""Takes the backups of `orchestrator run --watch`."""

import os

from orchestrator.ansible.inventories import InventoryError
from orchestrator.backups import BackupError, destination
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
    except (BackupError, InventoryError, StoreError, OSError) as error:
        return f"Warning: BackupFailed: {error}"
    # None means no quorum, which the run has already reported.
    if outcome is None or outcome.ok or outcome.canceled:
        return ""
    return f"Warning: BackupFailed: {'; '.join(map(str, outcome.failures))}"
