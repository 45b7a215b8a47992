"""Computes the phase and conditions in the status of CephBlockPools and other child resources.

We use Rook's names for phases and conditions, because other tools wait for these names. The status
and its timestamps change only when the state of the resource changes.

`kind` describes a resource kind. `kind.name_in_ceph(child)` is a resource's name in Ceph,
`kind.status_fields` returns its own status fields, and `kind.csi_profile` its ClientProfile for CSI
drivers. For a kind that holds data, `kind.data_condition_prefix` is the prefix of a condition, such
as `Pool` in `PoolDeletionIsBlocked`.

A `Failure` is an error of a run. Each of its `causes` names the Ceph object that it is about.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import StrEnum
from typing import Any

from orchestrator.kinds import used_pools
from orchestrator.kinds.pools import owners
from orchestrator.model.applications import (
    losses,
    mds_outages,
    pool_outages,
    redundancy,
    replication,
)
from orchestrator.model.applications.replication import Replication
from orchestrator.model.facts import Facts, Pool
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.objects import Child
from orchestrator.model.outcome import NOT_EMPTY, Cause, Failure, causes_of
from orchestrator.model.plan import Change, ObjectPlan, Reason
from orchestrator.model.stored_requests.records import Loss
from orchestrator.status import condition_times

READY = "Ready"
DEPENDENTS = "DeletionIsBlocked"
"""The type of the condition that says whether something, such as a dependent, blocks a deletion."""
BEING_REMOVED = "it is being removed from Ceph"
UNDER_WAY = Reason(code="ObjectNotReady", message="it is being configured", transient=True)


class Phase(StrEnum):
    """The values of `status.phase`, the same as in Rook."""

    PROGRESSING = "Progressing"
    READY = "Ready"
    FAILURE = "Failure"
    DELETING = "Deleting"


REASONS = {
    Phase.PROGRESSING: "ReconcileStarted",
    Phase.READY: "ReconcileSucceeded",
    Phase.FAILURE: "ReconcileFailed",
    Phase.DELETING: "Deleting",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class State:
    """The state of one resource, such as a CephBlockPool.

    - `fields`: the status fields that only this kind of resource has
    - `deletion_conditions`: status conditions about the deletion of the resource. Each condition is
      a tuple (type, blocked, reason, message). `blocked` is True if something prevents the
      deletion.
    - `risks`: the condition that says which failures can lose the data of its pools
    - `replications`: the state of its mirroring or multisite sync
    - `is_removal_starting`: True when its removal from Ceph begins
    - `is_under_way`: True if it is being changed, and waits for nothing else
    - `recent_losses`: its recent data losses, such as a pool that had to be re-created; None if
      unknown
    """

    phase: Phase
    message: str = ""
    fields: Mapping[str, Any] = field(default_factory=dict)
    deletion_conditions: tuple[tuple[str, bool, str, str], ...] = ()
    risks: tuple[str, bool, str, str] | None = None
    replications: tuple[Replication, ...] = ()
    is_removal_starting: bool = False
    is_under_way: bool = False
    recent_losses: Sequence[Loss] | None = None


def compute_after_run(
    kind: Kind, child: Child[Any], remaining: ObjectPlan, facts: Facts, failures: Sequence[Failure]
) -> State:
    """Compute a resource's state from a run's failures and from its `remaining` plan."""
    ready, pools = ready_state(kind, child, facts), _used_pools(kind, child, facts)
    outage = _outage(kind, child, pools, facts)
    if remaining.blocked:
        is_waiting = all(reason.is_harmless for reason in remaining.blocked)
        changed = _changed_subjects(remaining)
        errors = [str(cause) for cause in causes_of(failures) if cause.object in changed]
        # An error may pass with what we wait for, such as a pod's start, but not with an upgrade.
        has_failed = bool(errors) and all(reason.awaits_upgrade for reason in remaining.blocked)
        phase = Phase.PROGRESSING if is_waiting and not has_failed else Phase.FAILURE
        text = "; ".join((_join_messages(remaining.blocked), *errors))
    elif remaining.changes:
        phase = Phase.FAILURE
        text = _explain(_own_causes(remaining, failures), failures, remaining.changes)
    elif remaining.postponed:
        phase = Phase.PROGRESSING
        text = _explain(causes=(), failures=(), remaining=remaining.postponed)
    elif outage:
        return replace(ready, phase=Phase.PROGRESSING, message=outage)
    else:
        notes = (_join_messages(remaining.notices), pool_outages.at_quota(pools, facts.cluster))
        return replace(ready, message="; ".join(filter(None, notes)))
    return replace(
        ready,
        phase=phase,
        message="; ".join(filter(None, (text, outage))),
        is_under_way=remaining.blocked == (UNDER_WAY,) and not outage,
    )


def _used_pools(kind: Kind, child: Child[Any], facts: Facts) -> Sequence[Pool]:
    if facts.cluster is None:
        return ()
    return used_pools.of_resource(kind.name, child, facts.cluster, kind.name_in_ceph(child))


def _outage(kind: Kind, child: Child[Any], pools: Sequence[Pool], facts: Facts) -> str:
    """Return why the resource's clients wait for its pools, or for the filesystem of another."""
    if facts.cluster is None:
        return ""
    filesystems = used_pools.filesystems_of_others(kind.name, child)
    texts = (
        pool_outages.describe(pools, facts.cluster),
        *(mds_outages.describe(name, facts) for name in filesystems),
    )
    return "; ".join(filter(None, texts))


