"""Test how an object store is read from RADOS objects of Ceph 20.2.4, whose keys are replaced.

The object store is named "laws". `RECORDS` has config-key entries for the resources that we
created, by KIND/STORE/NAME. The view looks these up in RADOS, and reports a missing one as None. A
run reads only `IN_ONE_TURN` entries of each kind, unless it is `thorough`.
"""

import base64
import errno
import json
import struct
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import owned
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3 import metadata, store_view

ACCOUNT = "RGW00000000000000042"
RECORDS = {"CephObjectStoreAccount/laws/sales": f"5e/{ACCOUNT}/root-sales-3"}
MON_ANSWERS = {
    "osd dump": {"pools": [{"pool_name": ".rgw.root"}]},
    "status": {"health": {"checks": {}}},
}


class Pool:
    """A fake librados I/O context that reads from the recorded objects."""

    def __init__(self, objects_by_namespace, name):
        self._by_namespace = objects_by_namespace
        self._name = name
        self._objects = {}

    def set_namespace(self, namespace):
        self._objects = self._by_namespace.get(f"{self._name}:{namespace}", {})

    def list_objects(self):
        return [SimpleNamespace(key=name) for name in self._objects]

    def get_xattrs(self, name):
        if name not in self._objects:
            raise OSError(errno.ENOENT, name)
        return {key: base64.b64decode(text) for key, text in self._objects[name].items()}

    def read(self, name, length):
        return self.get_xattrs(name)["data"][:length]


@pytest.fixture
def recorded_objects():
    """Return the recorded objects by "POOL:NAMESPACE" and name. Data and xattrs are in base64."""
    return json.loads(Path(__file__).with_name("zone_of_ceph_20.json").read_text())


def read_store_view(recorded_objects, records=(), claimed=(), *, thorough=False, section="stores"):
    """Return the view of the store. `claimed` has the store, bucket and user of bucket claims."""
    rados = SimpleNamespace(
        open_ioctx=lambda name: Pool(recorded_objects, name), conf_get=lambda _: "5"
    )
    client = SimpleNamespace(call=lambda work, _seconds: work(rados))
    config_keys = {
        f"ceph-orchestrator/made/{key}": text for key, text in (RECORDS | dict(records)).items()
    }
    return store_view.query(client, MON_ANSWERS, config_keys, claimed, thorough=thorough)[section][
        "laws"
    ]


def test_an_account_and_its_user_are_read_without_keys(recorded_objects):
    store = read_store_view(recorded_objects)
    assert store["accounts"] == {ACCOUNT: {"name": "sales"}}
    assert store["users"]["root-sales"] == {
        "account_id": ACCOUNT,
        "caps": {},
        "display_name": "root-sales",
        "keys": [owned.digest("S" * 40)],
        "max_buckets": 1000,
        "operations": "read, write, delete",
        "suspended": False,
    }


def test_a_listing_that_timed_out_is_not_empty(recorded_objects, monkeypatch):
    def timed_out_listing(_pool):
        later = time.monotonic() + 5
        monkeypatch.setattr(time, "monotonic", lambda: later)
        return []

    monkeypatch.setattr(Pool, "list_objects", timed_out_listing)
    with pytest.raises(TimeoutError, match=r"the pool \.rgw\.root could not be listed"):
        read_store_view(recorded_objects)


def test_each_turn_sees_what_is_gone(recorded_objects, monkeypatch):
    """Missing users are all reported, even if a run may read only one user."""
    monkeypatch.setattr(store_view, "IN_ONE_TURN", 1)
    monkeypatch.setattr(time, "time", lambda: 0)
    records = {f"CephObjectStoreUser/laws/{name}": "5e-3" for name in ("alice", "bob")}
    assert read_store_view(recorded_objects, records)["users"] == {"alice": None, "bob": None}
    assert read_store_view(recorded_objects, records, thorough=True)["users"]["root-sales"]


def test_a_claim_without_a_record_is_looked_for(recorded_objects):
    assert read_store_view(recorded_objects, claimed=[("laws", "of-rook", "obc-1")])["buckets"] == {
        "of-rook": None
    }


