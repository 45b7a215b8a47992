"""Reads the environment variables that turn on backups in `run --watch` and the operator."""

import os
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from orchestrator.backups import BackupError, age

FOLDER = "CEPH_ORCHESTRATOR_BACKUP_FOLDER"
RECIPIENTS = "CEPH_ORCHESTRATOR_BACKUP_RECIPIENTS"


@dataclass(frozen=True, slots=True)
class Destination:
    folder: Path
    recipients: tuple[str, ...]


def read(environment: Mapping[str, str]) -> Destination | None:
    """Return the folder and the public keys for backups, or None if backups are off.

    A missing folder is an error and is never created, because it may mean that a mount is missing.
    """
    folder, keys = environment.get(FOLDER), environment.get(RECIPIENTS)
    if not (folder or keys):
        return None
    if not (folder and keys):
        raise BackupError(f"set both {FOLDER} and {RECIPIENTS}, or neither")
    recipients = age.recipients(keys.replace(",", "\n"), RECIPIENTS)
    if not (os.access(folder, os.W_OK) and Path(folder).is_dir()):
        raise BackupError(
            f"{FOLDER}: {folder} is not a folder that user {os.getuid()} may write to"
        )
    return Destination(Path(folder).absolute(), tuple(recipients))
