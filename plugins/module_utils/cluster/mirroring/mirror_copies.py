"""Checks how far images and directories are replicated, and whether peers accept our key.

The mirror daemons do not report that. They continue with a revoked key until they restart, and
report no error if a peer is down. So we connect to the peer ourselves, with the daemons'
credentials (`access`).
"""

from __future__ import annotations

import json
import signal
import time
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Any

from ...common import bindings, child
from ...shared import redact
from . import mirror_access, mirror_source

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

    Entry = Mapping[str, Any]
    Probe = Callable[[], Entry]

# Problem codes. `UNMARKED`: the peer's filesystem is not marked as the copy of ours.
NO_ANSWER, UNMARKED = "silent", "unmarked"
_SECONDS = 5.0
_CONNECT_SECONDS = 1.5
_LIFE_SECONDS = 60
_STATES = (
    "unknown",
    "error",
    "syncing",
    "starting_replay",
    "replaying",
    "stopping_replay",
    "stopped",
)
"""The mirror states of an image, indexed by librbd's state numbers."""


def run_probes(probes: Mapping[Any, Probe]) -> dict[Any, Entry]:
    """Run the probes in parallel child processes, and return their results.

    A probe that fails or takes over five seconds gives a dict with `problem` and `message`. A slow
    probe is not killed then, because a killed CephFS client blocks writers for a minute. An alarm
    ends it after `_LIFE_SECONDS`.
    """
    children = {key: bindings.start(partial(_run_probe, probe)) for key, probe in probes.items()}
    deadline = time.monotonic() + _SECONDS
    answers = {}
    for key, process in children.items():
        try:
            answers[key] = process.channel.receive(max(0.1, deadline - time.monotonic()))
            process.stop()
        except (TimeoutError, child.ChildGoneError):  # noqa: PERF203 - each has its own answer
            text = f"the peer, or this cluster, did not answer in {_SECONDS:g} s"
            answers[key] = {"problem": NO_ANSWER, "message": text}
            process.channel.close()
    return answers


def _run_probe(probe: Probe, channel: child.Channel) -> None:
    signal.signal(signal.SIGALRM, signal.SIG_DFL)
    signal.alarm(_LIFE_SECONDS)
    channel.send(_result_or_problem(probe))


def _result_or_problem(probe: Probe) -> Entry:
    try:
        return probe()
    except mirror_access.PeerError as error:
        return {"problem": error.code, "message": str(error)}
    except Exception as error:  # noqa: BLE001 - each binding has errors of its own
        return {"problem": NO_ANSWER, "message": redact.redact(str(error))}


def probe_peer_pools(access: Entry, pools: Sequence[str]) -> Entry:
    """Check the pools at the peer. Return `{"each": {pool: problem}}`, with {} for no problem."""
    with mirror_access.connect_to_peer(access, _CONNECT_SECONDS) as peer:

        def try_pool(name: str) -> Entry:
            with mirror_access.open_peer_pool(peer, name):
                return {}

        return {"each": {name: _result_or_problem(partial(try_pool, name)) for name in pools}}


def probe_images(places: Sequence[str]) -> Entry:
    """Return the mirror state of the images, as `{"each": {place: {"groups": [...]}}}`.

    A place is a pool or `pool/namespace`. We read one status list for each place, because `rbd
    mirror pool status --verbose` would open every image.
    """
    with mirror_access.connect_locally() as connection:

        def read(place: str) -> Entry:
            name, __, namespace = place.partition("/")
            with connection.open_ioctx(name) as pool:
                pool.set_namespace(namespace)
                listed = mirror_access.import_binding("rbd").RBD().mirror_image_status_list(pool)
                return {"groups": group_images(list(listed))}

        return {"each": {place: _result_or_problem(partial(read, place)) for place in places}}


def group_images(statuses: Sequence[Entry]) -> list[Entry]:
    """Group the images by local and remote state. Return each group's most outdated image.

    `here` and `there` are the local and the remote state. `copied` is the time up to which the
    image is copied.
    """
    rows = [
        {
            "name": image["name"],
            "here": _state(image),
            "there": _state(remote),
            "copied": _copied_until(image) or _copied_until(remote),
            "error": _first_error(image, remote),
        }
        for image in statuses
        for remote in image["remote_statuses"] or [{}]
    ]
    rows.sort(key=lambda row: (row["copied"], row["name"]), reverse=True)
    # In each group the last row wins, which is the one that was copied longest ago.
    return list({(row["here"], row["there"]): row for row in rows}.values())


def _first_error(*sites: Entry) -> object:
    return next((site["description"] for site in sites if _state(site) == "error"), "")


