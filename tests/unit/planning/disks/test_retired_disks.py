"""Test which disks stay unused after a removal, and which disk gets the id of a replaced OSD.

`cluster()` gives the facts of three hosts with one OSD each. `with_osd` changes osd.2, `with_host`
its host store-c, and `in_ceph` Ceph's state. `asked(goal)` gives the facts after a request for
osd.2 was stored. `destroyed` and `purged` give the facts after `ceph osd destroy`, and after osd.2
left the OSD map. `noted` adds fields to the stored request, which is `intents[KEY]`. A decision's
`wanted` has the settings of the new OSD.
"""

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
    """Put `disks` into store-c. Return for each the OSD ids it reuses, or why it is not used.

    A disk that gets an OSD with a new id gives `()`. The first two decisions, which are left out,
    are those of store-a and store-b.
    """
    decided = plan(with_host(found, devices=disks)).devices[2:]
    return [decision.wanted.osd_ids if decision.wanted else decision.code for decision in decided]


def test_a_removed_disk_stays_unused_but_another_one_in_its_slot_does_not():
    old = replace(facts.osd_disk("sdb", 2), serial="old")
    cluster_facts = purged(asked("remove", with_host(cluster(), devices=(old,))))
    assert verdicts(cluster_facts, old) == ["RemovedOsd"]
    assert verdicts(cluster_facts, facts.disk("sdb", serial="old")) == ["RemovedOsd"]
    assert verdicts(cluster_facts, facts.disk("sdb", serial="new")) == [()]
    forgotten = osd_requests.forget(cluster_facts, [2]).predict_facts(cluster_facts)
    assert verdicts(forgotten, facts.disk("sdb", serial="old")) == [()]


def test_the_most_similar_disk_is_reserved_and_then_gets_the_id():
    disks = facts.disk("sdc", size=99 * facts.GIB), facts.disk("sdd")
    assert verdicts(asked("replace"), *disks) == [(), "ReservedForReplacement"]
    assert verdicts(destroyed(asked("replace")), *disks) == [(), (2,)]


def test_an_interrupted_preparation_is_repeated_with_the_id():
    cluster_facts = with_osd(destroyed(asked("replace")), uuid=facts.uuid(9))
    assert verdicts(cluster_facts, facts.disk("sdc")) == [()]
    cluster_facts = with_host(
        cluster_facts, unfinished=(Unfinished(by_id="/dev/disk/by-id/wwn-sdc"),)
    )
    assert verdicts(cluster_facts, facts.disk("sdc", unfinished=True)) == [(2,)]


def test_no_disk_is_used_while_the_requests_are_unknown():
    cluster_facts = in_ceph(cluster(), intents=None, errors=("intents: not asked",))
    assert verdicts(cluster_facts, facts.disk("sdc")) == ["RemovalsUnknown"]


def test_a_new_database_gets_the_size_of_the_old_one():
    label = OsdLabel(id=-1, uuid=facts.uuid(2), fsid="")
    volume = facts.disk("mapper/ceph--1-osd--db--1", type="lvm", size=3 * facts.GIB, osd=label)
    cluster_facts = asked(
        "replace", with_host(cluster(), devices=(volume, facts.osd_disk("sdb", 2)))
    )
    assert list(cluster_facts.cluster.intents[KEY]["disks"]) == ["/dev/disk/by-id/wwn-sdb"]
    cluster_facts = noted(destroyed(cluster_facts), wiped=True)
    cluster_facts = with_host(cluster_facts, devices=(facts.disk("sdc"), facts.disk("fast")))
    storage = {"useAllNodes": True, "useAllDevices": True, "config": {"metadataDevice": "fast"}}
    wanted = (
        facts.context(cluster_facts, storage=storage).disk_inventory.decisions["store-c"][0].wanted
    )
    assert (wanted.osd_ids, wanted.database_size_mb) == ((2,), 3072)
