"""Plans the exports of a CephNFS.

When we create an export from a manifest, we store its config hash in the mons. We change an
export only if it has such a hash, or if it is in the manifest.

The stored text is called a record, and has the form `<config hash>-<id of the pool .nfs>`. It
begins with `taken-` (`TAKEN_PREFIX`) if somebody else created the export and we took it over.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any

from orchestrator.kinds import known, takeover
from orchestrator.kinds.nfs import shared_pool
from orchestrator.kinds.nfs.drift import NfsState
from orchestrator.kinds.nfs.spec import Export, NfsSpec
from orchestrator.model.applications import losses
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.options.config_hashes import config_hash
from orchestrator.shared.stored import NFS_EXPORT, TAKEN_PREFIX


@dataclass(frozen=True, slots=True)
class ExportChange:
    """A planned change to one export. `entry` describes it to the module `ceph_nfs_export`."""

    change: Change
    entry: Mapping[str, Any]


def stored_hashes(name: str, facts: Facts) -> dict[str, str]:
    """Return the config hashes of a CephNFS's exports, by pseudo path.

    The hashes are in the mons' config-key store.
    """
    entries = known.records(f"{NFS_EXPORT}/{name}", facts.cluster)
    return {f"/{path}": text for path, text in entries.items()}


def to_write(
    child: Child[NfsSpec], facts: Facts, filesystems: Collection[str], serving: int = 0
) -> Iterator[ExportChange]:
    """Yield the changes for new, edited and damaged exports.

    Exports are skipped unless their filesystem is one of the usable `filesystems`. `serving` is the
    number of NFS servers that must load the exports.
    """
    name = child.key.name
    stored = stored_hashes(name, facts)
    in_ceph = NfsState(name, facts)
    for export in child.spec.exports:
        if export.filesystem_name not in filesystems:
            continue
        module_input = _module_input(name, export)
        settings_hash = config_hash(**module_input)
        stored_record = stored.get(export.pseudo_path, "")
        # The record is current if neither the settings nor the id of the pool `.nfs` have changed.
        wanted_record = shared_pool.record(settings_hash, facts)
        is_current = stored_record.removeprefix(TAKEN_PREFIX) == wanted_record
        # Even then, Ceph may differ from the manifest. An empty reason means that it does not.
        reason = in_ceph.difference(export, serving) if is_current else _directory_text(export)
        if not reason:
            continue
        is_missing = in_ceph.lacks(export)
        if not stored_record and not is_missing:
            reason += f"; {takeover.if_exists_message(child)}"
        # An export is below another if its pseudo path is: `/a/b` is below `/a`.
        if in_ceph.would_hide_others(export):
            reason += "; the servers restart afterwards, for the exports below it"
        action = Action.UPDATE if stored_record and not is_missing else Action.CREATE
        change = Change(action=action, subject=_subject(name, export.pseudo_path), reason=reason)
        if is_current and in_ceph.has_lost_directory(export):
            loss_text = f"its directory {export.path} was removed or renamed"
            # Mark the change as one that creates again, empty, what Ceph has lost.
            change = losses.mark(change, loss_text)
        extra_options = {"servers": serving, "new_filesystem": in_ceph.has_lost_filesystem(export)}
        module_input |= {option: value for option, value in extra_options.items() if value}
        yield ExportChange(
            change, {**module_input, "record": settings_hash, **takeover.module_option(child)}
        )


def _directory_text(export: Export) -> str:
    remark = "" if export.path == "/" else ", which is created if it is missing"
    return f"{export.path} of filesystem {export.filesystem_name}{remark}"


def has_export_waiting_for_filesystem(
    child: Child[NfsSpec], facts: Facts, filesystems: Collection[str]
) -> bool:
    """Return whether a new export waits for its filesystem.

    No export is removed meanwhile, because the new one may be meant to replace it.
    """
    stored = stored_hashes(child.key.name, facts)
    return any(
        export.pseudo_path not in stored and export.filesystem_name not in filesystems
        for export in child.spec.exports
    )


def to_remove(
    name: str, wanted_exports: Collection[Export], facts: Facts
) -> Iterator[ExportChange]:
    """Yield a change for each export that was removed from the manifest."""
    wanted = {export.pseudo_path for export in wanted_exports}
    in_ceph = facts.cluster.files.nfs.get(name) if facts.cluster else None
    for path, record in stored_hashes(name, facts).items():
        if path not in wanted:
            action, reason = Action.REMOVE, "it is no longer wanted; its files stay"
            if record.startswith(TAKEN_PREFIX):
                action, reason = Action.RELEASE, "somebody else created it, so it stays"
            elif in_ceph and path not in in_ceph.exports:
                action, reason = Action.RELEASE, "it is no longer wanted, and Ceph does not have it"
            change = Change(action=action, subject=_subject(name, path), reason=reason)
            yield ExportChange(change, {"cluster": name, "pseudo_path": path, "state": "absent"})


def with_restart(export: ExportChange) -> ExportChange:
    """Return the change for servers that have lost their watch: only a restart shows it to them."""
    if export.change.action is Action.RELEASE:
        return export
    reason = f"{export.change.reason}; the servers restart afterwards, or one would not notice"
    return ExportChange(replace(export.change, reason=reason), {**export.entry, "lost_watch": True})


def missing_filesystem_blockers(
    child: Child[NfsSpec], facts: Facts, filesystems: Collection[str]
) -> Iterator[Reason]:
    """Yield a blocker for each export whose filesystem is not among the usable ones."""
    for export in child.spec.exports:
        if export.filesystem_name not in filesystems:
            text = f"{_subject(child.key.name, export.pseudo_path)} needs the filesystem "
            text += f"{export.filesystem_name}. Add a CephFilesystem, or correct filesystemName"
            if export.pseudo_path not in stored_hashes(child.key.name, facts):
                text += ". Until then, no export is removed"
            yield Reason(
                code="NfsExportWaits",
                message=text,
                # In Kubernetes, the CephFilesystem may simply be applied a moment later.
                transient=facts.platform.missing_objects_may_appear,
                # The manifests refer to a resource that they do not define.
                dangling=True,
                missing=(("CephFilesystem", export.filesystem_name),),
            )


def _subject(name: str, pseudo_path: str) -> Subject:
    return Subject(Noun.EXPORT, pseudo_path, Subject(Noun.PART, name))


def _module_input(name: str, export: Export) -> dict[str, Any]:
    """Return an export's settings for `ceph_nfs_export`. `name` is the name of the CephNFS."""
    return {
        "cluster": name,
        "pseudo_path": export.pseudo_path,
        "filesystem": export.filesystem_name,
        "path": export.path,
        "read_only": export.read_only,
        "squash": export.squash,
        "clients": list(export.clients),
        "security_types": list(export.security_types),
    }
