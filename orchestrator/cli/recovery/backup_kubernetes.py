"""Fetches an encrypted backup from the operator's pod, for `orchestrator backup`."""

from collections.abc import Sequence
from pathlib import Path

import click

from orchestrator.ansible.kubernetes.fact_gathering import FactsError
from orchestrator.cli.common import kubernetes
from orchestrator.cli.common.options import Target
from orchestrator.model.formats.raw import value_at
from orchestrator.model.names import ClusterKey
from orchestrator.stores.kubernetes import clusters
from orchestrator.workstation.procedures import backup_on_nodes


def save(target: Target, file: Path, recipients: Sequence[str], *, recorded: bool) -> ClusterKey:
    """Write the backup to `file`. With `recorded`, the cluster stores the backup's time."""
    cluster = kubernetes.stored_cluster(target)
    key = clusters.key_of(cluster)
    if value_at(cluster, "spec", "external", "enable"):
        raise click.UsageError(f"{key} is external; make the backup where its mons are")
    try:
        backup_on_nodes.save(
            key,
            file,
            recipients,
            kubeconfig=target.kubeconfig,
            operator_namespace=target.operator_namespace,
            recorded=recorded,
        )
    except backup_on_nodes.WriteError as error:
        raise click.ClickException(str(error)) from error
    except FactsError as error:
        is_older_operator = "No module named" in str(error)
        remedy = "; this operator makes no backups, install that of this release"
        raise click.ClickException(f"{error}{remedy if is_older_operator else ''}") from error
    return key
