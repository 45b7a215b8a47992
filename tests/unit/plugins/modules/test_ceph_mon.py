"""A mon is removed from the monmap only if a majority and at least two mons remain.

In the result, `outside` names a mon with new addresses that is not in quorum again yet.
"""

import errno
import itertools

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_mon

from tests.unit.plugins.modules.conftest import Answer, timeout_answer


@pytest.fixture(autouse=True)
def instant_elections(ceph) -> None:
    """Make every quorum status report a new election in which all mons took part."""
    epochs = itertools.count(2, 2)
    ceph.answers["quorum_status"] = lambda: {
        "election_epoch": next(epochs),
        "quorum_names": list("abcde"),
    }


def mon_dump(names: str, quorum: str) -> dict[str, object]:
    """Return a `mon dump`. Each letter of `names` is a mon, and those in `quorum` are in quorum."""
    ranks = {name: rank for rank, name in enumerate(names)}
    return {
        "mons": [
            {"name": name, "rank": rank, "public_addrs": addrs(rank)}
            for name, rank in ranks.items()
        ],
        "quorum": [ranks[name] for name in quorum],
    }


def write_commands(ceph) -> list[tuple[str, dict[str, object]]]:
    """Return the commands that changed something."""
    return [sent for sent in ceph.changes() if sent[0] != "quorum_status"]


def addrs(rank: int) -> dict[str, object]:
    """Return the v2 and v1 addresses of the mon with this rank."""
    both = (("v2", 3300), ("v1", 6789))
    return {"addrvec": [{"type": kind, "addr": f"192.0.2.{rank}:{port}"} for kind, port in both]}


def absent_mons(*names: str) -> list[dict[str, str]]:
    """Return the module's `mons` that remove these mons. The default state is `absent`."""
    return [{"name": name} for name in names]


def test_a_mon_is_removed_from_the_map(run_module, ceph) -> None:
    ceph.answers["mon dump"] = mon_dump("abcd", "abcd")
    result = run_module(ceph_mon, mons=absent_mons("d", "x"))
    assert (result["changed"], result["removed"]) == (True, ["d"])
    assert write_commands(ceph) == [("mon rm", {"name": "d"})]
    assert result["diff"]["after"] == {"mons": ["a", "b", "c"]}


def test_a_missing_mon_needs_no_removal(run_module, ceph) -> None:
    ceph.answers["mon dump"] = mon_dump("ab", "ab")
    assert not run_module(ceph_mon, mons=absent_mons("x"))["changed"]
    assert write_commands(ceph) == []


def test_check_mode_removes_nothing(run_module, ceph) -> None:
    ceph.answers["mon dump"] = mon_dump("abc", "abc")
    assert run_module(ceph_mon, check=True, mons=absent_mons("c"))["removed"] == ["c"]
    assert write_commands(ceph) == []


FEW = "{} would stay"
NO_MAJORITY_MESSAGE = "of those that stay ({}) only {} would be in quorum, which is no majority"


@pytest.mark.parametrize(
    ("mons", "gone", "text"),
    [
        (mon_dump("ab", "ab"), "b", FEW.format("1 of 2")),
        (mon_dump("abc", "abc"), "bc", FEW.format("1 of 3")),
        (mon_dump("a", "a"), "a", FEW.format("0 of 1")),
        (mon_dump("abc", "ab"), "b", NO_MAJORITY_MESSAGE.format("a, c", "a")),
        (mon_dump("abcde", "abc"), "c", NO_MAJORITY_MESSAGE.format("a, b, d, e", "a, b")),
    ],
)
def test_a_removal_that_would_cost_the_majority_is_refused(
    run_module, ceph, mons, gone, text
) -> None:
    ceph.answers["mon dump"] = mons
    for check in (True, False):
        message = run_module(ceph_mon, check=check, mons=absent_mons(*gone))["msg"]
        assert message == f"refused to remove mon {', '.join(gone)}: {text}"
    assert write_commands(ceph) == []


@pytest.mark.parametrize(
    ("names", "quorum", "gone"), [("abcd", "abc", "c"), ("abcd", "abc", "d"), ("abc", "ab", "c")]
)
def test_a_removal_that_leaves_a_majority_is_allowed(run_module, ceph, names, quorum, gone) -> None:
    ceph.answers["mon dump"] = mon_dump(names, quorum)
    assert run_module(ceph_mon, mons=absent_mons(gone))["removed"] == [gone]


NEW = "[v2:192.0.2.0:3300]"


def present_mons(addresses: str) -> list[dict[str, str]]:
    """Return the module's `mons` that give mon.a these addresses."""
    return [{"name": "a", "state": "present", "addrs": addresses}]


