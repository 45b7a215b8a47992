"""Test the Ansible variables of each kind of step.

The admin host runs Ceph's commands. The healthy cluster has mons on store-a to store-c.
"""

import pytest

from orchestrator.ansible.arguments import variables
from orchestrator.model.disks.decisions import WantedDevice
from orchestrator.model.facts import DaemonType, FactsQuery, Restarts
from orchestrator.model.names import HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import (
    AbsentStep,
    ConfigSetting,
    ConfigStep,
    CreationStep,
    DataPolicy,
    HostServices,
    HostStep,
    MgrStep,
    ModuleSetting,
    MonStep,
    ObjectStep,
    OsdHost,
    OsdStep,
    PlacedDaemon,
    PlacedMon,
    RemovedDaemon,
    WantedService,
)
from tests.fakes import facts

STEP_FIELDS = {
    "changes": (),
    "fsid": facts.OUR_FSID,
    "mons": facts.MONS,
    "admin_host": HostName("store-a"),
}


def address_vector(number):
    """Return the address vector of the mon at 192.0.2.NUMBER."""
    return f"[v2:192.0.2.{number}:3300,v1:192.0.2.{number}:6789]"


SETTING = ConfigSetting(section="global", name="public_network", value="192.0.2.0/24")
COMMON_EXTRA_VARS = {
    "ceph_targets": "ceph_targets",
    "ceph_fsid": "0a1b2c3d-1111-4222-8333-444455556666",
    "ceph_mons": [
        {
            "name": "a",
            "host": "store-a",
            "address": "192.0.2.1",
            "addrs": address_vector(1),
        },
        {
            "name": "b",
            "host": "store-b",
            "address": "192.0.2.2",
            "addrs": address_vector(2),
        },
        {
            "name": "c",
            "host": "store-c",
            "address": "192.0.2.3",
            "addrs": address_vector(3),
        },
    ],
    "ceph_admin_host": "store-a",
}
FOUR_HOST_FACTS = facts.with_changes(facts.healthy_cluster(), facts.host("store-d"))


def for_step(step, cluster_facts=FOUR_HOST_FACTS):
    """Return a step's playbook, target hosts, variables by host, and extra variables."""
    step_variables = variables.for_step(step, cluster_facts, facts.OUR_FSID)
    return (
        step_variables.playbook,
        step_variables.targets,
        dict(step_variables.hosts),
        dict(step_variables.extra),
    )


@pytest.mark.parametrize("new_cluster", [True, False])
def test_a_mon_step(new_cluster):
    step = MonStep(
        targets=(PlacedDaemon(id="b", host=HostName("store-b"), config_hash="r"),),
        new_cluster=new_cluster,
        settings=(SETTING,),
        **STEP_FIELDS,
    )

    assert for_step(step) == (
        "mon.yml",
        ("store-b",),
        {
            "store-b": {
                "mon_daemons": [
                    {
                        "id": "b",
                        "address": "192.0.2.2",
                        "addrs": address_vector(2),
                        "record": "r",
                    }
                ]
            },
            "store-a": {},
            "store-c": {},
        },
        {
            **COMMON_EXTRA_VARS,
            "mon_new_cluster": new_cluster,
            "mon_initial_settings": [],
            "config_settings": [
                {"section": "global", "name": "public_network", "value": "192.0.2.0/24"}
            ],
        },
    )


def test_a_mgr_step_groups_by_host():
    step = MgrStep(
        phase=Phase.MGRS,
        targets=tuple(
            PlacedDaemon(id=name, host=HostName("store-d"), config_hash=f"r{name}") for name in "ab"
        ),
        modules=(ModuleSetting(name="prometheus", enabled=True),),
        **STEP_FIELDS,
    )

    assert for_step(step) == (
        "mgr.yml",
        ("store-d",),
        {
            "store-d": {"mgr_daemons": [{"id": "a", "record": "ra"}, {"id": "b", "record": "rb"}]},
            "store-a": {},
            "store-b": {},
            "store-c": {},
        },
        {
            **COMMON_EXTRA_VARS,
            "mgr_modules": [{"name": "prometheus", "enabled": True}],
            "mgr_active_timeout": 0,
        },
    )


def test_a_step_with_only_modules_runs_on_the_admin_host():
    step = MgrStep(
        phase=Phase.MGRS,
        targets=(),
        modules=(ModuleSetting(name="alerts", enabled=False),),
        **STEP_FIELDS,
    )

    _, targets, hosts, extra = for_step(step)

    assert targets == ("store-a",)
    assert hosts["store-a"] == {}
    assert extra["mgr_modules"] == [{"name": "alerts", "enabled": False}]


