"""Test the filters that sort a host's OSDs into lists for the steps of the role `osd`.

Arguments: `unknown` OSDs are not in the OSD map, `renewed` ones are to be redeployed, `rekeyed`
ones have a new key, and `kept` has the daemons that were set up so far.

Results: `run` has the OSDs to run, `told` those that get their key at runtime, `forced` those that
restart although their configuration is unchanged, and `restarted` those that must boot again.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.plugin_utils.osd_work import (
    osd_outcome,
    osd_work,
)


def listed_osd(number, **fields):
    """Return a running OSD as the host lists it, with these fields changed."""
    unset = dict.fromkeys(("initial_weight", "primary_affinity", "device_class", "new"), "")
    names = {"id": number, "uuid": f"u{number}", "path": f"/dev/d{number}"}
    return {**unset, **names, "running": True, **fields}


def osd_ids(osds):
    return [entry["id"] for entry in osds]


def test_only_listed_osds_may_restart():
    work = osd_work([listed_osd(0), listed_osd(1)], restarts=[1])
    assert {entry["id"]: entry["restart"] for entry in work["run"]} == {0: False, 1: True}
    assert work["forced"] == work["restarted"] == []


def test_a_purged_osd_does_not_run_although_another_has_its_number():
    osds = [listed_osd(0), listed_osd(0, uuid="old", running=False), listed_osd(1, running=False)]
    work = osd_work(osds, unknown=osds[1:], ignored=["u1"])
    assert work["stopped"] == osds[1:]
    assert [entry["uuid"] for entry in work["run"]] == ["u0"]
    (problem,) = osd_outcome(work)["problems"]
    assert problem.endswith("osd_ignored_uuids: old")


def test_a_renewed_osd_restarts_once_and_must_boot_again():
    set_up_daemons = [{"name": "osd.0", "restarted": True}, {"name": "osd.1", "restarted": False}]
    rekeyed = [{"id": 1, "restart": True}]
    work = osd_work(
        [listed_osd(0), listed_osd(1)], renewed=[0, 1], rekeyed=rekeyed, kept=set_up_daemons
    )
    assert (osd_ids(work["forced"]), work["restarted"]) == ([1], ["osd.0", "osd.1"])


def test_a_running_osd_is_told_its_new_key_or_restarts():
    rekeyed = [{"id": 0}, {"id": 1, "restart": True}, {"id": 2, "restart": True}]
    work = osd_work(
        [listed_osd(0), listed_osd(1), listed_osd(2, running=False), listed_osd(3)], rekeyed=rekeyed
    )
    assert (osd_ids(work["rekeyed"]), work["told"], osd_ids(work["forced"])) == (
        [0, 1, 2],
        ["osd.0"],
        [1],
    )


@pytest.mark.parametrize(
    ("present", "update", "changed"),
    [("hdd", False, [1]), ("hdd", True, [0, 1]), ("ssd", True, [])],
)
def test_an_old_osd_changes_its_class_only_on_request(present, update, changed):
    work = osd_work(
        [listed_osd(0, device_class="ssd"), listed_osd(1, device_class="ssd", new=True)]
    )
    mapped = [listed_osd(number, device_class=present) for number in (0, 1)]
    assert osd_ids(osd_outcome(work, mapped=mapped, class_update=update)["reclassed"]) == changed


def test_an_osd_that_is_not_up_is_named_with_the_reason():
    outcome = osd_outcome(
        osd_work([listed_osd(1), listed_osd(11)]), missing=["osd.11"], why="bad label"
    )
    assert (osd_ids(outcome["down"]), outcome["problems"]) == ([11], ["not up: osd.11. bad label"])
