"""Test which disks stay unused after a removal, and which disk gets the id of a replaced OSD.

The cluster has three hosts with one OSD each. osd.2 is on the host store-c. A decision's `wanted`
has the settings of the new OSD.
"""

from dataclasses import replace

from orchestrator.model.facts import OsdLabel, Unfinished
from orchestrator.planning.decommissioning import osd_requests
from tests.fakes import facts
from tests.fakes.retirement import (
    OSD2_REQUEST_KEY,
    make_plan,
    three_host_facts,
    with_ceph_state,
    with_osd2,
    with_osd2_destroyed,
    with_osd2_purged,
    with_osd2_request,
    with_request_fields,
    with_store_c,
)


def decide_on_store_c(cluster_facts, *disks):
    """Put `disks` into store-c. Return for each the OSD ids it reuses, or why it is not used.

    A disk that gets an OSD with a new id gives `()`. The first two decisions, which are left out,
    are those of store-a and store-b.
    """
    decided = make_plan(with_store_c(cluster_facts, devices=disks)).devices[2:]
    return [decision.wanted.osd_ids if decision.wanted else decision.code for decision in decided]


def test_a_removed_disk_stays_unused_but_another_one_in_its_slot_does_not():
    old = replace(facts.osd_disk("sdb", osd_id=2), serial="old")
    cluster_facts = with_osd2_purged(
        with_osd2_request("remove", with_store_c(three_host_facts(), devices=(old,)))
    )
    assert decide_on_store_c(cluster_facts, old) == ["RemovedOsd"]
    assert decide_on_store_c(cluster_facts, facts.disk("sdb", serial="old")) == ["RemovedOsd"]
    assert decide_on_store_c(cluster_facts, facts.disk("sdb", serial="new")) == [()]
    forgotten = osd_requests.forget(cluster_facts, [2]).predict_facts(cluster_facts)
    assert decide_on_store_c(forgotten, facts.disk("sdb", serial="old")) == [()]


def test_the_most_similar_disk_is_reserved_and_then_gets_the_id():
    disks = facts.disk("sdc", size=99 * facts.GIB), facts.disk("sdd")
    assert decide_on_store_c(with_osd2_request("replace"), *disks) == [(), "ReservedForReplacement"]
    assert decide_on_store_c(with_osd2_destroyed(with_osd2_request("replace")), *disks) == [
        (),
        (2,),
    ]


def test_an_interrupted_preparation_is_repeated_with_the_id():
    cluster_facts = with_osd2(
        with_osd2_destroyed(with_osd2_request("replace")), uuid=facts.osd_uuid(9)
    )
    assert decide_on_store_c(cluster_facts, facts.disk("sdc")) == [()]
    cluster_facts = with_store_c(
        cluster_facts, unfinished=(Unfinished(by_id="/dev/disk/by-id/wwn-sdc"),)
    )
    assert decide_on_store_c(cluster_facts, facts.disk("sdc", unfinished=True)) == [(2,)]


def test_no_disk_is_used_while_the_requests_are_unknown():
    cluster_facts = with_ceph_state(
        three_host_facts(), intents=None, errors=("intents: not asked",)
    )
    assert decide_on_store_c(cluster_facts, facts.disk("sdc")) == ["RemovalsUnknown"]


def test_a_new_database_gets_the_size_of_the_old_one():
    label = OsdLabel(id=-1, uuid=facts.osd_uuid(2), fsid="")
    volume = facts.disk("mapper/ceph--1-osd--db--1", type="lvm", size=3 * facts.GIB, osd=label)
    cluster_facts = with_osd2_request(
        "replace",
        with_store_c(three_host_facts(), devices=(volume, facts.osd_disk("sdb", osd_id=2))),
    )
    assert list(cluster_facts.cluster.intents[OSD2_REQUEST_KEY]["disks"]) == [
        "/dev/disk/by-id/wwn-sdb"
    ]
    cluster_facts = with_request_fields(with_osd2_destroyed(cluster_facts), wiped=True)
    cluster_facts = with_store_c(cluster_facts, devices=(facts.disk("sdc"), facts.disk("fast")))
    storage = {"useAllNodes": True, "useAllDevices": True, "config": {"metadataDevice": "fast"}}
    wanted = (
        facts.planner_context(cluster_facts, storage=storage)
        .disk_inventory.decisions["store-c"][0]
        .wanted
    )
    assert (wanted.osd_ids, wanted.database_size_mb) == ((2,), 3072)
