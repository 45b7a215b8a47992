"""A mon is removed from the monmap first. Then it is stopped, and its data is moved aside.

`HEALTHY` has mon.a to mon.c on store-a to store-c. An `AbsentStep` removes daemons; its
`removed_from_monmap` are the mons that it takes out of the monmap. `readdressed` are the mons that
get new ports, and `heard` is a mon's addresses before that change. A mon with `monmap_epoch=0` was
never in quorum.
"""

from dataclasses import replace
from datetime import UTC, datetime

from orchestrator.ansible.arguments.variables import _common_variables
from orchestrator.model.facts import DaemonType, MonmapEntry, Outage
from orchestrator.model.plan import AbsentStep, DataPolicy, MonStep
from tests.fakes import facts
from tests.fakes.plans import plan_for

HEALTHY = facts.healthy_cluster()
SPARE = facts.host("store-d")


def make_plan(cluster_facts, count=3, **values):
    """Return the plan for these facts and a manifest with `count` mons."""
    return plan_for(
        facts.make_spec(mgr={"count": 2}, mon={"count": count}, **values), cluster_facts
    )


def mon_steps(plan):
    """Return the steps of the plan that set up mons or remove daemons."""
    kinds = (MonStep, AbsentStep)
    return [step for step in plan.steps if isinstance(step, kinds)]


def mon_change_lines(plan):
    """Return "ACTION SUBJECT HOST" for each change of a mon in the plan."""
    changes = (change for step in mon_steps(plan) for change in step.changes)
    return [
        f"{change.action} {change.subject} {change.host}"
        for change in changes
        if "mon." in change.subject
    ]


def with_store_c_replaced():
    """Return the facts after store-c has left the inventory and store-d has joined it."""
    hosts = {name: host for name, host in HEALTHY.hosts.items() if name != "store-c"}
    return facts.with_changes(replace(HEALTHY, hosts=hosts), SPARE)


def test_a_surplus_mon_leaves_the_monmap_then_stops_and_its_data_is_moved_aside():
    planned = make_plan(HEALTHY, count=2)
    first = planned.steps[0]

    assert isinstance(first, AbsentStep)
    assert mon_change_lines(planned) == ["remove mon.c store-c"]
    assert first.changes[0].reason == "3 mons exist, 2 wanted"
    assert first.removed_from_monmap == ("c",)
    assert [(daemon.id, daemon.host, daemon.data) for daemon in first.daemons] == [
        ("c", "store-c", DataPolicy.ASIDE)
    ]
    assert first.admin_host == "store-a"


def test_two_mons_stay_with_a_notice_if_one_is_wanted_and_nothing_waits():
    two_mons = facts.ceph_state(mons=facts.ceph_state().mons[:2], quorum_names=("a", "b"))
    bare = replace(HEALTHY.hosts["store-c"], daemons=())
    planned = make_plan(facts.with_changes(HEALTHY, bare, cluster=two_mons), count=1)

    assert mon_change_lines(planned) == []
    assert "MonSurplus" in [reason.code for reason in planned.notices]
    assert not planned.blocked


def test_without_a_quorum_no_mon_is_removed_and_the_reason_is_given():
    cluster_facts = facts.with_daemon_fields(
        HEALTHY, "store-a", DaemonType.MON, mon_state="probing"
    )
    cluster_facts = facts.with_changes(
        cluster_facts,
        facts.unreachable_host("store-b"),
        facts.unreachable_host("store-c"),
        cluster=None,
    )

    planned = make_plan(cluster_facts, count=1)

    assert planned.steps == ()
    assert "NoQuorum" in [reason.code for reason in planned.blocked]


def test_a_mon_whose_host_left_the_inventory_is_replaced_before_it_is_removed():
    planned = make_plan(with_store_c_replaced())

    assert mon_change_lines(planned) == ["create mon.d store-d", "remove mon.c None"]
    remove = mon_steps(planned)[1]
    assert (remove.removed_from_monmap, remove.daemons) == (("c",), ())
    assert [mon.name for mon in planned.steps[0].mons] == ["a", "b", "d"]