def test_different_addresses_are_changed(run_module, ceph) -> None:
    ceph.answers["mon dump"] = mon_dump("abc", "abc")
    result = run_module(ceph_mon, mons=present_mons(NEW))
    assert (result["changed"], result["readdressed"]) == (True, ["a"])
    assert write_commands(ceph) == [("mon set-addrs", {"name": "a", "addrs": NEW})]
    assert result["diff"]["before"]["a"] == "[v2:192.0.2.0:3300,v1:192.0.2.0:6789]"
    assert result["diff"]["after"]["a"] == NEW


def test_no_other_address_is_changed_while_a_mon_is_out_of_quorum(
    run_module, ceph, monkeypatch
) -> None:
    monkeypatch.setattr(ceph_mon, "_REJOIN_SECONDS", 0.2)
    ceph.answers["mon dump"] = mon_dump("abc", "abc")
    epochs = itertools.count()
    ceph.answers["quorum_status"] = lambda: {
        "election_epoch": next(epochs),
        "quorum_names": ["b", "c"],
    }
    both = [*present_mons(NEW), {"name": "b", "state": "present", "addrs": "[v2:192.0.2.1:3300]"}]

    result = run_module(ceph_mon, mons=both, wait=5)

    assert (result["readdressed"], result["outside"]) == (["a"], ["a"])
    assert write_commands(ceph) == [("mon set-addrs", {"name": "a", "addrs": NEW})]


def test_a_change_without_an_answer_succeeds_if_the_quorum_returns(run_module, ceph) -> None:
    ceph.answers["mon dump"] = mon_dump("abc", "abc")
    epochs = itertools.count()
    ceph.answers["quorum_status"] = lambda: {
        "election_epoch": next(epochs),
        "quorum_names": ["a", "b", "c"],
    }
    ceph.answers["mon set-addrs"] = CephError(errno.ETIMEDOUT, "mon set-addrs: timed out")
    assert run_module(ceph_mon, mons=present_mons(NEW), wait=5)["readdressed"] == ["a"]


def test_a_change_of_addresses_fails_if_the_others_lose_the_quorum(run_module, ceph) -> None:
    ceph.answers["mon dump"] = mon_dump("abc", "abc")
    epochs = itertools.count()
    ceph.answers["quorum_status"] = lambda: {
        "election_epoch": next(epochs),
        "quorum_names": ["a", "b"],
    }
    message = run_module(ceph_mon, mons=present_mons(NEW), wait=0.2)["msg"]
    assert message == "after mon set-addrs a not in quorum: ['mon.c']"


@pytest.mark.parametrize(
    "mons",
    [
        present_mons("[v1:192.0.2.0:6789/0,v2:192.0.2.0:3300/0]"),
        present_mons(""),
        [{"name": "x", "state": "present", "addrs": NEW}],
    ],
    ids=["another-order", "none-given", "no-member"],
)
def test_equal_or_unknown_addresses_are_left_alone(run_module, ceph, mons) -> None:
    ceph.answers["mon dump"] = mon_dump("abc", "abc")
    assert not run_module(ceph_mon, mons=mons)["changed"]
    assert write_commands(ceph) == []


def test_no_address_is_changed_while_another_mon_is_missing(run_module, ceph) -> None:
    ceph.answers["mon dump"] = mon_dump("abc", "ab")
    message = run_module(ceph_mon, mons=present_mons(NEW))["msg"]
    assert message == "refused to change the addresses of mon a: c is out of quorum"
    assert write_commands(ceph) == []


def test_a_lost_quorum_is_reported_in_time(run_module, ceph) -> None:
    ceph.answers["mon dump"] = mon_dump("abcd", "abcd")
    epochs = itertools.count()
    ceph.answers["quorum_status"] = lambda: {
        "election_epoch": next(epochs),
        "quorum_names": ["a", "b"],
    }
    message = run_module(ceph_mon, mons=absent_mons("d"), wait=0.2)["msg"]
    assert message == "after mon rm d not in quorum: ['mon.c']"


def test_the_quorum_is_awaited_on_a_new_connection_after_a_lost_answer(run_module, ceph) -> None:
    ceph.answers["mon dump"] = mon_dump("abcd", "abcd")
    before, after = ({"election_epoch": epoch, "quorum_names": list("abc")} for epoch in (2, 4))
    ceph.answers["quorum_status"] = [Answer(before), timeout_answer(), Answer(after)]
    assert "failed" not in run_module(ceph_mon, mons=absent_mons("d"))
    assert ceph.connections == 2


def test_an_endless_election_is_reported(run_module, ceph) -> None:
    ceph.answers["mon dump"] = mon_dump("abcd", "abcd")
    ceph.answers["quorum_status"] = {"election_epoch": 4, "quorum_names": list("abcd")}
    assert "a new election" in run_module(ceph_mon, mons=absent_mons("d"), wait=0.2)["msg"]


def test_ipv6_addresses_are_read_completely() -> None:
    assert ceph_mon.parse_addresses("[v2:[fd00::1]:3300,v1:[fd00::1]:6789]") == {
        "v2:[fd00::1]:3300",
        "v1:[fd00::1]:6789",
    }
