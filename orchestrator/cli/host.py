"""`orchestrator host`: takes a host out of service, temporarily or permanently."""

from functools import partial

import click

from orchestrator.cli import request_options
from orchestrator.cli.request_options import EXIT_CODES, Invocation
from orchestrator.model.names import HostName

host_argument = click.argument("host_name", metavar="HOST")


@click.group()
def host() -> None:
    """Take a host out of service, or bring it back."""


@host.command(epilog=EXIT_CODES)
@host_argument
@request_options.zap_option
@request_options.force_option
@request_options.shared_options
def drain(call: Invocation, host_name: HostName, *, zap: bool, force: bool) -> None:
    """Remove the OSDs of a host, and move its other daemons to other hosts.

    This also works for a host that will never answer again.
    """
    from orchestrator.cli import retirement
    from orchestrator.planning.retirement import host_requests

    retirement.carry_out(call, partial(host_requests.drain, name=host_name, zap=zap, force=force))


@host.command(epilog=EXIT_CODES)
@host_argument
@click.option("--force", is_flag=True, help="Go on even if clients will have to wait for the host.")
@request_options.shared_options
def maintenance(call: Invocation, host_name: HostName, *, force: bool) -> None:
    """Ask Ceph whether a host may stop, and set noout for it alone.

    Nothing is stopped, so there is no question. The first run after the host has restarted ends
    the maintenance.
    """
    from orchestrator.cli import retirement
    from orchestrator.planning.retirement import host_requests

    propose = partial(host_requests.maintenance, name=host_name, force=force)
    retirement.store_only(call, propose, f"{host_name} is in maintenance, and can be switched off")


@host.command(name="return", epilog=EXIT_CODES)
@host_argument
@request_options.shared_options
def return_host(call: Invocation, host_name: HostName) -> None:
    """End the maintenance or the drain of a host."""
    from orchestrator.cli import retirement
    from orchestrator.planning.retirement import host_requests

    retirement.carry_out(call, partial(host_requests.return_to_service, name=host_name))
