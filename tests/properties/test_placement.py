"""Compares selectors, taints and the choice of hosts with simple models of the documented rules.

The models follow the documentation and do not use the tested code.

`facts` builds made-up hosts and specs, and `plan_for` plans a spec against facts. Of a host,
`moving_addresses` may move to another host, and `reached_at` is the IP that Ansible connects to.
"""

import ipaddress
from dataclasses import replace

from hypothesis import given, settings
from hypothesis import strategies as st

from orchestrator.model.facts import DaemonType, Facts, Taint
from orchestrator.model.spec.kube import NodeSelectorTerm, Requirement, Toleration
from orchestrator.planning.placement import host_choice, label_selectors, tolerations
from orchestrator.planning.placement.host_rules import Rules
from tests.fakes import facts
from tests.fakes.plans import plan_for

KEYS, VALUES = ("a", "b"), ("x", "y", "3", "-7", "012", "")
ZONE = "topology.kubernetes.io/zone"

labels = st.dictionaries(st.sampled_from(KEYS), st.sampled_from(VALUES))
requirements = st.builds(
    Requirement,
    key=st.sampled_from(KEYS),
    operator=st.sampled_from(("In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt")),
    values=st.lists(st.sampled_from(VALUES), max_size=3).map(tuple),
)


def parse_int(text):
    try:
        return int(text)
    except ValueError:
        return None


def meets_requirement(one, found):
    """Return whether the labels `found` meet the requirement `one`, by the API reference."""
    value = found.get(one.key)
    limit = parse_int(one.values[0]) if len(one.values) == 1 else None
    ours = parse_int(value) if value is not None else None
    compared = ours is not None and limit is not None
    return {
        "In": value is not None and value in one.values,
        "NotIn": value is None or value not in one.values,
        "Exists": value is not None,
        "DoesNotExist": value is None,
        "Gt": compared and ours > limit,
        "Lt": compared and ours < limit,
    }[one.operator]


@given(requirements, labels)
def test_a_requirement_means_what_the_reference_says(one, found):
    assert label_selectors.matches(one, found) == meets_requirement(one, found)


@given(st.lists(requirements, max_size=3), labels)
def test_a_term_is_met_if_all_requirements_are_and_an_empty_term_never_is(asked, found):
    term = NodeSelectorTerm(match_expressions=tuple(asked))

    expected = bool(asked) and all(meets_requirement(requirement, found) for requirement in asked)
    assert label_selectors.matches_term(term, found, "store-a") == expected


effects = st.sampled_from(("NoSchedule", "PreferNoSchedule", "NoExecute"))
taints = st.builds(
    Taint, key=st.sampled_from(KEYS), value=st.sampled_from(("", "x")), effect=effects
)
tolerated = st.builds(
    Toleration,
    key=st.sampled_from(("", *KEYS)),
    operator=st.sampled_from(("", "Equal", "Exists")),
    value=st.sampled_from(("", "x")),
    effect=st.one_of(st.just(""), effects),
)


@given(st.lists(taints, max_size=3), st.lists(tolerated, max_size=3))
def test_a_host_is_refused_if_it_has_a_hard_taint_that_nothing_tolerates(given_taints, asked):
    def covers(one, taint):
        """Return whether the toleration `one` tolerates the taint."""
        same_value = one.operator == "Exists" or one.value == taint.value
        return one.effect in ("", taint.effect) and one.key in ("", taint.key) and same_value

    bad = [
        taint
        for taint in given_taints
        if taint.effect != "PreferNoSchedule"
        and not any(covers(toleration, taint) for toleration in asked)
    ]

    assert list(tolerations.blocking_taints(given_taints, asked)) == bad


zones = st.lists(st.one_of(st.none(), st.sampled_from("xyz")), min_size=1, max_size=7)


def hosts_in_zones(zones):
    """Return one host for each entry, with that zone as a label, or without one for None."""
    return [
        facts.host(f"store-{chr(97 + at)}", labels={ZONE: zone} if zone else {})
        for at, zone in enumerate(zones)
    ]


def chosen_mon_hosts(asked, hosts, count):
    """Return the indexes of the hosts that get `count` mons with the placement `asked`."""
    spec = facts.make_spec(placement={"mon": asked})
    rules = Rules(spec=spec, facts=Facts(hosts=facts.hosts_by_name(*hosts)), kind=DaemonType.MON)
    places = host_choice.choose(count, hosts, load=lambda _: 0, per_host=1, rules=rules)
    return [hosts.index(host) for host in places]


APART = {
    "podAntiAffinity": {
        "requiredDuringSchedulingIgnoredDuringExecution": (
            {"topologyKey": ZONE, "labelSelector": {"matchLabels": {"app": "rook-ceph-mon"}}},
        )
    }
}


@given(zones, st.integers(min_value=0, max_value=7))
def test_anti_affinity_by_zone_allows_one_daemon_in_each_zone_and_any_outside_zones(
    given_zones, count
):
    expected = [
        at for at, zone in enumerate(given_zones) if zone is None or zone not in given_zones[:at]
    ]

    assert chosen_mon_hosts(APART, hosts_in_zones(given_zones), count) == expected[:count]


