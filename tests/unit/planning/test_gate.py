"""No daemon stops while the cluster needs it, whichever operation asks.

The cluster has three hosts, each with a mon and an OSD. `intents` are the requests stored in the
mons.
"""

from dataclasses import replace

import pytest

from orchestrator.model.daemons.directive import Directive
from orchestrator.model.facts import DaemonType, Pool, StopAnswer, Taint
from orchestrator.model.objects import Objects
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, KeyStep, Plan
from orchestrator.planning import requested_restarts
from orchestrator.planning.decommissioning import host_requests
from orchestrator.planning.gate import Gate, admit
from orchestrator.reconcile import planner
from tests.fakes import clusters, facts
from tests.fakes.plans import plan_for, planner_inputs
from tests.fakes.retirement import (
    BASE_SPEC,
    make_plan,
    planned_changes,
    three_host_facts,
    with_ceph_state,
    with_osd2,
    with_osd2_out,
    with_osd2_request,
    with_store_c,
)

OUTDATED = facts.with_daemon_fields(three_host_facts(), "store-a", DaemonType.MON, record="old")
CORDON = "node.kubernetes.io/unschedulable"


def in_maintenance(base_facts, host="store-c"):
    """Return the facts after a maintenance of the host was requested."""
    return host_requests.maintenance(base_facts, host).predict_facts(base_facts)


def with_store_c_cordoned(cluster_facts):
    """Return the facts with store-c cordoned."""
    return with_store_c(cluster_facts, taints=(Taint(key=CORDON, effect="NoSchedule"),))


def with_mons(cluster_facts, members, quorum):
    """Return the facts with this monmap and quorum. Each letter is the name of a mon."""
    mons = tuple(replace(cluster_facts.cluster.mons[0], name=name) for name in members)
    return with_ceph_state(cluster_facts, mons=mons, quorum_names=tuple(quorum))


def stop_refusal_code(base_facts, name, spec=None, **gate_fields):
    """Return the code of the gate's reason why the daemon must not stop, or None if it may."""
    blocker = Gate(spec=spec or facts.make_spec(), view=base_facts, **gate_fields).blocker(name)
    return blocker.code if blocker else None


@pytest.mark.parametrize(
    ("base_facts", "members", "quorum", "allowed"),
    [
        (three_host_facts(), "abc", "abc", "abc"),
        (three_host_facts(), "abc", "ab", "c"),  # two of three: neither can be spared
        (three_host_facts(), "abcde", "abcd", "abcde"),
        (three_host_facts(), "abcde", "abc", "de"),
        (three_host_facts(), "ab", "ab", "ab"),  # there is no better time
        (three_host_facts(), "a", "a", "a"),
        (in_maintenance(three_host_facts()), "abc", "abc", ""),
        (in_maintenance(three_host_facts()), "abcde", "abcde", "abde"),
        (in_maintenance(three_host_facts()), "abcde", "abcd", "e"),
        (with_store_c_cordoned(three_host_facts()), "abc", "abc", ""),
        (with_store_c_cordoned(three_host_facts()), "abcde", "abcde", "abde"),
    ],
)
def test_a_mon_that_the_quorum_needs_is_not_restarted(base_facts, members, quorum, allowed):
    cluster_facts = with_mons(base_facts, members, quorum)
    spec = facts.make_spec(mon={"count": len(members)})
    may_stop = [mon for mon in members if not stop_refusal_code(cluster_facts, f"mon.{mon}", spec)]
    assert "".join(may_stop) == allowed


@pytest.mark.parametrize("members", ["a", "ab"])
def test_the_missing_mons_are_made_before_the_only_ones_restart(members):
    assert (
        stop_refusal_code(with_mons(three_host_facts(), members, members), "mon.a")
        == "RestartWaits"
    )


def test_an_edit_waits_for_a_maintenance_and_the_plan_names_the_host():
    assert planned_changes(OUTDATED) == ["update mon.a"]
    planned = make_plan(in_maintenance(OUTDATED))
    (reason,) = planned.blocked
    assert (reason.code, reason.host) == ("HostInMaintenance", "store-c")
    assert planned_changes(in_maintenance(OUTDATED)) == []
    assert [change.subject for change in planned.postponed] == ["mon.a"]


