"""Mirroring between two real clusters when things go wrong. The tests follow each other.

At first `east` has the manifests `SENDER_MANIFESTS`, and `west` receives.
"""

import base64
import json
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any

import pytest

from orchestrator.model.formats.times import timestamp
from orchestrator.status.condition_times import find_condition
from tests.applications.mirroring import (
    FILESYSTEM,
    IMAGE,
    NAMESPACE,
    SENDING_POOL,
    MirroredData,
    command_from_guide,
    guide_blocks,
    peer_token,
    retry_until,
)
from tests.e2e.mirrored_clusters import (
    DIRECTORY_SUBJECT,
    MIRROR_DAEMONS,
    POOL_SUBJECT,
    RECEIVER_MANIFESTS,
    SEND_BACK_MANIFESTS,
    SENDER_MANIFESTS,
    mirroring_set_up,
    send_the_directory_back,
    wait_for_status,
)
from tests.e2e.site import assert_succeeded
from tests.e2e.small_clusters import SmallCluster

pytestmark = pytest.mark.usefixtures("token_secrets")

RBD_MIRROR, FS_MIRROR = "ceph-rbd-mirror@rbd-mirror.a", "cephfs-mirror@fs-mirror"


@pytest.fixture(scope="module")
def token_secrets(east: SmallCluster, west: SmallCluster) -> Iterator[dict[str, dict[str, str]]]:
    """Set up mirroring from `east` to `west`. Yield the Secrets with the tokens of `west`."""
    with mirroring_set_up(east, west) as secrets:
        yield secrets


def _last_copies(status: Any) -> list[str]:
    """Return the times of the last copy of the pool and of the directory."""
    return [
        entry["lastCopy"]
        for entry in status["replication"]
        if entry["subject"] in {POOL_SUBJECT, DIRECTORY_SUBJECT}
    ]


def _follow(block: list[tuple[str, str]], *clusters: SmallCluster) -> None:
    """Run a block of the guide's commands, each on the cluster that its comment names."""
    for command, name in block:
        next(cluster for cluster in clusters if cluster.name == name).ssh("timeout 200", command)


def _restart(cluster: SmallCluster, unit: str) -> None:
    cluster.ssh(f"systemctl reset-failed {unit}; systemctl restart {unit}")


def _changed(token: str, **fields: str) -> str:
    """Return a peer token with these fields replaced."""
    text = json.dumps(json.loads(base64.b64decode(token)) | fields)
    return base64.b64encode(text.encode()).decode()


def test_the_status_has_the_time_of_the_last_copy(east: SmallCluster, west: SmallCluster) -> None:
    began = timestamp(datetime.now(UTC))
    east.ssh(f"rbd create --size 8M {IMAGE}")
    MirroredData(east).write_disk(0, "first")
    east.ssh(command_from_guide("rbd mirror image enable vms/disk snapshot"))
    MirroredData(east).snapshot("early")

    status = wait_for_status(east, SENDER_MANIFESTS, {POOL_SUBJECT: "OK", DIRECTORY_SUBJECT: "OK"})

    assert (MirroredData(west).read_disk(0), MirroredData(west).files()) == (
        "first",
        {"first": "one"},
    )
    assert [began <= stamp for stamp in _last_copies(status)] == [True, True]
    assert find_condition(status, "Replicating")["status"] == "True"
    assert _last_copies(wait_for_status(west, RECEIVER_MANIFESTS, {POOL_SUBJECT: "OK"}))[0] >= began


@pytest.mark.long
def test_what_stops_the_copying_at_the_peer_is_a_note(
    east: SmallCluster, west: SmallCluster
) -> None:
    """A stopped daemon or a snapshot on the peer gives notices, and does not block the plan."""
    west.ssh(f"systemctl stop {RBD_MIRROR}")
    MirroredData(west).snapshot("backup")
    try:
        words = {
            POOL_SUBJECT: "Stuck: the peer does not fetch",
            DIRECTORY_SUBJECT: "of its own, /work/.snap/backup",
        }
        status = wait_for_status(east, SENDER_MANIFESTS, words)
        plan = json.loads(
            assert_succeeded(east.orchestrator("plan", "-o", "json", documents=SENDER_MANIFESTS))
        )
    finally:
        MirroredData(west).remove_snapshot("backup")
        _restart(west, RBD_MIRROR)

    assert find_condition(status, "Replicating")["status"] == "False"
    assert len(_last_copies(status)) == 2
    assert [note["code"] for note in plan["notices"]].count("ReplicationStuck") == 2


