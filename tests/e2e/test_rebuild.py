"""OSDs get encrypted, with a writing client and a power cut, or their databases move."""

from dataclasses import replace
from functools import partial

import pytest

from tests.applications import witness
from tests.e2e import volumes
from tests.e2e.retirement import LAB_DISK_PREFIX, osd_dump_by_id, run_orchestrator
from tests.e2e.site import EXIT_BLOCKED, assert_succeeded

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]


def with_disks(site, config, **storage):
    devices = {LAB_DISK_PREFIX + letter: config for letter in "ab"}
    return replace(site, manifest=volumes.write_manifest(site, devices, **storage))


def test_plain_osds_get_encrypted_and_keep_their_ids_and_their_data():
    with volumes.temporary_vm("rebuild", "--disks", "2") as guest:
        site = with_disks(guest, {})
        assert_succeeded(site.orchestrator("run"))
        shell, before = partial(site.ssh, "ceph-1"), osd_dump_by_id(site)
        witness.create_pool(shell)
        shell("echo kept | rados --pool witness put letter -")
        site = with_disks(site, {"encryptedDevice": "true"})

        with witness.verified_writes(shell):  # with one replica, only a drain keeps the data
            said = assert_succeeded(run_orchestrator(site, "osd rebuild 0 -y --wait"))
        assert "osd.0 on ceph-1: it gets encrypted" in said
        assert volumes.osds_with_stored_keys(site) == {osd_dump_by_id(site)[0]["uuid"]}

        migration = {"confirmation": "yes-really-migrate-osds"}
        site = with_disks(site, {"encryptedDevice": "true"}, migration=migration)
        assert site.orchestrator("run", "--timeout=0").code == EXIT_BLOCKED
        volumes.cut_power(site)
        assert_succeeded(site.orchestrator("run"))

        after = osd_dump_by_id(site)
        assert after.keys() == before.keys()
        assert volumes.osds_with_stored_keys(site) == {osd["uuid"] for osd in after.values()}
        assert shell("rados --pool witness get letter -") == "kept\n"


def test_the_databases_move_to_a_shared_device():
    with volumes.temporary_vm("rebuild", "--disks", "3") as guest:
        assert_succeeded(with_disks(guest, {}).orchestrator("run"))
        site = with_disks(guest, {"metadataDevice": f"{LAB_DISK_PREFIX}c"})

        said = assert_succeeded(run_orchestrator(site, "osd rebuild -y --wait"))

        assert said.count(f"on ceph-1: its database goes to {LAB_DISK_PREFIX}c") >= 2
        assert [osd["bluefs_dedicated_db"] for osd in site.ceph("osd metadata")] == ["1", "1"]
        assert "no OSD differs" in assert_succeeded(run_orchestrator(site, "osd rebuild -y"))
