"""The causes of health checks that are known, and that pass without a repair.

An edit is a function from facts to facts. An empty cause means that none is known.
"""

from dataclasses import replace

import pytest

from orchestrator.model.daemons.upgrade import Part, Upgrade
from orchestrator.model.facts import DaemonType, Filesystem
from orchestrator.model.plan import Plan
from orchestrator.planning.upgrades import passing_causes, upgrade_reasons
from tests.fakes import gate_cases as cases
from tests.fakes.facts import mgr
from tests.fakes.plans import planner_inputs


def eviction_edits(name):
    """Return the edits that cordon the node store-b and take away the pod of this daemon."""
    return [
        cases.run_as_pods,
        cases.cordon("b"),
        cases.set_daemon_fields(name, running_seconds=-1.0),
    ]


def mds_in(state):
    """Return the edits that give the cluster a filesystem whose MDS is in this state."""
    return [
        cases.set_ceph_state(filesystems=(Filesystem(name="files", mds_states={"files-a": state}),))
    ]


def started(name, seconds, pg_state):
    """Return the edits that start this daemon some seconds ago, and leave a PG in this state."""
    return [cases.set_daemon_fields(name, uptime=seconds), cases.set_pg_states(pg_state)]


def add_mds(**fields):
    """Return the edit that makes mds.files-a the only daemon of store-c."""
    mds = replace(mgr("files-a"), type=DaemonType.MDS, **fields)
    return cases.set_host_fields("c", daemons=(mds,))


@pytest.mark.parametrize(
    ("check", "edits", "cause"),
    [
        ("MON_DOWN (1/3 mons down)", eviction_edits("mon.b"), "store-b is drained"),
        ("MON_DOWN", [cases.start_maintenance("c")], "store-c is in maintenance"),
        ("MON_DOWN", eviction_edits("osd.1"), ""),
        ("PG_AVAILABILITY", eviction_edits("osd.1"), "store-b is drained"),
        (
            "PG_AVAILABILITY",
            [cases.set_pg_states("remapped+peering")],
            "placement groups peer or recover",
        ),
        *(
            ("PG_AVAILABILITY", [cases.set_pg_states(state)], "placement groups peer or recover")
            for state in ("activating+degraded", "undersized+degraded+backfill_wait+peered")
        ),
        ("PG_AVAILABILITY", [cases.set_pg_states("backfill_wait+backfill_toofull+peered")], ""),
        ("PG_AVAILABILITY", [cases.set_pg_states("incomplete")], ""),
        ("PG_AVAILABILITY", started("mgr.a", 5, "unknown"), "mgr.a has just started"),
        ("PG_AVAILABILITY", started("mgr.a", 500, "unknown"), ""),
        ("PG_AVAILABILITY", started("mgr.a", 5, "incomplete"), ""),
        ("PG_AVAILABILITY", started("osd.1", 5, "stale+active+clean"), "osd.1 has just started"),
        ("PG_AVAILABILITY", started("osd.1", 5, "undersized+peered"), "osd.1 has just started"),
        ("PG_AVAILABILITY", started("osd.1", 500, "undersized+peered"), ""),
        ("PG_AVAILABILITY", started("osd.1", 5, "active+clean+scrubbing"), ""),
        ("MDS_ALL_DOWN", [add_mds(running_seconds=5.0)], "mds.files-a has just started"),
        ("MDS_ALL_DOWN", [add_mds(running_seconds=500.0)], ""),
        ("FS_DEGRADED", mds_in("up:reconnect"), "mds.files-a takes over (up:reconnect)"),
        ("FS_DEGRADED", mds_in("up:standby-replay"), ""),
        ("OSD_FULL", eviction_edits("osd.1"), ""),
    ],
)
def test_a_check_has_only_a_cause_that_explains_it(check, edits, cause):
    facts = cases.make_facts()
    for edit in edits:
        facts = edit(facts)
    assert passing_causes.health_check_cause(check, facts) == cause


@pytest.mark.parametrize(
    ("codes", "remedy"),
    [
        (["MDS_ALL_DOWN"], "wait, because mds.files-a has just started"),
        (["MDS_ALL_DOWN", "OSD_FULL"], "override"),
        ([], "override"),
    ],
)
def test_errors_get_no_override_if_all_of_them_pass(codes, remedy):
    checks = {code: {"severity": "HEALTH_ERR"} for code in codes}
    facts = add_mds(running_seconds=5.0)(cases.make_facts())
    facts = cases.set_ceph_state(status={"health": {"checks": checks}})(facts)
    assert passing_causes.remedy_of_errors(facts, "override") == remedy


OSD_STOPPED = [cases.set_daemon_fields("osd.2", active="inactive"), cases.osd_down(2)]
BELOW_MIN_SIZE = cases.set_pg_states("undersized+degraded+peered")


@pytest.mark.parametrize(
    ("check", "edits", "is_held"),
    [
        ("MON_DOWN", [cases.set_daemon_fields("mon.c", active="inactive")], True),
        ("MON_DOWN", [cases.set_daemon_fields("mon.c", active="activating")], False),
        ("MON_DOWN", [cases.set_daemon_fields("mon.b", active="inactive")], False),
        ("PG_AVAILABILITY", [*OSD_STOPPED, BELOW_MIN_SIZE], True),
        ("PG_AVAILABILITY", [*OSD_STOPPED, BELOW_MIN_SIZE, cases.osd_down(1)], False),
        ("PG_AVAILABILITY", [*OSD_STOPPED, cases.set_pg_states("peering")], False),
        ("MDS_ALL_DOWN", [add_mds(active="inactive")], True),
        ("FS_DEGRADED", [add_mds(active="inactive"), *mds_in("up:reconnect")], False),
        ("OSD_FULL", OSD_STOPPED, False),
    ],
)
def test_a_check_awaits_a_maintenance_only_if_time_cannot_end_it(check, edits, is_held):
    facts = cases.start_maintenance("c")(cases.make_facts())
    for edit in edits:
        facts = edit(facts)
    view = planner_inputs(facts).views.cluster_hosts
    assert passing_causes.check_awaits_maintenance(check, view, view.cluster) == is_held


@pytest.mark.parametrize(("active", "is_held"), [("inactive", True), ("activating", False)])
def test_the_old_version_of_a_stopped_mon_counts_until_its_maintenance_ends(active, is_held):
    """With `skipUpgradeChecks`, the upgrade has no blocker that would say so."""
    begun = cases.start_maintenance("c")(cases.make_facts())
    view = planner_inputs(cases.set_daemon_fields("mon.c", active=active)(begun)).views.all_hosts
    mons = Part(type=DaemonType.MON, upgraded=2, unseen=1)
    upgrade = Upgrade(sources=("20.2.3",), target="20.2.4", parts=(mons,), current=mons.type)

    (reason,) = upgrade_reasons.waiting_reasons(Plan(upgrade=upgrade), view)

    assert reason.awaits_maintenance == is_held
