"""Plans `orchestrator delete`, which deletes pools and other resources outside Kubernetes.

The user must list each resource in the command. We delete only resources that we created.

Removing a resource from the manifest does not delete it, because an editing mistake must never
destroy data. The plan then only shows the delete command in a notice.

Each `Kind` supplies the functions that are used here: `created_objects` lists the resources that we
created, `remove` plans the removal of one, and `name_in_ceph` gives its name in Ceph. `needed_by`
maps each dependent kind to its field that refers to this kind, and `refers_to` reads such a field.

A `Child` is a resource that belongs to a CephCluster, and `CHILDREN` lists the kinds of these.
"""

from collections.abc import Iterator, Sequence
from typing import Any

from orchestrator.kinds import all_resources, dependents
from orchestrator.kinds.references import referenced_names
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.facts import Facts
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.objects import Child, Children, Objects
from orchestrator.model.plan import ObjectPlan, Reason
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.proposals import NOTHING, Proposal

Identity = tuple[str, str]
DELETABLE = tuple(kind for kind in CHILDREN if kind.created_objects and kind.remove)


def kind_and_ceph_name(child: Child[Any]) -> Identity:
    """Return the resource's kind and its name in Ceph."""
    return child.key.kind, _kind(child).name_in_ceph(child)


def label(child: Child[Any]) -> str:
    """Return the resource's name for `orchestrator delete`, such as `CephBlockPool/replicapool`."""
    return _kind(child).label(child)


def _kind(child: Child[Any]) -> Kind:
    return next(kind for kind in CHILDREN if kind.name == child.key.kind)


def created_resources(facts: Facts) -> Children:
    """Return the pools and other resources that we created and that still exist in Ceph."""
    resources: list[Child[Any]] = []
    for kind in DELETABLE:
        if kind.created_objects:
            resources += kind.created_objects(facts)
    return tuple(resources)


def deletable_resources(wanted: Objects, facts: Facts) -> Children:
    """Return the resources that a user can name in `orchestrator delete`.

    These are the resources in the manifest and those that we created earlier. Kinds that cannot be
    deleted are left out.
    """
    resources = {kind_and_ceph_name(child): child for child in created_resources(facts)}
    deletable_kinds = {kind.name for kind in DELETABLE}
    for child in wanted.children:
        if child.key.kind in deletable_kinds:
            resources[kind_and_ceph_name(child)] = child  # the manifest's version wins
    return tuple(resources.values())


def report_removed_from_manifest(inputs: Inputs) -> Proposal:
    """Give one notice for the resources that were removed from the manifest.

    This covers only resources that we created and that still exist in Ceph.
    """
    facts = inputs.views.all_in_service
    if facts.platform.has_api_server:
        return NOTHING  # in Kubernetes, users delete resources with kubectl
    in_manifest = {kind_and_ceph_name(child) for child in inputs.objects.children}
    unlisted = (
        child for child in created_resources(facts) if kind_and_ceph_name(child) not in in_manifest
    )
    labels = list(map(label, unlisted))
    return Proposal(notices=(_unlisted_notice(labels),)) if labels else NOTHING


def _unlisted_notice(labels: Sequence[str]) -> Reason:
    text = (
        f"{len(labels)} resources are no longer in the manifest, and stay in Ceph. To delete them"
        if len(labels) > 1
        else f"{labels[0]} is no longer in the manifest, and stays in Ceph. To delete it"
    )
    text += f", run `orchestrator delete {' '.join(labels)}` with the same -f and -i"
    return Reason(code="NotInManifest", message=text)