def test_a_config_step_runs_on_the_admin_host():
    playbook, targets, hosts, extra = for_step(
        ConfigStep(phase=Phase.SETTINGS, settings=(SETTING,), **STEP_FIELDS)
    )

    assert (playbook, targets) == ("config.yml", ("store-a",))
    assert hosts == {"store-a": {}, "store-b": {}, "store-c": {}}
    assert extra == {
        **COMMON_EXTRA_VARS,
        "config_settings": [
            {"section": "global", "name": "public_network", "value": "192.0.2.0/24"}
        ],
        "config_removed_users": [],
    }


def test_an_osd_step_names_devices_without_empty_fields():
    step = OsdStep(
        phase=Phase.OSDS,
        hosts=(
            OsdHost(
                host=HostName("store-d"),
                crush_location="root=default host=store-d",
                config_hash="r",
                devices=(
                    WantedDevice(path="/dev/sdb"),
                    WantedDevice(path="/dev/sdc", device_class="ssd"),
                ),
            ),
        ),
        **STEP_FIELDS,
    )

    playbook, targets, hosts, extra = for_step(step)

    assert (playbook, targets) == ("osd.yml", ("store-d",))
    assert hosts["store-d"] == {
        "osd_devices": [{"path": "/dev/sdb"}, {"path": "/dev/sdc", "device_class": "ssd"}],
        "osd_crush_location": "root=default host=store-d",
        "osd_record": "r",
    }
    assert extra == {**COMMON_EXTRA_VARS, "osd_look_first": False}


def test_a_mon_host_that_does_not_answer_is_not_in_the_limit():
    step = ConfigStep(phase=Phase.SETTINGS, settings=(SETTING,), **STEP_FIELDS)

    _, _, hosts, _ = for_step(
        step, facts.with_changes(FOUR_HOST_FACTS, facts.unreachable_host("store-b"))
    )

    assert list(hosts) == ["store-a", "store-c"]


def test_a_mon_without_a_known_host_keeps_its_address():
    mons = (*facts.MONS[:2], PlacedMon(name="c", host=None, address="192.0.2.3"))

    _, _, _, extra = for_step(
        ConfigStep(phase=Phase.SETTINGS, settings=(), **{**STEP_FIELDS, "mons": mons})
    )

    assert extra["ceph_mons"][2] == {
        "name": "c",
        "host": "",
        "address": "192.0.2.3",
        "addrs": address_vector(3),
    }


def test_after_a_step_for_objects_only_the_leading_mon_reports():
    step = ObjectStep(
        phase=Phase.RESOURCES, roles={"pools": {"pools_wanted": []}}, hosts={}, **STEP_FIELDS
    )
    assert set(for_step(step)[2]) == {"store-a", "store-b", "store-c"}  # nobody leads
    with_leader = facts.with_daemon_fields(
        FOUR_HOST_FACTS, "store-b", DaemonType.MON, mon_state="leader"
    )

    _, targets, hosts, _ = for_step(step, with_leader)

    assert targets == ("store-a",)
    assert hosts == {"store-a": {}, "store-b": {"facts_speaks": True}}


def test_no_variable_is_a_key():
    step = MonStep(
        targets=(PlacedDaemon(id="a", host=HostName("store-a"), config_hash="r"),),
        new_cluster=True,
        **STEP_FIELDS,
    )

    _, _, _, extra = for_step(step)

    assert not [name for name in extra if "key" in name or "secret" in name]


def removed_daemon(kind, name, host, data=DataPolicy.KEEP):
    return RemovedDaemon(type=kind, id=name, host=HostName(host), data=data)


def test_an_absent_step_groups_by_host_and_kind():
    step = AbsentStep(
        phase=Phase.MONS,
        daemons=(
            removed_daemon(DaemonType.MGR, "b", "store-b", DataPolicy.DELETE),
            removed_daemon(DaemonType.OSD, "1", "store-b"),
            removed_daemon(DaemonType.MGR, "c", "store-c", DataPolicy.DELETE),
        ),
        users=("mgr.b", "mgr.c"),
        **STEP_FIELDS,
    )

    assert for_step(step) == (
        "absent.yml",
        ("store-b", "store-c"),
        {
            "store-b": {
                "mgr_removed": [{"id": "b", "data": "delete"}],
                "osd_removed": [{"id": "1", "data": "keep"}],
            },
            "store-c": {"mgr_removed": [{"id": "c", "data": "delete"}]},
            "store-a": {},
        },
        {**COMMON_EXTRA_VARS, "mon_unmapped": [], "mgr_removed_users": ["mgr.b", "mgr.c"]},
    )


