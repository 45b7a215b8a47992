"""Plans the exports of a CephNFS.

When we create an export from a manifest, we store a record of it in the mons. We change an
export only if it has such a record, or if it is in the manifest.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from orchestrator.kinds import known, takeover
from orchestrator.kinds.nfs import shared_pool
from orchestrator.kinds.nfs.spec import Export, NfsSpec
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.planning.options.records import config_hash

RECORDS = "NfsExport"


@dataclass(frozen=True, slots=True)
class Work:
    """A planned change to one export. `entry` describes it to the module `ceph_nfs_export`."""

    change: Change
    entry: Mapping[str, Any]


def records(name: str, facts: Facts) -> dict[str, str]:
    """Return our records of a CephNFS's exports. The keys are the exports' pseudo paths.

    The records are stored in the mons.
    """
    found = known.records(f"{RECORDS}/{name}", facts.cluster)
    return {f"/{path}": text for path, text in found.items()}


def to_write(child: Child[NfsSpec], facts: Facts, filesystems: Collection[str]) -> Iterator[Work]:
    name = child.key.name
    stored = records(name, facts)
    for export in child.spec.exports:
        entry = _entry(name, export)
        record, found = config_hash(**entry), stored.get(export.pseudo_path, "")
        current = found.removeprefix(takeover.TAKEN) == shared_pool.record(record, facts)
        if export.filesystem_name in filesystems and not current:
            reason = f"{export.path} of filesystem {export.filesystem_name}"
            reason += "" if found else f"; {takeover.if_exists_message(child)}"
            action = Action.UPDATE if found else Action.CREATE
            change = Change(
                action=action, subject=_subject(name, export.pseudo_path), reason=reason
            )
            yield Work(change, {**entry, "record": record, **takeover.module_option(child)})


def to_remove(name: str, kept: Collection[Export], facts: Facts) -> Iterator[Work]:
    """Yield a change for each export that was removed from the manifest."""
    for path, record in records(name, facts).items():
        if path not in {one.pseudo_path for one in kept}:
            action, reason = Action.REMOVE, "it is no longer wanted; its files stay"
            if record.startswith(takeover.TAKEN):
                action, reason = Action.RELEASE, "somebody else created it, so it stays"
            change = Change(action=action, subject=_subject(name, path), reason=reason)
            yield Work(change, {"cluster": name, "pseudo_path": path, "state": "absent"})


def without_filesystem(
    child: Child[NfsSpec], facts: Facts, filesystems: Collection[str]
) -> Iterator[Reason]:
    for export in child.spec.exports:
        if export.filesystem_name not in filesystems:
            text = f"{_subject(child.key.name, export.pseudo_path)} needs the filesystem "
            text += f"{export.filesystem_name}. Add a CephFilesystem, or correct filesystemName"
            yield Reason(code="NfsExportWaits", message=text, transient=facts.in_kubernetes)


def _subject(name: str, pseudo_path: str) -> str:
    return f"export {pseudo_path} of {name}"


def _entry(name: str, export: Export) -> dict[str, Any]:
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
