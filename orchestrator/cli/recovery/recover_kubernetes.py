"""`orchestrator recover` in Kubernetes: after a lost namespace, a lost quorum, or lost mons."""

from __future__ import annotations

import json
import sys
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, NoReturn

import click

from orchestrator.ansible.kubernetes.fact_gathering import FactsError
from orchestrator.ansible.kubernetes.recovery import NodeRecoveryRunner
from orchestrator.ansible.kubernetes.visits import Visit, VisitorApi
from orchestrator.cli.common import confirmation, ending, kubernetes, reading
from orchestrator.cli.recovery import backup as backups
from orchestrator.console import escaping
from orchestrator.console.output import echo
from orchestrator.model import operator_settings
from orchestrator.planning.recovery.choice import RefusedError
from orchestrator.stores.kubernetes.clusters import key_of, uid_of
from orchestrator.stores.kubernetes.connection import connect
from orchestrator.workstation import on_nodes
from orchestrator.workstation.procedures import recovery_waiting
from orchestrator.workstation.procedures.recovery_on_nodes import Recover

if TYPE_CHECKING:
    from collections.abc import Sequence

    from orchestrator.backups.contents import Backup
    from orchestrator.cli.common import options

_HOW_TO_RESUME = "the same command goes on from here. What it has stopped stays stopped until then"


def recover(  # noqa: PLR0913 - one for each option
    target: options.Target,
    backup: Backup | None,
    *,
    check: bool,
    yes: bool,
    lost: Sequence[str],
    timeout_seconds: float,
) -> NoReturn:
    """Prepare the mons for their start, wait until the operator has done the rest, and exit.

    `lost` names what is gone for good. With `check`, this
    only shows what would be done.
    """
    kubernetes.refuse_options_for_hosts(target)
    if not target.kubeconfig:
        raise click.UsageError("the operator's account may not recover; use --kubeconfig")
    try:
        cluster = Recover(
            backup=backup,
            declared_lost=lost,
            operator_namespace=target.operator_namespace,
            print_line=echo,
            warn=ending.print_to_stderr,
        ).run(
            partial(_build_runner, target, backup),
            ask=None if yes else partial(confirmation.require_name, target),
            check=check,
        )
    except RefusedError as error:
        ending.stop(ending.BLOCKED, f"refused: {error}\nnothing was changed")
    except FactsError as error:
        ending.stop(ending.FAILED, f"Error: {error}\n{_HOW_TO_RESUME}")
    except KeyboardInterrupt:
        ending.print_to_stderr(f"interrupted; {_HOW_TO_RESUME}")
        raise
    if check:
        sys.exit(ending.PENDING)
    if not uid_of(cluster):  # the CephCluster came from -f, and is not in Kubernetes yet
        what_follows = "the operator starts all daemons, and `orchestrator plan` says what is left"
        echo(f"the mons are ready to start. Apply your manifests now; {what_follows}")
        sys.exit(ending.CONVERGED)
    key = key_of(cluster)
    _await_operator(
        replace(target, manifest=None, namespace=key.namespace, name=key.name),
        backup,
        timeout_seconds,
    )


def _await_operator(target: options.Target, backup: Backup | None, timeout: float) -> NoReturn:
    echo("the mons are ready to start. The operator does the rest, also if you interrupt this")
    workstation = kubernetes.build_workstation(
        target, reading.quiet_progress_view(), preview=False, on_job=lambda _name: None
    )
    if missing := recovery_waiting.wait_until_serving(workstation, timeout, echo):
        lines = "".join(f"blocked: {escaping.line(text)}\n" for text in missing)
        lines += "if the operator runs, it goes on. `orchestrator plan` says what is left"
        later = ", and `orchestrator backup verify` what is newer than the backup" if backup else ""
        ending.stop(ending.BLOCKED, f"{lines}{later}")
    if backup:
        backups.list_what_is_newer(backup, target)
    ending.stop(
        ending.CONVERGED, f"{workstation.cluster.key}: recovered; all placement groups are active"
    )


def _build_runner(target: options.Target, backup: Backup | None) -> NodeRecoveryRunner:
    """Return the object that runs the recovery's pods on the nodes."""
    connection = connect(target.kubeconfig)
    stored_settings = on_nodes.stored_settings(connection, target.operator_namespace)
    settings = operator_settings.read(stored_settings)
    cluster = settings.applied(kubernetes.stored_or_given_cluster(target))
    # A `Visit` lets a command work without holding the operator's Lease. `is_active` is always
    # true, because this command never takes the Lease. `on_job_start` would print the name of each
    # Job.
    visit = Visit(is_active=lambda: True, on_job_start=lambda _name: None)
    if backup and "kubernetes.json" not in backup.files:
        raise RefusedError("the backup is of another cluster, which is on hosts")
    return NodeRecoveryRunner(
        api=VisitorApi(connection, key_of(cluster).namespace, visit),
        kubeconfig=target.kubeconfig,
        cluster={**cluster, "operator": settings.non_default_fields},
        settings=settings,
        backup_objects=json.loads(backup.files["kubernetes.json"])["items"] if backup else (),
        backup=backup.as_text if backup else "",
        passphrases=backup.passphrases if backup else {},
    )
