"""Saves a plan in a file, and checks that a later run does no more than that file shows."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from orchestrator.console import documents
from orchestrator.kinds import descriptions
from orchestrator.model import terms
from orchestrator.model.descriptions import Fields
from orchestrator.model.facts import DaemonType
from orchestrator.model.formats.raw import items_at, mapping_at, text_at
from orchestrator.model.objects import Objects
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, Plan
from orchestrator.reconcile import one_round
from orchestrator.shared import redact
from orchestrator.shared.wording import join_limited
from orchestrator.workstation.on_hosts import Workstation

_FORMAT = "ceph-orchestrator/plan/1"
_REPAIRS = frozenset({Action.START, Action.REPAIR, Action.ACTIVATE})


class NoSavedPlanError(Exception):
    """The file was not written by `plan --save`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedPlan:
    """`described` has the description of each object, and `signatures` identifies each change."""

    cluster: str
    described: dict[str, Fields]
    signatures: frozenset[str]


def document(workstation: Workstation, plan: Plan) -> dict[str, Any]:
    """Return the content of the file. `plan` is there for people and their tools to read."""
    changes = (*plan.changes, *plan.postponed)
    signatures = {terms.signature(change) for change in changes}
    if plan.upgrade:
        signatures.add(terms.upgrade_signature(plan.upgrade.target))
    if any(change.action is Action.ROTATE for change in changes):
        signatures.add(terms.ROTATION)
    return {
        "format": _FORMAT,
        "cluster": _cluster_name(workstation, plan),
        "plan": documents.plan_document(plan),
        "described": _described(workstation),
        "signatures": sorted(signatures),
    }


def read(path: Path) -> SavedPlan:
    try:
        stored = json.loads(path.read_bytes())
    except (OSError, ValueError) as error:
        raise NoSavedPlanError(str(error)) from error
    if text_at(stored, "format") != _FORMAT:
        raise NoSavedPlanError("it is another kind of file")
    described = mapping_at(stored, "described")
    return SavedPlan(
        cluster=text_at(stored, "cluster"),
        described={name: mapping_at(described, name) for name in described},
        signatures=frozenset(items_at(stored, "signatures", str)),
    )


def differences(saved: SavedPlan, workstation: Workstation, plan: Plan) -> Iterator[str]:
    """Yield what has changed since the plan was saved. Work that is done by now does not count."""
    cluster = _cluster_name(workstation, plan)
    if saved.cluster != cluster:
        yield f"it is for {saved.cluster}, and this is {cluster}"
        return
    described = _described(workstation)
    for name in sorted({*described, *saved.described}):
        now = described.get(name, {})
        before = saved.described.get(name, {})
        if paths := sorted(path for path in {*now, *before} if now.get(path) != before.get(path)):
            yield f"the {name} has changed: {join_limited(paths)}"
    if plan.upgrade and terms.upgrade_signature(plan.upgrade.target) not in saved.signatures:
        yield f"it does not show the upgrade to Ceph {plan.upgrade.target}"
    steps = (step for step in plan.steps if step.phase is not Phase.BUDGETS)
    for change in (change for step in steps for change in step.changes):
        is_shown = terms.signature(change) in saved.signatures
        is_part_of_upgrade = bool(plan.upgrade) and change.action is Action.UPGRADE
        if not (is_shown or _is_repair(change) or is_part_of_upgrade):
            yield f"it does not show: {change.action} {change.subject} ({change.reason})"


def _is_repair(change: Change) -> bool:
    is_failover = change.subject.noun is DaemonType.MON and change.action is not Action.UPDATE
    return change.action in _REPAIRS or is_failover


def _cluster_name(workstation: Workstation, plan: Plan) -> str:
    return f"{workstation.cluster.key} ({plan.fsid or 'not created yet'})"


def _described(workstation: Workstation) -> dict[str, Fields]:
    """Describe the manifests. A file may be shared, so it gets no digest of a Secret."""
    cluster = workstation.cluster
    dependencies = workstation.dependencies
    facts, _ = one_round.get_or_gather_facts(cluster.key, dependencies, cluster)
    objects = Objects(cluster=cluster, children=dependencies.children(cluster))
    described: dict[str, Fields] = {}
    for name, fields in descriptions.of_files(objects, facts).items():
        if not name.startswith("Secret/"):
            described[name] = {path: fields[path] for path in fields if not redact.is_secret(path)}
    return described
