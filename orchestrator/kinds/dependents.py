"""Warns about what will stop working when a resource is deleted, such as NFS exports.

These dependents do not block the deletion; those that do are in `Kind.needed_by`. What is deleted
along with the resource is in its removal plan. The names come from Ceph, so they include things
that no manifest describes.

Each `_of_*` function yields the dependents of one kind of resource. Its `name` is the resource's
name in Ceph, such as `POOL/NAMESPACE` or `FILESYSTEM/GROUP`. A `Target` is a pool, RADOS namespace
or filesystem that can be mirrored. Its `stored_settings` has the mirroring settings that we
applied, and its `subject` is the text that names its mirroring in messages.
"""

import re
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from typing import Any

from orchestrator.kinds.buckets import bindings
from orchestrator.kinds.mirroring.target import FILESYSTEM, POOL, Target
from orchestrator.kinds.nfs import exports
from orchestrator.kinds.nfs.drift import NfsState
from orchestrator.kinds.notifications import records
from orchestrator.model.applications.file_facts import Files
from orchestrator.model.facts import Facts
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.objects import Child
from orchestrator.model.plan import Reason
from orchestrator.shared import wording
from orchestrator.shared.stored import TAKEN_PREFIX

_MAX_LISTED_NAMES = 20


def notices(kind: Kind, child: Child[Any], facts: Facts) -> tuple[Reason, ...]:
    name = kind.name_in_ceph(child)
    find_dependents = _FINDERS.get(kind.name)
    names = tuple(find_dependents(name, child, facts)) if find_dependents else ()
    if not names:
        return ()
    listed = wording.join_limited(names, _MAX_LISTED_NAMES)
    text = f"these depend on {kind.name}/{name}, and lose it: {listed}"
    return (Reason(code="DeletionAffects", message=text),)


def _of_filesystem(name: str, _child: Child[Any], facts: Facts) -> Iterator[str]:
    """Yield the mirroring clusters, NFS exports and Ceph users that need the filesystem.

    `trees` has what each filesystem's MDS reports, and `tree_errors` why it gave no report.
    `sender` is the fsid of the cluster that mirrors into the filesystem.
    """
    filesystem_facts = _filesystem_facts(facts)
    if (contents := filesystem_facts.trees.get(name)) and contents.sender:
        yield f"the cluster {contents.sender} that mirrors into it (first remove the peer there)"
    elif name in filesystem_facts.tree_errors:
        yield f"any cluster that mirrors into it (unknown: {filesystem_facts.tree_errors[name]})"
    yield from _peers(Target(FILESYSTEM, name), facts)
    yield from _exports(name, directory="", facts=facts)
    yield from _users(facts, f"data={name}")


def _of_group(name: str, _child: Child[Any], facts: Facts) -> Iterator[str]:
    filesystem, _, group = name.partition("/")
    yield from _exports(filesystem, f"/volumes/{group}", facts)
    yield from _users(facts, f"data={filesystem}", f"path=/volumes/{group}")


def _of_pool_or_namespace(name: str, _child: Child[Any], facts: Facts) -> Iterator[str]:
    pool, _, namespace = name.partition("/")
    mirroring = Target(POOL, pool, namespace)
    if mirroring.stored_settings(facts):  # we have turned mirroring on
        yield f"the clusters that take part in the {mirroring.subject}"
    restrictions = [f"pool={pool}"]
    if namespace:
        restrictions.append(f"namespace={namespace}")
    yield from _users(facts, *restrictions)


def _of_nfs(name: str, _child: Child[Any], facts: Facts) -> Iterator[str]:
    """Yield the exports of a CephNFS that we did not create, even if we took them over."""
    # We store a marker for each export that we manage. If we took the export over from somebody
    # else, the marker begins with `TAKEN_PREFIX`.
    our_export_markers = exports.stored_hashes(name, facts)
    for path in NfsState(name, facts).exports:
        if path not in our_export_markers or our_export_markers[path].startswith(TAKEN_PREFIX):
            yield f"export {path} of {name}"


def _of_mirror_daemons(kind: str, _name: str, _child: Child[Any], facts: Facts) -> Iterator[str]:
    """Yield all mirroring of pools, or of filesystems. A key is like `pool/NAME[/NAMESPACE]`."""
    for key in facts.cluster.mirroring if facts.cluster else ():
        if key.startswith(f"{kind}/"):
            yield Target(*key.split("/", 2)).subject


def _of_claim(_name: str, claim: Child[Any], facts: Facts) -> Iterator[str]:
    """Yield the other claims with access to the claim's bucket, and its notifications.

    A binding is the stored record of a claim's bucket. `retain` means that the bucket outlives the
    claim, and `granted` that the claim only got access to a bucket that existed before.
    """
    binding = bindings.existing_binding(claim, facts)
    if binding is None or binding.retain or binding.granted:
        return  # the bucket is not deleted
    for namespace, name, other in bindings.all_stored_bindings(facts):
        if other.granted and (other.store, other.bucket) == (binding.store, binding.bucket):
            yield f"OBC {namespace}/{name}"
    for notification in records.read(records.NOTIFICATION, facts):
        if (notification.store, notification.bucket) == (binding.store, binding.bucket):
            yield notification.subject


def _of_zone(name: str, _child: Child[Any], facts: Facts) -> Iterator[str]:
    """Yield the other zones of the zone's group. `realm.members` maps each zone to its group."""
    for realm in facts.cluster.realms.values() if facts.cluster else ():
        for peer, group in sorted(realm.members.items()):
            if name in realm.zones and peer != name and group == realm.members[name]:
                yield f"the peer zone {peer}"


def _filesystem_facts(facts: Facts) -> Files:
    return facts.cluster.files if facts.cluster else Files()


def _peers(target: Target, facts: Facts) -> Iterator[str]:
    return (f"the mirror peer {peer.secret}" for peer in target.stored_settings(facts).peers)


def _exports(filesystem: str, directory: str, facts: Facts) -> Iterator[str]:
    """Yield the NFS exports of a filesystem at or below `directory`. "" stands for its root."""
    if why := _filesystem_facts(facts).nfs_error:
        yield f"any NFS export of it (unknown: {why})"
    for name, nfs in _filesystem_facts(facts).nfs.items():
        for path, export in nfs.exports.items():
            if export.filesystem == filesystem and f"{export.path}/".startswith(f"{directory}/"):
                yield f"export {path} of {name}"


def _users(facts: Facts, *restrictions: str) -> Iterator[str]:
    """Yield the users whose caps contain all the restrictions, except the users of NFS exports."""
    all_exports = (
        export for nfs in _filesystem_facts(facts).nfs.values() for export in nfs.exports.values()
    )
    export_users = {export.user for export in all_exports}
    for user in facts.cluster.auth if facts.cluster else ():
        cap_tokens = re.split(r"[\s,;]", re.sub("[\"']", "", " ".join(user.caps.values())))
        if user.entity not in export_users and set(restrictions) <= set(cap_tokens):
            yield f"user {user.entity}"


_FINDERS: Mapping[str, Callable[[str, Child[Any], Facts], Iterator[str]]] = {
    "CephBlockPool": _of_pool_or_namespace,
    "CephBlockPoolRadosNamespace": _of_pool_or_namespace,
    "CephFilesystem": _of_filesystem,
    "CephFilesystemSubVolumeGroup": _of_group,
    "CephFilesystemMirror": partial(_of_mirror_daemons, FILESYSTEM),
    "CephRBDMirror": partial(_of_mirror_daemons, POOL),
    "CephNFS": _of_nfs,
    "CephObjectZone": _of_zone,
    "ObjectBucketClaim": _of_claim,
}
