"""Joins the changes of topics and notifications into a plan for the role `notifications`."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from itertools import chain
from typing import Any

from orchestrator.kinds import takeover
from orchestrator.kinds.notifications.records import NotificationRecord
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.shared.stored import NEW_MARK


@dataclass(frozen=True, slots=True)
class NotificationChange:
    """A line of the plan (`change`), and its input for `ceph_bucket_notification` (`entry`).

    `renews_topic` means that a notification is written again only because its topic was edited.
    """

    change: Change
    entry: Mapping[str, Any]
    renews_topic: bool = False

    def with_reason(self, action: Action, reason: str) -> "NotificationChange":
        """Return a copy with another action and another text for the plan."""
        return replace(self, change=replace(self.change, action=action, reason=reason))


def create_or_update(
    child: Child[Any],
    stored_record: NotificationRecord | None,
    wanted_record: NotificationRecord,
    entry: Mapping[str, Any],
    purpose: str,
) -> NotificationChange:
    """Return the change that creates or updates a topic or a notification.

    `stored_record` is our record of it in the mons' config-key store.
    Its `settings_hash` is `NEW_MARK` if its creation was interrupted. `entry` is the module's
    input, and `purpose` is the plan's text. `takeover` adds to both what happens if a topic or
    notification of this name exists that we did not create.
    """
    exists = stored_record is not None and stored_record.settings_hash != NEW_MARK
    change = Change(
        action=Action.UPDATE if exists else Action.CREATE,
        subject=wanted_record.subject,
        reason=purpose if exists else f"{purpose}; {takeover.if_exists_message(child)}",
    )
    return NotificationChange(
        change, {**entry, "record": wanted_record.settings_hash, **takeover.module_option(child)}
    )


def removal(record: NotificationRecord, reason: str, facts: Facts) -> NotificationChange:
    change = Change(action=Action.REMOVE, subject=record.subject, reason=reason)
    return NotificationChange(change, {**record.module_input(facts), "state": "absent"})


def assign_to_resource(
    child: Child[Any], *groups: Iterable[NotificationChange | Reason]
) -> Iterator[NotificationChange | Reason]:
    """Yield the changes and reasons, each marked as belonging to the resource `child`."""
    for item in chain(*groups):
        if isinstance(item, NotificationChange):
            yield replace(item, change=replace(item.change, object=child.key))
        else:
            yield replace(item, object=child.key)


def to_plan(
    changes_and_reasons: Iterable[NotificationChange | Reason], notices: Iterable[Reason] = ()
) -> ObjectPlan:
    """Return one plan from a mix of changes and blocking reasons."""
    listed = list(changes_and_reasons)
    pending = [item for item in listed if isinstance(item, NotificationChange)]
    # A notification belongs to a bucket, and a topic does not.
    variables = {
        "notifications_topics": [item.entry for item in pending if "bucket" not in item.entry],
        "notifications_wanted": [item.entry for item in pending if "bucket" in item.entry],
    }
    return ObjectPlan(
        changes=tuple(item.change for item in pending),
        roles={"notifications": variables} if pending else {},
        blocked=tuple(reason for reason in listed if isinstance(reason, Reason)),
        notices=tuple(notices),
    )
