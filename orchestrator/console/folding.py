"""Shortens the output for large clusters: many changes of one kind become one line.

With `-v` and in JSON nothing is folded. A change that destroys data or lowers its safety always
keeps its own line.

A change's `subject` is the thing that changes: a string such as `mon.a`, with the attributes `noun`
and `name`. `subject.of` is the subject that it belongs to, if any. For example, the text of the
subject `size of pool images` ends with the text of its `of`, `pool images`.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace

from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.derived import grouped
from orchestrator.model.names import HostName
from orchestrator.model.plan import Change
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared.wording import pluralize

MOST_LINES = 30
"""A list of changes is folded only if it is longer than this."""
_SMALLEST_GROUP = 5
_MOST_REASONS = 5


def fold(changes: Sequence[Change], verb: Callable[[Change], str]) -> list[tuple[str, Change]]:
    """Return the lines for a list of changes, each as its verb and a change to print.

    Equal changes of many daemons, disks or resources are replaced by one change that counts them.
    """
    if len(changes) <= MOST_LINES:
        return [(verb(change), change) for change in changes]
    lines = []
    groups = grouped(changes, lambda change: (verb(change), _kind(change)))
    for (action, _), similar_changes in groups.items():
        dangerous = [change for change in similar_changes if change.destroys or change.risk]
        harmless = [change for change in similar_changes if not (change.destroys or change.risk)]
        lines += [(action, change) for change in (*dangerous, *_by_reason(harmless))]
    return lines


def _by_reason(changes: Sequence[Change]) -> list[Change]:
    """Fold changes of one kind into one change for each reason.

    If there are too many reasons, the rarest ones form one group. A small group is not folded.
    """
    groups = sorted(grouped(changes, lambda change: change.reason).values(), key=len, reverse=True)
    if len(groups) > _MOST_REASONS:
        rare = [change for group in groups[_MOST_REASONS - 1 :] for change in group]
        groups = [*groups[: _MOST_REASONS - 1], rare]
    folded: list[Change] = []
    for group in groups:
        folded += group if len(group) < _SMALLEST_GROUP else [_summary(group)]
    return folded


def _summary(changes: Sequence[Change]) -> Change:
    """Return one change that stands for all of them. `Noun.PART` prints its text unchanged."""
    first = changes[0]
    has_one_reason = len(grouped(changes, lambda change: change.reason)) == 1
    return replace(
        first,
        subject=Subject(Noun.PART, subjects_text(changes)),
        host=HostName(hosts_text(changes)),
        reason=first.reason if has_one_reason else f"for {first.subject}: {first.reason}",
    )


def subjects_text(changes: Sequence[Change]) -> str:
    """Return what changes of one kind are about, such as `200 OSDs` or `osd on 20 devices`."""
    subject = changes[0].subject
    if all(change.subject == subject for change in changes):
        return str(subject)
    if subject.of:
        parents = Subject(Noun.PART, pluralize(len(changes), _noun(subject.of)))
        return str(Subject(subject.noun, subject.name, parents, subject.link))
    return pluralize(len(changes), _noun(subject))


def hosts_text(changes: Sequence[Change]) -> str:
    """Return the one host of the changes, the number of their hosts, or "" if they have none."""
    hosts = {change.host for change in changes if change.host}
    return pluralize(len(hosts), "host") if len(hosts) > 1 else "".join(hosts)


def by_kind(changes: Sequence[Change]) -> list[Sequence[Change]]:
    """Split changes into groups that `subjects_text` can name."""
    return list(grouped(changes, _kind).values())


def _kind(change: Change) -> tuple[str, str]:
    """Return the key for grouping: ("size", "pool") for a pool's size, ("", "pool") for a pool."""
    subject = change.subject
    return (subject.name, _noun(subject.of)) if subject.of else ("", _noun(subject))


def _noun(subject: Subject) -> str:
    if isinstance(subject.noun, DaemonType):
        # `singular` is a phrase with an article, such as "an OSD". Drop the article.
        return subject.noun.traits.singular.partition(" ")[2]
    return subject.noun.name.lower().replace("_", " ")
