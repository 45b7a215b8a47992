"""What somebody removes or changes of a CephNFS in Ceph is in the next plan.

`nfs()` is the CephNFS `shares`, and `served(resource)` returns the facts after it was set up.
`with_view` replaces what Ceph reports, and `planned(facts, resource)` returns the plan. `made` has
our markers in the mons: `NfsRoot/...` identifies an export's directory (here inode 5), and a new
value of `NfsRemount/...` asks for a restart of the servers.

A Tree is what the MDS reports: `directories` (None if one is gone), and in `mounts` how often each
Ceph user has mounted the filesystem. A change has a `loss` if data was lost. `codes` gives the
codes of `plan.blocked` (obstacles) or `plan.notices` (warnings).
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
from tests.unit.kinds.nfs.test_nfs_planning import codes, lines, nfs, planned, served, with_view

DOCS = {"pseudoPath": "/docs", "filesystemName": "files", "path": "/docs"}
SHARES = nfs(exports=[DOCS])
STORED = NfsExport(
    filesystem="files", path="/docs", rules=(AccessRule(access="rw", squash="none"),), user="nfs"
)
TREE = Tree(directories={"/docs": Directory(inode=5)}, mounts={"nfs": 1})


def seen(exports=None, servers=("shares.a",), *, pods=False, **tree):
    """Return facts in which Ceph has these exports, and `servers` in the grace database."""
    facts = served(SHARES, pods=pods)
    nfs_cluster = NfsCluster(
        exports={"/docs": STORED} if exports is None else exports, servers=servers
    )
    files = Files(nfs={"shares": nfs_cluster}, trees={"files": replace(TREE, **tree)})
    made = {**facts.cluster.made, "NfsRoot/shares/docs": "0-5-1-1"}
    return with_view(facts, files=files, made=made)


def test_an_export_as_described_needs_nothing():
    plan = planned(seen(), SHARES)
    assert (plan.changes, plan.notices) == ((), ())


@pytest.mark.parametrize("pods", [False, True])
@pytest.mark.parametrize(
    ("damage", "reason"),
    [
        ({"exports": {}}, "it is gone from Ceph"),
        ({"exports": {"/docs": replace(STORED, rules=())}}, "somebody has changed its access"),
        ({"exports": {"/docs": replace(STORED, has_key=False)}}, "Ceph no longer has its key"),
        ({"exports": {"/docs": replace(STORED, has_caps=False)}}, "its user nfs has lost caps"),
        ({"directories": {"/docs": None}}, "its directory /docs is gone"),
        ({"directories": {"/docs": Directory(inode=6)}}, "/docs is another directory now"),
        ({"mounts": {}}, "0 of 1 running servers have loaded it"),
        ({"servers": ()}, "the grace database lacks shares.a"),
    ],
)
def test_damage_is_repaired(damage, reason, pods):
    (change,) = planned(seen(pods=pods, **damage), SHARES).changes
    assert change.reason.startswith(reason)
    assert bool(change.loss) is reason.startswith("its directory")


def test_a_filesystem_with_a_new_id_renews_the_export():
    facts = with_view(seen(), filesystems=(Filesystem(name="files", id=2),))
    assert "was made again" in planned(facts, SHARES).changes[0].reason


@pytest.mark.parametrize("pods", [False, True])
def test_servers_restart_when_the_module_has_asked_for_it(pods):
    facts = seen(pods=pods, mounts={})
    facts = with_view(facts, made={**facts.cluster.made, "NfsRemount/shares": "2"})
    assert [change.subject for change in planned(facts, SHARES).changes] == ["nfs.shares.a"]


def test_a_nested_export_of_somebody_else_without_its_mount_point_is_named():
    nested = replace(STORED, parent="/docs", mount_point="/docs/sub")
    facts = seen({"/docs": STORED, "/docs/sub": nested}, directories={"/docs/sub": None})
    (notice,) = planned(facts, SHARES).notices
    assert "no server could start without the directory /docs/sub" in notice.message


def test_a_created_directory_is_named_while_it_is_empty():
    facts = seen(directories={"/docs": Directory(inode=5, is_empty=True)})
    (notice,) = planned(facts, SHARES).notices
    assert "still empty: directory /docs of filesystem files" in notice.message


def test_unread_exports_are_not_missing():
    """Exports that could not be read get a warning, and are not created again."""
    plan = planned(with_view(seen(), files=Files(nfs_error="no answer")), SHARES)
    assert (plan.changes, codes(plan.notices)) == ((), ["FilesUnread"])


def test_an_export_stays_while_its_successor_is_blocked():
    plan = planned(seen(), nfs(exports=[{"pseudoPath": "/new", "filesystemName": "flies"}]))
    assert (lines(plan), codes(plan.blocked)) == ([], ["NfsExportWaits"])


def test_a_new_export_above_another_one_announces_a_restart():
    (change,) = planned(seen({"/docs/sub": STORED}), SHARES).changes
    assert "the servers restart afterwards" in change.reason
