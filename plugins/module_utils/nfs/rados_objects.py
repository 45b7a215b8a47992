"""Manages the RADOS objects that the servers of an NFS cluster share, in the pool `.nfs`.

The "index" object lists the exports, with one `%url` line for each export's own object. The "grace"
object is NFS Ganesha's grace database; its omap has one byte of flags for each server.

We write the grace database ourselves, because the tool `ganesha-rados-grace` is missing on the
mons' hosts and in the operator's image. Ganesha's manual `ganesha-rados-cluster-design` describes
the format.
"""

from __future__ import annotations

import contextlib
import errno
import re
import struct
from typing import TYPE_CHECKING, Any

from . import ganesha_conf

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterator, Mapping

_GRACE_OBJECT = "grace"
_KERBEROS_OBJECT = "kerberos"
_EPOCHS = struct.Struct("<QQ")
"""The binary format of the two epochs in NFS Ganesha's grace database.

The first is the current epoch. The second is the recovery epoch: during a grace period,
clients from that epoch may reclaim their state. It is 0 outside a grace period.
"""
_NEEDS_GRACE, _ENFORCING = 1, 2
_MAX_SERVERS = 1024
_MAX_BYTES = 1 << 24
_EXPORT_LINE = re.compile(rb'^%url "?rados://[^/\n]+/[^/\n]+/(export-\d+)"?\n*', re.MULTILINE)
_TRIES = 10
_VERSION_CONFLICT_ERRNOS = (errno.ERANGE, errno.EOVERFLOW)


