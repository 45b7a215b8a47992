"""Plans the work for CephFilesystemSubVolumeGroups. Each group waits for its filesystem.

An entry in the mons' config-key store (`cluster.creation_markers`) marks each group that we manage.
The current settings of a group are read from an MDS (`cluster.files.trees`).

A `child` is one resource of this kind. A reason is `dangling` if the manifest refers to something
that does not exist.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from orchestrator.kinds import immutable, known, takeover
from orchestrator.kinds.filesystems import planning
from orchestrator.kinds.filesystems.group_spec import GroupSpec
from orchestrator.model.applications import client_profiles, losses
from orchestrator.model.applications.client_profiles import ClientProfile
from orchestrator.model.applications.file_facts import SubvolumeGroup, Tree
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason, assign_to
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.mgrs import failed_modules
from orchestrator.planning.options.config_hashes import config_hash
from orchestrator.shared import quantities, wording
from orchestrator.shared.stored import NEW_MARK, TAKEN_PREFIX

KIND = "CephFilesystemSubVolumeGroup"
CSI = "csi"
"""The group that is created together with each filesystem."""
DEFAULT_PINNING = (("distributed", 1),)
"""The default for `pinning`. As in Rook, it spreads directories evenly over the active MDS."""
UNKNOWN = Reason(
    code="SubVolumeGroupsUnknown",
    message="Ceph did not tell which groups for subvolumes we have made, so none is changed",
    transient=True,
)


def plan(wanted: Objects, view: View) -> ObjectPlan:
    """Return the plan for all CephFilesystemSubVolumeGroups."""
    children = [child for child in wanted.of(KIND) if not child.deleting]
    if view.cluster and None in (view.cluster.creation_markers, view.cluster.filesystems):
        return ObjectPlan(blocked=(UNKNOWN,) if children else ())
    usable = planning.usable_filesystem_names(wanted, view)
    changes, entries = [], []
    blocked: list[Reason] = []
    for child in children:
        if child.spec.filesystem_name not in usable:
            blocked.append(replace(_wait_reason(child, wanted, view), object=child.key))
        elif change := _change(child, view):
            blockers = (*mgr_module_blockers(child, view), *_pool_blockers(child, wanted, view))
            blocked += assign_to(child.key, blockers)
            if not blockers:
                changes.append(replace(change, object=child.key))
                entries.append(_entry_with_takeover(child, view))
    notices: list[Reason] = []
    if not view.platform.has_api_server:  # outside Kubernetes
        for child in children:
            notices += assign_to(child.key, _ignored_field_notices(child))
    return ObjectPlan(
        changes=tuple(changes),
        roles={"subvolume_groups": {"subvolume_groups_wanted": entries}} if entries else {},
        blocked=tuple(blocked),
        notices=(*notices, *_unread_notices(children, view)),
    )


def mgr_module_blockers(child: Child[GroupSpec], facts: Facts) -> tuple[Reason, ...]:
    subject = f"group {group_name(child)} of filesystem {child.spec.filesystem_name}"
    return failed_modules.blocking_reasons(facts, "volumes", subject)


@derived
def stored_records(cluster: Cluster) -> Mapping[str, str]:
    """Return the config hashes of the subvolume groups that we created or took over.

    The result maps `<kind>/<filesystem>/<group>` to a hash of the group's settings. While a
    group is still being created, the value is `new`.

    If a filesystem was deleted, its groups are gone too, so they are left out. To detect this, the
    stored value ends with the filesystem's id: it is `<hash>-<id>`, or `taken-<hash>-<id>` for a
    group that we took over.
    """
    ids = {existing.name: str(existing.id) for existing in cluster.filesystems or ()}
    hashes = {}
    for key, text in (cluster.creation_markers or {}).items():
        kind, _, name = key.partition("/")
        settings_hash, _, filesystem_id = text.rpartition("-")
        if kind == KIND and filesystem_id == ids.get(name.partition("/")[0]):
            hashes[key] = settings_hash.removeprefix(TAKEN_PREFIX)
    return hashes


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
    if _stored_hash(child, facts) != module_input(child)["record"]:
        return {"info": {}}  # the pinning of the manifest is not applied yet
    pin_type, value = (child.spec.pinning.chosen or DEFAULT_PINNING)[0]
    return {"info": {"pinning": f"{pin_type}={value:g}"}}


def _stored_hash(child: Child[GroupSpec], facts: Facts) -> str:
    return stored_records(facts.cluster).get(record_key(child), "") if facts.cluster else ""


def _is_edited(child: Child[GroupSpec], facts: Facts) -> bool:
    """Return whether the group's settings in the manifest have changed since we applied them."""
    return _stored_hash(child, facts) not in ("", NEW_MARK, module_input(child)["record"])


