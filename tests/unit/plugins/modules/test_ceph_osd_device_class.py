from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_osd_device_class

TREE = {
    "nodes": [
        {"id": -1, "type": "root", "name": "default"},
        {"id": 0, "type": "osd", "device_class": "hdd"},
        {"id": 1, "type": "osd", "device_class": "ssd"},
        {"id": 2, "type": "osd"},
    ]
}


def osds_with_classes(*classes: str) -> list[dict[str, object]]:
    """Return the module's `osds` that give osd.0, osd.1 and so on these classes."""
    return [{"id": osd_id, "device_class": name} for osd_id, name in enumerate(classes)]


def test_only_osds_with_another_class_are_changed(run_module, ceph) -> None:
    ceph.answers["osd tree"] = TREE
    result = run_module(ceph_osd_device_class, osds=osds_with_classes("hdd", "nvme", "nvme", "hdd"))
    assert result["classes"] == {"1": "nvme", "2": "nvme"}
    assert ceph.changes() == [
        ("osd crush rm-device-class", {"ids": ["osd.1"]}),
        ("osd crush set-device-class", {"class": "nvme", "ids": ["osd.1"]}),
        ("osd crush set-device-class", {"class": "nvme", "ids": ["osd.2"]}),
    ]


def test_nothing_to_do(run_module, ceph) -> None:
    ceph.answers["osd tree"] = TREE
    assert (
        run_module(ceph_osd_device_class, osds=osds_with_classes("hdd", "ssd"))["changed"] is False
    )
    assert ceph.changes() == []


def test_check_mode(run_module, ceph) -> None:
    ceph.answers["osd tree"] = TREE
    result = run_module(ceph_osd_device_class, check=True, osds=osds_with_classes("ssd"))
    assert result["diff"] == {"before": {"osd.0": "hdd"}, "after": {"osd.0": "ssd"}}
    assert ceph.changes() == []
