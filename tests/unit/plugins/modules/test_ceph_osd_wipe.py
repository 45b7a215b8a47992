"""Test which devices belong to the OSD that is wiped. The real cryptsetup runs on files.

The OSD to wipe has the uuid `a`. `data` says whether its data device is wiped too. A label with the
id -1 is that of a database or WAL device.
"""

import contextlib
import subprocess
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import devices, probe
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_osd_wipe

LINK = "/dev/disk/by-partuuid/0a1b2c3d-01"
OUR_HEADER = "--subsystem=ceph_fsid=a"  # despite its name, `ceph_fsid` holds the OSD's uuid


def lvm_tags(cluster, osd, kind):
    """Return the LVM tags that ceph-volume gives a volume of an OSD."""
    return [f"ceph.cluster_fsid={cluster}", f"ceph.osd_fsid={osd}", f"ceph.type={kind}"]


@pytest.mark.parametrize(("wipe_data", "also_wiped"), [(False, []), (True, ["/dev/slow/a"])])
def test_other_osds_and_clusters_keep_their_volumes(wipe_data, also_wiped):
    volumes = {
        "slow/a": lvm_tags("ours", "a", "block"),
        "fast/a": lvm_tags("ours", "a", "db"),
        "fast/b": lvm_tags("ours", "b", "db"),
        "fast/c": lvm_tags("theirs", "a", "db"),
    }
    parameters = {"fsid": "ours", "uuid": "a", "data": wipe_data}
    assert ceph_osd_wipe.volumes_to_wipe(volumes, parameters) == ["/dev/fast/a", *also_wiped]


@pytest.mark.parametrize(("wipe_data", "also_wiped"), [(False, []), (True, ["data"])])
def test_a_disk_is_found_by_its_uuid_and_not_by_its_id(wipe_data, also_wiped):
    host_devices = [
        SimpleNamespace(path=path, osd={"id": osd, "uuid": uuid}, holders=())
        for path, osd, uuid in (("db", -1, "a"), ("data", 2, "a"), ("successor", 2, "b"))
    ]
    parameters = {"uuid": "a", "data": wipe_data, "device": None}
    assert ceph_osd_wipe.devices_to_wipe(host_devices, parameters) == ["db", *also_wiped]


def cryptsetup(*arguments):
    command = ["cryptsetup", "--batch-mode", "--disable-locks", "--key-file=-", *arguments]
    subprocess.run(command, input=b"passphrase", check=True)


def encrypt(partition, option):
    """Format the partition with LUKS, with one more option for `luksFormat`."""
    quick = ("--pbkdf=pbkdf2", "--pbkdf-force-iterations=1000")
    cryptsetup("luksFormat", *quick, option, partition.path)


@pytest.fixture
def partition(tmp_path, monkeypatch):
    """Return a locked LUKS partition with the DB of the OSD `a`. An LVM tag points to it."""
    path = tmp_path / "sdc1"
    path.write_bytes(bytes(20 << 20))
    device = devices.Device("sdc1", str(path), "part", 1, links=(LINK,), filesystem="crypto_LUKS")
    encrypt(device, OUR_HEADER)
    data = devices.Device("dm-0", str(tmp_path / "data"), "lvm", 1, filesystem="crypto_LUKS")
    volumes = {"slow/a": [*lvm_tags("ours", "a", "block"), "ceph.db_uuid=0a1b2c3d-01"]}
    monkeypatch.setattr(devices, "collect", lambda _seconds: [data, device])
    monkeypatch.setattr(ceph_osd_wipe.prepare_volumes, "read_volume_tags", lambda: volumes)
    monkeypatch.setattr(ceph_osd_wipe.osd_prepare, "hold_host_lock", contextlib.nullcontext)
    monkeypatch.setattr(ceph_osd_wipe.systemctl, "trigger_udev", lambda *_: None)
    return device


def test_a_closed_partition_whose_header_names_the_osd_is_wiped(run_module, partition):
    result = run_module(ceph_osd_wipe, fsid="ours", uuid="a")
    assert (result["wiped"], result["refused"]) == ([partition.path], [])
    assert probe.read_signatures(partition.path) == probe.Content()


@pytest.mark.parametrize("option", ["--type=luks1", "--type=luks2", "--subsystem=ceph_fsid=b"])
def test_a_partition_with_another_luks_volume_is_left_alone(run_module, partition, option):
    encrypt(partition, option)
    before = Path(partition.path).read_bytes()
    result = run_module(ceph_osd_wipe, fsid="ours", uuid="a")
    cryptsetup("open", "--test-passphrase", partition.path)
    assert Path(partition.path).read_bytes() == before
    assert not result["changed"]
    assert [refusal["path"] for refusal in result["refused"]] == [LINK]


def test_a_locked_partition_without_an_lvm_tag_is_not_wiped(partition):
    """It may be the OSD's data device."""
    assert ceph_osd_wipe.encrypted_partitions([partition], set(), "a") == {}


@pytest.mark.parametrize(
    ("label", "wiped"),
    [({"id": -1, "uuid": "a"}, True), ({"id": -1, "uuid": "b"}, False), (None, False)],
)
def test_the_label_inside_an_open_partition_counts_and_not_its_header(partition, label, wiped):
    inside = devices.Device("dm-1", "/dev/mapper/open", "crypt", 1, parent="sdc1", osd=label)
    expected = {partition.path: [inside.path]} if wiped else {}
    assert ceph_osd_wipe.encrypted_partitions([partition, inside], {LINK}, "a") == expected
