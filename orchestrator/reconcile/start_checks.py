"""Asks Kubernetes whether the daemons that a plan stops can start again, and plans with the answer.

The question costs several requests for each daemon, so it is asked only when a stop is due. On
hosts it is cheap, and the usual facts have the answer (`Daemon.cannot_start`).
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import Facts, StartBlocker
from orchestrator.model.outcome import Outcome, causes_of
from orchestrator.model.plan import Action, Change, Plan

Question = Mapping[str, Sequence[str]]
"""The names of daemons, each with the names of its edited settings."""

Ask = Callable[[Question], Mapping[str, StartBlocker]]
"""Asks Kubernetes. The result says, by daemon name, what would keep the daemon from starting."""

_BLOCKER_CODES = frozenset({"CannotStartAgain", "NodeCordoned"})


def plan_with_answers(
    facts: Facts, plan: Plan, plan_again: Callable[[Facts], Plan], ask: Ask, *, all_steps: bool
) -> tuple[Facts, Plan]:
    """Return facts and a plan whose first step stops no daemon that could not start again.

    With `all_steps`, this holds for every step. The answers are kept in `facts.start_blockers`,
    where None means that nothing is in the way. After a new blocker, we plan again.
    """
    while True:
        steps = plan.steps if all_steps else plan.steps[:1]
        changes = (change for step in steps for change in step.changes)
        answered_before = facts.start_blockers.keys()
        facts = with_answers(facts, _question(changes), ask)
        new_answers = facts.start_blockers.keys() - answered_before
        if not any(facts.start_blockers[name] for name in new_answers):
            return facts, plan
        plan = plan_again(facts)  # another daemon may be next now


def with_answers(facts: Facts, question: Question, ask: Ask) -> Facts:
    """Return the facts with the answers for those of the daemons that run in pods."""
    if not question:
        return facts
    unasked = {}
    for host in facts.hosts.values():
        for daemon in host.daemons:
            needs_answer = daemon.name in question and daemon.name not in facts.start_blockers
            if needs_answer and supervisor.has_running_pod(host, daemon):
                unasked[str(daemon.name)] = question[daemon.name]
    if not unasked:
        return facts
    answers = {**dict.fromkeys(unasked), **ask(unasked)}
    return replace(facts, start_blockers={**facts.start_blockers, **answers})


def refused_stops(outcome: Outcome) -> dict[str, StartBlocker]:
    """Return the blockers by daemon, if a step failed only because next pods could not start.

    A module finds these with the new pod template, which the plan does not have. Waiting does not
    end them within a run, because the question is not asked again.
    """
    causes = causes_of(outcome.failures)
    if any(not failure.causes for failure in outcome.failures):
        return {}
    if any(cause.code not in _BLOCKER_CODES for cause in causes):
        return {}
    return {
        cause.object: StartBlocker(message=cause.message, code=cause.code, transient=False)
        for cause in causes
    }


def _question(changes: Iterable[Change]) -> Question:
    """Return the daemons that the changes stop, if their next pod resembles the present one.

    For a repair or an update without known edits, we cannot tell what the next pod will be, or
    whether there will be one. These are left out, and the Ansible module checks them when it runs.
    """
    return {
        change.stops: change.edited_settings
        for change in changes
        if change.stops
        and (change.edited_settings or change.action not in {Action.REPAIR, Action.UPDATE})
    }
