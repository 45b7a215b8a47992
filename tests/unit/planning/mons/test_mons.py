"""Test the order in which mons are created, repaired and added.

`facts.healthy_cluster()` has mon.a to mon.c on store-a to store-c. `Fresh` is the identity of a new
cluster, and `Known` that of an existing one. `cluster=None` means that there is no quorum. A
daemon's `record` is the hash of the configuration that we last applied.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Conf, DaemonType, MonMember
from orchestrator.model.plan import ConfigSetting
from orchestrator.planning.gate import Gate
from orchestrator.planning.identity.identity import Fresh, Known
from orchestrator.planning.mons import mons
from orchestrator.planning.mons.mon_places import Mons, locate
from orchestrator.planning.options import mutes
from tests.fakes import facts

EMPTY_HOSTS = facts.empty_hosts("store-a", "store-b", "store-c")
SETTING = ConfigSetting(section="global", name="mon_allow_pool_delete", value="true")
MUTING = mutes.plan_mutes(
    facts.make_spec(healthCheck={"muteHealthWarning": {"OSD_DOWN": {"policy": "mute"}}}), None
)


def mon_steps(found, identity=None, count=3):
    """Return the steps that the mon planner proposes for the facts `found`."""
    identity = identity or Known(fsid=facts.OUR_FSID)
    places = locate(facts.make_spec(mon={"count": count}), found, identity)
    beginning = mons.InitialSettings(settings=(SETTING,), muting=MUTING)
    return list(mons.steps(found, identity.fsid, places, beginning))


def change_lines(step):
    """Return the changes of a step as texts."""
    return [
        f"{change.action} {change.subject} on {change.host}: {change.reason}"
        for change in step.changes
    ]


def step_targets(step):
    """Return (id, host) for each mon that the step sets up."""
    return [(target.id, target.host) for target in step.targets]


def test_the_mons_of_a_new_cluster_are_one_step_with_its_first_options():
    (step,) = mon_steps(EMPTY_HOSTS, Fresh(fsid=None))

    assert step.new_cluster
    assert step.fsid is None
    assert step_targets(step) == [("a", "store-a"), ("b", "store-b"), ("c", "store-c")]
    assert change_lines(step) == [
        "create mon.a on store-a: new cluster, 192.0.2.1",
        "create mon.b on store-b: new cluster, 192.0.2.2",
        "create mon.c on store-c: new cluster, 192.0.2.3",
        "set config global/mon_allow_pool_delete on None: true, new cluster",
        "mute health OSD_DOWN on None: spec.healthCheck.muteHealthWarning mutes it",
    ]
    assert step.settings == (SETTING,)
    assert step.mutes == ("OSD_DOWN",)


def test_an_interrupted_creation_is_one_step_again_with_all_its_mons():
    begun = replace(EMPTY_HOSTS.hosts["store-b"], daemons=(facts.mon("b", monmap_epoch=0),))

    (step,) = mon_steps(facts.with_changes(EMPTY_HOSTS, begun), Fresh(fsid=facts.OUR_FSID))

    assert step.fsid == facts.OUR_FSID
    assert change_lines(step)[:3] == [
        "create mon.a on store-a: new cluster, 192.0.2.1",
        "create mon.b on store-b: begun earlier, never in quorum, 192.0.2.2",
        "create mon.c on store-c: new cluster, 192.0.2.3",
    ]


def test_a_healthy_cluster_needs_no_step():
    assert mon_steps(facts.healthy_cluster()) == []


def test_stopped_mons_are_started_together():
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.MON, active="failed"
    )
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-b", DaemonType.MON, active="inactive"
    )

    (step,) = mon_steps(replace(cluster_facts, cluster=None))

    assert step_targets(step) == [("a", "store-a"), ("b", "store-b")]
    assert not step.new_cluster


def test_running_mons_are_restarted_one_at_a_time():
    cluster_facts = facts.healthy_cluster()
    for name in ("store-a", "store-b", "store-c"):
        cluster_facts = facts.with_daemon_fields(cluster_facts, name, DaemonType.MON, record="old")

    planned_steps = mon_steps(cluster_facts)

    assert [step_targets(step) for step in planned_steps] == [
        [("a", "store-a")],
        [("b", "store-b")],
        [("c", "store-c")],
    ]


def test_new_mons_come_one_at_a_time_after_repairs_and_before_ceph_conf():
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-c", DaemonType.MON, active="failed"
    )
    cluster_facts = facts.with_changes(cluster_facts, facts.host("store-d"), facts.host("store-e"))

    planned_steps = mon_steps(cluster_facts, count=5)

    assert [line for step in planned_steps for line in change_lines(step)] == [
        "start mon.c on store-c: ceph-mon@c is failed",
        "create mon.d on store-d: 3 of 5 mons exist, 192.0.2.4",
        "create mon.e on store-e: 4 of 5 mons exist, 192.0.2.5",
        *(
            f"repair /etc/ceph/ceph.conf on store-{letter}: it lacks the mons 192.0.2.4, 192.0.2.5"
            for letter in "ab"
        ),
    ]


def test_no_mon_is_added_without_quorum():
    cluster_facts = facts.with_changes(facts.healthy_cluster(), facts.host("store-d"), cluster=None)

    assert not any(
        change.action == "create"
        for step in mon_steps(cluster_facts, count=4)
        for change in step.changes
    )


def test_the_mon_of_a_silent_host_is_left_alone():
    assert (
        mon_steps(facts.with_changes(facts.healthy_cluster(), facts.unreachable_host("store-b")))
        == []
    )


@pytest.mark.parametrize(
    ("quorum", "expected"),
    [(("a", "b", "c"), "store-a"), (("b", "c"), "store-b"), ((), "store-a")],
)
def test_commands_run_on_the_host_of_a_mon_in_quorum(quorum, expected):
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(quorum_names=quorum)
    )

    assert mons.admin_host(cluster_facts, facts.MONS) == expected


def test_commands_run_on_a_host_that_answers():
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), facts.unreachable_host("store-a"), cluster=None
    )

    assert mons.admin_host(cluster_facts, facts.MONS) == "store-b"


def test_no_mon_is_restarted_while_another_did_not_come_back_from_it():
    """No mon may restart while another mon is still down after the same restart.

    With five mons, the majority rule alone would allow a second restart.
    """
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.MON, active="failed"
    )
    cluster_facts = facts.with_daemon_fields(cluster_facts, "store-b", DaemonType.MON, record="old")
    view = facts.ceph_state(quorum_names=("b", "c", "d", "e"))
    more = tuple(MonMember(name=name, rank=rank) for rank, name in enumerate("de", start=3))
    cluster_facts = replace(cluster_facts, cluster=replace(view, mons=(*view.mons, *more)))
    places = Mons(existing=facts.MONS)

    assert not Gate(spec=facts.make_spec(), view=cluster_facts).blocker("mon.b")
    step_lines = [
        change_lines(step)
        for step in mons.steps(cluster_facts, facts.OUR_FSID, places, mons.InitialSettings())
    ]
    assert step_lines == [["start mon.a on store-a: ceph-mon@a is failed"]]
    assert [
        reason.code
        for reason in mons.postponed_restart_reasons(cluster_facts, facts.OUR_FSID, places)
    ] == ["MonOutOfQuorum"]


@pytest.mark.parametrize(
    "damage",
    [
        {"conf": Conf(present=True)},
        {"conf": Conf()},
        {"conf": Conf(present=True, fsid=facts.OUR_FSID, mon_host="192.0.2.99")},
        {"conf": Conf(present=True, fsid=facts.FOREIGN_FSID, mon_host=facts.MON_HOST)},
        {"admin_keyring": False},
    ],
    ids=["emptied", "gone", "other mons", "another cluster's", "no key"],
)
def test_commands_run_on_a_host_whose_files_lead_to_the_cluster(damage):
    hosts = [replace(host, admin_keyring=True) for host in facts.healthy_cluster().hosts.values()]
    cluster_facts = facts.with_changes(facts.healthy_cluster(), *hosts)
    hurt = facts.with_changes(cluster_facts, replace(hosts[0], **damage))
    all_hurt = facts.with_changes(hurt, *(replace(host, **damage) for host in hosts))

    admin_hosts = [mons.admin_host(state, facts.MONS) for state in (cluster_facts, hurt, all_hurt)]

    assert admin_hosts == ["store-a", "store-b", "store-a"]


def test_the_record_of_a_mon_only_has_its_name_and_address():
    mon = facts.MONS[0]

    assert mons.mon_config_hash(mon) == mons.mon_config_hash(replace(mon, host="store-z"))
    assert mons.mon_config_hash(mon) != mons.mon_config_hash(replace(mon, address="192.0.2.9"))
    assert mons.mon_config_hash(mon) != mons.mon_config_hash(replace(mon, name="b"))


def test_a_missing_ceph_conf_is_repaired_even_if_nothing_else_is_wrong():
    bare = replace(facts.healthy_cluster().hosts["store-b"], conf=Conf())

    (step,) = mon_steps(facts.with_changes(facts.healthy_cluster(), bare))

    assert change_lines(step) == ["repair /etc/ceph/ceph.conf on store-b: it is missing"]
