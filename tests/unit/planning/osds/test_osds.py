"""Test which OSDs are prepared and started, and which are left alone.

The healthy cluster has osd.0 to osd.2 on store-a to store-c. `config_hash` is the hash of an OSD's
settings.
"""

from dataclasses import replace

from orchestrator.model.disks.decisions import WantedDevice
from orchestrator.model.facts import Conf, DaemonType, LvmOsd, Osd, System, Taint, Unfinished
from orchestrator.model.plan import OsdHost
from orchestrator.planning.crush import topology
from orchestrator.planning.crush.crush_names import Buckets
from orchestrator.planning.osds import osds
from tests.fakes import facts
from tests.fakes.facts import GIB
from tests.fakes.osds import (
    SDC_BY_ID,
    USE_ALL_DEVICES,
    osd_changes_by_step,
    osd_notices,
    with_extra_disks,
)


def test_a_healthy_cluster_needs_nothing_and_has_no_notices():
    assert osd_changes_by_step(facts.healthy_cluster()) == []
    assert osd_notices(facts.healthy_cluster()) == []


def test_blank_disks_of_all_hosts_are_prepared_in_one_step():
    cluster_facts = with_extra_disks(
        facts.healthy_cluster(), "store-a", facts.disk("sdc", model="ST480")
    )
    cluster_facts = with_extra_disks(cluster_facts, "store-b", facts.disk("sdc", by_id=""))

    storage = {**USE_ALL_DEVICES, "config": {"deviceClass": "ssd"}}
    (step,) = osds.plan_osds(facts.planner_context(cluster_facts, storage=storage)).steps

    assert [change.reason for change in step.changes] == [
        "10.0 GiB ST480, matched by useAllDevices",
        "10.0 GiB disk, matched by useAllDevices",
    ]
    assert step.hosts == (
        OsdHost(
            host="store-a",
            crush_location="root=default host=store-a",
            config_hash=osds.osd_config_hash(facts.make_spec(), cluster_facts.hosts["store-a"]),
            devices=(WantedDevice(path="/dev/disk/by-id/wwn-sdc", device_class="ssd"),),
        ),
        OsdHost(
            host="store-b",
            crush_location="root=default host=store-b",
            config_hash=osds.osd_config_hash(facts.make_spec(), cluster_facts.hosts["store-b"]),
            devices=(WantedDevice(path="/dev/sdc", size=10 * GIB, device_class="ssd"),),
        ),
    )


def test_stopped_osds_start_in_one_step_with_new_disks():
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.OSD, active="failed"
    )
    cluster_facts = with_extra_disks(cluster_facts, "store-b", facts.disk("sdc"))

    assert osd_changes_by_step(cluster_facts) == [
        [
            "start osd.0 on store-a: ceph-osd@0 is failed",
            f"prepare osd on {SDC_BY_ID} on store-b: 10.0 GiB disk, matched by useAllDevices",
        ]
    ]


def test_large_disks_are_shown_in_tebibytes_with_the_number_of_osds():
    cluster_facts = with_extra_disks(
        facts.healthy_cluster(), "store-a", facts.disk("sdc", size=4 * 10**12)
    )

    assert osd_changes_by_step(
        cluster_facts, storage={**USE_ALL_DEVICES, "config": {"osdsPerDevice": "2"}}
    ) == [[f"prepare 2 osds on {SDC_BY_ID} on store-a: 3.6 TiB disk, matched by useAllDevices"]]


def test_an_interrupted_preparation_is_removed_even_if_the_disk_is_not_selected():
    host = facts.healthy_cluster().hosts["store-a"]
    unfinished = Unfinished(device="/dev/sdq", by_id="/dev/disk/by-id/wwn-sdq", fsid=facts.OUR_FSID)
    foreign = Unfinished(by_id="/dev/sdr", fsid=facts.FOREIGN_FSID)
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), replace(host, unfinished=(unfinished, foreign))
    )

    (step,) = osds.plan_osds(facts.planner_context(cluster_facts)).steps

    assert [change.subject for change in step.changes] == [
        "unfinished osd on /dev/disk/by-id/wwn-sdq"
    ]
    assert [(host_work.host, host_work.devices, host_work.osds) for host_work in step.hosts] == [
        ("store-a", (), ())
    ]


def test_an_interrupted_preparation_on_a_selected_disk_is_one_change():
    disk = facts.disk("sdc", unfinished=True, filesystem="ceph_bluestore")
    host = facts.healthy_cluster().hosts["store-a"]
    unfinished = Unfinished(device="/dev/sdc", by_id=SDC_BY_ID, fsid=facts.OUR_FSID)
    reason = "its preparation was interrupted; matched by useAllDevices"
    changed = replace(host, unfinished=(unfinished,), devices=(*host.devices, disk))

    assert osd_changes_by_step(facts.with_changes(facts.healthy_cluster(), changed)) == [
        [f"prepare osd on {SDC_BY_ID} on store-a: 10.0 GiB disk, {reason}"]
    ]


