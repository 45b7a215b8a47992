"""Finds the S3 objects of a zone that have not been replicated to any other zone.

Ceph's `sync status` can say "caught up" while an object is missing. So we compare the listings of
each bucket. This zone is read with `radosgw-admin`, because its gateways may be gone already. Both
listings are sorted by name and come in pages, so a bucket of any size needs little memory.
"""

from __future__ import annotations

from dataclasses import dataclass
from http import HTTPStatus
from itertools import groupby
from operator import attrgetter
from typing import TYPE_CHECKING, Any
from urllib.parse import unquote

from ..s3 import client

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping, Sequence

    from .admin import Admin

_PAGE = 20_000
_DELETE_MARKER_FLAG = 0x4
_TIMESTAMP_LENGTH = len("2026-01-31T12:00:00.000000")


@dataclass(frozen=True)
class Version:
    """One version of an object. In a bucket without versioning, `id` is `null`."""

    name: str
    id: str
    etag: str
    written: str

    def covers(self, other: Version) -> bool:
        """Return whether this is a copy of `other`, or a later write that has replaced it."""
        return self.id == other.id and (self.etag == other.etag or self.written > other.written)


def unreplicated_versions(
    local: Iterable[Version], peers: Sequence[Iterable[Version]]
) -> Iterator[Version]:
    """Yield the versions that no peer has. All listings are sorted by name."""
    missing = iter(local)
    for listing in peers:
        missing = _without(missing, iter(listing))
    return missing


def _without(local: Iterator[Version], remote: Iterator[Version]) -> Iterator[Version]:
    """Yield the `local` versions that `remote` lacks. Both are sorted by name, and read once."""
    next_remote = None
    for name, versions in groupby(local, attrgetter("name")):
        copies = {}
        next_remote = next_remote or next(remote, None)
        while next_remote and next_remote.name <= name:
            if next_remote.name == name:
                copies[next_remote.id] = next_remote
            next_remote = next(remote, None)
        for version in versions:
            if not (version.id in copies and copies[version.id].covers(version)):
                yield version


def list_local_bucket(admin: Admin, bucket: str) -> Iterator[Version]:
    """List a bucket of this zone, without delete markers and unfinished uploads."""
    marker = ""
    page_size = _PAGE
    while True:
        page_options = [f"--max-entries={page_size}"]
        if marker:
            page_options.append(f"--marker={marker}")
        entries = admin.query("bucket", "list", f"--bucket={bucket}", *page_options)
        versions = [version for version in _parse_index(entries) if version.name > marker]
        if len(entries) < page_size:
            yield from versions
            return
        # The marker is only an object name, and the last name may have more versions on the next
        # page. So leave that name for the next page.
        complete_versions = [version for version in versions if version.name != versions[-1].name]
        yield from complete_versions
        if complete_versions:
            marker = complete_versions[-1].name
            page_size = _PAGE
        else:
            page_size *= 2  # one name fills the whole page


def _parse_index(entries: Iterable[Mapping[str, Any]]) -> Iterator[Version]:
    """Yield the object versions among the entries of a bucket index.

    In the index, Ceph's own entries begin with `_`, and a user's leading `_` is doubled.
    """
    for entry in entries:
        name, meta = entry["name"], entry["meta"]
        is_internal = name.startswith("_") and not name.startswith("__")
        if not is_internal and not entry["flags"] & _DELETE_MARKER_FLAG:
            written = meta["mtime"][:_TIMESTAMP_LENGTH]
            yield Version(
                name.removeprefix("_"), entry["instance"] or "null", meta["etag"], written
            )


def list_remote_bucket(gateway: client.Client, bucket: str) -> Iterator[Version]:
    """List a bucket in another zone. Yield nothing if the bucket does not exist there."""
    query = {"versions": "", "encoding-type": "url"}
    while True:
        try:
            page = client.parse_xml(gateway.bucket("GET", bucket.replace("/", ":"), query))
        except client.S3Error as error:
            if error.status == HTTPStatus.NOT_FOUND:
                return
            raise
        for entry in page.iterfind("Version"):
            yield Version(
                unquote(entry.findtext("Key", "")),
                entry.findtext("VersionId", ""),
                entry.findtext("ETag", "").strip('"'),
                entry.findtext("RgwxMtime", "")[:_TIMESTAMP_LENGTH],
            )
        if page.findtext("IsTruncated") != "true" or not page.findtext("NextKeyMarker"):
            return
        query["key-marker"] = unquote(page.findtext("NextKeyMarker", ""))
        query["version-id-marker"] = page.findtext("NextVersionIdMarker", "")
