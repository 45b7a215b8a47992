"""Sets up the two clusters of docs/mirroring.md, and reads their state of replication.

`east` sends and `west` receives. `SEND_BACK_MANIFESTS` is for `west` after the switch.
"""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from copy import deepcopy
from typing import Any

from tests import guides
from tests.applications.mirroring import (
    FILESYSTEM,
    IMAGE,
    NAMESPACE,
    POOL,
    SENDING_FILESYSTEM,
    SENDING_POOL,
    SHORT_INTERVALS,
    MirroredData,
    peer_token,
    set_client_options,
)
from tests.e2e.site import assert_succeeded
from tests.e2e.small_clusters import Documents, SmallCluster
from tests.waiting import eventually

MIRROR_DAEMONS = guides.manifests_in_page("mirroring.md")[:2]
RECEIVER_MANIFESTS = [*MIRROR_DAEMONS, POOL, NAMESPACE, FILESYSTEM]
SENDER_MANIFESTS = [*MIRROR_DAEMONS, SENDING_POOL, NAMESPACE, SENDING_FILESYSTEM]
SEND_BACK_MANIFESTS = [*MIRROR_DAEMONS, POOL, NAMESPACE, deepcopy(SENDING_FILESYSTEM)]
SEND_BACK_MANIFESTS[-1]["spec"]["mirroring"]["peers"]["secretNames"] = ["east-projects"]
# The subjects of the two entries in `status.replication`.
POOL_SUBJECT, DIRECTORY_SUBJECT = "pool vms", "directory /work of filesystem projects"
DELETED = (
    "CephRBDMirror/rbd-mirror",
    "CephFilesystemMirror/cephfs-mirror",
    "CephBlockPoolRadosNamespace/tenant",
    "CephBlockPool/vms",
)


@contextmanager
def mirroring_set_up(east: SmallCluster, west: SmallCluster) -> Iterator[dict[str, dict[str, str]]]:
    """Follow steps 1 to 3 of the guide, and yield the Secrets of the cluster `east`."""
    with ThreadPoolExecutor() as threads:
        list(threads.map(_turn_on, (east, west)))
        names = ("CephBlockPool/vms", "CephFilesystem/projects")
        pool, filesystem = (peer_token(west, name, RECEIVER_MANIFESTS) for name in names)
        secrets = {"west-vms": {"token": pool}, "west-projects": {"token": filesystem}}
        east.write_inventory(ceph_secrets=secrets)
        MirroredData(east).write_file("first", "one")
        east.run(SENDER_MANIFESTS)
        yield secrets
        _remove(west, east)


def _turn_on(cluster: SmallCluster) -> None:
    set_client_options(cluster, SHORT_INTERVALS)
    cluster.run(RECEIVER_MANIFESTS)


def _remove(*clusters: SmallCluster) -> None:
    """Remove the mirrored resources. The filesystem that has a peer is removed first."""
    for cluster in clusters:
        cluster.write_inventory()
        cluster.ssh(
            f"rbd mirror image disable --force {IMAGE}; rbd rm --no-progress {IMAGE} || true"
        )
    for cluster in clusters:
        assert_succeeded(
            cluster.orchestrator("delete", *DELETED, "CephFilesystem/projects", "--yes")
        )
        config_keys = cluster.ssh("ceph config-key ls")
        assert "intents/mirroring" not in config_keys
        assert "mirror/peer/" not in config_keys


def send_the_directory_back(east: SmallCluster, west: SmallCluster) -> None:
    """Follow steps 3 to 5 of the planned switch."""
    east.run([*MIRROR_DAEMONS, SENDING_POOL, NAMESPACE, FILESYSTEM])
    MirroredData(east).remove_snapshots()
    token = peer_token(east, "CephFilesystem/projects", RECEIVER_MANIFESTS)
    west.write_inventory(ceph_secrets={"east-projects": {"token": token}})
    west.run(SEND_BACK_MANIFESTS)


def wait_for_status(cluster: SmallCluster, documents: Documents, words: dict[str, str]) -> Any:
    """Wait until `HEALTH: MESSAGE` of each subject has these words, and return the status."""

    def status() -> Any:
        printed = assert_succeeded(
            cluster.orchestrator("status", "--output", "json", documents=documents)
        )
        return json.loads(printed)["status"]

    def lines(seen: Any) -> dict[str, str]:
        """Return `HEALTH: MESSAGE` for each subject in a status."""
        entries = seen.get("replication", ())
        return {entry["subject"]: f"{entry['health']}: {entry.get('message')}" for entry in entries}

    def has_words(seen: Any) -> bool:
        return all(part in lines(seen).get(subject, "") for subject, part in words.items())

    return eventually(status, 180, until=has_words, describe=lambda seen: str(lines(seen)), pause=5)