def _change(child: Child[GroupSpec], facts: Facts) -> Change | None:
    """Return the creation or update that the group needs, or None if it matches the manifest."""
    name = group_name(child)
    filesystem = child.spec.filesystem_name
    stored_hash = _stored_hash(child, facts)
    quota_text = _quota_text(_quota_bytes(child.spec))
    subject = Subject(Noun.GROUP, name, Subject(Noun.FILESYSTEM, filesystem))
    creation = Change(action=Action.CREATE, subject=subject, reason=f"for subvolumes; {quota_text}")
    if not stored_hash and name != CSI:
        return replace(creation, reason=f"{creation.reason}; {takeover.if_exists_message(child)}")
    if not stored_hash:
        return replace(creation, reason=f"{creation.reason}; if it exists, it is taken over")
    if facts.cluster is None or stored_hash == NEW_MARK:
        return creation
    in_ceph = facts.cluster.files.trees.get(filesystem, Tree()).groups
    group = in_ceph.get(name)
    if group is None and name in in_ceph:  # the MDS was asked, and the group is gone
        return losses.mark(creation)
    reason = ", ".join(_differences(child.spec, group)) if group else ""
    if not reason and _is_edited(child, facts):
        entry = module_input(child)
        reason = f"{quota_text}, the pinning {entry['pinning']}={entry['pinned']}"
    return Change(action=Action.UPDATE, subject=subject, reason=reason) if reason else None


def _differences(spec: GroupSpec, group: SubvolumeGroup) -> Iterator[str]:
    """Describe each setting of the manifest that somebody has changed in Ceph."""
    quota = _quota_bytes(spec)
    if quota and quota != group.quota:
        yield f"{_quota_text(quota)} instead of {_quota_text(group.quota)}"
    pool = _pool_name(spec)
    if pool and pool != group.pool:
        yield f"the pool {spec.data_pool_name} instead of {group.pool or 'none'}"
    for pin_type, value in spec.pinning.chosen:
        if f"{group.pins.get(pin_type, value):g}" != f"{value:g}":
            yield f"the pinning {pin_type}={value:g} instead of {group.pins[pin_type]:g}"


def _quota_text(size: int) -> str:
    return f"at most {wording.format_bytes(size)}" if size else "no limit"


def _pool_name(spec: GroupSpec) -> str:
    """Return the name of the group's pool, or "" if it is unset or given as a pool id."""
    return "" if spec.data_pool_name.isdigit() else spec.data_pool_name


def _pool_blockers(child: Child[GroupSpec], wanted: Objects, facts: Facts) -> Iterator[Reason]:
    """Yield a blocker if `dataPoolName` is no data pool of the filesystem.

    Ceph would refuse the pool too, but only after it has changed the group's other settings.
    """
    name = child.spec.filesystem_name
    pool = _pool_name(child.spec)
    if not pool:
        return
    existing = known.filesystems(facts.cluster).get(name)
    pools = set(existing.data_pools if existing else ())
    for described in wanted.named(planning.KIND, name):
        # The manifest may add data pools. The first of its pools is the metadata pool.
        pools.update(data.name for data in planning.wanted_pools(name, described.spec)[1:])
    if pool not in pools:
        text = (
            f"group {group_name(child)}: spec.dataPoolName is {pool}, which is no data pool of "
            f"filesystem {name}. Write one of {', '.join(sorted(pools))}"
        )
        missing = ((planning.KIND, name),)
        yield Reason(code="SubVolumeGroupWaits", message=text, dangling=True, missing=missing)


