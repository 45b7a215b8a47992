"""Reads a zone's users, accounts, buckets and topics from its pools.

`radosgw-admin` is not used: it lists only names, needs one process per user, and creates missing
pools. This reader needs no gateway, and cannot change anything.

A `place` is a pool and a RADOS namespace in it.
"""

from __future__ import annotations

import errno
import hashlib
import time
from functools import cached_property
from typing import TYPE_CHECKING, Any, TypeVar

from ..ceph.encoding import Reader
from . import metadata

if TYPE_CHECKING:
    from collections.abc import Callable

_Value = TypeVar("_Value")

ROOT = (".rgw.root", "")  # the place of all zones' definitions
_OBJECT_PREFIXES = {"users": "", "buckets": "", "accounts": "account.", "topics": "topic.:"}
_FIRST_READ_BYTES = 8192
_TIMER_SLACK_SECONDS = 0.1


class Pools:
    """Reads RADOS objects. A missing pool counts as empty, and any other error is raised."""

    def __init__(self, connection: Any) -> None:  # noqa: ANN401 - rados.Rados
        self._connection = connection
        self._opened: dict[metadata.Place, Any] = {}

    def names(self, place: metadata.Place, prefix: str = "") -> set[str]:
        object_names = _unless_missing(lambda: self._list(place))
        return {name[len(prefix) :] for name in object_names or () if name.startswith(prefix)}

    def _list(self, place: metadata.Place) -> list[str]:
        """List the objects in a pool's namespace. Raise TimeoutError if the listing was cut off.

        After an error, Python's binding silently ends the listing. We detect a timeout by the
        elapsed time.
        """
        timeout = float(self._connection.conf_get("rados_osd_op_timeout"))
        names: list[str] = []
        last_answer_time = time.monotonic()
        for entry in self._open(place).list_objects():
            names.append(entry.key)
            last_answer_time = time.monotonic()
        if timeout and time.monotonic() - last_answer_time > timeout - _TIMER_SLACK_SECONDS:
            raise TimeoutError(errno.ETIMEDOUT, f"the pool {place[0]} could not be listed")
        return names

    def read(
        self, place: metadata.Place, name: str, max_bytes: int = _FIRST_READ_BYTES
    ) -> bytes | None:
        data = _unless_missing(lambda: bytes(self._open(place).read(name, max_bytes)))
        if data and len(data) == max_bytes:  # the object may be longer
            return self.read(place, name, max_bytes * 16)
        return data

    def attributes(self, place: metadata.Place, name: str) -> dict[str, bytes]:
        return _unless_missing(lambda: dict(self._open(place).get_xattrs(name))) or {}

    def _open(self, place: metadata.Place) -> Any:  # noqa: ANN401 - rados.Ioctx
        if place not in self._opened:
            pool = self._connection.open_ioctx(place[0])
            pool.set_namespace(place[1])
            self._opened.setdefault(place, pool)
        return self._opened[place]


def _unless_missing(read: Callable[[], _Value]) -> _Value | None:
    try:
        return read()
    except Exception as error:  # rados' classes of errors are only known after its import
        if abs(getattr(error, "errno", 0) or 0) == errno.ENOENT:
            return None
        raise


class ZoneReader:
    """Reads one zone's metadata. The methods return None if the user, bucket etc. is missing."""

    def __init__(self, pools: Pools, zone: str) -> None:
        name_object = pools.read(ROOT, f"zone_names.{zone}")
        data = (
            pools.read(ROOT, f"zone_info.{metadata.zone_id(name_object)}") if name_object else None
        )
        if not data:
            raise LookupError(f"Ceph has no zone {zone}")
        self._pools = pools
        self._places = metadata.zone_pools(data, zone)
        self._data = data

    def layout(self) -> dict[str, str]:
        return metadata.zone_layout(self._data)

    def names(self, section: str) -> set[str]:
        """List the names in one section, such as `users`. Internal objects may be included too."""
        listed = self._pools.names(self._places[section], _OBJECT_PREFIXES[section])
        return listed | set(self._older_topics) if section == "topics" else listed

    def user(self, name: str) -> dict[str, Any] | None:
        data = self._read("users", name)
        return metadata.user(data) if data else None

    def account(self, account_id: str) -> dict[str, Any] | None:
        data = self._read("accounts", account_id)
        return metadata.account(data) if data else None

    def topic(self, name: str) -> dict[str, Any] | None:
        data = self._read("topics", name)
        return metadata.topic(Reader(data)) if data else self._older_topics.get(name)

    def bucket(self, name: str) -> dict[str, Any] | None:
        if not (entry := self._read("buckets", name)):
            return None
        marker, instance_id = metadata.bucket_ids(entry)
        instance = f".bucket.meta.{name}:{instance_id}"
        attributes = self._pools.attributes(self._places["buckets"], instance)
        lifecycle = attributes.get("user.rgw.lc")
        notifications = attributes.get("user.rgw.bucket-notification")
        # Older releases of Ceph keep a bucket's notifications in an object of the log pool.
        notifications = notifications or self._pools.read(
            self._places["log"], f"pubsub..bucket.{name}/{marker}"
        )
        return {
            **metadata.bucket(self._read("buckets", instance) or b""),
            "policy": attributes.get("user.rgw.iam-policy", b"").decode("utf-8", "replace"),
            "lifecycle": hashlib.sha256(lifecycle).hexdigest()[:16] if lifecycle else "",
            "notifications": metadata.notifications(notifications) if notifications else [],
        }

    @cached_property
    def _older_topics(self) -> dict[str, dict[str, Any]]:
        """All topics from the single object in which Ceph stored them before version 19."""
        data = self._pools.read(self._places["log"], "pubsub.")
        return metadata.topics(data) if data else {}

    def _read(self, section: str, name: str) -> bytes | None:
        return self._pools.read(self._places[section], f"{_OBJECT_PREFIXES[section]}{name}")
