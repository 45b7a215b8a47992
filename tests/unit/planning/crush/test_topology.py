"""Host labels set the CRUSH location of a new host, but not of a host already in the map."""

from dataclasses import replace

import pytest

from orchestrator.planning.crush import topology
from orchestrator.planning.crush.crush_names import Buckets
from tests.fakes import facts

ZONE, RACK = "topology.kubernetes.io/zone", "topology.rook.io/rack"


def host(name, **labels):
    """Return the host store-NAME with these topology labels (`zone`, `rack`)."""
    keys = {"zone": ZONE, "rack": RACK}
    return facts.host(f"store-{name}", labels={keys[key]: value for key, value in labels.items()})


def make_buckets(*given, **there):
    """Return `Buckets` for these hosts. `a={"rack": "r9"}` puts store-a into the CRUSH map."""
    known = {f"store-{name}": {"root": "default", **place} for name, place in there.items()}
    cluster_facts = facts.with_changes(
        facts.empty_hosts(), *given, cluster=facts.ceph_state(crush_hosts=known)
    )
    return Buckets(facts=cluster_facts)


def test_a_new_host_is_placed_by_its_labels_in_rooks_order_and_names():
    labelled_host = host("a", zone="eu.1", rack="r1")

    location = topology.location(facts.make_spec(), make_buckets(labelled_host), labelled_host)

    assert location == "root=default host=store-a rack=r1 zone=eu-1"


def test_every_level_of_rook_is_known_widest_first():
    assert list(topology.LEVELS.items())[:3] == [
        ("region", "topology.kubernetes.io/region"),
        ("zone", "topology.kubernetes.io/zone"),
        ("datacenter", "topology.rook.io/datacenter"),
    ]
    assert list(topology.LEVELS)[3:] == ["room", "pod", "pdu", "row", "rack", "chassis"]


def test_a_known_host_keeps_its_place_and_the_command_to_move_it_is_named():
    labelled_host = host("a", zone="x", rack="r1")
    buckets = make_buckets(labelled_host, a={"rack": "r9"})

    assert (
        topology.location(facts.make_spec(), buckets, labelled_host)
        == "root=default host=store-a rack=r9"
    )
    (notice,) = topology.notices(facts.make_spec(), buckets)
    assert (notice.code, notice.host) == ("TopologyDiffers", "store-a")
    assert notice.message == (
        "its labels say zone=x rack=r1, but its OSDs are elsewhere in the CRUSH map; they stay "
        "there. `ceph osd crush move store-a root=default zone=x rack=r1` moves them, and "
        "`orchestrator what-if --move 'store-a root=default zone=x rack=r1'` says what that does "
        "to the data"
    )


def test_a_host_that_agrees_with_its_labels_or_has_none_needs_no_notice():
    hosts = (host("a", rack="r1"), host("b"))
    buckets = make_buckets(*hosts, a={"rack": "r1"}, b={"rack": "r7"})

    assert list(topology.notices(facts.make_spec(), buckets)) == []


def conflict_messages(*given, **there):
    """Return a message for each host whose labels conflict.

    The arguments are those of `make_buckets`.
    """
    return topology.conflicts(facts.make_spec(), make_buckets(*given, **there))


def test_racks_of_the_same_name_in_two_zones_are_refused_on_the_later_host():
    hosts = (host("a", zone="x", rack="r1"), host("b", zone="y", rack="r1"), host("c", zone="y"))

    assert conflict_messages(*hosts) == {
        "store-b": "its labels put rack r1 into zone y, and others into x"
    }


def test_a_name_cannot_belong_to_two_levels():
    assert conflict_messages(host("a", zone="x"), host("b", rack="x")) == {
        "store-b": "its labels call a rack x, and that is the name of a zone already"
    }
    assert conflict_messages(host("a", rack="default")) == {
        "store-a": "its labels call a rack default, and that is the name of a root already"
    }
    assert conflict_messages(host("a", rack="store-a")) == {
        "store-a": "its labels call a rack store-a, and that is the name of a host already"
    }
    assert list(conflict_messages(host("a", zone="x", rack="x"))) == ["store-a"]


def test_the_map_wins_over_labels_and_a_host_in_it_is_never_refused():
    hosts = (host("a", zone="x", rack="r1"), host("b", zone="x"))

    assert conflict_messages(*hosts, b={"rack": "r1", "zone": "y"}) == {
        "store-a": "its labels put rack r1 into zone x, and others into y"
    }


def test_a_host_in_conflict_gets_no_osd():
    labelled_host = replace(host("d", rack="default"), devices=(facts.disk("sdc"),))
    cluster_facts = facts.with_changes(facts.healthy_cluster(), labelled_host)
    storage = {"useAllNodes": True, "useAllDevices": True}

    survey = facts.planner_context(cluster_facts, storage=storage).disk_inventory

    why = "its labels call a rack default, and that is the name of a root already"
    assert survey.exclusion_reason(labelled_host) == why
    assert survey.decisions["store-d"][0].code == "HostNotSelected"


def test_the_message_names_the_two_levels_that_share_a_name():
    labelled_host = host("a", zone="x", rack="x")
    labels = {**labelled_host.labels, "topology.kubernetes.io/region": "r"}
    assert conflict_messages(replace(labelled_host, labels=labels)) == {
        "store-a": "its labels call a zone x, and that is the name of a rack already"
    }
    assert conflict_messages(host("a", zone="x"), host("b", zone="x", rack="x")) == {
        "store-b": "its labels call a zone x, and that is the name of a rack already"
    }


@pytest.mark.parametrize("line", ["host=a root=b", "host=a;root=b", '"host=a,\troot=b"'])
def test_a_location_is_split_as_ceph_splits_it(line):
    assert topology.parse_location(line) == {"host": "a", "root": "b"}
