"""Test which objects count as copied before the pools of a zone are deleted.

`BERLIN` runs radosgw-admin for the zone to delete, and paris is its peer. A `Version` has an
object's name, version id, ETag and time of writing.
"""

import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3.client import (
    Client,
    S3Error,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites import copies, losses
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites.admin import Admin
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites.copies import Version

BERLIN = Admin("world", "europe", "berlin")
TOWER = Version("tower", "null", "aa", "12:00")


def bucket_list_entry(name, instance="", flags=0):
    """Return an entry of `radosgw-admin bucket list`. `instance` is the version id."""
    return {"name": name, "instance": instance, "flags": flags, "meta": {"etag": "a", "mtime": "1"}}


@pytest.mark.parametrize(
    ("peer_versions", "missing"),
    [
        ([TOWER], []),
        ([Version("gate", "null", "aa", "12:00"), Version("wall", "null", "aa", "12:00")], [TOWER]),
        ([Version("tower", "null", "bb", "11:00")], [TOWER]),
        ([Version("tower", "null", "bb", "13:00")], []),
        ([Version("tower", "v2", "aa", "13:00")], [TOWER]),
    ],
)
def test_a_copy_has_the_same_version_with_the_same_or_newer_content(peer_versions, missing):
    assert list(copies.unreplicated_versions([TOWER], [[], peer_versions])) == missing


def test_pages_lose_no_version(monkeypatch):
    def query(_admin, *arguments):
        options = dict(argument.split("=") for argument in arguments[2:])
        later = [item for item in index if item["name"] > options.get("--marker", "")]
        return later[: int(options["--max-entries"])]

    index = [
        bucket_list_entry("__a"),
        bucket_list_entry("_multipart_x.1"),
        *(bucket_list_entry("b", version_id) for version_id in "12345"),
    ]
    index += [bucket_list_entry("c", "1", flags=7), bucket_list_entry("d")]
    monkeypatch.setattr(copies, "_PAGE", 2)
    monkeypatch.setattr(Admin, "query", query)
    listed = [
        f"{version.name}{version.id}" for version in copies.list_local_bucket(BERLIN, "photos")
    ]
    assert listed == ["_anull", "b1", "b2", "b3", "b4", "b5", "dnull"]


@pytest.mark.parametrize(
    ("answering_zone", "status", "message_pattern"),
    [
        ("paris", 404, r"\[photos \(only here: 'gate' and 1 more\)\]"),
        ("paris", 500, r"\[photos \(not compared: failed\)\]"),
        ("berlin", 404, r"\[photos\] .* zone paris is replaced by zone berlin at http://p:80"),
        ("", 0, r"\[photos\] .* zone paris does not answer at http://p:80"),
    ],
)
def test_what_is_missing_or_unknown_keeps_the_pools(
    monkeypatch, answering_zone, status, message_pattern
):
    """`status` is the reply for the bucket from the zone that answers at the peer's URL."""

    def answer(_client, _method, path, _query):
        if answering_zone and path == "admin/config":
            return json.dumps({"id": answering_zone, "name": answering_zone})
        raise S3Error("failed", status)

    paris = {"id": "paris", "name": "paris", "endpoints": ["http://p"]}
    local = {
        "zone": {"system_key": {"access_key": "a", "secret_key": "s"}, "placement_pools": []},
        "period": {"period_map": {"zonegroups": [{"name": "europe", "zones": [paris]}]}},
        "bucket": [bucket_list_entry("gate"), bucket_list_entry("wall")],
    }
    monkeypatch.setattr(Admin, "query", lambda _admin, noun, *_arguments: local[noun])
    monkeypatch.setattr(Client, "bucket", answer)
    with pytest.raises(losses.HostError, match=message_pattern):
        losses.refuse_if_only_copy(BERLIN, ["photos"])
