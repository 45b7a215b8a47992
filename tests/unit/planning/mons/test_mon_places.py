"""Test the hosts of existing and new mons. A member of the monmap is never forgotten.

In the result of `locate`, `existing` mons exist, `missing` ones will be created, `recreated` ones
lost their data, and `removed` ones will leave the monmap. `FRESH` is the identity of a new cluster,
and `KNOWN_IDENTITY` that of an existing one. A mon with `monmap_epoch=0` was never in quorum.
"""

from dataclasses import replace

import pytest

from orchestrator.model.daemons.packages import Packages
from orchestrator.model.facts import DaemonType, MonMember, PutAside
from orchestrator.planning.identity.identity import Fresh, Known
from orchestrator.planning.mons.mon_places import locate
from tests.fakes import facts
from tests.fakes.plans import plan_for

KNOWN_IDENTITY, FRESH = Known(fsid=facts.OUR_FSID), Fresh(fsid=None)
EMPTY_HOSTS = facts.empty_hosts("store-a", "store-b", "store-c")


def mon_tuples(mons):
    """Return (name, host, address) for each mon."""
    return [(mon.name, mon.host, mon.address) for mon in mons]


def locate_mons(found, identity=KNOWN_IDENTITY, **mon):
    """Return the existing and planned mons for the facts `found`. `mon` is spec.mon."""
    return locate(facts.make_spec(mon=mon), found, identity)


def test_the_mons_of_a_new_cluster_are_placed_in_the_order_of_the_inventory():
    mon_layout = locate_mons(EMPTY_HOSTS, FRESH, count=3)

    assert mon_layout.is_new_cluster
    assert mon_tuples(mon_layout.missing) == [
        ("a", "store-a", "192.0.2.1"),
        ("b", "store-b", "192.0.2.2"),
        ("c", "store-c", "192.0.2.3"),
    ]


def test_mons_are_only_placed_in_the_public_network():
    hosts = [
        replace(host, addresses=(*host.addresses, f"198.51.100.{number}/24"))
        for number, host in enumerate(EMPTY_HOSTS.hosts.values(), start=1)
    ]
    spec = facts.make_spec(network={"addressRanges": {"public": ["198.51.100.0/24"]}})

    mon_layout = locate(spec, facts.with_changes(EMPTY_HOSTS, *hosts), FRESH)

    assert [mon.address for mon in mon_layout.missing] == [f"198.51.100.{n}" for n in (1, 2, 3)]


@pytest.mark.parametrize(
    ("count", "multiple", "message"),
    [
        (5, False, "cannot start 5 mons on 3 node(s) when allowMultiplePerNode is false; "),
    ],
)
def test_too_few_hosts_are_refused_in_rooks_words(count, multiple, message):
    mon_layout = locate_mons(EMPTY_HOSTS, FRESH, count=count, allowMultiplePerNode=multiple)

    assert [reason.code for reason in mon_layout.blocked] == ["MonPlacement"]
    assert mon_layout.blocked[0].message.startswith(message)
    assert mon_layout.wanted == ()


@pytest.mark.parametrize(
    ("values", "count", "code", "text"),
    [
        ({"binaries": ("ceph-osd",)}, 5, "MissingPackage", "install the package ceph-mon"),
        ({"addresses": ("127.0.0.1/8",)}, 3, "NoAddress", "has no address for a mon"),
    ],
)
def test_a_host_that_cannot_have_a_mon_is_named_with_the_reason(values, count, code, text):
    unfit = replace(EMPTY_HOSTS.hosts["store-b"], **values)

    mon_layout = locate_mons(facts.with_changes(EMPTY_HOSTS, unfit), FRESH, count=count)

    assert [(reason.code, reason.host) for reason in mon_layout.blocked] == [
        ("MonPlacement", None),
        (code, "store-b"),
    ]
    assert text in mon_layout.blocked[1].message


def test_hosts_are_not_called_too_few_if_a_package_would_do():
    unfit = replace(
        EMPTY_HOSTS.hosts["store-b"], binaries=("ceph-osd",), packages=Packages(manager="apt")
    )

    (why,) = locate_mons(facts.with_changes(EMPTY_HOSTS, unfit), FRESH, count=3).blocked

    assert why.message == (
        "ceph-mon is not installed; install the package ceph-mon, or set ceph_packages: managed "
        "in the inventory"
    )