def test_a_user_on_the_way_from_the_master_zone_is_not_lost(recorded_objects):
    """Right after a change was sent to the master zone, a missing user is not reported."""
    records = {"CephObjectStoreUser/laws/bob": "5e-3", "SentToMaster/laws": str(time.time())}
    assert read_store_view(recorded_objects, records)["users"] == {}


@pytest.mark.parametrize("data", [b"\3\3\0\0\0\0", b"\2\1\xff\0\0\0"])
def test_an_unknown_encoding_is_not_a_missing_thing(recorded_objects, data):
    recorded_objects["laws.rgw.meta:accounts"][f"account.{ACCOUNT}"]["data"] = base64.b64encode(
        data
    )
    store = read_store_view(recorded_objects)
    assert store["accounts"] == {}
    assert store["error"].startswith(ACCOUNT)
    assert any(store["users"].values())


def test_buckets_and_topics_are_read(recorded_objects):
    claimed = [("laws", name, "obc-1") for name in ("claimed", "watched")]
    store = read_store_view(
        recorded_objects, {"CephBucketTopic/laws/default/first": "5e-3"}, claimed
    )
    bucket = store["buckets"]["claimed"]
    (notification,) = store["buckets"]["watched"]["notifications"]
    assert (bucket["max_size"], bool(bucket["lifecycle"])) == (1_000_000_512, True)
    assert json.loads(bucket["policy"])["Statement"][0]["Resource"] == "arn:aws:s3:::claimed/locked"
    assert (notification["topic"], notification["events"]) == ("first", ["s3:ObjectCreated:*"])
    assert store["topics"]["first"]["persistent"] == owned.digest("true")
    assert "http:" not in json.dumps(store)


def with_encoding_header(body, version=1, oldest_compatible=1):
    """Put Ceph's encoding header before `body`: version, oldest compatible version, length."""
    return struct.pack("<BBI", version, oldest_compatible, len(body)) + body


@pytest.mark.parametrize(("days", "years", "expected"), [(30, 0, "30d"), (0, 2, "2y")])
def test_object_lock_is_read(recorded_objects, days, years, expected):
    """The recorded bucket gets the flags, and RGWObjectLock at the place of its sync policy."""
    (stored,) = [
        base64.b64decode(parts["data"])
        for name, parts in recorded_objects["laws.rgw.meta:root"].items()
        if name.startswith(".bucket.meta.claimed:")
    ]
    plain = metadata.bucket(stored)
    assert (plain["placement"], plain["storage_class"]) == ("default-placement", "STANDARD")
    assert not {"versioning", "object_lock"} & set(plain)
    body = bytearray(stored[6:])
    body[body.index(plain["owner"].encode()) + len(plain["owner"])] = 0x22
    default = with_encoding_header(b"\n\0\0\0COMPLIANCE" + struct.pack("<ii", days, years))
    body[308:308] = with_encoding_header(b"\1\1" + with_encoding_header(default))

    assert metadata.bucket(with_encoding_header(bytes(body), 24, 4)) == plain | {
        "versioning": "Enabled",
        "object_lock": True,
        "retention": f"COMPLIANCE {expected}",
    }


def test_the_places_of_a_zone_are_read(recorded_objects):
    assert read_store_view(recorded_objects, section="layouts") == {
        "metadata": "laws.rgw.meta:root",
        "index of default-placement": "laws.rgw.buckets.index",
        "uploads of default-placement": "laws.rgw.buckets.non-ec",
        "class STANDARD of default-placement": "laws.rgw.buckets.data:",
    }


def test_only_the_records_of_other_claims_are_left_out():
    names = ("ObjectBucketClaim/a/one", "ObjectBucketClaim/a/two", "CephObjectStoreUser/s/alice")
    records = {f"ceph-orchestrator/made/{name}": name for name in names}
    assert store_view.filter_bucket_claims(records, None) == records
    assert list(store_view.filter_bucket_claims(records, ["a/two"]).values()) == list(names[1:])
