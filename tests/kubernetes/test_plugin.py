"""The commands of `kubectl rook-ceph`. What a client has stored is still there after each.

`ceph_site` is the example's healthy cluster.
"""

import json

import pytest

from lab.kubernetes import demo
from lab.proc import LabError
from tests.kubernetes import plugin, served
from tests.kubernetes.deletion import kubectl_apply, owned_objects, pod_uids
from tests.kubernetes.site import Site, wait_until
from tests.laws.cases import make_manifest

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

POOL = "cephblockpool/plugin"


@pytest.fixture(scope="module")
def pool(ceph_site: Site):
    """Create a pool with an RBD image that contains "hello"."""
    small = {"pg_num": "8", "pg_autoscale_mode": "off"}
    kubectl_apply(
        ceph_site,
        make_manifest("CephBlockPool", "plugin", replicated={"size": 3}, parameters=small),
    )
    served.wait_until_ready(ceph_site, POOL)
    ceph_site.toolbox("sh", "-c", "echo hello | rbd import - plugin/greeting")
    yield
    ceph_site.toolbox("rbd", "rm", "plugin/greeting")
    ceph_site.kubectl("delete", POOL, timeout=300)


@pytest.fixture(autouse=True)
def client(ceph_site: Site, pool):
    """Check after each test that the image still has its content."""
    yield
    assert ceph_site.toolbox("rbd", "export", "plugin/greeting", "-").strip() == "hello"


def until_operator_is_back(site: Site) -> None:
    site.kubectl("rollout", "status", demo.OPERATOR, timeout=300)
    wait_until(
        lambda: site.count_passes(result="converged") > 0, 120, "the new operator has converged"
    )


def osd_uuids(site: Site) -> set[str]:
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
def test_cephs_programs_reach_the_cluster(ceph_site: Site, line: str, says: str):
    assert says in plugin.run_plugin(ceph_site, line)


def test_an_osd_stays_in_maintenance_while_the_operator_restarts(ceph_site: Site):
    before = ceph_site.operator_pods()
    plugin.run_plugin(ceph_site, "maintenance start rook-ceph-osd-0")
    plugin.run_plugin(ceph_site, "operator restart")
    ceph_site.kubectl("rollout", "status", demo.OPERATOR, timeout=300)
    wait_until(lambda: ceph_site.count_passes() > 0, 120, "the new operator has made a pass")

    assert ceph_site.operator_pods() != before
    assert ceph_site.get("deployment/rook-ceph-osd-0")["spec"]["replicas"] == 0
    place = ("deployment/rook-ceph-osd-0-maintenance", "--container=osd")
    fsck = ("ceph-bluestore-tool", "fsck", "--path=/var/lib/ceph/osd/ceph-0")
    assert "fsck success" in ceph_site.kubectl("exec", *place, "--", *fsck)

    plugin.run_plugin(ceph_site, "maintenance stop rook-ceph-osd-0")
    wait_until(lambda: osds_up(ceph_site)[0], 120, "the OSD is back")


@pytest.mark.parametrize(
    ("kind", "name"), [("cephclusters", "rook-ceph"), ("cephblockpools", "plugin")]
)
def test_a_deleted_object_is_restored_without_a_restart(ceph_site: Site, kind: str, name: str):
    wait_until(lambda: "maintenance" not in str(pod_uids(ceph_site)), 60, "no pod is ending")
    before, objects = pod_uids(ceph_site), set(owned_objects(ceph_site))
    ceph_site.kubectl("delete", kind, name, "--wait=false")
    wait_until(
        lambda: "DeletionIsBlocked" in str(ceph_site.get(kind, name)), 60, "the deletion waits"
    )

    plugin.run_plugin(ceph_site, f"restore-deleted {kind} {name}")
    until_operator_is_back(ceph_site)
    served.wait_until_ready(ceph_site, demo.NAME, POOL)

    assert "deletionTimestamp" not in ceph_site.get(kind, name)["metadata"]
    assert pod_uids(ceph_site) == before
    # Without their owner, the daemons would outlive a later deletion of the cluster.
    assert not {
        lost for lost in objects - set(owned_objects(ceph_site)) if lost.startswith("Deployment")
    }


def test_only_a_dead_osd_is_purged(ceph_site: Site):
    before, dead = osd_uuids(ceph_site), ceph_site.ceph("osd", "info", "1")["uuid"]
    with pytest.raises(LabError, match=r"osd\.1 is up"):
        plugin.run_plugin(ceph_site, "rook purge-osd 1")
    ruin = "blkdiscard --force /var/lib/ceph/osd/ceph-1/block"
    ceph_site.kubectl("exec", "deployment/rook-ceph-osd-1", "--container=osd", "--", *ruin.split())
    ceph_site.kubectl("delete", "pods", "--selector=ceph-osd-id=1")
    wait_until(lambda: not osds_up(ceph_site)[1], 60, "the OSD is down")

    plugin.run_plugin(ceph_site, "rook purge-osd 1")

    assert before - osd_uuids(ceph_site) == {
        dead
    }  # its disk is blank, and may be a new OSD already
    assert dead not in str(ceph_site.get("deployments"))
    ceph_site.toolbox("ceph", "crash", "archive-all")


def test_the_quorum_is_restored_from_one_mon_and_grows_again(ceph_site: Site):
    survivor, *lost = ceph_site.ceph("quorum_status")["quorum_names"]
    unmanaged = {"labels": {"ceph.rook.io/do-not-reconcile": "true"}}
    stop = json.dumps({"metadata": unmanaged, "spec": {"replicas": 0}})
    ceph_site.kubectl(
        "patch", "deployment", *(f"rook-ceph-mon-{mon}" for mon in lost), "--patch", stop
    )
    admin_socket = (
        "exec",
        f"deployment/rook-ceph-mon-{survivor}",
        "--",
        "ceph",
        "daemon",
        f"mon.{survivor}",
    )
    wait_until(
        lambda: '"probing"' in ceph_site.kubectl(*admin_socket, "mon_status"),
        60,
        "the quorum is lost",
    )

    plugin.run_plugin(ceph_site, f"mons restore-quorum {survivor}")
    until_operator_is_back(ceph_site)
    ceph_site.restart_toolbox()

    quorum = set(ceph_site.ceph("quorum_status")["quorum_names"])
    assert len(quorum) == 3
    assert quorum & {survivor, *lost} == {survivor}
