"""Test that hosts keep the names of their mons and mgrs, whatever happens to the inventory.

An "answer" is what `ceph_members_info` reports for the host named in `item`. `FIRST_MEMBER` and
`SECOND_MEMBER` are hosts with the mon and mgr a and b, `NEW_HOST` has no daemons, and
`UNREACHABLE_MEMBER` is host one when unreachable.
"""

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.ceph_orchestrator.ceph.plugins.plugin_utils import members

from tests.fakes.members import FIRST_MEMBER, MONMAP, NEW_HOST, SECOND_MEMBER

UNREACHABLE_MEMBER = {"item": "one", "unreachable": True}
BOTH_DAEMONS = [{"id": "a"}, {"id": "b"}]


def run_placed_mons(*answers, **options):
    """Return the result of the filter `placed_mons` for these hosts."""
    return members.placed_mons(answers, {answer["item"]: "" for answer in answers}, **options)


def mons_as_text(*answers, **options):
    """Return the mons and their hosts as text, such as "a:one b:two". An unknown host is empty."""
    return " ".join(
        f"{mon['name']}:{mon['host']}" for mon in run_placed_mons(*answers, **options)["mons"]
    )


def mgrs_as_text(*answers):
    """Return the mgrs and their hosts as text, such as "a:one b:two"."""
    named = members.placed_mgrs(answers, [answer["item"] for answer in answers])
    return " ".join(sorted(f"{mgr['id']}:{host}" for host in named for mgr in named[host]))


def without_ceph(answer):
    """Return the answer of the same host without any trace of Ceph."""
    return {"item": answer["item"], "addresses": answer["addresses"]}


def without_quorum(answer):
    """Return the answer of the same host if it cannot ask a quorum for the mgrs' users."""
    return {key: value for key, value in answer.items() if key != "mgr_users"}


@pytest.mark.parametrize(
    ("answers", "expected_mons", "expected_mgrs"),
    [
        pytest.param(
            (without_ceph(SECOND_MEMBER), without_ceph(FIRST_MEMBER)),
            "a:two b:one",
            "a:two b:one",
            id="new cluster",
        ),
        pytest.param((SECOND_MEMBER, FIRST_MEMBER), "a:one b:two", "a:one b:two", id="swapped"),
        pytest.param(
            (NEW_HOST, FIRST_MEMBER, SECOND_MEMBER),
            "a:one b:two c:new",
            "a:one b:two c:new",
            id="in front",
        ),
        pytest.param((NEW_HOST, SECOND_MEMBER), "a: b:two c:new", "b:two c:new", id="removed"),
        pytest.param(
            (UNREACHABLE_MEMBER, NEW_HOST, SECOND_MEMBER),
            "a: b:two c:new",
            "b:two c:new",
            id="unreachable",
        ),
        pytest.param(
            (SECOND_MEMBER, without_ceph(FIRST_MEMBER)),
            "a:one b:two",
            "b:two c:one",
            id="installed again",
        ),
    ],
)
def test_a_host_keeps_its_names(answers, expected_mons, expected_mgrs):
    assert (mons_as_text(*answers), mgrs_as_text(*answers)) == (expected_mons, expected_mgrs)


def test_an_interrupted_run_goes_on_with_its_names():
    assert (
        mons_as_text(
            without_ceph(SECOND_MEMBER), {**FIRST_MEMBER, "monmap": {**MONMAP, "epoch": 0}}
        )
        == "a:one b:two"
    )
    assert (
        mons_as_text({**NEW_HOST, "mons": [{"id": "e"}]}, FIRST_MEMBER, SECOND_MEMBER)
        == "a:one b:two e:new"
    )


def test_commands_run_on_a_host_in_quorum():
    assert (
        run_placed_mons(NEW_HOST, without_quorum(FIRST_MEMBER), SECOND_MEMBER)["admin_host"]
        == "two"
    )
    assert run_placed_mons(NEW_HOST, without_quorum(FIRST_MEMBER))["admin_host"] == "one"


def test_doubled_mons_are_told_apart_by_their_addresses():
    assert (
        mons_as_text(
            {**SECOND_MEMBER, "mons": BOTH_DAEMONS}, {**FIRST_MEMBER, "mons": BOTH_DAEMONS}
        )
        == "a:one b:two"
    )


def test_a_host_of_another_cluster_does_not_name_the_mons():
    foreign = {**NEW_HOST, "monmap": {"fsid": "theirs", "epoch": 9, "mons": []}}
    with pytest.raises(AnsibleFilterError, match="several clusters: new to theirs"):
        mons_as_text(foreign, FIRST_MEMBER)
    assert run_placed_mons(foreign, FIRST_MEMBER, fsid=MONMAP["fsid"])["admin_host"] == "one"


@pytest.mark.parametrize(
    ("name", "answers", "why"),
    [
        (mons_as_text, (), "fill the group mons"),
        (mons_as_text, (NEW_HOST, UNREACHABLE_MEMBER), "these gave none: one"),
        (
            mons_as_text,
            ({**NEW_HOST, "mons": [{"id": "a"}]}, SECOND_MEMBER),
            "mon.a, but not its address 192.0.2.1",
        ),
        (mons_as_text, ({**NEW_HOST, "addresses": []},), "new has no address"),
        (
            mgrs_as_text,
            (FIRST_MEMBER, {**SECOND_MEMBER, "mgrs": BOTH_DAEMONS}),
            "mgr.a is on one and two",
        ),
        (mgrs_as_text, (NEW_HOST, without_quorum(SECOND_MEMBER)), "no host reaches a quorum"),
    ],
)
def test_names_are_never_guessed(name, answers, why):
    with pytest.raises(AnsibleFilterError, match=why):
        name(*answers)


@pytest.mark.parametrize(
    ("host", "ansible_host", "networks", "expected"),
    [
        ("store", "198.51.100.1", "", "198.51.100.1"),
        ("198.51.100.1", "", "", "198.51.100.1"),
        ("store", "", "", "192.0.2.1"),
        ("store", "store.example.org", "", "192.0.2.1"),
        ("store", "203.0.113.9", "", "192.0.2.1"),
        ("store", "", "203.0.113.0/24, 2001:db8::/64", "2001:db8::1"),
    ],
)
def test_a_new_mon_gets_an_address_of_its_host(host, ansible_host, networks, expected):
    answer = {"item": host, "addresses": ["192.0.2.1", "198.51.100.1", "2001:db8::1"]}
    (mon,) = members.placed_mons([answer], {host: ansible_host}, "", networks)["mons"]
    assert mon["address"] == expected
