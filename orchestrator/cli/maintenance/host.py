"""`orchestrator host`: takes a host out of service, temporarily or permanently."""

from functools import partial
from pathlib import Path
from typing import Any

import click

from orchestrator.cli.common import ending, options
from orchestrator.cli.maintenance import request_options
from orchestrator.cli.maintenance.request_options import EXIT_CODES, Invocation
from orchestrator.model.names import HostName

host_argument = click.argument("host_name", metavar="HOST")
_PLAYBOOK = click.Path(exists=True, dir_okay=False, path_type=Path)


@click.group()
def host() -> None:
    """Take a host out of service, bring it back, or reboot it."""


@host.command(epilog=EXIT_CODES)
@host_argument
@request_options.zap_option
@request_options.force_option
@request_options.shared_options
def drain(call: Invocation, host_name: HostName, *, zap: bool, force: bool) -> None:
    """Remove the OSDs of a host, and move its other daemons to other hosts.

    This also works for a host that stays unreachable for good. It also begins pending edits.
    """
    from orchestrator.cli.maintenance import decommissioning
    from orchestrator.planning.decommissioning import host_requests

    decommissioning.carry_out(
        call, partial(host_requests.drain, name=host_name, zap=zap, force=force)
    )


@host.command(epilog=EXIT_CODES)
@host_argument
@click.option("--force", is_flag=True, help="Go on even if clients will have to wait for the host.")
@request_options.shared_options
def maintenance(call: Invocation, host_name: HostName, *, force: bool) -> None:
    """Ask Ceph whether a host may stop, and set noout for it alone.

    Nothing is stopped, so there is no question; --yes, --wait and --timeout have no effect. A run
    ends the maintenance once the host has restarted, and its mon and OSDs are back.
    """
    from orchestrator.cli.maintenance import decommissioning
    from orchestrator.planning.decommissioning import host_requests

    propose = partial(host_requests.maintenance, name=host_name, force=force)
    decommissioning.begin_maintenance(call, propose, host_name)


@host.command(name="return", epilog=EXIT_CODES)
@host_argument
@request_options.shared_options
def return_host(call: Invocation, host_name: HostName) -> None:
    """End the maintenance or the drain of a host.

    OSDs that the drain has destroyed do not come back. It also begins pending edits.
    """
    from orchestrator.cli.maintenance import decommissioning
    from orchestrator.planning.decommissioning import host_requests

    decommissioning.carry_out(call, partial(host_requests.return_to_service, name=host_name))


@host.command(epilog=ending.EXIT_CODES)
@click.argument("names", metavar="[HOST]...", nargs=-1)
@options.target_options
@click.option("--all", "every", is_flag=True, help="All hosts, or those that an earlier call left.")
@click.option("--if-needed", is_flag=True, help="Only hosts that ask for it, also after --before.")
@click.option("--before", type=_PLAYBOOK, help="Your playbook, for each host before its reboot.")
@click.option("--after", type=_PLAYBOOK, help="Your playbook, for each host once it serves again.")
@click.option("--force", is_flag=True, help="Go on even if clients will have to wait for a host.")
@click.option(
    "--timeout",
    type=click.FloatRange(min=0),
    default=1200,
    show_default=True,
    help="Seconds to wait until a host may stop, and until it is back.",
)
@click.option("-y", "--yes", is_flag=True, help="Go on without asking.")
@click.option("--check", is_flag=True, help="Only show what would be done.")
@click.option("--cancel", is_flag=True, help="Give up what an earlier call left.")
@options.allow_partial_option
@ending.report_user_errors
def reboot(
    target: options.Target,
    *,
    every: bool,
    yes: bool,
    check: bool,
    cancel: bool,
    **arguments: Any,  # noqa: ANN401 - the fields of RebootOptions
) -> None:
    """Reboot hosts, one failure domain at a time, while clients are served.

    It stops at the first host that does not come back, and goes on when it is called again.
    A host that is unreachable before its turn is left for later.
    """
    from orchestrator.cli.maintenance import reboot_dialog
    from orchestrator.workstation.procedures.reboot import RebootOptions

    if cancel and check:
        raise click.UsageError("--cancel has no --check")
    if not cancel and bool(arguments["names"]) == every:  # exactly one of the two is needed
        raise click.UsageError("name hosts, or use --all")
    timeout = arguments.pop("timeout")
    allow_partial = arguments.pop("allow_partial")
    procedure = reboot_dialog.build(target, RebootOptions(**arguments), timeout)
    if cancel:
        procedure.cancel()
    else:
        reboot_dialog.carry_out(procedure, check=check, yes=yes, allow_partial=allow_partial)
