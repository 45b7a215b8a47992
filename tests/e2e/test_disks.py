"""Disks with content are never overwritten, even if the manifest names them.

New disks become new OSDs, and nothing else changes. At the end the cluster is deleted,
and disks with foreign data must still be unchanged.

HELD maps each kind of content to a function that writes it to a disk. Disks are named by letters:
USED_DISK_LETTERS has one letter for each kind of content, BLANK is the empty disk, and GROWN is the
disk that a test adds. OTHER_FSID is the fsid of another cluster. The orchestrator exits with 1 if
it has failed, 2 for invalid or unconfirmed input, and 3 if it is blocked.
"""

import json
import string
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from orchestrator.model.confirmations import NEW_CLUSTER_DESPITE
from tests.e2e import runtime
from tests.e2e.contents import HELD, OTHER_FSID, have_same_bytes
from tests.e2e.site import Site, assert_succeeded, temporary_lab

SIZE = "6G"
USED_DISK_LETTERS = string.ascii_lowercase[: len(HELD)]
BLANK, GROWN = string.ascii_lowercase[len(HELD) :][:2]
IN_USE = USED_DISK_LETTERS[list(HELD).index("mounted")]
# The size of the BlueStore label at the start of a disk, in bytes.
LABEL = 4096
# The cleanup policy that confirms that the data is to be destroyed.
WORDS = {"confirmation": "yes-really-destroy-data"}
# The folder of another cluster's OSD.
FOREIGN_OSD_DIR = "/var/lib/ceph/osd/ceph-77"
CRASH = "/etc/ceph/ceph.client.crash.keyring"
LIST_LEFTOVERS = "find /etc/ceph /var/lib/ceph -type f -not -path '*/crash/*' -not -name rbdmap"


@pytest.fixture(scope="module")
def one_host_lab() -> Iterator[Site]:
    """Yield a lab with one host, on which only the last disk is empty."""
    disks = ("--disks", str(len(HELD) + 1), "--disk-size", SIZE)
    with temporary_lab("disks", "--hosts", "1", *disks) as site:
        for letter, write in zip(USED_DISK_LETTERS, HELD.values(), strict=True):
            write(disk_image_file(site, letter))
        site.ssh("ceph-1", f"mount -o ro /dev/disk/by-id/lab-disk-{IN_USE} /mnt")
        for letter in USED_DISK_LETTERS:
            save_disk_copy(disk_image_file(site, letter))
        site.ssh("ceph-1", "udevadm trigger --settle --subsystem-match=block")
        yield site


def disk_image_file(site: Site, letter: str) -> Path:
    """Return the file that backs a disk of the host."""
    return site.folder / "disks" / f"ceph-1-{letter}.img"


def save_disk_copy(path: Path) -> None:
    """Save a copy of a disk's file, with which `is_disk_unchanged` compares it later."""
    subprocess.run(["cp", "--sparse=always", path, path.with_suffix(".before")], check=True)


def is_disk_unchanged(path: Path) -> bool:
    """Return whether every byte of the disk is unchanged."""
    subprocess.run(["sync", path], check=True)
    return have_same_bytes(path, path.with_suffix(".before"))


def changed_content_types(site: Site) -> list[str]:
    """Return the names of the content types whose disk has changed."""
    kinds = zip(USED_DISK_LETTERS, HELD, strict=True)
    return [kind for letter, kind in kinds if not is_disk_unchanged(disk_image_file(site, letter))]


def manifest(site: Site, name: str, letters: str) -> Path:
    """Write a manifest that names the disks with these letters, and return its path."""
    devices = [{"name": f"/dev/disk/by-id/lab-disk-{letter}"} for letter in letters]
    storage = {"useAllNodes": True, "devices": devices}
    path = site.write_manifest_with(name, mon={"count": 1}, mgr={"count": 1}, storage=storage)
    return beside_another(path)


def beside_another(path: Path) -> Path:
    """Annotate the manifest to allow a disk with another cluster's OSD on the host."""
    document = yaml.safe_load(path.read_text())
    document["metadata"]["annotations"] = {NEW_CLUSTER_DESPITE: OTHER_FSID}
    path.write_text(yaml.safe_dump(document))
    return path


def osd_uuids(site: Site) -> dict[int, str]:
    """Return the uuid of each OSD by its id."""
    return {osd["osd"]: osd["uuid"] for osd in site.ceph("osd", "dump")["osds"]}


