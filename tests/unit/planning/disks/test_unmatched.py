"""Node and device names in the storage section are reported if they match nothing.

The device list cannot show such names.

`facts.healthy_cluster()` has osd.0 to osd.2 on store-a to store-c. In `BARE_FACTS`, store-b has no
disks and store-c is unreachable.
"""

from dataclasses import replace

from orchestrator import planning
from tests.fakes import facts

BARE_FACTS = facts.with_changes(
    facts.healthy_cluster(),
    replace(facts.healthy_cluster().hosts["store-b"], devices=()),
    facts.unreachable_host("store-c"),
)


def unmatched_notices(seen, **storage):
    """Return (code, host, message) for everything in `storage` that matches nothing."""
    survey, _ = planning.survey(facts.make_spec(storage=storage), seen)
    return [(reason.code, reason.host, reason.message) for reason in planning.unmatched(survey)]


def test_a_node_name_that_fits_no_host_is_reported_with_the_known_ones():
    nodes = [{"name": "store-x"}, {"name": "store-a"}]

    assert unmatched_notices(facts.healthy_cluster(), nodes=nodes, useAllDevices=True) == [
        (
            "NodeNotFound",
            None,
            (
                "storage.nodes names store-x, and the inventory has no such host for OSDs; it has "
                "store-a, store-b, store-c"
            ),
        )
    ]


def test_a_node_name_that_fits_two_hosts_is_reported():
    twins = [facts.host(f"store-a.{zone}.net", devices=(facts.disk("sdb"),)) for zone in "xy"]
    cluster_facts = facts.with_changes(facts.empty_hosts(), *twins)

    assert [
        code for code, _, _ in unmatched_notices(cluster_facts, nodes=[{"name": "store-a"}])
    ] == ["AmbiguousNode"]


def test_a_missing_device_is_reported_for_hosts_that_answered():
    nodes = [{"name": f"store-{name}", "devices": [{"name": "sdz"}]} for name in "abc"]

    assert unmatched_notices(BARE_FACTS, nodes=nodes) == [
        ("DeviceNotFound", "store-a", "no device of this host is named sdz"),
        ("NoDevices", "store-b", "no device of this host is used: it has no block devices"),
        ("DeviceNotFound", "store-b", "no device of this host is named sdz"),
    ]


def test_nothing_is_reported_if_every_name_fits():
    assert (
        unmatched_notices(facts.healthy_cluster(), useAllNodes=True, devices=[{"name": "sdb"}])
        == []
    )