def _state(site: Entry) -> str:
    return _STATES[site["state"]] if site.get("up") else "down"


def _copied_until(site: Entry) -> str:
    """Return the time up to which the image is copied, or "" if that is unknown.

    Ceph reports the progress only as JSON in the description: `replaying, {...}`.
    """
    with suppress(ValueError, KeyError, TypeError):
        progress = json.loads(site["description"].partition(", ")[2])
        if "local_snapshot_timestamp" in progress:
            return format_time(progress["local_snapshot_timestamp"])
        if progress["entries_behind_primary"] == 0:
            return f"{site['last_update']:%Y-%m-%dT%H:%M:%SZ}"
    return ""


def probe_directories(filesystem: str, paths: Sequence[str], access: Entry) -> Entry:
    """Compare the snapshots of each directory with those at the peer."""
    with mirror_access.connect_to_peer(access, _CONNECT_SECONDS) as peer:
        mirror_access.require_peer_filesystem(peer, access["filesystem"])
        # Mount one filesystem at a time, so that a hanging peer cannot block our local mount.
        with (
            mirror_access.connect_locally() as local,
            mirror_access.mount_filesystem(local, filesystem) as mount,
        ):
            local_identity = mirror_source.filesystem_identity(local.get_fsid(), mount.get_fscid())
            local_snapshots = {path: _snapshot_times(mount, path) for path in paths}
            missing = [
                path
                for path in paths
                if not local_snapshots[path] and _is_directory_missing(mount, path)
            ]
        with mirror_access.mount_filesystem(peer, access["filesystem"]) as mount:
            # An xattr on the root of the peer's filesystem says of which filesystem it is a copy.
            if mirror_source.read_source(mount) != local_identity:
                text = "the peer's filesystem was made anew, or is no longer the copy of this one"
                raise mirror_access.PeerError(UNMARKED, text)
            copies = [_compare(mount, path, local_snapshots[path]) for path in paths]
    return {"directories": [{**copy, "is_missing": copy["path"] in missing} for copy in copies]}


def _is_directory_missing(mount: Any, path: str) -> bool:  # noqa: ANN401 - no types
    cephfs = mirror_access.import_binding("cephfs")
    try:
        mount.closedir(mount.opendir(path))
    except (cephfs.ObjectNotFound, cephfs.NotDirectory):
        return True
    return False


def _compare(peer_mount: Any, path: str, local_snapshots: Mapping[bytes, float]) -> Entry:  # noqa: ANN401 - no types
    """Compare one directory with its copy. `local_snapshots` maps each snapshot to its time.

    - `copied`: the time of the newest snapshot that has reached the peer
    - `waiting`: the time of the oldest snapshot after that one
    - `written`: the time of the last write to the copy
    - `foreign`: a snapshot at the peer that no mirror daemon created, and so has no metadata
    """
    peer_snapshots = _snapshots(peer_mount, path)
    foreign = [name for name in peer_snapshots if not peer_mount.snap_info(name)["metadata"]]
    replicated = [name for name in local_snapshots.keys() & peer_snapshots if name not in foreign]
    copied = max((local_snapshots[name] for name in replicated), default=0)
    waiting_times = [created for created in local_snapshots.values() if created > copied]
    last_write = 0.0
    with suppress(mirror_access.import_binding("cephfs").ObjectNotFound):
        last_write = float(peer_mount.getxattr(path, "ceph.dir.rctime"))
    return {
        "path": path,
        "copied": format_time(copied),
        "waiting": format_time(min(waiting_times, default=0)),
        "written": format_time(min(last_write, time.time())),
        "foreign": child.decode_output(min(foreign, default=b"")),
    }


def _snapshot_times(mount: Any, path: str) -> dict[bytes, float]:  # noqa: ANN401 - no types
    return {
        name: float(mount.getxattr(name, "ceph.snap.btime")) for name in _snapshots(mount, path)
    }


def _snapshots(mount: Any, path: str) -> list[bytes]:  # noqa: ANN401 - no types
    """Return the paths of a directory's snapshots, without inherited ones (named `_...`)."""
    folder = f"{path.rstrip('/')}/{mount.conf_get('client_snapdir')}/".encode()
    cephfs = mirror_access.import_binding("cephfs")
    try:
        handle = mount.opendir(folder)
    except (cephfs.ObjectNotFound, cephfs.NotDirectory):
        return []
    names = [entry.d_name for entry in iter(partial(mount.readdir, handle), None)]
    mount.closedir(handle)
    return [folder + name for name in names if name not in (b".", b"..") and name[:1] != b"_"]


def format_time(seconds: float) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds)) if seconds else ""
