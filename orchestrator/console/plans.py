"""Prints a plan as readable text. Each change is shown with its daemon, host and reason."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from orchestrator.console import escaping, folding, forecasts, links, phrases, upgrades
from orchestrator.model import terms
from orchestrator.model.derived import grouped
from orchestrator.model.names import ClusterKey
from orchestrator.model.plan import WANTED_WAITS, Action, Change, Plan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared import wording

_MOST_REASONS_OF_A_CODE = 8
_EXAMPLES_OF_A_CODE = 3


def plan_text(
    key: ClusterKey, plan: Plan, *, verbose: bool = False, shows_waits: bool = False
) -> str:
    """Format the whole plan as text. The output is deterministic, so you can diff it.

    With `shows_waits`, what passes by itself is called "waiting" and not "blocked".
    """
    upgrade_lines = ("", *upgrades.progress_lines(plan)) if plan.upgrade else ()
    steps = [*_step_lines(plan, verbose=verbose), *forecasts.lines(plan.forecast)]
    reasons = list(_reason_lines(plan, verbose=verbose, shows_waits=shows_waits))
    # If the plan takes over daemons that another tool has set up, show the notices before the
    # steps, so that the user reads them while it is still possible to decide against it.
    takes_over = any(change.takes_over for change in plan.changes)
    body = [*reasons, *steps] if takes_over else [*steps, *reasons]
    return escaping.lines([_headline(key, plan), *upgrade_lines, *body])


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
        later = (
            f", then {wording.pluralize(len(plan.postponed), 'more change')}"
            if plan.postponed
            else ""
        )
        return f"{key}: {changes} in {steps}{later}"
    if plan.needs_ok_to_stop:
        return f"{key}: OSDs restart next, if Ceph allows it"
    if plan.blocked:
        return f"{key}: nothing can be done now"
    if plan.postponed:
        return f"{key}: {wording.pluralize(len(plan.postponed), 'later change')}"
    return f"{key}: nothing to do"


def _step_lines(plan: Plan, *, verbose: bool) -> Iterator[str]:
    verb_of = phrases.verbs_of(plan)

    def lines_of(changes: Sequence[Change]) -> list[tuple[str, Change]]:
        if verbose:
            return [(verb_of(change), change) for change in changes]
        return folding.fold(changes, verb_of)  # equal changes become one line with a count

    sections = {}
    for number, step in enumerate(plan.steps, start=1):
        changes = _summarize_takeovers(phrases.shown_changes(step, verbose=verbose), plan)
        sections[f"step {number}: {phrases.title(step)}"] = lines_of(changes)
    if plan.postponed:  # changes that are postponed until the previous daemon serves again
        is_waiting = any(
            reason.code in {*WANTED_WAITS, terms.CONFLICT}
            or reason.awaits_maintenance
            or not reason.transient
            for reason in plan.blocked
        )
        heading = "later:" if is_waiting else "then, each when the daemon before it serves:"
        sections[heading] = lines_of(plan.postponed)
    listed = [change for lines in sections.values() for _, change in lines]
    widths = _column_widths(listed)
    for heading, lines in sections.items():
        yield from ("", heading)
        yield from (_change_line(action, change, widths) for action, change in lines)
    is_large = any(len(step.changes) > folding.MOST_LINES for step in plan.steps)
    is_large = is_large or len(plan.postponed) > folding.MOST_LINES
    if is_large and not verbose and len(listed) < len(plan.changes) + len(plan.postponed):
        yield from ("", "`orchestrator plan -v` lists each change")


def _summarize_takeovers(changes: tuple[Change, ...], plan: Plan) -> tuple[Change, ...]:
    """Merge all takeovers of existing daemons into one entry, such as "12 daemons".

    One entry is enough, because the plan also has a `TakenOver` notice for each affected host.
    """
    hosts = {notice.host for notice in plan.notices if notice.code == "TakenOver"}
    other_changes = tuple(
        change for change in changes if not change.takes_over or change.host not in hosts
    )
    if other_changes == changes:
        return changes
    subject = Subject(Noun.PART, wording.pluralize(len(changes) - len(other_changes), "daemon"))
    return (
        Change(action=Action.UPDATE, subject=subject, reason="taken over, no restart"),
        *other_changes,
    )


def _column_widths(changes: Sequence[Change]) -> tuple[int, int]:
    subjects = max((len(phrases.subject(change)) for change in changes), default=0)
    hosts = max((len(change.host or "") for change in changes), default=0)
    return subjects, hosts


def _change_line(verb: str, change: Change, widths: tuple[int, int]) -> str:
    subject_width, host_width = widths
    subject = phrases.subject(change).ljust(subject_width)
    host = (change.host or "").ljust(host_width)
    return f"  {verb:<8} {subject}  {host}  {change.reason}".rstrip()


def warning_lines(changes: Iterable[Change]) -> list[str]:
    """Return a line for each change that lowers the safety of data."""
    return [escaping.line(f"warning: {change.warning}") for change in changes if change.risk]


def _reason_lines(plan: Plan, *, verbose: bool, shows_waits: bool) -> Iterator[str]:
    if warnings := warning_lines((*plan.changes, *plan.postponed)):
        yield from ("", *warnings)
    if plan.blocked:
        waits = [reason for reason in plan.blocked if shows_waits and reason.transient]
        blockers = [reason for reason in plan.blocked if not (shows_waits and reason.transient)]
        yield from ("", *blocked_lines(blockers, short=not verbose))
        yield from merged_lines("waiting", waits, short=not verbose)
    if plan.notices:
        yield from ("", *note_lines(plan.notices, short=not verbose))
    if plan.blocked or plan.notices:
        yield from ("", *links.help_lines((*plan.blocked, *plan.notices)))


def note_lines(notices: Iterable[Reason], *, short: bool = False) -> Iterator[str]:
    return merged_lines("note", notices, short=short)


def blocked_lines(reasons: Iterable[Reason], *, short: bool = False) -> Iterator[str]:
    return merged_lines("blocked", reasons, short=short)


def merged_lines(prefix: str, reasons: Iterable[Reason], *, short: bool = False) -> Iterator[str]:
    """Yield a line for each reason. Equal reasons about several hosts share one line.

    With `short`, long lists of hosts are cut, and a code with many lines gets only a few examples.
    """
    by_text = grouped(reasons, lambda reason: (reason.code, reason.message))
    totals = Counter(code for code, _ in by_text)
    printed: Counter[str] = Counter()
    for (code, message), equal_reasons in by_text.items():
        printed[code] += 1
        is_cut = short and totals[code] > _MOST_REASONS_OF_A_CODE
        if not is_cut or printed[code] <= _EXAMPLES_OF_A_CODE:
            hosts = list(dict.fromkeys(reason.host for reason in equal_reasons if reason.host))
            names = wording.join_limited(hosts) if short else ", ".join(hosts)
            yield escaping.line(": ".join(filter(None, (prefix, code, names, message))))
        if is_cut and printed[code] == _EXAMPLES_OF_A_CODE:
            left_out = totals[code] - _EXAMPLES_OF_A_CODE
            yield f"{prefix}: {code}: {left_out} more; `orchestrator plan -v` lists them"


def reason_text(reason: Reason) -> str:
    """Format a Reason as one line: `Code: host: message`."""
    place = f"{reason.host}: " if reason.host else ""
    return f"{reason.code}: {place}{reason.message}"