def test_every_kind_of_content_is_recognised(one_host_lab: Site) -> None:
    manifest_path = manifest(one_host_lab, "everything", f"{USED_DISK_LETTERS}{BLANK}")
    listed = json.loads(
        assert_succeeded(one_host_lab.orchestrator("devices", "-o", "json", manifest=manifest_path))
    )
    devices = {Path(device["device"]).name: device for device in listed["devices"]}
    assert devices[f"lab-disk-{BLANK}"]["state"] == "selected"
    assert {device["state"] for name, device in devices.items() if not name.endswith(BLANK)} == {
        "skipped"
    }
    codes = [devices[f"lab-disk-{letter}"]["code"] for letter in USED_DISK_LETTERS]
    assert dict(zip(HELD, codes, strict=True)) == {
        "filesystem": "Filesystem",
        "partition table": "PartitionTable",
        "lvm": "Filesystem",
        "raid": "Filesystem",
        "raid at its end": "Filesystem",
        "zfs": "Filesystem",
        "luks": "Filesystem",
        "foreign osd": "ForeignOsd",
        "damaged osd": "Unreadable",
        "nameless": "Filesystem",
        "mounted": "Mounted",
        "unreadable": "Unreadable",
    }


def test_only_the_blank_disk_becomes_an_osd_though_all_are_named(one_host_lab: Site) -> None:
    manifest_path = manifest(one_host_lab, "everything", f"{USED_DISK_LETTERS}{BLANK}")
    planned = json.loads(
        one_host_lab.orchestrator("plan", "-o", "json", manifest=manifest_path).out
    )
    changes = [change for step in planned["steps"] for change in step["changes"]]
    prepared = [change["subject"] for change in changes if change["action"] == "prepare"]
    assert prepared == [f"osd on /dev/disk/by-id/lab-disk-{BLANK}"]
    assert_succeeded(one_host_lab.orchestrator("run", manifest=manifest_path))
    assert len(osd_uuids(one_host_lab)) == 1
    assert changed_content_types(one_host_lab) == []


def test_the_module_refuses_what_the_plan_would_never_send(one_host_lab: Site) -> None:
    before = osd_uuids(one_host_lab)
    named = [{"path": f"/dev/disk/by-id/lab-disk-{letter}"} for letter in USED_DISK_LETTERS]
    done = one_host_lab.playbook("osd.yml", "-e", json.dumps({"osd_devices": named}))
    assert done.code == 2, done.text
    output = " ".join(done.text.split())
    assert [device for device in named if f"{device['path']}: " not in output] == [], done.text
    assert osd_uuids(one_host_lab) == before
    assert changed_content_types(one_host_lab) == []


def test_the_disk_of_a_running_osd_is_not_prepared_again(one_host_lab: Site) -> None:
    """The label of the disk must not change, and the OSD must keep running.

    The rest of the disk cannot be compared, because the OSD writes to it all the time.
    """
    before, label = osd_uuids(one_host_lab), label_of_blank_disk(one_host_lab)
    named = [{"path": f"/dev/disk/by-id/lab-disk-{BLANK}"}]
    started = "systemctl show 'ceph-osd@*' --property=Id,ExecMainStartTimestampMonotonic"
    since = one_host_lab.ssh("ceph-1", started)
    assert_succeeded(one_host_lab.playbook("osd.yml", "-e", json.dumps({"osd_devices": named})))
    assert osd_uuids(one_host_lab) == before
    assert one_host_lab.ssh("ceph-1", started) == since
    assert label_of_blank_disk(one_host_lab) == label


def label_of_blank_disk(site: Site) -> bytes:
    """Return the label of the disk BLANK, which has an OSD by now."""
    path = disk_image_file(site, BLANK)
    subprocess.run(["sync", path], check=True)
    with path.open("rb") as file:
        return file.read(LABEL)


def test_a_new_disk_becomes_one_osd_more_and_nothing_else_changes(one_host_lab: Site) -> None:
    before = osd_uuids(one_host_lab)
    link = one_host_lab.lab("add-disk", "ceph-1", "--size", SIZE).strip()
    letter = link.rpartition("-")[2]
    assert letter == GROWN
    manifest_path = manifest(one_host_lab, "grown", f"{USED_DISK_LETTERS}{BLANK}{letter}")
    planned = one_host_lab.orchestrator("plan", "-o", "json", manifest=manifest_path)
    changes = [change for step in json.loads(planned.out)["steps"] for change in step["changes"]]
    assert [(change["action"], change["subject"]) for change in changes] == [
        ("prepare", f"osd on {link}")
    ]
    assert_succeeded(one_host_lab.orchestrator("run", manifest=manifest_path))
    after = osd_uuids(one_host_lab)
    assert len(after) == len(before) + 1
    assert before.items() <= after.items()
    assert changed_content_types(one_host_lab) == []


def test_a_disk_that_leaves_the_manifest_keeps_its_osd_and_is_named(one_host_lab: Site) -> None:
    before = osd_uuids(one_host_lab)
    manifest_path = manifest(one_host_lab, "fewer", GROWN)
    planned = one_host_lab.orchestrator("plan", manifest=manifest_path)
    assert planned.code == 0, planned.text
    assert "OsdNotInManifest" in planned.out
    assert_succeeded(one_host_lab.orchestrator("run", manifest=manifest_path))
    assert osd_uuids(one_host_lab) == before