def test_an_osd_in_a_closed_encrypted_volume_is_known_by_its_tags():
    host = facts.healthy_cluster().hosts["store-c"]
    osd = LvmOsd(
        id=2, uuid=facts.osd_uuid(2), fsid=facts.OUR_FSID, devices=("/dev/sdb",), encrypted=True
    )
    disk = facts.disk("sdb", filesystem="LVM2_member")
    bare = replace(host, daemons=(facts.mon("c"),), devices=(disk,), osds_lvm=(osd,))

    assert osd_changes_by_step(facts.with_changes(facts.healthy_cluster(), bare)) == [
        ["activate osd.2 on store-c: its disk is here and no unit starts it"]
    ]


def test_an_osd_whose_unit_is_missing_is_activated():
    host = facts.healthy_cluster().hosts["store-c"]
    bare = replace(host, daemons=(facts.mon("c"),))

    assert osd_changes_by_step(facts.with_changes(facts.healthy_cluster(), bare)) == [
        ["activate osd.2 on store-c: its disk is here and no unit starts it"]
    ]


def test_an_outdated_ceph_conf_is_named_once_for_all_osds_of_a_host():
    bare = facts.host("store-d", conf=Conf())
    numbers = range(10, 14)
    host = replace(
        bare,
        devices=tuple(facts.osd_disk(f"sd{number}", osd_id=number) for number in numbers),
        daemons=tuple(facts.osd(number, bare) for number in numbers),
    )
    osds_in_map = tuple(Osd(id=number, uuid=facts.osd_uuid(number), up=True) for number in numbers)
    ceph_state = facts.ceph_state(osds=(*facts.ceph_state().osds, *osds_in_map))

    assert osd_changes_by_step(
        facts.with_changes(facts.healthy_cluster(), host, cluster=ceph_state)
    ) == [["repair /etc/ceph/ceph.conf on store-d: it is missing"]]


def test_an_osd_that_ceph_does_not_know_is_left_alone_and_named():
    cluster_facts = with_extra_disks(
        facts.healthy_cluster(), "store-a", facts.osd_disk("sdx", osd_id=7)
    )

    assert osd_changes_by_step(cluster_facts) == []
    assert osd_notices(cluster_facts) == [("OrphanOsd", "store-a")]


def test_an_osd_with_another_uuid_than_in_ceph_is_left_alone():
    ceph_state = facts.ceph_state(
        osds=(Osd(id=0, uuid=facts.osd_uuid(99), up=True), *facts.ceph_state().osds[1:])
    )
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.OSD, active="failed"
    )
    cluster_facts = replace(cluster_facts, cluster=ceph_state)

    assert osd_changes_by_step(cluster_facts) == []
    assert osd_notices(cluster_facts) == [("OrphanOsd", "store-a")]


def test_while_ceph_does_not_list_osds_they_are_neither_orphans_nor_forgotten():
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.OSD, active="failed"
    )
    cluster_facts = replace(cluster_facts, cluster=facts.ceph_state(osds=(), unanswered=("osds",)))

    assert osd_changes_by_step(cluster_facts) == [["start osd.0 on store-a: ceph-osd@0 is failed"]]
    assert osd_notices(cluster_facts) == []


def test_a_stopped_osd_without_its_disk_is_named_and_not_started():
    host = facts.healthy_cluster().hosts["store-a"]
    stopped = replace(facts.osd(0, host), active="failed")
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), replace(host, devices=(), daemons=(facts.mon("a"), stopped))
    )

    assert osd_changes_by_step(cluster_facts) == []
    assert ("OsdDiskMissing", "store-a") in osd_notices(cluster_facts)


def test_if_volumes_cannot_be_listed_no_disk_is_called_missing():
    host = facts.healthy_cluster().hosts["store-a"]
    stopped = replace(facts.osd(0, host), active="failed")
    unlisted = replace(
        host, devices=(), daemons=(facts.mon("a"), stopped), volumes_error="it gave no answer"
    )
    reported = osd_notices(facts.with_changes(facts.healthy_cluster(), unlisted))

    assert ("VolumesNotListed", "store-a") in reported
    assert ("OsdDiskMissing", "store-a") not in reported


def test_an_osd_that_the_manifest_no_longer_names_keeps_running():
    storage = {"useAllNodes": False, "nodes": [{"name": "store-b", "useAllDevices": True}]}
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.OSD, active="failed"
    )

    assert osd_changes_by_step(cluster_facts, storage=storage) == [
        ["start osd.0 on store-a: ceph-osd@0 is failed"]
    ]
    assert ("OsdNotInManifest", "store-a") in osd_notices(cluster_facts, storage=storage)


