"""Host names in affinities are matched in the same way as names in `storage.nodes`.

A host with `pods=True` is a Kubernetes node.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Facts
from orchestrator.planning.hosts import host_names
from tests.fakes import facts
from tests.fakes.plans import plan_for

HOSTNAME = "kubernetes.io/hostname"
CONTROL_PLANE_LABEL = "node-role.kubernetes.io/control-plane"


def placement_with_affinity(operator, *values, key=HOSTNAME):
    """Return a placement with a required node affinity of one expression."""
    term = {"matchExpressions": ({"key": key, "operator": operator, "values": values},)}
    required = {"nodeSelectorTerms": (term,)}
    return {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": required}}


def facts_with_hosts(*names, **values):
    """Return the facts of hosts with these names, each with one blank disk."""
    hosts = [
        facts.host(
            name, addresses=(f"192.0.2.{number}/24",), devices=(facts.disk("sdb", wwn=name),)
        )
        for number, name in enumerate(names, start=1)
    ]
    return Facts(hosts=facts.hosts_by_name(*(replace(host, **values) for host in hosts)))


def resolved_affinity_names(names, cluster_facts, operator="In"):
    """Return the `names` of a mon affinity after they were matched with the hosts' names."""
    spec = host_names.resolve_in_spec(
        facts.make_spec(placement={"mon": placement_with_affinity(operator, *names)}), cluster_facts
    )
    affinity = spec.placement["mon"].node_affinity
    required = affinity.required_during_scheduling_ignored_during_execution
    return list(required.node_selector_terms[0].match_expressions[0].values)


@pytest.mark.parametrize(
    ("names", "hosts", "expected"),
    [
        (["store-1"], ["store-1.example.com"], ["store-1.example.com"]),
        (["STORE-1"], ["store-1"], ["store-1"]),
        (["store-1.example.com"], ["store-1"], ["store-1"]),
        (["store-1"], ["store-1", "store-1.example.com"], ["store-1"]),
        (["store-1"], ["store-1.a.com", "store-1.b.com"], ["store-1"]),
        (["nobody"], ["store-1"], ["nobody"]),
    ],
)
def test_a_name_selects_the_host_that_storage_nodes_would_find(names, hosts, expected):
    assert resolved_affinity_names(names, facts_with_hosts(*hosts)) == expected


def test_a_name_that_excludes_daemons_excludes_every_host_that_it_fits():
    cluster_facts = facts_with_hosts("store-1.a.com", "store-1.b.com", "store-2")

    assert resolved_affinity_names(["store-1"], cluster_facts, "NotIn") == [
        "store-1",
        "store-1.a.com",
        "store-1.b.com",
    ]


def test_labels_of_hosts_must_match_exactly():
    """Names are not resolved for Kubernetes nodes, or hosts with their own hostname label."""
    assert resolved_affinity_names(
        ["store-1"], facts_with_hosts("store-1.example.com", pods=True)
    ) == ["store-1"]
    assert resolved_affinity_names(
        ["x"], facts_with_hosts("x.example.com", labels={HOSTNAME: "y"})
    ) == ["x"]


def test_disks_of_a_host_excluded_by_its_short_name_are_left_alone():
    spec = facts.make_spec(
        mon={"count": 1},
        placement={"osd": placement_with_affinity("NotIn", "store-2")},
        storage={"useAllNodes": True, "useAllDevices": True},
    )

    plan = plan_for(spec, facts_with_hosts("store-1.example.com", "store-2.example.com"))

    disks = {change.host for change in plan.changes if change.subject.startswith("osd on")}
    assert disks == {"store-1.example.com"}


def test_a_running_mon_stays_even_if_a_short_name_now_excludes_its_host():
    cluster_facts = facts.healthy_cluster()
    full = {
        f"{name}.example.com": replace(host, name=f"{name}.example.com")
        for name, host in cluster_facts.hosts.items()
    }
    spec = facts.make_spec(
        mgr={"count": 2}, placement={"all": placement_with_affinity("NotIn", "store-a")}
    )

    plan = plan_for(spec, replace(cluster_facts, hosts=full))

    assert not [change for change in plan.changes if change.subject.startswith(("mon.", "mgr."))]


MISSING_LABEL_MESSAGE = (
    "no host has the label {}; set it with ceph_labels in the inventory, or remove spec.placement"
)


@pytest.mark.parametrize(
    ("placement", "label"),
    [
        (placement_with_affinity("In", "storage-node", key="role"), "role=storage-node"),
        (placement_with_affinity("In", "a", "b", key="role"), "role=a or b"),
        (placement_with_affinity("Exists", key=CONTROL_PLANE_LABEL), CONTROL_PLANE_LABEL),
    ],
)
def test_if_no_host_has_the_label_only_that_is_reported(placement, label):
    plan = plan_for(facts.make_spec(placement={"all": placement}), facts_with_hosts("a", "b", "c"))

    assert [(reason.code, reason.message) for reason in plan.blocked] == [
        ("HostExcluded", MISSING_LABEL_MESSAGE.format(label))
    ]


def test_in_kubernetes_the_message_says_how_to_label_a_node():
    spec = facts.make_spec(placement={"mon": placement_with_affinity("In", "x", key="role")})

    (refused,) = plan_for(
        spec, facts_with_hosts("a", "b", "c", pods=True, address="192.0.2.1")
    ).blocked

    assert refused.message.startswith("no node has the label role=x; set it with `kubectl label")


def test_a_missing_label_for_osds_alone_is_only_a_notice():
    spec = facts.make_spec(
        mon={"count": 1},
        placement={"osd": placement_with_affinity("In", "x", key="role")},
        storage={"useAllNodes": True, "useAllDevices": True},
    )

    plan = plan_for(spec, facts_with_hosts("a"))

    assert MISSING_LABEL_MESSAGE.format("role=x") in [reason.message for reason in plan.notices]
