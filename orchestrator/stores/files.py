"""Stores a cluster's state on the workstation, in `$XDG_STATE_HOME/orchestrator/`.

Each cluster has a folder `<namespace>/<name>/`. Only the user can read the files, and
they are written atomically. It is safe to delete them, because the cluster's identity
and facts can be read from the hosts again.
"""

import fcntl
import getpass
import hashlib
import json
import os
import socket
import tempfile
import time
import uuid
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, TextIO

from orchestrator.model.descriptions import Applied
from orchestrator.model.facts import StoredIdentity
from orchestrator.model.names import ClusterKey, Fsid
from orchestrator.model.owner import Owner
from orchestrator.model.spec import CephCluster
from orchestrator.stores import BusyError, StoreError


def state_home(environment: Mapping[str, str]) -> Path:
    """Return the folder for the state of all clusters, as the XDG standard defines it."""
    base = environment.get("XDG_STATE_HOME") or str(Path.home() / ".local" / "state")
    return Path(base) / "orchestrator"


@dataclass(frozen=True, slots=True)
class Home:
    """The paths of the folders that hold the clusters' state on this workstation."""

    root: Path

    def cluster_folder(self, key: ClusterKey) -> Path:
        return self.root / key.namespace / key.name

    def runs(self, key: ClusterKey) -> Path:
        return self.cluster_folder(key) / "runs"

    def clusters(self) -> tuple[ClusterKey, ...]:
        """Return the clusters whose status is stored on this workstation."""
        status_files = sorted(self.root.glob("*/*/status.json"))
        return tuple(ClusterKey(path.parent.parent.name, path.parent.name) for path in status_files)


@dataclass(frozen=True, slots=True)
class OneSpec:
    """A SpecSource for the one cluster whose manifest was named on the command line."""

    cluster: CephCluster

    def get(self, key: ClusterKey) -> CephCluster | None:
        return self.cluster if key == self.cluster.key else None


def with_generation(home: Home, cluster: CephCluster) -> CephCluster:
    """Return a copy of the CephCluster with its generation number (`generation`) set.

    As in Kubernetes, this number grows with each change of the spec. The number is only
    computed here. Call `store_generation` to save it.
    """
    stored = _read(_generation_path(home, cluster))
    digest = _digest(cluster)
    stored_generation = int(stored.get("generation", 0))
    return replace(
        cluster,
        generation=stored_generation if stored.get("spec") == digest else stored_generation + 1,
    )


def store_generation(home: Home, cluster: CephCluster) -> None:
    """Save the CephCluster's generation number.

    `orchestrator run` calls this when it starts to apply the spec.
    """
    path = _generation_path(home, cluster)
    digest = _digest(cluster)
    if _read(path).get("spec") != digest:
        _write(path, {"generation": with_generation(home, cluster).generation, "spec": digest})


def _generation_path(home: Home, cluster: CephCluster) -> Path:
    return home.cluster_folder(cluster.key) / "generation.json"


def _digest(cluster: CephCluster) -> str:
    text = cluster.spec.model_dump_json(by_alias=True, exclude_defaults=True)
    return hashlib.sha256(text.encode()).hexdigest()


@dataclass(frozen=True, slots=True)
class StatusFile:
    """The file status.json, with Rook's status. `orchestrator status` prints it."""

    home: Home

    def get(self, key: ClusterKey) -> dict[str, Any]:
        return _read(self.home.cluster_folder(key) / "status.json")

    def change(self, key: ClusterKey, change: Callable[[dict[str, Any]], dict[str, Any]]) -> None:
        self.put(key, change(self.get(key)))

    def put(self, key: ClusterKey, status: dict[str, Any]) -> None:
        _write(self.home.cluster_folder(key) / "status.json", status)

    def forget(self, key: ClusterKey) -> None:
        """Delete the stored status and generation number, because the cluster is gone."""
        for name in ("status.json", "generation.json", "applied.json"):
            _remove(self.home.cluster_folder(key) / name)


@dataclass(frozen=True, slots=True)
class LastRunFile:
    """The file last-run.json, which describes the last run for the HTML report."""

    home: Home

    def get(self, key: ClusterKey) -> dict[str, Any]:
        return _read(self.home.cluster_folder(key) / "last-run.json")

    def put(self, key: ClusterKey, record: dict[str, Any]) -> None:
        _write(self.home.cluster_folder(key) / "last-run.json", record)


