"""Digests of the disks and folders of nodes, to see whether a test has changed them.

`made` is the lab's Kubernetes cluster. Its disks are sparse files, named by letters.
"""

import hashlib
import os
from collections.abc import Iterator
from pathlib import Path

from lab import disks, podman
from lab.kubernetes.cluster import Cluster
from tests.e2e.contents import CHUNK, written

DATA = "/var/lib/rook"
ZEROS = bytes(CHUNK)


def images(made: Cluster) -> Iterator[tuple[str, Path]]:
    """Yield the file behind each disk of each node."""
    for node in made.nodes:
        for letter in disks.letters(made.lab, node):
            yield f"{node}-{letter}", disks.image(made.lab, node, letter)


def all_disks(made: Cluster) -> dict[str, str]:
    """Return a digest of each whole disk. Nothing may write to the disks during the call."""
    os.sync()
    return {name: _digest(path) for name, path in images(made)}


def _digest(path: Path) -> str:
    """Return a digest of the non-zero bytes and their positions. Holes count as zeros."""
    digest = hashlib.sha256()
    with path.open("rb") as file:
        size = os.fstat(file.fileno()).st_size
        for offset in written(file.fileno(), size):
            chunk = os.pread(file.fileno(), CHUNK, offset)
            if chunk != ZEROS[: len(chunk)]:
                digest.update(b"%d:%d:" % (offset, len(chunk)) + chunk)
    return digest.hexdigest()


def folders(made: Cluster, *under: str) -> dict[str, str]:
    """Return a digest of each file in the dataDirHostPath of each node.

    If `under` is given, read only these paths.
    """
    places = " ".join(under) or "."
    script = f"cd {DATA} && find {places} -type f -exec sha256sum {{}} + 2>/dev/null | sort"
    digests = {}
    for node in made.nodes:
        for line in on(made, node, script).splitlines():
            digest, _space, name = line.partition("  ")
            digests[f"{node}:{name.removeprefix('./')}"] = digest
    return digests


def on(made: Cluster, node: str, script: str) -> str:
    """Run a shell script on a node and return its output."""
    return podman.run("exec", made.lab.container(node), "sh", "-c", script)
