"""`orchestrator shutdown` and `orchestrator start`: for a power cut that is known in advance."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING

import click

from orchestrator.cli.common import ending, options
from orchestrator.cli.daily import daemons
from orchestrator.console import escaping
from orchestrator.console.output import echo
from orchestrator.shared.wording import join_limited

if TYPE_CHECKING:
    from orchestrator.workstation.procedures.power import Power

_MAX_CLIENTS_SHOWN = 50
_yes_option = click.option("-y", "--yes", is_flag=True, help="Go on without asking.")
_timeout_option = click.option(
    "--timeout",
    type=click.FloatRange(min=0),
    default=300.0,
    show_default=True,
    help="How many seconds to wait for the daemons of each stage.",
)


@click.command()
@options.target_options
@_yes_option
@click.option("--check", is_flag=True, help="Only show what would be done.")
@_timeout_option
@ending.report_user_errors
def shutdown(target: options.Target, timeout: float, *, yes: bool, check: bool) -> None:
    """Stop all of Ceph's daemons, so that the hosts can be switched off.

    It names the clients that are still connected, and asks. Nothing starts again, not even after a
    boot, until `orchestrator start`. It switches no host off.

    Exit codes: 0 shut down, 1 a stage has failed, 2 wrong usage, 3 blocked, 10 with --check.
    """
    from orchestrator.cli.maintenance import decommissioning
    from orchestrator.workstation.procedures import power as procedure

    power = _build_procedure(target, timeout)
    echo(f"shut down {power.workstation.cluster.key}: stop gateways, MDS, mgrs and OSDs, then mons")
    if power.facts.cluster:
        with daemons.opened_shell(target, power.workstation) as shell:
            clients = procedure.connected_clients(shell, power.facts)
        listed = join_limited(clients, _MAX_CLIENTS_SHOWN) or "none"
        echo(escaping.line(f"clients that are connected, and would hang: {listed}"))
        echo("clients of S3 and NFS are not known to Ceph")
    if power.unreachable:
        hosts = join_limited(power.unreachable)
        ending.print_to_stderr(f"Warning: nothing is stopped on {hosts}, which does not answer")
    if check:
        sys.exit(ending.PENDING)
    decommissioning.confirm(yes=yes)
    power.shut_down()
    echo("the hosts can be switched off; `orchestrator start` brings the cluster back")


@click.command()
@options.target_options
@_yes_option
@click.option(
    "--without-quorum",
    is_flag=True,
    help="Only let the daemons start, because mons are lost and `recover` must follow.",
)
@_timeout_option
@ending.report_user_errors
def start(target: options.Target, timeout: float, *, yes: bool, without_quorum: bool) -> None:
    """Start a cluster that was shut down. It applies no edit of the manifests.

    If hosts are still off, it asks. Their daemons start with the first run after they are back.

    Exit codes: 0 started, 1 a stage has failed, 2 wrong usage, 3 refused or some daemons are down.
    """
    from orchestrator.cli.maintenance import decommissioning

    power = _build_procedure(target, timeout)
    is_shut_down = bool(power.note) or any(host.shutdown for host in power.facts.hosts.values())
    if not is_shut_down:
        ending.refuse("the cluster is not shut down; `orchestrator run` starts what is stopped")
    if without_quorum:
        power.let_go()
        ending.stop(ending.CONVERGED, "now run `orchestrator recover`, and then `start` again")
    power.require_enough_mons()
    if power.unreachable:
        ending.print_to_stderr(
            f"Warning: {join_limited(power.unreachable)} does not answer. If its OSDs stay down, "
            "Ceph moves their data after ten minutes, unless you have set noout"
        )
        decommissioning.confirm(yes=yes)
    power.start()
    if down := power.wait_until_serving():
        ending.stop(ending.BLOCKED, f"started, but without {join_limited(down)}")
    missing = f", but without {join_limited(power.unreachable)}" if power.unreachable else ""
    echo(f"{power.workstation.cluster.key}: started{missing}")


def _build_procedure(target: options.Target, timeout: float) -> Power:
    from orchestrator.cli.common import kubernetes
    from orchestrator.workstation.procedures import power

    workstation = daemons.quiet_workstation(target)
    facts = daemons.gather_facts(workstation)
    if not any(host.daemons for host in facts.hosts.values()):
        ending.refuse("no host that answers has a daemon of this cluster")
    platform_daemons: power.Daemons = power.OnHosts(workstation, facts)
    if kubernetes.is_targeted(target):
        from orchestrator.stores.kubernetes.connection import connect
        from orchestrator.workstation.procedures.power_on_nodes import OnNodes

        platform_daemons = OnNodes(
            connection=connect(target.kubeconfig),
            key=workstation.cluster.key,
            silent_nodes=[host.name for host in facts.hosts.values() if not host.reachable],
            wait_seconds=timeout,
        )
    return power.Power(
        workstation=workstation,
        facts=facts,
        daemons=platform_daemons,
        wait_seconds=timeout,
        say=echo,
    )