class Namespace:
    """The RADOS objects of one NFS cluster. `actions` lists what was changed."""

    def __init__(self, connection: Any, cluster: str, *, check: bool) -> None:  # noqa: ANN401 - rados.Rados
        """Open the RADOS namespace of the NFS cluster. With `check`, nothing is written."""
        import rados  # noqa: PLC0415 - only in the child process

        self._rados = rados
        self._cluster = cluster
        self._check = check
        self._index_name = ganesha_conf.index_object_name(cluster)
        self._pool = connection.open_ioctx(ganesha_conf.POOL)
        self._pool.set_namespace(cluster)
        self.actions: list[str] = []

    def create(self) -> None:
        """Create the list of exports and the grace database, unless they already exist."""
        for name, content in ((self._index_name, b""), (_GRACE_OBJECT, _EPOCHS.pack(1, 0))):
            if self._read(name) is None:
                ignore_if_exists = contextlib.suppress(self._rados.ObjectExists)
                with ignore_if_exists, self._writing(name, "create") as change:
                    change.new(self._rados.LIBRADOS_CREATE_EXCLUSIVE)
                    change.write_full(content)

    def export_blocks(self) -> tuple[list[str], bool]:
        """Return the text of each listed export, and whether all the expected objects exist."""
        index = self.index()
        blocks = [self._read(name.decode()) for name in _EXPORT_LINE.findall(index or b"")]
        texts = [block.decode("utf-8", "replace") for block in blocks if block]
        return texts, None not in (index, *blocks)

    def index(self) -> bytes | None:
        """Return the index object, which has one `%url` line for each export."""
        return self._read(self._index_name)

    def mend_index(self, complete: bytes | None = None) -> None:
        """Remove index lines whose export object is missing.

        Such a line stops servers from starting.

        If the index was truncated, pass its earlier content as `complete`. The index is then
        rebuilt from that content.
        """
        _retry(lambda: self._mend_index(complete))

    def _mend_index(self, complete: bytes | None) -> None:
        present = self.index() or b""
        version = self._pool.get_last_version()
        mended = _EXPORT_LINE.sub(
            lambda line: b"" if self._read(line[1].decode()) is None else line[0],
            complete or present,
        )
        if mended != present:
            with self._writing(self._index_name, "write") as change:
                change.assert_version(version)
                change.write_full(mended)
            self.reload()

    def prepare_removal(self, export_id: int) -> bytes:
        """Create the export's object if it is missing, and return the content of the index.

        The mgr can only remove an export whose object exists.
        """
        if self._read(f"export-{export_id}") is None:
            with self._writing(f"export-{export_id}", "create") as change:
                change.write_full(b"")
        return self.index() or b""

    def reload(self) -> None:
        """Make the servers read all exports again. They also retry those that have failed."""
        self._notify(self._index_name)

    def set_principal(self, principal: str) -> None:
        """Write the settings for Kerberos as Rook does. An empty `principal` removes them."""
        block = ganesha_conf.kerberos_block(principal).encode()
        existing = self._read(_KERBEROS_OBJECT)
        if principal and existing != block:
            with self._writing(_KERBEROS_OBJECT, "write") as change:
                change.write_full(block)
        _retry(lambda: self._include_kerberos(wanted=bool(principal)))
        if not principal and existing is not None:
            with self._writing(_KERBEROS_OBJECT, "remove") as change:
                change.remove()

    def _include_kerberos(self, *, wanted: bool) -> None:
        line = f'%url "{ganesha_conf.url(self._cluster, _KERBEROS_OBJECT)}"\n\n'.encode()
        text = self._read(self._index_name) or b""
        if wanted != (line in text):
            with self._writing(self._index_name, "write") as change:
                change.assert_version(self._pool.get_last_version())
                change.write_full(line + text if wanted else text.replace(line, b""))

    def add_servers(self, ids: Collection[str]) -> None:
        """Add NFS servers to the grace database. A server can start only if it is listed there."""
        new = tuple(sorted(set(ids) - set(self.servers())))
        if new:
            with self._writing(_GRACE_OBJECT, f"add {', '.join(new)} to") as change:
                self._pool.set_omap(change, new, (bytes([_ENFORCING]),) * len(new))
            self._notify(_GRACE_OBJECT)

    def remove_servers(self, ids: Collection[str]) -> None:
        """Remove stopped servers from the grace database.

        Also end the grace period if no other server needs it.
        """
        _retry(lambda: self._remove_servers(ids))

    def _remove_servers(self, ids: Collection[str]) -> None:
        epochs = self._read(_GRACE_OBJECT)
        version = self._pool.get_last_version()
        flags = self.servers()
        leaving = tuple(sorted(set(ids) & set(flags)))
        if not epochs or not leaving:
            return
        with self._writing(_GRACE_OBJECT, f"remove {', '.join(leaving)} from") as change:
            change.assert_version(version)
            self._pool.remove_omap_keys(change, leaving)
            remaining_flags = (flag for server, flag in flags.items() if server not in leaving)
            if not any(flag & _NEEDS_GRACE for flag in remaining_flags):
                current_epoch = _EPOCHS.unpack(epochs)[0]
                change.write_full(_EPOCHS.pack(current_epoch, 0))
        self._notify(_GRACE_OBJECT)

    def servers(self) -> dict[str, int]:
        """Map each server in the grace database to its flags."""
        with self._rados.ReadOpCtx() as query:
            entries, __ = self._pool.get_omap_vals(query, "", "", _MAX_SERVERS)
            try:
                self._pool.operate_read_op(query, _GRACE_OBJECT)
            except self._rados.ObjectNotFound:
                return {}
            return {name: value[0] for name, value in entries}

    def _notify(self, name: str) -> None:
        if not self._check:
            with contextlib.suppress(self._rados.TimedOut):  # a dead server does not answer
                self._pool.notify(name, timeout_ms=3000)

    def _read(self, name: str) -> bytes | None:
        try:
            return bytes(self._pool.read(name, _MAX_BYTES))
        except self._rados.ObjectNotFound:
            return None

    @contextlib.contextmanager
    def _writing(self, name: str, verb: str) -> Iterator[Any]:
        """Collect changes to one object, and apply all or none of them."""
        with self._rados.WriteOpCtx() as change:
            yield change
            if not self._check:
                self._pool.operate_write_op(change, name)
        self.actions.append(f"{verb} {ganesha_conf.url(self._cluster, name)}")


def _retry(write: Callable[[], None]) -> None:
    """Call `write`, and call it again if an NFS server or the mgr changed the object meanwhile."""
    for __ in range(_TRIES - 1):
        try:
            write()
        except Exception as error:  # noqa: PERF203 - rados has no own class for these errors
            if abs(getattr(error, "errno", 0) or 0) not in _VERSION_CONFLICT_ERRNOS:
                raise
        else:
            return
    write()


def prepare(connection: Any, wanted: Mapping[str, Any], *, check: bool) -> list[str]:  # noqa: ANN401 - rados.Rados
    """Set up the objects that an NFS cluster's servers need to start. Return what was changed."""
    objects = Namespace(connection, wanted["name"], check=check)
    objects.create()
    objects.mend_index()
    objects.set_principal(wanted["principal"])
    objects.add_servers(wanted["servers"])
    return objects.actions


def remove_server(connection: Any, server: str, *, check: bool) -> list[str]:  # noqa: ANN401 - rados.Rados
    objects = Namespace(connection, ganesha_conf.cluster_of(server), check=check)
    objects.remove_servers([server])
    return objects.actions


def run_in_namespace(
    work: Callable[[Namespace], Any],
    cluster: str,
    connection: Any,  # noqa: ANN401 - rados.Rados
    *,
    check: bool,
) -> Any:  # noqa: ANN401 - what `work` returns
    """Run `work` on the RADOS objects of an NFS cluster, and return its result."""
    return work(Namespace(connection, cluster, check=check))
