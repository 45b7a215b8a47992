"""Containers like those of ceph-ansible are adopted, and restart in cephadm's layout.

SCRIPT moves the daemons from packages into containers.
"""

import shlex
from pathlib import Path

import pytest

from tests.e2e.site import assert_succeeded, temporary_lab
from tests.e2e.test_runtimes import image_name, set_inventory_variables
from tests.waiting import eventually

pytestmark = pytest.mark.long
SCRIPT = Path(__file__).parent / "foreign/containerize.sh"
POOL = "ceph osd pool create one 1; ceph osd pool set one size 1 --yes-i-really-mean-it"


def test_they_keep_their_data():
    with temporary_lab("contained", "--podman", "--hosts", "1", "--disks", "1") as site:
        set_inventory_variables(site, ceph_runtime=None)
        # A lab that was kept from an earlier run (LAB_KEEP=1) has the containers already.
        if not site.ssh("ceph-1", "command -v podman || true"):
            small = site.write_manifest_with("small", mon={"count": 1}, mgr={"count": 1})
            assert_succeeded(site.orchestrator("run", manifest=small))
            site.ssh("ceph-1", f"{POOL}; echo kept | rados --pool one put note -")
            site.ssh(
                "ceph-1",
                shlex.join(("bash", "-c", SCRIPT.read_text(), "-", image_name(site, "20"))),
            )
        assert site.ssh("ceph-1", "rados --pool one get note -") == "kept\n"
        eventually(lambda: site.ceph("mgr", "stat")["available"], 120)

        folder = site.folder / "adopted"
        output = assert_succeeded(site.cli("adopt", "-i", str(site.inventory), "-o", str(folder)))
        # `adopt` ends by suggesting a `plan` command. Its options name the new files.
        files = shlex.split(output.rpartition("orchestrator plan")[2])
        assert "it restarts as a container" in site.cli("plan", *files).out
        assert_succeeded(site.cli("run", *files))

        names = site.ssh("ceph-1", "podman ps --format {{.Names}}").split()
        fsid = site.ceph("fsid")["fsid"]
        assert sorted(names) == [f"ceph-{fsid}-{daemon}" for daemon in ("mgr-a", "mon-a", "osd-0")]
        assert site.ssh("ceph-1", "rados --pool one get note -") == "kept\n"