def test_a_mon_of_no_known_host_leaves_the_map_on_the_admin_host():
    result = for_step(AbsentStep(phase=Phase.MONS, removed_from_monmap=("d",), **STEP_FIELDS))

    assert (result[1], result[3]["mon_unmapped"]) == (("store-a",), ["d"])


def creation_step():
    """Return a step that creates a cluster.

    It puts mons on two hosts, a mgr on one of these hosts, and OSDs on a third host.
    """
    placed = [PlacedDaemon(id=name, host=f"store-{name}", config_hash="x") for name in ("a", "b")]
    disks = OsdHost(host="store-c", crush_location="root=default host=store-c", config_hash="z")
    parts = (
        MonStep(targets=tuple(placed), new_cluster=True, **STEP_FIELDS),
        MgrStep(phase=Phase.MGRS, targets=(placed[1],), modules=(), **STEP_FIELDS),
        OsdStep(phase=Phase.OSDS, hosts=(disks,), **STEP_FIELDS),
    )
    return CreationStep(parts=parts, **STEP_FIELDS)


def test_a_creation_tells_each_play_its_hosts_and_each_host_its_daemons():
    playbook, targets, hosts, extra = for_step(creation_step())

    assert playbook == "site.yml"
    assert targets == ("store-a", "store-b", "store-c")
    assert {name: value for name, value in extra.items() if name.endswith("_targets")} == {
        "ceph_targets": "ceph_targets",
        "mon_targets": ["store-a", "store-b"],
        "mgr_targets": ["store-b"],
        "osd_targets": ["store-c"],
    }
    assert (extra["mon_new_cluster"], extra["osd_look_first"]) == (True, False)
    assert set(hosts["store-a"]) == {"mon_daemons"}
    assert set(hosts["store-b"]) == {"mon_daemons", "mgr_daemons"}
    assert hosts["store-c"]["osd_record"] == "z"


def test_a_part_that_a_creation_lacks_has_no_hosts():
    step = CreationStep(parts=creation_step().parts[:2], **STEP_FIELDS)

    assert for_step(step)[3]["osd_targets"] == []


def test_restarts_and_whom_to_ask_about_next_are_named_only_when_there_are_any():
    """Only a host with restarts gets `osd_restarts`. The facts ask ok-to-stop for waiting OSDs."""
    hosts = (
        OsdHost(host="store-a", crush_location="", config_hash="r", restarts=(26,)),
        OsdHost(host="store-b", crush_location="", config_hash="r"),
    )
    step = OsdStep(
        phase=Phase.OSDS,
        hosts=hosts,
        changes=(),
        fsid=facts.OUR_FSID,
        mons=(),
        admin_host="store-a",
        needs_ok_to_stop=False,
        next_restarts=Restarts(waiting=(28, 27), begun=(26, 27, 28), at_once=20),
    )

    step_variables = variables.for_step(step, facts.healthy_cluster(), facts.OUR_FSID)

    assert step_variables.hosts["store-a"]["osd_restarts"] == [26]
    assert "osd_restarts" not in step_variables.hosts["store-b"]
    assert step_variables.extra["osd_restarts_need_consent"] is False
    assert step_variables.extra["facts_restarting_osds"] == [28, 27]
    assert step_variables.extra["facts_restarting_at_once"] == 20


def test_services_are_for_their_hosts_and_come_with_any_step():
    wanted = WantedService(
        name="logrotate", present=True, config_hash="r", settings={"periodicity": "hourly"}
    )
    gone = WantedService(name="crash", present=False, settings={"as_found": True})
    services = (HostServices(host=HostName("store-d"), services=(wanted, gone)),)

    playbook, targets, hosts, extra = for_step(
        HostStep(phase=Phase.HOST_SERVICES, services=services, **STEP_FIELDS)
    )

    assert (playbook, targets, extra["service_hosts"]) == ("hosts.yml", ("store-a",), ["store-d"])
    assert hosts["store-d"] == {
        "host_services": ["logrotate", "crash"],
        "logrotate_state": "present",
        "logrotate_record": "r",
        "logrotate_periodicity": "hourly",
        "crash_state": "absent",
        "crash_as_found": True,
    }


def test_sizes_of_osds_are_asked_for_beside_whatever_else_is():
    sizes = FactsQuery(osd_sizes=True)
    assert variables.osd_query_variables(sizes) == {"facts_grown_osds": True}
    both = variables.osd_query_variables(
        FactsQuery(osd_sizes=True, osds_to_stop=(3,), stops_at_once=2)
    )
    assert both == {
        "facts_grown_osds": True,
        "facts_restarting_osds": [3],
        "facts_restarting_at_once": 2,
    }
