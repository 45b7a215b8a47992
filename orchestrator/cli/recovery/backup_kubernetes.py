"""Fetches an encrypted backup from the operator's pod, for `orchestrator backup`."""

import os
from collections.abc import Sequence
from functools import partial
from pathlib import Path

import click

from orchestrator.ansible.kubernetes import backups
from orchestrator.ansible.kubernetes.api import Api
from orchestrator.ansible.kubernetes.looking import LookError
from orchestrator.cli.common import kubernetes
from orchestrator.cli.common.options import Target
from orchestrator.model.formats.raw import value_at
from orchestrator.model.names import ClusterKey
from orchestrator.stores.kubernetes import clusters
from orchestrator.stores.kubernetes.connection import connect
from orchestrator.workstation import on_nodes


def save(target: Target, file: Path, recipients: Sequence[str], *, recorded: bool) -> ClusterKey:
    cluster, connection = kubernetes.stored_cluster(target), connect(target.kubeconfig)
    key = clusters.key_of(cluster)
    if value_at(cluster, "spec", "external", "enable"):
        raise click.UsageError(f"{key} is external; make the backup where its mons are")
    pod = backups.operators_pod(Api(connection, target.operator_namespace))
    ask = partial(backups.ask, target.kubeconfig, namespace=key.namespace, pod=pod)
    try:
        made = ask(recipients=recipients)
        _write_new(file, made["archive"])
        if recorded:
            ask(record=made["summary"])
            clusters.annotate(connection, key, on_nodes.REQUESTED, made["summary"]["made"])
    except LookError as error:
        is_other = "No module named" in str(error)
        remedy = "; this operator makes no backups, install that of this release"
        raise click.ClickException(f"{error}{remedy if is_other else ''}") from error
    return key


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
        raise click.ClickException(f"cannot write {file}: {error.strerror}") from error
