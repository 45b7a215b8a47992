"""Test what the plan does with a host that is in maintenance or drained.

The cluster has three hosts. The host under test is store-c, with mon.c and osd.2.
"""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from orchestrator.model.facts import DaemonType, Filesystem, Outage, StopAnswer
from orchestrator.model.facts.host import UNSCHEDULABLE, Taint
from orchestrator.planning.decommissioning import host_requests
from orchestrator.planning.decommissioning.request_change import RefusedError
from tests.fakes import facts
from tests.fakes.plans import plan_for
from tests.fakes.retirement import (
    OSD2_REQUEST_KEY,
    make_plan,
    messages_by_code,
    planned_changes,
    three_host_facts,
    with_ceph_state,
    with_osd2,
    with_osd2_purged,
    with_osd2_request,
    with_store_c,
)


def four_hosts():
    """Return the facts of `three_host_facts()` with the spare host store-d."""
    spare = facts.host("store-d", binaries=(*facts.CEPH_PROGRAMS, "ceph-mds"))
    return facts.with_changes(with_store_c(three_host_facts(), boot_id="first"), spare)


def after_command(command, cluster_facts):
    """Return the facts as they are after this host command was given for store-c."""
    return command(cluster_facts, "store-c").predict_facts(cluster_facts)


def switched_off(cluster_facts):
    """Return the facts with store-c unreachable, osd.2 down, and mon.c long out of quorum."""
    outage = Outage(since=datetime(2026, 1, 1, tzinfo=UTC), seconds=9999)
    cluster_facts = with_ceph_state(with_osd2(cluster_facts, up=False), quorum_names=("a", "b"))
    return facts.with_changes(
        cluster_facts, facts.unreachable_host("store-c"), outages={"c": outage}
    )


def test_the_mon_of_a_host_in_maintenance_is_not_replaced():
    assert "create mon.d" in planned_changes(switched_off(four_hosts()))
    cluster_facts = switched_off(after_command(host_requests.maintenance, four_hosts()))
    assert (planned_changes(cluster_facts), make_plan(cluster_facts).blocked) == ([], ())


def test_a_maintenance_that_began_during_a_run_gets_its_start_from_the_next_step():
    cluster_facts = after_command(host_requests.maintenance, four_hosts())
    intents = {
        key: {**request, "beside_run": True}
        for key, request in cluster_facts.cluster.intents.items()
    }
    beside = replace(cluster_facts, cluster=replace(cluster_facts.cluster, intents=intents))
    assert planned_changes(beside) == ["set start of the maintenance"]
    assert planned_changes(with_store_c(beside, boot_id="second")) == ["release host store-c"]


def test_maintenance_ends_after_a_reboot_once_the_daemons_are_back():
    cluster_facts = after_command(host_requests.maintenance, four_hosts())
    stopped = facts.with_daemon_fields(
        with_osd2(cluster_facts, up=False), "store-c", DaemonType.OSD, active=""
    )
    assert planned_changes(cluster_facts) == planned_changes(stopped) == []
    assert planned_changes(with_store_c(stopped, boot_id="second")) == ["start osd.2"]
    assert planned_changes(with_store_c(cluster_facts, boot_id="second")) == [
        "release host store-c"
    ]


@pytest.mark.parametrize(
    ("unit", "words"), [("active", "the checks count on store-c"), ("inactive", "kubectl uncordon")]
)
def test_maintenance_tells_a_cordoned_node_from_a_drained_one(unit, words):
    daemons = three_host_facts().hosts["store-c"].daemons
    cordoned = with_store_c(
        three_host_facts(),
        taints=(Taint(key=UNSCHEDULABLE, effect="NoSchedule"),),
        daemons=tuple(replace(daemon, active=unit) for daemon in daemons),
    )
    assert words in host_requests.maintenance(cordoned, "store-a").lines[-1]


def test_the_last_mgr_may_not_stop():
    cluster_facts = host_requests.maintenance(three_host_facts(), "store-a").predict_facts(
        three_host_facts()
    )
    with pytest.raises(RefusedError, match="last mgr"):
        host_requests.maintenance(cluster_facts, "store-b")


