"""If a disk or host that the manifest selects is not used, the plan gives a reason.

`facts.healthy_cluster()` has osd.0 to osd.2 on store-a to store-c. Each OSD is on sdb.
"""

from dataclasses import replace

import pytest

from orchestrator.planning.osds import osds
from tests.fakes import facts


def plan_osds(cluster_facts, **spec):
    """Return the OSD planner's part of the plan for these facts."""
    return osds.plan_osds(facts.planner_context(cluster_facts, **spec))


def osd_notices(found, **spec):
    """Return (code, host, message) for each notice of the OSD planner."""
    return [
        (reason.code, reason.host, reason.message) for reason in plan_osds(found, **spec).notices
    ]


def facts_with_disks_on(name, *disks, kept=True):
    """Return healthy facts with `disks` added to a host. `kept=False` drops its OSD disk."""
    host = facts.healthy_cluster().hosts[name]
    own = host.devices if kept else ()
    return facts.with_changes(facts.healthy_cluster(), replace(host, devices=(*own, *disks)))


def test_a_disk_with_content_beside_the_osds_is_named():
    cluster_facts = facts_with_disks_on(
        "store-a", facts.disk("sdc", filesystem="ext4"), facts.disk("sda", type="rom")
    )

    assert osd_notices(cluster_facts) == [
        ("DevicesSkipped", "store-a", "not used: /dev/disk/by-id/wwn-sdc: holds ext4")
    ]


@pytest.mark.parametrize(
    ("values", "why"),
    [
        ({"read_only": True}, "is read-only"),
        ({"removable": True}, "is a removable medium"),
        ({"mountpoints": ("/srv",)}, "is mounted on /srv"),
    ],
)
def test_a_filter_reports_more_unused_disks_than_use_all_devices(values, why):
    cluster_facts = facts_with_disks_on("store-a", facts.disk("sdc", **values))
    by_filter = {"useAllNodes": True, "deviceFilter": "^sd"}

    assert osd_notices(cluster_facts) == []
    assert osd_notices(cluster_facts, storage=by_filter) == [
        ("DevicesSkipped", "store-a", f"not used: /dev/disk/by-id/wwn-sdc: {why}")
    ]


def test_a_host_where_no_disk_is_used_reports_all_of_them():
    disks = (facts.disk("sda", mountpoints=("/",)), facts.disk("sdb", size=1))
    root = "/dev/disk/by-id/wwn-sda: is mounted on /"
    tiny = "/dev/disk/by-id/wwn-sdb: 1 bytes are less than the 5 GiB that an OSD needs"

    assert osd_notices(facts_with_disks_on("store-a", *disks, kept=False)) == [
        ("NoDevices", "store-a", f"no device of this host is used: {root}; {tiny}")
    ]


def test_a_device_without_a_link_is_named_by_its_path():
    loop = facts.disk("loop1", type="loop", by_id="", filesystem="ext4")
    whole = "no device of this host is used: "

    (notice,) = osd_notices(facts_with_disks_on("store-a", loop, kept=False))

    assert notice == ("NoDevices", "store-a", f"{whole}/dev/loop1: holds ext4")


def test_a_node_that_was_not_scanned_yet_is_not_called_diskless():
    cluster_facts = facts.empty_hosts("store-a")
    nodes = (replace(host, pods=True, devices=()) for host in cluster_facts.hosts.values())
    assert not [
        note
        for note in osd_notices(facts.with_changes(cluster_facts, *nodes))
        if note[0] == "NoDevices"
    ]


def test_a_host_without_any_disk_is_named():
    assert osd_notices(facts_with_disks_on("store-a", kept=False)) == [
        (
            "NoDevices",
            "store-a",
            "no device of this host is used: it has no block devices",
        )
    ]


def test_a_long_list_is_shortened():
    disks = tuple(facts.disk(f"sd{letter}", filesystem="ext4") for letter in "cdefghijkl")

    (notice,) = osd_notices(facts_with_disks_on("store-a", *disks))

    assert notice[2].endswith("/dev/disk/by-id/wwn-sdj: holds ext4; and 2 more")


def test_a_node_name_that_fits_no_host_is_named_with_the_known_ones():
    nodes = [{"name": "ip-10-0-0-7.example"}, {"name": "STORE-A.example.net"}]

    reported = osd_notices(facts.healthy_cluster(), storage={"nodes": nodes, "useAllDevices": True})

    assert [(code, host) for code, host, _ in reported] == [
        ("NodeNotFound", None),
        ("OsdNotInManifest", "store-b"),
        ("OsdNotInManifest", "store-c"),
    ]


def test_an_ambiguous_node_name_is_refused_and_other_hosts_continue():
    twins = [
        facts.host(f"store-a.{zone}.net", addresses=(), devices=(facts.disk("sdb"),))
        for zone in "xy"
    ]
    cluster_facts = facts.with_changes(facts_with_disks_on("store-b", facts.disk("sdc")), *twins)
    cluster_facts = replace(
        cluster_facts, hosts={n: h for n, h in cluster_facts.hosts.items() if n != "store-a"}
    )
    nodes = [{"name": "store-a"}, {"name": "store-b"}, {"name": "store-c"}]

    planned = plan_osds(cluster_facts, storage={"nodes": nodes, "useAllDevices": True})

    assert [reason.code for reason in planned.blocked] == ["AmbiguousNode"]
    assert [change.host for step in planned.steps for change in step.changes] == ["store-b"]


