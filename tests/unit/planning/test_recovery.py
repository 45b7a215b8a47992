"""Which recovery is chosen, and when there is none.

`STATES` has what can happen to a mon: it is intact but without a quorum (`whole`), its host has a
new address (`moved`), its store is corrupt (`damaged`), its disk is `full`, or its data is `gone`.

Among the steps, `ASIDE` stops mons and renames their folders, `REDUCE` makes one mon the only
member of its monmap, `EXPORT` saves an OSD's maps, and `REBUILD` builds a mon's store from them.
`backup_epochs` are the epochs of the backup's monmap and OSD map.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import AuthEntity, DaemonType, LvmOsd, PutAside, Store
from orchestrator.model.mons.recovery import (
    HostScan,
    RecoveryInputs,
    ScannedOsd,
    ScannedStore,
    StepKind,
)
from orchestrator.planning.osds import osd_restarts
from orchestrator.planning.recovery import membership, on_hosts
from tests.fakes import facts
from tests.fakes.plans import plan_for

SPEC = facts.make_spec(mgr={"count": 2})
UNREADABLE = {"fsid": "", "monmap": (), "monmap_epoch": -1, "active": "failed", "mon_state": ""}
STATES = {
    "whole": {"mon_state": "probing"},
    "moved": {"mon_state": ""},
    "damaged": {**UNREADABLE, "store": Store.BROKEN, "problem": "Corruption"},
    "full": {**UNREADABLE, "store": Store.REFUSED, "problem": "no space left"},
    "gone": {**UNREADABLE, "data": False},
}


def facts_without_quorum(states):
    """Return facts without a quorum. `states` has one word each for mon.a, mon.b and mon.c."""
    cluster_facts = replace(facts.healthy_cluster(), cluster=None)
    state_by_host = dict(zip(cluster_facts.hosts, states.split(), strict=True))
    for number, (name, state) in enumerate(state_by_host.items(), start=1):
        if state == "silent":
            cluster_facts = facts.with_changes(
                cluster_facts, replace(facts.unreachable_host(name), address=f"192.0.2.{number}")
            )
            continue
        cluster_facts = facts.with_daemon_fields(
            cluster_facts, name, DaemonType.MON, **STATES[state]
        )
        if state == "moved":
            new_address = f"198.51.100.{number}"
            host = replace(
                cluster_facts.hosts[name], address=new_address, addresses=(f"{new_address}/24",)
            )
            cluster_facts = facts.with_changes(cluster_facts, host)
    return cluster_facts


def plan_recovery(
    cluster_facts, lost=(), versions=(5, 5, 5), osds=({}, {}, {}), *, begun=False, **inputs
):
    """Return the recovery plan. `lost` has the names that the admin gives with `--lost`.

    For each host, `versions` has the Paxos version of its mon's store, and `osds` has fields of its
    OSD. The OSD map epoch is 70 by default. `begun` means that a recovery was started before.
    """
    scans = {
        name: HostScan(
            begun=begun,
            mons=(ScannedStore(name=name[-1], version=versions[number], epoch=70),),
            osds=(ScannedOsd(id=number, uuid=f"u{number}", **{"epoch": 70, **osds[number]}),),
        )
        for number, (name, host) in enumerate(cluster_facts.hosts.items())
        if host.reachable
    }
    return on_hosts.plan(SPEC, cluster_facts, scans, RecoveryInputs(lost=lost, **inputs))


def arguments_by_step(recovery):
    """Return the hosts and their arguments for each kind of step."""
    return {step.kind: step.hosts for step in recovery.steps}


def refusal_text(recovery):
    """Check that the recovery has no steps, and return its reasons as one text."""
    assert not recovery.steps
    return " ".join(reason.message for reason in recovery.blocked)


@pytest.mark.parametrize(
    "states",
    ["whole gone damaged", "gone gone whole", "damaged damaged damaged", "moved moved moved"],
)
def test_a_plan_names_the_command_and_does_not_wait(states):
    planned = plan_for(SPEC, facts_without_quorum(states))
    assert [(reason.code, reason.transient) for reason in planned.blocked] == [
        ("QuorumLost", False)
    ]
    assert not planned.steps


@pytest.mark.parametrize("states", ["whole silent silent", "whole full gone", "whole whole gone"])
def test_a_quorum_that_may_return_is_not_called_lost(states):
    assert "QuorumLost" not in [
        reason.code for reason in plan_for(SPEC, facts_without_quorum(states)).blocked
    ]


def test_a_cluster_that_has_lost_nothing_is_refused():
    assert "have a quorum" in refusal_text(plan_recovery(facts.healthy_cluster()))
    assert "nothing is lost" in refusal_text(
        plan_recovery(facts_without_quorum("whole whole gone"))
    )


def test_with_a_quorum_a_begun_recovery_stops_nothing():
    assert set(arguments_by_step(plan_recovery(facts.healthy_cluster(), begun=True))) == {
        StepKind.NETWORKS,
        StepKind.START,
        StepKind.SERVE,
    }


def test_a_survivor_is_enough_and_no_other_daemon_stops():
    assert arguments_by_step(plan_recovery(facts_without_quorum("damaged gone whole"))) == {
        StepKind.ASIDE: {"store-a": {"mons": ["a"]}},
        StepKind.REDUCE: {"store-c": {}},
    }


def test_the_newest_store_gets_the_new_address():
    first = plan_recovery(facts_without_quorum("moved moved moved"), versions=(5, 7, 6)).first
    assert (first.name, first.address) == ("b", "198.51.100.2")


def test_a_killed_move_needs_no_word_about_the_mons_that_it_has_put_aside():
    """An interrupted recovery continues without `--lost` for the mons that it has put aside."""
    cluster_facts = facts_without_quorum("moved moved moved")
    for name in "bc":
        aside = (PutAside(type=DaemonType.MON, id=name, fsid=facts.OUR_FSID),)
        host = replace(cluster_facts.hosts[f"store-{name}"], daemons=(), put_aside=aside)
        cluster_facts = facts.with_changes(cluster_facts, host)
    assert StepKind.REDUCE in arguments_by_step(plan_recovery(cluster_facts))


@pytest.mark.parametrize("state", ["silent", "full"])
def test_a_mon_is_lost_only_when_the_admin_says_so(state):
    cluster_facts = facts_without_quorum(f"whole {state} gone")
    assert refusal_text(plan_recovery(cluster_facts)).endswith(": --lost mon.b")
    assert StepKind.REDUCE in arguments_by_step(plan_recovery(cluster_facts, lost=["mon.b"]))


@pytest.mark.parametrize("name", ["mon.a", "b", "mon.x", "store-a", "osd.0"])
def test_a_wrong_name_is_refused(name):
    assert f"--lost {name}: no mon" in refusal_text(
        plan_recovery(facts_without_quorum("whole gone gone"), lost=[name])
    )


def test_a_mon_behind_the_osds_is_only_a_backup():
    """If an OSD has a newer map than the surviving mon, that mon's store is rebuilt."""
    hosts_by_step = arguments_by_step(
        plan_recovery(facts_without_quorum("whole gone gone"), osds=({}, {"epoch": 71}, {}))
    )
    assert hosts_by_step[StepKind.EXPORT] == {"store-b": {"osd": "u1"}}
    assert hosts_by_step[StepKind.REBUILD]["store-a"]["from_store"]


