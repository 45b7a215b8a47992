"""Which stores a cluster in Kubernetes comes back from.

Each letter is a mon, so "bc" means mon.b and mon.c. `lost` has what the admin names with `--lost`.
In a store, `epoch` is that of the monmap, `osd_epoch` that of the newest OSD map, and `commits` the
last Paxos version. `answers` means that its mon is in a quorum. `backup_epochs` are the epochs of
the backup's monmap and OSD map.
"""

import pytest

from orchestrator.model.mons.recovery import HostScan, MonStore, RecoveryInputs, ScannedOsd
from orchestrator.planning.recovery.choice import RefusedError
from orchestrator.planning.recovery.on_nodes import NodeFacts, plan

NODE_BY_MON = {mon: f"node-{mon}" for mon in "abc"}


def mon_store(mon, members="abc", **fields):
    """Return the store of a mon on its own node, with `members` in its monmap."""
    defaults = {"node": f"node-{mon}", "fsid": "ours", "epoch": 3, "commits": 100, "osd_epoch": 20}
    return MonStore(
        mon=mon, members=dict.fromkeys(members, ("10.0.0.1", 6789)), **defaults | fields
    )


def scan_fields(epoch=20, answering="abc", **fields):
    """Return the fields of `NodeFacts` for three mons, with an OSD on each node that answers.

    `epoch` is that of the OSDs' newest map, and `fields` are further fields of the OSDs.
    """
    scans = {
        f"node-{mon}": HostScan(osds=(ScannedOsd(id=number, uuid=mon, epoch=epoch, **fields),))
        for number, mon in enumerate(answering)
    }
    unreachable = [node for node in NODE_BY_MON.values() if node not in scans]
    known = {"mon_nodes": NODE_BY_MON, "listed": "abc", "used": "abc", "fsid": "ours"}
    return {"scans": scans, "unreachable": unreachable, **known}


STORE_A = mon_store("a")
STORE_B = mon_store("b")
STORE_C = mon_store("c")


@pytest.mark.parametrize(
    ("stores", "lost", "expected"),
    [
        ([STORE_A, STORE_B, STORE_C], "", ("abc", "", False)),
        ([STORE_A, mon_store("b", commits=101)], "", ("ba", "c", False)),
        (
            [STORE_A, mon_store("b", epoch=0), mon_store("c", fsid="theirs")],
            "bc",
            ("a", "bc", True),
        ),
        ([STORE_A, STORE_B, STORE_C], "ac", ("b", "ac", True)),
        (
            [mon_store("a", "abcde"), mon_store("d", "abcde", commits=101)],
            "bce",
            ("d", "abce", True),
        ),
        (
            [mon_store("a", "a", epoch=4), STORE_B, STORE_C],
            "bc",
            ("a", "", False),
        ),  # killed after the new monmap
        (
            [STORE_B, STORE_C, mon_store("d", "ade", epoch=7), mon_store("e", "ade", epoch=7)],
            "",
            ("de", "a", False),
        ),
    ],
)
def test_the_newest_stores_are_kept(stores, lost, expected):
    """`expected` has the kept mons, the other mons, and whether a new monmap is forced."""
    recovery = plan(NodeFacts(stores=stores, fsid="ours"), RecoveryInputs(lost=list(lost)))
    kept_mons = "".join(store.mon for store in recovery.kept)
    assert (kept_mons, "".join(recovery.others), recovery.forced) == expected


def test_a_store_that_is_seen_to_be_gone_needs_no_word():
    """`--lost` is not needed for a mon whose node answers and has no store."""
    assert plan(NodeFacts(stores=[STORE_A], **scan_fields()), RecoveryInputs()).forced


def test_a_node_stands_for_its_mon():
    """`--lost` accepts the name of the mon's node."""
    assert plan(
        NodeFacts(stores=[STORE_A], **scan_fields(answering="ab")), RecoveryInputs(lost=["node-c"])
    ).forced