def test_a_mon_that_should_move_but_has_no_other_host_stays():
    hosts = [replace(host, groups=("mons",)) for host in list(HEALTHY.hosts.values())[:2]]
    planned = make_plan(facts.with_changes(HEALTHY, *hosts))

    assert mon_change_lines(planned) == []
    assert "MonNotReplaced" in [reason.code for reason in planned.blocked]


def test_a_mon_with_a_changed_address_is_replaced_on_the_same_host():
    moved = replace(HEALTHY.hosts["store-c"], addresses=("192.0.2.33/24",))
    cluster_facts = facts.with_changes(
        HEALTHY, moved, cluster=facts.ceph_state(quorum_names=("a", "b"))
    )

    planned = make_plan(cluster_facts)

    assert mon_change_lines(planned)[:2] == ["create mon.d store-c", "remove mon.c store-c"]
    assert planned.steps[0].mons[-1].address == "192.0.2.33"


def test_a_mon_that_was_out_of_quorum_for_too_long_is_replaced_once():
    outage = Outage(since=datetime(2030, 1, 2, tzinfo=UTC), seconds=601)
    silent = replace(facts.unreachable_host("store-c"), address="192.0.2.3")
    ceph_state = facts.ceph_state(quorum_names=("a", "b"))
    cluster_facts = facts.with_changes(
        HEALTHY, silent, SPARE, cluster=ceph_state, outages={"c": outage}
    )

    assert mon_change_lines(make_plan(cluster_facts)) == [
        "create mon.d store-d",
        "remove mon.c None",
    ]
    early = replace(cluster_facts, outages={"c": replace(outage, seconds=599)})
    assert mon_change_lines(make_plan(early)) == []


def test_a_single_mon_is_never_replaced():
    single_mon = facts.ceph_state(mons=facts.ceph_state().mons[:1], quorum_names=())
    outage = Outage(since=datetime(2030, 1, 2, tzinfo=UTC), seconds=9000)
    bare = [replace(HEALTHY.hosts[f"store-{name}"], daemons=()) for name in "bc"]
    silent = replace(facts.unreachable_host("store-a"), address="192.0.2.1")
    cluster_facts = facts.with_changes(
        HEALTHY, *bare, silent, SPARE, cluster=None, outages={"a": outage}
    )

    assert make_plan(cluster_facts, count=1).steps == ()
    answering = facts.with_changes(HEALTHY, *bare, SPARE, cluster=single_mon, outages={"a": outage})
    assert mon_change_lines(make_plan(answering, count=1)) == []


def test_the_data_of_a_mon_outside_the_monmap_is_moved_aside_and_its_id_not_used_again():
    host_with_leftover = facts.host("store-d", daemons=(facts.mon("d", active="inactive"),))
    planned = make_plan(
        facts.with_changes(HEALTHY, host_with_leftover, facts.host("store-e")), count=5
    )

    assert mon_change_lines(planned) == [
        "create mon.e store-d",
        "create mon.f store-e",
        "remove mon.d store-d",
    ]
    (removal,) = [step for step in planned.steps if isinstance(step, AbsentStep)]
    assert removal.removed_from_monmap == ("d",)


def test_data_with_a_members_name_on_another_host_is_removed_and_the_member_stays():
    host_with_leftover = facts.host("store-d", daemons=(facts.mon("b", active="inactive"),))
    planned = make_plan(facts.with_changes(HEALTHY, host_with_leftover))

    assert mon_change_lines(planned) == ["remove mon.b store-d"]
    assert planned.steps[0].removed_from_monmap == ()


def test_data_of_a_member_whose_host_is_unknown_is_left_alone():
    silent = facts.unreachable_host("store-b")
    old = (*facts.MONMAP[:1], MonmapEntry(name="b", addr="192.0.2.4"))
    host_with_leftover = facts.host(
        "store-d", daemons=(facts.mon("b", active="inactive", monmap=old),)
    )

    assert (
        mon_change_lines(make_plan(facts.with_changes(HEALTHY, silent, host_with_leftover))) == []
    )


def test_data_of_another_clusters_mon_is_never_moved():
    host_with_leftover = facts.host(
        "store-d", daemons=(facts.mon("d", fsid=facts.FOREIGN_FSID, active="inactive"),)
    )

    assert mon_change_lines(make_plan(facts.with_changes(HEALTHY, host_with_leftover))) == []


