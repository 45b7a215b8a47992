"""Reports that Ceph has lost a pool or another object, and that it is recreated empty.

A planner calls `mark` on the change that recreates the object. The mark leads to a notice in the
plan, a condition in the status, an Event, and an entry in the mons' config-key store. The entry is
written before the change, because afterwards the new object cannot be told apart from the lost one.

In a `Loss`, `subject` names the lost object, and `owner` the resource that it belongs to. `cost`
says what recreating it cannot restore, and `written` is the time when the loss was recorded.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, replace

from orchestrator.model.derived import derived, grouped
from orchestrator.model.facts import Cluster
from orchestrator.model.plan import Change, Reason
from orchestrator.model.stored_requests import StoredRequests
from orchestrator.model.stored_requests.records import Loss

CODE = "NewAndEmpty"
"""The code of the notice, the type of the condition, and the reason of the Event."""
DAYS = 7
"""How many days the plan and the status report a loss."""


def mark(change: Change, cost: str = "what it held is lost") -> Change:
    """Mark a change as recreating something that we created before and that Ceph has lost."""
    return replace(change, loss=Loss(subject=str(change.subject), cost=cost))


def planned(changes: Iterable[Change]) -> tuple[Loss, ...]:
    """Return the losses with which these changes are marked, without duplicates."""
    return tuple(dict.fromkeys(change.loss for change in changes if change.loss))


def records(changes: Iterable[Change]) -> dict[str, dict[str, str]]:
    """Return the entries to write to the mons' store before these changes are applied."""
    return {_record_name(loss): asdict(loss) for loss in planned(changes)}


@derived  # caches the result
def recorded(cluster: Cluster | None) -> Mapping[str, Sequence[Loss]]:
    """Return the recent losses from the mons' store, grouped by the resource that owns them."""
    losses = cluster.requests.losses.values() if cluster else ()
    return grouped(losses, lambda loss: loss.owner)


def notices(pending: Sequence[Loss], earlier: Iterable[Loss] = ()) -> tuple[Reason, ...]:
    """Return notices for the things that must still be recreated, and for the earlier losses.

    Losses with the same cost and time share one notice.
    """
    missing = {_record_name(loss) for loss in pending}
    others = (loss for loss in earlier if _record_name(loss) not in missing)
    texts = [
        *map(_pending_loss_message, _group_by_cost_and_time(pending)),
        *map(_recorded_message, _group_by_cost_and_time(others)),
    ]
    return tuple(Reason(code=CODE, message=text) for text in texts)


def _group_by_cost_and_time(losses: Iterable[Loss]) -> Iterable[Sequence[Loss]]:
    return grouped(losses, lambda loss: (loss.cost, loss.written)).values()


def condition(pending: Sequence[Loss], earlier: Iterable[Loss]) -> tuple[str, str, str, str] | None:
    """Return type, status, reason and message of the condition, or None if nothing was lost."""
    text = "; ".join(notice.message for notice in notices(pending, earlier))
    return (CODE, "True", CODE, text) if text else None


def _pending_loss_message(losses: Sequence[Loss]) -> str:
    names = ", ".join(loss.subject for loss in losses)
    verb, pronoun = ("are", "Each") if len(losses) > 1 else ("is", "It")
    text = f"{names} {verb} gone from Ceph. {pronoun} will be made again, new and empty"
    return f"{text}: {losses[0].cost}"


def _recorded_message(losses: Sequence[Loss]) -> str:
    """Describe recorded losses. A record does not prove that the recreation has succeeded."""
    names = ", ".join(loss.subject for loss in losses)
    verb, pronoun = ("were", "them") if len(losses) > 1 else ("was", "it")
    return (
        f"{names} {verb} gone from Ceph at {losses[0].written}, so whatever replaces {pronoun} "
        f"starts new and empty: {losses[0].cost}. This note stays for {DAYS} days, or until "
        f"`orchestrator dismiss {CODE}`"
    )


def _record_name(loss: Loss) -> str:
    return re.sub(r"[^\w./-]", "-", StoredRequests.losses.key(f"{loss.owner}/{loss.subject}"))
