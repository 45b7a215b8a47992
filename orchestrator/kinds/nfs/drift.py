"""Detects where Ceph differs from the exports of a CephNFS.

It checks the RADOS objects in the pool `.nfs`, the exports' cephx keys, their directories, and
whether the servers have mounted them.

A `Tree` is what an MDS reports about one filesystem: its directories, and the number of mounts of
each Ceph user. A `Root` is our entry in the mons' config-key store about an export's directory: its
filesystem id and inode at the time of the export, and whether we created it.
"""

from collections.abc import Collection, Iterator

from orchestrator.kinds import known
from orchestrator.kinds.nfs.spec import Export
from orchestrator.model.applications.file_facts import AccessRule, Files, NfsExport, Tree
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason
from orchestrator.shared import wording
from orchestrator.shared.nfs_root import ROOT, Root

_MAX_NAMES = 5


class NfsState:
    """The state of one CephNFS in Ceph. Anything that could not be read counts as unchanged."""

    def __init__(self, name: str, facts: Facts) -> None:
        self._name = name
        self._cluster = facts.cluster
        self._files = facts.cluster.files if facts.cluster else Files()
        self._objects = self._files.nfs.get(name)
        self.exports = self._objects.exports if self._objects else {}

    def lacks(self, export: Export) -> bool:
        """Return whether Ceph's exports could be read, and this one is not among them."""
        return self._objects is not None and export.pseudo_path not in self.exports

    def damage(self, servers: Collection[str]) -> str:
        """Return why a damaged RADOS object would stop these servers from starting, or ""."""
        if self._objects is None:
            return ""
        if not self._objects.is_whole:
            return "its list of exports is damaged, so no server could start"
        missing_servers = ", ".join(sorted(set(servers) - set(self._objects.servers)))
        return (
            f"the grace database lacks {missing_servers}, which could not start"
            if missing_servers
            else ""
        )

    def difference(self, export: Export, server_count: int) -> str:
        """Return why an export of ours must be rewritten, or "".

        `server_count` is the number of servers that should have loaded it.
        """
        stored = self.exports.get(export.pseudo_path)
        if stored is None:
            return "it is gone from Ceph" if self.lacks(export) else ""
        if changed := ", ".join(_changed_settings(export, stored)):
            return f"somebody has changed its {changed} in Ceph"
        problem = self._load_error(stored) or self._replaced_root_reason(export)
        mounts = self._tree(stored.filesystem).mounts
        if not problem and mounts is not None and mounts.get(stored.user, 0) < server_count:
            return f"{mounts.get(stored.user, 0)} of {server_count} running servers have loaded it"
        return problem

    def would_hide_others(self, export: Export) -> bool:
        """Return whether the export must be re-created, and other exports are nested below it.

        `export` is the wanted export from the manifest, and `stored` the one in RADOS.
        """
        stored = self.exports.get(export.pseudo_path)
        is_intact = (
            stored is not None
            and (stored.filesystem, stored.path) == (export.filesystem_name, export.path)
            and stored.has_key
            and not self.has_lost_directory(export)
        )
        return not is_intact and any(
            path.startswith(f"{export.pseudo_path}/") for path in self.exports
        )

    def has_lost_filesystem(self, export: Export) -> bool:
        stored = self.exports.get(export.pseudo_path)
        return stored is not None and stored.filesystem not in known.filesystems(self._cluster)

    def has_lost_directory(self, export: Export) -> bool:
        return self._tree(export.filesystem_name).lacks(export.path)

    def notices(
        self, wanted: Collection[Export], managed_paths: Collection[str]
    ) -> Iterator[Reason]:
        """Yield warnings about the exports. `managed_paths` has the pseudo paths of ours."""
        unread_filesystems = sorted(
            {export.filesystem_name for export in wanted} & {*self._files.tree_errors}
        )
        errors = [
            f"filesystem {name}: {self._files.tree_errors[name]}" for name in unread_filesystems
        ]
        if why := self._files.nfs_error or "; ".join(errors):
            text = f"the exports of CephNFS {self._name} were not compared with Ceph: {why}"
            yield Reason(code="FilesUnread", message=text)
        unused = [_directory_of(export) for export in wanted if self._is_unused(export)]
        if unused:
            text = (
                f"CephNFS {self._name} exports what a run had to create, and what is still empty: "
                f"{wording.join_limited(unused, _MAX_NAMES)}. If you meant a directory that has "
                "files, correct its path"
            )
            yield Reason(code="NfsDirectoryCreated", message=text)
        for path, stored in self.exports.items():
            if path in managed_paths or not stored.filesystem:
                continue
            if why := self._load_error(stored):
                text = (
                    f"export {path} of {self._name} was not made here, and a server cannot load it "
                    f"again: {why}. Repair that, or remove it with `ceph nfs export rm`"
                )
                yield Reason(code="NfsExportBroken", message=text)

    def _load_error(self, stored: NfsExport) -> str:
        """Return why a restarted server could not load the export, or ""."""
        if stored.filesystem not in known.filesystems(self._cluster):
            return f"its filesystem {stored.filesystem} is gone"
        if self._tree(stored.filesystem).lacks(stored.path):
            return f"its directory {stored.path} is gone"
        parent_export = self.exports.get(stored.parent)
        if parent_export and self._tree(parent_export.filesystem).lacks(stored.mount_point):
            return (
                f"it is below the export {stored.parent}, so no server could start without the "
                f"directory {stored.mount_point} of filesystem {parent_export.filesystem}"
            )
        if not stored.has_caps:
            return f"its user {stored.user} has lost caps, and the repair needs a restart"
        return "" if stored.has_key else f"Ceph no longer has its key of {stored.user}"

    def _replaced_root_reason(self, export: Export) -> str:
        """Return a text if the export's filesystem or directory was re-created, or else ""."""
        root = self._root(export)
        name = export.filesystem_name
        if root and root.filesystem_id != known.filesystems(self._cluster)[name].id:
            return f"filesystem {name} was made again, so the servers restart afterwards"
        directory = self._tree(name).directories.get(export.path)
        if root and directory and directory.inode != root.inode:
            return f"{export.path} is another directory now; clients must mount it again"
        return ""

    def _is_unused(self, export: Export) -> bool:
        """Return whether we created the export's directory, and it is still empty."""
        root = self._root(export)
        directory = self._tree(export.filesystem_name).directories.get(export.path)
        return bool(root and root.is_made_here and directory and directory.is_empty)

    def _root(self, export: Export) -> Root | None:
        """Return our config-key entry about the export's directory, or None if there is none."""
        text = known.records(ROOT, self._cluster).get(f"{self._name}{export.pseudo_path}")
        return Root.parse(text)

    def _tree(self, filesystem: str) -> Tree:
        return self._files.trees.get(filesystem) or Tree()


def _directory_of(export: Export) -> str:
    return f"directory {export.path} of filesystem {export.filesystem_name}"


def _changed_settings(export: Export, stored: NfsExport) -> Iterator[str]:
    """Yield the names of the settings in which the export in RADOS differs from the manifest."""
    access = "ro" if export.read_only else "rw"
    rules = [AccessRule(access=access, squash=export.squash, clients=export.clients)]
    if export.clients:  # all clients that are not listed get no access
        rules.append(AccessRule(access="none", squash="none"))
    agreements = {
        "filesystem": stored.filesystem == export.filesystem_name,
        "path": stored.path == export.path,
        "access": stored.rules == tuple(rules),
        "security types": stored.security_types == export.security_types,
        "protocols": stored.has_nfs4,
    }
    return (setting for setting, agrees in agreements.items() if not agrees)
