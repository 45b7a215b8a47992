"""The only mon of a cluster with encrypted OSDs is lost. The host is a VM.

`bad_days.recover_until_done` runs `orchestrator recover` to its end, after killing it once for each
pair in `killed_at`: the text of a step, and the seconds after its start.
"""

from dataclasses import replace

import pytest

from tests.e2e import bad_days, volumes
from tests.e2e.retirement import LAB_DISK_PREFIX
from tests.e2e.site import EXIT_BLOCKED, assert_succeeded

pytestmark = pytest.mark.long

ENCRYPTED = {
    f"{LAB_DISK_PREFIX}a": {"encryptedDevice": "true", "metadataDevice": f"{LAB_DISK_PREFIX}b"}
}
COMPARE = "rados -p kept get kept - | cmp - /usr/bin/bash"
PROCESS = "systemctl show --property MainPID,ActiveState ceph-osd@0"


@pytest.fixture(scope="module")
def encrypted_site():
    """Yield a cluster with one encrypted OSD, and a copy of bash as an object to compare."""
    with volumes.temporary_vm("recovery-encrypted", "--disks", "3") as lab:
        site = replace(lab, manifest=volumes.write_manifest(lab, ENCRYPTED))
        assert_succeeded(site.orchestrator("run"))
        site.ssh("ceph-1", "ceph osd pool create kept 1 && rados -p kept put kept /usr/bin/bash")
        yield site


def test_a_backup_opens_the_disks_after_a_power_cut(encrypted_site, tmp_path):
    backup_options = bad_days.back_up(encrypted_site, tmp_path)
    encrypted_site.ssh("ceph-1", f"{bad_days.REMOVE_MON_DATA}; sync")
    refused = encrypted_site.orchestrator("recover", "--yes")
    assert (refused.code, "Bring a backup" in refused.out) == (EXIT_BLOCKED, True), refused.text
    encrypted_site.ssh(
        "ceph-1", "systemctl disable ceph-osd@0; sync"
    )  # the boot would wait for a mon
    encrypted_site.lab("kill", "ceph-1")
    encrypted_site.lab("start", "ceph-1")
    encrypted_site.ssh("ceph-1", "systemctl enable --now --no-block ceph-osd@0")
    bad_days.recover_until_done(encrypted_site, *backup_options, killed_at=(("read the maps", 6),))
    encrypted_site.ssh("ceph-1", COMPARE)


def test_without_a_backup_an_encrypted_osd_keeps_running(encrypted_site):
    volumes.write_manifest(encrypted_site, {**ENCRYPTED, f"{LAB_DISK_PREFIX}c": {}})
    assert_succeeded(encrypted_site.orchestrator("run"))
    before = encrypted_site.ssh("ceph-1", f"{bad_days.REMOVE_MON_DATA}; {PROCESS}")
    done = encrypted_site.orchestrator("recover", "--yes", "--timeout=90")
    assert "stop all other daemons except osd.0" in done.out, done.text
    assert "PassphraseLost" in done.text
    assert (done.code, "PgsNotActive" in done.err) == (EXIT_BLOCKED, True)
    assert encrypted_site.ssh("ceph-1", PROCESS) == before


def test_a_rebuilt_mon_leaves_the_caps_of_new_users_alone(encrypted_site):
    """A mon whose auth database has no format version would upgrade these caps to a profile.

    It would take them for caps of Ceph 0.67.
    """
    encrypted_site.ssh("ceph-1", "ceph auth get-or-create osd.99 mon 'allow rwx'; sleep 5")
    assert encrypted_site.ceph("auth get osd.99")[0]["caps"] == {"mon": "allow rwx"}
