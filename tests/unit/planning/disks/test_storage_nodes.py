"""Test which host an entry of `storage.nodes` means.

In the result, `selectors` has the rules for the disks of each matched host. `ambiguous_entries` has
messages about ambiguous entries, and `unmatched_entries` about entries that match no host.
"""

import pytest

from orchestrator.planning.disks import storage_nodes
from tests.fakes import facts


def assign_nodes(names, *hosts):
    """Match the `names` in storage.nodes with the inventory's `hosts`."""
    spec = facts.make_spec(storage={"nodes": [{"name": name} for name in names]})
    return storage_nodes.assign(spec, [facts.host(name, addresses=()) for name in hosts])


@pytest.mark.parametrize(
    ("node", "name", "same"),
    [
        ("store-a", "store-a", True),
        ("STORE-A", "store-a", True),
        ("store-a", "Store-A", True),
        ("store-a.example.net", "store-a", True),
        ("Store-A", "store-a.example.net", True),
        ("store-b", "store-a", False),
        ("store-a.example.net", "store-a.example.org", False),
        ("store", "store-a", False),
        ("192", "192.0.2.1", False),
        ("192.0.2.1", "192.0.2.1", True),
    ],
)
def test_a_node_is_found_by_its_short_or_full_name_in_any_case(node, name, same):
    assignment = assign_nodes([node], name)

    assert list(assignment.selectors) == ([name] if same else [])
    assert [reason.code for reason in assignment.unmatched_entries] == (
        [] if same else ["NodeNotFound"]
    )


def test_a_short_name_that_fits_two_hosts_is_refused():
    assignment = assign_nodes(
        ["store-a", "store-b"], "store-a.x.net", "store-a.y.net", "store-b.x.net"
    )

    assert list(assignment.selectors) == ["store-b.x.net"]
    (reason,) = assignment.ambiguous_entries
    assert reason.code == "AmbiguousNode"
    assert reason.message == (
        "storage.nodes names store-a, and the inventory has store-a.x.net, store-a.y.net; write "
        "the full name of the one that is meant. No disk of such a host is used until then"
    )


def test_an_exact_name_is_not_ambiguous():
    assignment = assign_nodes(["store-a"], "store-a", "store-a.example.net")

    assert list(assignment.selectors) == ["store-a"]
    assert assignment.ambiguous_entries == ()


def test_two_names_for_one_host_are_refused():
    assignment = assign_nodes(["store-a", "store-a.example.net"], "store-a", "store-b")

    assert assignment.selectors == {}
    assert [reason.code for reason in assignment.ambiguous_entries] == ["AmbiguousNode"]


def test_an_unknown_name_is_reported_with_the_known_ones():
    (reason,) = assign_nodes(
        ["ip-10-0-0-7"], *(f"store-{letter}" for letter in "abcdefghij")
    ).unmatched_entries

    assert reason.message == (
        "storage.nodes names ip-10-0-0-7, and the inventory has no such host for OSDs; it has "
        "store-a, store-b, store-c, store-d, store-e, store-f, store-g, store-h and 2 more"
    )


def test_all_nodes_share_one_selector():
    hosts = [facts.host("store-a"), facts.host("store-b")]

    assignment = storage_nodes.assign(facts.make_spec(), hosts)

    assert list(assignment.selectors) == ["store-a", "store-b"]
    assert assignment.selectors["store-a"] is assignment.selectors["store-b"]
