"""Writes the notices and blockers of a plan as Events, so that kubectl shows what `plan` shows."""

import textwrap
from collections.abc import Iterable
from typing import Protocol

from orchestrator.model.derived import grouped
from orchestrator.model.formats.raw import Raw
from orchestrator.model.plan import Plan, Reason
from orchestrator.stores.kubernetes.events import LONGEST_MESSAGE, NORMAL, WARNING

ABOUT_THE_PLAN = frozenset({"NoQuorum", "RestartsFollow"})
"""The only notices that get no Event: they just say that more work follows the printed plan."""

EXPECTED = frozenset(
    {
        "CosiDriverOff",
        "HostDrained",
        "HostInMaintenance",
        "OsdDrained",
        "OsdsToRebuild",
        "RebuildPaused",
        "TakenOver",
        "UpgradePaused",
    }
)
"""The notices about states that a user has asked for. Their Events are Normal, not Warning."""


class EventWriter(Protocol):
    """A function that writes an Event, like `Events.write`.

    `raw` is the object that the Event is about, and `kind` is Normal or Warning. An Event with a
    `topic` reports a lasting state: a new text for that topic replaces the former one.
    """

    def __call__(
        self, raw: Raw, kind: str, reason: str, message: str, topic: str = "", /
    ) -> None: ...


def announce_plan(tell: EventWriter, raw: Raw, plan: Plan) -> None:
    """Write Events for a plan's notices and blockers. Skip transient blockers if it has steps."""
    notices = (notice for notice in plan.notices if notice.code not in ABOUT_THE_PLAN)
    blocked = (reason for reason in plan.blocked if not (reason.transient and plan.steps))
    announce(tell, raw, (*notices, *blocked))


def announce(tell: EventWriter, raw: Raw, reasons: Iterable[Reason]) -> None:
    """Write one Event for each code and host. Split a text that is too long into several Events."""
    by_topic = grouped(dict.fromkeys(reasons), lambda reason: (reason.code, reason.host))
    for (code, host), topic_reasons in by_topic.items():
        are_waits = code != "NoQuorum" and all(reason.is_harmless for reason in topic_reasons)
        harmless = code in EXPECTED or are_waits
        host_prefix = f"{host}: " if host else ""
        messages = (reason.message for reason in topic_reasons)
        parts = _packed(messages, LONGEST_MESSAGE - len(host_prefix))
        for number, part in enumerate(parts):
            tell(
                raw,
                NORMAL if harmless else WARNING,
                code,
                host_prefix + part,
                f"{host_prefix}{number}",
            )


def _packed(messages: Iterable[str], width: int) -> list[str]:
    """Join the messages into few texts. Only a message that is longer than `width` is split."""
    texts: list[str] = []
    for message in messages:
        if texts and len(joined := f"{texts[-1]}; {message}") <= width:
            texts[-1] = joined
        else:
            texts += textwrap.wrap(
                message, width, subsequent_indent="(continued) ", break_on_hyphens=False
            )
    return texts
