"""Test how hosts are matched to CRUSH buckets, whatever their inventory names are.

`places` gives the CRUSH host bucket of each OSD, as `{host: {OSD id: bucket}}`.
`Buckets.bucket_name` returns the bucket that a host has or will get, and
`Buckets.buckets_with_osds` those that hold its OSDs.
"""

from dataclasses import replace

from orchestrator.planning.crush.crush_names import Buckets
from tests.fakes import crush, facts


def buckets_in_map(places, *, running=True, extra_hosts=(), **ceph_fields):
    """Return the bucket of each host that is in the CRUSH map."""
    hosts = [crush.host_with_osds(name, osds, running=running) for name, osds in places.items()]
    cluster_facts = crush.facts_with_crush_map(
        *hosts, *extra_hosts, places=places, up=running, **ceph_fields
    )
    return dict(Buckets(facts=cluster_facts).bucket_by_host)


def test_a_host_with_a_full_name_is_found_by_the_short_name_of_its_bucket():
    places = {"ceph-1.example.test": {0: "ceph-1"}, "ceph-2.example.test": {1: "ceph-2"}}

    for running in (True, False):
        bucket_by_host = buckets_in_map(places, running=running)
        assert bucket_by_host == {"ceph-1.example.test": "ceph-1", "ceph-2.example.test": "ceph-2"}


def test_buckets_with_whole_names_stay_with_their_hosts():
    assert buckets_in_map({"ceph-1.example.com": {0: "ceph-1-example-com"}}) == {
        "ceph-1.example.com": "ceph-1-example-com"
    }


def test_a_bucket_with_an_unrelated_name_is_found_by_its_osds():
    places = {"ceph-1": {0: "hall-7-left"}}
    empty_buckets = {"hall-7-left": {"root": "default"}, "ceph-1": {"root": "default"}}

    assert buckets_in_map(places) == {"ceph-1": "hall-7-left"}
    assert buckets_in_map(places, running=False, crush_hosts=empty_buckets) == {
        "ceph-1": "hall-7-left"
    }


def test_a_host_without_osds_has_the_bucket_that_only_fits_its_name():
    empty_buckets = {"store-x": {"root": "default"}}
    host = facts.host("Store-X.example.test")

    assert buckets_in_map({}, extra_hosts=(host,), crush_hosts=empty_buckets) == {
        "Store-X.example.test": "store-x"
    }
    assert (
        buckets_in_map({}, extra_hosts=(host, facts.host("store-x.dc2")), crush_hosts=empty_buckets)
        == {}
    )


def test_a_disk_from_another_host_does_not_bring_its_bucket():
    old_host = crush.host_with_osds("store-a", {})
    new_host = crush.host_with_osds("store-b", {0: "store-a"}, running=False)
    places = {"store-b": {0: "store-a"}}

    with_old_host = Buckets(
        facts=crush.facts_with_crush_map(old_host, new_host, places=places, up=False)
    )
    without_old_host = Buckets(facts=crush.facts_with_crush_map(new_host, places=places, up=False))

    assert with_old_host.bucket_by_host == {"store-a": "store-a"}
    assert with_old_host.buckets_with_osds(new_host) == frozenset()
    assert without_old_host.bucket_by_host == {"store-b": "store-a"}, (
        "the machine was replaced: nothing moves"
    )


def test_a_new_host_gets_a_name_of_the_same_kind_as_the_others():
    new = facts.host("ceph-9.example.test")

    for bucket, expected in (("ceph-1", "ceph-9"), ("ceph-1-example-test", "ceph-9-example-test")):
        places = {"ceph-1.example.test": {0: bucket}}
        host = crush.host_with_osds("ceph-1.example.test", {0: bucket})
        assert (
            Buckets(facts=crush.facts_with_crush_map(host, new, places=places)).bucket_name(new)
            == expected
        )


def test_new_hosts_with_the_same_short_name_get_their_whole_names():
    host = crush.host_with_osds("b.dc1", {0: "b"})
    new = [facts.host("a.dc1"), facts.host("a.dc2")]
    buckets = Buckets(facts=crush.facts_with_crush_map(host, *new, places={"b.dc1": {0: "b"}}))

    assert [buckets.bucket_name(new_host) for new_host in new] == ["a-dc1", "a-dc2"]
    assert buckets.hosts_sharing_a_bucket == {}


def test_a_node_keeps_its_own_bucket_beside_those_of_osds_on_claims():
    node = crush.host_with_osds("node-1.example.test", {0: "set1-data-0"}, pods=True)
    buckets = Buckets(facts=crush.facts_with_crush_map(node, places={"node-1": {0: "set1-data-0"}}))

    assert buckets.bucket_name(node) == "node-1-example-test"
    assert buckets.hosts_sharing_a_bucket == {}


def shared_bucket_messages(*hosts, places=None):
    """Return a message for each host whose next OSD would land in another host's bucket."""
    return Buckets(
        facts=crush.facts_with_crush_map(*hosts, places=places or {})
    ).hosts_sharing_a_bucket


def test_if_two_names_become_one_the_later_host_is_refused():
    why = (
        "its OSDs would be in store-a of the CRUSH map, and that is the host store.a; "
        "give one of the two another name in the inventory"
    )
    assert shared_bucket_messages(facts.host("store.a"), facts.host("store-a")) == {"store-a": why}
    assert list(shared_bucket_messages(facts.host("store-a"), facts.host("STORE-A"))) == ["STORE-A"]
    assert shared_bucket_messages(facts.host("a.dc1"), facts.host("a.dc2")) == {}


def test_a_host_in_the_map_keeps_its_name_even_if_it_comes_later():
    mapped_host = crush.host_with_osds("store-a", {0: "store-a"})

    assert list(
        shared_bucket_messages(
            facts.host("store.a"), mapped_host, places={"store-a": {0: "store-a"}}
        )
    ) == ["store.a"]


def test_two_hosts_in_one_bucket_are_told_how_to_separate():
    places = {"a.dc1": {0: "a"}, "a.dc2": {1: "a"}}
    hosts = [crush.host_with_osds(name, osds) for name, osds in places.items()]

    assert shared_bucket_messages(*hosts, places=places) == {
        "a.dc2": "its OSDs are in a of the CRUSH map, and that is the host a.dc1; "
        "`ceph osd crush set osd.N WEIGHT root=default host=a-dc2` gives each another place"
    }


def test_without_an_answer_of_ceph_no_bucket_is_known():
    assert Buckets(facts=replace(facts.healthy_cluster(), cluster=None)).bucket_by_host == {}
