"""Plans the work for CephFilesystemSubVolumeGroups. Each group waits for its filesystem.

We store a record in the mons for each group that we create. Only a mgr can list the groups, and
with these records we can gather facts without a mgr.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.kinds import takeover
from orchestrator.kinds.filesystems import planning
from orchestrator.kinds.filesystems.group_spec import GroupSpec
from orchestrator.model import client_profiles, quantities, wording
from orchestrator.model.client_profiles import ClientProfile
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.planning.options.records import record

KIND = "CephFilesystemSubVolumeGroup"
CSI = "csi"
"""The group that is created together with each filesystem."""
SPREAD = (("distributed", 1),)
"""Without `pinning`, Rook spreads the directories evenly over the active MDS."""
UNKNOWN = Reason(
    code="SubVolumeGroupsUnknown",
    message="Ceph did not tell which groups for subvolumes we have made, so none is changed",
    transient=True,
)


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """The plan for all CephFilesystemSubVolumeGroups."""
    children = [child for child in wanted.of(KIND) if not child.deleting]
    if facts.cluster and None in (facts.cluster.made, facts.cluster.filesystems):
        return ObjectPlan(blocked=(UNKNOWN,) if children else ())
    known = made(facts.cluster) if facts.cluster else {}
    usable = planning.usable(wanted, facts)
    waiting = [child for child in children if child.spec.filesystem_name not in usable]
    due = [
        child
        for child in children
        if child not in waiting and known.get(key_of(child)) != entry(child)["record"]
    ]
    return ObjectPlan(
        changes=tuple(_change(child, known) for child in due),
        roles={
            "subvolume_groups": {
                "subvolume_groups_wanted": [_entry_with_takeover(one, facts) for one in due]
            }
        }
        if due
        else {},
        blocked=tuple(_wait_reason(child, wanted) for child in waiting),
        notices=()
        if facts.in_kubernetes
        else tuple(reason for child in children for reason in _ignored_field_notices(child)),
    )


def made(cluster: Cluster) -> dict[str, str]:
    """Return our records of the subvolume groups that we created or took over.

    A key is `<kind>/<filesystem>/<group>`. Its value is a hash of the group's settings, or `new` if
    the creation is unfinished.

    Groups of a deleted filesystem are left out, because they were deleted with it.
    """
    ids = {one.name: str(one.id) for one in cluster.filesystems or ()}
    found = {}
    for key, text in (cluster.made or {}).items():
        kind, _, name = key.partition("/")
        known, _, filesystem = text.rpartition("-")
        if kind == KIND and filesystem == ids.get(name.partition("/")[0]):
            found[key] = known.removeprefix(takeover.TAKEN)
    return found


def name_of(child: Child[GroupSpec]) -> str:
    return child.spec.name or child.key.name


def key_of(child: Child[GroupSpec]) -> str:
    return f"{KIND}/{child.spec.filesystem_name}/{name_of(child)}"


def profile(child: Child[GroupSpec]) -> ClientProfile:
    """The ClientProfile with which CSI drivers access the subvolume group."""
    spec = child.spec
    return client_profiles.of_subvolume_group(
        child.key.namespace,
        spec.filesystem_name,
        name_of(child),
        chosen=spec.cluster_id,
        notes=spec.csi_metadata_rados_namespace or "",
    )


def reported(child: Child[GroupSpec], facts: Facts) -> Mapping[str, Any]:
    """The status fields that are specific to a CephFilesystemSubVolumeGroup."""
    del facts
    way, value = (child.spec.pinning.chosen or SPREAD)[0]
    return {"info": {"pinning": f"{way}={value:g}"}}


def _change(child: Child[GroupSpec], made_before: Mapping[str, str]) -> Change:
    known, size = (
        made_before.get(key_of(child), takeover.NEW) != takeover.NEW,
        _quota_bytes(child.spec),
    )
    limit = f"at most {wording.size(size)}" if size else "no limit"
    outlook = (
        ""
        if key_of(child) in made_before or name_of(child) == CSI
        else f"; {takeover.outlook(child)}"
    )
    return Change(
        action=Action.UPDATE if known else Action.CREATE,
        subject=f"group {name_of(child)} of filesystem {child.spec.filesystem_name}",
        reason=f"{'its description changed' if known else 'for subvolumes'}; {limit}{outlook}",
    )


def _wait_reason(child: Child[GroupSpec], wanted: Objects) -> Reason:
    filesystem = child.spec.filesystem_name
    text = f"group {name_of(child)} waits for filesystem {filesystem}"
    if any(one.key.name == filesystem for one in wanted.of(planning.KIND)):
        return Reason(code="SubVolumeGroupWaits", message=text, transient=True)
    text += (
        ", which is not there. Add a CephFilesystem of that name, or correct spec.filesystemName"
    )
    return Reason(code="SubVolumeGroupWaits", message=text)


def _ignored_field_notices(child: Child[GroupSpec]) -> Iterator[Reason]:
    """Report the fields that have no effect on hosts. Only CSI drivers in Kubernetes use them."""
    fields = {
        "clusterID": child.spec.cluster_id,
        "csiMetadataRadosNamespace": child.spec.csi_metadata_rados_namespace,
    }
    named = [f"spec.{field}" for field, value in fields.items() if value]
    if named:
        text = f"group {name_of(child)} is made without {' and '.join(named)}: no effect on hosts"
        yield Reason(code="FilesystemIncomplete", message=text)


def _quota_bytes(spec: GroupSpec) -> int:
    return quantities.whole(str(spec.quota)) if spec.quota is not None else 0


def _entry_with_takeover(child: Child[GroupSpec], facts: Facts) -> dict[str, Any]:
    """The input for the module `ceph_subvolume_group`, including the takeover options.

    These options say what the module does if the group exists already.
    """
    ours = name_of(child) == CSI and not planning.is_of_others(
        child.spec.filesystem_name, facts.cluster
    )
    return {**entry(child), **takeover.option(child), **({"ours": True} if ours else {})}


def entry(child: Child[GroupSpec]) -> dict[str, Any]:
    """The subvolume group as input for the Ansible module `ceph_subvolume_group`."""
    spec = child.spec
    way, value = (spec.pinning.chosen or SPREAD)[0]
    given = {
        "filesystem": spec.filesystem_name,
        "name": name_of(child),
        "size": _quota_bytes(spec),
        "pool": spec.data_pool_name,
        "pinning": way,
        "pinned": f"{value:g}",
    }
    return {**given, "record": record(**given)}