def test_an_edit_waits_for_a_mon_that_is_lost():
    cluster_facts = with_ceph_state(
        facts.with_changes(OUTDATED, facts.unreachable_host("store-c")), quorum_names=("a", "b")
    )
    assert "update mon.a" not in planned_changes(cluster_facts)
    text = "the change of mon.a waits while mon.c is out of quorum: bring it back, or let it be"
    assert f"{text} replaced" in [reason.message for reason in make_plan(cluster_facts).blocked]


def stopped_in_maintenance(kind, active="inactive", boot_id="first"):
    """Return the facts after store-c's daemon of this type was stopped during a maintenance."""
    begun = in_maintenance(with_store_c(OUTDATED, boot_id="first"))
    stopped = facts.with_daemon_fields(begun, "store-c", kind, active=active)
    return with_store_c(stopped, boot_id=boot_id)


@pytest.mark.parametrize(
    ("active", "boot_id", "is_awaited"),
    [
        ("inactive", "first", False),
        ("inactive", "second", True),  # the host has just rebooted
        ("activating", "first", True),
        ("active", "first", True),
    ],
)
def test_a_mon_in_maintenance_is_awaited_only_while_it_comes_up(active, boot_id, is_awaited):
    stopped = stopped_in_maintenance(DaemonType.MON, active, boot_id)
    planned = make_plan(with_ceph_state(stopped, quorum_names=("a", "b")))
    (reason,) = (why for why in planned.blocked if why.code == "MonOutOfQuorum")
    assert (reason in planned.worth_waiting_for) == is_awaited


def test_nobody_is_advised_to_let_a_mon_in_maintenance_be_replaced():
    stopped = with_ceph_state(stopped_in_maintenance(DaemonType.MON), quorum_names=("a", "b"))
    text = "the change of mon.a waits while mon.c is out of quorum, and store-c is in maintenance"
    assert text in [reason.message for reason in make_plan(stopped).blocked]


@pytest.mark.parametrize(
    ("state", "boot_id", "is_other_osd_up", "is_held"),
    [
        ("active+undersized+degraded", "first", True, True),
        ("active+undersized+degraded", "second", True, False),
        ("active+undersized+degraded", "first", False, False),
        ("active+recovering+undersized+degraded", "first", True, False),
        ("peering", "first", True, False),
        ("unknown", "first", True, False),
    ],
)
def test_pgs_await_a_maintenance_only_if_nothing_else_can_give_them_a_replica(
    state, boot_id, is_other_osd_up, is_held
):
    stopped = with_osd2(stopped_in_maintenance(DaemonType.OSD, boot_id=boot_id), up=False)
    first, *others = stopped.cluster.osds
    seen = with_ceph_state(
        stopped,
        osds=(replace(first, up=is_other_osd_up), *others),
        status={"pgmap": {"num_pgs": 8, "pgs_by_state": [{"state_name": state, "count": 8}]}},
    )
    gate = Gate(spec=facts.make_spec(), view=planner_inputs(seen).views.all_hosts)
    assert gate.pgs_await_maintenance == is_held


def test_ports_do_not_change_during_a_maintenance():
    network = {"connections": {"requireMsgr2": True}}
    assert "update mon.a" in planned_changes(three_host_facts(), network=network)
    assert "update mon.a" not in planned_changes(
        in_maintenance(three_host_facts()), network=network
    )


@pytest.mark.parametrize("name", ["mon.a", "mon.c", "osd.0", "osd.2"])
def test_a_cordon_counts_unless_the_daemons_tolerate_it(name):
    assert stop_refusal_code(with_store_c_cordoned(three_host_facts()), name) == "NodeCordoned"
    spec = facts.make_spec(
        placement={"all": {"tolerations": [{"key": CORDON, "operator": "Exists"}]}}
    )
    assert stop_refusal_code(with_store_c_cordoned(three_host_facts()), name, spec=spec) is None


