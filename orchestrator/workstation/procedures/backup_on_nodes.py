"""Creates a backup in the operator's pod, and writes it to a file on the workstation."""

import os
from collections.abc import Sequence
from functools import partial
from pathlib import Path

from orchestrator.ansible.kubernetes import backups
from orchestrator.ansible.kubernetes.api import Api
from orchestrator.model.names import ClusterKey
from orchestrator.stores.kubernetes import clusters
from orchestrator.stores.kubernetes.connection import connect
from orchestrator.workstation import on_nodes


class WriteError(Exception):
    """The file of the backup cannot be written."""


def save(  # noqa: PLR0913 - where the cluster is, and what to save
    key: ClusterKey,
    file: Path,
    recipients: Sequence[str],
    *,
    kubeconfig: Path | None,
    operator_namespace: str,
    recorded: bool,
) -> None:
    """Save a backup in a new file. With `recorded`, the mons note it as the latest backup."""
    connection = connect(kubeconfig)
    pod = backups.operators_pod(Api(connection, operator_namespace))
    call_operator = partial(
        backups.call_backup_program, kubeconfig, namespace=key.namespace, pod=pod
    )
    backup = call_operator(recipients=recipients)
    _write_new(file, backup["archive"])
    if recorded:
        call_operator(record=backup["summary"])
        # A new value of this annotation makes the operator reconcile, so that it sees the backup.
        clusters.annotate(connection, key, on_nodes.REQUESTED, backup["summary"]["made"])


def _write_new(file: Path, text: str) -> None:
    try:
        file.touch(mode=0o600, exist_ok=False)
        with file.open("w", encoding="ascii") as stream:
            stream.write(text)
            stream.flush()
            os.fsync(stream.fileno())
    except OSError as error:
        if not isinstance(error, FileExistsError):
            file.unlink(missing_ok=True)
        raise WriteError(f"cannot write {file}: {error.strerror}") from error
