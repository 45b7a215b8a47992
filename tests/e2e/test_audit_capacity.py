"""`audit` on a cluster that was made by hand, and fills up. Each remedy ends its risk."""

import json

import pytest

from tests.e2e import wide_cluster
from tests.waiting import eventually

pytestmark = pytest.mark.long

MIB = 2**20
OPTIONS = (
    f"memstore_device_bytes={256 * MIB}",
    "mon_debug_no_require_tentacle=true",  # as if it had begun with the release before
    "mon_max_pg_per_osd=1000",
    "osd_erasure_code_plugins=",  # they fit only an OSD of their own version
    "osd_pool_default_size=3",
    "osd_mon_report_interval=1",
    "target_max_misplaced_ratio=1",
)


@pytest.fixture(scope="module")
def cluster():
    with wide_cluster.temporary_cluster("capacity", *OPTIONS, hosts=3, osds_per_host=1) as found:
        found.run("ceph osd unset noout")
        yield found


def findings_by_code(cluster):
    done = cluster.site.cli_through_host(wide_cluster.HOST, "audit", "-o", "json")
    assert done.code in {0, 3, 4}, done.text
    return {one["code"]: one for one in json.loads(done.out)["findings"]}


def wait_for_finding(cluster, code):
    return eventually(lambda: findings_by_code(cluster), until=lambda every: code in every)[code]


def wait_until_finding_gone(cluster, code):
    eventually(lambda: findings_by_code(cluster), 400, until=lambda every: code not in every)


def apply_remedy(cluster, code):
    cluster.run(*wait_for_finding(cluster, code)["commands"])
    wait_until_finding_gone(cluster, code)


def write(cluster, name, mebibytes):
    """Small objects spread evenly over the PGs."""
    words = f"-b {MIB // 16} --max-objects {mebibytes * 16} --no-cleanup --run-name {name}"
    cluster.run(f"rados -p data bench 300 write {words}")


def add_host(cluster, number):
    cluster.add(number, f"root=default host=sim-{number}")
    cluster.wait_until_clean()


def test_an_upgrade_that_was_not_finished(cluster):
    apply_remedy(cluster, "UpgradeUnfinished")

    assert cluster.site.ceph("osd dump")["require_osd_release"] == "tentacle"


def test_a_fourth_host_gives_a_place_to_spare(cluster):
    wait_for_finding(cluster, "NoSpareFailureDomain")
    add_host(cluster, 3)
    wait_until_finding_gone(cluster, "NoSpareFailureDomain")


def test_too_many_pgs(cluster):
    sizes = {"a": 256, "b": 64, "c": 16}
    cluster.run(*(f"ceph osd pool create {name} {pgs}" for name, pgs in sizes.items()))
    cluster.wait_until_clean()
    apply_remedy(cluster, "TooManyPGs")
    cluster.run(
        *(f"ceph osd pool rm {name} {name} --yes-i-really-really-mean-it" for name in sizes)
    )


def test_too_few_pgs(cluster):
    cluster.run("ceph osd pool create data 1")
    assert "TooFewPGs" not in findings_by_code(cluster)
    write(cluster, "first", 96)
    apply_remedy(cluster, "TooFewPGs")


def test_capacity_that_is_lost_to_imbalance(cluster):
    cluster.run("ceph osd pool set data pg_num 128")
    eventually(lambda: cluster.site.ceph("osd pool get data pgp_num")["pgp_num"] == 128, 400)
    cluster.wait_until_clean()
    pool = str(cluster.site.ceph("osd pool stats data")[0]["pool_id"])
    on_first = [x for x in cluster.pgs() if x["pgid"].startswith(f"{pool}.") and 0 in x["up"]]
    cluster.run(
        *(
            f"ceph osd pg-upmap-items {pg['pgid']} 0 {min({*range(4)} - {*pg['up']})}"
            for pg in on_first[:64]
        )
    )
    cluster.wait_until_clean()
    cluster.run("ceph config set mgr mgr/balancer/sleep_interval 2")
    apply_remedy(cluster, "CapacityLostToImbalance")


def test_no_room_to_recover(cluster):
    """This needs crushtool. With an inventory, that of the host is used."""

    def lacks_room():
        done = cluster.site.cli("audit", "-i", str(cluster.site.inventory), "-o", "json")
        assert done.code in {0, 3, 4}, done.text
        told = json.loads(done.out)
        assert not [text for text in told["unknown"] if "capacity" in text], told
        # The hint about the loss of a whole zone stays.
        return ("NoRoomToRecover", "warning") in {
            (x["code"], x["severity"]) for x in told["findings"]
        }

    cluster.wait_until_clean()
    assert not lacks_room()
    write(cluster, "second", 144)
    eventually(lacks_room)
    add_host(cluster, 4)
    eventually(lambda: not lacks_room())


def test_an_osd_with_a_bad_version(cluster):
    """No such version can be had here, so a copy of the program gets its number."""
    copy, place = "/usr/local/bin/ceph-osd", "root=other host=sim-9"
    version = cluster.run("ceph-osd --version").split()[2]
    cluster.run(f"LC_ALL=C sed s/{version}/19.2.1/g /usr/bin/ceph-osd > {copy}", f"chmod +x {copy}")
    cluster.add(9, place)
    faulty = wait_for_finding(cluster, "VersionWithFault")
    assert ("fixed in 19.2.2" in faulty["evidence"][0], faulty["commands"]) == (True, [])
    assert wait_for_finding(cluster, "MixedVersions")["evidence"] == [
        f"daemons run 19.2.1, {version}"
    ]
    cluster.run(f"rm {copy}", "systemctl stop wide-osd-9", "ceph osd down 9")
    cluster.run("ceph osd purge 9 --yes-i-really-mean-it")
    cluster.add(9, place)
    assert not {"VersionWithFault", "MixedVersions"} & findings_by_code(cluster).keys()
