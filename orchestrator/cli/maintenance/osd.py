"""`orchestrator osd`: drains, removes and replaces OSDs."""

import re
from functools import partial

import click

from orchestrator.cli.maintenance import request_options
from orchestrator.cli.maintenance.request_options import EXIT_CODES, Invocation
from orchestrator.model.names import OsdId


def _parse_ids(_context: click.Context, _option: click.Parameter, words: list[str]) -> list[OsdId]:
    for word in words:
        if not re.fullmatch(r"(osd\.)?[0-9]{1,9}", word):
            raise click.BadParameter(f"{word!r} is not the id of an OSD, such as 3 or osd.3")
    return sorted({OsdId(int(word.removeprefix("osd."))) for word in words})


ids_argument = click.argument("ids", metavar="ID...", nargs=-1, required=True, callback=_parse_ids)


@click.group()
def osd() -> None:
    """Drain, remove or replace OSDs.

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
    """
    from orchestrator.cli.maintenance import decommissioning
    from orchestrator.model.stored_requests.retirements import OsdGoal
    from orchestrator.planning.decommissioning import osd_requests

    propose = partial(
        osd_requests.decommission, ids=ids, goal=OsdGoal.REPLACE, zap=zap, force=force
    )
    decommissioning.carry_out(call, propose)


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
