"""Follows docs/mirroring.md on two real clusters. Each test goes on where the last one ended.

At first `east` has the manifests `SENDER_MANIFESTS`, and `west` receives.
"""

import base64
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.applications.mirroring import (
    DIRECTORY,
    FILESYSTEM,
    IMAGE,
    NAMESPACE,
    POOL,
    SENDING_POOL,
    MirroredData,
    command_from_guide,
    peer_token,
    retry_until,
)
from tests.e2e.mirrored_clusters import (
    MIRROR_DAEMONS,
    POOL_SUBJECT,
    SENDER_MANIFESTS,
    mirroring_set_up,
    send_the_directory_back,
    wait_for_status,
)
from tests.e2e.site import assert_succeeded
from tests.e2e.small_clusters import SmallCluster

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def token_secrets(east: SmallCluster, west: SmallCluster) -> Iterator[dict[str, dict[str, str]]]:
    """Set up mirroring from `east` to `west`. Yield the Secrets with the tokens of `west`."""
    with mirroring_set_up(east, west) as secrets:
        yield secrets


def _schedules(cluster: SmallCluster) -> dict[str, list[str]]:
    """Return the snapshot intervals of the pool `vms` by RADOS namespace. "-" is the pool's own."""
    listed = json.loads(cluster.ssh("rbd mirror snapshot schedule ls -p vms -R --format json"))
    return {
        entry["namespace"]: sorted(schedule["interval"] for schedule in entry["items"])
        for entry in listed
    }


def _directory_schedules(cluster: SmallCluster) -> list[tuple[str, Any]]:
    """Return the interval and the retention of each snapshot schedule of the directory."""
    listed = cluster.ceph("fs", "snap-schedule", "status", DIRECTORY, "--fs", "projects")
    return [(entry["schedule"], entry["retention"]) for entry in listed]


@pytest.mark.usefixtures("token_secrets")
def test_an_image_and_a_directory_arrive(east: SmallCluster, west: SmallCluster) -> None:
    east.ssh(f"rbd create --size 8M {IMAGE}")
    MirroredData(east).write_disk(0, "first")
    east.ssh(command_from_guide("rbd mirror image enable vms/disk snapshot"))
    MirroredData(east).snapshot("early")

    retry_until(lambda: MirroredData(west).read_disk(0) == "first")
    retry_until(lambda: "early" in MirroredData(west).snapshots())

    assert MirroredData(west).files() == {"first": "one"}
    assert _schedules(east) == {"-": ["1h"], "tenant": ["30m"]}
    assert _directory_schedules(east) == [("1h", {"h": 24})]


def test_nothing_is_left_to_do_and_no_token_is_stored(
    east: SmallCluster, token_secrets: dict[str, dict[str, str]]
) -> None:
    planned = east.orchestrator("plan", "--output", "json", documents=SENDER_MANIFESTS)

    assert (planned.code, json.loads(planned.out)["steps"]) == (0, [])
    stored = [path.read_bytes() for path in Path(east.state).rglob("*") if path.is_file()]
    stored.append(east.ssh("cat /var/log/ceph/*.log").encode())
    secrets = [secret["token"] for secret in token_secrets.values()]
    secrets += [json.loads(base64.b64decode(token))["key"] for token in secrets]
    assert not any(secret.encode() in text for secret in secrets for text in stored)


@pytest.mark.usefixtures("token_secrets")
def test_the_direction_is_turned_round_and_nothing_is_lost(
    east: SmallCluster, west: SmallCluster
) -> None:
    MirroredData(east).write_disk(1, "last")
    MirroredData(east).write_file("last", "two")

    east.ssh(command_from_guide("rbd mirror image demote vms/disk"))
    MirroredData(east).snapshot("switch")
    retry_until(lambda: "switch" in MirroredData(west).snapshots())
    send_the_directory_back(east, west)
    retry_until(lambda: west.ssh(command_from_guide("rbd mirror image promote vms/disk")))

    assert [MirroredData(west).read_disk(0), MirroredData(west).read_disk(1)] == ["first", "last"]
    assert MirroredData(west).files() == {"first": "one", "last": "two"}
    assert _directory_schedules(east) == []

    MirroredData(west).write_disk(2, "back")
    west.ssh(f"rbd mirror image snapshot {IMAGE}")
    MirroredData(west).write_file("back", "three")
    MirroredData(west).snapshot("back")
    retry_until(lambda: "back" in MirroredData(east).snapshots())
    retry_until(lambda: MirroredData(east).read_disk(2) == "back")

    assert MirroredData(east).files() == {"first": "one", "last": "two", "back": "three"}
    assert {"early", "switch"} <= set(MirroredData(east).snapshots())


def _with(document: dict[str, Any], **section: Any) -> dict[str, Any]:
    """Return a copy of the document with these fields changed in `mirroring`.

    If no fields are given, the copy has no `mirroring` section.
    """
    spec = {name: value for name, value in document["spec"].items() if name != "mirroring"}
    more = {"mirroring": document["spec"]["mirroring"] | section} if section else {}
    return {**document, "spec": spec | more}


