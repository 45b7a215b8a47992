"""What others have made: the disks of an earlier cluster, and a mon that is not ours."""

from dataclasses import replace

import pytest
import yaml

from tests.e2e import volumes
from tests.e2e.retirement import LAB_DISK_PREFIX, osd_dump_by_id
from tests.e2e.site import assert_succeeded, temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long

REINSTALL = """systemctl disable --now ceph-mon@a ceph-mgr@a ceph-osd@0 ceph-osd@1
umount /var/lib/ceph/osd/*
rm -rf /var/lib/ceph/{mon,mgr,osd,bootstrap-osd}/* /etc/ceph/* /var/lib/ceph-orchestrator
rm -rf /etc/systemd/system/ceph*; systemctl daemon-reload"""
START_UNSEEN_OSD = """set -e; mkdir /srv/osd
ceph-bluestore-tool prime-osd-dir --dev {disk} --path /srv/osd --no-mon-config
ln -sf {disk} /srv/osd/block
systemd-run --unit=unseen ceph-osd -f --id $(cat /srv/osd/whoami) --osd-data /srv/osd \\
  --conf /dev/null --no-mon-config --mon-host 127.0.0.1 --keyring /srv/osd/keyring
sleep 5; systemctl is-active unseen"""
"""Starts an OSD of which no file in the usual places tells, as in another tool's container."""


@pytest.fixture(scope="module")
def lab():
    with temporary_lab("foreign", "--hosts", "1", "--disks", "2") as site:
        yield site


def with_spec(site, letters, **spec):
    path = volumes.write_manifest(site, {LAB_DISK_PREFIX + letter: {} for letter in letters})
    cluster = yaml.safe_load(path.read_text())
    cluster["spec"] |= spec
    path.write_text(yaml.safe_dump(cluster))
    return replace(site, manifest=path)


def label(site, letter):
    return site.ssh("ceph-1", f"head -c 60 {LAB_DISK_PREFIX}{letter} | tail -c 37")


def test_only_a_selected_disk_of_a_cluster_that_is_gone_is_wiped(lab):
    assert_succeeded(with_spec(lab, "ab").orchestrator("run"))
    old_fsid, old_labels = lab.ceph("fsid")["fsid"], [label(lab, letter) for letter in "ab"]
    lab.ssh("ceph-1", REINSTALL)
    lab.home.rename(lab.home.with_name("earlier"))

    assert "blocked: OtherCluster" in with_spec(lab, "a").orchestrator("run").text

    wiping = with_spec(lab, "a", cleanupPolicy={"wipeDevicesFromOtherClusters": True})
    shown = " ".join(wiping.orchestrator("plan").text.split())
    assert f"{LAB_DISK_PREFIX}a" in shown
    assert f"of the cluster {old_fsid}" in shown
    assert "is not used" not in shown
    assert "NoDevices" not in shown

    lab.ssh("ceph-1", START_UNSEEN_OSD.format(disk=f"{LAB_DISK_PREFIX}a"))
    refused = wiping.orchestrator("run")
    assert (refused.code != 0, label(lab, "a")) == (True, old_labels[0]), refused.text
    assert "another program uses it" in " ".join(refused.text.split())

    lab.ssh("ceph-1", "systemctl stop unseen")
    assert_succeeded(wiping.orchestrator("run"))

    assert [osd["up"] for osd in osd_dump_by_id(lab).values()] == [1]
    assert label(lab, "a") != old_labels[0]
    assert label(lab, "b") == old_labels[1]


def test_an_external_mon_is_left_alone_and_published(lab):
    site = with_spec(lab, "a", mon={"count": 1, "externalMonIDs": ["far"]})
    assert_succeeded(site.orchestrator("run"))
    address = yaml.safe_load(lab.inventory.read_text())["all"]["hosts"]["ceph-1"]["ansible_host"]
    far = f"{address.rpartition('.')[0]}.99"
    lab.ssh(
        "ceph-1",
        f"""set -e; ip address add {far}/24 dev eth0; cd /tmp
        ceph auth get mon. -o far.keyring; ceph mon getmap -o far.map
        ceph-mon --id far --mon-data /srv/far --mkfs --monmap far.map --keyring far.keyring
        systemd-run ceph-mon -f --id far --mon-data /srv/far --public-addr {far}""",
    )
    eventually(lambda: len(lab.ceph("quorum_status")["quorum"]) == 2, 90, pause=2)

    assert_succeeded(site.orchestrator("run"))

    assert sorted(lab.ceph("quorum_status")["quorum_names"]) == ["a", "far"]
    assert far in lab.ssh("ceph-1", "grep mon.host /etc/ceph/ceph.conf")
    assert_succeeded(site.orchestrator("plan"))
