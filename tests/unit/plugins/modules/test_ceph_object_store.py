"""An object store's realm, zone group and zone are created once, after its pools."""

import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_object_store

FLAGS = " --rgw-realm=objects --rgw-zonegroup=objects --rgw-zone=objects"
STORE = {"name": "objects", "pools": ["objects.rgw.meta"]}
NEW = ["realm create", "zonegroup create --master", "zone create --master"]
COMMIT = "period update --commit"


class Admin:
    """A fake `radosgw-admin` program that tracks realms, zone groups and zones."""

    def __init__(self) -> None:
        self.names: dict[str, list[str]] = {"realm": [], "zonegroup": [], "zone": []}
        self.period: list[str] = []
        self.changes: list[str] = []
        self.realm_of_zone = "objects"
        self.buckets: list[str] = []

    def run(self, argv, _seconds):
        if argv[0] == "rados":
            return "\n".join([*self.buckets, ".bucket.meta.old:1"])
        noun, verb = argv[1:3]
        name = argv[-1].partition("=")[2]
        if name == "bad":
            raise HostError("no quorum")
        if noun == "metadata":
            max_entries = int(argv[4].partition("=")[2])
            return json.dumps(
                {"keys": self.buckets[:max_entries], "truncated": len(self.buckets) > max_entries}
            )
        if verb == "list" and not any(self.names.values()):  # as Ceph 16 does
            raise HostError(f"rc 2: failed to list {noun}s: (2) No such file or directory")
        if verb == "list":
            return "a message before it\n" + json.dumps({f"{noun}s": self.names[noun]})
        if (noun, verb) == ("period", "get"):
            zones = [{"name": zone, "id": "7"} for zone in self.period]
            return json.dumps(
                {"period_map": {"zonegroups": [{"zones": zones, "master_zone": "7"}]}}
            )
        if verb == "get":
            return json.dumps({"id": name, "realm_id": self.realm_of_zone})
        self.changes.append(" ".join(argv[1:]))
        return "{}"


@pytest.fixture(autouse=True)
def admin(ceph, monkeypatch) -> Admin:
    """Give the cluster the store's metadata pool, and return the fake `radosgw-admin`."""
    ceph.answers["osd dump"] = {"pools": [{"pool_name": "objects.rgw.meta"}]}
    fake_admin = Admin()
    monkeypatch.setattr(program, "run", fake_admin.run)
    return fake_admin


def test_a_new_store_gets_a_realm_a_zone_group_and_a_zone_of_its_name(run_module, admin):
    result = run_module(ceph_object_store, stores=[STORE])
    assert admin.changes == [f"{command}{FLAGS}" for command in (*NEW, COMMIT)]
    assert result["commands"] == [f"objects: {command}" for command in (*NEW, COMMIT)]


def test_a_complete_store_is_left_alone(run_module, admin):
    admin.names = {noun: ["objects"] for noun in admin.names}
    admin.period = ["objects"]
    assert run_module(ceph_object_store, stores=[STORE])["changed"] is False
    assert admin.changes == []


def test_an_interrupted_creation_is_finished(run_module, admin):
    admin.names = {noun: ["objects"] for noun in admin.names}
    run_module(ceph_object_store, stores=[STORE])
    assert admin.changes == [COMMIT + FLAGS]


def test_a_removed_zone_and_its_group_get_their_ids_back(run_module, admin):
    admin.names["realm"] = admin.period = ["objects"]
    expected = ("zonegroup set", "zone create --zone-id=7 --master", COMMIT)
    assert run_module(ceph_object_store, stores=[STORE])["commands"] == [
        f"objects: {command}" for command in expected
    ]


@pytest.mark.parametrize(("realm", "joins"), [("gone", True), ("other", False), ("", False)])
def test_a_zone_joins_a_new_realm_only_if_its_own_is_gone(run_module, admin, realm, joins):
    admin.names = {"realm": ["other"], "zonegroup": ["objects"], "zone": ["objects"]}
    admin.realm_of_zone = realm
    assert (
        "objects: zone modify" in run_module(ceph_object_store, stores=[STORE])["commands"]
    ) is joins


def test_nothing_is_asked_before_the_pools_are_there(run_module, admin):
    result = run_module(ceph_object_store, stores=[{**STORE, "pools": ["x", "objects.rgw.meta"]}])
    assert result["msg"] == "object store objects: the pools x are not there"
    assert admin.changes == []


def test_one_broken_store_does_not_hold_up_the_others(run_module, admin):
    result = run_module(ceph_object_store, stores=[{"name": "bad"}, STORE])
    assert (result["failed"], result["msg"]) == (True, "object store bad: no quorum")
    assert len(admin.changes) == 4


