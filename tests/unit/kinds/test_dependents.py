"""A deletion names what depends on the resource.

`facts_with_exports(exports, sender=...)` returns the facts of the CephNFS `shares` and the
filesystem `files`. Our manifest made the export `/docs` (STORED_EXPORT), and somebody else made
`/theirs`. `sender` is the fsid of a cluster that mirrors into the filesystem. The names `tea` and
`disk` check that a prefix of a name does not match.
"""

import pytest

from orchestrator.kinds import dependents
from orchestrator.kinds.filesystems.group_spec import GroupSpec
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.applications.file_facts import NfsExport
from orchestrator.model.applications.mirroring import Mirrored
from orchestrator.model.facts import AuthEntity
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from tests.unit.kinds.nfs.test_nfs_drift import STORED_EXPORT, facts_with_exports
from tests.unit.kinds.nfs.test_nfs_planning import with_ceph_state

IN_GROUP = NfsExport(filesystem="files", path="/volumes/team/a", rules=())
FACTS = with_ceph_state(
    facts_with_exports({"/docs": STORED_EXPORT, "/theirs": IN_GROUP}, sender="e4"),
    auth=(
        AuthEntity(entity="client.vm", caps={"osd": "profile rbd pool=disks, allow r pool=b"}),
        AuthEntity(entity="client.web", caps={"osd": "allow rw tag cephfs data=files"}),
    ),
    mirroring={"pool/disks": Mirrored()},
)


@pytest.mark.parametrize(
    ("kind_name", "name", "spec", "named"),
    [
        (
            "CephFilesystem",
            "files",
            None,
            [
                "the cluster e4 that mirrors into it (first remove the peer there)",
                "export /docs of shares",
                "export /theirs of shares",
                "user client.web",
            ],
        ),
        (
            "CephFilesystemSubVolumeGroup",
            "team",
            GroupSpec(filesystem_name="files"),
            ["export /theirs of shares"],
        ),
        ("CephFilesystemSubVolumeGroup", "tea", GroupSpec(filesystem_name="files"), []),
        ("CephBlockPool", "disks", BlockPoolSpec(), ["user client.vm"]),
        ("CephBlockPool", "disk", BlockPoolSpec(), []),
        ("CephNFS", "shares", None, ["export /theirs of shares"]),
        ("CephRBDMirror", "a", None, ["mirroring of pool disks"]),
        ("CephFilesystemMirror", "a", None, []),
    ],
)
def test_dependents_are_named(kind_name, name, spec, named):
    (kind,) = (kind for kind in CHILDREN if kind.name == kind_name)
    child = Child(key=ObjectKey(kind_name, "rook-ceph", name), spec=spec)
    text = "".join(notice.message for notice in dependents.notices(kind, child, FACTS))
    assert text.partition("lose it: ")[2] == ", ".join(named)
