"""RADOS namespaces are created once, and never removed while they contain images."""

import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import (
    managed_resources,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_rados_namespace

TEAM = {"pool": "images", "name": "team-a"}
PLACE = "--pool images --namespace team-a"


class Rbd:
    """A fake `rbd` program with one pool. A test sets the namespaces and the image count."""

    def __init__(self) -> None:
        self.names: list[str] = []
        self.images = 0
        self.changes: list[str] = []

    def run(self, argv, _seconds):
        words = " ".join(argv)
        if "namespace ls" in words:
            return json.dumps([{"name": name} for name in self.names])
        if "pool stats" in words:
            images = {"count": self.images, "snap_count": 0}
            return json.dumps({"images": images, "trash": {"count": 0, "snap_count": 0}})
        if "rbd ls" in words:
            return '["disk"]'
        self.changes.append(words)
        return ""


@pytest.fixture(autouse=True)
def rbd(ceph, monkeypatch):
    """Give the cluster the pool `images` with the id 7, and return the fake `rbd` program."""
    ceph.answers["osd dump"] = {"pools": [{"pool_name": "images", "pool": 7}]}
    fake_rbd = Rbd()
    monkeypatch.setattr(program, "run", fake_rbd.run)
    return fake_rbd


@pytest.fixture(autouse=True)
def stored_records(monkeypatch):
    """Return the module's records by namespace: the pool's id, after `taken-` if it was adopted."""
    records = {}
    monkeypatch.setattr(
        managed_resources, "write_record", lambda _c, _k, name, text: records.update({name: text})
    )
    monkeypatch.setattr(
        managed_resources, "delete_record", lambda _c, _k, name: records.pop(name, None)
    )
    return records


def test_a_namespace_is_made_once_and_noted(run_module, rbd, stored_records):
    assert run_module(ceph_rados_namespace, namespaces=[TEAM])["changed"] is True
    assert (rbd.changes, stored_records) == (
        [f"rbd namespace create {PLACE}"],
        {"images/team-a": "7"},
    )
    rbd.names = ["team-a"]
    assert run_module(ceph_rados_namespace, namespaces=[TEAM])["changed"] is False


def test_one_without_its_pool_is_named_and_the_others_are_made(run_module, rbd):
    result = run_module(ceph_rados_namespace, namespaces=[{**TEAM, "pool": "other"}, TEAM])
    assert result["msg"] == "namespace team-a of pool other: there is no such pool"
    assert rbd.changes == [f"rbd namespace create {PLACE}"]


def test_a_namespace_with_images_stays(run_module, rbd, stored_records):
    rbd.names, rbd.images, stored_records["images/team-a"] = ["team-a"], 1, "7"
    result = run_module(ceph_rados_namespace, removed=[TEAM])
    text = "it is not empty: 1 image in namespace team-a (disk)"
    assert result["msg"] == f"namespace team-a of pool images: {text}"
    assert (rbd.changes, stored_records) == ([], {"images/team-a": "7"})


def test_an_empty_namespace_goes_with_its_record(run_module, rbd, stored_records):
    rbd.names, stored_records["images/team-a"] = ["team-a"], "7"
    run_module(ceph_rados_namespace, removed=[TEAM])
    assert (rbd.changes, stored_records) == ([f"rbd namespace remove {PLACE}"], {})


def test_check_mode_changes_nothing(run_module, rbd, stored_records):
    result = run_module(ceph_rados_namespace, check=True, namespaces=[TEAM])
    assert result["commands"] == [f"rbd namespace create {PLACE}"]
    assert (rbd.changes, stored_records) == ([], {})


def test_images_are_deleted_first_if_that_is_wanted(run_module, rbd, monkeypatch):
    rbd.names, emptied = ["team-a"], []
    monkeypatch.setattr(
        ceph_rados_namespace.pool_emptying,
        "start_for_namespace",
        lambda _client, place: emptied.append(place),
    )
    gone = [{**TEAM, "emptied": True}]
    for check, expected in ((True, []), (False, ["images/team-a"])):
        run_module(ceph_rados_namespace, check=check, removed=gone)
        assert emptied == expected


def test_a_namespace_of_others_is_noted_as_taken_over(run_module, rbd, stored_records):
    rbd.names = ["team-a"]
    run_module(ceph_rados_namespace, namespaces=[TEAM])
    assert stored_records == {"images/team-a": "taken-7"}
