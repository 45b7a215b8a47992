"""`orchestrator devices`: lists every disk and says why it is used or not."""

import difflib
import sys
from collections.abc import Collection
from dataclasses import replace

import click

from orchestrator.cli.common import ending, options
from orchestrator.cli.daily import daemons
from orchestrator.console import escaping
from orchestrator.console.output import echo


@click.command()
@options.target_options
@options.output_format_option("table")
@click.option(
    "--host",
    "hosts",
    multiple=True,
    metavar="NAME",
    help="Only the disks of this host; may be given more than once.",
)
@click.option(
    "--state",
    "states",
    multiple=True,
    type=click.Choice(["osd", "selected", "skipped", "failing"]),
    help="Only the disks in this state; may be given more than once. failing: by SMART.",
)
@click.option(
    "--locate",
    metavar="DISK",
    shell_complete=lambda context, option, prefix: daemons.complete(
        context, option, prefix or "osd"
    ),
    help="Light the slot of a disk: osd.3, HOST:DEVICE, or a serial number.",
)
@click.option("--off", is_flag=True, help="With --locate: turn the light off.")
@options.gathers_facts_early
@ending.report_user_errors
def devices(  # noqa: PLR0913 - one for each option
    target: options.Target,
    output: str,
    *,
    hosts: tuple[str, ...],
    states: tuple[str, ...],
    locate: str | None,
    off: bool,
) -> None:
    """Show every disk of every host: its health, whether it is used, and why."""
    from orchestrator.cli.common import reading, workstations
    from orchestrator.console import devices as device_lists
    from orchestrator.console import documents, styled
    from orchestrator.workstation.procedures import disks

    if locate == "" or (off and locate is None):
        raise click.UsageError("name the disk with --locate")
    workstation = workstations.build_workstation(
        target, reading.quiet_progress_view(), preview=True
    )
    listing, outcome = workstation.devices()
    ending.exit_if_no_facts(workstation, outcome)
    with daemons.opened_shell(target, workstation) as shell:
        if locate:
            if not (located := disks.find_by_name(daemons.gather_facts(workstation), locate)):
                raise click.UsageError(
                    f"--locate {locate}: no reachable host has this disk; name it as osd.3, as "
                    "HOST:DEVICE, or by its serial number"
                )
            lights = disks.set_lights(shell, located, "off" if off else "on")
            text = escaping.lines(
                "{host}:{device}: its light is {light}".format(**light) for light in lights
            )
            echo(text if output == "table" else documents.dumps({"lights": lights}, output))
            return
        facts = daemons.gather_facts(workstation)
        _require_known(hosts, {*facts.hosts, *(device.host for device in listing.devices)})
        # The hosts are chosen first, so that SMART is read only there.
        listing = listing.on_hosts(hosts) if hosts else listing
        listing = replace(listing, smart=disks.health(shell, listing, facts))
    listing = listing.in_states(states) if states else listing
    if output == "table":
        console = styled.console(width=None if sys.stdout.isatty() else daemons.WIDE)
        console.print(device_lists.devices_table(listing), crop=False)
    else:
        echo(documents.dumps(device_lists.devices_document(listing), output))


def _require_known(hosts: Collection[str], known: Collection[str]) -> None:
    for host in hosts:
        if host not in known:
            similar_names = difflib.get_close_matches(host, known, cutoff=0)
            raise click.UsageError(
                f"--host {host}: the cluster has no such host; it has, for example, "
                f"{', '.join(sorted(similar_names))}"
            )