@settings(max_examples=60)
@given(
    st.lists(st.sampled_from("xyz"), min_size=1, max_size=7),
    st.integers(min_value=0, max_value=7),
    st.integers(min_value=1, max_value=2),
)
def test_a_spread_is_as_even_as_required_and_as_many_as_possible_are_placed(
    given_zones, count, skew
):
    constraint = {
        "topologyKey": ZONE,
        "maxSkew": skew,
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": "rook-ceph-mon"}},
    }
    host_indexes = chosen_mon_hosts(
        {"topologySpreadConstraints": (constraint,)}, hosts_in_zones(given_zones), count
    )

    def counts(places):
        return {zone: sum(given_zones[at] == zone for at in places) for zone in given_zones}

    for end in range(1, len(host_indexes) + 1):
        assert (
            max(counts(host_indexes[:end]).values()) - min(counts(host_indexes[:end]).values())
            <= skew
        )
    if len(host_indexes) < min(count, len(given_zones)):
        final = counts(host_indexes)
        left = [zone for at, zone in enumerate(given_zones) if at not in host_indexes]
        assert all(final[zone] + 1 - min(final.values()) > skew for zone in left)


NETWORKS = ("10.8.0.{}/24", "192.168.1.{}/24", "2001:db8::{}/64")
# One host: its networks, which further addresses it has, and where Ansible reaches it.
own = st.fixed_dictionaries(
    {
        "networks": st.sets(st.sampled_from(NETWORKS), min_size=1),
        "bridge": st.booleans(),
        "service": st.booleans(),
        "added": st.booleans(),
        "reached": st.sampled_from(("", *NETWORKS)),
    }
)


def on_networks(given_hosts):
    """Build hosts that may have a container bridge, a service address and an extra address."""
    for at, host_shape in enumerate(given_hosts, start=1):
        lasting = [network.format(at) for network in sorted(host_shape["networks"])]
        added = [
            network.format(100 + at) for network in host_shape["networks"] if host_shape["added"]
        ]
        bridge = ["172.17.0.1/16"] if host_shape["bridge"] else []
        service = (
            ["192.168.1.200/32"]
            if host_shape["service"] and NETWORKS[1] in host_shape["networks"]
            else []
        )
        yield facts.host(
            f"store-{chr(96 + at)}",
            addresses=tuple(sorted((*lasting, *added, *bridge, *service))),
            moving_addresses=tuple(added),
            reached_at=host_shape["reached"].format(at).partition("/")[0],
        )


@settings(max_examples=60)
@given(st.lists(own, min_size=3, max_size=3))
def test_new_mons_get_permanent_addresses_of_their_hosts_in_a_common_network(given_hosts):
    hosts = list(on_networks(given_hosts))
    plan = plan_for(facts.make_spec(), Facts(hosts=facts.hosts_by_name(*hosts)))
    mons = [mon for step in plan.steps[:1] for mon in step.mons]
    common = set.intersection(*(host_shape["networks"] for host_shape in given_hosts))

    assert len(mons) in {0, 3}
    for mon in mons:
        host = next(host for host in hosts if host.name == mon.host)
        (text,) = (
            address for address in host.addresses if address.partition("/")[0] == mon.address
        )
        assert text not in host.moving_addresses
        assert not text.endswith("/32")
    if mons and common:
        networks = [ipaddress.ip_network(template.format(0)) for template in NETWORKS]
        mon_addresses = [ipaddress.ip_address(mon.address) for mon in mons]
        assert any(all(address in network for address in mon_addresses) for network in networks)
    if len(common) == 1:
        assert len(mons) == 3


GROUPS = ("mons", "mgrs", "osds", "ceph_mon", "ceph_mgr", "ceph-osds", "mdss", "web")
# The group names that the orchestrator acts on.
RIGHT = frozenset({"mons", "mgrs", "osds"})


@settings(max_examples=60)
@given(
    st.lists(st.sets(st.sampled_from(GROUPS[3:])), min_size=3, max_size=3),
    st.lists(st.sampled_from(NETWORKS[:2]), min_size=3, max_size=3),
    st.booleans(),
)
def test_running_daemons_stay_wherever_new_ones_would_go(groups, reached, grouped):
    """Running daemons must stay on their hosts, even if new daemons would go elsewhere.

    Only an inventory group with one of the orchestrator's own group names, a required
    affinity or a NoExecute taint moves a daemon.
    """
    healthy = facts.healthy_cluster()
    hosts = [
        replace(
            host,
            groups=tuple(own | (RIGHT if grouped else frozenset())),
            addresses=(*host.addresses, network.format(at)),
            moving_addresses=host.addresses,
            reached_at=network.format(at).partition("/")[0],
        )
        for at, (host, own, network) in enumerate(
            zip(healthy.hosts.values(), groups, reached, strict=True), start=1
        )
    ]

    plan = plan_for(facts.make_spec(mgr={"count": 2}), facts.with_changes(healthy, *hosts))

    assert plan.steps == ()
