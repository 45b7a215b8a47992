"""`orchestrator move`: pauses, resumes or undoes a throttled backfill."""

import sys
from typing import NoReturn

import click

from orchestrator.cli.common import ending, options
from orchestrator.cli.daily import daemons

_NEXT_RUN = "`orchestrator run`, `run --watch` or the operator"


@click.group()
def move() -> None:
    """Pause a throttled backfill, or take it back."""


@move.command()
@options.target_options
@ending.report_user_errors
def pause(target: options.Target) -> NoReturn:
    """Send no further PGs, except those that lack replicas. Those under way arrive."""
    _request(target, "pause", "the backfill is paused until `orchestrator move resume`")


@move.command()
@options.target_options
@ending.report_user_errors
def resume(target: options.Target) -> NoReturn:
    """Go forward again after `pause` or `undo`."""
    _request(target, "resume", f"{_NEXT_RUN} goes on with the backfill")


@move.command()
@options.target_options
@ending.report_user_errors
def undo(target: options.Target) -> NoReturn:
    """Send the data back at the same pace. New OSDs stay empty, and drains wait."""
    _request(target, "undo", f"{_NEXT_RUN} sends the data back")


def _request(target: options.Target, action: str, final_message: str) -> NoReturn:
    """Store the request to pause, resume or undo the backfill in the mons, and exit.

    On hosts, first try the host that ran Ceph's commands last time, which needs no fresh facts.
    """
    from orchestrator.cli.common import reading, workstations
    from orchestrator.model.plan import Action, Change
    from orchestrator.model.subjects import Noun, Subject
    from orchestrator.planning.moves import throttle
    from orchestrator.workstation.procedures import mon_playbooks

    workstation = workstations.build_workstation(target, reading.quiet_progress_view())
    # The playbook runs only the role `move`, and gathers no facts at its end.
    variables = {"object_roles": ["move"], "move_action": action, "facts_hosts": []}
    if target.inventories and mon_playbooks.store_on_last_host(
        workstation, "objects.yml", variables
    ):
        ending.stop(ending.CONVERGED, final_message)
    cluster = daemons.gather_facts(workstation).cluster
    plan, _ = workstation.plan()
    # `cluster.requests` is what commands such as this one have stored in the mons.
    if not (cluster and plan.admin_host and cluster.requests.are_known):
        raise click.ClickException("the mons do not answer; `orchestrator plan` says why")
    if not cluster.move:
        ending.print_to_stderr("no throttled backfill is under way, so nothing was changed")
        sys.exit(ending.CONVERGED if action == "resume" else ending.BLOCKED)
    change = Change(
        action=Action.SET, subject=Subject(Noun.PART, "throttled backfill"), reason=action
    )
    mon_playbooks.require_ok(
        workstation, workstation.request(throttle.step(plan.layout, change, action=action))
    )
    ending.stop(ending.CONVERGED, final_message)
