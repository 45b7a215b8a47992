"""Plans the Deployments of COSI drivers and NVMe-oF gateways. Both exist only in Kubernetes.

A workload is one such Deployment. In the facts, it has these fields:

- `problem`: why its pod is not ready; empty if it is ready
- `config_hash`: the hash of the settings that we last applied; `hashed_settings` has these settings
  as texts
- `drifted`: its parts that are missing or were edited by hand
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from orchestrator.kinds import pod_daemons
from orchestrator.model.applications.workloads import Workload
from orchestrator.model.daemons.directive import Suspension
from orchestrator.model.derived import derived, grouped
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Children
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.daemons import postponed_edits
from orchestrator.planning.options import config_hashes

_ROLE_VARIABLE = "workloads_wanted"

Entry = Mapping[str, Any]
"""One workload as input for the Ansible module `ceph_kubernetes_workload`."""


def plan_each(
    children: Children, facts: Facts, plan_one: Callable[[Child[Any]], ObjectPlan], alternative: str
) -> ObjectPlan:
    """Plan each resource with `plan_one`, and merge the plans.

    Outside Kubernetes, these resources are not supported, so each gets only a notice. The notice
    suggests the `alternative`.
    """
    active = [child for child in children if not child.deleting]
    if not facts.platform.places_daemons:  # not in Kubernetes
        return ObjectPlan(notices=tuple(_no_equivalent(child, alternative) for child in active))
    plans = [plan_one(child).assigned_to(child.key) for child in active]
    entries: list[Entry] = []
    for child_plan in plans:
        for variables in child_plan.roles.values():
            entries += variables[_ROLE_VARIABLE]
    return ObjectPlan(
        changes=tuple(change for child_plan in plans for change in child_plan.changes),
        roles=_roles(entries),
        blocked=tuple(reason for child_plan in plans for reason in child_plan.blocked),
        notices=tuple(reason for child_plan in plans for reason in child_plan.notices),
    )


def _roles(entries: Sequence[Entry]) -> dict[str, dict[str, Any]]:
    return {"workloads": {_ROLE_VARIABLE: list(entries)}} if entries else {}


def _no_equivalent(child: Child[Any], alternative: str) -> Reason:
    text = f"{label(child)} has no equivalent on hosts, so nothing is made of it: {alternative}"
    return Reason(code="NoEquivalentOnHosts", message=text, object=child.key)


def label(child: Child[Any]) -> str:
    return f"{child.key.kind} {child.key.name}"


def describe(child: Child[Any], name: str, settings: Entry, depends_on: object = None) -> Entry:
    """Describe a workload as input for the Ansible module `ceph_kubernetes_workload`.

    `depends_on` has the cluster's settings that affect the pod.
    """
    owner = pod_daemons.describe_owner(child, child.spec, min_available=0)
    entry = {"name": name, "object": owner, "settings": dict(settings)}
    return {**entry, "record": config_hashes.hash_with_settings(**entry, cluster=depends_on)}


def existing(child: Child[Any], facts: Facts) -> dict[str, Workload]:
    return {
        workload.name: workload
        for workload in _by_owner(facts).get((child.key.kind, child.key.name), ())
    }


@derived
def _by_owner(facts: Facts) -> Mapping[tuple[str, str], Sequence[Workload]]:
    workloads = (workload for host in facts.hosts.values() for workload in host.workloads)
    return grouped(workloads, lambda workload: (workload.kind, workload.owner))


def plan(
    child: Child[Any], wanted: Sequence[Entry], facts: Facts, *, may_restart: bool = True
) -> ObjectPlan:
    """Plan the Deployments of one resource, such as an NVMe-oF gateway.

    The Deployments in `wanted` are created or updated, and the others are removed. After all
    changes are made, the plan still reports "waiting" until the pods are ready.

    If `may_restart` is false, updates are postponed: the pods must wait for their turn in an
    upgrade of Ceph.
    """
    present = existing(child, facts)
    pending = list(_creations_and_updates(child, wanted, present, may_restart=may_restart))
    surplus = present.keys() - {entry["name"] for entry in wanted}
    # Remove a surplus pod that is serving only when all remaining pods are up to date and ready.
    all_ready = not pending and not any(_is_starting(present[entry["name"]]) for entry in wanted)
    pending += [
        _removal(child, name)
        for name in sorted(surplus)
        if not present[name].has_do_not_reconcile_label and (all_ready or present[name].problem)
    ]
    starting = [
        _not_ready_reason(workload) for workload in present.values() if _is_starting(workload)
    ]
    postponed = _postponed_changes(wanted, present, may_restart=may_restart)
    return ObjectPlan(
        changes=tuple(change for change, _ in pending),
        roles=_roles([entry for _, entry in pending]),
        blocked=() if pending else (*starting, *postponed),
        notices=tuple(
            _skipped_notice(workload)
            for workload in present.values()
            if workload.has_do_not_reconcile_label
        ),
    )


def plan_removal(child: Child[Any], facts: Facts) -> ObjectPlan:
    removals = [_removal(child, name) for name in existing(child, facts)]
    return ObjectPlan(
        changes=tuple(change for change, _ in removals),
        roles=_roles([entry for _, entry in removals]),
    )


def _creations_and_updates(
    child: Child[Any],
    wanted: Sequence[Entry],
    present: Mapping[str, Workload],
    *,
    may_restart: bool,
) -> Iterator[tuple[Change, Entry]]:
    """Yield the workloads to create or update.

    An update restarts a pod. So that clients can always connect, we restart working pods one at
    a time, and only while the other pods are ready.
    """
    may_stop = not any(
        _is_starting(present[entry["name"]]) for entry in wanted if entry["name"] in present
    )
    for entry in wanted:
        workload = present.get(entry["name"])
        if workload is None:
            yield _change(Action.CREATE, entry["name"], f"{label(child)} asks for it"), entry
            continue
        why = _difference(workload, entry)
        if why and may_restart and (may_stop or workload.problem):
            may_stop = False
            yield _change(Action.UPDATE, entry["name"], why), entry


def _postponed_changes(
    wanted: Sequence[Entry], present: Mapping[str, Workload], *, may_restart: bool
) -> Iterator[Reason]:
    """Yield a reason for each Deployment that differs from the manifest and must stay as it is."""
    records = {entry["name"]: entry["record"] for entry in wanted}
    for name, workload in present.items():
        is_edited = workload.config_hash != records.get(name)
        if workload.has_do_not_reconcile_label:
            if is_edited and workload.config_hash:
                yield postponed_edits.reason(f"Deployment {name}", Suspension.LABEL)
        elif not may_restart and (is_edited or workload.drifted):
            yield postponed_edits.reason(f"Deployment {name}", postponed_edits.UPGRADE_ORDER)


def _difference(workload: Workload, entry: Entry) -> str:
    """Return the plan's text for how a Deployment differs from `entry`, or "" if it does not."""
    if workload.has_do_not_reconcile_label:
        return ""
    wanted_hash = entry["record"]
    differences = []
    if workload.config_hash != wanted_hash:
        differences.append(config_hashes.compare(wanted_hash, workload.hashed_settings)[0])
    return ", ".join((*differences, *workload.drifted))


def _removal(child: Child[Any], name: str) -> tuple[Change, Entry]:
    owner = {"kind": child.key.kind, "name": child.key.name}
    change = _change(Action.REMOVE, name, f"{label(child)} does not ask for it")
    return change, {"name": name, "object": owner, "state": "absent"}


def _change(action: Action, name: str, reason: str) -> Change:
    return Change(action=action, subject=Subject(Noun.DEPLOYMENT, name), reason=reason)


def _is_starting(workload: Workload) -> bool:
    return bool(workload.problem) and not workload.has_do_not_reconcile_label


def _not_ready_reason(workload: Workload) -> Reason:
    text = f"the pod of Deployment {workload.name} is not ready: {workload.problem}"
    return Reason(code="WorkloadWaits", message=text, transient=True)


def _skipped_notice(workload: Workload) -> Reason:
    text = f"Deployment {workload.name} is marked do-not-reconcile, so it stays as it is"
    return Reason(code="WorkloadLeftAlone", message=text)
