"""Plans what must be removed after a CephFilesystem was deleted.

The plan removes the filesystem, its pools, and its MDS daemons with their users and options.

Each pool has an owner tag that says which resource created it or took it over. In Kubernetes
(`deletes_like_rook`), a filesystem that we do not manage stays in Ceph.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.kinds import known, takeover
from orchestrator.kinds.daemon_sets import on_hosts
from orchestrator.kinds.filesystems import mds, mirroring, planning
from orchestrator.kinds.filesystems.spec import FilesystemSpec, MetadataServer, NamedPool
from orchestrator.kinds.pools import owners
from orchestrator.kinds.pools.removal import data_loss_message
from orchestrator.kinds.pools.spec import Replicated
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, DaemonType, Facts, Filesystem
from orchestrator.model.names import HostName, ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.mgrs import failed_modules

ROLE, VARIABLE = "filesystems", "filesystems_removed"


def plan(child: Child[FilesystemSpec], facts: Facts) -> ObjectPlan:
    """Return the plan that removes the filesystem of a deleted CephFilesystem.

    If the filesystem has subvolumes, the Ansible role refuses the removal. Everything stays,
    including the MDS daemons.

    Otherwise the MDS daemons are removed. The filesystem and its pools are removed too, except in
    two cases:

    - The manifest sets `preserveFilesystemOnDelete` or `preservePoolsOnDelete`.
    - The manifest has no `dataPools`.
    """
    cluster = facts.cluster
    if cluster is None or cluster.filesystems is None or cluster.pools is None:
        return ObjectPlan(blocked=(planning.UNKNOWN,))
    name, spec = child.key.name, child.spec
    asks_to_preserve = spec.preserve_filesystem_on_delete or spec.preserve_pools_on_delete
    is_preserved = asks_to_preserve or not spec.data_pools
    storage = () if is_preserved else tuple(_storage_to_delete(child, facts, cluster))
    # `known` looks up what exists in Ceph, according to the facts.
    existing = known.filesystems(cluster).get(name)
    if existing and existing.active:
        # The role needs the mgr module `volumes` to list subvolumes, so it must not have failed.
        purpose = f"the search for subvolumes before filesystem {name} is deleted"
        if blockers := failed_modules.blocking_reasons(facts, "volumes", purpose):
            return ObjectPlan(blocked=blockers)
    if facts.platform.deletes_like_rook and existing and not planning.is_managed(existing, cluster):
        return _leave_in_ceph(existing, facts, cluster)
    role_input: dict[str, Any] = {
        # With an empty name, the role removes only the MDS daemons.
        "name": name if storage or existing else "",
        "preserve": is_preserved,
        "pools": [subject.name for subject in storage if subject.noun is Noun.POOL],
    }
    if storage and mirroring.target_of(child).stored_settings(facts):
        role_input["mirrored"] = True  # we have set up mirroring, so the role turns it off first
    role_input |= _mds_leftovers(name, facts, cluster)
    entities = (*role_input["users"], *(option["section"] for option in role_input["settings"]))
    # The plan shows each MDS user and config section as a generic `Noun.PART`.
    daemons = (Subject(DaemonType.MDS, daemon["id"]) for daemon in role_input["mds"])
    subjects = (*storage, *daemons, *(Subject(Noun.PART, entity) for entity in entities))
    changes = tuple(
        Change(action=Action.REMOVE, subject=subject, reason=_reason(subject, child, cluster))
        for subject in dict.fromkeys(subjects)
    )
    return ObjectPlan(
        changes=changes,
        # The role checks the filesystem first. If that check fails, it explains skipped changes.
        checked=mirroring.target_of(child).subject.lineage,
        roles={ROLE: {VARIABLE: [role_input]}} if changes else {},
        hosts=_mds_hosts(name, facts) if changes else {},
        blocked=_unreachable_mds_blockers(child.key, facts),
    )


def _unreachable_mds_blockers(key: ObjectKey, facts: Facts) -> tuple[Reason, ...]:
    kind = DaemonType.MDS
    with_prefix = on_hosts.ids_with_keys(kind, f"{key.name}-", facts)
    ids = [mds_id for mds_id in with_prefix if mds.belongs_to_filesystem(key.name, mds_id)]
    return on_hosts.deletion_blockers(key, kind, ids, facts.daemons(kind), facts)


def _mds_hosts(filesystem: str, facts: Facts) -> dict[HostName, dict[str, Any]]:
    """Return the hosts on which the role must remove an MDS. They need no extra variables."""
    if facts.platform.places_daemons:  # in Kubernetes
        return {}
    return {
        host.name: {}
        for host, daemon in facts.daemons(DaemonType.MDS)
        if mds.belongs_to_filesystem(filesystem, daemon.id)
    }


def _leave_in_ceph(filesystem: Filesystem, facts: Facts, cluster: Cluster) -> ObjectPlan:
    """Plan to leave a filesystem that we do not manage in Ceph, after a check for subvolumes.

    Subvolumes still block the deletion, because Kubernetes deletes Rook's MDS pods together with
    the resource.
    """
    name = filesystem.name
    if cluster.creation_markers is None:  # the markers of what we created could not be read
        return ObjectPlan(blocked=(planning.UNKNOWN,))
    if filesystem.ranks and not filesystem.active and _mds_leftovers(name, facts, cluster)["mds"]:
        text = f"filesystem {name} has no active MDS, which could tell whether it has subvolumes"
        return ObjectPlan(blocked=(Reason(code="FilesystemWaits", message=text, transient=True),))
    checks = {ROLE: {VARIABLE: [{"name": name, "preserve": True}]}}
    return takeover.leave_in_ceph(Subject(Noun.FILESYSTEM, name), checks=checks)


def _reason(subject: Subject, child: Child[FilesystemSpec], cluster: Cluster) -> str:
    if subject.noun is Noun.POOL:
        return data_loss_message([subject.name], cluster)
    if subject.noun is Noun.FILESYSTEM:
        return "all its files are lost; only subvolumes would prevent that"
    return f"it goes with {child.key}"


def created_filesystems(facts: Facts) -> Iterator[Child[FilesystemSpec]]:
    """Yield a CephFilesystem for each filesystem that we created.

    The owner tags of the pools show which filesystems these are.
    """
    if facts.cluster is None:
        return
    for name in owners.creator_names(planning.KIND, facts.cluster):
        created = owners.created_pools(planning.KIND, name, facts.cluster)
        if planning.was_created_by_others(name, facts.cluster):
            continue
        # The spec is only used to plan a removal, so the replica and MDS counts are placeholders.
        copies = Replicated(size=1)
        pools = tuple(NamedPool(name=pool.name, replicated=copies) for pool in created)
        spec = FilesystemSpec(
            metadata_pool=pools[0],
            data_pools=pools,
            metadata_server=MetadataServer(active_count=1),
            preserve_pool_names=True,
            preserve_filesystem_on_delete=owners.must_preserve(created),
        )
        child = Child(key=ObjectKey(planning.KIND, facts.namespace, name), spec=spec)
        if plan(child, facts).changes:
            yield child


def _storage_to_delete(
    child: Child[FilesystemSpec], facts: Facts, cluster: Cluster
) -> Iterator[Subject]:
    """Yield the filesystem and the pools to delete.

    A pool must belong to the CephFilesystem and have no other use. Outside Kubernetes, it must
    also be a pool that we created.

    In Kubernetes, somebody else may have created the pool. Such a pool must be empty or attached
    to the filesystem. In a detached pool, the Ansible role would overlook data, because it checks
    only the filesystem's subvolumes.
    """
    name, spec = child.key.name, child.spec
    existing = known.filesystems(cluster).get(name)
    if existing:
        yield Subject(Noun.FILESYSTEM, name)
    candidate_names = {
        *(pool.name for pool in planning.wanted_pools(name, spec)),
        *_pools(existing),
    }
    list_our_pools = (
        owners.managed_pools if facts.platform.deletes_like_rook else owners.created_pools
    )
    for pool in list_our_pools(planning.KIND, name, cluster):
        hides_no_data = pool.name in _pools(existing) or owners.is_disposable(pool, cluster)
        other_filesystems = _filesystems_by_pool(cluster).get(pool.name, set()) - {name}
        is_only_for_cephfs = set(pool.applications) <= {planning.APPLICATION}
        has_no_other_use = is_only_for_cephfs and not other_filesystems
        if hides_no_data and pool.name in candidate_names and has_no_other_use:
            yield Subject(Noun.POOL, pool.name)


@derived
def _filesystems_by_pool(cluster: Cluster) -> Mapping[str, set[str]]:
    names: dict[str, set[str]] = {}
    for filesystem in cluster.filesystems or ():
        for pool in _pools(filesystem):
            names.setdefault(pool, set()).add(filesystem.name)
    return names


def _pools(filesystem: Filesystem | None) -> tuple[str, ...]:
    return (filesystem.metadata_pool, *filesystem.data_pools) if filesystem else ()


def _mds_leftovers(name: str, facts: Facts, cluster: Cluster) -> dict[str, list[Any]]:
    """Return the MDS ids, Ceph users and Ceph options that still exist for a filesystem."""
    prefix = DaemonType.MDS.traits.entity("")  # "mds."
    ids = [
        {"id": daemon.id}
        for _, daemon in facts.daemons(DaemonType.MDS)
        if mds.belongs_to_filesystem(name, daemon.id)
    ]
    users_with_prefix = known.users(f"{prefix}{name}-", cluster)
    users = [entity for entity in users_with_prefix if _is_mds_entity(name, entity, prefix)]
    settings = [
        {"section": option.section, "name": option.name}
        for option in cluster.config
        if _is_mds_entity(name, option.section, prefix)
    ]
    return {"mds": ids, "users": users, "settings": settings}


def _is_mds_entity(name: str, entity: str, prefix: str) -> bool:
    return entity.startswith(prefix) and mds.belongs_to_filesystem(
        name, entity.removeprefix(prefix)
    )
