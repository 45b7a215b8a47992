"""Commands reach a real Ceph twice, as they do after a mon election or a change of the mgr.

`east` is a cluster on one host. PROGRAM runs there: it unpacks our Ceph client from SOURCES, sends
each command twice, and prints only the errors.
"""

import base64
import io
import json
import shlex
import zipfile

import pytest

from tests.e2e.site import ROOT
from tests.e2e.small_clusters import SmallCluster

pytestmark = pytest.mark.long

PACKAGE = "ansible_collections/ceph_orchestrator/ceph/plugins/module_utils"
SOURCES = (
    "ceph/ceph_client.py",
    "ceph/repeated_commands.py",
    "common/*.py",
    "conf/*.py",
    "shared/*.py",
)
PROGRAM = f"""
import base64, io, json, sys, tempfile, zipfile
with tempfile.TemporaryDirectory() as folder:
    zipfile.ZipFile(io.BytesIO(base64.b64decode(sys.argv[1]))).extractall(folder)
    sys.path.insert(0, folder)
    from {PACKAGE.replace("/", ".")}.ceph import ceph_client
with ceph_client.CephClient(timeout=60) as client:
    for command in json.loads(sys.argv[2]):
        for turn in (1, 2):
            (answer,) = client.together([command])
            if isinstance(answer, Exception):
                print(turn, answer)
"""
FILES = {
    "apiVersion": "ceph.rook.io/v1",
    "kind": "CephFilesystem",
    "metadata": {"name": "twice", "namespace": "rook-ceph"},
    "spec": {
        "metadataPool": {"replicated": {"size": 1}},
        "dataPools": [{"name": "data", "replicated": {"size": 1}}],
        "metadataServer": {"activeCount": 1},
        "mirroring": {"enabled": True, "snapshotSchedules": [{"path": "/", "interval": "24h"}]},
    },
}


def commands_to_repeat(filesystem, data_pool):
    """Return the commands to repeat, each as its prefix and its arguments."""
    group = {"target": "mgr", "vol_name": filesystem, "group_name": "twice"}
    mirrored = {"target": "mgr", "fs_name": filesystem}
    directory = {"target": "mgr", "fs": filesystem, "path": "/volumes"}
    retention = {**directory, "retention_spec_or_period": "7d"}
    return [
        ("fs add_data_pool", {"fs_name": filesystem, "pool": data_pool}),
        ("fs subvolumegroup create", group),
        ("fs subvolumegroup rm", group),
        ("fs snap-schedule add", {**directory, "snap_schedule": "1d"}),
        ("fs snap-schedule retention add", retention),
        ("fs snap-schedule retention remove", retention),
        ("fs snap-schedule remove", {**directory, "repeat": "1d"}),
        ("fs snapshot mirror disable", mirrored),
        ("fs snapshot mirror enable", mirrored),
        ("fs snapshot mirror add", {**mirrored, "path": "/volumes"}),
        ("fs snapshot mirror remove", {**mirrored, "path": "/volumes"}),
    ]


def sending_twice(sent):
    """Return a shell command that sends each command twice with our client, and prints errors."""
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        folder = ROOT / "plugins/module_utils"
        for path in (path for pattern in SOURCES for path in folder.glob(pattern)):
            archive.write(path, f"{PACKAGE}/{path.relative_to(folder)}")
    sources = base64.b64encode(packed.getvalue()).decode()
    return shlex.join(["python3", "-c", PROGRAM, sources, json.dumps(sent)])


def test_the_second_time_is_no_failure(east: SmallCluster) -> None:
    east.run([FILES])
    try:
        assert east.ssh(sending_twice(commands_to_repeat("twice", "twice-data"))) == ""
        assert "does not exist" in east.ssh(
            sending_twice(commands_to_repeat("twice", "missing")[:1])
        )
    finally:
        east.orchestrator("delete", "CephFilesystem/twice", "--yes")