def _info(cluster: SmallCluster, place: str) -> dict[str, Any]:
    """Return `rbd mirror pool info` for a pool. Options may follow its name."""
    return dict(json.loads(cluster.ssh(f"rbd mirror pool info {place} --format json")))


@pytest.mark.usefixtures("token_secrets")
def test_only_our_schedules_leave_and_what_is_lost_comes_back(east: SmallCluster) -> None:
    """Schedules added by hand stay. A schedule and a peer that were removed by hand return."""
    east.ssh("rbd mirror snapshot schedule add -p vms 5h")
    east.ssh("rbd mirror snapshot schedule rm -p vms --namespace tenant 30m")
    east.ssh(f"rbd mirror pool peer remove vms {_info(east, 'vms')['peers'][0]['uuid']}")
    east.ssh("ceph fs snap-schedule add /work 3d --fs projects")
    daily = [{"interval": "24h", "startTime": "14:00:00-05:00"}]
    own = {"snapshotSchedules": [{"path": "/work", "interval": "1w", "startTime": "11:55"}]}
    pool = _with(SENDING_POOL, snapshotSchedules=daily)

    for count in (4, 6):
        kept = [{"path": "/work", "duration": f"{count}w"}]
        east.run(
            [*MIRROR_DAEMONS, pool, NAMESPACE, _with(FILESYSTEM, **own, snapshotRetention=kept)]
        )
        assert sorted(_directory_schedules(east)) == [("1w", {"w": count}), ("3d", {"w": count})]
    east.run([*MIRROR_DAEMONS, pool, NAMESPACE, FILESYSTEM])

    assert _schedules(east) == {"-": ["1d", "5h"], "tenant": ["30m"]}
    assert _directory_schedules(east) == [("3d", {})]
    assert [peer["direction"] for peer in _info(east, "vms")["peers"]] == ["rx-tx"]


@pytest.mark.usefixtures("token_secrets")
def test_mirroring_does_not_end_while_an_image_is_mirrored(west: SmallCluster) -> None:
    done = west.orchestrator("run", documents=[*MIRROR_DAEMONS, _with(POOL)])

    assert (done.code != 0, "1 image is" in " ".join(done.text.split())) == (True, True)
    assert _info(west, "vms")["mode"] == "image"


@pytest.mark.usefixtures("token_secrets")
def test_mirroring_by_hand_is_not_changed_without_words(east: SmallCluster) -> None:
    """A mode that was set by hand is not overwritten, and only `enabled: false` turns it off."""
    pool = {**POOL, "metadata": {**POOL["metadata"], "name": "by-hand"}}
    east.run([_with(pool)])
    east.ssh("rbd mirror pool enable by-hand pool")

    refused = east.orchestrator("run", documents=[pool])
    east.run([_with(pool, mode="pool")])
    east.run([_with(pool)])
    mode_without_section = _info(east, "by-hand")["mode"]
    east.run([_with(pool, mode="pool")])
    east.run([_with(pool, enabled=False, snapshotSchedules=[])])
    at_the_end = _info(east, "by-hand")["mode"]
    assert_succeeded(east.orchestrator("delete", "CephBlockPool/by-hand", "--yes"))

    assert "somebody else has set it up" in " ".join(refused.text.split())
    assert (mode_without_section, at_the_end) == ("pool", "disabled")


def test_a_token_with_a_new_key_is_imported_but_not_that_of_another_cluster(
    east: SmallCluster, west: SmallCluster, token_secrets: dict[str, dict[str, str]]
) -> None:
    manifest = west.write_manifest([POOL])
    cluster, *others = yaml.safe_load_all(manifest.read_text())
    policy = {"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2}
    cluster["spec"]["security"] = {"cephx": {"rbdMirrorPeer": policy}}
    rotating = manifest.with_name("rotating.yaml")
    rotating.write_text(yaml.safe_dump_all([cluster, *others]))
    assert_succeeded(west.orchestrator("run", "-f", str(rotating)))
    wait_for_status(east, [SENDING_POOL], {POOL_SUBJECT: "Stuck: the peer refuses the token"})
    token = peer_token(west, "CephBlockPool/vms", [POOL])
    rebuilt = json.dumps(json.loads(base64.b64decode(token)) | {"fsid": "rebuilt"}).encode()
    east.write_inventory(ceph_secrets={"west-vms": {"token": base64.b64encode(rebuilt).decode()}})
    refused = east.orchestrator("run", documents=[SENDING_POOL])
    east.write_inventory(ceph_secrets={"west-vms": {"token": token}})
    east.run([SENDING_POOL])

    (peer,) = _info(east, "vms --all")["peers"]
    assert "would delete copies such as vms/disk" in " ".join(refused.text.split())
    assert token != token_secrets["west-vms"]["token"]
    assert peer["key"] == west.ssh("ceph auth get-key client.rbd-mirror-peer")