def test_an_interrupted_creation_keeps_its_places():
    begun = replace(EMPTY_HOSTS.hosts["store-b"], daemons=(facts.mon("b", monmap_epoch=0),))

    mon_layout = locate_mons(facts.with_changes(EMPTY_HOSTS, begun), FRESH, count=3)

    assert mon_layout.is_new_cluster
    assert [mon.name for mon in mon_layout.existing] == ["b"]
    assert [mon.name for mon in mon_layout.missing] == ["a", "c"]


def test_a_creation_whose_places_changed_is_refused_with_a_remedy():
    begun = replace(EMPTY_HOSTS.hosts["store-b"], daemons=(facts.mon("a", monmap_epoch=0),))

    mon_layout = locate_mons(facts.with_changes(EMPTY_HOSTS, begun), FRESH, count=3)

    assert [(reason.code, reason.host) for reason in mon_layout.blocked] == [
        ("InterruptedCreation", "store-b")
    ]
    assert "remove /var/lib/ceph/mon/ceph-a there" in mon_layout.blocked[0].message
    assert mon_layout.wanted == ()


def test_members_of_the_monmap_stay_whatever_happens_to_their_hosts():
    mon_layout = locate_mons(
        facts.with_changes(facts.healthy_cluster(), facts.unreachable_host("store-c")), count=3
    )

    assert mon_tuples(mon_layout.existing) == [
        ("a", "store-a", "192.0.2.1"),
        ("b", "store-b", "192.0.2.2"),
        ("c", None, "192.0.2.3"),
    ]
    assert mon_layout.missing == ()


def test_new_mons_go_to_hosts_without_one_and_get_new_letters():
    grown = facts.with_changes(
        facts.healthy_cluster(), facts.host("store-d"), facts.host("store-e")
    )

    mon_layout = locate_mons(grown, count=5)

    assert mon_tuples(mon_layout.missing) == [
        ("d", "store-d", "192.0.2.4"),
        ("e", "store-e", "192.0.2.5"),
    ]


def kept_data_folders(*names):
    """Return the data folders of removed mons, which were renamed and kept."""
    return tuple(PutAside(type=DaemonType.MON, id=name, fsid=facts.OUR_FSID) for name in names)


def test_the_id_of_a_removed_mon_is_not_used_again():
    grown = facts.with_changes(
        facts.healthy_cluster(), facts.host("store-d", put_aside=kept_data_folders("d", "g"))
    )

    assert mon_tuples(locate_mons(grown, count=4).missing) == [("h", "store-d", "192.0.2.4")]


def test_several_mons_on_a_host_have_different_ports():
    mon_layout = locate_mons(
        facts.empty_hosts("store-a", "store-b"), FRESH, count=5, allowMultiplePerNode=True
    )

    assert [(mon.name, mon.host, mon.addrs) for mon in mon_layout.missing] == [
        ("a", "store-a", "[v2:192.0.2.1:3300,v1:192.0.2.1:6789]"),
        ("b", "store-b", "[v2:192.0.2.2:3300,v1:192.0.2.2:6789]"),
        ("c", "store-a", "[v2:192.0.2.1:3301,v1:192.0.2.1:6790]"),
        ("d", "store-b", "[v2:192.0.2.2:3301,v1:192.0.2.2:6790]"),
        ("e", "store-a", "[v2:192.0.2.1:3302,v1:192.0.2.1:6791]"),
    ]


def test_mons_that_only_use_the_new_messenger_have_no_old_port():
    spec = facts.make_spec(network={"connections": {"requireMsgr2": True}})

    mon_layout = locate(spec, EMPTY_HOSTS, FRESH)

    assert [mon.addrs for mon in mon_layout.missing][:1] == ["[v2:192.0.2.1:3300]"]


def test_addresses_that_several_hosts_have_are_not_used_for_mons():
    bridge = "10.88.0.1/16"
    hosts = [
        replace(host, addresses=(bridge, *host.addresses)) for host in EMPTY_HOSTS.hosts.values()
    ]

    mon_layout = locate_mons(facts.with_changes(EMPTY_HOSTS, *hosts), FRESH, count=3)

    assert [mon.address for mon in mon_layout.missing] == ["192.0.2.1", "192.0.2.2", "192.0.2.3"]
    twin = replace(EMPTY_HOSTS.hosts["store-b"], addresses=("192.0.2.1/24",))
    mon_layout = locate_mons(facts.with_changes(EMPTY_HOSTS, twin), FRESH, count=2)
    assert [(reason.code, reason.host) for reason in mon_layout.blocked[1:]] == [
        ("NoAddress", "store-a"),
        ("NoAddress", "store-b"),
    ]


