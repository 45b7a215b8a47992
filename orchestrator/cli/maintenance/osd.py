"""`orchestrator osd`: drains, removes, replaces and rebuilds OSDs."""

import re
from functools import partial

import click

from orchestrator.cli.maintenance import request_options
from orchestrator.cli.maintenance.request_options import EXIT_CODES, Invocation
from orchestrator.model.names import OsdId


def _parse_ids(_context: click.Context, _option: click.Parameter, names: list[str]) -> list[OsdId]:
    for name in names:
        if not re.fullmatch(r"(osd\.)?[0-9]{1,9}", name):
            raise click.BadParameter(f"{name!r} is not the id of an OSD, such as 3 or osd.3")
    return sorted({OsdId(int(name.removeprefix("osd."))) for name in names})


ids_argument = click.argument("ids", metavar="ID...", nargs=-1, required=True, callback=_parse_ids)


@click.group()
def osd() -> None:
    """Drain, remove, replace or rebuild OSDs.

    Each command shows what it will do, and asks. The request is then stored in the cluster, so
    every later run continues it.
    """


@osd.command(epilog=EXIT_CODES)
@ids_argument
@request_options.shared_options
def drain(call: Invocation, ids: list[OsdId]) -> None:
    """Move all data off OSDs, and keep them running."""
    from orchestrator.cli.maintenance import decommissioning
    from orchestrator.model.stored_requests.retirements import OsdGoal
    from orchestrator.planning.decommissioning import osd_requests

    decommissioning.carry_out(call, partial(osd_requests.decommission, ids=ids, goal=OsdGoal.DRAIN))


@osd.command(epilog=EXIT_CODES)
@ids_argument
@request_options.zap_option
@request_options.force_option
@request_options.shared_options
def remove(call: Invocation, ids: list[OsdId], *, zap: bool, force: bool) -> None:
    """Move all data off OSDs, then stop and purge them.

    Their disks are not used again, even if the manifest selects them, until `osd forget`.
    """
    from orchestrator.cli.maintenance import decommissioning
    from orchestrator.model.stored_requests.retirements import OsdGoal
    from orchestrator.planning.decommissioning import osd_requests

    propose = partial(osd_requests.decommission, ids=ids, goal=OsdGoal.REMOVE, zap=zap, force=force)
    decommissioning.carry_out(call, propose)


@osd.command(epilog=EXIT_CODES)
@ids_argument
@request_options.zap_option
@request_options.force_option
@request_options.shared_options
def replace(call: Invocation, ids: list[OsdId], *, zap: bool, force: bool) -> None:
    """Move all data off OSDs, destroy them, and give their ids to new disks.

    The next blank disk that the manifest selects on the same host gets the id. With --zap, that
    may be the old disk. A database on a metadata device is deleted, to make room for the new one.
    An OSD on PVCs gets new PVCs, or with --zap its old ones.
    """
    from orchestrator.cli.maintenance import decommissioning
    from orchestrator.model.stored_requests.retirements import OsdGoal
    from orchestrator.planning.decommissioning import osd_requests

    propose = partial(
        osd_requests.decommission, ids=ids, goal=OsdGoal.REPLACE, zap=zap, force=force
    )
    decommissioning.carry_out(call, propose)


@osd.command(epilog=EXIT_CODES)
@click.argument("ids", metavar="[ID]...", nargs=-1, callback=_parse_ids)
@click.option(
    "--force",
    is_flag=True,
    help="Also rebuild an OSD whose data has no other place. Replicas are missing meanwhile.",
)
@click.option("--pause", is_flag=True, help="Finish the current OSD, and begin no other.")
@click.option("--resume", is_flag=True, help="Go on after --pause.")
@click.option(
    "--cancel", is_flag=True, help="Leave all OSDs that are not destroyed yet as they are."
)
@request_options.shared_options
def rebuild(call: Invocation, ids: list[OsdId], *, force: bool, **actions: bool) -> None:
    """Create OSDs again on their own disks, one after the other, each with its id.

    Without ids, these are the OSDs that differ from the manifest: in their encryption, or in the
    place of their database or WAL. The data of each OSD moves to other OSDs first.
    """
    from orchestrator.cli.maintenance import decommissioning
    from orchestrator.planning.decommissioning import rebuild_requests

    chosen = [name for name, is_given in actions.items() if is_given]
    if chosen and (ids or force or len(chosen) > 1):
        raise click.UsageError(f"--{chosen[0]} is for the whole rebuild, and must stand alone")
    proposers = {
        "pause": rebuild_requests.pause,
        "resume": rebuild_requests.resume,
        "cancel": rebuild_requests.cancel,
    }
    begin = partial(rebuild_requests.begin, ids=ids, force=force)
    decommissioning.carry_out_for_spec(call, proposers[chosen[0]] if chosen else begin)


@osd.command(epilog=EXIT_CODES)
@ids_argument
@request_options.shared_options
def cancel(call: Invocation, ids: list[OsdId]) -> None:
    """Take back a drain, removal or replacement, unless the OSD is destroyed already."""
    from orchestrator.cli.maintenance import decommissioning
    from orchestrator.planning.decommissioning import osd_requests

    decommissioning.carry_out(call, partial(osd_requests.cancel, ids=ids))


@osd.command(epilog=EXIT_CODES)
@ids_argument
@request_options.shared_options
def forget(call: Invocation, ids: list[OsdId]) -> None:
    """Let the disks of removed OSDs be used again. Nothing is wiped."""
    from orchestrator.cli.maintenance import decommissioning
    from orchestrator.planning.decommissioning import osd_requests

    decommissioning.carry_out(call, partial(osd_requests.forget, ids=ids))