@dataclass(frozen=True, slots=True)
class IdentityFile:
    """The file identity.json, which stores the cluster's fsid.

    The file is written before the first mon is created. If the cluster's creation is
    interrupted, the next run reads the fsid from this file and continues.
    """

    home: Home

    def _path(self, key: ClusterKey) -> Path:
        return self.home.cluster_folder(key) / "identity.json"

    def remembered(self, key: ClusterKey) -> StoredIdentity | None:
        """Return the stored identity, or None. Raises StoreError if the file is damaged."""
        stored = _read(self._path(key))
        if not stored:
            return None
        try:
            return StoredIdentity(
                fsid=Fsid(stored["fsid"]), established=bool(stored["established"])
            )
        except (KeyError, TypeError) as error:
            raise StoreError(f"{self._path(key)}: has no {error}; restore or remove it") from error

    def begin(self, key: ClusterKey, fsid: Fsid | None) -> Fsid:
        """Choose the fsid for a new cluster, and store it so that a later run can continue.

        The choices are, in this order:
        1. The argument `fsid`.
        2. The stored fsid of an unfinished creation, whose mons never had a quorum. This method
           never overwrites that fsid in the file.
        3. A new UUID.

        If the mons of a stored fsid had a quorum, that fsid belongs to an earlier cluster.
        """
        stored = self.remembered(key)
        unfinished_fsid = stored.fsid if stored and not stored.established else None
        chosen = fsid or unfinished_fsid or Fsid(str(uuid.uuid4()))
        is_earlier_cluster = stored is not None and stored.established and chosen != stored.fsid
        if stored is None or is_earlier_cluster:
            _write(self._path(key), {"fsid": chosen, "established": False})
        return chosen

    def establish(self, key: ClusterKey, fsid: Fsid) -> None:
        """Store the fact that the mons of this cluster were in quorum."""
        stored = _read(self._path(key))
        if stored.get("established") and stored.get("fsid") == fsid:
            return
        _write(self._path(key), {**stored, "fsid": fsid, "established": True})

    def forget(self, key: ClusterKey) -> None:
        """Delete the identity, because the cluster is gone.

        A later cluster with the same name gets a new identity.
        """
        _remove(self._path(key))


def seen_descriptions(home: Home, key: ClusterKey) -> dict[str, Applied]:
    """Return the descriptions that this workstation's files last matched.

    The mons store a description of each applied object, which reveals edits from elsewhere.
    """
    stored = _read(home.cluster_folder(key) / "applied.json")
    return {name: Applied.parse(document) for name, document in stored.items()}


def store_seen_descriptions(home: Home, key: ClusterKey, seen: Mapping[str, Applied]) -> None:
    """Save the `seen_descriptions`. A failure costs only a needless confirmation later."""
    with suppress(StoreError):
        documents = {name: record.document for name, record in seen.items()}
        _write(home.cluster_folder(key) / "applied.json", documents)


def hints(home: Home, key: ClusterKey) -> dict[str, Any]:
    """Return the values that short commands have cached to save time. They may be stale."""
    with suppress(StoreError):
        return _read(home.cluster_folder(key) / "hints.json")
    return {}


def add_hints(home: Home, key: ClusterKey, **new: object) -> None:
    with suppress(StoreError):
        _write(home.cluster_folder(key) / "hints.json", hints(home, key) | new)


def read_lock_owner(home: Home, key: ClusterKey) -> Owner:
    """Return the name and id that identify this user in a cluster lock.

    The id is empty until `ensure_lock_owner` has been called for this cluster.
    """
    stored = str(_read(_owner_path(home, key)).get("id", ""))
    name = f"{_user()}@{socket.gethostname()}"
    # Include the path, so that a copy of this directory cannot share a lock with the original.
    text = f"{stored} {name} {home.cluster_folder(key).resolve()}"
    return Owner(name=name, id=hashlib.sha256(text.encode()).hexdigest()[:16] if stored else "")


def ensure_lock_owner(home: Home, key: ClusterKey) -> Owner:
    """Return the name and id that identify this user in a cluster lock.

    The first call creates the id and stores it.
    """
    if not read_lock_owner(home, key).id:
        _write(_owner_path(home, key), {"id": str(uuid.uuid4())})
    return read_lock_owner(home, key)


def _owner_path(home: Home, key: ClusterKey) -> Path:
    return home.cluster_folder(key) / "owner.json"