@pytest.mark.parametrize("epochs", [(99, 70), (1, 71)])
def test_a_store_that_is_older_than_the_backup_does_not_go_on_alone(epochs):
    cluster_facts = facts_without_quorum("whole gone gone")
    assert StepKind.REDUCE in arguments_by_step(plan_recovery(cluster_facts, backup_epochs=(1, 70)))
    assert "older than the backup" in refusal_text(
        plan_recovery(cluster_facts, backup_epochs=epochs)
    )


def test_a_majority_of_old_stores_is_not_called_whole():
    assert StepKind.REBUILD in arguments_by_step(
        plan_recovery(facts_without_quorum("whole whole gone"), osds=({"epoch": 90}, {}, {}))
    )


def test_a_rebuild_needs_each_host_and_osd():
    cluster_facts = facts_without_quorum("gone gone silent")
    osds = ({}, {"epoch": 0, "problem": "I/O error"}, {})
    assert refusal_text(plan_recovery(cluster_facts, osds=osds)).endswith(
        "--lost store-c --lost osd.1"
    )
    assert StepKind.REBUILD in arguments_by_step(
        plan_recovery(cluster_facts, lost=["store-c", "osd.1"], osds=osds)
    )


def test_mons_that_the_inventory_lacks_may_be_well():
    cluster_facts = facts_without_quorum("gone gone gone")
    cluster_facts = replace(cluster_facts, hosts={"store-a": cluster_facts.hosts["store-a"]})
    assert refusal_text(plan_recovery(cluster_facts)).endswith("--lost 192.0.2.2 --lost 192.0.2.3")
    rebuilt = arguments_by_step(plan_recovery(cluster_facts, lost=["192.0.2.2", "192.0.2.3"]))[
        StepKind.REBUILD
    ]
    assert "osd.1" not in rebuilt["store-a"]["known_osds"]