@pytest.mark.parametrize(
    "cluster_facts", [four_hosts(), replace(switched_off(four_hosts()), outages={})]
)
def test_a_drain_moves_the_mon_and_empties_the_osds(cluster_facts):
    cluster_facts = after_command(host_requests.drain, cluster_facts)
    assert {"create mon.d", "set osd.2 out"} <= set(planned_changes(cluster_facts))
    assert "mon.c, osd.2" in messages_by_code(cluster_facts)["HostDraining"]
    assert "HostUnreachable" not in messages_by_code(cluster_facts)


def test_a_repeated_drain_does_not_announce_a_mon_that_has_left():
    cluster_facts = after_command(host_requests.drain, four_hosts())
    assert "mon.c" in str(host_requests.drain(cluster_facts, "store-c").lines)
    cluster_facts = with_ceph_state(cluster_facts, mons=cluster_facts.cluster.mons[:2])
    assert "mon.c" not in str(host_requests.drain(cluster_facts, "store-c").lines)


def test_a_lost_host_does_not_take_its_group_away():
    """If the only host of the group `osds` is lost and drained, other hosts still get no OSDs."""
    cluster_facts = with_store_c(switched_off(four_hosts()), groups=("osds",))
    cluster_facts = facts.with_changes(
        cluster_facts, facts.host("store-d", devices=(facts.disk("sdx"),))
    )
    assert not any(
        decision.wanted
        for decision in make_plan(after_command(host_requests.drain, cluster_facts)).devices
    )


@pytest.mark.parametrize(
    ("standby_host", "standby_count", "removed"),
    [
        ("store-d", 1, ["remove mds.f-a"]),
        ("store-d", 0, []),
        ("store-c", 1, ["remove mds.f-b"]),
        (None, 1, []),
    ],
)
def test_an_active_mds_leaves_last_and_only_with_a_standby(standby_host, standby_count, removed):
    cluster_facts = with_ceph_state(
        with_store_c(four_hosts(), daemons=(facts.mon("c"), facts.daemon(DaemonType.MDS, "f-a"))),
        filesystems=(Filesystem(name="f", ranks=1, active=("f-a",)),),
        status={"fsmap": {"up:standby": standby_count}},
    )
    if host := cluster_facts.hosts.get(standby_host):
        standby = facts.daemon(DaemonType.MDS, "f-b")
        cluster_facts = facts.with_changes(
            cluster_facts, replace(host, daemons=(*host.daemons, standby))
        )
    assert [
        change
        for change in planned_changes(after_command(host_requests.drain, cluster_facts))
        if "mds" in change
    ] == removed


def test_a_return_takes_back_only_what_the_drain_has_asked_for():
    for before, goal in (
        (four_hosts(), "keep"),
        (with_osd2_request("replace", four_hosts()), "keep"),
        (with_osd2_request("remove", four_hosts()), "remove"),
    ):
        cluster_facts = after_command(
            host_requests.return_to_service, after_command(host_requests.drain, before)
        )
        assert cluster_facts.cluster.intents[OSD2_REQUEST_KEY]["goal"] == goal


def test_a_later_zap_wipes_the_disks_of_a_drained_host():
    cluster_facts = with_osd2_purged(after_command(host_requests.drain, four_hosts()))
    cluster_facts = host_requests.drain(cluster_facts, "store-c", zap=True).predict_facts(
        cluster_facts
    )
    assert "destroy devices of osd.2" in planned_changes(cluster_facts)


def test_a_disk_that_died_in_the_reboot_does_not_keep_noout():
    cluster_facts = with_osd2(after_command(host_requests.maintenance, four_hosts()), up=False)
    assert planned_changes(with_store_c(cluster_facts, boot_id="second", devices=())) == [
        "release host store-c"
    ]


def test_other_osds_do_not_restart_while_a_host_may_stop():
    cluster_facts = facts.with_daemon_fields(
        four_hosts(), "store-a", DaemonType.OSD, record="old.options"
    )
    cluster_facts = with_ceph_state(
        cluster_facts, ok_to_stop=(StopAnswer(osd=0, ok=True, osds=(0,)),)
    )
    assert planned_changes(cluster_facts) == ["update osd.0"]
    assert planned_changes(after_command(host_requests.maintenance, cluster_facts)) == []


