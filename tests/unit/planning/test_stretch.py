"""Test how mons are spread over zones, and when stretch mode is turned on.

Zone x is the arbiter, and y and z are the data sites.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds.pools import crush_steps
from orchestrator.kinds.pools.spec import PoolSpec, Replicated
from orchestrator.model.facts import CrushRule, DaemonType, Facts, Osd, Pool, Setting, Taint
from orchestrator.planning import stretch
from orchestrator.planning.mons import mon_places, mons
from orchestrator.planning.mons.monmap_order import Add
from orchestrator.planning.placement import host_choice
from orchestrator.planning.placement.host_rules import Rules
from tests.fakes import clusters, facts
from tests.fakes.plans import plan_for

ZONE_LABEL = "topology.kubernetes.io/zone"
SITES = [{"name": "x", "arbiter": True}, {"name": "y"}, {"name": "z"}]
TOLERATION = {"key": "control-plane", "operator": "Exists"}


def stretch_spec(count=5, **spec_fields):
    """Return the spec of a stretch cluster with `count` mons."""
    return clusters.make_ceph_cluster(
        mon={"count": count, "stretchCluster": {"zones": SITES}}, **spec_fields
    ).spec


def hosts_in_zones(zones, base_facts=None):
    """Return the facts of hosts store-a, store-b and so on, one for each letter of `zones`.

    The letter is the host's zone label.
    """
    existing_hosts = base_facts.hosts if base_facts else {}
    names = (f"store-{letter}" for letter in "abcdefgh")
    hosts = (
        replace(existing_hosts.get(name) or facts.host(name), labels={ZONE_LABEL: zone})
        for name, zone in zip(names, zones, strict=False)
    )
    return facts.with_changes(base_facts or Facts(hosts={}), *hosts)


def test_a_new_cluster_gets_one_tiebreaker_and_two_mons_in_each_site():
    plan = plan_for(stretch_spec(), hosts_in_zones("yyyzzxx"))
    assert [(mon.host[-1], mon.location) for mon in plan.mons] == [
        ("f", "zone=x"),
        ("a", "zone=y"),
        ("d", "zone=z"),
        ("b", "zone=y"),
        ("e", "zone=z"),
    ]


def test_a_site_with_too_few_hosts_is_named():
    plan = plan_for(stretch_spec(), hosts_in_zones("yyyzx"))
    assert plan.steps == ()
    assert plan.blocked[0].message == (
        f"no host is free for a mon in zone z; add a host with the label {ZONE_LABEL}=z"
    )


def test_only_the_tiebreaker_uses_the_placement_of_the_arbiter():
    cluster_facts = hosts_in_zones("yzx")
    taints = (Taint(key="control-plane", effect="NoSchedule"),)
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-c"], taints=taints)
    )
    assert plan_for(stretch_spec(3), cluster_facts).mons == ()
    tolerant = stretch_spec(3, placement={"arbiter": {"tolerations": [TOLERATION]}})
    assert plan_for(tolerant, cluster_facts).mons[0].host == "store-c"


def test_a_second_mon_of_a_zone_moves_to_the_zone_without_one():
    spec = clusters.make_ceph_cluster(mon={"zones": [{"name": name} for name in "xyz"]}).spec
    moves = mon_places.locate_in_existing_cluster(
        spec, hosts_in_zones("xxyxz", facts.healthy_cluster())
    ).monmap_changes
    assert [(isinstance(move, Add), move.mon.host) for move in moves] == [
        (True, "store-e"),
        (False, "store-b"),
    ]
    assert moves[0].mon.location == ""


def test_other_daemons_take_turns_between_the_sites_and_avoid_the_arbiter():
    cluster_facts = hosts_in_zones("xyyzz")
    rules = Rules(spec=stretch_spec(), facts=cluster_facts, kind=DaemonType.MGR)
    chosen = host_choice.choose(
        5, list(cluster_facts.hosts.values()), load=lambda _: 0, per_host=1, rules=rules
    )
    assert "".join(host.labels[ZONE_LABEL] for host in chosen) == "yzyzx"


def facts_with_mons_and_osds(osd_zones="yyzz", **ceph_fields):
    """Return facts with a mon in each zone, and an OSD for each letter of `osd_zones`.

    With the defaults, stretch mode can be turned on.
    """
    osds = [Osd(id=n, uuid="", up=True, in_=True, host=f"h{n}") for n in range(len(osd_zones))]
    crush_hosts = {osd.host: {"zone": zone} for osd, zone in zip(osds, osd_zones, strict=True)}
    ceph_state = facts.ceph_state(
        osds=osds, crush_hosts=crush_hosts, **{"pools": (), **ceph_fields}
    )
    cluster_facts = replace(hosts_in_zones("yxz", facts.healthy_cluster()), cluster=ceph_state)
    for mon, zone in zip(facts.MONS, "yxz", strict=True):
        record = mons.mon_config_hash(replace(mon, zone=zone, location=f"zone={zone}"))
        cluster_facts = facts.with_daemon_fields(
            cluster_facts, mon.host, DaemonType.MON, record=record
        )
    return cluster_facts


def plan_stretch(cluster_facts):
    """Return the plan for a stretch cluster with three mons."""
    return plan_for(stretch_spec(3, mgr={"count": 2}), cluster_facts)


def test_stretch_mode_is_turned_on_when_both_sites_have_osds():
    (step,) = plan_stretch(facts_with_mons_and_osds()).steps
    assert step.roles["stretch"]["stretch_tiebreaker"] == "b"
    assert stretch.blocks_resources(stretch_spec(), facts_with_mons_and_osds())
    assert plan_stretch(facts_with_mons_and_osds(tiebreaker="b")).steps == ()
    assert not stretch.blocks_resources(stretch_spec(), facts_with_mons_and_osds(tiebreaker="b"))


@pytest.mark.parametrize(
    ("cluster_facts", "expected_text"),
    [
        (
            facts_with_mons_and_osds("yyz"),
            "zone z has OSDs that are up for two replicas, each in another host",
        ),
        (facts_with_mons_and_osds("yyzzx"), "some are in zone x"),
        (
            facts_with_mons_and_osds(quorum_names=("a", "b")),
            "the mons in quorum are in these zones: x, y, z",
        ),
        (facts_with_mons_and_osds(pools=None), "the mons and OSDs run"),
        (facts_with_mons_and_osds(pools=(Pool(id=1, name="data"),)), "all their data would move"),
    ],
)
def test_otherwise_the_plan_says_what_is_missing(cluster_facts, expected_text):
    plan = plan_stretch(cluster_facts)
    assert plan.steps == ()
    assert expected_text in plan.blocked[0].message


def test_a_pool_gets_two_copies_in_each_site_whatever_its_failure_domain():
    steps = ("take default", "choose firstn 0 type zone", "chooseleaf firstn 2 type osd", "emit")
    rule = CrushRule(name=stretch.RULE, failure_domain="zone", steps=steps)
    spec = PoolSpec(replicated=Replicated(size=4), crush_root="default")
    cluster = facts.ceph_state(crush_rules=(rule,), tiebreaker="a")
    assert crush_steps.rule_steps(crush_steps.in_stretch_mode(spec, cluster)) == steps
    assert crush_steps.in_stretch_mode(spec, replace(cluster, tiebreaker="")) is spec


def plan_with_last_weight(version, osd3_weight, **ceph_fields):
    """Return the plan for four OSDs of CRUSH weight 10, except that osd.3 weighs `osd3_weight`."""
    versions = {"mon": {f"ceph version {version} (0) name (stable)": 3}}
    return plan_stretch(
        facts_with_mons_and_osds(
            crush_weights={0: 10, 1: 10, 2: 10, 3: osd3_weight}, versions=versions, **ceph_fields
        )
    )


@pytest.mark.parametrize(
    ("version", "osd3_weight", "is_turned_on"),
    [
        ("18.2.7", 10, True),
        ("18.2.7", 10.0001, False),
        ("19.2.3", 11, False),
        ("20.2.1", 11, False),
        ("20.2.4", 12, True),
        ("20.2.4", 12.1, False),
    ],
)
def test_each_release_has_its_limit_for_unequal_sites(version, osd3_weight, is_turned_on):
    assert bool(plan_with_last_weight(version, osd3_weight).steps) is is_turned_on


def test_unequal_sites_are_named_with_a_way_out():
    assert (
        plan_with_last_weight("20.2.4", 22)
        .blocked[0]
        .message.endswith(
            "y has 20.00000 and z has 32.00000. Add disks to y, or lower weights in z with "
            "`ceph osd crush reweight osd.3 10.000008`"
        )
    )
    wider = Setting(section="mon", name="mon_stretch_max_bucket_weight_delta", value="0.700000")
    assert plan_with_last_weight("20.2.4", 22, config=(wider,)).steps
