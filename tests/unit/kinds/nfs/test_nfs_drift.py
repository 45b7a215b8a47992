"""What somebody removes or changes of a CephNFS in Ceph is in the next plan.

`make_nfs()` is the CephNFS `shares`, and `facts_with_nfs(resource)` returns the facts after it was
set up. `made` has our markers in the mons: `NfsRoot/...` identifies an export's directory (here
inode 5), and a new value of `NfsRemount/...` asks for a restart of the servers.

A Tree is what the MDS reports: `directories` (None if one is gone), and in `mounts` how often each
Ceph user has mounted the filesystem. A change has a `loss` if data was lost.
"""

from dataclasses import replace

import pytest

from orchestrator.model.applications.file_facts import (
    AccessRule,
    Directory,
    Files,
    NfsCluster,
    NfsExport,
    Tree,
)
from orchestrator.model.facts import Filesystem
from tests.unit.kinds.nfs.test_nfs_planning import (
    change_lines,
    facts_with_nfs,
    make_nfs,
    plan_nfs,
    reason_codes,
    with_ceph_state,
)

DOCS = {"pseudoPath": "/docs", "filesystemName": "files", "path": "/docs"}
SHARES = make_nfs(exports=[DOCS])
STORED_EXPORT = NfsExport(
    filesystem="files", path="/docs", rules=(AccessRule(access="rw", squash="none"),), user="nfs"
)
TREE = Tree(directories={"/docs": Directory(inode=5)}, mounts={"nfs": 1})


def facts_with_exports(exports=None, servers=("shares.a",), *, pods=False, **tree):
    """Return facts in which Ceph has these exports, and `servers` in the grace database."""
    facts = facts_with_nfs(SHARES, pods=pods)
    nfs_cluster = NfsCluster(
        exports={"/docs": STORED_EXPORT} if exports is None else exports, servers=servers
    )
    files = Files(nfs={"shares": nfs_cluster}, trees={"files": replace(TREE, **tree)})
    made = {**facts.cluster.made, "NfsRoot/shares/docs": "0-5-1-1"}
    return with_ceph_state(facts, files=files, made=made)


def test_an_export_as_described_needs_nothing():
    plan = plan_nfs(facts_with_exports(), SHARES)
    assert (plan.changes, plan.notices) == ((), ())


@pytest.mark.parametrize("pods", [False, True])
@pytest.mark.parametrize(
    ("damage", "reason"),
    [
        ({"exports": {}}, "it is gone from Ceph"),
        (
            {"exports": {"/docs": replace(STORED_EXPORT, rules=())}},
            "somebody has changed its access",
        ),
        (
            {"exports": {"/docs": replace(STORED_EXPORT, has_key=False)}},
            "Ceph no longer has its key",
        ),
        (
            {"exports": {"/docs": replace(STORED_EXPORT, has_caps=False)}},
            "its user nfs has lost caps",
        ),
        ({"directories": {"/docs": None}}, "its directory /docs is gone"),
        ({"directories": {"/docs": Directory(inode=6)}}, "/docs is another directory now"),
        ({"mounts": {}}, "0 of 1 running servers have loaded it"),
        ({"servers": ()}, "the grace database lacks shares.a"),
    ],
)
def test_damage_is_repaired(damage, reason, pods):
    (change,) = plan_nfs(facts_with_exports(pods=pods, **damage), SHARES).changes
    assert change.reason.startswith(reason)
    assert bool(change.loss) is reason.startswith("its directory")


def test_a_filesystem_with_a_new_id_renews_the_export():
    facts = with_ceph_state(facts_with_exports(), filesystems=(Filesystem(name="files", id=2),))
    assert "was made again" in plan_nfs(facts, SHARES).changes[0].reason


@pytest.mark.parametrize("pods", [False, True])
def test_servers_restart_when_the_module_has_asked_for_it(pods):
    facts = facts_with_exports(pods=pods, mounts={})
    facts = with_ceph_state(facts, made={**facts.cluster.made, "NfsRemount/shares": "2"})
    assert [change.subject for change in plan_nfs(facts, SHARES).changes] == ["nfs.shares.a"]


