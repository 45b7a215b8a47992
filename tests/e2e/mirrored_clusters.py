"""Sets up the two clusters of docs/mirroring.md, and reads their state of replication.

`east` sends and `west` receives. `RECEIVING` and `SENDING` are their manifests. `SENDING_BACK` is
for `west` after the switch. `Data(cluster)` reads and writes the mirrored image and directory.
"""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from copy import deepcopy
from typing import Any

from tests import guides
from tests.applications.mirroring import (
    DISK,
    FILESYSTEM,
    NAMESPACE,
    POOL,
    QUICK,
    SENDING_FILESYSTEM,
    SENDING_POOL,
    Data,
    peer_token,
    set_client_options,
)
from tests.e2e.site import checked
from tests.e2e.small_clusters import Documents, SmallCluster
from tests.waiting import eventually

DAEMONS = guides.manifests("mirroring.md")[:2]
RECEIVING = [*DAEMONS, POOL, NAMESPACE, FILESYSTEM]
SENDING = [*DAEMONS, SENDING_POOL, NAMESPACE, SENDING_FILESYSTEM]
SENDING_BACK = [*DAEMONS, POOL, NAMESPACE, deepcopy(SENDING_FILESYSTEM)]
SENDING_BACK[-1]["spec"]["mirroring"]["peers"]["secretNames"] = ["east-projects"]
# The subjects of the two entries in `status.replication`.
VMS, WORK = "pool vms", "directory /work of filesystem projects"
DELETED = (
    "CephRBDMirror/rbd-mirror",
    "CephFilesystemMirror/cephfs-mirror",
    "CephBlockPoolRadosNamespace/tenant",
    "CephBlockPool/vms",
)


@contextmanager
def mirrored(east: SmallCluster, west: SmallCluster) -> Iterator[dict[str, dict[str, str]]]:
    """Follow steps 1 to 3 of the guide, and yield the Secrets of the cluster `east`."""
    with ThreadPoolExecutor() as threads:
        list(threads.map(_turn_on, (east, west)))
        names = ("CephBlockPool/vms", "CephFilesystem/projects")
        pool, filesystem = (peer_token(west, name, RECEIVING) for name in names)
        secrets = {"west-vms": {"token": pool}, "west-projects": {"token": filesystem}}
        east.write_inventory(ceph_secrets=secrets)
        Data(east).write_file("first", "one")
        east.run(SENDING)
        yield secrets
        _remove(west, east)


def _turn_on(cluster: SmallCluster) -> None:
    set_client_options(cluster, QUICK)
    cluster.run(RECEIVING)


def _remove(*clusters: SmallCluster) -> None:
    """Remove the mirrored resources. The filesystem that has a peer is removed first."""
    for cluster in clusters:
        cluster.write_inventory()
        cluster.ssh(f"rbd mirror image disable --force {DISK}; rbd rm --no-progress {DISK} || true")
    for cluster in clusters:
        checked(cluster.orchestrator("delete", *DELETED, "CephFilesystem/projects", "--yes"))
        config_keys = cluster.ssh("ceph config-key ls")
        assert "intents/mirroring" not in config_keys
        assert "mirror/peer/" not in config_keys


def send_the_directory_back(east: SmallCluster, west: SmallCluster) -> None:
    """Follow steps 3 to 5 of the planned switch."""
    east.run([*DAEMONS, SENDING_POOL, NAMESPACE, FILESYSTEM])
    Data(east).remove_snapshots()
    token = peer_token(east, "CephFilesystem/projects", RECEIVING)
    west.write_inventory(ceph_secrets={"east-projects": {"token": token}})
    west.run(SENDING_BACK)


def status_when(cluster: SmallCluster, documents: Documents, words: dict[str, str]) -> Any:
    """Wait until `HEALTH: MESSAGE` of each subject has these words, and return the status."""

    def status() -> Any:
        printed = checked(cluster.orchestrator("status", "--output", "json", documents=documents))
        return json.loads(printed)["status"]

    def lines(seen: Any) -> dict[str, str]:
        """Return `HEALTH: MESSAGE` for each subject in a status."""
        entries = seen.get("replication", ())
        return {entry["subject"]: f"{entry['health']}: {entry.get('message')}" for entry in entries}

    def has_words(seen: Any) -> bool:
        return all(part in lines(seen).get(subject, "") for subject, part in words.items())

    return eventually(status, 180, good=has_words, tell=lambda seen: str(lines(seen)), pause=5)
