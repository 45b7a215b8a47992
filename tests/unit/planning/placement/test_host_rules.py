"""Test the plan's reasons why a daemon may not run on a host, or must leave it.

`Rules.refusal_reason(host)` says why the host gets no new daemon, and `Rules.eviction_reason(host)`
why a running one must leave it. Both return "" if there is no reason. The second argument of
`refusal_reason` has the hosts that were just chosen for other new daemons.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import DaemonType, Facts, Taint
from orchestrator.planning.placement import host_choice, host_rules
from orchestrator.planning.placement.host_rules import Rules
from tests.fakes import facts

ZONE = "topology.kubernetes.io/zone"
RACK = "topology.rook.io/rack"


def node_affinity(*expressions, fields=(), preferred=()):
    """Return a node affinity with one required term, or with only preferred terms."""
    terms = [{"matchExpressions": tuple(expressions), "matchFields": tuple(fields)}]
    required = {"nodeSelectorTerms": tuple(terms)} if expressions or fields else None
    weighted = tuple(
        {"weight": weight, "preference": {"matchExpressions": (expression,)}}
        for weight, expression in preferred
    )
    return {
        "nodeAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": required,
            "preferredDuringSchedulingIgnoredDuringExecution": weighted,
        }
    }


def match_expression(key, operator, *values):
    """Return one entry of `matchExpressions` or `matchFields`."""
    return {"key": key, "operator": operator, "values": values}


def pod_anti_affinity(key, app="rook-ceph-mon", side="podAntiAffinity"):
    """Return a required anti-affinity to the pods of `app`, or an affinity if `side` says so."""
    term = {"topologyKey": key, "labelSelector": {"matchLabels": {"app": app}}}
    return {side: {"requiredDuringSchedulingIgnoredDuringExecution": (term,)}}


def parse_taint(text):
    """Return the taint that is written as `key=value:effect` or `key:effect`."""
    pair, _, effect = text.partition(":")
    key, _, value = pair.partition("=")
    return Taint(key=key, value=value, effect=effect)


def facts_with_hosts(*hosts):
    """Return facts with these hosts."""
    return Facts(hosts=facts.hosts_by_name(*hosts))


def make_host(name, *taints, daemons=(), groups=(), **labels):
    """Return the host `store-NAME`. The labels `zone` and `rack` get their full names."""
    names = {"zone": ZONE, "rack": RACK}
    return facts.host(
        f"store-{name}",
        labels={names.get(key, key): value for key, value in labels.items()},
        taints=tuple(parse_taint(text) for text in taints),
        daemons=daemons,
        groups=groups,
    )


def make_rules(placements, *hosts, kind=DaemonType.MON, **rule_fields):
    """Return the rules for one type of daemon, from `spec.placement` and these hosts."""
    return Rules(
        spec=facts.make_spec(placement=placements),
        facts=facts_with_hosts(*hosts),
        kind=kind,
        **rule_fields,
    )


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        (match_expression("disk", "In", "ssd", "nvme"), "disk In [ssd, nvme] (it has hdd)"),
        (match_expression("gpu", "Exists"), "gpu Exists (it has none)"),
        (match_expression("disk", "DoesNotExist"), "disk DoesNotExist (it has hdd)"),
        (match_expression("disk", "NotIn", "hdd"), "disk NotIn [hdd] (it has hdd)"),
        (match_expression("slots", "Gt", "12"), "slots Gt [12] (it has 12)"),
    ],
)
def test_an_unmet_requirement_is_named_with_what_the_host_has(expression, expected):
    host = make_host("a", disk="hdd", slots="12")

    placement_rules = make_rules({"mon": node_affinity(expression)}, host)

    assert placement_rules.refusal_reason(host) == f"nodeAffinity asks for {expected}"
    assert placement_rules.eviction_reason(host) == placement_rules.refusal_reason(host)


def test_a_host_can_be_selected_by_its_own_name():
    name = match_expression("metadata.name", "In", "store-b")
    placement_rules = make_rules(
        {"mon": node_affinity(fields=[name])}, make_host("a"), make_host("b")
    )

    assert placement_rules.refusal_reason(make_host("b")) == ""
    assert (
        placement_rules.refusal_reason(make_host("a"))
        == "nodeAffinity asks for metadata.name In [store-b] (it is store-a)"
    )


@pytest.mark.parametrize(
    ("effect", "refused", "evicted"),
    [("NoSchedule", True, False), ("NoExecute", True, True), ("PreferNoSchedule", False, False)],
)
def test_a_taint_keeps_new_daemons_away_and_only_no_execute_removes_running_ones(
    effect, refused, evicted
):
    host = make_host("a", f"dedicated=db:{effect}")
    placement_rules = make_rules({}, host)

    text = f"nothing tolerates its taint dedicated=db:{effect}"
    assert placement_rules.refusal_reason(host) == (text if refused else "")
    assert placement_rules.eviction_reason(host) == (text if evicted else "")


def test_a_toleration_under_all_applies_to_each_kind():
    placements = {
        "all": {"tolerations": ({"operator": "Exists"},)},
        "mon": node_affinity(match_expression("a", "Exists")),
    }
    host = make_host("a", "dedicated=db:NoExecute", a="1")

    assert make_rules(placements, host).refusal_reason(host) == ""
    assert make_rules(placements, host, kind=DaemonType.MGR).refusal_reason(host) == ""


def test_a_part_of_a_kinds_own_placement_replaces_that_of_all():
    host = make_host("a", mgr="yes")
    placements = {
        "all": node_affinity(match_expression("mon", "Exists")),
        "mgr": node_affinity(match_expression("mgr", "Exists")),
    }

    assert make_rules(placements, host, kind=DaemonType.MGR).refusal_reason(host) == ""
    assert (
        make_rules(placements, host).refusal_reason(host)
        == "nodeAffinity asks for mon Exists (it has none)"
    )


def test_a_host_outside_the_group_is_refused_with_that_reason():
    placement_rules = make_rules({}, make_host("a", groups=("mons",)), make_host("b"))

    assert (
        placement_rules.eviction_reason(make_host("b")) == "it is not in the inventory's group mons"
    )
    assert placement_rules.eviction_reason(make_host("a", groups=("mons",))) == ""


def test_mons_can_be_kept_in_different_zones():
    hosts = [make_host(name, zone=zone) for name, zone in zip("abcd", "xxyz", strict=True)]
    placement_rules = make_rules({"mon": pod_anti_affinity(ZONE)}, *hosts)

    chosen_hosts = host_choice.choose(3, hosts, load=lambda _: 0, per_host=1, rules=placement_rules)

    assert [chosen.name for chosen in chosen_hosts] == ["store-a", "store-c", "store-d"]
    text = f"a new mon is in the same {ZONE} (x), and podAntiAffinity keeps them apart"
    assert placement_rules.refusal_reason(hosts[1], chosen_hosts) == text


def test_a_daemon_with_anti_affinity_also_keeps_new_ones_away():
    mon = make_host("a", zone="x", daemons=(facts.mon("a"),))
    placement = {"mon": pod_anti_affinity(ZONE, app="rook-ceph-mgr")}
    placement_rules = make_rules(placement, mon, make_host("b", zone="x"), kind=DaemonType.MGR)

    text = f"mon.a is in the same {ZONE} (x), and its podAntiAffinity keeps them apart"
    assert placement_rules.refusal_reason(make_host("b", zone="x")) == text
    assert placement_rules.refusal_reason(make_host("c", zone="y")) == ""


def test_a_daemon_that_will_leave_keeps_no_other_away():
    mon = make_host("a", zone="x", daemons=(facts.mon("a"),))
    other = make_host("b", zone="x")

    assert make_rules({"mon": pod_anti_affinity(ZONE)}, mon, other).refusal_reason(other) != ""
    placement_rules = make_rules(
        {"mon": pod_anti_affinity(ZONE)}, mon, other, leaving=frozenset({"mon.a"})
    )
    assert placement_rules.refusal_reason(other) == ""


def test_mgrs_can_be_placed_near_mons():
    hosts = [make_host("a"), make_host("b", daemons=(facts.mon("a"),)), make_host("c")]
    placement = {"mgr": pod_anti_affinity("kubernetes.io/hostname", side="podAffinity")}
    placement_rules = make_rules(placement, *hosts, kind=DaemonType.MGR)

    chosen_hosts = host_choice.choose(2, hosts, load=lambda _: 0, per_host=1, rules=placement_rules)

    assert [chosen.name for chosen in chosen_hosts] == ["store-b"]
    text = "no daemon that podAffinity asks for is in its kubernetes.io/hostname (store-a)"
    assert placement_rules.refusal_reason(hosts[0]) == text


def test_the_first_daemon_of_a_group_that_must_be_together_may_be_anywhere():
    hosts = [make_host("a", zone="x"), make_host("b", zone="y"), make_host("c", zone="x")]
    placement = {"mgr": pod_anti_affinity(ZONE, app="rook-ceph-mgr", side="podAffinity")}
    placement_rules = make_rules(placement, *hosts, kind=DaemonType.MGR)

    chosen_hosts = host_choice.choose(3, hosts, load=lambda _: 0, per_host=1, rules=placement_rules)

    assert [chosen.name for chosen in chosen_hosts] == ["store-a", "store-c"]


def test_spreading_counts_the_daemons_of_each_zone():
    hosts = [make_host(name, zone=zone) for name, zone in zip("abcde", "xxxyz", strict=True)]
    limit = {"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule"}
    selector = {"labelSelector": {"matchLabels": {"app": "rook-ceph-mon"}}}
    placement = {"mon": {"topologySpreadConstraints": ({**limit, **selector},)}}
    placement_rules = make_rules(placement, *hosts)

    chosen_hosts = host_choice.choose(5, hosts, load=lambda _: 0, per_host=1, rules=placement_rules)

    assert [chosen.name[-1] for chosen in chosen_hosts] == ["a", "d", "e", "b"]
    text = f"{ZONE} x would have 2 more than another, and maxSkew is 1"
    assert placement_rules.refusal_reason(hosts[2], chosen_hosts) == text


def test_preferences_rank_hosts_and_exclude_none():
    hosts = [
        make_host("a", "slow:PreferNoSchedule"),
        make_host("b"),
        make_host("c", disk="nvme", zone="x"),
    ]
    affinity = node_affinity(
        preferred=[
            (10, match_expression("disk", "In", "nvme")),
            (90, match_expression(ZONE, "Exists")),
        ]
    )
    placement_rules = make_rules({"mon": affinity}, *hosts)

    chosen_hosts = host_choice.choose(3, hosts, load=lambda _: 0, per_host=1, rules=placement_rules)

    assert [chosen.name[-1] for chosen in chosen_hosts] == ["c", "b", "a"]
    assert placement_rules.scores(hosts) == [0, 300, 500]


def test_for_osds_the_placements_all_osd_and_prepareosd_must_match():
    spec = facts.make_spec(
        placement={
            "all": node_affinity(match_expression("storage", "Exists")),
            "osd": node_affinity(match_expression("disk", "In", "hdd")),
            "prepareosd": node_affinity(match_expression("ready", "Exists")),
        }
    )
    matching_host = make_host("a", storage="1", disk="hdd", ready="1")

    assert host_rules.osd_exclusion_reason(spec, matching_host) == ""
    assert host_rules.osd_exclusion_reason(spec, make_host("a", disk="hdd", ready="1")) == (
        "placement of osd: nodeAffinity asks for storage Exists (it has none)"
    )
    assert host_rules.osd_exclusion_reason(spec, make_host("a", storage="1", disk="hdd")) == (
        "placement of prepareosd: nodeAffinity asks for ready Exists (it has none)"
    )


def test_hosts_with_the_same_reason_are_named_together():
    hosts = [make_host("a", "x:NoSchedule"), make_host("b"), make_host("c", "x:NoSchedule")]

    reasons = list(host_rules.excluded_host_reasons(make_rules({}, *hosts), hosts))

    text = "no new mon goes to store-a, store-c: nothing tolerates its taint x:NoSchedule"
    assert [(reason.code, reason.message) for reason in reasons] == [("HostExcluded", text)]


@pytest.mark.parametrize(
    ("term", "expected"),
    [
        ({}, True),
        ({"namespaces": ("store",)}, True),
        ({"namespaces": ("other",)}, False),
        ({"namespaceSelector": {}}, True),
        ({"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "store"}}}, True),
        ({"namespaceSelector": {"matchLabels": {"team": "a"}}}, False),
        ({"namespaces": ("store",), "namespaceSelector": {"matchLabels": {"team": "a"}}}, True),
    ],
)
def test_a_term_only_selects_daemons_in_its_namespaces(term, expected):
    selector = {"labelSelector": {"matchLabels": {"rook_cluster": "store"}}}
    full_term = {"topologyKey": ZONE, **selector, **term}
    placement = {
        "podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": (full_term,)}
    }
    mon_host = make_host("a", zone="x", daemons=(facts.mon("a"),))
    cluster_facts = replace(facts_with_hosts(mon_host, make_host("b", zone="x")), namespace="store")

    placement_rules = Rules(
        spec=facts.make_spec(placement={"mgr": placement}), facts=cluster_facts, kind=DaemonType.MGR
    )

    assert bool(placement_rules.refusal_reason(make_host("b", zone="x"))) is expected


def test_labels_in_the_manifest_are_added_to_the_daemons():
    term = {"topologyKey": ZONE, "labelSelector": {"matchLabels": {"team": "a"}}}
    placement = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": (term,)}}
    mon_host = make_host("a", zone="x", daemons=(facts.mon("a"),))
    other = make_host("b", zone="x")
    spec = facts.make_spec(placement={"mgr": placement}, labels={"mon": {"team": "a"}})

    placement_rules = Rules(spec=spec, facts=facts_with_hosts(mon_host, other), kind=DaemonType.MGR)

    assert placement_rules.refusal_reason(other) == (
        f"mon.a is in the same {ZONE} (x), and podAntiAffinity keeps them apart"
    )
