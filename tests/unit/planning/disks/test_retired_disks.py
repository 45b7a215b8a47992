"""Test which disks stay unused after a removal, and which disk gets the id of a replaced OSD."""

from dataclasses import replace

from orchestrator.model.facts import OsdLabel, Unfinished
from orchestrator.planning.decommissioning import osd_requests
from tests.fakes import facts
from tests.fakes.retirement import (
    KEY,
    asked,
    cluster,
    destroyed,
    in_ceph,
    noted,
    plan,
    purged,
    with_host,
    with_osd,
)


def verdicts(found, *disks):
    decided = plan(with_host(found, devices=disks)).devices[2:]
    return [one.wanted.osd_ids if one.wanted else one.code for one in decided]


def test_a_removed_disk_stays_unused_but_another_one_in_its_slot_does_not():
    old = replace(facts.osd_disk("sdb", 2), serial="old")
    found = purged(asked("remove", with_host(cluster(), devices=(old,))))
    assert verdicts(found, old) == ["RemovedOsd"]
    assert verdicts(found, facts.disk("sdb", serial="old")) == ["RemovedOsd"]
    assert verdicts(found, facts.disk("sdb", serial="new")) == [()]
    forgotten = osd_requests.forget(found, [2]).predict_facts(found)
    assert verdicts(forgotten, facts.disk("sdb", serial="old")) == [()]


def test_the_most_similar_disk_is_reserved_and_then_gets_the_id():
    disks = facts.disk("sdc", size=99 * facts.GIB), facts.disk("sdd")
    assert verdicts(asked("replace"), *disks) == [(), "ReservedForReplacement"]
    assert verdicts(destroyed(asked("replace")), *disks) == [(), (2,)]


def test_an_interrupted_preparation_is_repeated_with_the_id():
    found = with_osd(destroyed(asked("replace")), uuid=facts.uuid(9))
    assert verdicts(found, facts.disk("sdc")) == [()]
    found = with_host(found, unfinished=(Unfinished(by_id="/dev/disk/by-id/wwn-sdc"),))
    assert verdicts(found, facts.disk("sdc", unfinished=True)) == [(2,)]


def test_no_disk_is_used_while_the_requests_are_unknown():
    found = in_ceph(cluster(), intents=None, errors=("intents: not asked",))
    assert verdicts(found, facts.disk("sdc")) == ["RemovalsUnknown"]


def test_a_new_database_gets_the_size_of_the_old_one():
    label = OsdLabel(id=-1, uuid=facts.uuid(2), fsid="")
    volume = facts.disk("mapper/ceph--1-osd--db--1", type="lvm", size=3 * facts.GIB, osd=label)
    found = asked("replace", with_host(cluster(), devices=(volume, facts.osd_disk("sdb", 2))))
    assert list(found.cluster.intents[KEY]["disks"]) == ["/dev/disk/by-id/wwn-sdb"]
    found = noted(destroyed(found), wiped=True)
    found = with_host(found, devices=(facts.disk("sdc"), facts.disk("fast")))
    storage = {"useAllNodes": True, "useAllDevices": True, "config": {"metadataDevice": "fast"}}
    wanted = facts.context(found, storage=storage).disk_inventory.decisions["store-c"][0].wanted
    assert (wanted.osd_ids, wanted.database_size_mb) == ((2,), 3072)
