"""Test which daemons an inventory group selects if it has an alternative name."""

import pytest

from orchestrator.model.daemons import inventory_groups
from orchestrator.model.facts import DaemonType

MON, MGR, OSD = DaemonType.MON, DaemonType.MGR, DaemonType.OSD


@pytest.mark.parametrize(
    ("kind", "groups", "expected"),
    [
        (OSD, {"ceph_osd", "manager"}, ("ceph_osd",)),
        (OSD, {"ceph-osds"}, ("ceph-osds",)),
        (OSD, {"cephOSDs", "seed"}, ("cephOSDs",)),
        (OSD, {"osd"}, ("osd",)),
        (OSD, {"osds_hdd", "osds_ssd"}, ("osds_hdd", "osds_ssd")),
        (OSD, {"ceph_osd", "osds"}, ()),
        (OSD, {"no_osds", "osd_clients", "storage", "ceph", "closed"}, ()),
        (MON, {"ceph_mon", "monitoring"}, ("ceph_mon",)),
        (MON, {"ceph-mons"}, ("ceph-mons",)),
        (MON, {"mon", "osd"}, ("mon",)),
        (MON, {"mon", "osds"}, ("mon",)),
        (MON, {"mon", "web"}, ()),
        (MON, {"ceph_mon", "mons"}, ()),
        (MON, {"monitors", "ceph_osd"}, ()),
        (MGR, {"ceph_mgr", "manager"}, ("ceph_mgr",)),
        (MGR, {"manager", "ceph_osd"}, ()),
    ],
)
def test_a_group_with_another_name_counts_if_there_is_none_with_our_name(kind, groups, expected):
    assert inventory_groups.similar_groups(kind, groups) == expected


@pytest.mark.parametrize("name", ["non_ssd", "clients_and_disks", "beside_mon"])
def test_a_group_that_a_variable_chooses_counts_whatever_its_words_say(name):
    """Such a group gets an alias for one daemon type, and the alias selects only that type."""
    groups = (name, inventory_groups.alias(DaemonType.OSD, name))

    assert inventory_groups.allowed_groups(DaemonType.OSD, groups) == groups[1:]
    assert inventory_groups.allowed_groups(DaemonType.MON, groups) == ()