def with_daemon(kind, **values):
    """Return the facts of four hosts, with these fields of a daemon on store-a replaced."""
    cluster_facts = with_ceph_state(
        four_hosts(), ok_to_stop=(StopAnswer(osd=0, ok=True, osds=(0,)),)
    )
    return facts.with_daemon_fields(cluster_facts, "store-a", kind, **values)


REQUESTS_NOT_ANSWERED = {"intents": None, "errors": ("no answer",)}
REQUEST_NOT_UNDERSTOOD = {
    "intents": {"host/store-c": {"host": "store-c", "goal": "of a newer release"}}
}
UNREADABLE_REQUESTS = [REQUESTS_NOT_ANSWERED, REQUEST_NOT_UNDERSTOOD]


@pytest.mark.parametrize("ceph_fields", UNREADABLE_REQUESTS)
@pytest.mark.parametrize(
    ("cluster_facts", "postponed_change"),
    [
        (switched_off(four_hosts()), "create mon.d"),
        (with_daemon(DaemonType.MON, record="old"), "update mon.a"),
        (with_daemon(DaemonType.OSD, record="old.options"), "update osd.0"),
        (with_daemon(DaemonType.MGR, record="", data=False, active=""), "create mgr"),
        (
            facts.with_changes(
                three_host_facts(), facts.host("store-d", devices=(facts.disk("sdx"),))
            ),
            "prepare",
        ),
    ],
)
def test_unknown_requests_hold_what_a_request_could_forbid(
    ceph_fields, cluster_facts, postponed_change
):
    """While stored requests cannot be read, the change waits, because one might forbid it."""
    assert any(change.startswith(postponed_change) for change in planned_changes(cluster_facts))
    assert planned_changes(with_ceph_state(cluster_facts, **ceph_fields)) == []
    assert (
        make_plan(with_ceph_state(cluster_facts, **ceph_fields)).blocked[0].code
        == "RequestUnreadable"
    )


def test_a_stopped_daemon_is_started_although_a_request_is_not_understood():
    cluster_facts = with_daemon(DaemonType.OSD, active="inactive")
    assert planned_changes(with_ceph_state(cluster_facts, **REQUEST_NOT_UNDERSTOOD)) == [
        "start osd.0"
    ]


@pytest.mark.parametrize(("not_serving", "leaves"), [("", True), ("it hangs", False)])
def test_an_mds_that_does_not_serve_is_no_standby(not_serving, leaves):
    cluster_facts = with_ceph_state(
        with_store_c(four_hosts(), daemons=(facts.mon("c"), facts.daemon(DaemonType.MDS, "f-a"))),
        filesystems=(Filesystem(name="f", ranks=1, active=("f-a",)),),
        status={"fsmap": {"up:standby": 1}},
    )
    host = cluster_facts.hosts["store-a"]
    standby = replace(facts.daemon(DaemonType.MDS, "f-b"), not_serving=not_serving)
    cluster_facts = facts.with_changes(
        cluster_facts, replace(host, daemons=(*host.daemons, standby))
    )
    assert (
        "remove mds.f-a" in planned_changes(after_command(host_requests.drain, cluster_facts))
    ) is leaves


def test_a_drained_host_that_is_dead_is_not_said_to_be_missing_from_the_inventory():
    cluster_facts = host_requests.drain(three_host_facts(), "store-c", force=True).predict_facts(
        three_host_facts()
    )
    cluster_facts = facts.with_changes(cluster_facts, facts.unreachable_host("store-c"))
    storage = {"nodes": [{"name": name} for name in cluster_facts.hosts]}
    planned = plan_for(facts.make_spec(storage=storage), cluster_facts)
    messages = " ".join(reason.message for reason in (*planned.blocked, *planned.notices))
    assert "store-c, which is drained" in messages
    assert "inventory" not in messages


def test_a_drain_that_has_ended_says_nothing_while_another_host_is_off():
    cluster_facts = host_requests.drain(three_host_facts(), "store-c", force=True).predict_facts(
        three_host_facts()
    )
    ended = {"host/store-c": {**cluster_facts.cluster.intents["host/store-c"], "done": True}}
    hosts = {
        "store-a": cluster_facts.hosts["store-a"],
        "store-b": facts.unreachable_host("store-b"),
    }
    assert "HostDraining" not in messages_by_code(
        with_ceph_state(replace(cluster_facts, hosts=hosts), intents=ended)
    )
