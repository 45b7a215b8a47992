"""Plain OSDs on PVCs get encrypted while a client writes, and one is replaced.

The tests follow each other, in a Kubernetes like that of test_encryption.py. Each object has one
replica, so only a drain keeps the data.
"""

from functools import partial

import pytest

from lab import proc
from tests.applications import witness
from tests.kubernetes import test_encryption as encryption
from tests.kubernetes.site import MANIFESTS_DIR, wait_until
from tests.kubernetes.test_encryption import own_site

__all__ = ["own_site"]
pytestmark = [pytest.mark.kubernetes, pytest.mark.long, pytest.mark.timeout(3600)]

PLAIN = {**encryption.device_set("data"), "count": 2, "encrypted": False}


def uuids(site):
    """Return the uuid of each OSD that is up and in, by id."""
    osds = site.ceph("osd", "dump")["osds"]
    return {osd["osd"]: osd["uuid"] for osd in osds if osd["up"] and osd["in"]}


def claims(site):
    return {claim["metadata"]["name"] for claim in encryption.claims_of_set(site, "data")}


def test_a_migration_encrypts_each_osd_on_its_own_pvc(own_site):
    site, shell = own_site, partial(own_site.toolbox, "bash", "-c", timeout=600)
    encryption.apply_cluster(site, [PLAIN], {})
    wait_until(lambda: site.names("deployments", encryption.OSDS), 300, "an OSD exists", pause=5)
    site.kubectl("apply", "--filename", str(MANIFESTS_DIR / "toolbox.yaml"))
    site.restart_toolbox()
    encryption.until_up(site, 2)
    witness.create_pool(shell)
    before, pvcs = uuids(site), claims(site)

    with witness.verified_writes(shell):
        sets = [{**PLAIN, "encrypted": True}]
        migration = {"confirmation": "yes-really-migrate-osds"}
        site.patch({"storage": {"storageClassDeviceSets": sets, "migration": migration}})
        for count in (1, 2):
            wait_until(
                lambda count=count: len({*uuids(site).values()} - {*before.values()}) >= count,
                300,
                f"{count} OSDs are rebuilt",
                pause=10,
            )

    assert (uuids(site).keys(), claims(site)) == (before.keys(), pvcs)
    files = encryption.volume_files(site, "data")
    assert [proc.attempt(["cryptsetup", "isLuks", str(file)]).returncode for file in files] == [
        0,
        0,
    ]
    wait_until(
        lambda: site.status()["storage"]["osd"].get("migrationStatus") == {"pending": 0},
        100,
        "the status has no OSD left",
    )


def test_a_replaced_osd_keeps_its_id_on_a_new_pvc(own_site):
    before, pvcs = uuids(own_site), claims(own_site)

    own_site.orchestrator("osd", "replace", "1", "--yes")

    wait_until(lambda: uuids(own_site).get(1) not in {None, before[1]}, 300, "osd.1 is new", 10)
    assert uuids(own_site)[0] == before[0]
    assert len(claims(own_site) - pvcs) == 1
