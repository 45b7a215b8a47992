"""Collects the state of RBD mirroring, CephFS mirroring and RGW multisite of all resources.

The result becomes notices in the plan, and the field `status.replication` of the CephCluster.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any

from orchestrator.kinds.table import CHILDREN
from orchestrator.model.applications import replication
from orchestrator.model.applications.replication import Health, Replication
from orchestrator.model.facts import Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Reason
from orchestrator.status import condition_times

FIELD = "replication"


def collect(wanted: Objects, facts: Facts) -> tuple[Replication, ...] | None:
    """Return the replication state of all resources, or None if Ceph did not answer."""
    if facts.cluster is None or not facts.cluster.requests.are_known:
        return None
    states: list[Replication] = []
    for kind in CHILDREN:
        for child in wanted.of(kind.name):
            states += kind.replication_states(child, facts)
    return tuple(states)


def notices(wanted: Objects, facts: Facts) -> Iterator[Reason]:
    """Yield a notice for each problem. These are no blockers: a peer must not delay other work."""
    for state in collect(wanted, facts) or ():
        if state.problem:
            code = "ReplicationStuck" if state.health is Health.STUCK else "ReplicationUnknown"
            yield Reason(code=state.code or code, message=state.problem, object=state.object)


def into_status(
    status: Mapping[str, Any],
    states: Sequence[Replication] | None,
    now: datetime,
    unchecked: Sequence[ObjectKey] = (),
) -> dict[str, Any]:
    """Return the CephCluster's status with a new field `replication` and its condition.

    If `states` is None, each existing entry gets the health Unknown. So do the entries of the
    resources in `unchecked`.
    """
    previous_entries = status.get(FIELD) or ()
    unchecked_names = {(key.kind, key.name) for key in unchecked}
    unknown = (
        _with_unknown_health(entry)
        for entry in previous_entries
        if states is None or (entry["kind"], entry["name"]) in unchecked_names
    )
    states = [*(states or ()), *unknown]
    previous_conditions = status.get("conditions") or ()
    other_conditions = [
        entry for entry in previous_conditions if entry.get("type") != replication.CONDITION
    ]
    summary = replication.condition(states)
    if summary is None:
        other_fields = {name: value for name, value in status.items() if name != FIELD}
        return (
            {**other_fields, "conditions": other_conditions}
            if previous_conditions
            else other_fields
        )
    condition = condition_times.add_or_keep_timestamps(
        condition_times.condition_entry(*summary), previous_conditions, now
    )
    last_copies = {entry["subject"]: entry.get("lastCopy", "") for entry in previous_entries}
    is_unchanged = condition in previous_conditions
    return {
        **status,
        FIELD: [_entry(state, last_copies.get(state.subject, "")) for state in states],
        "conditions": list(previous_conditions) if is_unchanged else [condition, *other_conditions],
    }


def _entry(state: Replication, last_seen_copy: str) -> dict[str, str]:
    """Return one item of `status.replication`.

    While a peer is down, the time of its last copy is unknown, so the previous time is kept.
    """
    fields = {
        "kind": state.object.kind,
        "name": state.object.name,
        "subject": str(state.subject),
        "health": str(state.health),
        "lastCopy": state.last_copy or ("" if state.health is Health.OK else last_seen_copy),
        "message": state.why[: condition_times.LONGEST_TEXT],
    }
    return {name: value for name, value in fields.items() if value}


def _with_unknown_health(entry: Mapping[str, str]) -> Replication:
    return Replication(
        object=ObjectKey(entry["kind"], "", entry["name"]),
        subject=entry["subject"],
        health=Health.UNKNOWN,
        why="it cannot be checked now",
    )
