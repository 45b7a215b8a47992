"""Finds what the mons must remember about the manifests, and do not have yet.

That is which fields may act, which plans are approved, and who has applied which description. These
entries change nothing in Ceph, so they are no step of the plan.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from orchestrator.kinds import descriptions
from orchestrator.model import new_fields, terms
from orchestrator.model.descriptions import CLUSTER, Applied, Fields, label, undone_fields
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Approval, Plan
from orchestrator.model.stored_requests import StoredRequests
from orchestrator.reconcile.memory import Memory, ObjectDeletion

Entries = dict[str, Any]
_SHOWN_WRITES = 5


@dataclass(frozen=True)
class Records:
    """Compares one writer's objects with the entries that the mons have in `facts`."""

    objects: Objects
    facts: Facts
    memory: Memory

    @cached_property
    def _descriptions(self) -> Mapping[str, Fields]:
        """The descriptions that this run applies, by label. The operator records none."""
        mode = self.memory.mode
        if self.memory.seen_descriptions is None:
            return {}
        if isinstance(mode, ObjectDeletion):
            # An empty description keeps a writer with older files from creating the object again.
            return {label(child.key): {} for child in mode.objects}
        return {} if mode else descriptions.of_files(self.objects, self.facts)

    def missing(self, plan: Plan, writer: Applied) -> Entries:
        """Return the entries to write, by key. `writer` has the fsid, our name and the time."""
        cluster, facts, memory = self.objects.cluster, self.facts, self.memory
        if isinstance(memory.mode, ObjectDeletion) and plan.converged:
            return dict(_applied(self._descriptions, facts, {}, writer))
        if memory.mode or cluster.deleting:
            return {}
        seen = memory.seen_descriptions or {}
        return {
            **new_fields.record(cluster, facts, is_new_cluster=memory.is_new_cluster),
            **dict(_ended_approvals(self.objects, facts, seen)),
            **approvals(plan.approvals, terms.approved_plans(cluster.annotations), facts, writer),
            **dict(_applied(self._descriptions, facts, seen, writer)),
        }

    def matching(self, current: Mapping[str, Applied]) -> dict[str, Applied]:
        """Return those of the mons' descriptions that this run has applied too."""
        return {
            name: applied
            for name, applied in current.items()
            if applied.fields == self._descriptions.get(name)
        }


def approvals(
    waiting: Iterable[Approval], ids: Collection[str], facts: Facts, writer: Applied
) -> Entries:
    """Return the entries that approve the plans with these ids."""
    entries = {}
    for approval in (approval for approval in waiting if approval.id in ids):
        for name, signatures in approval.signatures.items():
            earlier, version = facts.requests.approved.get(name), approval.versions[name]
            kept = earlier.signatures if earlier and earlier.version == version else ()
            entries[StoredRequests.approved.key(name)] = {
                "plan": approval.id,
                "version": version,
                "signatures": sorted({*kept, *signatures}),
                "by": writer.by,
                "at": writer.at,
            }
    return entries


def _ended_approvals(
    objects: Objects, facts: Facts, seen: Mapping[str, Applied]
) -> Iterator[tuple[str, Any]]:
    """End the approvals of edited objects, which would hold again if the same edit came back."""
    given = {name: record for name, record in facts.requests.approved.items() if record.signatures}
    if not given:
        return
    versions = descriptions.versions(objects, facts)
    if facts.platform.has_api_server:  # this pass does not see the Secrets of resources
        versions = {CLUSTER: versions[CLUSTER]}
    outdated = descriptions.conflicts(objects, facts, seen) if seen else {}
    for name in (given.keys() & versions.keys()) - outdated.keys():
        if given[name].version != versions[name]:
            yield StoredRequests.approved.key(name), {"plan": given[name].plan}


def _applied(
    own: Mapping[str, Fields], facts: Facts, seen: Mapping[str, Applied], writer: Applied
) -> Iterator[tuple[str, Any]]:
    for name, fields in own.items():
        current = facts.requests.applied.get(name)
        is_current = current is not None and current.fields == fields
        if not (is_current or undone_fields(fields, seen.get(name), current)):
            record = replace(writer, fields=fields, serial=current.serial + 1 if current else 1)
            yield StoredRequests.applied.key(name), record.document


def with_entries(facts: Facts, entries: Entries) -> Facts:
    """Return the facts as they are once the mons have these entries."""
    if facts.cluster is None:
        return facts
    return replace(facts, cluster=facts.cluster.with_stored(entries))


def into_status(status: Mapping[str, Any], facts: Facts) -> dict[str, Any]:
    """Return the status with `overview.applied`: who has applied the newest descriptions."""
    by_write: dict[tuple[str, str], list[str]] = {}
    for name, record in sorted(facts.requests.applied.items()):
        if record.fields:
            by_write.setdefault((record.at, record.by), []).append(
                f"{name} (version {record.serial})"
            )
    writes = [
        {"at": at, "by": by, "count": len(names), "objects": names[:_SHOWN_WRITES]}
        for (at, by), names in sorted(by_write.items(), reverse=True)[:_SHOWN_WRITES]
    ]
    if not writes:
        return dict(status)
    return {**status, "overview": {**status.get("overview", {}), "applied": writes}}


def with_waiting_plans(status: Mapping[str, Any], waiting: Sequence[Approval]) -> dict[str, Any]:
    """Return the status with the plans that await approval. Its message may be that of a step."""
    overview = {**status.get("overview", {})}
    overview.pop(terms.WAITING_PLANS, None)
    if waiting:
        overview[terms.WAITING_PLANS] = [
            {"id": approval.id, "message": approval.reason.message} for approval in waiting
        ]
    return {**status, "overview": overview}
