"""The commands of `kubectl rook-ceph`. What a client has stored is still there after each.

`built` is the example's healthy cluster, as a `Site` (see conftest.py and site.py). `pods` returns
the uid of each daemon's pod, and `owned` the objects that the CephCluster owns.
"""

import json

import pytest

from lab.kubernetes import demo
from lab.proc import LabError
from tests.kubernetes import plugin, served
from tests.kubernetes.deletion import apply, owned, pods
from tests.kubernetes.site import Site, until
from tests.laws.cases import document

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

POOL = "cephblockpool/plugin"


@pytest.fixture(scope="module")
def pool(built: Site):
    """Create a pool with an RBD image that contains "hello"."""
    small = {"pg_num": "8", "pg_autoscale_mode": "off"}
    apply(built, document("CephBlockPool", "plugin", replicated={"size": 3}, parameters=small))
    served.until_ready(built, POOL)
    built.toolbox("sh", "-c", "echo hello | rbd import - plugin/greeting")
    yield
    built.toolbox("rbd", "rm", "plugin/greeting")
    built.kubectl("delete", POOL, timeout=300)


@pytest.fixture(autouse=True)
def client(built: Site, pool):
    """Check after each test that the image still has its content."""
    yield
    assert built.toolbox("rbd", "export", "plugin/greeting", "-").strip() == "hello"


def until_operator_is_back(site: Site) -> None:
    site.kubectl("rollout", "status", demo.OPERATOR, timeout=300)
    until(lambda: site.passes(result="converged") > 0, 120, "the new operator has converged")


def uuids(site: Site) -> set[str]:
    return {osd["uuid"] for osd in site.ceph("osd", "dump")["osds"]}


def osds_up(site: Site) -> dict[int, bool]:
    return {osd["osd"]: bool(osd["up"]) for osd in site.ceph("osd", "dump")["osds"]}


@pytest.mark.parametrize(
    ("line", "says"),
    [
        ("ceph osd pool ls", "plugin"),
        ("health", "HEALTH_"),
        ("rados ls --pool plugin", "rbd_id.greeting"),
        ("rbd info plugin/greeting", "size 6 B"),
        ("radosgw-admin realm list", '"realms"'),
    ],
)
def test_cephs_programs_reach_the_cluster(built: Site, line: str, says: str):
    assert says in plugin.call(built, line)


def test_an_osd_stays_in_maintenance_while_the_operator_restarts(built: Site):
    before = built.operators()
    plugin.call(built, "maintenance start rook-ceph-osd-0")
    plugin.call(built, "operator restart")
    built.kubectl("rollout", "status", demo.OPERATOR, timeout=300)
    until(lambda: built.passes() > 0, 120, "the new operator has made a pass")

    assert built.operators() != before
    assert built.get("deployment/rook-ceph-osd-0")["spec"]["replicas"] == 0
    place = ("deployment/rook-ceph-osd-0-maintenance", "--container=osd")
    fsck = ("ceph-bluestore-tool", "fsck", "--path=/var/lib/ceph/osd/ceph-0")
    assert "fsck success" in built.kubectl("exec", *place, "--", *fsck)

    plugin.call(built, "maintenance stop rook-ceph-osd-0")
    until(lambda: osds_up(built)[0], 120, "the OSD is back")


@pytest.mark.parametrize(
    ("kind", "name"), [("cephclusters", "rook-ceph"), ("cephblockpools", "plugin")]
)
def test_a_deleted_object_is_restored_without_a_restart(built: Site, kind: str, name: str):
    until(lambda: "maintenance" not in str(pods(built)), 60, "no pod is ending")
    before, objects = pods(built), set(owned(built))
    built.kubectl("delete", kind, name, "--wait=false")
    until(lambda: "DeletionIsBlocked" in str(built.get(kind, name)), 60, "the deletion waits")

    plugin.call(built, f"restore-deleted {kind} {name}")
    until_operator_is_back(built)
    served.until_ready(built, demo.NAME, POOL)

    assert "deletionTimestamp" not in built.get(kind, name)["metadata"]
    assert pods(built) == before
    # Without their owner, the daemons would outlive a later deletion of the cluster.
    assert not {lost for lost in objects - set(owned(built)) if lost.startswith("Deployment")}


def test_only_a_dead_osd_is_purged(built: Site):
    before, dead = uuids(built), built.ceph("osd", "info", "1")["uuid"]
    with pytest.raises(LabError, match=r"osd\.1 is up"):
        plugin.call(built, "rook purge-osd 1")
    ruin = "blkdiscard --force /var/lib/ceph/osd/ceph-1/block"
    built.kubectl("exec", "deployment/rook-ceph-osd-1", "--container=osd", "--", *ruin.split())
    built.kubectl("delete", "pods", "--selector=ceph-osd-id=1")
    until(lambda: not osds_up(built)[1], 60, "the OSD is down")

    plugin.call(built, "rook purge-osd 1")

    assert before - uuids(built) == {dead}  # its disk is blank, and may be a new OSD already
    assert dead not in str(built.get("deployments"))
    built.toolbox("ceph", "crash", "archive-all")


def test_the_quorum_is_restored_from_one_mon_and_grows_again(built: Site):
    survivor, *lost = built.ceph("quorum_status")["quorum_names"]
    unmanaged = {"labels": {"ceph.rook.io/do-not-reconcile": "true"}}
    stop = json.dumps({"metadata": unmanaged, "spec": {"replicas": 0}})
    built.kubectl("patch", "deployment", *(f"rook-ceph-mon-{mon}" for mon in lost), "--patch", stop)
    admin_socket = (
        "exec",
        f"deployment/rook-ceph-mon-{survivor}",
        "--",
        "ceph",
        "daemon",
        f"mon.{survivor}",
    )
    until(
        lambda: '"probing"' in built.kubectl(*admin_socket, "mon_status"), 60, "the quorum is lost"
    )

    plugin.call(built, f"mons restore-quorum {survivor}")
    until_operator_is_back(built)
    built.renew_toolbox()

    quorum = set(built.ceph("quorum_status")["quorum_names"])
    assert len(quorum) == 3
    assert quorum & {survivor, *lost} == {survivor}
