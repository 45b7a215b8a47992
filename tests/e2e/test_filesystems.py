"""A filesystem on a real cluster: made, used by a client, and deleted once it is empty."""

import json
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

from tests.e2e.site import Site, checked
from tests.waiting import eventually

pytestmark = pytest.mark.usefixtures("built")

FILES = {
    "apiVersion": "ceph.rook.io/v1",
    "kind": "CephFilesystem",
    "metadata": {"name": "files", "namespace": "rook-ceph"},
    "spec": {
        "metadataPool": {"replicated": {"size": 3}},
        "dataPools": [{"name": "data", "replicated": {"size": 3}}],
        "metadataServer": {"activeCount": 1, "activeStandby": True},
    },
}
TEAM = {
    "apiVersion": "ceph.rook.io/v1",
    "kind": "CephFilesystemSubVolumeGroup",
    "metadata": {"name": "team-a", "namespace": "rook-ceph"},
    "spec": {"filesystemName": "files", "quota": "1Gi"},
}
CLIENT = """
import cephfs
client = cephfs.LibCephFS(conffile="/etc/ceph/ceph.conf")
client.mount(filesystem_name=b"files")
{}
client.shutdown()
"""
WRITE = """
found = client.open("/greeting", "w", 0o644)
client.write(found, b"hello", 0)
client.close(found)
"""
READ = """
print(client.read(client.open("/greeting", "r"), 0, 100).decode())
"""
BUSY = "/run/busy"
# Each new file needs an MDS. BUSY is there after the first file; without it, one more is the last.
MANY = f"""
import itertools, os
for number in itertools.count():
    last = number and not os.path.exists("{BUSY}")
    found = client.open(f"/many-{{number}}", "w", 0o644)
    client.write(found, b"hello", 0)
    client.fsync(found, 0)
    client.close(found)
    if last:
        break
    if not number:
        os.mknod("{BUSY}")
print(number + 1)
"""
COUNT = """
import itertools
names = (f"/many-{number}" for number in itertools.count())
def good(name):
    try:
        return client.read(client.open(name, "r"), 0, 100) == b"hello"
    except cephfs.ObjectNotFound:
        return False
print(sum(1 for _ in itertools.takewhile(good, names)))
"""


@pytest.fixture(scope="module")
def manifest(site: Site) -> Path:
    """The site's cluster with a filesystem, which is made."""
    path = site.folder / "filesystems.yaml"
    beside = "".join(f"\n---\n{json.dumps(one)}\n" for one in (FILES, TEAM))
    path.write_text(f"{site.manifest.read_text()}{beside}")
    checked(site.orchestrator("run", "--timeout", "300", manifest=path))
    return path


def test_a_file_that_one_host_writes_is_read_on_another(site: Site, manifest: Path) -> None:
    client(site, "ceph-1", WRITE)
    assert client(site, "ceph-2", READ) == "hello"

    group = site.ceph("fs", "subvolumegroup", "info", "files", "team-a")
    assert group["bytes_quota"] == 1024**3

    again = site.orchestrator("plan", manifest=manifest)
    assert (again.code, again.out.strip()) == (0, "rook-ceph/demo: nothing to do")


@pytest.mark.usefixtures("manifest")
def test_a_client_loses_nothing_when_its_mds_is_killed(site: Site) -> None:
    killed = active(site)
    host = site.ceph("mds", "metadata", killed["name"])["hostname"]
    with ThreadPoolExecutor() as pool:
        written = pool.submit(client, site, "ceph-1", MANY)
        eventually(lambda: site.ssh("ceph-1", f"ls {BUSY} || true"))
        site.ssh(host, f"systemctl kill --signal KILL ceph-mds@{killed['name']}")
        eventually(lambda: active(site).get("gid") not in {None, killed["gid"]})
        site.ssh("ceph-1", f"rm {BUSY}")
        assert client(site, "ceph-2", COUNT) == written.result()


def client(site: Site, host: str, script: str) -> str:
    return site.ssh(host, f"python3 -c '{CLIENT.format(script)}'").strip()


def active(site: Site) -> dict[str, Any]:
    """The MDS that serves the filesystem now; empty if there is none."""
    (filesystem,) = site.ceph("fs", "dump")["filesystems"]
    daemons = filesystem["mdsmap"]["info"].values()
    return next((one for one in daemons if one["state"] == "up:active"), {})


def test_a_filesystem_is_deleted_with_its_daemons_when_it_has_no_subvolumes(
    site: Site, manifest: Path
) -> None:
    group, filesystem = "CephFilesystemSubVolumeGroup/files/team-a", "CephFilesystem/files"
    assert f"`orchestrator delete {filesystem}`" in checked(site.orchestrator("plan"))
    site.ssh("ceph-1", "ceph fs subvolume create files home team-a")

    needed = site.orchestrator("delete", filesystem, "--yes")
    assert (needed.code, f"is needed by {group}" in needed.out) == (3, True)
    filled = site.orchestrator("delete", filesystem, group, "--yes", manifest=manifest)
    assert (filled.code, "1 subvolumes in group team-a (home)" in filled.out) == (3, True)
    assert client(site, "ceph-2", READ) == "hello"

    site.ssh("ceph-1", "ceph fs subvolume rm files home team-a")
    checked(site.orchestrator("delete", filesystem, group, "--yes"))
    assert site.ceph("fs", "ls") == []
    assert not [name for name in site.ceph("osd", "pool", "ls") if name.startswith("files")]
    for host in ("ceph-1", "ceph-2", "ceph-3"):
        assert "mds" not in site.ssh(host, "systemctl list-units --no-legend 'ceph-mds@*'")
    assert "orchestrator delete" not in checked(site.orchestrator("plan"))
