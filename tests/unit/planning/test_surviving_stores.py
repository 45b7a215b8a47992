"""Which stores a cluster in Kubernetes comes back from."""

import pytest

from orchestrator.planning.recovery.surviving_stores import RefusedError, Remains, Store, decide


def store(mon, members="abc", **fields):
    usual = {"node": f"node-{mon}", "fsid": "ours", "epoch": 3, "commits": 100, "osd_epoch": 20}
    return Store(mon=mon, members=dict.fromkeys(members, ("10.0.0.1", 6789)), **usual | fields)


A, B, C = map(store, "abc")


@pytest.mark.parametrize(
    ("stores", "lost", "expected"),
    [
        ([A, B, C], "", ("abc", "", False)),
        ([A, store("b", commits=101)], "", ("ba", "c", False)),
        ([A, store("b", epoch=0), store("c", fsid="theirs")], "bc", ("a", "bc", True)),
        ([A, B, C], "ac", ("b", "ac", True)),
        ([store("a", "abcde"), store("d", "abcde", commits=101)], "bce", ("d", "abce", True)),
        ([store("a", "a", epoch=4), B, C], "bc", ("a", "", False)),  # killed after the new monmap
        ([B, C, store("d", "ade", epoch=7), store("e", "ade", epoch=7)], "", ("de", "a", False)),
    ],
)
def test_the_newest_stores_are_kept(stores, lost, expected):
    recovery = decide(Remains(stores=stores, fsid="ours"), lost)
    kept = "".join(store.mon for store in recovery.kept)
    assert (kept, "".join(recovery.others), recovery.forced) == expected


@pytest.mark.parametrize(
    ("remains", "lost", "words"),
    [
        (Remains(stores=[A, store("b", answers=True)]), "bc", "have a quorum"),
        (Remains(stores=[A, B], is_whole=True), "c", "The operator starts them"),
        (Remains(stores=[A]), "b", "none was found of mon.c"),
        (Remains(stores=[A]), "bx", "x is no mon of this cluster"),
        (Remains(stores=[A], is_stretched=True), "bc", "stretch"),
        (Remains(stores=[A], osd_epoch=21), "bc", "newer maps"),
        (Remains(stores=[A, B], osd_epoch=22), "", "newer maps"),
        (Remains(stores=[store("a", osd_epoch=1, answers=True)], osd_epoch=20), "", "no mon has"),
        (Remains(stores=[]), "", "still on the OSDs"),
        (Remains(stores=[B, C], listed="ade"), "", "still on the OSDs"),
        (Remains(stores=[A, B], fsid="theirs"), "", "another cluster"),
        (Remains(stores=[A, store("b", fsid="theirs")]), "", "several clusters"),
        (Remains(stores=[A, store("a", node="other")]), "", "the same mon"),
        (Remains(stores=[A, B], silent={"node-c": "off"}), "", "may have newer stores"),
        (Remains(stores=[A, B], saved_epochs=(4, 20)), "", "older than the backup"),
        (Remains(stores=[A, B], saved_epochs=(3, 21)), "", "older than the backup"),
    ],
)
def test_a_refusal_says_why(remains, lost, words):
    with pytest.raises(RefusedError, match=words):
        decide(remains, lost)
