"""Says that a pool or another thing is new and empty, because Ceph had lost it.

A planner marks the change that makes the thing again. All else follows from that mark: a notice in
the plan, a condition in the status, an Event, and a record in the mons. The record is written
before the thing is made, since afterwards nothing else tells the new thing from the lost one.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, replace

from orchestrator.model.derived import derived, grouped
from orchestrator.model.facts import Cluster
from orchestrator.model.plan import Change, Loss, Reason

CODE = "NewAndEmpty"
"""The code of the notice, the type of the condition, and the reason of the Event."""
DAYS = 7
"""How long plan and status tell of a loss."""
_TOPIC = "lost/"


def mark(change: Change, cost: str = "what it held is lost") -> Change:
    """Mark a change that creates something which our record knows and Ceph has lost."""
    return replace(change, loss=Loss(subject=str(change.subject), cost=cost))


def planned(changes: Iterable[Change]) -> tuple[Loss, ...]:
    return tuple(dict.fromkeys(change.loss for change in changes if change.loss))


def records(changes: Iterable[Change]) -> dict[str, dict[str, str]]:
    """Return what the mons must store before these changes are made."""
    return {_record_name(loss): asdict(loss) for loss in planned(changes)}


@derived
def recorded(cluster: Cluster | None) -> Mapping[str, Sequence[Loss]]:
    """Return the losses of the last days, by their owner."""
    intents = (cluster.intents if cluster else None) or {}
    losses = (
        Loss(**{field: str(record.get(field, "")) for field in Loss.__dataclass_fields__})
        for name, record in intents.items()
        if name.startswith(_TOPIC)
    )
    return grouped(losses, lambda loss: loss.owner)


def notices(due: Sequence[Loss], earlier: Iterable[Loss] = ()) -> tuple[Reason, ...]:
    """Return a notice for each thing that is still to be made again, and for each that was."""
    missing = {_record_name(loss) for loss in due}
    texts = (
        *map(_before_the_run, due),
        *(_after_the_run(loss) for loss in earlier if _record_name(loss) not in missing),
    )
    return tuple(Reason(code=CODE, message=text) for text in texts)


def condition(due: Sequence[Loss], earlier: Iterable[Loss]) -> tuple[str, str, str, str] | None:
    """Return type, status, reason and message of the condition, or None if nothing was lost."""
    text = "; ".join(notice.message for notice in notices(due, earlier))
    return (CODE, "True", CODE, text) if text else None


def _before_the_run(loss: Loss) -> str:
    return f"{loss.subject} is gone from Ceph. It is made again, new and empty: {loss.cost}"


def _after_the_run(loss: Loss) -> str:
    return (
        f"{loss.subject} was gone from Ceph at {loss.written}, so it is new and empty: "
        f"{loss.cost}. This note stays for {DAYS} days, or until you run "
        f"`ceph config-key rm ceph-orchestrator/intents/{_record_name(loss)}`"
    )


def _record_name(loss: Loss) -> str:
    """The name needs no quotes in a shell."""
    return re.sub(r"[^\w./-]", "-", f"{_TOPIC}{loss.owner}/{loss.subject}")
