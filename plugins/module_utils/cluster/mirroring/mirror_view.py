"""Gathers facts about the mirroring that we have set up.

If we have set up no mirroring, Ceph is not queried.

A `record` is the config-key entry with the settings that we applied. Its name is `pool/PLACE` or
`filesystem/NAME`, where a "place" is a pool or `pool/namespace`. In the facts, `drifted` lists how
Ceph differs from the record. An `access` has the credentials and mon addresses of one peer, and
`accesses` maps the peers' uuids to them. A probe is a function that connects to this cluster or to
a peer, to check the peer or the mirrored copies.
"""

from __future__ import annotations

import errno
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import TYPE_CHECKING, Any

from ...ceph import failed_modules, owned
from ...ceph.ceph_client import CephError
from ...common.failure import ANY_ERROR, describe
from ...common.managed_file import HostError
from ...shared.stored import FS_MIRROR_USER, RBD_PEER_USER
from .. import stored_requests
from . import (
    mirror_copies,
    mirror_filesystems,
    mirror_pools,
    mirror_records,
    mirror_tokens,
    snapshot_schedules,
)

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterator, Mapping, Sequence

    from ...ceph.ceph_client import CephClient

    Entry = Mapping[str, Any]

_MAX_THREADS = 4
_NO_KEY = {"problem": mirror_copies.NO_ANSWER, "message": "Ceph has stored no key of the peer"}
_MALFORMED_ANSWER = (KeyError, TypeError, ValueError, AttributeError)


def query(client: CephClient, answers: Entry, seconds: float) -> dict[str, Any]:
    """Return the mirroring state of each pool, namespace and filesystem that we mirror.

    The result is indexed by name. `answers` has the results of earlier Ceph queries.
    """
    try:
        # The answer "intents" has the JSON documents that we keep in the config-key store.
        stored = mirror_records.mirroring_entries(stored_requests.parse(answers["intents"]))
        ids = (
            mirror_records.pool_and_filesystem_ids(answers["osd dump"], answers["fs dump"])
            if stored
            else {}
        )
        records = {
            name: record
            for name, record in stored.items()
            # Skip the record of a deleted pool or filesystem, even if a new one has its name.
            if mirror_records.is_current(name, record, ids)
        }
        return _FactGatherer(client, answers, seconds).gather(records) if records else {}
    except _MALFORMED_ANSWER:
        return {}  # other parts of the facts use the same answers, and report the problem


class _FactGatherer:
    def __init__(self, client: CephClient, answers: Entry, seconds: float) -> None:
        self._client, self._answers = client, answers
        self._deadline = time.monotonic() + seconds
        self._keys = {user["entity"]: user.get("key") for user in answers["auth ls"]["auth_dump"]}
        self._caps = {
            user["entity"]: user.get("caps", {}) for user in answers["auth ls"]["auth_dump"]
        }
        self._probes = _ReplicationProbes()
        self._mons = client.command("mon dump")
        self._mgr_answer_cache: dict[str, Any] = {}

    def gather(self, records: Mapping[str, Entry]) -> dict[str, Any]:
        states = {}
        with ThreadPoolExecutor(_MAX_THREADS) as threads:
            rbd_queries = {
                name: threads.submit(self._rbd_info_and_summary, name.partition("/")[2])
                for name in records
                if name.startswith(mirror_records.POOL)
            }
            for name, record in records.items():
                ceph_name = name.partition("/")[2]
                if name in rbd_queries:
                    read = partial(self._pool_state, ceph_name, rbd_queries[name].result)
                    token = self._token_digest(record)
                else:
                    read = partial(self._filesystem_state, ceph_name)
                    token = self._token_digest(record, filesystem=ceph_name)
                checked = mirror_copies.format_time(time.time())
                states[name] = {"checked": checked, "token": token, **_state_or_error(read, record)}
        self._probes.run_and_store_in(states)
        return states

    def _token_digest(self, record: Entry, filesystem: str = "") -> str:
        """Return the digest of our own bootstrap token. `filesystem` is "" for the pools' token."""
        key = self._keys.get(FS_MIRROR_USER if filesystem else RBD_PEER_USER)
        namespace = record.get("cluster_namespace", "")
        if not key:
            return ""
        return owned.digest(mirror_tokens.build(self._mons, key, filesystem, namespace))

    def _seconds_left(self) -> float:
        left = self._deadline - time.monotonic()
        if left <= 0:
            raise HostError("not asked, the cluster is too slow")
        return left

    def _rbd_info_and_summary(self, place: str) -> tuple[Entry, Entry]:
        info = mirror_pools.query(place, "info", self._seconds_left())
        if info["mode"] in (mirror_pools.DISABLED, mirror_pools.INIT_ONLY):
            return info, {}
        return info, mirror_pools.query(place, "status", self._seconds_left())["summary"]

    def _ask_mgr(self, prefix: str, **arguments: Any) -> Any:  # noqa: ANN401 - JSON
        key = repr((prefix, arguments))
        if key not in self._mgr_answer_cache:
            self._seconds_left()  # raises HostError if the time is up
            if not self._answers["mgr dump"].get("available"):
                raise HostError("no mgr is active")
            self._mgr_answer_cache[key] = self._client.command(prefix, target="mgr", **arguments)
        return self._mgr_answer_cache[key]

    def _pool_state(
        self, place: str, wait_for_rbd: Callable[[], tuple[Entry, Entry]], record: Entry
    ) -> dict[str, Any]:
        info, summary = wait_for_rbd()
        listing = {}
        if "rbd_support" not in failed_modules.load_errors(self._answers["mgr dump"]):
            listing = self._ask_mgr(f"{mirror_pools.SCHEDULE} list", level_spec="")
        schedules = mirror_pools.direct_schedules(place, listing)
        missing = mirror_pools.missing_schedules(record.get("schedules") or (), schedules)
        drifted = [
            *(mirror_pools.differences(place, record, info) if "mode" in record else ()),
            *(f"the schedule {schedule['interval']} is missing" for schedule in missing),
        ]
        accesses = mirror_pools.peer_credentials(
            self._client, record["id"], info.get("peers") or ()
        )
        self._probes.add_pool_probes(place, accesses, has_images=bool(summary.get("states")))
        return {
            "drifted": drifted,
            "lost_peers": list(_lost_peers(record, accesses)),
            "info": info,
            "summary": summary,
            "schedules": schedules,
        }

    def _filesystem_state(self, name: str, record: Entry) -> dict[str, Any]:
        peers = mirror_filesystems.peers_in(self._answers["fs dump"], name)
        if peers is None:
            return {"drifted": ["it is off"]}
        paths = {schedule["path"] for schedule in record.get("schedules") or ()}
        schedules_by_path = {
            path: snapshot_schedules.query(self._ask_mgr, name, path) for path in sorted(paths)
        }
        recorded_paths = record.get("directories") or ()
        directories = self._directories(name, recorded_paths)
        drifted = [
            *(
                f"the directory {path} is not mirrored"
                for path in recorded_paths
                if path not in directories
            ),
            *snapshot_schedules.drift(record, schedules_by_path),
            *self._missing_caps(name),
        ]
        daemons = self._ask_mgr(f"{mirror_filesystems.MIRROR} daemon status")
        accesses = mirror_filesystems.peer_credentials(self._client, name, peers)
        self._probes.add_filesystem_probes(name, directories, accesses)
        return {
            "drifted": drifted,
            "lost_peers": list(_lost_peers(record, accesses)),
            "daemons": daemons,
            "directories": directories,
            "peers": {uuid: _NO_KEY for uuid in peers if uuid not in accesses},
            "schedules": [
                schedule for schedules in schedules_by_path.values() for schedule in schedules
            ],
        }

    def _directories(self, name: str, recorded_paths: Sequence[str]) -> list[str]:
        try:
            return sorted(self._ask_mgr(f"{mirror_filesystems.MIRROR} ls", fs_name=name))
        except CephError as error:  # older releases have no such list
            if error.errno not in (errno.EINVAL, errno.EOPNOTSUPP):
                raise
        is_mirrored = partial(mirror_filesystems.is_directory_mirrored, self._ask_mgr, name)
        return list(filter(is_mirrored, recorded_paths))

    def _missing_caps(self, name: str) -> Iterator[str]:
        caps = self._caps.get(FS_MIRROR_USER)
        mds_caps = map(str.strip, (caps or {}).get("mds", "").split(","))
        if caps is not None and f"allow rwps fsname={name}" not in mds_caps:
            yield "the user of its token may not write to it"