def test_disks_of_hosts_that_are_not_in_the_manifest_are_not_mentioned():
    nodes = [{"name": name} for name in ("store-a", "store-c")]
    cluster_facts = facts_with_disks_on("store-b", facts.disk("sdc", filesystem="ext4"), kept=False)

    assert osd_notices(cluster_facts, storage={"nodes": nodes, "useAllDevices": True}) == []


def test_a_name_that_looks_like_a_pattern_is_explained():
    entries = [{"name": "^sd[b-h]"}, {"name": "sdb"}]

    assert osd_notices(
        facts_with_disks_on("store-a"), storage={"useAllNodes": True, "devices": entries}
    )[0] == (
        "DeviceNotFound",
        "store-a",
        (
            "no device of this host is named ^sd[b-h]; a name is taken literally, deviceFilter is "
            "the field for a pattern"
        ),
    )


def test_a_plain_name_that_fits_no_device_is_only_not_found():
    entries = [{"name": "sdb"}, {"name": "/dev/disk/by-id/gone"}]

    reported = osd_notices(
        facts_with_disks_on("store-a"), storage={"useAllNodes": True, "devices": entries}
    )

    assert reported[0] == (
        "DeviceNotFound",
        "store-a",
        "no device of this host is named /dev/disk/by-id/gone",
    )


@pytest.mark.parametrize(
    ("holders", "off", "noted"),
    [("a", "", ""), ("ab", "", "c"), ("", "", "abc"), ("", "a", "")],
)
def test_a_missing_disk_is_reported_only_if_most_hosts_or_none_have_it(holders, off, noted):
    """The letters are hosts: `holders` have sdc, `off` are unreachable, `noted` get a notice."""
    hosts = [
        facts_with_disks_on(f"store-{letter}", facts.disk("sdc")).hosts[f"store-{letter}"]
        for letter in holders
    ]
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(),
        *hosts,
        *(facts.unreachable_host(f"store-{letter}") for letter in off),
    )
    storage = {"useAllNodes": True, "devices": [{"name": "sdb"}, {"name": "sdc"}]}

    reported_hosts = [
        host
        for code, host, _ in osd_notices(cluster_facts, storage=storage)
        if code == "DeviceNotFound"
    ]

    assert reported_hosts == [f"store-{letter}" for letter in noted]


def test_an_impossible_entry_is_an_error_and_the_other_entries_are_prepared():
    entries = [{"name": "sr0"}, {"name": "sdb"}, {"name": "sdc"}]
    cluster_facts = facts_with_disks_on("store-a", facts.disk("sr0", type="rom"), facts.disk("sdc"))

    planned = plan_osds(cluster_facts, storage={"useAllNodes": True, "devices": entries})

    assert [(reason.code, reason.host, reason.message) for reason in planned.blocked] == [
        ("TypeNotSupported", "store-a", "devices entry sr0: type rom cannot hold an OSD")
    ]
    assert [change.subject for step in planned.steps for change in step.changes] == [
        "osd on /dev/disk/by-id/wwn-sdc"
    ]


def test_a_missing_metadata_device_is_reported_once_and_only_stops_its_host():
    disks = (facts.disk("sdc"), facts.disk("sdd"))
    cluster_facts = facts.with_changes(
        facts_with_disks_on("store-a", *disks),
        facts_with_disks_on("store-b", facts.disk("sdc")).hosts["store-b"],
    )
    node = {"name": "store-a", "config": {"metadataDevice": "nvme0n1"}}
    nodes = [node, {"name": "store-b"}, {"name": "store-c"}]

    planned = plan_osds(cluster_facts, storage={"nodes": nodes, "useAllDevices": True})

    assert [(reason.code, reason.host) for reason in planned.blocked] == [
        ("MetadataDeviceMissing", "store-a")
    ]
    assert [change.host for step in planned.steps for change in step.changes] == ["store-b"]


def test_osds_that_the_manifest_no_longer_names_stay_and_are_reported():
    cluster_facts = facts_with_disks_on(
        "store-a", facts.osd_disk("sdd", osd_id=3), facts.osd_disk("sde", osd_id=4)
    )
    known = (
        *facts.ceph_state().osds,
        *(replace(facts.ceph_state().osds[0], id=n, uuid=facts.osd_uuid(n)) for n in (3, 4)),
    )
    cluster_facts = replace(cluster_facts, cluster=facts.ceph_state(osds=known))
    storage = {"useAllNodes": True, "deviceFilter": "^sdb$"}

    assert [
        notice
        for notice in osd_notices(cluster_facts, storage=storage)
        if notice[0] == "OsdNotInManifest"
    ] == [
        (
            "OsdNotInManifest",
            "store-a",
            (
                "the manifest does not ask for the devices of osd.3, osd.4; "
                "an OSD keeps running until you remove it"
            ),
        )
    ]