def test_mons_of_both_families_are_refused_unless_both_are_wanted():
    six = replace(EMPTY_HOSTS.hosts["store-b"], addresses=("2001:db8::2/64",))
    cluster_facts = facts.with_changes(EMPTY_HOSTS, six)

    assert [reason.code for reason in locate_mons(cluster_facts, FRESH).blocked] == [
        "MixedFamilies"
    ]
    dual = locate(facts.make_spec(network={"dualStack": True}), cluster_facts, FRESH)
    assert [mon.address for mon in dual.missing] == ["192.0.2.1", "2001:db8::2", "192.0.2.3"]
    single = locate(
        facts.make_spec(mon={"count": 1}, network={"ipFamily": "IPv6"}), cluster_facts, FRESH
    )
    assert [mon.addrs for mon in single.missing] == [
        "[v2:[2001:db8::2]:3300,v1:[2001:db8::2]:6789]"
    ]


def test_more_mons_than_hosts_are_refused_and_existing_ones_stay():
    mon_layout = locate_mons(facts.healthy_cluster(), count=5)

    assert len(mon_layout.existing) == 3
    assert [reason.code for reason in mon_layout.blocked] == ["MonPlacement"]


def test_three_mons_can_become_two_but_not_one():
    mon_layout = locate_mons(facts.healthy_cluster(), count=1)

    assert [mon.name for mon in mon_layout.existing] == ["a", "b"]
    assert [mon.name for mon in mon_layout.removed] == ["c"]
    assert [reason.code for reason in mon_layout.notices] == ["MonSurplus"]


def test_a_member_whose_host_has_no_data_is_created_again_there():
    wiped = replace(facts.healthy_cluster().hosts["store-b"], daemons=())

    mon_layout = locate_mons(facts.with_changes(facts.healthy_cluster(), wiped), count=3)

    assert mon_tuples(mon_layout.recreated) == [("b", "store-b", "192.0.2.2")]
    assert [mon.name for mon in mon_layout.existing] == ["a", "c"]


def test_a_member_without_an_address_is_on_no_host():
    members = (*facts.ceph_state().mons, MonMember(name="x", rank=3))
    view = facts.ceph_state(mons=members)

    mon_layout = locate_mons(facts.with_changes(facts.healthy_cluster(), cluster=view), count=3)

    assert mon_tuples(mon_layout.existing)[-1] == ("x", None, "")
    assert mon_layout.missing == ()


@pytest.mark.parametrize(("odd", "stops"), [("a", False), ("ab", True), ("abc", True)])
def test_mons_with_unreadable_addresses_are_not_removed_from_ceph_conf(odd, stops):
    """`odd` names the mons with an unreadable address; `stops` is whether the plan is blocked."""
    members = tuple(
        replace(mon, addrs=("odd",)) if mon.name in odd else mon for mon in facts.ceph_state().mons
    )
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(mons=members)
    )

    plan = plan_for(facts.make_spec(mgr={"count": 2}), cluster_facts)

    assert ([reason.code for reason in plan.blocked] == ["MonmapUnreadable"]) is stops
    assert (plan.steps == ()) is stops
    if stops:
        named = ", ".join(f"mon.{name}" for name in odd)
        assert plan.blocked[0].message == (
            f"the monmap has no address for {named} that can be read; nothing is changed: look at "
            "`ceph mon dump`"
        )


def test_without_a_quorum_the_newest_monmap_names_the_members():
    old = facts.MONMAP[:1]
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.MON, monmap=old, monmap_epoch=1
    )

    mon_layout = locate_mons(replace(cluster_facts, cluster=None), count=3)

    assert [mon.name for mon in mon_layout.existing] == ["a", "b", "c"]


def test_names_of_mons_that_others_have_created_are_kept():
    members = tuple(
        MonMember(name=f"store-{mon.name}", rank=rank, addrs=(f"v2:{mon.address}:3300/0",))
        for rank, mon in enumerate(facts.MONS)
    )
    cluster_facts = facts.healthy_cluster()
    for letter in "abc":
        cluster_facts = facts.with_daemon_fields(
            cluster_facts, f"store-{letter}", DaemonType.MON, id=f"store-{letter}"
        )
    named = facts.ceph_state(mons=members, quorum_names=tuple(mon.name for mon in members))
    cluster_facts = facts.with_changes(cluster_facts, facts.host("store-d"), cluster=named)

    mon_layout = locate_mons(cluster_facts, count=4)

    assert [mon.name for mon in mon_layout.existing] == ["store-a", "store-b", "store-c"]
    assert mon_tuples(mon_layout.missing) == [("a", "store-d", "192.0.2.4")]
