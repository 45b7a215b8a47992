"""The daemons of docs/mirroring.md on a host."""

import pytest

from tests import guides
from tests.e2e.site import checked
from tests.e2e.small_clusters import SmallCluster
from tests.waiting import eventually

DAEMONS = guides.manifests("mirroring.md")[:2]
UNITS = "ceph-rbd-mirror@rbd-mirror.a cephfs-mirror@fs-mirror"
USERS = ("client.rbd-mirror.a", "client.fs-mirror")


def listed_services(cluster: SmallCluster) -> set[str]:
    return set(cluster.ceph("service", "dump")["services"])


@pytest.mark.long
def test_the_daemons_run_are_repaired_and_are_deleted(east: SmallCluster) -> None:
    east.run(DAEMONS)
    wanted = {"rbd-mirror", "cephfs-mirror"}
    eventually(lambda: listed_services(east), good=wanted.issubset, pause=2)
    assert "nothing to do" in checked(east.orchestrator("plan", documents=DAEMONS))

    east.ssh(f"systemctl stop {UNITS}; rm /var/lib/ceph/fs-mirror/ceph-fs-mirror/keyring")
    east.run(DAEMONS)
    assert east.ssh(f"systemctl is-active {UNITS}").split() == ["active", "active"]

    names = ("CephRBDMirror/rbd-mirror", "CephFilesystemMirror/cephfs-mirror")
    planned = checked(east.orchestrator("plan"))
    assert [name for name in names if f"orchestrator delete {name}" not in planned] == []
    checked(east.orchestrator("delete", *names, "--yes"))
    left = east.ssh("ceph auth ls; cat /etc/ceph/ceph.conf; pgrep --list-name mirror; true")
    assert [name for name in (*USERS, "cephfs-mirror") if name in left] == []
