"""Asks for confirmation before a recovery, or before a pool with data is reduced to one replica.

For a pool, the prompt comes between two runs. So no lock is held while it waits, and the second run
gathers fresh facts. A confirmation applies only to the changes that were shown.

`dependencies.review` is a function that may change each plan before a run carries it out.
"""

import sys
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace
from pathlib import Path

import click

from orchestrator.cli.common import ending, texts
from orchestrator.cli.common.options import Target
from orchestrator.console import plans
from orchestrator.console.output import echo
from orchestrator.model.plan import Change, Plan, Reason
from orchestrator.reconcile.one_round import Dependencies, Result


def has_terminal(target: Target) -> bool:
    """Return whether the user can be prompted. With `-f -`, stdin is a pipe, so check stderr."""
    piped = target.manifest is not None and texts.STANDARD_INPUT in target.manifest.paths
    return sys.stdin.isatty() or (piped and sys.stderr.isatty())


def require_name(target: Target, name: str) -> None:
    """Exit unless the admin types the name of the cluster that is to be recovered."""
    if not has_terminal(target):
        raise click.UsageError("there is no terminal to ask at; confirm this plan with --yes")
    echo(f"Type {name} to recover this cluster: ", nl=False, err=True)
    if _read_answer().strip() != name:
        ending.print_to_stderr("nothing was changed")
        sys.exit(ending.BLOCKED)


def run_and_ask(dependencies: Dependencies, run: Callable[[], Result]) -> Result:
    """Run, but stop at a plan that needs the user's confirmation, ask for it, and run again.

    If the user declines, the plan stays blocked.
    """
    question = _Question()
    previous_review = dependencies.review
    dependencies.review = question.block_if_unconfirmed
    try:
        result = run()
        while question.unconfirmed and not result.failed and question.ask():
            dependencies.cache.facts.clear()
            result = run()
    finally:
        dependencies.review = previous_review
    return result


def block_unconfirmed_steps(plan: Plan) -> Plan:
    """Return the plan with the steps that need confirmation turned into blockers.

    This is for `--watch`, where waiting at a prompt would hold up all repairs.
    """
    steps = (
        step for step in plan.steps if not any(change.needs_confirmation for change in step.changes)
    )
    blockers = _reasons(change for change in plan.changes if change.needs_confirmation)
    return replace(plan, steps=tuple(steps), blocked=(*plan.blocked, *blockers))


@dataclass(slots=True)
class _Question:
    """The changes that still need a confirmation, and the subjects that have one."""

    unconfirmed: tuple[Change, ...] = ()
    confirmed: set[str] = field(default_factory=set)

    def block_if_unconfirmed(self, plan: Plan) -> Plan:
        self.unconfirmed = tuple(
            change
            for change in plan.changes
            if change.needs_confirmation and change.subject not in self.confirmed
        )
        return (
            replace(plan, steps=(), blocked=_reasons(self.unconfirmed))
            if self.unconfirmed
            else plan
        )

    def ask(self) -> bool:
        for line in plans.warning_lines(self.unconfirmed):
            ending.print_to_stderr(line)
        echo("Type yes to keep only one replica: ", nl=False, err=True)
        if _read_answer().strip() != "yes":
            return False
        self.confirmed.update(change.subject for change in self.unconfirmed)
        return True


def _read_answer() -> str:
    if sys.stdin.isatty():
        return str(sys.stdin.readline())
    try:
        with Path("/dev/tty").open(encoding="utf-8", errors="replace") as terminal:
            return terminal.readline()
    except OSError:
        return ""


def _reasons(changes: Iterable[Change]) -> tuple[Reason, ...]:
    remedy = "Correct the manifest, or confirm it with `orchestrator run`"
    return tuple(
        Reason(
            code="OneCopyNotConfirmed",
            message=f"the {change.subject} stays: with one replica, {change.risk}. {remedy}",
        )
        for change in changes
    )
