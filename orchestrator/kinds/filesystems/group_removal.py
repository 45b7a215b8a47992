"""Plans the removal of the subvolume group of a deleted CephFilesystemSubVolumeGroup.

We remove only a group that is marked as ours in the mons' config-key store. Such a mark is called a
record, and has the key `CephFilesystemSubVolumeGroup/<filesystem>/<group>`.
`cluster.creation_markers` has all records, or is None if they could not be read.
"""

from collections.abc import Iterator

from orchestrator.kinds import takeover
from orchestrator.kinds.filesystems import groups
from orchestrator.kinds.filesystems.group_spec import GroupSpec
from orchestrator.kinds.pools.removal import FORCED
from orchestrator.model.facts import Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan
from orchestrator.model.subjects import Noun, Subject


def plan(child: Child[GroupSpec], facts: Facts) -> ObjectPlan:
    """Return the plan that removes the subvolume group.

    The Ansible role refuses to remove a group that has subvolumes. The plan is empty if the
    filesystem no longer exists.
    """
    cluster = facts.cluster
    if cluster is None or cluster.creation_markers is None or cluster.filesystems is None:
        return ObjectPlan(blocked=(groups.UNKNOWN,))
    if blockers := groups.mgr_module_blockers(child, facts):
        return ObjectPlan(blocked=blockers)
    name = groups.group_name(child)
    filesystem = child.spec.filesystem_name
    # `FORCED` is the annotation that forces the deletion of other kinds of resources.
    hint = f" ({FORCED} has no effect on groups)" if child.annotations.get(FORCED) == "true" else ""
    change = Change(
        action=Action.REMOVE,
        subject=Subject(Noun.GROUP, name, Subject(Noun.FILESYSTEM, filesystem)),
        reason=f"it goes with its quota; a group with subvolumes stays{hint}",
    )
    entry = {"name": name, "filesystem": filesystem}
    if hint:
        entry["hint"] = hint
    roles = {"subvolume_groups": {"subvolume_groups_removed": [entry]}}
    if groups.record_key(child) in groups.stored_records(cluster):
        return ObjectPlan(changes=(change,), roles=roles)
    if any(existing.name == filesystem for existing in cluster.filesystems):
        # The group is not ours, so it stays in Ceph. The role runs only as a check, which fails
        # while clients have data in the group.
        return takeover.leave_in_ceph(change.subject, checks=roles)
    return ObjectPlan()


def qualified_name(child: Child[GroupSpec]) -> str:
    """Return `<filesystem>/<group>`. A group's name is unique only within its filesystem."""
    return groups.record_key(child).removeprefix(f"{groups.KIND}/")


def created_groups(facts: Facts) -> Iterator[Child[GroupSpec]]:
    """Yield a CephFilesystemSubVolumeGroup for each subvolume group that we created."""
    for record_key in groups.stored_records(facts.cluster) if facts.cluster else ():
        filesystem, _, group = record_key.removeprefix(f"{groups.KIND}/").partition("/")
        key = ObjectKey(groups.KIND, facts.namespace, group)
        if not takeover.was_taken_over(record_key, facts.cluster):
            yield Child(key=key, spec=GroupSpec(filesystem_name=filesystem))
