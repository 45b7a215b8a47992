"""`orchestrator restart`: stores a restart request per daemon, and waits until all are done."""

from __future__ import annotations

import sys
import time
from typing import TYPE_CHECKING, NoReturn

import click

from orchestrator.cli.common import ending, options
from orchestrator.cli.daily import daemons
from orchestrator.console.output import echo

if TYPE_CHECKING:
    from collections.abc import Collection

    from orchestrator.model.facts import Facts
    from orchestrator.workstation import on_hosts

_PEERS_OF_MON_OR_OSD = 2
"""How many other mons or OSDs must exist, so that clients are served while one restarts."""


@click.command(epilog=ending.EXIT_CODES)
@click.argument("names", metavar="[NAME]...", nargs=-1, shell_complete=daemons.complete)
@options.target_options
@daemons.type_option
@click.option("--check", is_flag=True, help="Only show what would be done.")
@click.option("--cancel", is_flag=True, help="Take back all restarts that have not begun.")
@options.output_option
@options.timeout_option
@options.lock_option
@ending.report_user_errors
def restart(  # noqa: PLR0913 - one for each option
    target: options.Target,
    names: tuple[str, ...],
    types: tuple[str, ...],
    *,
    check: bool,
    cancel: bool,
    output: str,
    timeout_seconds: float,
    lock_seconds: float,
) -> NoReturn:
    """Restart daemons in turn, so that their peers can stand in for them.

    NAME is a daemon such as osd.3, or a resource's daemons such as rgw.objects. A daemon with too
    few peers, such as an only RGW, restarts after a warning, and its clients have no service
    meanwhile. If the command is interrupted, its requests stay for a day, and the next run or the
    operator goes on.
    """
    from orchestrator.cli.common import reading, workstations
    from orchestrator.console import documents
    from orchestrator.model.stored_requests import StoredRequests
    from orchestrator.reconcile.converge import WaitLimit
    from orchestrator.workstation.procedures import mon_playbooks
    from orchestrator.workstation.procedures import restart as restarting

    if bool(names or types) == cancel:
        raise click.UsageError("name daemons, or a --type; or use --cancel without both")
    view = reading.progress_view(output)
    workstation = workstations.build_workstation(target, view)
    facts = daemons.gather_facts(workstation)
    plan, _ = workstation.plan()
    # `admin_host` is the host on which `ceph` commands run.
    if facts.cluster is None or plan.admin_host is None or workstation.cluster.deleting:
        ending.refuse("the cluster cannot be changed now; `orchestrator plan` says why")
    for reason in plan.blocked:
        if reason.code == "NotReconciled" and not cancel:
            from orchestrator.controller.object_changes import PAUSED_BY_LABEL

            ending.refuse(f"the CephCluster {PAUSED_BY_LABEL}")
    chosen = (
        sorted(facts.requests.restarts) if cancel else _choose(workstation, facts, names, types)
    )
    action = "cancel" if cancel else "restart"
    request = {action: chosen}
    text = f"{action}: {', '.join(chosen) or 'nothing is requested'}"
    echo(documents.dumps_line("request", request) if output == "json" else text)
    if check or not chosen:
        sys.exit(ending.PENDING if chosen else ending.CONVERGED)
    keys = [StoredRequests.restarts.key(name) for name in chosen]
    keys_to_add = [] if cancel else keys
    keys_to_remove = keys if cancel else []
    requested = restarting.Request.of(chosen, facts, time.monotonic())
    store_outcome = workstation.store_requests(plan, keys_to_add, keys_to_remove)
    mon_playbooks.require_ok(workstation, store_outcome)
    if cancel:
        ending.print_to_stderr("a restart that has already begun goes on")
        sys.exit(ending.CONVERGED)
    ending.set_interruption_advice(
        "`orchestrator run` or the operator restarts the rest. `orchestrator status` lists them, "
        "and `orchestrator restart --cancel` takes them back"
    )
    with view.showing():
        wait_limit = WaitLimit(seconds=timeout_seconds, sleep=time.sleep)
        # Without an inventory the cluster is in Kubernetes. None then means that we take no lock,
        # and only wait while the operator restarts the daemons.
        own_lock_seconds = lock_seconds if target.inventories else None
        result = restarting.follow(workstation, requested, wait_limit, own_lock_seconds)
    if output == "json":
        echo(documents.dumps_line("result", documents.result_document(result)))
    if result.failed or result.plan.blocked:
        if all(reason.code != restarting.CANCELED for reason in result.plan.blocked):
            ending.print_to_stderr(
                "open requests stay for a day, or until `orchestrator restart --cancel`"
            )
        ending.finish(workstation, result)
    ending.print_to_stderr(f"{workstation.cluster.key}: restarted and serving")
    sys.exit(ending.CONVERGED)


def _choose(
    workstation: on_hosts.Workstation, facts: Facts, names: Collection[str], types: Collection[str]
) -> list[str]:
    """Return the names of the daemons to restart, in order.

    Exit if one of them cannot be restarted. Warn if no other daemon can serve its clients
    meanwhile.
    """
    from orchestrator.model.daemons import roster, supervisor
    from orchestrator.planning.decommissioning import in_service
    from orchestrator.planning.decommissioning.request_change import RefusedError
    from orchestrator.workstation.procedures import restart as restarting

    # A `row` describes one process, like a line of `orchestrator daemons`.
    for addon in roster.auxiliary_processes(facts):
        if addon.name in names or addon.service in names:
            command = supervisor.restart_command(addon.unit)
            raise click.UsageError(f"{addon.name} is no daemon of Ceph; on {addon.host}: {command}")
    rows = roster.rows(in_service.without_decommissioned(facts))
    chosen = [row for row in rows if row.type in types]
    chosen += (row for name in names for row in daemons.named(rows, name))
    if not chosen:
        raise click.UsageError(f"the cluster has no daemon of the type {' or '.join(types)}")
    if hostless := [row for row in chosen if row.host is None]:
        ending.refuse(f"{hostless[0].name} is on no reachable host; name the others")
    try:
        queue = restarting.checked_restart_order(workstation, facts, {row.name for row in chosen})
    except RefusedError as error:
        ending.refuse(str(error))
    # In Kubernetes, an RGW is a Deployment, which can have several pods.
    daemons_of_hosts = (daemon for host in facts.hosts.values() for daemon in host.daemons)
    with_replicas = {daemon.name for daemon in daemons_of_hosts if daemon.serving_pods > 1}
    for row in chosen:
        needed_peers = _PEERS_OF_MON_OR_OSD if row.type in {"mon", "osd"} else 1
        if (
            row.serves
            and row.name not in with_replicas
            and len(roster.spares(row, rows, facts)) < needed_peers
        ):
            ending.print_to_stderr(f"Warning: the clients of {row.name} have no service meanwhile")
    return queue