def propose_deletion(inputs: Inputs, to_delete: Sequence[Child[Any]]) -> Proposal:
    """Propose the step that deletes the given resources: all of them, or none.

    A blocked removal may list its changes, so that its resource still counts as one that exists.
    """
    wanted, facts = inputs.objects, inputs.views.all_in_service
    if inputs.layout.admin_host is None:  # no host can run Ceph's commands
        return NOTHING
    removal_plans = [(child, _removal_plan(child, facts)) for child in sort_for_deletion(to_delete)]
    refused = (
        *_refuse_foreign_resources(removal_plans, facts),
        *_refuse_if_depended_on(removal_plans, wanted, facts),
    )
    step = all_resources.merge_into_step([removal for _, removal in removal_plans], inputs.layout)
    blocked = tuple(reason for _, removal in removal_plans for reason in removal.blocked)
    to_remove = [child for child, removal in removal_plans if removal.changes]
    # `source` is the file from which a resource was read, so it is set for those in the manifest.
    still_in_manifest = [label(child) for child in to_remove if child.source]
    notices = [notice for _, removal in removal_plans for notice in removal.notices]
    for child in to_remove:
        notices += dependents.notices(_kind(child), child, facts)
    if still_in_manifest:
        notices.append(_still_in_manifest_notice(still_in_manifest))
    return Proposal(
        steps=(step,) if step and not (refused or blocked) else (),
        blocked=(*refused, *blocked),
        notices=tuple(notices),
    )


def sort_for_deletion(resources: Sequence[Child[Any]]) -> list[Child[Any]]:
    """Sort resources so that each resource is deleted before the resources it depends on."""
    return sorted(resources, key=lambda child: _deletion_rank(child.key.kind))


def _deletion_rank(name: str) -> int:
    """Return a resource kind's position in the deletion order. Lower numbers are deleted first.

    The result is 0 if nothing depends on the kind. Otherwise it is higher than the numbers of all
    dependent kinds. For example, a CephObjectStore is deleted before its CephObjectZone.
    """
    dependent_kinds = next((kind.needed_by for kind in CHILDREN if kind.name == name), ())
    return max((1 + _deletion_rank(dependent) for dependent in dependent_kinds), default=0)


def _removal_plan(child: Child[Any], facts: Facts) -> ObjectPlan:
    remove = _kind(child).remove
    return remove(child, facts) if remove else ObjectPlan()


def _refuse_foreign_resources(
    removal_plans: Sequence[tuple[Child[Any], ObjectPlan]], facts: Facts
) -> Iterator[Reason]:
    """Refuse to delete resources that we did not create, even if the manifest describes them."""
    created_by_us = {kind_and_ceph_name(child) for child in created_resources(facts)}
    for child, plan in removal_plans:
        if plan.changes and kind_and_ceph_name(child) not in created_by_us:
            what = ", ".join(change.subject for change in plan.changes)
            text = f"{label(child)} was not made here, so it is not deleted. If nobody needs it, "
            yield Reason(
                code="NotMadeHere", message=f"{text}delete it with Ceph's commands: {what}"
            )


def _refuse_if_depended_on(
    removal_plans: Sequence[tuple[Child[Any], ObjectPlan]], wanted: Objects, facts: Facts
) -> Iterator[Reason]:
    """Refuse to delete a resource that has dependents, unless the dependents are deleted too.

    A resource whose removal plan has no changes has nothing in Ceph, so it does not count.
    """
    deleted = {kind_and_ceph_name(child) for child, _ in removal_plans}
    remaining = [
        child
        for child in deletable_resources(wanted, facts)
        if kind_and_ceph_name(child) not in deleted
    ]
    for child, plan in removal_plans:
        labels = [
            label(other)
            for other in remaining
            if _depends_on(other, child) and _removal_plan(other, facts).changes
        ]
        if plan.changes and labels:
            text = f"{label(child)} is needed by {', '.join(labels)}. Delete these first, or name "
            yield Reason(code="ObjectHasDependents", message=f"{text}them in the same command")


def _depends_on(dependent: Child[Any], child: Child[Any]) -> bool:
    field_by_kind = _kind(child).needed_by
    if dependent.key.kind not in field_by_kind:
        return False
    reference = _kind(dependent).refers_to(dependent, field_by_kind[dependent.key.kind])
    return child.key.name in referenced_names(reference)


def _still_in_manifest_notice(labels: Sequence[str]) -> Reason:
    verb, pronoun = ("are", "them") if len(labels) > 1 else ("is", "it")
    text = f"{', '.join(labels)} {verb} still in the manifest: the next run makes {pronoun} again, "
    text += f"without any data that is deleted now. Remove {pronoun} there too"
    return Reason(code="StillInManifest", message=text)
