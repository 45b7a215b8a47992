"""Test the changes to existing OSDs that need permission in the manifest."""

from dataclasses import replace

import pytest

from orchestrator.model.facts import GrownOsd, Osd
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.plan import ConfigStep
from tests.fakes import facts
from tests.fakes.plans import plan_for

ALLOWED = "as storage.allowDeviceClassUpdate allows"
GROWS = "as storage.allowOsdCrushWeightUpdate allows"


def osds_with_classes(*classes, **values):
    """Return osd.0, osd.1 and so on, one for each device class. `values` apply to all."""
    return tuple(
        Osd(
            **{
                "id": OsdId(number),
                "uuid": facts.osd_uuid(number),
                "up": True,
                "in_": True,
                "host": f"store-{'abc'[number]}",
                "device_class": name,
                **values,
            }
        )
        for number, name in enumerate(classes)
    )


def facts_with_classes(*classes, **values):
    """Return the facts of a healthy cluster whose OSDs have these device classes."""
    return facts.with_changes(
        facts.healthy_cluster(),
        cluster=facts.ceph_state(osds=osds_with_classes(*classes, **values)),
    )


def spec_with_storage(**storage):
    """Return a spec that uses all nodes and devices, with these fields in `storage`."""
    return facts.make_spec(
        mgr={"count": 2}, storage={"useAllNodes": True, "useAllDevices": True, **storage}
    )


def plan_for_classes(*classes, **storage):
    """Return the plan for OSDs with these device classes, and these fields in `storage`."""
    return plan_for(spec_with_storage(**storage), facts_with_classes(*classes))


def device_class_notices(plan):
    """Return the notices about device classes that differ from the manifest."""
    return [notice.message for notice in plan.notices if notice.code == "DeviceClassDiffers"]


def test_another_class_is_set_if_the_manifest_allows_it():
    plan = plan_for_classes(
        "hdd", "ssd", "", config={"deviceClass": "ssd"}, allowDeviceClassUpdate=True
    )
    (step,) = plan.steps
    assert isinstance(step, ConfigStep)
    assert dict(step.device_classes) == {0: "ssd", 2: "ssd"}
    assert [
        f"{change.action} {change.subject} on {change.host}: {change.reason}"
        for change in step.changes
    ] == [
        f"set device class of osd.0 on store-a: ssd instead of hdd, {ALLOWED}",
        f"set device class of osd.2 on store-c: ssd and it has none, {ALLOWED}",
    ]
    assert device_class_notices(plan) == []


def test_nothing_is_left_to_do_after_the_change():
    plan = plan_for_classes(
        "ssd", "ssd", "ssd", config={"deviceClass": "ssd"}, allowDeviceClassUpdate=True
    )
    assert plan.converged


def test_without_permission_the_class_stays_with_a_notice():
    plan = plan_for_classes("hdd", "ssd", "hdd", config={"deviceClass": "ssd"})
    assert plan.steps == ()
    (text,) = device_class_notices(plan)
    assert text == (
        "the manifest gives osd.0, osd.2 the device class ssd, and Ceph has hdd; it is not "
        "changed, because that may move data. Set spec.storage.allowDeviceClassUpdate to true to "
        "change it"
    )


@pytest.mark.parametrize("allowed", [True, False])
def test_a_manifest_without_a_class_changes_none(allowed):
    plan = plan_for_classes("hdd", "ssd", "nvme", allowDeviceClassUpdate=allowed)
    assert plan.converged
    assert device_class_notices(plan) == []


def test_the_class_of_a_device_wins_over_that_of_its_node():
    nodes = [
        {
            "name": "store-a",
            "config": {"deviceClass": "ssd"},
            "devices": [{"name": "sdb", "config": {"deviceClass": "fast"}}],
        },
        {"name": "store-b", "config": {"deviceClass": "ssd"}},
        {"name": "store-c"},
    ]
    plan = plan_for_classes(
        "hdd", "hdd", "hdd", useAllNodes=False, nodes=nodes, allowDeviceClassUpdate=True
    )
    assert dict(plan.steps[0].device_classes) == {0: "fast", 1: "ssd"}


def test_the_class_of_an_osd_outside_the_crush_map_is_not_changed():
    cluster_facts = facts_with_classes("", "", "", host="")
    wanted = spec_with_storage(config={"deviceClass": "ssd"}, allowDeviceClassUpdate=True)
    assert plan_for(wanted, cluster_facts).converged


def test_an_id_that_now_belongs_to_another_osd_proves_nothing():
    """No class is set if the OSD in Ceph has another UUID than the one on the disk."""
    other = facts_with_classes("hdd", "hdd", "hdd", uuid="22222222-0000-4000-8000-000000000000")
    wanted = spec_with_storage(config={"deviceClass": "ssd"}, allowDeviceClassUpdate=True)
    assert not any(isinstance(step, ConfigStep) for step in plan_for(wanted, other).steps)


def test_the_osd_on_a_volume_gets_the_class_of_its_disk():
    cluster_facts = facts_with_classes("hdd", "hdd", "hdd")
    disk = facts.disk("sdb", filesystem="LVM2_member", children=("dm-0",))
    volume = replace(facts.osd_disk("dm-0", osd_id=0), type="lvm", parent="sdb")
    host = replace(cluster_facts.hosts[HostName("store-a")], devices=(disk, volume))
    devices = [{"name": "sdb", "config": {"deviceClass": "ssd"}}]
    nodes = [{"name": "store-a", "devices": devices}]
    wanted = spec_with_storage(useAllNodes=False, nodes=nodes, allowDeviceClassUpdate=True)
    (step,) = plan_for(wanted, facts.with_changes(cluster_facts, host)).steps
    assert isinstance(step, ConfigStep)
    assert dict(step.device_classes) == {0: "ssd"}


def plan_after_growth(*, allowed):
    """Return the plan after the size of osd.0 has grown to twice its CRUSH weight."""
    osd = GrownOsd(id=OsdId(0), weight=0.909, size=1.8189)
    cluster_facts = facts_with_classes("hdd", "hdd", "hdd")
    grown_facts = replace(cluster_facts, cluster=replace(cluster_facts.cluster, grown_osds=(osd,)))
    return plan_for(spec_with_storage(allowOsdCrushWeightUpdate=allowed), grown_facts)


def test_the_weight_of_an_osd_that_has_grown_follows_its_size_if_allowed():
    (step,) = plan_after_growth(allowed=True).steps
    assert isinstance(step, ConfigStep)
    assert dict(step.weights) == {0: 1.8189}
    assert [f"{change.action} {change.subject}: {change.reason}" for change in step.changes] == [
        f"set CRUSH weight of osd.0: 1.8189 instead of 0.909, by its size, {GROWS}"
    ]


def test_without_permission_no_weight_changes():
    assert plan_after_growth(allowed=False).converged
