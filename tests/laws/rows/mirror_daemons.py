"""The rows of CephRBDMirror and CephFilesystemMirror.

Peers and schedules need two clusters: see tests/e2e/small/test_mirroring_faults.py.

tests/laws/cases.py explains the fields of a `KindCases` and its cases.
"""

import json
from dataclasses import dataclass
from functools import partial
from typing import Any
from uuid import uuid4

from tests.applications.mirroring import DIRECTORY, FILESYSTEM, MirroredData, retry_until
from tests.laws.cases import (
    MORE_MEMORY,
    Client,
    DeferredRestart,
    Edit,
    InvalidEdit,
    KindCases,
    ManualChange,
    make_manifest,
)
from tests.waiting import eventually

SOURCE = "laws-source"
COPY = "laws-copy"
MIRROR_COMMAND = "ceph fs snapshot mirror"
MEMORY_LIMIT_EDIT = Edit(spec={"resources": {"limits": {"memory": "1Gi"}}})
_NO_HOST = {"matchExpressions": [{"key": "nobody-has-this", "operator": "Exists"}]}
_AFFINITY = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [_NO_HOST]}}
IMPOSSIBLE_PLACEMENT = InvalidEdit(
    spec={"placement": {"nodeAffinity": _AFFINITY}}, says="no host", only="hosts"
)


@dataclass(frozen=True)
class _Shell:
    """Gives a `Client` the method `ssh`, through which `MirroredData` runs its commands."""

    client: Client

    def ssh(self, *command: str) -> str:
        return self.client.sh(" ".join(command))


def _caps(user: str, client: Client) -> Any:
    return json.loads(client.sh(f"ceph auth get {user} --format json"))[0]["caps"]


def _by_hand(user: str, stop: str) -> dict[str, ManualChange]:
    """Return the cases that break a mirror daemon. `stop` is the script that stops it."""
    return {
        "stopped": ManualChange(do=stop, says="-mirror", only="hosts"),
        "user removed": ManualChange(do=f"ceph auth rm {user}", says="-mirror"),
        "rights taken": ManualChange(do=f"ceph auth caps {user} mon 'allow r'", says="-mirror"),
    }


def _rbd_mirror_reports(client: Client) -> bool:
    """Wait for a new beacon of the daemon, as images cannot be mirrored within one cluster."""

    def beacons() -> set[str]:
        daemons = json.loads(client.sh("ceph service status --format json")).get("rbd-mirror", {})
        return {daemon["last_beacon"] for daemon in daemons.values()}

    before = beacons()
    return bool(eventually(lambda: beacons() - before, 30, pause=2))


def _connect(client: Client) -> None:
    """Mirror the test directory from the filesystem `SOURCE` to `COPY` in the same cluster."""
    MirroredData(_Shell(client), SOURCE).write_file("note", "first")
    if COPY not in client.sh(f"{MIRROR_COMMAND} peer_list {SOURCE}"):
        token = json.loads(
            client.sh(f"{MIRROR_COMMAND} peer_bootstrap create {COPY} client.mirror copy")
        )
        client.sh(f"{MIRROR_COMMAND} peer_bootstrap import {SOURCE} {token['token']}")
        client.sh(f"{MIRROR_COMMAND} add {SOURCE} {DIRECTORY}")


def _a_file_arrives(client: Client) -> bool:
    """Write a file and take a snapshot. Return whether the file reaches the copy."""
    source = MirroredData(_Shell(client), SOURCE)
    copy = MirroredData(_Shell(client), COPY)
    unique_text = uuid4().hex
    source.write_file("note", unique_text)
    source.snapshot(unique_text)
    retry_until(lambda: unique_text in copy.snapshots())
    return copy.files() == {"note": unique_text}


ROWS = [
    KindCases(
        manifest=make_manifest("CephRBDMirror", "rbd-mirror", count=1),
        use=_rbd_mirror_reports,
        sees=True,
        shape=partial(_caps, "client.rbd-mirror.a"),
        daemons=["rbd-mirror"],
        held_back={"memory": DeferredRestart(spec={"resources": MORE_MEMORY}, daemon="rbd-mirror")},
        edits={"memory limit": MEMORY_LIMIT_EDIT},
        mistakes={
            "no such host": IMPOSSIBLE_PLACEMENT,
            "no such Secret": InvalidEdit(
                spec={"peers": {"secretNames": ["typo"]}}, says="no Secret"
            ),
        },
        by_hand=_by_hand("client.rbd-mirror.a", "systemctl stop ceph-rbd-mirror@rbd-mirror.a"),
    ),
    KindCases(
        manifest=make_manifest("CephFilesystemMirror", "cephfs-mirror"),
        needs=[
            make_manifest("CephFilesystem", name, **FILESYSTEM["spec"]) for name in (COPY, SOURCE)
        ],
        fill=_connect,
        use=_a_file_arrives,
        sees=True,
        shape=partial(_caps, "client.fs-mirror"),
        daemons=["fs-mirror"],
        held_back={"memory": DeferredRestart(spec={"resources": MORE_MEMORY}, daemon="fs-mirror")},
        edits={"memory limit": MEMORY_LIMIT_EDIT},
        mistakes={"no such host": IMPOSSIBLE_PLACEMENT},
        by_hand=_by_hand(
            "client.fs-mirror",
            "systemctl stop cephfs-mirror@fs-mirror; rm /var/lib/ceph/fs-mirror/*/keyring",
        ),
    ),
]