def _unread_notices(children: Sequence[Child[GroupSpec]], facts: Facts) -> Iterator[Reason]:
    """Yield a notice for each group whose current settings could not be read from an MDS."""
    errors = facts.cluster.files.tree_errors if facts.cluster else {}
    for child in children:
        if (name := child.spec.filesystem_name) in errors:
            text = f"the groups of filesystem {name} were not compared with Ceph: {errors[name]}"
            yield Reason(code="FilesUnread", message=text, object=child.key)


def _reset_options(child: Child[GroupSpec], facts: Facts) -> dict[str, Any]:
    """Return the options that reset fields which were removed from the manifest to their defaults.

    With `exact`, the module removes other pin types, and a quota that the manifest no longer has.
    A group that we took over is not reset: it keeps the settings that its manifest does not name.
    """
    if not _is_edited(child, facts) or takeover.was_taken_over(record_key(child), facts.cluster):
        return {}
    pools = known.filesystems(facts.cluster)[child.spec.filesystem_name].data_pools
    return {"exact": True, "pool": child.spec.data_pool_name or next(iter(pools), "")}


def _wait_reason(child: Child[GroupSpec], wanted: Objects, facts: Facts) -> Reason:
    filesystem = child.spec.filesystem_name
    text = f"group {group_name(child)} waits for filesystem {filesystem}"
    if wanted.named(planning.KIND, filesystem):
        return Reason(code="SubVolumeGroupWaits", message=text, transient=True)
    remedy = immutable.remedy_for_typo("filesystemName", facts.platform)
    text += f", which is not there. Add a CephFilesystem of that name, or {remedy}"
    missing = ((planning.KIND, filesystem),)
    return Reason(code="SubVolumeGroupWaits", message=text, dangling=True, missing=missing)


def _ignored_field_notices(child: Child[GroupSpec]) -> Iterator[Reason]:
    """Report the fields that have no effect on hosts. Only CSI drivers in Kubernetes use them."""
    fields = {
        "clusterID": child.spec.cluster_id,
        "csiMetadataRadosNamespace": child.spec.csi_metadata_rados_namespace,
    }
    paths = [f"spec.{field}" for field, value in fields.items() if value]
    if paths:
        text = (
            f"group {group_name(child)} is made without {' and '.join(paths)}: no effect on hosts"
        )
        yield Reason(code="FilesystemIncomplete", message=text)


def _quota_bytes(spec: GroupSpec) -> int:
    return quantities.whole(str(spec.quota)) if spec.quota is not None else 0


def _entry_with_takeover(child: Child[GroupSpec], facts: Facts) -> dict[str, Any]:
    """Return the input for the module `ceph_subvolume_group`, including the takeover options.

    These options say what the module does if the group exists already.
    """
    created_with_filesystem = group_name(child) == CSI and not planning.was_created_by_others(
        child.spec.filesystem_name, facts.cluster
    )
    return {
        **module_input(child),
        **_reset_options(child, facts),
        **takeover.module_option(child),
        **({"ours": True} if created_with_filesystem else {}),
    }


def module_input(child: Child[GroupSpec]) -> dict[str, Any]:
    """Return the subvolume group as input for the Ansible module `ceph_subvolume_group`.

    `pinning` is the pin type and `pinned` its value. `record` is the hash of the settings.
    """
    spec = child.spec
    pin_type, value = (spec.pinning.chosen or DEFAULT_PINNING)[0]
    settings = {
        "filesystem": spec.filesystem_name,
        "name": group_name(child),
        "size": _quota_bytes(spec),
        "pool": spec.data_pool_name,
        "pinning": pin_type,
        "pinned": f"{value:g}",
    }
    return {**settings, "record": config_hash(**settings)}