def ready_state(kind: Kind, child: Child[Any], facts: Facts) -> State:
    """Return the `Ready` state, for a resource that matches its manifest."""
    cluster = facts.cluster
    pools = owners.managed_pools(kind.name, kind.name_in_ceph(child), cluster) if cluster else ()
    risks = redundancy.condition(pools, cluster) if cluster else None
    fields = status_fields(kind, child, facts)
    lost = _losses(kind, child, facts)
    return State(
        phase=Phase.READY,
        fields=fields,
        risks=risks,
        replications=tuple(kind.replication_states(child, facts)),
        recent_losses=lost,
    )


def _losses(kind: Kind, child: Child[Any], facts: Facts) -> Sequence[Loss] | None:
    if facts.cluster is None or not facts.cluster.requests.are_known:
        return None
    return losses.recorded(facts.cluster).get(kind.label(child), ())


def status_fields(kind: Kind, child: Child[Any], facts: Facts) -> Mapping[str, Any]:
    """Return the kind-specific status fields, plus the `clusterID` for StorageClasses."""
    fields = kind.status_fields(child, facts)
    if kind.csi_profile is None:
        return fields
    cluster_id_field = {"clusterID": kind.csi_profile(child).cluster_id}
    return {**fields, "info": {**(fields.get("info") or {}), **cluster_id_field}}


def state_after_removal(
    kind: Kind, child: Child[Any], facts: Facts, failures: Sequence[Failure]
) -> State | None:
    """Return the state of a deleted resource after a run. None if its removal is complete."""
    if kind.remove is None:
        raise AssertionError(f"{kind.name} is never removed from Ceph")
    remaining = kind.remove(child, facts)
    if remaining.changes:
        return deletion_blocked_state(
            kind, _own_causes(remaining, failures), failures, remaining.changes
        )
    return (
        State(phase=Phase.DELETING, message=_join_messages(remaining.blocked))
        if remaining.blocked
        else None
    )


def deletion_blocked_state(
    kind: Kind,
    causes: Sequence[Cause],
    failures: Sequence[Failure],
    remaining: Sequence[Change] = (),
) -> State:
    """Return the state of a deleted resource that a run has not removed."""
    text = _explain(causes, failures, remaining)
    has_data = NOT_EMPTY in {cause.code for cause in causes}
    reason = (
        f"{kind.data_condition_prefix}NotEmpty"
        if kind.data_condition_prefix
        else "ObjectHasDependents"
    )
    condition = (f"{kind.data_condition_prefix}{DEPENDENTS}", True, reason, text)
    return State(
        phase=Phase.DELETING, message=text, deletion_conditions=(condition,) if has_data else ()
    )


def deleting_state(kind: Kind, child: Child[Any]) -> State:
    """Return the state of a deleted resource that has no dependents.

    If it can hold data, its removal may still be refused, so it is not yet called safe.
    """
    label = _resource_label(kind, child)
    text = (
        f"no other object depends on {label}"
        if kind.data_condition_prefix
        else f"{label} can be deleted safely"
    )
    condition = (DEPENDENTS, False, "ObjectHasNoDependents", text)
    return State(
        phase=Phase.DELETING,
        message=BEING_REMOVED,
        deletion_conditions=(condition,),
        is_removal_starting=True,
    )


def _resource_label(kind: Kind, child: Child[Any]) -> str:
    return f'{kind.name} "{child.key.namespace}/{child.key.name}"'


def blocked_by_dependents_state(
    kind: Kind, child: Child[Any], dependents: Mapping[str, Sequence[str]]
) -> State:
    """Return the state of a resource that cannot be deleted while other resources depend on it.

    `dependents` has the names of those other resources, grouped by the plural name of their kind.
    """
    listed = ", ".join(f"{plural}: [{' '.join(names)}]" for plural, names in dependents.items())
    text = (
        f"{_resource_label(kind, child)} will not be deleted "
        f"until all dependents are removed: {listed}"
    )
    condition = (DEPENDENTS, True, "ObjectHasDependents", text)
    message = f"{text}. Meanwhile it is neither changed nor repaired"
    return State(phase=Phase.DELETING, message=message, deletion_conditions=(condition,))


