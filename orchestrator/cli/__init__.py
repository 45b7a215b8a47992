"""The command line of the orchestrator. Each command has its own module.

`--help` and completion load every command. So a command imports the planner, Ansible and the
libraries for output inside its functions.
"""

import gc
import sys
from typing import NoReturn

import click

from orchestrator import __version__
from orchestrator.cli import (
    adopt,
    approve,
    audit,
    connect,
    credentials,
    delete,
    devices,
    discover,
    init,
    operator,
    plan,
    release,
    report,
    run,
    status,
    validate,
    what_if,
)
from orchestrator.cli.common import ending, options, repeats
from orchestrator.cli.daily import bundle, daemons, logs, monitoring, tools
from orchestrator.cli.maintenance import dismiss, host, move, osd, power, restart, upgrade
from orchestrator.cli.recovery import backup, recover
from orchestrator.console import escaping


def main() -> NoReturn:
    """Run the `orchestrator` command. This is the program's entry point."""
    # Collect garbage rarely. Most objects are modules and facts, which stay alive anyway.
    gc.set_threshold(100_000, 1, 1)
    try:
        cli(prog_name="orchestrator", obj=options.PROGRAM)
    finally:
        gc.freeze()  # skip the final garbage collection at exit
    sys.exit(ending.CONVERGED)


_COMMANDS_BY_TASK: dict[str, tuple[click.Command, ...]] = {
    "Find risks in any cluster": (audit.audit, what_if.what_if),
    "Build and change a cluster": (
        init.init,
        validate.validate,
        plan.plan,
        approve.approve,
        run.run,
        delete.delete,
    ),
    "Take a cluster over": (adopt.adopt, release.release),
    "Look at it": (
        status.status,
        daemons.daemons,
        devices.devices,
        logs.logs,
        report.report,
        bundle.bundle,
        monitoring.monitoring,
    ),
    "Use it": (credentials.credentials, connect.connect, *tools.COMMANDS),
    "Maintenance": (
        host.host,
        osd.osd,
        restart.restart,
        move.move,
        upgrade.upgrade,
        power.shutdown,
        power.start,
        dismiss.dismiss,
    ),
    "Disaster recovery": (backup.backup, recover.recover),
    "In the pods of Kubernetes": (operator.operator, discover.discover),
}


class _GroupWithSections(repeats.Group):
    def invoke(self, ctx: click.Context) -> object:
        """Run the command. Escape the text of an error that click itself will print."""
        try:
            return super().invoke(ctx)
        except click.ClickException as error:
            error.message = escaping.paragraph(error.message)  # type: ignore[misc]
            raise

    def format_commands(self, _ctx: click.Context, formatter: click.HelpFormatter) -> None:
        width = max(map(len, self.commands))
        for task, commands in _COMMANDS_BY_TASK.items():
            with formatter.section(task):
                formatter.write_dl(
                    [(f"{command.name:{width}}", command.short_help or "") for command in commands]
                )


@click.group(
    cls=_GroupWithSections,
    commands=[command for commands in _COMMANDS_BY_TASK.values() for command in commands],
    context_settings={"help_option_names": ["-h", "--help"]},
)
@click.version_option(__version__, prog_name="orchestrator")
def cli() -> None:
    """Build and keep a Ceph cluster from one CephCluster manifest."""


def _keep_whole_summaries(group: click.Group) -> None:
    """Use each command's full first sentence as its summary. click would truncate it."""
    for command in group.commands.values():
        command.short_help = command.get_short_help_str(limit=sys.maxsize)
        if isinstance(command, click.Group):
            _keep_whole_summaries(command)


_keep_whole_summaries(cli)
