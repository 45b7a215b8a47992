"""Only the OSDs of one failure domain may be evicted, and none while data is at risk.

`intents` are the requests that are stored in the mons. The service `budgets` stands for the
PodDisruptionBudgets.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import UNSCHEDULABLE, Osd, Service, Taint
from orchestrator.model.names import OsdId
from orchestrator.planning import budgets
from orchestrator.planning.osds import drains
from tests.fakes import crush, facts

CLEAN_PGS = {"num_pgs": 9, "pgs_by_state": [{"state_name": "active+clean", "count": 9}]}
DEGRADED_PGS = {
    "num_pgs": 9,
    "pgs_by_state": [{"state_name": "active+undersized+degraded", "count": 9}],
}
BACKFILLING_PGS = {
    "num_pgs": 9,
    "pgs_by_state": [{"state_name": "active+remapped+backfilling", "count": 9}],
}
CORDON = (Taint(key=UNSCHEDULABLE, effect="NoSchedule"),)
RACKS = {"store-a": {"rack": "r1"}, "store-b": {"rack": "r1"}, "store-c": {"rack": "r2"}}


def three_osd_facts(*down, pgs=CLEAN_PGS, cordoned=(), out=(), **cluster):
    """Return the facts of three hosts with one OSD each: osd.0 on store-a to osd.2 on store-c.

    `down` and `out` are IDs of OSDs, `cordoned` has host names, and `cluster` sets Ceph's state.
    """
    osds = tuple(
        Osd(
            id=OsdId(number),
            uuid=facts.osd_uuid(number),
            up=number not in down,
            in_=number not in out,
            host=f"store-{name}",
        )
        for number, name in enumerate("abc")
    )
    view = facts.ceph_state(osds=osds, status={"pgmap": pgs}, **cluster)
    cluster_facts = facts.with_changes(facts.healthy_cluster(), cluster=view)
    hosts = (replace(cluster_facts.hosts[name], taints=CORDON) for name in cordoned)
    return facts.with_changes(cluster_facts, *hosts)


def eviction_rules(cluster_facts, notes=None, **disruption_settings):
    """Return the eviction rules for these facts and settings of `disruptionManagement`.

    In the result, `draining` is the failure domain that is being drained, and `level` is its type.
    `domains` are those whose OSDs must keep running. `rules.most` is the `maxUnavailable` of all
    OSDs together. `noout` says whether the drained domain gets that flag, and `released` has the
    domains that lose it.
    """
    spec = {"disruptionManagement": {"managePodBudgets": True, **disruption_settings}}
    return drains.eviction_rules(facts.make_spec(**spec), cluster_facts, notes or {})


def saved_drain(domain, seconds=0, noout="true"):
    """Return what an earlier pass saved about a drain of `domain` that has lasted `seconds`."""
    return {"draining": domain, "seconds": str(seconds), "noout": noout}


def test_a_lost_host_is_found_by_its_bucket_whatever_the_inventory_calls_it():
    places = {"ceph-1.example.test": {0: "ceph-1"}, "ceph-2.example.test": {1: "ceph-2"}}
    lost = facts.unreachable_host("ceph-1.example.test")
    cluster_facts = crush.facts_with_crush_map(
        lost, crush.host_with_osds("ceph-2.example.test", {1: "ceph-2"}), places=places, up=False
    )
    osds = (cluster_facts.cluster.osds[0], replace(cluster_facts.cluster.osds[1], up=True))
    degraded_facts = replace(
        cluster_facts,
        cluster=replace(
            cluster_facts.cluster,
            osds=osds,
            status={"pgmap": DEGRADED_PGS},
            failure_domains=("host",),
        ),
    )

    rules = eviction_rules(degraded_facts)
    assert (rules.draining, rules.domains) == ("ceph-1", ("ceph-2",))


@pytest.mark.parametrize(("level", "draining"), [("host", "store-c"), ("osd", "")])
def test_no_osd_of_another_node_may_be_evicted_during_a_maintenance(level, draining):
    request = {"host": "store-c", "goal": "maintenance", "osds": [2]}
    rules = eviction_rules(
        three_osd_facts(intents={"host/store-c": request}, failure_domains=(level,))
    )

    assert (rules.draining, rules.most, rules.noout) == (draining, 0, False)
    assert rules.domains == (("store-a", "store-b") if draining else ())


def test_while_all_is_well_one_osd_may_be_evicted():
    rules = eviction_rules(three_osd_facts())

    assert (rules.draining, rules.most, rules.domains, rules.noout) == ("", 1, (), False)
    assert rules.reason == "1 OSD(s) may be evicted at a time"


@pytest.mark.parametrize(("pgs", "max_unavailable"), [(BACKFILLING_PGS, 1), (DEGRADED_PGS, 0)])
def test_no_osd_may_be_evicted_while_copies_are_missing(pgs, max_unavailable):
    rules = eviction_rules(three_osd_facts(pgs=pgs))

    assert (rules.draining, rules.most) == ("", max_unavailable)


def test_all_osds_of_a_drained_node_may_be_evicted_and_no_others():
    rules = eviction_rules(three_osd_facts(0, pgs=DEGRADED_PGS, cordoned=["store-a"]))

    assert (rules.draining, rules.noout, rules.most) == ("store-a", True, 0)
    assert rules.domains == ("store-b", "store-c")
    assert (
        rules.reason
        == "OSDs of host store-a are down or in maintenance: those elsewhere have to stay"
    )


def test_a_failed_osd_blocks_the_others_but_its_data_may_move():
    rules = eviction_rules(three_osd_facts(1, pgs=DEGRADED_PGS))

    assert (rules.draining, rules.noout) == ("store-b", False)
    assert rules.domains == ("store-a", "store-c")


def test_a_drain_has_priority_over_a_failure_and_over_a_second_drain():
    assert (
        eviction_rules(three_osd_facts(0, 2, pgs=DEGRADED_PGS, cordoned=["store-c"])).draining
        == "store-c"
    )
    both = three_osd_facts(0, 2, pgs=DEGRADED_PGS, cordoned=["store-a", "store-c"])
    assert eviction_rules(both, saved_drain("store-c", 5)).draining == "store-c"


@pytest.mark.parametrize(
    ("notes", "draining", "max_unavailable"),
    [
        ({}, "store-a", 0),
        (saved_drain("store-a", 10), "store-a", 0),
        (saved_drain("store-a", 61), "", 2),
    ],
)
def test_ceph_is_not_believed_right_after_an_eviction(notes, draining, max_unavailable):
    """Clean PGs end a drain only after 60 seconds, because Ceph needs time to notice it."""
    rules = eviction_rules(three_osd_facts(0, cordoned=["store-a"], out=[0]), notes)

    assert (rules.draining, rules.most) == (draining, max_unavailable)


def test_a_lost_node_blocks_other_evictions_until_its_data_is_copied():
    lost = facts.unreachable_host("store-b")
    degraded = eviction_rules(facts.with_changes(three_osd_facts(1, pgs=DEGRADED_PGS), lost))
    assert (degraded.draining, degraded.noout, degraded.domains) == (
        "store-b",
        False,
        ("store-a", "store-c"),
    )
    stale = eviction_rules(
        facts.with_changes(three_osd_facts(1), lost), saved_drain("store-b", 3600, noout="")
    )
    assert (stale.draining, stale.most) == ("store-b", 0)
    recovered = eviction_rules(facts.with_changes(three_osd_facts(1, out=[1]), lost))
    assert (recovered.draining, recovered.most) == ("", 2)


def test_an_osd_without_a_deployment_cannot_be_evicted():
    cluster_facts = three_osd_facts(1)
    bare = replace(cluster_facts.hosts["store-b"], daemons=())
    assert eviction_rules(facts.with_changes(cluster_facts, bare)).most == 1


def test_a_permanently_stopped_osd_blocks_nothing_once_its_data_is_copied():
    rules = eviction_rules(three_osd_facts(1, out=[1]))

    assert (rules.draining, rules.most) == ("", 2)


def test_after_a_drain_the_others_wait_until_the_data_is_whole():
    back = three_osd_facts(pgs=DEGRADED_PGS)
    waiting = eviction_rules(back, saved_drain("store-a", 300))
    assert (waiting.draining, waiting.noout, waiting.released) == ("store-a", False, ("store-a",))
    timed_out = eviction_rules(back, saved_drain("store-a", 301, noout=""), pgHealthCheckTimeout=5)
    assert (timed_out.draining, timed_out.most, timed_out.released) == ("", 0, ())
    assert eviction_rules(three_osd_facts(), saved_drain("store-a", 300)).draining == ""


def test_data_stays_in_its_place_as_long_as_the_manifest_says():
    drained = three_osd_facts(0, pgs=DEGRADED_PGS, cordoned=["store-a"])
    assert eviction_rules(drained, saved_drain("store-a", 1799)).noout
    late = eviction_rules(drained, saved_drain("store-a", 1800))
    assert (late.draining, late.noout, late.released) == ("store-a", False, ("store-a",))
    assert not eviction_rules(drained, saved_drain("store-a", 60), osdMaintenanceTimeout=1).noout


def test_a_whole_rack_may_be_drained_if_every_pool_can_lose_it():
    rules = eviction_rules(
        three_osd_facts(0, pgs=DEGRADED_PGS, failure_domains=("rack",), crush_hosts=RACKS)
    )

    assert (rules.level, rules.draining, rules.domains) == ("rack", "r1", ("r2",))
    narrow = three_osd_facts(
        0, pgs=DEGRADED_PGS, failure_domains=("host", "rack"), crush_hosts=RACKS
    )
    assert eviction_rules(narrow).draining == "store-a"


def test_if_a_pool_keeps_copies_on_one_host_one_osd_is_evicted_at_a_time():
    rules = eviction_rules(
        three_osd_facts(0, pgs=DEGRADED_PGS, cordoned=["store-a"], failure_domains=("host", "osd"))
    )

    assert (rules.level, rules.draining, rules.most) == ("osd", "", 1)


@pytest.mark.parametrize(("pgs", "max_unavailable"), [(CLEAN_PGS, 1), (DEGRADED_PGS, 0)])
def test_the_next_osd_of_a_site_stays_until_the_last_one_has_its_copies(pgs, max_unavailable):
    assert (
        eviction_rules(three_osd_facts(pgs=pgs, failure_domains=("osd", "zone"))).most
        == max_unavailable
    )


def stretch_eviction_rules(*down, out=()):
    """Return the eviction rules of a cluster with two zones, while store-a is cordoned."""
    sites = {"store-a": {"zone": "x"}, "store-b": {"zone": "x"}, "store-c": {"zone": "y"}}
    view = {"failure_domains": ("host", "zone"), "crush_hosts": sites}
    cluster_facts = three_osd_facts(*down, pgs=DEGRADED_PGS, cordoned=["store-a"], **view)
    osds = tuple(replace(osd, in_=osd.id not in out) for osd in cluster_facts.cluster.osds)
    return eviction_rules(replace(cluster_facts, cluster=replace(cluster_facts.cluster, osds=osds)))


def test_a_drain_in_a_stretch_cluster_protects_the_other_host_of_the_site():
    rules = stretch_eviction_rules(0)
    assert (rules.level, rules.domains) == ("host", ("store-b", "store-c"))


def test_a_drain_pauses_when_an_osd_fails_elsewhere():
    rules = stretch_eviction_rules(0, 1)

    assert (rules.domains, rules.noout) == (("store-a", "store-b", "store-c"), True)
    assert rules.reason == "OSDs are down in more than one host: no OSD may be evicted"
    assert stretch_eviction_rules(0, 1, out=[1]).domains == ("store-b", "store-c")


def test_the_manifests_pattern_decides_which_states_are_healthy():
    rules = eviction_rules(
        three_osd_facts(1, pgs=BACKFILLING_PGS, out=[1]), pgHealthyRegex="active"
    )

    assert (rules.draining, rules.most) == ("", 2)


@pytest.mark.parametrize("section", ["osds", "status", "failure_domains"])
def test_nothing_is_planned_while_the_state_is_unknown(section):
    assert eviction_rules(three_osd_facts(unanswered=(section,))) is None


def budget_changes(cluster_facts, **disruption_settings):
    """Return a pair for each planned change of the budgets: its text, and the wanted service."""
    spec = facts.make_spec(
        **({"disruptionManagement": disruption_settings} if disruption_settings else {})
    )
    return [
        (f"{change.action} {change.subject}: {change.reason}", step.services[0].services[0])
        for step in budgets.plan(spec, cluster_facts).steps
        for change in step.changes
    ]


def with_budgets(cluster_facts, **service):
    """Return the facts with the service `budgets` on store-a. `service` sets its fields."""
    budget_service = Service(name="budgets", installed=True, keyring=True, **service)
    return facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-a"], services=(budget_service,))
    )


ACTIVE_SERVICE = {"active": "active", "enabled": True}


def test_budgets_are_planned_once_for_a_namespace():
    ((line, service),) = budget_changes(with_budgets(three_osd_facts()), managePodBudgets=True)
    assert line == "create budgets: as spec.disruptionManagement says"
    facts_with_budgets = with_budgets(
        three_osd_facts(), **ACTIVE_SERVICE, record=service.config_hash
    )
    assert budget_changes(facts_with_budgets, managePodBudgets=True) == []
    drained = three_osd_facts(0, pgs=DEGRADED_PGS, cordoned=["store-a"])
    changed = with_budgets(drained, **ACTIVE_SERVICE, record=service.config_hash)
    ((line, service),) = budget_changes(changed, managePodBudgets=True)
    why = "OSDs of host store-a are down or in maintenance: those elsewhere have to stay"
    assert line == f"update budgets: {why}"
    assert service.settings["domains"] == ["store-b", "store-c"]
    assert "released" in service.settings


def test_unwanted_budgets_are_removed():
    assert budget_changes(with_budgets(three_osd_facts())) == []
    ((line, service),) = budget_changes(
        with_budgets(three_osd_facts(), **ACTIVE_SERVICE, record="r")
    )
    assert line == "remove budgets: the manifest does not ask for it here"
    assert not service.present


def test_noout_goes_with_the_budgets():
    """When the budgets are removed, the drained host loses its `noout` flag too."""
    drained = with_budgets(
        three_osd_facts(), **ACTIVE_SERVICE, record="r", notes=saved_drain("store-a")
    )
    _, service = budget_changes(drained)[0]
    assert service.settings == {"released": ["store-a"]}


def test_the_mon_of_a_host_in_maintenance_counts_as_evicted():
    request = {"host": "store-c", "goal": "maintenance", "mons": ["c"]}
    assert eviction_rules(three_osd_facts(intents={"host/store-c": request})).settings[
        "mons_away"
    ] == ["c"]
    assert "mons_away" not in eviction_rules(three_osd_facts()).settings


def test_a_changed_note_alone_is_no_change():
    drained = three_osd_facts(
        0, pgs=DEGRADED_PGS, cordoned=["store-a"], osd_flags={"store-a": ("noout",)}
    )
    _, service = budget_changes(with_budgets(drained), managePodBudgets=True)[0]
    again = with_budgets(
        drained, **ACTIVE_SERVICE, record=service.config_hash, notes=saved_drain("store-a", 90)
    )
    assert budget_changes(again, managePodBudgets=True) == []


@pytest.mark.parametrize(
    ("cluster_facts", "notes", "seconds"),
    [
        (three_osd_facts(), {}, None),
        (three_osd_facts(0, pgs=DEGRADED_PGS, cordoned=["store-a"]), {}, 7.0),
        (three_osd_facts(0, cordoned=["store-a"]), saved_drain("store-a", 10), 7.0),
        (three_osd_facts(0, cordoned=["store-a"], out=[0]), saved_drain("store-a", 61), None),
        (three_osd_facts(pgs=BACKFILLING_PGS), saved_drain("store-a", 300), 7.0),
        (three_osd_facts(pgs=DEGRADED_PGS), {}, 7.0),
    ],
)
def test_a_temporary_state_is_looked_at_again(cluster_facts, notes, seconds):
    """In a temporary state, the plan must ask for another check after an interval.

    No event reports that time has passed, or that data with all its copies is moving.
    """
    spec_fields = {
        "disruptionManagement": {"managePodBudgets": True},
        "healthCheck": {"daemonHealth": {"osd": {"interval": "7s"}}},
    }
    facts_with_budgets = with_budgets(cluster_facts, **ACTIVE_SERVICE, notes=notes)

    assert (
        budgets.plan(facts.make_spec(**spec_fields), facts_with_budgets).replan_seconds == seconds
    )
    assert budgets.plan(facts.make_spec(), facts_with_budgets).replan_seconds is None


@pytest.mark.parametrize(("interval", "seconds"), [("1m30s", 90.0), ("0s", 60.0)])
def test_the_next_look_follows_the_interval_of_osds(interval, seconds):
    spec_fields = {"healthCheck": {"daemonHealth": {"osd": {"interval": interval}}}}

    assert drains.recheck_seconds(facts.make_spec(**spec_fields)) == seconds


@pytest.mark.parametrize(
    ("state", "most"), [({"out": (0,)}, 2), ({"failure_domains": ("osd",)}, 1)]
)
def test_osds_that_are_down_are_not_offered_for_eviction(state, most):
    rules = eviction_rules(three_osd_facts(0, **state))

    assert rules.reason == f"no OSD may be evicted while {most} or more are down"
