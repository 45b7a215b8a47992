"""Test which changes of the manifest cause a new scan of a node's disks.

A new scan (a look) follows if the result of `fields_for_node` changes. In that result, `own` has
the node's entries in `storage.nodes`, and `all` is `useAllNodes`.
"""

import pytest

from orchestrator.ansible.kubernetes import disk_selection

STORAGE = {
    "useAllNodes": False,
    "useAllDevices": False,
    "deviceFilter": "^sd",
    "config": {"osdsPerDevice": "1", "deviceClass": "hdd"},
    "nodes": [
        {"name": "node-1", "devices": [{"name": "sdb", "config": {"initialWeight": "1"}}]},
        {"name": "node-2", "resources": {"limits": {"memory": "4Gi"}}},
    ],
}


def with_storage_fields(**fields):
    """Return a spec with these fields of `storage` replaced."""
    return {"storage": {**STORAGE, **fields}}


def with_node_fields(**fields):
    """Return a spec with these fields replaced in the entry of node-1."""
    return with_storage_fields(nodes=[{**STORAGE["nodes"][0], **fields}, STORAGE["nodes"][1]])


@pytest.mark.parametrize(
    "spec",
    [
        with_storage_fields(fullRatio=0.9, nearFullRatio=0.7, backfillFullRatio=0.8),
        with_storage_fields(flappingRestartIntervalHours=2),
        with_storage_fields(scheduleAlways=True, onlyApplyOSDPlacement=True),
        with_storage_fields(allowDeviceClassUpdate=True, allowOsdCrushWeightUpdate=True),
        with_storage_fields(osdMaxUpdatesInParallel=3),
        with_storage_fields(
            config={"osdsPerDevice": "1", "deviceClass": "ssd", "primaryAffinity": "0.5"}
        ),
        with_node_fields(devices=[{"name": "sdb", "config": {"initialWeight": "2"}}]),
        with_node_fields(resources={"limits": {"memory": "8Gi"}}),
        {"storage": STORAGE, "mon": {"count": 5}},
    ],
)
def test_fields_that_select_no_disks_cause_no_new_look(spec):
    assert disk_selection.fields_for_node(spec, "node-1") == disk_selection.fields_for_node(
        with_storage_fields(), "node-1"
    )


@pytest.mark.parametrize(
    "spec",
    [
        with_storage_fields(useAllNodes=True),
        with_storage_fields(useAllDevices=True),
        with_storage_fields(deviceFilter="^vd"),
        with_storage_fields(devicePathFilter="^/dev/disk/by-path/"),
        with_storage_fields(devices=[{"fullpath": "/dev/sdc"}]),
        with_storage_fields(config={"osdsPerDevice": "2", "deviceClass": "hdd"}),
        with_storage_fields(config={"osdsPerDevice": "1", "deviceClass": "hdd", "size": "1T:"}),
        with_storage_fields(nodes=[]),
        with_node_fields(useAllDevices=True),
        with_node_fields(devices=[{"name": "sdc"}]),
        with_node_fields(devices=[{"name": "sdb", "config": {"metadataDevice": "nvme0n1"}}]),
        with_node_fields(config={"encryptedDevice": "true"}),
        {"storage": STORAGE, "cleanupPolicy": {"wipeDevicesFromOtherClusters": True}},
    ],
)
def test_fields_that_select_disks_cause_a_new_look(spec):
    assert disk_selection.fields_for_node(spec, "node-1") != disk_selection.fields_for_node(
        with_storage_fields(), "node-1"
    )


def test_fields_about_another_node_cause_no_new_look():
    assert disk_selection.fields_for_node(
        with_node_fields(useAllDevices=True), "node-2"
    ) == disk_selection.fields_for_node(with_storage_fields(), "node-2")


def test_a_node_may_be_meant_by_its_short_name():
    spec = with_storage_fields(nodes=[{"name": "Node-1", "useAllDevices": True}])
    (node_entry,) = disk_selection.fields_for_node(spec, "node-1.example.com")["own"]
    assert node_entry["useAllDevices"] is True


def test_an_empty_spec_says_nothing():
    assert disk_selection.fields_for_node({}, "node-1") == {
        "wipe": False,
        "all": False,
        "cluster": {"config": {}, "devices": []},
        "own": [],
    }