def test_a_mon_that_was_created_but_never_joined_is_used():
    begun = facts.host("store-d", daemons=(facts.mon("d", active="inactive", monmap_epoch=0),))
    planned = make_plan(facts.with_changes(HEALTHY, begun, facts.host("store-e")), count=5)

    assert mon_change_lines(planned) == ["create mon.d store-d", "create mon.e store-e"]


def test_a_mon_that_never_joined_keeps_its_host_even_if_another_would_be_first():
    begun = facts.host("store-e", daemons=(facts.mon("e", active="inactive", monmap_epoch=0),))
    planned = make_plan(facts.with_changes(HEALTHY, facts.host("store-d"), begun), count=5)

    assert mon_change_lines(planned) == ["create mon.e store-e", "create mon.f store-d"]


def test_a_mon_that_never_joined_is_replaced_if_its_host_may_have_none():
    begun = (facts.mon("d", active="inactive", monmap_epoch=0),)
    unfit = facts.host("store-d", daemons=begun, binaries=("ceph-osd",))
    planned = make_plan(facts.with_changes(HEALTHY, unfit, facts.host("store-e")), count=4)

    assert mon_change_lines(planned) == ["create mon.e store-e", "remove mon.d store-d"]


def test_the_old_messenger_is_turned_off_and_on_for_one_mon_at_a_time():
    network = {"connections": {"requireMsgr2": True}}
    planned = make_plan(HEALTHY, network=network)

    assert [step.readdressed for step in planned.steps if isinstance(step, MonStep)][:3] == [
        ("a",),
        ("b",),
        ("c",),
    ]
    assert planned.steps[0].changes[0].reason == "its addresses become [v2:192.0.2.1:3300]"
    msgr2_only_mons = tuple(replace(mon, addrs=mon.addrs[:1]) for mon in facts.ceph_state().mons)
    back = make_plan(replace(HEALTHY, cluster=facts.ceph_state(mons=msgr2_only_mons)))
    assert back.steps[0].changes[0].reason == (
        "its addresses become [v2:192.0.2.1:3300,v1:192.0.2.1:6789]"
    )


def test_ceph_conf_lists_the_new_messenger_once_all_mons_use_it():
    """ceph.conf must list the msgr2 addresses only after all mons use msgr2.

    Otherwise, in a cluster from before Ceph 14, clients would try msgr2 first and fail.
    """
    old = tuple(replace(mon, addrs=mon.addrs[1:]) for mon in facts.ceph_state().mons)
    cluster_facts = facts.with_daemon_fields(HEALTHY, "store-b", DaemonType.MON, record="")
    planned_steps = mon_steps(make_plan(replace(cluster_facts, cluster=facts.ceph_state(mons=old))))

    def addresses_in_ceph_conf(step):
        return {
            mon["addrs"]: mon.get("heard")
            for mon in _common_variables(step, facts.OUR_FSID)["ceph_mons"]
        }

    wanted_addresses = [
        f"[v2:192.0.2.{number}:3300,v1:192.0.2.{number}:6789]" for number in (1, 2, 3)
    ]
    current_addresses = [f"[v1:192.0.2.{number}:6789]" for number in (1, 2, 3)]
    assert [step.readdressed for step in planned_steps] == [(), ("a",), ("b",), ("c",), ()]
    assert [addresses_in_ceph_conf(step) for step in planned_steps] == [
        *[dict(zip(wanted_addresses, current_addresses, strict=True))] * 4,
        dict.fromkeys(wanted_addresses),
    ]
    assert [
        (change.subject, change.host, change.reason) for change in planned_steps[-1].changes
    ] == [("/etc/ceph/ceph.conf", f"store-{name}", "v2 of mon.a, mon.b, mon.c") for name in "abc"]


def test_messengers_change_only_while_all_mons_are_in_quorum():
    network = {"connections": {"requireMsgr2": True}}
    cluster_facts = replace(
        facts.with_changes(HEALTHY, facts.unreachable_host("store-c")),
        cluster=facts.ceph_state(quorum_names=("a", "b")),
    )

    assert not any(
        step.readdressed for step in mon_steps(make_plan(cluster_facts, network=network))
    )
