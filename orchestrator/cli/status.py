"""`orchestrator status`: shows the stored status, optionally after gathering new facts."""

import sys
from typing import Any, NoReturn

import click

from orchestrator.cli.common import ending, options
from orchestrator.console.output import echo
from orchestrator.model.names import ClusterKey
from orchestrator.shared import polling

HEALTHY = "HEALTH_OK"
StatusReading = tuple[ClusterKey, dict[str, Any], bool]
"""A tuple: (cluster key, cluster status, success).

If `success` is True, the command exits with code 0. Without --wait, it is always True.
"""


@click.command()
@options.target_options
@options.output_format_option("table")
@click.option(
    "--wait",
    "wait_seconds",
    type=click.FloatRange(min=0),
    default=0.0,
    help="Seconds to wait for HEALTH_OK (needs -f and -i, or --kubeconfig); exit code 1 if it does "
    "not come.",
)
@options.gathers_facts_early
@ending.report_user_errors
def status(target: options.Target, output: str, wait_seconds: float) -> NoReturn:
    """Show the cluster's status, in the fields of Rook's CephCluster.

    With -f and -i, or in the folder of `init`, it reads the status from the hosts. With
    --kubeconfig, it reads it from Kubernetes. Otherwise it shows the last saved status.
    """
    from orchestrator.cli.common import kubernetes
    from orchestrator.console import documents, statuses, styled

    read_status = _status_from_kubernetes if kubernetes.is_targeted(target) else _status_from_hosts
    key, cluster_status, healthy = read_status(target, wait_seconds)
    if not cluster_status:
        remedy = (
            "in Kubernetes yet; check the operator's pod and its log, or run `orchestrator run`"
            if kubernetes.is_targeted(target)
            else "here; run `orchestrator run`, or give -i"
        )
        ending.print_to_stderr(f"Error: nothing is known about {key} {remedy}")
        sys.exit(ending.FAILED)
    if output == "table":
        rows = kubernetes.status_rows(target, key) if kubernetes.is_targeted(target) else []
        styled.console().print(statuses.status_table(key, cluster_status, rows), crop=False)
    else:
        echo(documents.dumps(_status_document(key, cluster_status), output))
    sys.exit(ending.CONVERGED if healthy else ending.FAILED)


def _status_from_kubernetes(target: options.Target, wait_seconds: float) -> StatusReading:
    """Poll the status in Kubernetes until the cluster is healthy or the timeout expires.

    The operator updates this status.
    """
    from orchestrator.cli.common import kubernetes
    from orchestrator.console import statuses

    def read_status() -> StatusReading:
        key, cluster_status = kubernetes.status(target)
        ceph = cluster_status.get("ceph") or {}
        is_healthy = ceph.get("health") == HEALTHY and not statuses.is_outdated(ceph)
        return key, cluster_status, is_healthy or not wait_seconds

    return polling.wait_until(read_status, wait_seconds, 1.0, done=lambda reading: reading[-1])


def _status_from_hosts(target: options.Target, wait_seconds: float) -> StatusReading:
    from orchestrator.cli.common import reading
    from orchestrator.workstation import on_hosts

    if (target.inventories or wait_seconds) and not (target.manifest and target.inventories):
        raise click.UsageError("looking at the hosts needs both -f and -i")
    home = reading.state_directory()
    key = reading.cluster_key(home, target.manifest, target.name)
    healthy = _refresh_status(target, wait_seconds) if target.manifest else True
    return key, on_hosts.last_status(home, key), healthy


def _refresh_status(target: options.Target, wait_seconds: float) -> bool:
    """Gather facts and update the saved status. Return False if --wait saw no HEALTH_OK."""
    from orchestrator.cli.common import reading, workstations

    if not target.inventories:
        return True
    workstation = workstations.build_workstation(target, reading.quiet_progress_view(), warn=False)
    ending.exit_if_no_facts(workstation, workstation.refresh(wait_seconds=wait_seconds))
    return not wait_seconds or workstation.health() == HEALTHY


def _status_document(key: ClusterKey, cluster_status: dict[str, object]) -> dict[str, object]:
    return {
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephCluster",
        "metadata": {"name": key.name, "namespace": key.namespace},
        "status": cluster_status,
    }
