"""A running mon is not stopped while it could not start again. It is the cluster's only mon.

`east` is a cluster on one host. CAUSES gives the command that damages the mon, the command that
repairs it, and a text that the refusal must contain.
"""

import pytest

from tests.e2e.site import assert_succeeded
from tests.e2e.small_clusters import SmallCluster

pytestmark = pytest.mark.long

FOLDER, UNIT = "/var/lib/ceph/mon/ceph-a", "ceph-mon@a.service"
# A small filesystem over the mon's folder. The process keeps its open files, which are below it.
FILL = (
    f"mkdir /run/below && mount --bind {FOLDER} /run/below && mount --make-private /run/below && "
    f"mount -t tmpfs -o size=1m full {FOLDER} && ln -s /run/below/* {FOLDER} && "
    f"fallocate -l 1000k {FOLDER}/filler"
)
CAUSES = {
    "masked": (f"systemctl mask {UNIT}", f"systemctl unmask {UNIT}", f"systemctl unmask {UNIT}"),
    "program": (
        "mv /usr/bin/ceph-mon /root",
        "mv /root/ceph-mon /usr/bin",
        "/usr/bin/ceph-mon is missing",
    ),
    "full": (FILL, f"umount {FOLDER} /run/below && rmdir /run/below", "needs more than 5%"),
}


def mon_pid(cluster: SmallCluster) -> str:
    """Return the process id of the mon. A restart changes it."""
    return cluster.ssh(f"systemctl show --value --property=MainPID {UNIT}")


@pytest.mark.parametrize(("damage", "repair", "expected"), CAUSES.values(), ids=CAUSES)
def test_the_restart_is_refused_with_the_cause(east, damage, repair, expected):
    if not east.ssh(f"ls -d {FOLDER} || true").strip():
        pytest.skip("these causes are those of packages")
    before = mon_pid(east)
    east.ssh(damage)
    try:
        refused = east.orchestrator("restart", "mon.a")
    finally:
        east.ssh(repair)
    assert expected in " ".join(refused.text.split())
    assert mon_pid(east) == before


def test_without_a_cause_the_mon_restarts(east):
    before = mon_pid(east)
    assert_succeeded(east.orchestrator("restart", "mon.a"))
    assert mon_pid(east) != before
