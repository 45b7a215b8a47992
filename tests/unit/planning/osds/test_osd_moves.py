"""Test what happens to an OSD's unit on the old host after its disk was moved."""

from dataclasses import replace

from orchestrator.model.facts import Osd
from orchestrator.model.plan import DataPolicy, RemovedDaemon
from orchestrator.planning.osds import osd_moves
from tests.fakes import facts


def carried(*, old="failed", new="", up=False, error="", osds=None):
    """Return the facts after the disk of osd.0 was moved from store-a to store-b.

    `old` is the state of the OSD's unit on store-a. `new` is its state on store-b.
    """
    found = facts.healthy()
    here, there = found.hosts["store-a"], found.hosts["store-b"]
    daemons = tuple(replace(one, active=old) if one.type == "osd" else one for one in here.daemons)
    moved = (facts.osd(0, there, active=new),) if new else ()
    known = (Osd(id=0, uuid=facts.uuid(0), up=up, host="store-a"), *facts.view().osds[1:])
    return facts.changed(
        found,
        replace(here, devices=(facts.disk("sdq", error=error),), daemons=daemons),
        replace(
            there,
            devices=(*there.devices, *here.devices),
            daemons=(*there.daemons, *moved),
        ),
        cluster=facts.view(osds=known if osds is None else osds),
    )


def gone(found):
    return [one for step in osd_moves.steps(facts.context(found)) for one in step.daemons]


LEFT = RemovedDaemon(type="osd", id="0", host="store-a", data=DataPolicy.ASIDE)


def test_the_old_unit_is_removed_once_the_osd_runs_on_the_new_host():
    assert gone(carried(new="active", up=True)) == [LEFT]
    assert gone(carried(old="activating", new="active", up=True)) == [LEFT]
    (step,) = osd_moves.steps(facts.context(carried(new="active", up=True)))
    assert [change.reason for change in step.changes] == [
        "its disk is /dev/disk/by-id/wwn-sdb on store-b now"
    ]


def test_the_old_unit_stays_while_the_osd_does_not_run_on_the_new_host():
    assert gone(carried()) == []
    assert gone(carried(new="failed")) == []


def test_a_unit_that_runs_without_its_disk_is_stopped():
    assert gone(carried(old="active")) == [LEFT]


def test_a_unit_whose_osd_is_up_may_have_its_disk_and_stays():
    assert gone(carried(old="active", up=True)) == []


def test_a_unit_stays_if_too_little_is_known():
    assert gone(carried(old="active", error="cannot be read")) == []
    assert gone(carried(old="active", osds=())) == []
    stranger = Osd(id=0, uuid=facts.uuid(9), up=False)
    assert gone(carried(old="active", osds=(stranger,))) == []
    found = carried(old="active")
    assert gone(replace(found, cluster=facts.view(unanswered=("osds",)))) == []


def test_no_unit_is_removed_if_the_disk_is_on_no_other_host():
    assert gone(facts.healthy()) == []
    found = facts.with_daemon(facts.healthy(), "store-a", "osd", active="failed")
    assert gone(found) == []
