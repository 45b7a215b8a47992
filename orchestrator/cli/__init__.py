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
    audit,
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
    what_if,
)
from orchestrator.cli.common import ending, options, repeats
from orchestrator.cli.daily import bundle, daemons, logs, monitoring, tools
from orchestrator.cli.maintenance import host, move, osd, restart, upgrade
from orchestrator.cli.recovery import backup, recover


def main() -> NoReturn:
    """Run the `orchestrator` command. This is the program's entry point."""
    # Most objects are modules and facts, which never become garbage. Searching them is slow.
    gc.set_threshold(100_000, 1, 1)
    try:
        cli(prog_name="orchestrator", obj=options.PROGRAM)
    finally:
        gc.freeze()  # Python would search once more at its exit
    sys.exit(ending.CONVERGED)


@click.group(cls=repeats.Group, context_settings={"help_option_names": ["-h", "--help"]})
@click.version_option(__version__, prog_name="orchestrator")
def cli() -> None:
    """Build and keep a Ceph cluster from one CephCluster manifest."""


for command in (
    run.run,
    plan.plan,
    adopt.adopt,
    release.release,
    delete.delete,
    devices.devices,
    osd.osd,
    host.host,
    move.move,
    audit.audit,
    what_if.what_if,
    credentials.credentials,
    status.status,
    upgrade.upgrade,
    backup.backup,
    recover.recover,
    daemons.daemons,
    logs.logs,
    restart.restart,
    *tools.COMMANDS,
    bundle.bundle,
    monitoring.monitoring,
    init.init,
    report.report,
    operator.operator,
    discover.discover,
):
    cli.add_command(command)