def test_osds_that_ceph_has_not_listed_count_as_serving():
    unlisted = with_ceph_state(in_maintenance(three_host_facts()), osds=(), unanswered=("osds",))
    assert stop_refusal_code(unlisted, "osd.0") == "HostInMaintenance"


def test_the_last_mgr_outside_a_maintenance_stays():
    assert (
        stop_refusal_code(in_maintenance(three_host_facts(), "store-b"), "mgr.a")
        == "HostInMaintenance"
    )
    assert stop_refusal_code(in_maintenance(three_host_facts(), "store-c"), "mgr.a") is None


def test_a_reboot_is_not_held_up_by_its_own_maintenance():
    assert (
        stop_refusal_code(
            in_maintenance(three_host_facts()), "mon.c", own_maintenance_hosts=["store-c"]
        )
        is None
    )


def test_no_mon_leaves_if_the_quorum_would_then_need_one_in_maintenance():
    gate = Gate(spec=facts.make_spec(), view=in_maintenance(three_host_facts()))
    assert gate.blocker_of_monmap((), ["a"]).code == "HostInMaintenance"
    assert gate.blocker_of_monmap(["d"], ["a"]) is None


@pytest.mark.parametrize("mode", [None, planner.Restarts()])
@pytest.mark.parametrize("name", ["mon.a", "osd.0"])
@pytest.mark.parametrize(
    ("base_facts", "code"),
    [
        (in_maintenance(three_host_facts()), "HostInMaintenance"),
        (with_store_c_cordoned(three_host_facts()), "NodeCordoned"),
        (
            with_ceph_state(three_host_facts(), intents={"host/store-c": {"goal": "zzz"}}),
            "RequestUnreadable",
        ),
    ],
)
def test_a_requested_restart_passes_the_gate_too(base_facts, code, name, mode):
    queue = requested_restarts.in_order({name}, base_facts)
    assert requested_restarts.why_blocked(Gate(spec=facts.make_spec(), view=base_facts), queue)
    cluster_facts = with_ceph_state(
        base_facts, intents={**base_facts.cluster.intents, f"restart/{name}": {}}
    )
    objects = Objects(cluster=clusters.make_ceph_cluster(**BASE_SPEC), children=())
    planned = planner.plan(objects, cluster_facts, planner.Memory(mode=mode))
    assert not [step for step in planned.steps if step.stops]
    (message,) = [reason.message for reason in planned.blocked if reason.code == code]
    assert message.endswith("To give up: orchestrator restart --cancel") == (name in message)


def with_store_c_drained(cluster_facts):
    """Return the facts after store-c was cordoned and the pod of osd.2 was evicted."""
    cluster_facts = with_store_c(with_store_c_cordoned(cluster_facts), pods=True)
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-c", DaemonType.OSD, running_seconds=-1.0
    )
    return with_osd2(cluster_facts, up=False)


def test_no_osd_restarts_until_a_drain_has_ended():
    gate = Gate(spec=facts.make_spec(), view=with_store_c_drained(three_host_facts()))
    assert gate.blocker("osd.0").code == "NodeCordoned"
    assert gate.blocker_of_all(["osd.0", "osd.2"]).host == "store-c"


def test_an_osd_that_has_failed_may_get_its_old_settings_during_a_maintenance():
    """A batch is admitted if it has an OSD that is down, here osd.2."""
    gate = Gate(
        spec=facts.make_spec(),
        view=with_osd2(in_maintenance(three_host_facts(), "store-b"), up=False),
    )
    assert gate.blocker_of_all(["osd.0"]).code == "HostInMaintenance"
    assert gate.blocker_of_all(["osd.0", "osd.2"]) is None


@pytest.mark.parametrize("active", ["active", "inactive"])
def test_a_wrong_ceph_conf_waits_until_the_host_is_back(active):
    """The role of the mon writes the file, and would start the mon or apply its new settings."""
    wrong = with_store_c(
        three_host_facts(), conf=replace(three_host_facts().hosts["store-c"].conf, present=False)
    )
    assert planned_changes(wrong) == ["repair /etc/ceph/ceph.conf"]
    maintained = facts.with_daemon_fields(
        in_maintenance(wrong), "store-c", DaemonType.MON, active=active
    )
    assert planned_changes(maintained) == []