def write_cleanup_manifest(site: Site, **policy: object) -> Path:
    """Write a manifest with all disks and a cleanup policy, and return its path."""
    devices = [
        {"name": f"/dev/disk/by-id/lab-disk-{letter}"}
        for letter in f"{USED_DISK_LETTERS}{BLANK}{GROWN}"
    ]
    storage = {"useAllNodes": True, "devices": devices}
    single = {"count": 1}
    path = site.write_manifest_with(
        "last", mon=single, mgr=single, storage=storage, cleanupPolicy=policy
    )
    return beside_another(path)


def fsid(site: Site) -> str:
    return str(site.ceph("fsid")["fsid"])


def test_a_deleted_cluster_comes_back_with_its_data(one_host_lab: Site) -> None:
    before = fsid(one_host_lab), osd_uuids(one_host_lab)
    one_host_lab.ssh("ceph-1", "ceph osd pool create kept 8")
    one_host_lab.ssh("ceph-1", "ceph osd pool set kept size 1 --yes-i-really-mean-it")
    one_host_lab.ssh("ceph-1", "echo precious | rados -p kept put object -")
    done = one_host_lab.orchestrator(
        "delete", "--yes", "-o", "plain", manifest=write_cleanup_manifest(one_host_lab)
    )
    assert done.code == 0, done.text
    assert "deleted" in done.err
    assert one_host_lab.ssh("ceph-1", "pgrep -a 'ceph-(mon|mgr|osd)$' || true") == ""
    enabled = "systemctl list-unit-files 'ceph-*@*' --state=enabled --quiet || true"
    assert one_host_lab.ssh("ceph-1", enabled) == ""
    gone = "/etc/ceph/ceph.conf /var/lib/ceph-orchestrator /etc/systemd/system/ceph-*@*.service.d"
    left = one_host_lab.ssh("ceph-1", f"ls -A {gone} 2>/dev/null || true")
    # Kept data can be read only with its image.
    assert left == "/var/lib/ceph-orchestrator:\ncontainers.json\n" * runtime.PODMAN
    assert not (one_host_lab.home / "identity.json").exists()
    assert not (one_host_lab.home / "status.json").exists()
    # The package had enabled the crash collector, so it keeps running. The orchestrator had written
    # its keyring, so the keyring is removed.
    if not runtime.PODMAN:  # a container has replaced it
        assert one_host_lab.ssh("ceph-1", "systemctl is-active ceph-crash") == "active\n"
    assert one_host_lab.ssh("ceph-1", f"ls {CRASH} 2>/dev/null || true") == ""
    one_host_lab.ssh("ceph-1", f"echo '# theirs' > {CRASH}")
    assert_succeeded(
        one_host_lab.orchestrator("run", manifest=write_cleanup_manifest(one_host_lab))
    )
    assert (fsid(one_host_lab), osd_uuids(one_host_lab)) == before
    assert one_host_lab.ssh("ceph-1", "rados -p kept get object -") == "precious\n"
    assert changed_content_types(one_host_lab) == []


def test_a_confirmed_deletion_clears_only_the_clusters_own_disks(one_host_lab: Site) -> None:
    before = fsid(one_host_lab)
    one_host_lab.ssh(
        "ceph-1",
        f"mkdir {FOREIGN_OSD_DIR}; echo {OTHER_FSID} | "
        f"tee {FOREIGN_OSD_DIR}/ceph_fsid {FOREIGN_OSD_DIR}/fsid",
    )
    asked = one_host_lab.orchestrator(
        "delete", manifest=write_cleanup_manifest(one_host_lab, allowUninstallWithVolumes=True)
    )
    assert (asked.code, "--yes" in asked.err) == (2, True)
    blocked = one_host_lab.orchestrator(
        "delete", "--yes", manifest=write_cleanup_manifest(one_host_lab, **WORDS)
    )
    assert (blocked.code, "VolumesExist" in blocked.err) == (3, True)
    assert fsid(one_host_lab) == before
    policy = {**WORDS, "allowUninstallWithVolumes": True}
    done = one_host_lab.orchestrator(
        "delete", "--yes", "-o", "plain", manifest=write_cleanup_manifest(one_host_lab, **policy)
    )
    assert done.code == 0, done.text
    assert changed_content_types(one_host_lab) == []
    left = [CRASH, f"{FOREIGN_OSD_DIR}/ceph_fsid", f"{FOREIGN_OSD_DIR}/fsid"]
    assert sorted(one_host_lab.ssh("ceph-1", LIST_LEFTOVERS).split()) == left
    assert one_host_lab.ssh("ceph-1", f"cat {CRASH}") == "# theirs\n"
    verb = "was" if runtime.PODMAN else "were"  # with packages, their unit stays too
    assert f"{CRASH} {verb} there before and stay" in done.text
    one_host_lab.ssh("ceph-1", f"rm -r {FOREIGN_OSD_DIR}")
    again = write_cleanup_manifest(one_host_lab)
    assert_succeeded(one_host_lab.orchestrator("run", manifest=again))
    assert fsid(one_host_lab) != before
    assert len(osd_uuids(one_host_lab)) == 2
    assert changed_content_types(one_host_lab) == []
