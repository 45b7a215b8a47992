"""Gathers facts about the mirroring that we have set up.

If we have set up no mirroring, Ceph is not queried.
"""

from __future__ import annotations

import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import (
    failed_modules,
    owned,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import (
    intents,
    mirror_filesystems,
    mirror_pools,
    mirror_records,
    mirror_tokens,
    snapshot_schedules,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterator, Mapping

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
        CephClient,
    )

    Entry = Mapping[str, Any]

_AT_ONCE = 4
_ODD = (KeyError, TypeError, ValueError, AttributeError)


def query(client: CephClient, answers: Entry, seconds: float) -> dict[str, Any]:
    """Return the mirroring state of each pool, namespace and filesystem that we mirror.

    The result is indexed by name. `answers` has the results of earlier Ceph queries.
    """
    try:
        stored = mirror_records.among(intents.parse(answers["intents"]))
        ids = mirror_records.ids(answers["osd dump"], answers["fs dump"]) if stored else {}
        records = {
            name: one for name, one in stored.items() if mirror_records.is_current(name, one, ids)
        }
        return _Look(client, answers, seconds).at(records) if records else {}
    except _ODD:
        return {}  # the sections of these answers report the problem


class _Look:
    def __init__(self, client: CephClient, answers: Entry, seconds: float) -> None:
        self._client, self._answers = client, answers
        self._until = time.monotonic() + seconds
        self._keys = {one["entity"]: one.get("key") for one in answers["auth ls"]["auth_dump"]}
        self._mons = client.command("mon dump")
        self._remembered: dict[str, Any] = {}

    def at(self, records: Mapping[str, Entry]) -> dict[str, Any]:
        found = {}
        with ThreadPoolExecutor(_AT_ONCE) as threads:
            pools = {
                name: threads.submit(self._ask_rbd, name.partition("/")[2])
                for name in records
                if name.startswith(mirror_records.POOL)
            }
            for name, record in records.items():
                own = name.partition("/")[2]
                read = (
                    partial(self._pool, own, pools[name].result)
                    if name in pools
                    else partial(self._filesystem, own)
                )
                token = self._token_digest("" if name in pools else own, record)
                checked = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
                found[name] = {"checked": checked, "token": token, **_or_error(read, record)}
        return found

    def _token_digest(self, filesystem: str, record: Entry) -> str:
        key = self._keys.get(
            mirror_tokens.FILESYSTEM_USER if filesystem else mirror_tokens.POOL_USER
        )
        namespace = record.get("cluster_namespace", "")
        return (
            owned.digest(mirror_tokens.build(self._mons, key, filesystem, namespace)) if key else ""
        )

    def _seconds_left(self) -> float:
        left = self._until - time.monotonic()
        if left <= 0:
            raise HostError("not asked, the cluster is too slow")
        return left

    def _ask_rbd(self, place: str) -> tuple[Entry, Entry]:
        info = mirror_pools.query(place, "info", self._seconds_left())
        if info["mode"] in (mirror_pools.DISABLED, mirror_pools.INIT_ONLY):
            return info, {}
        return info, mirror_pools.query(place, "status", self._seconds_left())["summary"]

    def _ask_mgr(self, prefix: str, **arguments: Any) -> Any:  # noqa: ANN401 - JSON
        key = repr((prefix, arguments))
        if key not in self._remembered:
            self._seconds_left()
            if not self._answers["mgr dump"].get("available"):
                raise HostError("no mgr is active")
            self._remembered[key] = self._client.command(prefix, target="mgr", **arguments)
        return self._remembered[key]

    def _pool(
        self, place: str, answer: Callable[[], tuple[Entry, Entry]], record: Entry
    ) -> dict[str, Any]:
        info, summary = answer()
        listing = {}
        if "rbd_support" not in failed_modules.in_map(self._answers["mgr dump"]):
            listing = self._ask_mgr(f"{mirror_pools.SCHEDULE} list", level_spec="")
        own = mirror_pools.own_schedules(place, listing)
        missing = mirror_pools.missing_schedules(record.get("schedules") or (), own)
        drifted = [
            *(mirror_pools.differences(place, record, info) if "mode" in record else ()),
            *(f"the schedule {one['interval']} is missing" for one in missing),
        ]
        return {
            "drifted": drifted,
            "lost_peers": list(
                _lost_peers(record, [one["uuid"] for one in info.get("peers") or ()])
            ),
            "info": info,
            "summary": summary,
            "schedules": own,
        }

    def _filesystem(self, name: str, record: Entry) -> dict[str, Any]:
        peers = mirror_filesystems.peers_in(self._answers["fs dump"], name)
        if peers is None:
            return {"drifted": ["it is off"]}
        paths = {one["path"] for one in record.get("schedules") or ()}
        listed = {
            path: snapshot_schedules.query(self._ask_mgr, name, path) for path in sorted(paths)
        }
        lost = (
            f"the directory {path} is not mirrored"
            for path in record.get("directories") or ()
            if not mirror_filesystems.is_directory_mirrored(self._ask_mgr, name, path)
        )
        return {
            "drifted": [*lost, *snapshot_schedules.drift(record, listed)],
            "lost_peers": list(_lost_peers(record, peers)),
            "daemons": self._ask_mgr(f"{mirror_filesystems.MIRROR} daemon status"),
            "schedules": [one for schedules in listed.values() for one in schedules],
        }


def _lost_peers(record: Entry, uuids: Collection[str]) -> Iterator[str]:
    return (one["secret"] for one in record.get("peers") or () if one["uuid"] not in uuids)


def _or_error(read: Callable[[Entry], dict[str, Any]], record: Entry) -> dict[str, Any]:
    try:
        return read(record)
    except (CephError, HostError) as error:
        return {"error": str(error)}
    except _ODD as error:
        return {"error": f"odd answer ({type(error).__name__}: {error})"}