@pytest.mark.parametrize(
    ("cluster_facts", "expected"),
    [
        (NodeFacts(stores=[STORE_B], **scan_fields(epoch=21)), ("b", "node-b", True)),
        (
            NodeFacts(stores=[STORE_A, mon_store("b", commits=101)], **scan_fields(epoch=22)),
            ("b", "node-b", True),
        ),
        (
            NodeFacts(stores=[mon_store("c", osd_epoch=1, answers=True)], **scan_fields()),
            ("a", "node-a", False),
        ),
        (NodeFacts(stores=[], **scan_fields()), ("a", "node-a", False)),
        (NodeFacts(stores=[mon_store("x", "xyz")], **scan_fields()), ("a", "node-a", False)),
    ],
)
def test_without_a_current_store_the_osds_give_one(cluster_facts, expected):
    """`expected` has the rebuilt mon, the source node, and whether it starts from an old store."""
    rebuild = plan(cluster_facts, RecoveryInputs())
    assert (rebuild.mon, rebuild.source_node, rebuild.outdated) == expected


def test_a_majority_may_lack_the_last_map():
    assert plan(
        NodeFacts(stores=[STORE_A, STORE_B], **scan_fields(epoch=21)), RecoveryInputs()
    ).kept == (STORE_A, STORE_B)


@pytest.mark.parametrize(
    ("cluster_facts", "lost", "message_pattern"),
    [
        (NodeFacts(stores=[STORE_A, mon_store("b", answers=True)]), "bc", "have a quorum"),
        (NodeFacts(stores=[STORE_A, STORE_B], is_whole=True), "c", "The operator starts them"),
        (NodeFacts(stores=[STORE_A]), "b", ": --lost mon.c$"),
        (
            NodeFacts(stores=[STORE_A], damaged="b", **scan_fields(answering="ab")),
            "",
            "mon.b --lost mon.c$",
        ),
        (NodeFacts(stores=[STORE_A]), "bx", "--lost x: no mon"),
        (NodeFacts(stores=[STORE_A], is_stretched=True), "bc", "stretch"),
        (NodeFacts(stores=[], is_stretched=True, **scan_fields()), "", "stretch"),
        (NodeFacts(stores=[]), "", "still on the OSDs"),
        (NodeFacts(stores=[STORE_B, STORE_C], listed="ade"), "", "still on the OSDs"),
        (NodeFacts(stores=[], **scan_fields(answering="ab")), "", ": --lost node-c$"),
        (NodeFacts(stores=[], **scan_fields(locked=True, runs=True)), "", "Bring a backup"),
        (NodeFacts(stores=[], **scan_fields(on_claim=True)), "", "PVCs must be read by hand"),
        (
            NodeFacts(stores=[], unconfirmed_folder="/var/lib/rok", **scan_fields()),
            "",
            "dataDirHostPath",
        ),
        (NodeFacts(stores=[STORE_A, STORE_B], fsid="theirs"), "", "another cluster"),
        (NodeFacts(stores=[STORE_A, mon_store("b", fsid="theirs")]), "", "several clusters"),
        (NodeFacts(stores=[STORE_A, mon_store("a", node="other")]), "", "the same mon"),
        (NodeFacts(stores=[STORE_A, STORE_B], unreachable=["node-c"]), "", "mon.c may come back"),
    ],
)
def test_a_refusal_says_why(cluster_facts, lost, message_pattern):
    with pytest.raises(RefusedError, match=message_pattern):
        plan(cluster_facts, RecoveryInputs(lost=list(lost)))


@pytest.mark.parametrize("epochs", [(4, 20), (3, 21)])
def test_stores_that_are_older_than_the_backup_are_refused(epochs):
    with pytest.raises(RefusedError, match="older than the backup"):
        plan(NodeFacts(stores=[STORE_A, STORE_B]), RecoveryInputs(backup_epochs=epochs))
