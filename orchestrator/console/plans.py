"""Prints a plan as readable text. Each change is shown with its daemon, host and reason."""

from collections.abc import Iterable, Iterator

from orchestrator.console import escaping, forecasts, links, phrases, upgrades
from orchestrator.model.derived import grouped
from orchestrator.model.names import ClusterKey
from orchestrator.model.plan import Action, Change, Plan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared import wording


def plan_text(key: ClusterKey, plan: Plan, *, verbose: bool = False) -> str:
    """Format the whole plan as text. The output is deterministic, so you can diff it."""
    path = ("", *upgrades.progress_lines(plan.upgrade)) if plan.upgrade else ()
    first = [*_step_lines(plan, verbose=verbose), *forecasts.lines(plan.forecast)]
    second = [*_reason_lines(plan)]
    # Show the notices first, while the user can still decide against the take-over.
    if any(change.takes_over for change in plan.changes):
        first, second = second, first
    return escaping.lines([_headline(key, plan), *path, *first, *second])


def deletion_text(plan: Plan) -> str:
    """Return a sentence that says whether a deletion destroys data."""
    whose = f"of the cluster {plan.fsid}"
    if any(step.destroys for step in plan.steps):
        return f"\nDisks, data and keys {whose} are destroyed. There is no way back."
    return f"\nData, disks and keys {whose} stay; `orchestrator run` brings it back."


def _headline(key: ClusterKey, plan: Plan) -> str:
    if plan.steps:
        changes = wording.pluralize(len(plan.changes), "change")
        steps = wording.pluralize(len(plan.steps), "step")
        later = f", then {wording.pluralize(len(plan.later), 'more change')}" if plan.later else ""
        return f"{key}: {changes} in {steps}{later}"
    if plan.blocked:
        return f"{key}: nothing can be done now"
    return f"{key}: nothing to do"


def _step_lines(plan: Plan, *, verbose: bool) -> Iterator[str]:
    shown = [
        (step, _summarize_takeovers(phrases.shown_changes(step, verbose=verbose), plan))
        for step in plan.steps
    ]
    widths = _column_widths((*(change for _, changes in shown for change in changes), *plan.later))
    for number, (step, changes) in enumerate(shown, start=1):
        yield ""
        yield f"step {number}: {phrases.title(step)}"
        for change in changes:
            yield _change_line(change, plan, widths)
    if plan.later:
        yield from ("", "then, each when the daemon before it serves:")
        yield from (_change_line(change, plan, widths) for change in plan.later)


def _summarize_takeovers(changes: tuple[Change, ...], plan: Plan) -> tuple[Change, ...]:
    """Merge all takeovers of existing daemons into one entry, such as "12 daemons".

    One entry is enough, because the plan also has a `TakenOver` notice for each affected host.
    """
    hosts = {notice.host for notice in plan.notices if notice.code == "TakenOver"}
    rest = tuple(change for change in changes if not change.takes_over or change.host not in hosts)
    if rest == changes:
        return changes
    subject = Subject(Noun.PART, wording.pluralize(len(changes) - len(rest), "daemon"))
    return (Change(action=Action.UPDATE, subject=subject, reason="taken over, no restart"), *rest)


def _column_widths(changes: tuple[Change, ...]) -> tuple[int, int]:
    subjects = max((len(phrases.subject(change)) for change in changes), default=0)
    hosts = max((len(change.host or "") for change in changes), default=0)
    return subjects, hosts


def _change_line(change: Change, plan: Plan, widths: tuple[int, int]) -> str:
    subject, host = phrases.subject(change).ljust(widths[0]), (change.host or "").ljust(widths[1])
    return f"  {phrases.verb(change, plan):<8} {subject}  {host}  {change.reason}".rstrip()


def warning_lines(changes: Iterable[Change]) -> list[str]:
    """Return a line for each change that lowers the safety of data."""
    return [escaping.line(f"warning: {change.warning}") for change in changes if change.risk]


def _reason_lines(plan: Plan) -> Iterator[str]:
    if warnings := warning_lines(plan.changes):
        yield from ("", *warnings)
    if plan.blocked:
        yield from ("", *blocked_lines(plan.blocked))
    if plan.notices:
        yield from ("", *note_lines(plan.notices))
    if plan.blocked or plan.notices:
        yield from ("", *links.help_lines((*plan.blocked, *plan.notices)))


def note_lines(notices: Iterable[Reason]) -> Iterator[str]:
    return merged_lines("note", notices)


def blocked_lines(reasons: Iterable[Reason]) -> Iterator[str]:
    return merged_lines("blocked", reasons)


def merged_lines(word: str, reasons: Iterable[Reason]) -> Iterator[str]:
    """Yield a line for each reason. Equal reasons about several hosts share one line."""
    for (code, message), equal in grouped(
        reasons, lambda reason: (reason.code, reason.message)
    ).items():
        hosts = ", ".join(dict.fromkeys(reason.host for reason in equal if reason.host))
        yield escaping.line(": ".join(filter(None, (word, code, hosts, message))))


def reason_text(reason: Reason) -> str:
    """Format a Reason as one line: `Code: host: message`."""
    place = f"{reason.host}: " if reason.host else ""
    return f"{reason.code}: {place}{reason.message}"
