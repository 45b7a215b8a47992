"""Test services such as the crash collector and log rotation on hosts with daemons.

A service's `record` is the hash of its applied settings (its description). `keyring` says whether
it has its key, and `stays` lists what was on the host before the orchestrator set the service up.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Service
from orchestrator.model.plan import HostStep, OsdStep
from orchestrator.planning.services import host_services
from tests.fakes import facts
from tests.fakes.plans import plan_for, steps_of_planner

CRASH = Service(name="crash", installed=True, active="active", enabled=True)
ROTATE = Service(name="logrotate", installed=True, active="inactive")
LOGS = {"logCollector": {"enabled": True, "periodicity": "1h", "maxLogSize": "10M"}}


def running_service(spec, name, **overrides):
    """Return a running service that was set up as `spec` asks."""
    record = host_services.service_from_spec(spec, name, present=True).config_hash
    plain = {"installed": True, "active": "active", "enabled": True, "record": record}
    return Service(**{"name": name, "keyring": name == "crash", **plain, **overrides})


def facts_with_services(*services):
    """Return the facts of a healthy cluster in which every host has these services."""
    cluster_facts = facts.healthy_cluster()
    return facts.with_changes(
        cluster_facts, *(replace(host, services=services) for host in cluster_facts.hosts.values())
    )


def service_change_lines(cluster_facts, **spec):
    """Return a text for each change of services that is planned for these facts and this spec."""
    steps = steps_of_planner(host_services.propose, facts.planner_context(cluster_facts, **spec))
    return [
        f"{change.action} {change.subject} on {change.host}: {change.reason}"
        for step in steps
        for change in step.changes
    ]


def test_every_host_with_a_daemon_has_a_crash_collector_and_no_unwanted_rotation():
    assert service_change_lines(facts_with_services(CRASH, ROTATE)) == [
        f"create crash on store-{name}: as spec.crashCollector says" for name in "abc"
    ]


def test_a_node_whose_disks_could_not_be_read_keeps_its_collector():
    cluster_facts = facts_with_services(running_service(facts.make_spec(), "crash"))
    failed_node = {"reachable": False, "refusal": "HostFailed", "pods": True}

    assert (
        service_change_lines(
            facts.with_changes(
                cluster_facts, replace(cluster_facts.hosts["store-b"], **failed_node)
            )
        )
        == []
    )


def test_hosts_without_daemons_have_no_services():
    cluster_facts = facts.with_changes(
        facts_with_services(), facts.host("store-d", services=(CRASH, ROTATE))
    )

    assert service_change_lines(cluster_facts, **LOGS) == []


def test_services_in_the_right_state_need_nothing():
    spec = facts.make_spec(**LOGS)

    assert (
        service_change_lines(
            facts_with_services(running_service(spec, "crash"), running_service(spec, "logrotate")),
            **LOGS,
        )
        == []
    )


@pytest.mark.parametrize(
    ("changed", "expected"),
    [
        ({"active": "failed"}, "start crash on store-a: it is failed"),
        ({"enabled": False}, "start crash on store-a: it is active and not enabled"),
        ({"keyring": False}, "repair crash on store-a: its keyring is missing"),
        ({"drifted": ("/x: changed",)}, "repair crash on store-a: /x: changed"),
        (
            {"record": "older"},
            "update crash on store-a: default settings (earlier settings unknown)",
        ),
        ({"installed": False}, ""),
    ],
)
def test_services_in_a_wrong_state_are_repaired(changed, expected):
    changes = service_change_lines(
        facts_with_services(running_service(facts.make_spec(), "crash", **changed))
    )

    assert changes[:1] == ([expected] if expected else [])


def test_a_missing_program_is_reported():
    hosts = (facts.host("store-a", services=(Service(name="logrotate"),)),)

    (notice,) = host_services.notices(facts.make_spec(**LOGS), hosts)

    text = "logrotate is not installed; install its package"
    assert (notice.code, notice.host, notice.message) == ("MissingPackage", "store-a", text)
    assert list(host_services.notices(facts.make_spec(), hosts)) == []


def test_an_image_without_a_program_is_reported_once():
    hosts = [
        facts.host(f"store-{name}", pods=True, services=(Service(name="exporter"),))
        for name in "ab"
    ]

    (notice,) = host_services.notices(facts.make_spec(), hosts)

    assert (notice.code, notice.host) == ("MissingPackage", None)
    assert notice.message.startswith("the image of spec.cephVersion has no ceph-exporter, so")
    off = facts.make_spec(monitoring={"metricsDisabled": True})
    assert list(host_services.notices(off, hosts)) == []


def test_a_disabled_collector_is_stopped_even_if_the_package_started_it():
    off = {"crashCollector": {"disable": True}}

    assert service_change_lines(facts_with_services(CRASH), **off)[0] == (
        "disable crash on store-a: spec.crashCollector.disable is true"
    )
    our_collector = running_service(facts.make_spec(), "crash")
    assert service_change_lines(facts_with_services(our_collector), **off)[0] == (
        "remove crash on store-a: the manifest does not ask for it here"
    )
    gone = replace(CRASH, active="inactive", enabled=False)
    assert service_change_lines(facts_with_services(gone), **off) == []
    elsewhere = facts.with_changes(facts_with_services(), facts.host("store-d", services=(CRASH,)))
    assert service_change_lines(elsewhere, **off) == []


KEYRING = "/etc/ceph/ceph.client.crash.keyring"
EXISTED_BEFORE = ("ceph-crash.service", KEYRING)


def test_a_collector_that_was_there_before_stays_unless_the_manifest_forbids_it():
    our_collector = running_service(facts.make_spec(), "crash", stays=EXISTED_BEFORE)
    idle = facts.with_changes(
        facts_with_services(), facts.host("store-d", services=(our_collector,))
    )
    (step,) = steps_of_planner(host_services.propose, facts.planner_context(idle))

    (change,) = step.changes
    assert change.reason == (
        f"the manifest does not ask for it here; ceph-crash.service and {KEYRING} were there "
        "before and stay"
    )
    assert step.services[0].services[0].settings == {"as_found": True}

    (step,) = steps_of_planner(
        host_services.propose,
        facts.planner_context(facts_with_services(our_collector), crashCollector={"disable": True}),
    )

    assert step.changes[0].reason == (
        f"the manifest does not ask for it here; {KEYRING} was there before and stays"
    )
    assert step.services[0].services[0].settings == {}


def test_a_rotation_that_is_no_longer_wanted_is_removed():
    cluster_facts = facts_with_services(running_service(facts.make_spec(**LOGS), "logrotate"))

    assert service_change_lines(cluster_facts)[0] == (
        "remove logrotate on store-a: the manifest does not ask for it here"
    )


@pytest.mark.parametrize(
    ("collector", "expected"),
    [
        ({}, ("daily", 500)),
        ({"periodicity": "1h"}, ("hourly", 500)),
        ({"periodicity": "24h"}, ("daily", 500)),
        ({"periodicity": "monthly", "maxLogSize": "1Gi"}, ("monthly", 1073)),
        ({"periodicity": "", "maxLogSize": 0}, ("daily", 1)),
        ({"maxLogSize": "999k"}, ("daily", 1)),
    ],
)
def test_periods_and_sizes_are_read_as_in_rook(collector, expected):
    spec = facts.make_spec(logCollector={"enabled": True, **collector})

    settings = host_services.service_from_spec(spec, "logrotate", present=True).settings

    assert (settings["periodicity"], settings["max_size_mb"]) == expected


def test_limits_are_part_of_the_description():
    limits = {"crashcollector": {"limits": {"memory": "60Mi", "cpu": "500m"}}}
    plain, limited = facts.make_spec(), facts.make_spec(resources=limits)

    service = host_services.service_from_spec(limited, "crash", present=True)

    assert service.settings == {"resources": {"memory_limit": 62914560, "cpu_limit": 500}}
    assert (
        service.config_hash
        != host_services.service_from_spec(plain, "crash", present=True).config_hash
    )


def test_services_are_set_up_in_the_step_that_creates_osds_or_in_their_own():
    spec = facts.make_spec(storage={"useAllNodes": True, "useAllDevices": True}, mgr={"count": 2})
    fresh = facts_with_services(CRASH)
    host = replace(fresh.hosts["store-a"], devices=(facts.disk("sdc"),))

    step = plan_for(spec, facts.with_changes(fresh, host)).steps[-1]

    assert isinstance(step, OsdStep)
    assert [host_work.host for host_work in step.services] == ["store-a", "store-b", "store-c"]
    assert [change.subject for change in step.changes][-3:] == ["crash"] * 3
    alone = plan_for(facts.make_spec(mgr={"count": 2}), fresh).steps[-1]
    assert isinstance(alone, HostStep)


def test_the_days_to_keep_crashes_are_an_option_of_the_crash_module():
    retention = facts.make_spec(crashCollector={"daysToRetain": 30})
    off = facts.make_spec(crashCollector={"daysToRetain": 30, "disable": True})

    assert host_services.crash_retention_options(retention) == {
        ("mgr", "mgr/crash/retain_interval"): "2592000"
    }
    assert (
        host_services.crash_retention_options(off)
        == host_services.crash_retention_options(facts.make_spec())
        == {}
    )


EXPORTER = Service(name="exporter", installed=True)


def test_nodes_with_a_daemon_have_an_exporter_unless_metrics_are_off():
    cluster_facts = facts_with_services(running_service(facts.make_spec(), "crash"), EXPORTER)
    off = {"monitoring": {"metricsDisabled": True}}

    assert service_change_lines(cluster_facts) == [
        f"create exporter on store-{name}: as spec.monitoring says" for name in "abc"
    ]
    assert service_change_lines(cluster_facts, **off) == []
    served = facts_with_services(running_service(facts.make_spec(), "exporter", keyring=True))
    assert service_change_lines(served) == []
    assert service_change_lines(served, **off)[0] == (
        "remove exporter on store-a: the manifest does not ask for it here"
    )


def test_an_exporter_without_its_key_is_repaired():
    cluster_facts = facts_with_services(running_service(facts.make_spec(), "exporter"))

    assert (
        service_change_lines(cluster_facts)[0]
        == "repair exporter on store-a: its keyring is missing"
    )


def test_settings_for_csi_drivers_exist_once_whatever_runs_on_the_node():
    csi = Service(name="csi", installed=True)
    empty = facts.with_changes(facts.healthy_cluster(), facts.host("store-d", services=(csi,)))

    assert service_change_lines(empty) == ["create csi on store-d: as spec.csi says"]


def test_users_for_csi_drivers_are_created_unless_the_manifest_skips_them():
    skipping = {"csi": {"skipUserCreation": True}}
    set_up = facts_with_services(running_service(facts.make_spec(), "csi", keyring=True))
    secret_lost = facts_with_services(running_service(facts.make_spec(), "csi"))
    users_skipped = facts_with_services(running_service(facts.make_spec(**skipping), "csi"))

    assert service_change_lines(set_up) == []
    assert (
        service_change_lines(secret_lost)[0]
        == "repair csi on store-a: a Secret of its users is missing"
    )
    assert (
        service_change_lines(set_up, **skipping)[0]
        == "update csi on store-a: users false (earlier settings unknown)"
    )
    assert service_change_lines(users_skipped, **skipping) == []
    assert host_services.service_from_spec(facts.make_spec(), "csi", present=True).settings == {
        "users": True
    }


MONITORING = {"monitoring": {"enabled": True}}


def test_service_monitors_are_created_if_wanted_and_available():
    served = Service(name="monitors", installed=True, keyring=True)
    assert service_change_lines(facts_with_services(served)) == []
    assert service_change_lines(facts_with_services(served), **MONITORING)[0] == (
        "create monitors on store-a: as spec.monitoring says"
    )
    off = {"monitoring": {"enabled": True, "metricsDisabled": True}}
    assert service_change_lines(facts_with_services(served), **off) == []
    set_up = facts_with_services(
        running_service(facts.make_spec(**MONITORING), "monitors", keyring=True)
    )
    assert service_change_lines(set_up, **MONITORING) == []
    assert service_change_lines(set_up)[0] == (
        "remove monitors on store-a: the manifest does not ask for it here"
    )


def test_missing_service_monitors_are_reported_once_and_nothing_fails():
    cluster_facts = facts_with_services(Service(name="monitors"))
    assert service_change_lines(cluster_facts, **MONITORING) == []
    plan = plan_for(facts.make_spec(mgr={"count": 2}, **MONITORING), cluster_facts)
    assert plan.converged
    (notice,) = plan.notices
    assert notice.code == "ServiceMonitorsNotServed"
    assert "install the Prometheus operator" in notice.message
    assert plan_for(facts.make_spec(mgr={"count": 2}), cluster_facts).notices == ()


def test_old_crash_reports_are_deleted_after_the_days_in_the_manifest():
    retention = {"crashCollector": {"daysToRetain": 30}}
    bare = facts_with_services(Service(name="pruner", installed=True, keyring=True))
    assert service_change_lines(bare) == []
    assert "create pruner on store-a: as spec.crashCollector says" in service_change_lines(
        bare, **retention
    )
    off = {"crashCollector": {"daysToRetain": 30, "disable": True}}
    assert not any("pruner" in line for line in service_change_lines(bare, **off))
    set_up = facts_with_services(
        running_service(facts.make_spec(**retention), "pruner", keyring=True)
    )
    assert not any("pruner" in line for line in service_change_lines(set_up, **retention))
    assert (
        service_change_lines(set_up)[0]
        == "remove pruner on store-a: the manifest does not ask for it here"
    )
