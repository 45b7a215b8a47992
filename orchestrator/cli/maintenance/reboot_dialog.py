"""The interactive part of `host reboot`: checks arguments, asks for confirmation, and runs it."""

import signal
import sys
import time
from pathlib import Path

import click
import yaml

from orchestrator.cli.common import ending, options, reading, workstations
from orchestrator.cli.daily import daemons
from orchestrator.cli.maintenance import decommissioning
from orchestrator.console import signals
from orchestrator.console.output import echo
from orchestrator.planning.decommissioning.request_change import NotFoundError, RefusedError
from orchestrator.reconcile.converge import WaitLimit
from orchestrator.workstation.procedures.reboot import GO_ON, Reboot, RebootOptions


def build(target: options.Target, arguments: RebootOptions, timeout: float) -> Reboot:
    """Check the user's playbooks, refuse Kubernetes nodes, and return the reboot procedure."""
    for path in (arguments.before, arguments.after):
        if path:
            _require_playbook(path)
    workstation = workstations.build_workstation(target, reading.quiet_progress_view())
    # `places_daemons` is true in Kubernetes, where a scheduler places the daemons.
    if daemons.gather_facts(workstation).platform.places_daemons:
        raise click.UsageError("use `kubectl drain` for nodes; the disruption budgets guard it")
    return Reboot(workstation, arguments, WaitLimit(seconds=timeout, sleep=time.sleep), echo)


def carry_out(reboot: Reboot, *, check: bool, yes: bool, allow_partial: bool) -> None:
    """Print the plan, ask for confirmation unless `yes`, and reboot. With `check`, only print."""
    try:
        host_groups = reboot.propose()
    except NotFoundError as error:
        raise click.UsageError(str(error)) from None
    except RefusedError as error:
        ending.refuse(str(error))
    if not host_groups:
        _end_if_partial(reboot, advice="", allow_partial=allow_partial)
        return
    if check:
        sys.exit(ending.PENDING)
    decommissioning.confirm(yes=yes)
    # After an interruption, the user sees the message GO_ON, which says how to continue.
    ending.set_interruption_advice(GO_ON)
    with signals.temporary_handler((signal.SIGTERM,), ending.exit_interrupted):
        reboot.carry_out(host_groups)
    advice = "; when it is back, the same command reboots it, and --cancel gives up"
    _end_if_partial(reboot, advice, allow_partial=allow_partial)
    echo("done")


def _end_if_partial(reboot: Reboot, advice: str, *, allow_partial: bool) -> None:
    if reboot.left_out:
        code = ending.CONVERGED if allow_partial else ending.BLOCKED
        ending.stop(code, ending.done_except_text(reboot.left_out) + advice)


def _require_playbook(path: Path) -> None:
    try:
        plays = yaml.load(path.read_bytes(), yaml.BaseLoader)  # noqa: S506 - it makes only text
    except yaml.YAMLError as error:
        raise click.UsageError(f"{path} is not YAML: {error}") from None
    play_keys = {"hosts", "import_playbook", "ansible.builtin.import_playbook"}
    if not (
        isinstance(plays, list) and plays and all(play_keys.intersection(play) for play in plays)
    ):
        raise click.UsageError(f"{path} is no playbook; it must begin like `- hosts: all`")