def test_check_mode(run_module, admin, monkeypatch):
    assert len(run_module(ceph_object_store, check=True, stores=[STORE])["commands"]) == 4
    monkeypatch.setattr(cluster, "lacks_connection_files", lambda: True)
    assert len(run_module(ceph_object_store, check=True, stores=[STORE])["commands"]) == 4
    assert admin.changes == []


def rgw_pool(number, name):
    """Return a replicated RGW pool, as `osd dump` lists it."""
    settings = {"type": 1, "size": 3, "min_size": 2, "pg_num": 8, "crush_rule": number}
    return {"pool": number, "pool_name": name, "application_metadata": {"rgw": {}}, **settings}


@pytest.fixture
def store_pools(ceph, admin) -> list[dict]:
    """Set up two complete object stores in the fake cluster, and return their pools."""
    names = [".rgw.root", "objects.rgw.meta", "objects.rgw.buckets.data", "other.rgw.meta"]
    pools = [rgw_pool(number, name) for number, name in enumerate(names, start=1)]
    ceph.answers["osd dump"] = {"pools": pools}
    ceph.answers["osd crush rule dump"] = []
    admin.names = {noun: ["objects", "other"] for noun in admin.names}
    return pools


STORE_TO_REMOVE = {"name": "objects", "pools": ["objects.rgw.meta", "objects.rgw.buckets.data"]}


def deleted_pools(ceph) -> list[str]:
    """Return the names of the pools that the module deleted."""
    return [given["pool"] for prefix, given in ceph.sent if prefix == "osd pool delete"]


def test_a_store_with_buckets_stays_and_some_of_them_are_named(
    run_module, ceph, store_pools, admin
):
    admin.buckets = [f"photos-{number}" for number in range(10_000)]
    result = run_module(ceph_object_store, removed=[STORE_TO_REMOVE])
    named = " ".join(admin.buckets[:5])
    assert result["msg"] == f"object store objects: it is not empty: buckets: [{named} …]"
    assert (admin.changes, deleted_pools(ceph)) == ([], [])


def test_an_empty_store_goes_with_its_realm_and_its_pools(run_module, ceph, store_pools, admin):
    assert run_module(ceph_object_store, check=True, removed=[STORE_TO_REMOVE])["changed"]
    assert (admin.changes, deleted_pools(ceph)) == ([], [])
    run_module(ceph_object_store, removed=[STORE_TO_REMOVE])
    steps = ("zone delete", "zonegroup delete", "realm rm")
    assert admin.changes == [step + FLAGS for step in steps]
    assert deleted_pools(ceph) == STORE_TO_REMOVE["pools"]


def test_an_interrupted_removal_goes_on_without_the_zone(run_module, ceph, store_pools, admin):
    admin.names["zone"] = ["other"]
    admin.buckets = ["photos"]
    assert "buckets: [photos]" in run_module(ceph_object_store, removed=[STORE_TO_REMOVE])["msg"]
    admin.buckets = []
    run_module(ceph_object_store, removed=[STORE_TO_REMOVE])
    assert admin.changes == [f"zonegroup delete{FLAGS}", f"realm rm{FLAGS}"]
    assert deleted_pools(ceph) == STORE_TO_REMOVE["pools"]


def test_the_pool_that_stores_share_goes_with_the_last_store(run_module, ceph, store_pools, admin):
    del store_pools[-1]
    admin.names = {noun: ["objects"] for noun in admin.names}
    run_module(ceph_object_store, removed=[STORE_TO_REMOVE])
    assert deleted_pools(ceph) == [*STORE_TO_REMOVE["pools"], ".rgw.root"]


def test_the_realm_of_another_store_stays_whatever_its_pools_are_for(
    run_module, ceph, store_pools, admin
):
    del store_pools[-1]
    assert "other" in admin.names["realm"]
    run_module(ceph_object_store, removed=[STORE_TO_REMOVE])
    assert deleted_pools(ceph) == STORE_TO_REMOVE["pools"]


def test_pools_that_are_to_stay_stay(run_module, ceph, store_pools, admin):
    del store_pools[-1]
    run_module(ceph_object_store, removed=[{**STORE_TO_REMOVE, "pools": []}])
    assert (len(admin.changes), deleted_pools(ceph)) == (3, [])


def test_without_its_pools_no_program_runs_that_would_make_them_again(
    run_module, ceph, store_pools, admin
):
    """`radosgw-admin` creates missing pools, so it must not run after they were deleted."""
    store_pools.clear()
    run_module(ceph_object_store, removed=[STORE_TO_REMOVE])
    assert (admin.changes, deleted_pools(ceph)) == ([], [])
