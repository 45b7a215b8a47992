"""The daemons of docs/mirroring.md on a host.

`east` is a cluster on one host.
"""

import pytest

from tests import guides
from tests.e2e.site import assert_succeeded
from tests.e2e.small_clusters import SmallCluster

DAEMONS = guides.manifests_in_page("mirroring.md")[:2]
USERS = ("client.rbd-mirror.a", "client.fs-mirror")


@pytest.mark.long
def test_a_deletion_leaves_no_user_and_no_process(east: SmallCluster) -> None:
    east.run(DAEMONS)
    names = ("CephRBDMirror/rbd-mirror", "CephFilesystemMirror/cephfs-mirror")
    # This plan is for a manifest without the daemons, so it offers the command that deletes them.
    planned = assert_succeeded(east.orchestrator("plan"))
    offered = planned.partition("`orchestrator delete ")[2].partition("`")[0].split()
    assert [name for name in names if name not in offered] == []
    assert_succeeded(east.orchestrator("delete", *names, "--yes"))
    leftovers = east.ssh("ceph auth ls; cat /etc/ceph/ceph.conf; pgrep --list-name mirror; true")
    assert [name for name in (*USERS, "cephfs-mirror") if name in leftovers] == []