def test_a_silent_host_or_one_without_the_programs_gets_no_work():
    bare = replace(facts.healthy_cluster().hosts["store-b"], binaries=("ceph-mon",), devices=())
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), bare, facts.unreachable_host("store-c")
    )
    cluster_facts = with_extra_disks(cluster_facts, "store-b", facts.disk("sdc"))

    assert osd_changes_by_step(cluster_facts) == []
    assert osd_notices(cluster_facts) == [("MissingPackage", "store-b")]


def test_the_crush_host_has_no_dots_and_the_manifest_sets_the_root():
    host = facts.host("store-a.example.net", addresses=())
    spec = facts.make_spec(storage={**USE_ALL_DEVICES, "config": {"crushRoot": "racks"}})

    assert (
        topology.location(spec, Buckets(facts=facts.healthy_cluster()), host)
        == "root=racks host=store-a-example-net"
    )


EXCLUDING_PLACEMENT = {
    "osd": {
        "nodeAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": {
                "nodeSelectorTerms": (
                    {"matchExpressions": ({"key": "disk", "operator": "Exists"},)},
                )
            }
        }
    }
}
EXCLUSION_REASON = "placement of osd: nodeAffinity asks for disk Exists (it has none)"


def notice_tuples(cluster_facts, **spec):
    """Return the code, host and message of each notice of the OSD plan."""
    planned = osds.plan_osds(facts.planner_context(cluster_facts, **spec))
    return [(notice.code, notice.host, notice.message) for notice in planned.notices]


def test_a_host_excluded_by_the_placement_gets_no_osd_and_keeps_existing_ones():
    cluster_facts = with_extra_disks(facts.healthy_cluster(), "store-a", facts.disk("sdc"))
    cluster_facts = with_extra_disks(cluster_facts, "store-b", facts.disk("sdc"))
    labelled = replace(cluster_facts.hosts["store-b"], labels={"disk": "hdd"})
    cluster_facts = facts.with_changes(cluster_facts, labelled)

    assert osd_changes_by_step(
        cluster_facts, placement=EXCLUDING_PLACEMENT, storage=USE_ALL_DEVICES
    ) == [[f"prepare osd on {SDC_BY_ID} on store-b: 10.0 GiB disk, matched by useAllDevices"]]
    message = f"this host keeps osd.0, but gets no new OSD: {EXCLUSION_REASON}"
    assert ("OsdNotInManifest", "store-a", message) in notice_tuples(
        cluster_facts, placement=EXCLUDING_PLACEMENT, storage=USE_ALL_DEVICES
    )


def test_a_stopped_osd_is_started_even_if_its_host_would_get_no_new_one():
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.OSD, active="failed"
    )

    assert osd_changes_by_step(cluster_facts, placement=EXCLUDING_PLACEMENT) == [
        ["start osd.0 on store-a: ceph-osd@0 is failed"]
    ]


def test_a_named_host_that_the_placement_excludes_is_reported():
    named = {"nodes": ({"name": "store-a", "useAllDevices": True},)}

    text = f"no OSD is made on store-a: {EXCLUSION_REASON}"
    reported = notice_tuples(
        facts.healthy_cluster(), placement=EXCLUDING_PLACEMENT, storage=named, dataDirHostPath="/a"
    )
    assert ("HostExcluded", None, text) in reported


def test_if_all_hosts_are_excluded_that_is_reported():
    text = f"no OSD is made on store-a, store-b, store-c: {EXCLUSION_REASON}"
    reported = notice_tuples(
        facts.healthy_cluster(), placement=EXCLUDING_PLACEMENT, storage=USE_ALL_DEVICES
    )

    assert ("HostExcluded", None, text) in reported


def test_a_cordoned_host_gets_no_osd_unless_the_manifest_allows_it():
    cordoned = Taint(key="node.kubernetes.io/unschedulable", effect="NoSchedule")
    cluster_facts = with_extra_disks(facts.healthy_cluster(), "store-a", facts.disk("sdc"))
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-a"], taints=(cordoned,))
    )

    assert osd_changes_by_step(cluster_facts, storage=USE_ALL_DEVICES) == []
    assert (
        len(osd_changes_by_step(cluster_facts, storage={**USE_ALL_DEVICES, "scheduleAlways": True}))
        == 1
    )


