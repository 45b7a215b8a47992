"""Test in which order the monmap changes, whatever the manifest asks for.

The field `monmap` of an `Add` or a `Remove` is the monmap before that change.
"""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from orchestrator.model.names import HostName
from orchestrator.model.plan import PlacedMon, Reason
from orchestrator.planning.mons.monmap_order import Add, Monmap, Remove, transitions


def make_mon(name, host=None):
    """Return a mon, by default on the host store-NAME."""
    return PlacedMon(name=name, host=HostName(host or f"store-{name}"), address="192.0.2.1")


def plan_monmap(names, quorum, count, faults="", spare="xyz"):
    """Return the changes of the monmap, and the reasons why others are not made.

    Each letter is a mon: `names` are the members, `faults` those to replace, and `spare` the new
    mons for which there are hosts. `count` mons are wanted.
    """
    monmap = Monmap(
        members=tuple(make_mon(name) for name in names),
        quorum=frozenset(quorum),
        faults=dict.fromkeys(faults, "its host is gone"),
    )
    unused_names = iter(spare)

    def place(_members):
        name = next(unused_names, None)
        return make_mon(name) if name else None

    return list(transitions(monmap, count, place))


def changes_as_text(changes):
    """Return the changes as text: "+x" adds mon.x, "-c" removes mon.c, a reason gives its code."""
    return " ".join(_change_as_text(change) for change in changes)


def _change_as_text(change):
    match change:
        case Add():
            return f"+{change.mon.name}"
        case Remove():
            return f"-{change.mon.name}"
        case Reason():
            return change.code


@pytest.mark.parametrize(
    ("case", "expected"),
    [
        (("a", "a", 1, "", "xyz"), ""),
        (("a", "a", 3, "", "xyz"), "+x +y"),
        (("abc", "abc", 5, "", "xyz"), "+x +y"),
        (("abc", "abc", 5, "", "x"), "+x"),
        (("abcde", "abcde", 3, "", ""), "-e -d"),
        (("abc", "abc", 2, "", ""), "-c"),
        (("abc", "ab", 5, "", "xyz"), "MonOutOfQuorum"),
        (("abcde", "abcd", 3, "", ""), "-e -d"),
        (("abcde", "acde", 4, "", ""), "-b"),
        (("abcde", "abce", 3, "", ""), "-d -e"),
        # When a mon moves, the new mon joins first.
        (("abc", "abc", 3, "c", "x"), "+x -c"),
        (("abc", "abc", 3, "bc", "xyz"), "+x -c +y -b"),
        (("abc", "abc", 3, "abc", "xyz"), "+x -c +y -b +z -a"),
        (("abc", "abc", 3, "c", ""), "MonNotReplaced"),
        (("abc", "abc", 5, "c", "xyz"), "+x +y +z -c"),
        (("abcd", "abcd", 3, "c", "xyz"), "-c"),
        (("abcd", "abd", 3, "c", "xyz"), "-c"),
        (("abcd", "acd", 3, "c", "xyz"), "MonOutOfQuorum"),
        # A mon has been out of quorum for too long.
        (("abc", "ab", 3, "c", "xyz"), "+x -c"),
        (("abcde", "abc", 5, "de", "xyz"), "+x -e +y -d"),
        (("ab", "ab", 2, "b", "xyz"), "+x -b"),
    ],
)
def test_members_join_and_leave_one_at_a_time(case, expected):
    """Mons must join and leave the monmap one at a time.

    Each case lists the members, the members in quorum, the mon count, the mons to replace,
    and the free names.
    """
    assert changes_as_text(plan_monmap(*case)) == expected


@pytest.mark.parametrize(
    ("names", "quorum", "expected"),
    [("abc", "abc", "-c MonSurplus"), ("ab", "ab", "MonSurplus"), ("ab", "a", "MonSurplus")],
)
def test_two_mons_are_never_reduced_to_one(names, quorum, expected):
    monmap_changes = plan_monmap(names, quorum, 1)

    assert changes_as_text(monmap_changes) == expected
    assert "2 mons are never reduced to 1" in monmap_changes[-1].message


def test_a_single_mon_is_never_replaced_and_the_remedy_is_named():
    (reason,) = plan_monmap("a", "", 1, faults="a")

    assert reason.code == "MonNotReplaced"
    assert "raise spec.mon.count to 3 first" in reason.message


def test_mons_that_share_a_host_are_removed_first():
    members = (make_mon("a"), make_mon("b", "store-a"), make_mon("c"), make_mon("d"))
    monmap = Monmap(members=members, quorum=frozenset("abcd"), faults={})

    first = next(transitions(monmap, 3, lambda _members: None))

    assert first == Remove(mon=members[1], reason="4 mons exist, 3 wanted", monmap=monmap)


@given(
    size=st.integers(1, 9),
    count=st.integers(1, 9),
    data=st.data(),
)
def test_no_order_of_changes_loses_the_majority(size, count, data):
    """There are at most 9 old and 9 new mons, so twice 18 changes are a generous limit."""
    names = "abcdefghi"[:size]
    out_of_quorum = data.draw(st.sets(st.sampled_from(names), max_size=(size - 1) // 2))
    faults = data.draw(st.sets(st.sampled_from(names)))
    spare = "rstuvwxyz"[: data.draw(st.integers(0, 9))]
    quorum = set(names) - out_of_quorum

    monmap_changes = plan_monmap(names, quorum, count, "".join(sorted(faults)), spare)

    assert len(monmap_changes) <= 2 * 18
    monmap = None
    for change in monmap_changes:
        if isinstance(change, Reason):
            continue
        assert change.monmap.has_majority()
        monmap = (
            change.monmap.with_member(change.mon)
            if isinstance(change, Add)
            else change.monmap.without(change.mon)
        )
        assert monmap.has_majority()
        assert len(monmap.members) >= min(2, size)
        assert len(monmap.members) <= max(size, count) + 1