def _join_messages(reasons: Iterable[Reason]) -> str:
    return "; ".join(reason.message for reason in dict.fromkeys(reasons))


def without_private_messages(
    failures: Sequence[Failure], plans: Iterable[ObjectPlan]
) -> list[Failure]:
    """Return the failures without the messages that belong to a single resource.

    That resource shows the message in its own status. Other resources must not show it, because
    they may belong to other tenants.
    """
    subjects_of_resources: set[str] = set()
    for remaining in plans:
        if remaining.blocked:
            subjects_of_resources |= _changed_subjects(remaining)
        elif remaining.changes:
            subjects_of_resources |= _subjects(remaining)
    text = "the run has failed at another resource, whose status says why; it is tried again"
    return [
        replace(failure, message=text)
        if failure.causes and all(cause.object in subjects_of_resources for cause in failure.causes)
        else failure
        for failure in failures
    ]


def _subjects(remaining: ObjectPlan) -> set[str]:
    """Return the Ceph objects that a plan checks or changes, with the parents of changed ones."""
    return {*remaining.checked, *_changed_subjects(remaining)}


def _changed_subjects(remaining: ObjectPlan) -> set[str]:
    return {subject for change in remaining.changes for subject in change.subject.lineage}


def _own_causes(remaining: ObjectPlan, failures: Sequence[Failure]) -> list[Cause]:
    subjects = _subjects(remaining)
    return [cause for cause in causes_of(failures) if cause.object in subjects]


def _explain(
    causes: Sequence[Cause], failures: Sequence[Failure], remaining: Sequence[Change]
) -> str:
    """Return the resource's own errors, or else all errors of the run, or else its pending work."""
    errors = [*map(str, causes)] or [failure.message for failure in failures]
    pending_work = (
        f"{change.action} {change.subject} is still needed: {change.reason}" for change in remaining
    )
    return "; ".join(dict.fromkeys(errors or pending_work))


def build_status(
    state: State, previous: Mapping[str, Any], generation: int, now: datetime
) -> dict[str, Any]:
    """Build the complete new status. Existing fields that we do not manage are preserved."""
    previous_conditions = [dict(condition) for condition in previous.get("conditions") or ()]
    entries = [
        condition_times.condition_entry(*condition)
        for condition in _conditions(state, previous_conditions)
    ]
    managed_types = {entry["type"] for entry in entries} | {
        redundancy.CONDITION,
        replication.CONDITION,
    }
    if state.recent_losses is not None:
        managed_types.add(losses.CODE)
    status = {
        **previous,
        **state.fields,
        "phase": str(state.phase),
        "conditions": [
            *(
                condition
                for condition in previous_conditions
                if condition.get("type") not in managed_types
            ),
            *(
                condition_times.add_or_keep_timestamps(entry, previous_conditions, now)
                for entry in entries
            ),
        ],
    }
    return {**status, "observedGeneration": generation} if state.phase is Phase.READY else status


def _conditions(
    state: State, previous_conditions: Sequence[Mapping[str, Any]]
) -> Iterator[tuple[str, str, str, str]]:
    """Yield (type, status, reason, message) for each status condition of a resource.

    The conditions of the previous status are needed to reset an outdated condition:
    `DeletionIsBlocked` changes to `False` when nothing prevents the deletion any more.
    """
    yield READY, str(state.phase is Phase.READY), REASONS[state.phase], state.message
    if state.risks:
        name, safe, reason, text = state.risks
        yield name, str(safe), reason, text
    if loss_condition := losses.condition(pending=(), earlier=state.recent_losses or ()):
        yield loss_condition
    if replicating := replication.condition(state.replications):
        yield replicating
    deletion_types = {condition[0] for condition in state.deletion_conditions}
    for condition_type, blocked, reason, text in state.deletion_conditions:
        yield condition_type, str(blocked), reason, text
    for condition in previous_conditions:
        condition_type = str(condition.get("type"))
        if (
            condition_type.endswith(DEPENDENTS)
            and condition_type not in deletion_types
            and condition.get("status") == "True"
        ):
            yield (
                condition_type,
                "False",
                _unblocked_reason(condition_type),
                "nothing blocks the deletion any more",
            )


def _unblocked_reason(condition_type: str) -> str:
    contents = condition_type.removesuffix(DEPENDENTS)
    return f"{contents}Empty" if contents else "ObjectHasNoDependents"