def test_no_osd_stops_that_could_not_be_opened_again():
    locked = {"locked": True, "runs": True}
    hosts_by_step = arguments_by_step(
        plan_recovery(facts_without_quorum("gone gone gone"), osds=(locked, {}, {}))
    )
    assert hosts_by_step[StepKind.STOP]["store-a"]["kept_osds"] == [0]
    assert list(hosts_by_step[StepKind.EXPORT]) == ["store-b"]
    assert "Bring a backup" in refusal_text(
        plan_recovery(facts_without_quorum("gone gone gone"), osds=(locked,) * 3)
    )


def test_no_later_run_restarts_such_an_osd():
    """An encrypted OSD whose passphrase is lost is not restarted by a normal run either."""
    cluster_facts = facts.healthy_cluster()
    volume = LvmOsd(id=0, uuid=facts.osd_uuid(0), fsid=facts.OUR_FSID, encrypted=True)
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-a"], osds_lvm=(volume,))
    )
    cluster_facts = replace(
        cluster_facts, cluster=facts.ceph_state(auth=(AuthEntity(entity="osd.0", caps={}),))
    )
    waiting = osd_restarts.plan_round(facts.planner_context(cluster_facts), [0], 3, None)
    assert [reason.code for reason in waiting.blocked] == ["PassphraseLost"]
    assert waiting.batch.osds == ()


def test_a_lost_mon_that_runs_again_goes_before_a_new_one_takes_its_ports():
    alone = facts.ceph_state(mons=facts.ceph_state().mons[:1], quorum_names=("a",))
    changes = plan_for(SPEC, replace(facts.healthy_cluster(), cluster=alone)).changes
    actions = [str(change.action) for change in changes if str(change.subject).startswith("mon.")]
    assert actions == ["remove", "remove", "create", "create"]


def test_two_quorums_stop_all_work():
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-b", DaemonType.MON, mon_state="leader"
    )
    alone = {"mon_state": "leader", "monmap_epoch": 1002, "monmap": facts.MONMAP[:1]}
    planned = plan_for(
        SPEC, facts.with_daemon_fields(cluster_facts, "store-a", DaemonType.MON, **alone)
    )
    assert ([reason.code for reason in planned.blocked], planned.steps) == (["TwoQuorums"], ())


def test_the_cluster_is_known_without_a_mon():
    assert membership.fsid(facts_without_quorum("gone gone gone")) == facts.OUR_FSID
    assert membership.fsid(facts.empty_hosts("store-a")).code == "RecoveryRefused"