def test_the_mgr_outside_a_maintenance_is_not_removed():
    def removals(cluster_facts):
        """Return the daemons that a plan for one mgr removes, and the codes of its blockers."""
        planned = plan_for(facts.make_spec(**{**BASE_SPEC, "mgr": {"count": 1}}), cluster_facts)
        removed = [change.subject for change in planned.changes if change.ends]
        return removed, [reason.code for reason in planned.blocked]

    assert removals(three_host_facts()) == (["mgr.b"], [])
    assert removals(in_maintenance(three_host_facts(), "store-a")) == ([], ["HostInMaintenance"])


@pytest.mark.parametrize(("host", "is_destroyed"), [("store-a", False), ("store-c", True)])
def test_a_forced_removal_waits_for_the_maintenance_of_another_host(host, is_destroyed):
    cluster_facts = with_osd2_out(with_osd2_request("remove", force=True))
    assert "destroy osd.2" in planned_changes(cluster_facts)
    assert ("destroy osd.2" in planned_changes(in_maintenance(cluster_facts, host))) is is_destroyed


def test_no_restart_upgrades_a_daemon_before_its_turn():
    """`is_pinned` pins a daemon to its version, because a restart would upgrade it too early."""
    assert stop_refusal_code(
        replace(three_host_facts(), directives={("store-a", "mgr.a"): Directive(is_pinned=True)}),
        "mgr.a",
    )


@pytest.mark.parametrize(
    ("answers", "requests_ok_to_stop", "is_admitted"),
    [
        (None, True, False),
        ((StopAnswer(osd=0, ok=False, reason="pg 1.0 would become inactive"),), False, False),
        ((StopAnswer(osd=0, ok=True),), False, True),
    ],
)
def test_while_copies_are_missing_a_look_counts_them_before_a_rotation(
    answers, requests_ok_to_stop, is_admitted
):
    """While an OSD is down, another one's key rotation needs ok-to-stop."""
    change = Change(action=Action.ROTATE, subject="osd.0", reason="", stops="osd.0")
    step = KeyStep(
        phase=Phase.KEYS,
        changes=(change,),
        fsid=None,
        mons=(),
        admin_host="store-a",
        roles={},
        hosts={},
    )
    cluster_facts = with_ceph_state(with_osd2(three_host_facts(), up=False), ok_to_stop=answers)
    planned = admit(Plan(steps=(step,)), planner_inputs(cluster_facts))
    assert (planned.needs_ok_to_stop, bool(planned.steps)) == (requests_ok_to_stop, is_admitted)
    assert [reason.code for reason in planned.blocked] == ([] if is_admitted else ["RestartWaits"])


@pytest.mark.parametrize(
    ("dead_hosts", "restarts"), [("", True), ("c", True), ("bc", False)], ids=["3", "2", "1"]
)
def test_without_a_quorum_an_edit_restarts_a_mon_only_if_a_majority_runs(dead_hosts, restarts):
    dead = (facts.unreachable_host(f"store-{letter}") for letter in dead_hosts)
    without_quorum = replace(facts.with_changes(OUTDATED, *dead), cluster=None)

    planned = make_plan(without_quorum)

    assert [change.subject for change in planned.changes] == ["mon.a"] * restarts
    assert [change.subject for change in planned.postponed] == ["mon.a"] * (not restarts)
    assert "NoQuorum" in {reason.code for reason in planned.blocked}


@pytest.mark.parametrize(("size", "min_size", "asked"), [(3, 2, ()), (3, 3, (0,)), (1, 1, (0,))])
def test_ceph_is_asked_about_one_osd_if_a_clean_pool_has_no_spare_replica(size, min_size, asked):
    pool = Pool(id=1, name="images", size=size, min_size=min_size)
    gate = Gate(spec=facts.make_spec(), view=with_ceph_state(three_host_facts(), pools=(pool,)))

    assert gate.osds_needing_ok_to_stop(["osd.0"]) == asked
