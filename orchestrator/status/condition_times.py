"""Builds `status.conditions` of a CephCluster, in the form that Kubernetes uses.

There is at most one condition of each type, with the time of its last change.

- Progressing, Ready, Deleting: the state of the orchestrator's work, as in Rook
- Healthy: whether Ceph itself reports no problem
- Redundant: which failures can lose the data of the pools
- NewAndEmpty: only present if something in the manifest was recently lost and is recreated empty
- PodsPending: in Kubernetes, only present while pods cannot start, with the reasons
- Replicating: whether pools, directories and zones are copied between sites
- UpToDate: whether the hosts match the manifest
- VolumesServed: in Kubernetes, whether CSI drivers run and know the cluster
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Any

from orchestrator.model.applications import losses, redundancy, replication
from orchestrator.model.facts import Cluster
from orchestrator.model.formats.times import timestamp
from orchestrator.model.names import ClusterKey
from orchestrator.model.stored_requests.records import Loss
from orchestrator.shared import wording

# When a new Rook condition is set, older conditions with one of these reasons or types stay.
SURVIVING_REASONS = frozenset({"ClusterCreated", "ClusterConnected"})
CREATED = "Cluster created successfully"
CONNECTED = "Cluster connected successfully"
_SERVING_TEXTS = {"Ready": CREATED, "Connected": CONNECTED}
"""The conditions that say that the cluster serves, each with its message while it is true."""
_NOT_ANSWERED = "NotAnswered"
_UNANSWERED_TEXT = "the health check gets no answer from the mons"
DELETION_IS_BLOCKED = "DeletionIsBlocked"
PODS_PENDING = "PodsPending"
VOLUMES_SERVED = "VolumesServed"
SURVIVING_TYPES = frozenset(
    {
        "Deleting",
        DELETION_IS_BLOCKED,
        "Healthy",
        "UpToDate",
        PODS_PENDING,
        VOLUMES_SERVED,
        redundancy.CONDITION,
        replication.CONDITION,
        losses.CODE,
    }
)
LONGEST_TEXT = 2000
MOST_CODES = 20


class Cause(StrEnum):
    """The possible values of `reason` in the condition UpToDate."""

    AS_DESCRIBED = "AsDescribed"
    DISKS_REFUSED = "DisksRefused"
    VOLUMES_AT_RISK = "VolumesAtRisk"
    DAEMONS_LEFT_DOWN = "DaemonsLeftDown"
    MGR_MODULES_MISSING = "MgrModulesMissing"
    CHANGES_PENDING = "ChangesPending"
    WAITING = "Waiting"
    BLOCKED = "Blocked"
    RUN_FAILED = "RunFailed"
    MANIFEST_INVALID = "ManifestInvalid"
    DELETING = "ClusterDeleting"


@dataclass(frozen=True, slots=True, kw_only=True)
class Condition:
    """A Rook condition, with the matching values for `phase` and `state` in the status.

    A reconcile pass can succeed and still leave a problem, for example a refused disk. The text of
    `remaining_problem` becomes the message of the condition UpToDate. `lost` lists the objects,
    such as pools, that vanished from Ceph and that the plan recreates. `cause` becomes the reason
    of the condition UpToDate. `outage` says why the cluster serves nobody, if that is so.
    """

    type: str
    status: bool
    reason: str
    message: str
    phase: str
    state: str
    cause: Cause
    remaining_problem: str = ""
    lost: tuple[Loss, ...] = ()
    outage: str = ""


def status_fields(
    condition: Condition, previous_status: Mapping[str, Any], now: datetime
) -> dict[str, Any]:
    """Return the status fields that a new condition sets: phase, state, message and conditions."""
    before = previous_status.get("conditions") or ()
    return {
        "phase": condition.phase,
        "state": condition.state,
        "message": condition.message,
        "conditions": [
            *_surviving_conditions(condition, before, now),
            *_new_entries(condition, before, now),
        ],
    }


def _surviving_conditions(
    new: Condition, old_conditions: Sequence[Mapping[str, Any]], now: datetime
) -> list[dict[str, Any]]:
    """Return the existing conditions that stay in the status when a new condition is added.

    `Ready` stays as in Rook, but is false during an outage.
    """
    is_unanswered = any(entry.get("reason") == _NOT_ANSWERED for entry in old_conditions)
    surviving = []
    for entry in old_conditions:
        is_kept = entry.get("reason") in SURVIVING_REASONS or entry.get("type") in SURVIVING_TYPES
        if not is_kept or entry.get("type") in {new.type, "UpToDate"}:
            continue
        if entry.get("type") == "Ready" and (new.outage or entry.get("status") == "False"):
            outage = new.outage or (_UNANSWERED_TEXT if is_unanswered else "")
            ready = condition_entry("Ready", str(not outage), entry["reason"], outage or CREATED)
            surviving.append(add_or_keep_timestamps(ready, old_conditions, now))
        else:
            surviving.append(dict(entry))
    return surviving


def _new_entries(
    new: Condition, old_conditions: Sequence[Mapping[str, Any]], now: datetime
) -> list[dict[str, Any]]:
    is_up_to_date = new.cause is Cause.AS_DESCRIBED
    text = new.remaining_problem or (
        "the hosts are as the manifest says" if is_up_to_date else new.message
    )
    up_to_date = condition_entry("UpToDate", str(is_up_to_date), new.cause, text)
    rook_entry = condition_entry(new.type, str(new.status), new.reason, new.message)
    return [_with_timestamps(entry, old_conditions, now) for entry in (up_to_date, rook_entry)]


def with_health(
    conditions: Sequence[Mapping[str, Any]], ceph: Mapping[str, Any], now: datetime
) -> list[dict[str, Any]]:
    """Update the conditions Healthy and Ready from `status.ceph`, and return all conditions.

    The message contains only the codes of the health checks, such as OSD_DOWN. Ceph's full texts
    contain changing numbers, and each change would reset `lastTransitionTime`.
    """
    healthy = _healthy_condition(ceph)
    others = (
        _after_answer(entry, now, has_answered=healthy["reason"] != _NOT_ANSWERED)
        for entry in conditions
        if entry.get("type") != "Healthy"
    )
    return [_with_timestamps(healthy, conditions, now), *others]


def _after_answer(entry: Mapping[str, Any], now: datetime, *, has_answered: bool) -> dict[str, Any]:
    """Let Ready follow the mons at once, because the running pass may take minutes to end.

    An outage that a pass has found, such as a shutdown, is left for a pass to end.
    """
    serving_text = _SERVING_TEXTS.get(entry.get("type", ""))
    is_ours = entry.get("message") == _UNANSWERED_TEXT
    if not serving_text or not (is_ours if has_answered else entry.get("status") == "True"):
        return dict(entry)
    text = serving_text if has_answered else _UNANSWERED_TEXT
    changed = condition_entry(entry["type"], str(has_answered), entry["reason"], text)
    return _with_timestamps(changed, (), now)


def with_redundancy(
    conditions: Sequence[Mapping[str, Any]], cluster: Cluster | None, now: datetime
) -> list[Mapping[str, Any]]:
    """Update the condition Redundant. Leave it unchanged if only the pools' usage is unknown.

    Without an answer from the mons it is dropped, because hosts may have failed.
    """
    others = [entry for entry in conditions if entry.get("type") != redundancy.CONDITION]
    if cluster is None:
        return others
    if cluster.pools is None or "pools" not in cluster.df:
        return list(conditions)
    result = redundancy.condition(cluster.pools, cluster)
    if result is None:
        return others
    name, safe, reason, text = result
    entry = condition_entry(name, str(safe), reason, text)
    return [add_or_keep_timestamps(entry, conditions, now), *others]


def with_losses(
    conditions: Sequence[Mapping[str, Any]],
    pending: Sequence[Loss],
    cluster: Cluster,
    now: datetime,
) -> list[Mapping[str, Any]]:
    """Update the condition NewAndEmpty, whose type is `losses.CODE`.

    A loss is an object, such as a pool, that vanished from Ceph. `pending` has the losses that the
    plan is about to recreate. Earlier losses are stored in the mons (`cluster.requests`). Leave the
    condition unchanged if those could not be read.
    """
    if not cluster.requests.are_known:
        return list(conditions)
    others = [entry for entry in conditions if entry.get("type") != losses.CODE]
    earlier = (loss for of_owner in losses.recorded(cluster).values() for loss in of_owner)
    if result := losses.condition(pending, earlier):
        return [add_or_keep_timestamps(condition_entry(*result), conditions, now), *others]
    return others


def _healthy_condition(ceph: Mapping[str, Any]) -> dict[str, str]:
    health, details = str(ceph.get("health", "")), ceph.get("details") or {}
    if "error" in details:
        text = str(details["error"].get("message", ""))
        return condition_entry("Healthy", "Unknown", _NOT_ANSWERED, text)
    codes = sorted(details)
    message = f"{health}: {wording.join_limited(codes, MOST_CODES)}" if codes else health
    reasons = {"HEALTH_OK": "HealthOk", "HEALTH_WARN": "HealthWarning", "HEALTH_ERR": "HealthError"}
    return condition_entry(
        "Healthy", str(health == "HEALTH_OK"), reasons.get(health, "HealthOther"), message
    )


def deletion_blocked_condition(
    key: ClusterKey, dependents: Mapping[str, Sequence[str]]
) -> Condition:
    """Return the condition DeletionIsBlocked, for a cluster that still has dependent resources.

    `dependents` looks like `{"CephBlockPools": ["replicapool"]}`. The condition's message lists
    these resources in the same format as Rook.
    """
    listed = ", ".join(f"{kind}: [{' '.join(names)}]" for kind, names in dependents.items())
    text = f'CephCluster "{key}" will not be deleted until all dependents are removed: {listed}'
    return deletion_condition(blocked=True, reason="ObjectHasDependents", text=text)


def deletion_allowed_condition(key: ClusterKey) -> Condition:
    """Return the condition DeletionIsBlocked=False, for a cluster with no dependent resources."""
    text = f'CephCluster "{key}" has no dependent custom resources blocking deletion'
    return deletion_condition(blocked=False, reason="ObjectHasNoDependents", text=text)


def deletion_condition(*, blocked: bool, reason: str, text: str) -> Condition:
    return Condition(
        type=DELETION_IS_BLOCKED,
        status=blocked,
        reason=reason,
        message=shortened(text),
        phase="Deleting",
        state="Deleting",
        cause=Cause.DELETING,
    )


def find_condition(status: Mapping[str, Any], kind: str) -> Mapping[str, Any]:
    """Find the condition of the given type in the status. Returns {} if there is none."""
    known = status.get("conditions") or ()
    return next((entry for entry in known if entry.get("type") == kind), {})


def is_in_status(condition: Condition, status: Mapping[str, Any]) -> bool:
    """Return whether the status already has this condition and needs no update."""
    existing = find_condition(status, condition.type)
    wanted = (str(condition.status), condition.message)
    return (existing.get("status"), existing.get("message")) == wanted


def condition_entry(condition_type: str, status: str, reason: str, message: str) -> dict[str, str]:
    """Build one item of `status.conditions`, without timestamps."""
    return {
        "type": condition_type,
        "status": status,
        "reason": str(reason),
        "message": shortened(message),
    }


def _with_timestamps(
    entry: Mapping[str, str], old_conditions: Sequence[Mapping[str, Any]], now: datetime
) -> dict[str, Any]:
    """Add `lastHeartbeatTime` and `lastTransitionTime` to a condition.

    The transition time changes only if the condition's status or message has changed. The message
    of UpToDate changes with each step, so there only the status counts.
    """
    stamp = timestamp(now)
    previous = next((old for old in old_conditions if old.get("type") == entry["type"]), {})
    compared = ("status",) if entry["type"] == "UpToDate" else ("status", "message")
    unchanged = bool(previous) and all(previous.get(name) == entry[name] for name in compared)
    since = str(previous.get("lastTransitionTime", stamp)) if unchanged else stamp
    return {**entry, "lastHeartbeatTime": stamp, "lastTransitionTime": since}


def add_or_keep_timestamps(
    entry: Mapping[str, str], old_conditions: Sequence[Mapping[str, Any]], now: datetime
) -> dict[str, Any]:
    """Add timestamps to a condition. If the condition is unchanged, keep its old timestamps."""
    for old in old_conditions:
        if all(old.get(name) == value for name, value in entry.items()):
            return dict(old)
    return _with_timestamps(entry, old_conditions, now)


def shortened(text: str) -> str:
    """Return the text, or its beginning with a mark if it is too long for a status."""
    return text if len(text) <= LONGEST_TEXT else f"{text[: LONGEST_TEXT - 1]}…"
