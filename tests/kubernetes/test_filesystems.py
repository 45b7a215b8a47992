"""A CephFilesystem from its object to files in it, through the loss of its MDS, and away again."""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from lab.kubernetes import demo
from tests.kubernetes.deletion import apply
from tests.kubernetes.site import Site, until

pytestmark = pytest.mark.kubernetes

NAME = "homes"
OBJECT = f"cephfilesystem/{NAME}"
OURS = f"rook_file_system={NAME}"
FILES = {
    "apiVersion": "ceph.rook.io/v1",
    "kind": "CephFilesystem",
    "metadata": {"name": NAME, "namespace": demo.NAMESPACE},
    "spec": {
        "metadataPool": {"replicated": {"size": 3}},
        "dataPools": [{"name": "data", "replicated": {"size": 3}}],
        "metadataServer": {"activeCount": 1, "activeStandby": True},
    },
}
WRITE = """
import cephfs, pathlib
client = cephfs.LibCephFS(conffile="/etc/ceph/ceph.conf")
client.conf_set("client_permissions", "false")  # the toolbox is not root
client.mount(filesystem_name=b"homes")
found = client.open("/numbers", "w", 0o644)
count, stop = 0, pathlib.Path("/tmp/stop")
while not stop.exists():
    made = client.open(f"/{count}", "w", 0o644)  # which only an active MDS can do
    client.close(made)
    client.write(found, b"%06d" % count, 6 * count)
    client.fsync(found, 0)
    count += 1
    pathlib.Path("/tmp/written").write_text(str(count))
client.close(found)
client.shutdown()
"""
STOP = "/tmp/stop"  # noqa: S108 - in the toolbox
READ = """
import cephfs
client = cephfs.LibCephFS(conffile="/etc/ceph/ceph.conf")
client.conf_set("client_permissions", "false")  # the toolbox is not root
client.mount(filesystem_name=b"homes")
found = client.open("/numbers", "r")
size = client.stat("/numbers").st_size
print(client.read(found, 0, size).decode())
client.shutdown()
"""


def status(site: Site) -> dict[str, Any]:
    found: dict[str, Any] = site.get(OBJECT).get("status") or {}
    return found


def active(site: Site) -> str:
    """The id of the MDS that serves the filesystem, "" if there is none."""
    maps = (one["mdsmap"] for one in site.ceph("fs", "dump")["filesystems"])
    info = next(one["info"].values() for one in maps if one["fs_name"] == NAME)
    serving = [one for one in info if one["state"] == "up:active"]
    return serving[0]["name"] if serving else ""


def python(site: Site) -> str:
    """The Python that has Ceph's libraries. It is the one that runs the program `ceph`."""
    return site.toolbox("sed", "--quiet", "1s/^#! *//p", "/usr/bin/ceph").strip()


def written(site: Site) -> int:
    return int(site.toolbox("sh", "-c", "cat /tmp/written 2>/dev/null || echo 0") or 0)


@pytest.fixture(scope="module")
def files(built: Site) -> Site:
    apply(built, FILES)
    until(lambda: status(built).get("phase") == "Ready", 120, "the filesystem is ready")
    return built


@pytest.mark.long  # tests/e2e/test_filesystems.py shows it on hosts
def test_a_client_goes_on_writing_while_the_active_mds_is_lost(files: Site) -> None:
    with ThreadPoolExecutor(max_workers=1) as pool:
        client = pool.submit(files.toolbox, python(files), "-c", WRITE, timeout=600)
        until(lambda: written(files) > 0, 60, "the client writes")
        lost = active(files)
        (pod,) = files.names("pods", f"mds={lost}")
        files.kill(pod)
        until(lambda: active(files) not in ("", lost), 60, "the standby took over")
        before = written(files)
        until(lambda: written(files) > before, 60, "the client writes again")
        files.toolbox("touch", STOP)
        client.result()
    count = written(files)
    assert files.toolbox(python(files), "-c", READ).strip() == "".join(
        f"{number:06}" for number in range(count)
    )


def test_a_deployment_that_was_deleted_or_edited_comes_back(files: Site) -> None:
    deployments = [f"rook-ceph-mds-{NAME}-a", f"rook-ceph-mds-{NAME}-b"]
    files.kubectl("delete", "deployment", deployments[0])
    files.kubectl("scale", "deployment", deployments[1], "--replicas=0")

    def repaired() -> bool:
        found = files.get("deployments", "--selector", OURS)["items"]
        names = [one["metadata"]["name"] for one in found]
        return names == deployments and all(one["spec"]["replicas"] == 1 for one in found)

    until(repaired, 60, "both are as before")
    until(lambda: active(files) != "", 60, "the filesystem is served again")


def test_a_filesystem_stays_while_it_has_a_subvolume_and_then_all_of_it_goes(files: Site) -> None:
    files.toolbox("ceph", "fs", "subvolume", "create", NAME, "csi-vol-1", "--group_name", "csi")
    files.kubectl("delete", "--wait=false", OBJECT)

    def blocked() -> str:
        listed = status(files).get("conditions") or []
        found = (one["message"] for one in listed if one["type"] == "DeletionIsBlocked")
        return next(found, "")

    until(lambda: "csi (csi-vol-1)" in blocked(), 60, "the subvolume is named")
    assert active(files)
    files.toolbox("ceph", "fs", "subvolume", "rm", NAME, "csi-vol-1", "--group_name", "csi")
    until(lambda: NAME not in files.names("cephfilesystems"), 120, "the object is gone")

    assert NAME not in [one["name"] for one in files.ceph("fs", "ls")]
    assert not [one for one in files.ceph("osd", "lspools") if NAME in one["poolname"]]
    users = [one["entity"] for one in files.ceph("auth", "ls")["auth_dump"]]
    assert not [one for one in users if one.startswith(f"mds.{NAME}")]
    assert files.names("deployments", OURS) == []
    assert not [one for one in files.names("secrets") if f"mds-{NAME}" in one]
    files.healthy()
