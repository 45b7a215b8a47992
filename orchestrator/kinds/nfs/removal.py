"""Plans the removal of a deleted CephNFS: its servers, and the exports listed in its manifest.

The exported files and the pool `.nfs` stay. Exports created with `ceph nfs export` stay too.
"""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.kinds import known, pod_daemons, takeover
from orchestrator.kinds.daemon_sets import on_hosts
from orchestrator.kinds.daemon_sets.wanted import host_variables
from orchestrator.kinds.nfs import exports, planning, servers
from orchestrator.kinds.nfs.servers import KIND
from orchestrator.kinds.nfs.spec import NfsSpec, Server
from orchestrator.model.facts import Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan
from orchestrator.model.subjects import Noun, Subject


def plan(child: Child[NfsSpec], facts: Facts) -> ObjectPlan:
    name = child.key.name
    reason = f"it goes with {child.key}"
    # Nothing is planned if the mons did not answer, or left out pools, filesystems or users.
    if facts.cluster is None or planning.is_unknown(facts):
        return ObjectPlan(blocked=(planning.UNKNOWN,))
    existing_servers = servers.existing(name, facts)
    ids = servers.ids_with_keys(name, facts)
    if blockers := on_hosts.deletion_blockers(
        child.key, servers.NFS, ids, existing_servers.values(), facts
    ):
        return ObjectPlan(blocked=tuple(replace(why, code="NfsUnknown") for why in blockers))
    server_removals = [
        servers.removal(server_id, host, reason)
        for server_id, (host, _) in existing_servers.items()
    ]
    if facts.platform.places_daemons:  # in Kubernetes, one Ansible host removes all servers
        server_removals = [
            replace(removal, host=pod_daemons.ansible_host(facts)) for removal in server_removals
        ]
    # These servers were set up by us and no longer exist, but their Ceph users do.
    leftover_user_ids = [
        server_id
        for server_id in servers.deployed_ids(name, facts)
        if server_id not in existing_servers
    ]
    export_removals = list(exports.to_remove(name, wanted_exports=(), facts=facts))
    changes = [
        *(export.change for export in export_removals),
        *(removal.change for removal in server_removals),
    ]
    changes += map(planning.user_removal, leftover_user_ids)
    if takeover.stored_record(f"{KIND}/{name}", facts.cluster):  # we have set up this NFS cluster
        remark = "Ceph keeps the exports that were created with `ceph nfs export`"
        subject = Subject(Noun.NFS_CLUSTER, name)
        changes.append(Change(action=Action.REMOVE, subject=subject, reason=remark))
    variables = {
        "nfs_exports": [dict(export.entry) for export in export_removals],
        "nfs_former_servers": [*existing_servers, *leftover_user_ids],
        "nfs_former_clusters": [name],
        "nfs_evict_dead_sessions": [name],
    }
    return ObjectPlan(
        changes=tuple(changes),
        roles={planning.ROLE: variables} if changes else {},
        hosts=host_variables(nfs_removed=server_removals),
    )


def created_clusters(facts: Facts) -> Iterator[Child[NfsSpec]]:
    """Yield a CephNFS for each NFS cluster that the mons' config-key store marks as ours."""
    for name in known.records(KIND, facts.cluster):
        spec = NfsSpec(server=Server(active=1))
        yield Child(key=ObjectKey(KIND, facts.namespace, name), spec=spec)