def test_an_osd_reads_its_networks_only_when_it_starts():
    """The hash of the settings has a second part, after a dot, for options that need a restart."""
    host = facts.healthy_cluster().hosts["store-a"]
    ranges = {"public": ["192.0.2.0/24"], "cluster": ["10.0.0.0/24", "10.0.1.0/24"]}
    spec = facts.make_spec(network={"addressRanges": ranges})
    default_hash = osds.osd_config_hash(facts.make_spec(), host)
    main_hash, _, restart_hash = osds.osd_config_hash(spec, host).partition(".")

    assert osds.startup_network_options(facts.make_spec()) == ""
    assert (
        osds.startup_network_options(spec) == "public=192.0.2.0/24 cluster=10.0.0.0/24,10.0.1.0/24"
    )
    assert osds.startup_network_options(facts.make_spec(network={"ipFamily": "IPv6"})) == (
        "ms_bind_ipv4=false ms_bind_ipv6=true"
    )
    assert main_hash == default_hash
    assert restart_hash


def spec_with_limits(**resources):
    """Return spec fields with these limits. The keyword `osd_ssd` stands for `osd-ssd`."""
    return {
        "resources": {
            name.replace("_", "-"): {"limits": limits} for name, limits in resources.items()
        }
    }


def test_a_cpu_limit_changes_osds_without_a_restart():
    spec = spec_with_limits(osd={"cpu": 2})
    (step,) = osds.plan_osds(facts.planner_context(facts.healthy_cluster(), **spec)).steps

    assert "cpu_limit 2000m" in step.changes[0].reason
    assert [host.restarts for host in step.hosts] == [(), (), ()]
    assert step.hosts[0].classes[""].resources.cpu_limit == 2000
    assert step.hosts[0].classes[""].environment == {}


def test_a_memory_limit_needs_a_restart_and_ceph_is_asked_first():
    planned = osds.plan_osds(
        facts.planner_context(facts.healthy_cluster(), **spec_with_limits(osd={"memory": "4Gi"}))
    )

    assert planned.restarts.waiting == (0, 1, 2)


def test_a_device_class_has_its_own_resources_and_ceph_says_which_osds_have_it():
    """In `classes`, the key "" stands for all classes without resources of their own."""
    cluster_facts = facts.healthy_cluster()
    ceph_state = replace(
        cluster_facts.cluster,
        osds=tuple(
            replace(osd, device_class="ssd" if osd.id == 1 else "hdd")
            for osd in cluster_facts.cluster.osds
        ),
    )
    cluster_facts = facts.with_changes(cluster_facts, cluster=ceph_state)
    (step,) = osds.plan_osds(
        facts.planner_context(cluster_facts, **spec_with_limits(osd_ssd={"cpu": 2}))
    ).steps

    assert [change.subject for change in step.changes] == ["osd.1"]
    (host,) = step.hosts
    assert host.classes["ssd"].config_hash != host.classes[""].config_hash
    assert host.device_classes == {1: "ssd"}


def test_classes_do_not_matter_if_nothing_is_limited():
    cluster_facts = with_extra_disks(facts.healthy_cluster(), "store-a", facts.disk("sdc"))
    (step,) = osds.plan_osds(facts.planner_context(cluster_facts, storage=USE_ALL_DEVICES)).steps

    assert step.hosts[0].classes == {}


def test_the_resources_of_a_node_apply_to_its_osds():
    node = {"name": "store-a", "useAllDevices": True, "resources": {"limits": {"cpu": 3}}}
    spec = {"storage": {"nodes": (node,)}, "dataDirHostPath": "/a"}
    (step,) = osds.plan_osds(facts.planner_context(facts.healthy_cluster(), **spec)).steps

    assert [(change.subject, change.host) for change in step.changes] == [("osd.0", "store-a")]


def test_a_carried_disk_that_lvm_ignores_is_named():
    """A disk came from another host, so this host's LVM devices file does not list it."""
    cluster_facts = facts.healthy_cluster()
    system = System(ignored_groups={"ceph-x": (facts.osd_uuid(7),)})
    host = replace(cluster_facts.hosts["store-a"], system=system)

    def ignored_volume_notices(*, up):
        """Return the notices about ignored volumes, while osd.7 is up or down."""
        ceph_state = facts.ceph_state(
            osds=(*cluster_facts.cluster.osds, Osd(id=7, uuid=facts.osd_uuid(7), up=up))
        )
        plan = osds.plan_osds(
            facts.planner_context(facts.with_changes(cluster_facts, host, cluster=ceph_state))
        )
        return [notice.message for notice in plan.notices if notice.code == "VolumesIgnored"]

    assert ignored_volume_notices(up=True) == []
    assert ignored_volume_notices(up=False) == [
        (
            "LVM does not see osd.7, because its devices file lacks the disks of ceph-x; run "
            "`lvm vgimportdevices ceph-x` and `vgchange -ay ceph-x` there"
        )
    ]
