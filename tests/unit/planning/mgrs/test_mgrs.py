"""Test how many mgrs there are, on which hosts, and with which modules.

In `facts.healthy_cluster()`, mgr.a on store-a is active, mgr.b on store-b is a standby, and store-c
has no mgr. `facts.planner_context` asks for two mgrs by default. A host with `pods=True` is a
Kubernetes node. A daemon's `record` is the hash of the configuration that we last applied.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import AuthEntity, DaemonType, Facts, Mgr, MgrModules, Taint
from orchestrator.planning.mgrs import mgrs
from tests.fakes import facts

MODULES = MgrModules(
    enabled=("prometheus",),
    always_on=("balancer",),
    available=("alerts", "balancer", "prometheus"),
)


def mgr_changes_by_step(cluster_facts, **spec):
    """Return the planned changes of mgrs as texts, in one list for each step."""
    return [
        [
            f"{change.action} {change.subject} on {change.host}: {change.reason}"
            for change in step.changes
        ]
        for step in mgrs.steps(facts.planner_context(cluster_facts, **spec))
    ]


def test_a_mgr_is_repaired_on_a_node_whose_disks_could_not_be_read():
    host = facts.healthy_cluster().hosts["store-a"]
    drifted = tuple(replace(daemon, active="failed") for daemon in host.daemons)
    refused = {"reachable": False, "refusal": "HostFailed", "daemons": drifted}

    on_hosts = mgr_changes_by_step(
        facts.with_changes(facts.healthy_cluster(), replace(host, **refused))
    )
    in_pods = mgr_changes_by_step(
        facts.with_changes(facts.healthy_cluster(), replace(host, **refused, pods=True))
    )

    assert on_hosts == []
    assert in_pods == [["start mgr.a on store-a: ceph-mgr@a is failed"]]


def mgr_notices(cluster_facts, **spec):
    """Return (code, host, message) for each notice about mgrs."""
    return [
        (reason.code, reason.host, reason.message)
        for reason in mgrs.notices(facts.planner_context(cluster_facts, **spec))
    ]


def module_changes(module_state, **spec):
    """Return (name, enabled) for each planned module change if Ceph reports this state."""
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(mgr_modules=module_state)
    )
    steps = mgrs.module_and_dashboard_steps(facts.planner_context(cluster_facts, **spec), ())
    return [(module.name, module.enabled) for step in steps for module in step.modules]


def test_a_healthy_cluster_needs_nothing_and_has_no_notices():
    assert mgr_changes_by_step(facts.healthy_cluster()) == []
    assert mgr_notices(facts.healthy_cluster()) == []


@pytest.mark.parametrize(
    ("count", "multiple", "expected"),
    [
        (2, False, []),
        (3, False, ["create mgr.c on store-c: 3 wanted, 2 exist"]),
        (4, False, ["create mgr.c on store-c: 4 wanted, 2 exist"]),
        (
            4,
            True,
            [
                "create mgr.c on store-c: 4 wanted, 2 exist",
                "create mgr.d on store-a: 4 wanted, 2 exist",
            ],
        ),
    ],
)
def test_new_mgrs_go_to_the_hosts_with_the_fewest_daemons(count, multiple, expected):
    step_lines = mgr_changes_by_step(
        facts.healthy_cluster(), mgr={"count": count, "allowMultiplePerNode": multiple}
    )

    assert [line for step in step_lines for line in step] == expected


def test_missing_mgrs_are_explained_by_the_rule_and_the_hosts_without_the_package():
    host_without_package = replace(facts.healthy_cluster().hosts["store-c"], binaries=("ceph-mon",))

    reported = mgr_notices(
        facts.with_changes(facts.healthy_cluster(), host_without_package), mgr={"count": 3}
    )

    assert [(code, host) for code, host, _ in reported] == [
        ("MissingPackage", "store-c"),
        ("MgrPlacement", None),
    ]
    assert reported[1][2] == (
        "3 mgrs are wanted and 2 have a place, at most one on a host; "
        "add hosts or lower spec.mgr.count"
    )


def test_hosts_without_the_package_are_not_mentioned_if_there_are_enough_mgrs():
    host_without_package = replace(
        facts.healthy_cluster().hosts["store-c"], binaries=("ceph-osd", "ceph-volume")
    )

    assert mgr_notices(facts.with_changes(facts.healthy_cluster(), host_without_package)) == []


MGR_USERS = (AuthEntity(entity="mgr.a", caps={}), AuthEntity(entity="mgr.b", caps={}))


@pytest.mark.parametrize(
    "ceph_state",
    [facts.ceph_state(auth=MGR_USERS), facts.ceph_state(mgr=Mgr(), unanswered=("mgr",))],
    ids=["Ceph hears it", "not known"],
)
def test_a_mgr_on_a_silent_host_is_not_replaced_while_it_may_work(ceph_state):
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), facts.unreachable_host("store-b"), cluster=ceph_state
    )

    assert mgr_changes_by_step(cluster_facts) == []


def test_a_mgr_that_ceph_lost_with_its_host_is_replaced_under_another_name():
    ceph_state = facts.ceph_state(mgr=Mgr(available=True, active="a"), auth=MGR_USERS)
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), facts.unreachable_host("store-b"), cluster=ceph_state
    )

    reason = "2 wanted, 1 exists, Ceph does not hear mgr.b any more"
    assert mgr_changes_by_step(cluster_facts) == [[f"create mgr.c on store-c: {reason}"]]


def test_kubernetes_itself_moves_the_mgr_of_a_lost_node():
    ceph_state = facts.ceph_state(mgr=Mgr(available=True, active="a"), auth=MGR_USERS)
    nodes = (replace(host, pods=True) for host in facts.healthy_cluster().hosts.values())
    lost = replace(facts.unreachable_host("store-b"), pods=True)
    cluster_facts = facts.with_changes(
        facts.with_changes(facts.healthy_cluster(), *nodes), lost, cluster=ceph_state
    )

    assert mgr_changes_by_step(cluster_facts) == []


def test_the_only_mgr_is_replaced_when_its_host_is_dead():
    ceph_state = facts.ceph_state(mgr=Mgr(), auth=MGR_USERS[:1])
    free = facts.host("store-b")
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), free, facts.unreachable_host("store-a"), cluster=ceph_state
    )

    created = next(
        line for step in mgr_changes_by_step(cluster_facts, mgr={"count": 1}) for line in step
    )
    reason = "1 wanted, 0 exist, Ceph does not hear mgr.a any more"
    assert created == f"create mgr.b on store-b: {reason}"


def test_a_name_with_a_key_in_ceph_is_not_given_to_a_second_mgr():
    """A new mgr must not get a name that already has a key in Ceph.

    The host of the old mgr has left the inventory, but it may come back.
    """
    hosts = {
        name: host for name, host in facts.healthy_cluster().hosts.items() if name != "store-b"
    }
    ceph_state = facts.ceph_state(mgr=Mgr(available=True, active="a"), auth=MGR_USERS)
    cluster_facts = replace(facts.healthy_cluster(), hosts=hosts, cluster=ceph_state)

    assert mgr_changes_by_step(cluster_facts) == [["create mgr.c on store-c: 2 wanted, 1 exists"]]


def test_the_name_of_a_mgr_that_was_just_removed_is_free_though_ceph_still_lists_it():
    hosts = {
        name: host for name, host in facts.healthy_cluster().hosts.items() if name != "store-b"
    }
    listed = Mgr(available=True, active="a", standbys=("b",))
    cluster_facts = replace(
        facts.healthy_cluster(),
        hosts=hosts,
        cluster=facts.ceph_state(mgr=listed, auth=MGR_USERS[:1]),
    )

    assert mgr_changes_by_step(cluster_facts) == [["create mgr.b on store-c: 2 wanted, 1 exists"]]


def test_stopped_mgrs_are_started_in_one_step_with_the_modules():
    cluster_facts = facts.healthy_cluster()
    for name in ("store-a", "store-b"):
        cluster_facts = facts.with_daemon_fields(
            cluster_facts, name, DaemonType.MGR, active="inactive"
        )
    ceph_state = facts.ceph_state(mgr=Mgr(), mgr_modules=replace(MODULES, enabled=()))

    assert mgr_changes_by_step(replace(cluster_facts, cluster=ceph_state)) == [
        [
            "start mgr.a on store-a: ceph-mgr@a is inactive",
            "start mgr.b on store-b: ceph-mgr@b is inactive",
            "enable mgr module prometheus on None: spec.monitoring has it on",
        ]
    ]


def test_running_mgrs_are_restarted_one_after_the_other():
    cluster_facts = facts.healthy_cluster()
    for name in ("store-a", "store-b"):
        cluster_facts = facts.with_daemon_fields(cluster_facts, name, DaemonType.MGR, record="old")

    assert mgr_changes_by_step(cluster_facts) == [
        ["update mgr.a on store-a: default settings (earlier settings unknown)"],
        ["update mgr.b on store-b: default settings (earlier settings unknown)"],
    ]


def test_a_mgr_whose_keyring_was_deleted_is_repaired_on_its_host():
    lost = {"data": False, "keyring": False}
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-b", DaemonType.MGR, **lost
    )

    assert mgr_changes_by_step(cluster_facts) == [
        ["repair mgr.b on store-b: its keyring is missing"]
    ]


def test_a_leftover_unit_name_is_not_a_mgr():
    """A stopped unit without data, keyring or config hash does not count as an existing mgr."""
    lost = {"data": False, "keyring": False, "record": "", "active": "inactive"}
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-b", DaemonType.MGR, **lost
    )

    assert mgr_changes_by_step(cluster_facts) == [["create mgr.b on store-b: 2 wanted, 1 exists"]]


@pytest.mark.parametrize(
    ("module_state", "spec", "expected"),
    [
        (MODULES, {}, []),
        (replace(MODULES, enabled=()), {}, [("prometheus", True)]),
        (MODULES, {"monitoring": {"metricsDisabled": True}}, [("prometheus", False)]),
        (
            replace(MODULES, available=("alerts",)),
            {"monitoring": {"metricsDisabled": True}},
            [("prometheus", False)],
        ),
        (
            MODULES,
            {"mgr": {"count": 2, "modules": [{"name": "alerts", "enabled": True}]}},
            [("alerts", True)],
        ),
        (MODULES, {"mgr": {"count": 2, "modules": [{"name": "alerts"}]}}, []),
        (MODULES, {"mgr": {"count": 2, "modules": [{"name": "balancer"}]}}, []),
        (MODULES, {"mgr": {"count": 2, "modules": [{"name": "rook", "enabled": True}]}}, []),
        (MODULES, {"mgr": {"count": 2, "modules": [{"name": "nfs", "enabled": True}]}}, []),
    ],
)
def test_modules_follow_the_manifest(module_state, spec, expected):
    assert module_changes(module_state, **spec) == expected


def test_modules_of_a_running_mgr_come_last_and_in_a_step_without_mgrs():
    cluster_facts = replace(
        facts.healthy_cluster(), cluster=facts.ceph_state(mgr_modules=replace(MODULES, enabled=()))
    )
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-b", DaemonType.MGR, active="inactive"
    )

    assert mgr_changes_by_step(cluster_facts) == [
        ["start mgr.b on store-b: ceph-mgr@b is inactive"]
    ]
    (last,) = mgrs.module_and_dashboard_steps(facts.planner_context(cluster_facts), ())
    assert [change.subject for change in last.changes] == ["mgr module prometheus"]
    assert last.targets == ()


def test_unknown_modules_are_not_touched():
    cluster_facts = replace(
        facts.healthy_cluster(), cluster=facts.ceph_state(unanswered=("mgr_modules",))
    )

    assert mgr_changes_by_step(cluster_facts) == []


def test_a_new_cluster_gets_its_modules_with_the_mgrs():
    cluster_facts = facts.empty_hosts("store-a", "store-b")

    assert mgr_changes_by_step(cluster_facts) == [
        [
            "create mgr.a on store-a: 2 wanted, 0 exist",
            "create mgr.b on store-b: 2 wanted, 0 exist",
            "enable mgr module prometheus on None: spec.monitoring has it on",
        ]
    ]


def test_a_module_that_the_mgrs_do_not_have_is_named():
    spec = {"mgr": {"count": 2, "modules": [{"name": "nfs", "enabled": True}]}}

    assert mgr_notices(facts.healthy_cluster(), **spec) == [
        (
            "UnknownMgrModule",
            None,
            "the mgr has no module named nfs; its package may not be installed",
        )
    ]


def with_taint(cluster_facts, name, text="db:NoExecute"):
    """Return the facts with the taint "KEY:EFFECT" on the host `name`."""
    key, effect = text.split(":")
    host = replace(cluster_facts.hosts[name], taints=(Taint(key=key, effect=effect),))
    return facts.with_changes(cluster_facts, host)


def test_a_mgr_that_must_leave_is_replaced_first():
    cluster_facts = with_taint(facts.healthy_cluster(), "store-b")

    expected = "create mgr.c on store-c: 2 wanted, 2 exist, mgr.b leaves store-b"
    assert mgr_changes_by_step(cluster_facts) == [[expected]]
    assert (
        mgr_changes_by_step(with_taint(facts.healthy_cluster(), "store-b", "db:NoSchedule")) == []
    )


def test_a_mgr_without_another_host_stays_and_each_host_is_explained():
    cluster_facts = with_taint(
        with_taint(facts.healthy_cluster(), "store-b"), "store-c", "gpu:NoSchedule"
    )

    assert mgr_changes_by_step(cluster_facts) == []
    shortage = "2 mgrs are wanted and 1 has a place, at most one on a host; "
    b_excluded = "no new mgr goes to store-b: nothing tolerates its taint db:NoExecute"
    c_excluded = "no new mgr goes to store-c: nothing tolerates its taint gpu:NoSchedule"
    assert mgr_notices(cluster_facts) == [
        ("MgrPlacement", None, f"{shortage}add hosts or lower spec.mgr.count"),
        ("HostExcluded", None, b_excluded),
        ("HostExcluded", None, c_excluded),
    ]


def test_a_mgr_with_new_limits_is_set_up_again():
    limits = {"mgr": {"limits": {"memory": "1Gi", "cpu": "500m"}}}

    steps = list(mgrs.steps(facts.planner_context(facts.healthy_cluster(), resources=limits)))

    assert [str(step.changes[0].differs[-1]) for step in steps] == ["cpu_limit 500m"] * 2
    allowed = steps[0].targets[0].resources
    assert (allowed.memory_limit, allowed.cpu_limit) == (1024**3, 500)


def facts_with_groups(**groups):
    """Return the facts of four hosts. `mon=(...)` gives the inventory groups of mon-b and mon-c."""
    names = ("fs-a", "mon-b", "mon-c", "osd-d")
    hosts = (facts.host(name, groups=groups.get(name[:3], ())) for name in names)
    return Facts(hosts=facts.hosts_by_name(*hosts))


@pytest.mark.parametrize(
    ("groups", "count", "expected"),
    [
        ({"mon": ("mons",)}, 1, ["mon-b"]),
        ({"mon": ("ceph_mon",)}, 2, ["mon-b", "mon-c"]),
        ({"mon": ("mons",)}, 3, ["mon-b", "mon-c", "fs-a"]),
        ({"mon": ("mons",), "osd": ("mgrs",)}, 1, ["osd-d"]),
        ({"osd": ("osds",)}, 1, ["fs-a"]),
    ],
)
def test_without_their_own_group_new_mgrs_go_to_the_hosts_of_mons(groups, count, expected):
    context = facts.planner_context(facts_with_groups(**groups), mgr={"count": count})

    assert list(mgrs.hosts_by_mgr_id(context).values()) == expected


def test_a_running_mgr_on_another_host_than_the_mons_stays():
    cluster_facts = facts.healthy_cluster()
    members = [
        replace(cluster_facts.hosts[name], groups=("mons",)) for name in ("store-b", "store-c")
    ]

    changed_facts = facts.with_changes(cluster_facts, *members)

    assert mgrs.evicted_mgrs(facts.planner_context(changed_facts)) == {}
    assert list(mgrs.steps(facts.planner_context(changed_facts))) == []


@pytest.mark.parametrize("daemon_fields", [{}, {"record": "old", "drifted": ("x.conf: changed",)}])
def test_no_mgr_is_restarted_while_another_did_not_come_back_from_it(daemon_fields):
    """No mgr may restart while another mgr is still down after the same restart.

    The host of the stopped mgr failed in this run, so that mgr is not started again now.
    """
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.MGR, active="failed", **daemon_fields
    )
    cluster_facts = facts.with_daemon_fields(cluster_facts, "store-b", DaemonType.MGR, record="old")
    failed = replace(cluster_facts.hosts["store-a"], reachable=False, refusal="HostFailed")
    context = facts.planner_context(facts.with_changes(cluster_facts, failed))

    assert list(mgrs.steps(context)) == []
    text = (
        "mgr.a does not run since it was started with its new description; the same restart of "
        "mgr.b waits until it does"
    )
    assert [
        (reason.code, reason.host, reason.message) for reason in mgrs.delayed_restarts(context)
    ] == [("MgrNotBack", "store-a", text)]


def test_a_deleted_deployment_comes_back_under_its_name():
    nodes = []
    for host in facts.healthy_cluster().hosts.values():
        daemons = tuple(daemon for daemon in host.daemons if daemon.name != "mgr.b")
        nodes.append(replace(host, pods=True, daemons=daemons))
    ceph_state = facts.ceph_state(
        mgr=Mgr(available=True, active="a", standbys=("b",)), auth=MGR_USERS
    )

    ((line,),) = mgr_changes_by_step(
        facts.with_changes(facts.healthy_cluster(), *nodes, cluster=ceph_state)
    )

    assert line.startswith("create mgr.b ")