def test_a_nested_export_of_somebody_else_without_its_mount_point_is_named():
    nested = replace(STORED_EXPORT, parent="/docs", mount_point="/docs/sub")
    facts = facts_with_exports(
        {"/docs": STORED_EXPORT, "/docs/sub": nested}, directories={"/docs/sub": None}
    )
    (notice,) = plan_nfs(facts, SHARES).notices
    assert "no server could start without the directory /docs/sub" in notice.message


def test_a_created_directory_is_named_while_it_is_empty():
    facts = facts_with_exports(directories={"/docs": Directory(inode=5, is_empty=True)})
    (notice,) = plan_nfs(facts, SHARES).notices
    assert "still empty: directory /docs of filesystem files" in notice.message


def test_unread_exports_are_not_missing():
    """Exports that could not be read get a warning, and are not created again."""
    plan = plan_nfs(
        with_ceph_state(facts_with_exports(), files=Files(nfs_error="no answer")), SHARES
    )
    assert (plan.changes, reason_codes(plan.notices)) == ((), ["FilesUnread"])


def test_an_export_stays_while_its_successor_is_blocked():
    plan = plan_nfs(
        facts_with_exports(), make_nfs(exports=[{"pseudoPath": "/new", "filesystemName": "flies"}])
    )
    assert (change_lines(plan), reason_codes(plan.blocked)) == ([], ["NfsExportWaits"])


def test_a_new_export_above_another_one_announces_a_restart():
    (change,) = plan_nfs(facts_with_exports({"/docs/sub": STORED_EXPORT}), SHARES).changes
    assert "the servers restart afterwards" in change.reason


@pytest.mark.parametrize("is_made_again", [False, True])
def test_the_plan_says_that_the_exports_were_lost_with_their_pool(is_made_again):
    facts = facts_with_exports()
    pools = tuple(replace(pool, id=99) for pool in facts.cluster.pools if is_made_again)
    reasons = [
        change.reason for change in plan_nfs(with_ceph_state(facts, pools=pools), SHARES).changes
    ]
    assert [why for why in reasons if "was deleted with all exports" in why]


def facts_with_watchers(watchers, *, pods=False, flags=(), **server):
    """Return facts with this many watchers of the exports. `server` has facts of the server."""
    facts = facts_with_nfs(SHARES, pods=pods, **{"running_seconds": 600.0, **server})
    nfs = NfsCluster(exports={"/docs": STORED_EXPORT}, servers=("shares.a",), watchers=watchers)
    files = Files(nfs={"shares": nfs}, trees={"files": TREE})
    return with_ceph_state(facts, files=files, osd_flags={"": flags})


@pytest.mark.parametrize("pods", [False, True])
@pytest.mark.parametrize(
    ("watchers", "state", "is_lost"),
    [
        (0, {}, True),
        (1, {}, False),
        (2, {}, False),  # the watch of a killed process lasts for 30 seconds
        (None, {}, False),
        (0, {"running_seconds": 9.0}, False),
        (0, {"running_seconds": -1.0}, False),
        (0, {"not_serving": "it does not listen on port 2049"}, False),
        (0, {"flags": ("pausewr",)}, False),
    ],
)
def test_a_lost_watch_is_named_and_only_a_change_of_exports_restarts_for_it(
    watchers, state, is_lost, pods
):
    facts = facts_with_watchers(watchers, pods=pods, **state)

    plan = plan_nfs(facts, SHARES)

    assert ("NfsWatchLost" in reason_codes(plan.notices)) is is_lost
    if is_lost:
        assert (plan.changes, plan.blocked) == ((), ())
        assert "`orchestrator restart nfs.shares`" in plan.notices[0].message
    for exports in ([], [DOCS | {"readOnly": True}]):
        edit = plan_nfs(facts, make_nfs(exports=exports))
        (entry,) = edit.roles["nfs"]["nfs_exports"]
        assert entry.get("lost_watch", False) is is_lost
        assert ("the servers restart afterwards" in edit.changes[0].reason) is is_lost


@pytest.mark.parametrize("pods", [False, True])
def test_a_lost_watch_is_named_while_a_server_has_an_edit_and_asks_for_no_second_restart(pods):
    plan = plan_nfs(facts_with_watchers(0, pods=pods), make_nfs(exports=[], logLevel="NIV_DEBUG"))

    assert reason_codes(plan.notices) == ["NfsWatchLost"]
    assert "lost_watch" not in plan.roles["nfs"]["nfs_exports"][0]