class _ReplicationProbes:
    """Collects the probes of mirrored copies, and runs them all at the same time."""

    def __init__(self) -> None:
        self._places: list[str] = []
        # For the credentials of each peer: the peer's uuid in each pool that is mirrored to it.
        self._peer_pools: dict[frozenset[tuple[str, str]], dict[str, str]] = {}
        self._filesystems: dict[tuple[str, str], mirror_copies.Probe] = {}

    def add_pool_probes(
        self, place: str, accesses: Mapping[str, Entry], *, has_images: bool
    ) -> None:
        if has_images:
            self._places.append(place)
        for uuid, access in accesses.items():  # pools with the same peer share one connection
            self._peer_pools.setdefault(frozenset(access.items()), {})[place] = uuid

    def add_filesystem_probes(
        self, name: str, paths: Sequence[str], accesses: Mapping[str, Entry]
    ) -> None:
        for uuid, access in accesses.items():
            self._filesystems[name, uuid] = partial(
                mirror_copies.probe_directories, name, paths, access
            )

    def run_and_store_in(self, states: Mapping[str, dict[str, Any]]) -> None:
        """Run all probes, and add their results to `states` as `peers` and `copies`."""
        probes: dict[Any, mirror_copies.Probe] = dict(self._filesystems)
        for access, pools in self._peer_pools.items():
            probes[access] = partial(mirror_copies.probe_peer_pools, dict(access), list(pools))
        if self._places:
            probes["images"] = partial(mirror_copies.probe_images, self._places)
        answers = mirror_copies.run_probes(probes)
        for name, uuid in self._filesystems:
            state = states[f"{mirror_records.FILESYSTEM}/{name}"]
            state.setdefault("peers", {})[uuid] = answers[name, uuid]
        for access, pools in self._peer_pools.items():
            for pool, uuid in pools.items():
                state = states[f"{mirror_records.POOL}/{pool}"]
                state.setdefault("peers", {})[uuid] = _result_for(answers[access], pool)
        for place in self._places:
            states[f"{mirror_records.POOL}/{place}"]["copies"] = _result_for(
                answers["images"], place
            )


def _result_for(answer: Entry, place: str) -> Entry:
    """Return a probe's result for one pool or namespace, or its error if the probe failed."""
    # A probe that succeeded returns `{"each": {place: result}}`.
    return dict(answer["each"][place]) if "each" in answer else answer


def _lost_peers(record: Entry, uuids: Collection[str]) -> Iterator[str]:
    """Return the Secrets of the peers that we added and that are no longer among `uuids`."""
    return (peer["secret"] for peer in record.get("peers") or () if peer["uuid"] not in uuids)


def _state_or_error(read: Callable[[Entry], dict[str, Any]], record: Entry) -> dict[str, Any]:
    try:
        return read(record)
    except (CephError, HostError) as error:
        return {"error": str(error)}
    except ANY_ERROR as error:
        return {"error": f"odd answer ({describe(error)})"}