def _user() -> str:
    try:
        return getpass.getuser()
    except (KeyError, OSError):
        return str(os.getuid())


@dataclass(frozen=True, slots=True)
class FileLock:
    """A file lock (flock) that prevents parallel runs for one cluster on this workstation."""

    home: Home

    @contextmanager
    def hold(self, key: ClusterKey) -> Iterator[None]:
        """Hold the cluster's lock while the `with` block runs.

        If another process has the lock, raise StoreError with the pid of that process.
        """
        path = self.home.cluster_folder(key) / "lock"
        _make_private_directory(path.parent)
        with _open_lock_file(path) as file:
            if not _try_lock(file, fcntl.LOCK_EX):
                raise BusyError(f"{key}: {_describe_lock_holder(path)} is working on this cluster")
            _write_pid(file, path)
            yield

    def is_held(self, key: ClusterKey) -> bool:
        """Return whether a run for this cluster is active on this workstation."""
        path = self.home.cluster_folder(key) / "lock"
        if not path.exists():
            return False
        with _open_lock_file(path) as file:
            return not _try_lock(file, fcntl.LOCK_SH)

    def holder(self, key: ClusterKey) -> str:
        """Describe the process that has the lock, or return "" if none has it."""
        path = self.home.cluster_folder(key) / "lock"
        return _describe_lock_holder(path) if self.is_held(key) else ""


def _write_pid(file: TextIO, path: Path) -> None:
    try:
        os.ftruncate(file.fileno(), 0)
        os.write(file.fileno(), f"{os.getpid()}\n".encode())
    except OSError as error:
        raise StoreError(f"cannot write {path}: {error.strerror}") from error


def _try_lock(file: TextIO, kind: int) -> bool:
    """Try to lock the file. Returns whether this worked.

    It tries twice, because another process may lock the file briefly in `FileLock.is_held()`.
    """
    for pause in (0.05, 0.0):
        try:
            fcntl.flock(file, kind | fcntl.LOCK_NB)
        except OSError:
            time.sleep(pause)
        else:
            return True
    return False


def _open_lock_file(path: Path) -> TextIO:
    try:
        return os.fdopen(os.open(path, os.O_RDWR | os.O_CREAT | os.O_APPEND, 0o600), "a+")
    except OSError as error:
        raise StoreError(f"cannot open {path}: {error.strerror}") from error


def _describe_lock_holder(path: Path) -> str:
    pid = path.read_text().strip()
    return f"the orchestrator with pid {pid}" if pid else "another orchestrator"


def _make_private_directory(directory: Path) -> None:
    """Make a directory and its missing parents, all with mode 0700.

    `Path.mkdir` would give this mode only to the last directory.
    """
    try:
        missing = [path for path in (directory, *directory.parents) if not path.exists()]
        for path in reversed(missing):
            path.mkdir(exist_ok=True, mode=0o700)
    except OSError as error:
        raise StoreError(f"cannot make {directory}: {error.strerror}") from error


def _read(path: Path) -> dict[str, Any]:
    try:
        value = json.loads(path.read_text())
    except FileNotFoundError:
        return {}
    except OSError as error:
        raise StoreError(f"cannot read {path}: {error.strerror}") from error
    except ValueError as error:
        raise StoreError(f"{path}: is not JSON ({error}); restore or remove it") from error
    if not isinstance(value, dict):
        raise StoreError(f"{path}: must hold a JSON object; restore or remove it")
    return value


def _remove(path: Path) -> None:
    try:
        path.unlink(missing_ok=True)
    except OSError as error:
        raise StoreError(f"cannot remove {path}: {error.strerror}") from error


def _write(path: Path, value: Mapping[str, Any]) -> None:
    """Write a JSON file atomically, so that no reader sees a partly written file.

    The content goes into a temporary file, which is then renamed.
    """
    _make_private_directory(path.parent)
    try:
        handle, name = tempfile.mkstemp(dir=path.parent, prefix=f".{path.name}.")
    except OSError as error:
        raise StoreError(f"cannot write {path}: {error.strerror}") from error
    try:
        with os.fdopen(handle, "w") as file:
            json.dump(value, file, indent=2)
            file.flush()
            os.fsync(file.fileno())
        Path(name).replace(path)
    except OSError as error:
        raise StoreError(f"cannot write {path}: {error.strerror}") from error
    finally:
        Path(name).unlink(missing_ok=True)
