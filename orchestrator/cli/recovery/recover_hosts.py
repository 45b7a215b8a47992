"""`orchestrator recover` on hosts: shows the plan, asks for confirmation, recovers, reconciles."""

import sys
import time
from collections.abc import Sequence
from contextlib import nullcontext
from dataclasses import dataclass, replace
from typing import NoReturn

import click

from orchestrator.backups.contents import Backup
from orchestrator.cli.common import confirmation, ending, options, reading, workstations
from orchestrator.console import recoveries
from orchestrator.console.output import echo
from orchestrator.model.mons.recovery import Recovery
from orchestrator.planning.recovery.choice import RefusedError
from orchestrator.stores import files
from orchestrator.workstation.procedures.recovery_on_hosts import Recover

FRESH_SECONDS = 30.0
"""If the user takes longer than this to confirm, the hosts are scanned again to check the plan."""


@dataclass(frozen=True)
class Command:
    """One call of `orchestrator recover`, with its options.

    `declared_lost` names the mons, OSDs and hosts that are gone for good.
    """

    target: options.Target
    backup: Backup | None
    declared_lost: Sequence[str]
    timeout_seconds: float
    lock_seconds: float

    def recover(self, *, check: bool, yes: bool) -> NoReturn:
        view = reading.progress_view("plain")
        workstation = workstations.build_workstation(self.target, view, warn=False)
        if workstation.cluster.deleting:
            raise click.UsageError(f"{self.target.manifest}: {reading.TO_BE_DELETED}")
        procedure = Recover(
            workstation=workstation,
            backup=self.backup,
            declared_lost=self.declared_lost,
            timeout_seconds=self.timeout_seconds,
            print_line=echo,
        )
        try:
            plan = self._restore_quorum(procedure, check=check, yes=yes)
            workstation.dependencies.cache.has_run_step = True  # the recovery itself
            # A normal run follows. `review` sees each of its plans, and here turns the steps that
            # would need another confirmation into blockers.
            workstation.dependencies.review = confirmation.block_unconfirmed_steps
            with view.showing():
                result = workstation.run(
                    timeout_seconds=self.timeout_seconds, lock_seconds=self.lock_seconds
                )
            ending.finish(workstation, procedure.end(plan, result))
        except RefusedError as error:
            echo(recoveries.plan_text(workstation.cluster.key, Recovery(blocked=(error.reason,))))
            sys.exit(ending.BLOCKED)

    def _restore_quorum(self, procedure: Recover, *, check: bool, yes: bool) -> Recovery:
        """Show the recovery plan and carry it out. Exit if it is blocked, or with `check`."""
        # `home` is the workstation's state directory, and `key` the cluster's namespace and name.
        home = procedure.workstation.home
        key = procedure.workstation.cluster.key
        with nullcontext() if check else files.FileLock(home).hold(key):
            plan = procedure.propose()
            echo(recoveries.plan_text(key, plan))
            if plan.blocked or check:
                sys.exit(ending.BLOCKED if plan.blocked else ending.PENDING)
            if not yes:
                self._confirm(procedure, plan)
            # `owner` identifies this workstation in the cluster's lock, which expires after
            # `seconds`.
            owner = replace(files.ensure_lock_owner(home, key), seconds=self.lock_seconds)
            procedure.carry_out(plan, owner)
        return plan

    def _confirm(self, procedure: Recover, plan: Recovery) -> None:
        """Make the user type the cluster's name. Refuse if the plan has changed meanwhile."""
        prompted_at = time.monotonic()
        confirmation.require_name(self.target, procedure.workstation.cluster.key.name)
        if (
            time.monotonic() - prompted_at > FRESH_SECONDS
            and procedure.propose().steps != plan.steps
        ):
            raise RefusedError(
                "the hosts have changed since this plan was made; run the command again"
            )
