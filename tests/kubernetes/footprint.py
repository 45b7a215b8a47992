"""Digests of the disks and folders of nodes, to see whether a test has changed them.

`lab_cluster` is the lab's Kubernetes cluster. Its disks are sparse files, named by letters.
"""

import hashlib
import os
from collections.abc import Iterator
from pathlib import Path

from lab import disks, podman
from lab.kubernetes.cluster import Cluster
from tests.e2e.contents import CHUNK, written_chunks

DATA_DIR = "/var/lib/rook"
ZEROS = bytes(CHUNK)


def disk_image_files(lab_cluster: Cluster) -> Iterator[tuple[str, Path]]:
    """Yield the file behind each disk of each node."""
    for node in lab_cluster.nodes:
        for letter in disks.letters(lab_cluster.lab, node):
            yield f"{node}-{letter}", disks.image(lab_cluster.lab, node, letter)


def disk_digests(lab_cluster: Cluster) -> dict[str, str]:
    """Return a digest of each whole disk. Nothing may write to the disks during the call."""
    os.sync()
    return {name: _digest(path) for name, path in disk_image_files(lab_cluster)}


def _digest(path: Path) -> str:
    """Return a digest of the non-zero bytes and their positions. Holes count as zeros."""
    digest = hashlib.sha256()
    with path.open("rb") as file:
        size = os.fstat(file.fileno()).st_size
        for offset in written_chunks(file.fileno(), size):
            chunk = os.pread(file.fileno(), CHUNK, offset)
            if chunk != ZEROS[: len(chunk)]:
                digest.update(b"%d:%d:" % (offset, len(chunk)) + chunk)
    return digest.hexdigest()


def data_dir_digests(lab_cluster: Cluster, *under: str) -> dict[str, str]:
    """Return a digest of each file in the dataDirHostPath of each node.

    If `under` is given, read only these paths.
    """
    places = " ".join(under) or "."
    script = f"cd {DATA_DIR} && find {places} -type f -exec sha256sum {{}} + 2>/dev/null | sort"
    digests = {}
    for node in lab_cluster.nodes:
        for line in run_on_node(lab_cluster, node, script).splitlines():
            digest, _space, name = line.partition("  ")
            digests[f"{node}:{name.removeprefix('./')}"] = digest
    return digests


def run_on_node(lab_cluster: Cluster, node: str, script: str) -> str:
    """Run a shell script on a node and return its output."""
    return podman.run("exec", lab_cluster.lab.container(node), "sh", "-c", script)