@pytest.mark.long
def test_refused_tokens_leave_the_peers_as_they_were(
    east: SmallCluster, token_secrets: dict[str, dict[str, str]]
) -> None:
    listing = "rbd mirror pool info vms --all; ceph fs snapshot mirror peer_list projects"
    before, key = east.ssh(listing), east.ssh("ceph auth get-key client.rbd-mirror-peer")
    wrong = {
        "west-vms": {"token": _changed(token_secrets["west-vms"]["token"], key=key, fsid="north")},
        "west-projects": {"token": peer_token(east, "CephFilesystem/projects", SENDER_MANIFESTS)},
    }
    east.write_inventory(ceph_secrets=wrong)
    output = " ".join(east.orchestrator("run", documents=SENDER_MANIFESTS).text.split())
    east.write_inventory(ceph_secrets=token_secrets)

    assert "no peer was changed: the peer refuses the token" in output
    assert "no peer was changed: the token is this filesystem's own" in output
    assert east.ssh(listing) == before
    assert "nothing to do" in assert_succeeded(
        east.orchestrator("plan", documents=SENDER_MANIFESTS)
    )


@pytest.mark.long
def test_keys_of_peers_that_were_removed_by_hand_come_back(
    east: SmallCluster, west: SmallCluster
) -> None:
    """The daemons would miss them only after their next restart."""
    keys = {key for key in east.ceph("config-key", "ls") if "mirror/peer/" in key}
    east.ssh("; ".join(f"ceph config-key rm {key}" for key in keys))

    east.run(SENDER_MANIFESTS)
    _restart(east, FS_MIRROR)
    MirroredData(east).snapshot("restarted")

    assert len(keys & set(east.ceph("config-key", "ls"))) == 2
    retry_until(lambda: "restarted" in MirroredData(west).snapshots())


@pytest.mark.long
def test_a_lost_primary_comes_back_and_overwrites_nothing(
    east: SmallCluster, west: SmallCluster
) -> None:
    (promotion, resync), (lock_out,) = guide_blocks("Images"), guide_blocks("Directories")
    MirroredData(east).write_file("first", "older")
    MirroredData(east).write_disk(1, "never sent")
    east.site.lab("kill", east.host)
    try:
        wait_for_status(
            west, RECEIVER_MANIFESTS, {POOL_SUBJECT: "Stuck: no mon of the peer answers"}
        )
        _follow([*lock_out, *promotion], west)
        MirroredData(west).snapshot(
            command_from_guide("mkdir /work/.snap/takeover").rpartition("/")[2]
        )
        MirroredData(west).write_file("first", "newer")
        MirroredData(west).write_disk(0, "newer")
        assert "converged" in west.run(RECEIVER_MANIFESTS)
    finally:
        east.site.lab("start", east.host)
    retry_until(lambda: "up:active" in east.ssh("timeout 20 ceph mds stat"))
    MirroredData(east).snapshot("stale")

    wait_for_status(
        east,
        SENDER_MANIFESTS,
        {POOL_SUBJECT: "primary in both", DIRECTORY_SUBJECT: "Stuck: the peer refuses the token"},
    )
    wait_for_status(west, RECEIVER_MANIFESTS, {POOL_SUBJECT: "primary in both"})
    _follow(resync, east)

    assert (MirroredData(west).files(), "stale" in MirroredData(west).snapshots()) == (
        {"first": "newer"},
        False,
    )
    assert east.ssh("grep -ac 'never sent' disk.rescued; rm disk.rescued").strip() == "1"


@pytest.mark.long
def test_the_old_primary_becomes_the_copy(east: SmallCluster, west: SmallCluster) -> None:
    send_the_directory_back(east, west)
    west.ssh(f"rbd mirror image snapshot {IMAGE}")
    MirroredData(west).snapshot("back")

    wait_for_status(west, SEND_BACK_MANIFESTS, {POOL_SUBJECT: "OK", DIRECTORY_SUBJECT: "OK"})

    assert MirroredData(east).files() == MirroredData(west).files() == {"first": "newer"}
    retry_until(lambda: MirroredData(east).read_disk(0) == "newer")


@pytest.mark.long
def test_a_peer_that_is_made_anew_is_named_and_can_be_filled_again(
    east: SmallCluster, west: SmallCluster
) -> None:
    assert_succeeded(east.orchestrator("delete", "CephFilesystem/projects", "--yes"))
    east.run([*MIRROR_DAEMONS, SENDING_POOL, NAMESPACE, FILESYSTEM])

    wait_for_status(
        west, SEND_BACK_MANIFESTS, {DIRECTORY_SUBJECT: "Stuck: the peer's filesystem was made anew"}
    )
    west.run(RECEIVER_MANIFESTS)
    assert west.ceph("fs", "snapshot", "mirror", "peer_list", "projects") == {}
    _restart(west, FS_MIRROR)
    west.run(SEND_BACK_MANIFESTS)

    retry_until(lambda: MirroredData(east).files() == {"first": "newer"})
