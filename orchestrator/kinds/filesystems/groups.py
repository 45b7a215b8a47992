"""Plans the work for CephFilesystemSubVolumeGroups. Each group waits for its filesystem.

Only a mgr can list the subvolume groups. To gather facts without a mgr, we store a
record in the mons for each group that we create.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.kinds import takeover
from orchestrator.kinds.filesystems import planning
from orchestrator.kinds.filesystems.group_spec import GroupSpec
from orchestrator.model import client_profiles, quantities, wording
from orchestrator.model.client_profiles import ClientProfile
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.planning.mgrs import failed_modules
from orchestrator.planning.options.records import config_hash

KIND = "CephFilesystemSubVolumeGroup"
CSI = "csi"
"""The group that is created together with each filesystem."""
SPREAD = (("distributed", 1),)
"""The default for `pinning`. As in Rook, it spreads directories evenly over the active MDS."""
UNKNOWN = Reason(
    code="SubVolumeGroupsUnknown",
    message="Ceph did not tell which groups for subvolumes we have made, so none is changed",
    transient=True,
)


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """Return the plan for all CephFilesystemSubVolumeGroups."""
    children = [child for child in wanted.of(KIND) if not child.deleting]
    if facts.cluster and None in (facts.cluster.made, facts.cluster.filesystems):
        return ObjectPlan(blocked=(UNKNOWN,) if children else ())
    known = stored_records(facts.cluster) if facts.cluster else {}
    usable = planning.usable_filesystem_names(wanted, facts)
    waiting = [child for child in children if child.spec.filesystem_name not in usable]
    due = [
        child
        for child in children
        if child.spec.filesystem_name in usable
        and known.get(record_key(child)) != module_input(child)["record"]
    ]
    held = [reason for child in due for reason in module_obstacles(child, facts)]
    if held:
        due = []
    return ObjectPlan(
        changes=tuple(_change(child, known) for child in due),
        roles={
            "subvolume_groups": {
                "subvolume_groups_wanted": [_entry_with_takeover(one, facts) for one in due]
            }
        }
        if due
        else {},
        blocked=(*held, *(_wait_reason(child, wanted) for child in waiting)),
        notices=()
        if facts.in_kubernetes
        else tuple(reason for child in children for reason in _ignored_field_notices(child)),
    )


def module_obstacles(child: Child[GroupSpec], facts: Facts) -> tuple[Reason, ...]:
    work = f"group {group_name(child)} of filesystem {child.spec.filesystem_name}"
    return failed_modules.blocking_reasons(facts, "volumes", work)


@derived
def stored_records(cluster: Cluster) -> Mapping[str, str]:
    """Return our records of the subvolume groups that we created or took over.

    The result maps `<kind>/<filesystem>/<group>` to a hash of the group's settings. While a
    group is still being created, the value is `new`.

    If a filesystem was deleted, its groups are gone too, so they are left out.
    """
    ids = {one.name: str(one.id) for one in cluster.filesystems or ()}
    found = {}
    for key, text in (cluster.made or {}).items():
        kind, _, name = key.partition("/")
        known, _, filesystem = text.rpartition("-")
        if kind == KIND and filesystem == ids.get(name.partition("/")[0]):
            found[key] = known.removeprefix(takeover.TAKEN)
    return found


def group_name(child: Child[GroupSpec]) -> str:
    return child.spec.name or child.key.name


def record_key(child: Child[GroupSpec]) -> str:
    return f"{KIND}/{child.spec.filesystem_name}/{group_name(child)}"


def client_profile(child: Child[GroupSpec]) -> ClientProfile:
    """Return the ClientProfile with which CSI drivers access the subvolume group."""
    spec = child.spec
    return client_profiles.for_subvolume_group(
        child.key.namespace,
        spec.filesystem_name,
        group_name(child),
        chosen=spec.cluster_id,
        notes=spec.csi_metadata_rados_namespace or "",
    )


def status_fields(child: Child[GroupSpec], facts: Facts) -> Mapping[str, Any]:
    """Return the status fields that are specific to a CephFilesystemSubVolumeGroup."""
    del facts
    way, value = (child.spec.pinning.chosen or SPREAD)[0]
    return {"info": {"pinning": f"{way}={value:g}"}}


def _change(child: Child[GroupSpec], records: Mapping[str, str]) -> Change:
    known, size = (
        records.get(record_key(child), takeover.NEW) != takeover.NEW,
        _quota_bytes(child.spec),
    )
    limit = f"at most {wording.format_bytes(size)}" if size else "no limit"
    outlook = (
        ""
        if record_key(child) in records or group_name(child) == CSI
        else f"; {takeover.if_exists_message(child)}"
    )
    return Change(
        action=Action.UPDATE if known else Action.CREATE,
        subject=f"group {group_name(child)} of filesystem {child.spec.filesystem_name}",
        reason=f"{'its description changed' if known else 'for subvolumes'}; {limit}{outlook}",
    )


def _wait_reason(child: Child[GroupSpec], wanted: Objects) -> Reason:
    filesystem = child.spec.filesystem_name
    text = f"group {group_name(child)} waits for filesystem {filesystem}"
    if wanted.named(planning.KIND, filesystem):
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
        text = (
            f"group {group_name(child)} is made without {' and '.join(named)}: no effect on hosts"
        )
        yield Reason(code="FilesystemIncomplete", message=text)


def _quota_bytes(spec: GroupSpec) -> int:
    return quantities.whole(str(spec.quota)) if spec.quota is not None else 0


def _entry_with_takeover(child: Child[GroupSpec], facts: Facts) -> dict[str, Any]:
    """Return the input for the module `ceph_subvolume_group`, including the takeover options.

    These options say what the module does if the group exists already.
    """
    ours = group_name(child) == CSI and not planning.was_created_by_others(
        child.spec.filesystem_name, facts.cluster
    )
    return {
        **module_input(child),
        **takeover.module_option(child),
        **({"ours": True} if ours else {}),
    }


def module_input(child: Child[GroupSpec]) -> dict[str, Any]:
    """Return the subvolume group as input for the Ansible module `ceph_subvolume_group`."""
    spec = child.spec
    way, value = (spec.pinning.chosen or SPREAD)[0]
    given = {
        "filesystem": spec.filesystem_name,
        "name": group_name(child),
        "size": _quota_bytes(spec),
        "pool": spec.data_pool_name,
        "pinning": way,
        "pinned": f"{value:g}",
    }
    return {**given, "record": config_hash(**given)}
