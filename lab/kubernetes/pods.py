"""Copies images from podman to the nodes, because there is no registry."""

import json
import shutil
import tempfile
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lab import podman, proc
from lab.kubernetes import binaries, nodes, scratch
from lab.settings import Lab

PAUSE = "localhost/ceph-orchestrator-lab-pause:3"  # containerd.toml names it too


def load(lab: Lab, names: Sequence[str], *images: str) -> list[str]:
    """Copy the images to each node that lacks any of them. Return the names of these nodes."""
    wanted = {
        image: podman.run("image", "inspect", "--format", "{{.Id}}", image) for image in images
    }
    lacking = [node for node in names if not wanted.items() <= loaded(lab, node).items()]
    if lacking:
        with tempfile.TemporaryDirectory(dir=nodes.images(lab)) as folder:
            archive = Path(folder) / "images.tar"
            save = ("save", "--quiet", "--multi-image-archive", "--format", "docker-archive")
            podman.run(*save, "--output", str(archive), *images)
            inside = f"/images/{archive.relative_to(nodes.images(lab))}"
            with ThreadPoolExecutor(len(lacking)) as pool:
                list(pool.map(lambda node: _import(lab, node, inside, wanted), lacking))
    return lacking


def share(lab: Lab, source: str, node: str) -> None:
    """Give a new node the images of `source`, which is off and has never run a pod.

    Layers never change, so hard links do. That saves gigabytes of writes for each node.
    """
    ours, theirs = (_record(lab, name).with_name("containerd") for name in (node, source))
    ours.parent.mkdir()
    proc.run(["cp", "--archive", "--link", str(theirs), str(ours)])
    for database in list(ours.glob("*/*.db")):
        database.unlink()
        shutil.copy(theirs / database.relative_to(ours), database)
    shutil.copy(_record(lab, source), _record(lab, node))


def ensure_pause() -> str:
    """Return the name of the `pause` image, which every pod needs. Make it if it is missing."""
    return scratch.ensure(PAUSE, {"pause": binaries.path("pause")}, 'ENTRYPOINT ["/pause"]')


def loaded(lab: Lab, node: str) -> dict[str, str]:
    """Return the images that were copied to the node, as a map from name to podman's id."""
    try:
        given: dict[str, str] = json.loads(_record(lab, node).read_text())
    except FileNotFoundError:
        return {}
    return given


def _record(lab: Lab, node: str) -> Path:
    return lab.dir / "state" / node / "images.json"


def _import(lab: Lab, node: str, archive: str, images: Mapping[str, str]) -> None:
    command = ("ctr", "--namespace", "k8s.io", "images", "import", archive)
    podman.run("exec", lab.container(node), *command)
    _record(lab, node).write_text(json.dumps({**loaded(lab, node), **images}))
