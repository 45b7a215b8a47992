"""Keeps the trimmed Deployments and pods of a large cluster in files, and updates them by watches.

Each gathering of facts runs in a new process, so the cache cannot be in its memory. A file has the
objects of one kind as they were at one resourceVersion. So it does not matter which of several
processes writes it last.

The cache is never read as it is. Each read first asks the API server for all changes since that
resourceVersion. If the server does not confirm that it has sent them all, the objects are listed
again. Only the numerous objects are cached: those of mons, mgrs and the like are always listed.
"""

from __future__ import annotations

import json
import tempfile
import time
import zlib
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

from . import trimming
from .api import KubernetesError

if TYPE_CHECKING:
    from collections.abc import Iterator

    from .api import Api

    Object = dict[str, Any]

KINDS = ("Deployment", "Pod")
FEWEST_OBJECTS = 100
"""Fewer objects than this are not cached. Listing them is faster than waiting for a watch."""

_QUIET_SECONDS = 1
"""A watch that sends nothing for this time has no more changes. The API allows no shorter one."""
_BOOKMARK_SECONDS = 4
"""The length of a watch that gets a bookmark, which the server sends 2 s before the end."""
_MAX_WATCHES = 5
_APPS = f"({','.join(trimming.NUMEROUS_APPS)})"


@dataclass
class _State:
    """The objects at one resourceVersion: the JSON of each, by its name."""

    version: str
    objects: dict[bytes, bytes]

    def put(self, trimmed: Object) -> None:
        text = json.dumps(trimmed, separators=(",", ":"))
        self.objects[trimmed["metadata"]["name"].encode()] = text.encode()

    def apply(self, change: str, body: Object) -> None:
        if change == "DELETED":
            self.objects.pop(body["metadata"]["name"].encode(), None)
        elif change != "BOOKMARK":
            self.put(trimming.for_facts(body))
        self.version = body["metadata"]["resourceVersion"]

    def has_reached(self, version: str) -> bool:
        return int(self.version) >= int(version)


@dataclass(frozen=True)
class WatchCache:
    """Reads the objects of one kind that match `selector`. Without a `folder` it only lists."""

    api: Api
    kind: str
    selector: str
    folder: str = ""

    def read(self) -> list[Object]:
        """Return the current objects, trimmed and sorted by name. Raises KubernetesError."""
        state = self._load()
        if state is None or not self._catch_up(state):
            return self._list_and_save()
        self._save(state)
        others = self._list(f"{self.selector},app notin {_APPS}")[0]
        # One call for all objects lets them share the strings of their keys.
        cached = json.loads(b"[%b]" % b",".join(state.objects.values()))
        # An object whose label `app` has just been changed may be in both.
        by_name = {body["metadata"]["name"]: body for body in (*cached, *others)}
        return [by_name[name] for name in sorted(by_name)]

    def renew(self) -> None:
        """Move the cache to a newer resourceVersion, before the server forgets the old one."""
        if state := self._load():
            try:
                self._require_same_history(state)
                for change, body in self._watch(state, _BOOKMARK_SECONDS):
                    state.apply(change, body)
            except (KubernetesError, ValueError):
                self._discard()
            else:
                self._save(state)

    def _catch_up(self, state: _State) -> bool:
        """Apply the changes up to now. Return whether it is certain that none is missing."""
        with suppress(KubernetesError, ValueError):  # ValueError: a version is no number
            newest = self._require_same_history(state)
            for _watch in range(_MAX_WATCHES):
                if state.has_reached(newest) or self._watch_to_the_end(state, newest):
                    return True
        return False

    def _watch_to_the_end(self, state: _State, newest: str) -> bool:
        """Apply the changes of one watch. Return whether the server has no more up to `newest`.

        Objects of all kinds share the count of versions. So usually no change reaches `newest`,
        and the proof is a watch that stays silent for its whole time.
        """
        before = state.version
        began = time.monotonic()
        for change, body in self._watch(state, _QUIET_SECONDS):
            state.apply(change, body)
            if state.has_reached(newest):
                return True
        return state.version == before and time.monotonic() - began >= _QUIET_SECONDS

    def _require_same_history(self, state: _State) -> str:
        """Return the server's newest resourceVersion, unless it is older than that of the cache.

        That happens if etcd was restored. A watch would then stay silent instead of failing.
        """
        newest = self.api.newest_version(self.kind)
        if int(newest) < int(state.version):
            raise KubernetesError("the API server has gone back to an earlier resourceVersion")
        return newest

    def _watch(self, state: _State, seconds: int) -> Iterator[tuple[str, Object]]:
        return self.api.watch(self.kind, f"{self.selector},app in {_APPS}", state.version, seconds)

    def _list(self, selector: str) -> tuple[list[Object], str]:
        return self.api.list_trimmed(self.kind, trimming.for_facts, selector)

    def _list_and_save(self) -> list[Object]:
        self._discard()
        objects, version = self._list(self.selector)
        numerous = list(filter(trimming.is_numerous, objects))
        if self.folder and len(numerous) >= FEWEST_OBJECTS:
            state = _State(version, {})
            for body in numerous:
                state.put(body)
            self._save(state)
        return objects

    @property
    def _path(self) -> Path:
        return Path(self.folder) / f"{self.kind}.cache"

    def _load(self) -> _State | None:
        """Read the file. Its first line is the version, and each other has a name and JSON."""
        if not self.folder:
            return None
        try:
            version, *lines = zlib.decompress(self._path.read_bytes()).split(b"\n")
        except (OSError, zlib.error):
            return None
        objects = {}
        for line in lines:
            name, __, text = line.partition(b" ")
            objects[name] = text
        return _State(version.decode(), objects)

    def _save(self, state: _State) -> None:
        """Replace the file. It is compressed, because it is on a small tmpfs."""
        lines = [state.version.encode(), *map(b" ".join, state.objects.items())]
        with suppress(OSError), tempfile.TemporaryDirectory(dir=self.folder) as scratch:
            written = Path(scratch) / self.kind
            written.write_bytes(zlib.compress(b"\n".join(lines), 1))
            written.replace(self._path)

    def _discard(self) -> None:
        if self.folder:
            with suppress(OSError):
                self._path.unlink()
