"""Static local PersistentVolumes: folders for mons, and loop devices for OSDs.

A node does not list these volumes as its disks. Only a pod with the right claim sees
them.
"""

import json
from pathlib import Path
from typing import Any

from lab import disks, hosts, podman, proc
from lab.kubernetes import kubectl
from lab.settings import Lab

CLASS = "local-storage"
SIZE = "10Gi"
FOLDERS = "/var/lib/kubelet/lab-volumes"
_MARK = "volume"

# The kubelet attaches a new loop device to each block volume, and looks for that device in
# /sys/block. Pods have their own view of /sys/block, and still see only the disks of their node.
_ALLOW_LOOP_DEVICES = """! mountpoint --quiet /sys/block || umount /sys/block
for n in $(seq 0 255); do [ -e /dev/loop$n ] || mknod -m 0660 /dev/loop$n b 7 $n; done"""
_ONLY_OWN_DISKS = "mountpoint --quiet /sys/block || mount --bind /lab/block /sys/block"


def add_block(lab: Lab, kubeconfig: Path, node: str, name: str, storage_class: str = CLASS) -> Path:
    """Add a blank block volume to a node. Return the file that has its content."""
    file = image(lab, _full_name(lab, node, name))
    if not file.exists():
        proc.run(["truncate", "--size", SIZE.removesuffix("i"), str(file)])
    device = _device(lab, file) or proc.run(["losetup", "--find", "--show", str(file)]).strip()
    podman.run("exec", lab.container(node), "sh", "-ec", _ALLOW_LOOP_DEVICES)
    apply(kubeconfig, file.stem, node, storage_class, volumeMode="Block", local={"path": device})
    return file


def restore(lab: Lab, node: str) -> None:
    """Show a node its block volumes again. A boot gives it a new /dev."""
    if any(lab.disks.glob(f"{_full_name(lab, node, '*')}.img")):
        podman.run("exec", lab.container(node), "sh", "-ec", _ALLOW_LOOP_DEVICES)


def add_folder(
    lab: Lab, kubeconfig: Path, node: str, name: str, storage_class: str = CLASS
) -> None:
    path = f"{FOLDERS}/{name}"
    podman.run("exec", lab.container(node), "mkdir", "--parents", path)
    apply(kubeconfig, _full_name(lab, node, name), node, storage_class, local={"path": path})


def image(lab: Lab, volume: str) -> Path:
    return lab.disks / f"{volume}.img"


def grow(lab: Lab, volume: str, size: str) -> None:
    """Enlarge the device of a block volume, as the driver of a storage class would."""
    file = image(lab, volume)
    proc.run(["truncate", "--size", size.removesuffix("i"), str(file)])
    proc.run(["losetup", "--set-capacity", _device(lab, file)])


def remove_all(lab: Lab, kubeconfig: Path, nodes: list[str]) -> None:
    """Remove the volumes and their data. Their claims must already be deleted."""
    kubectl.run(kubeconfig, "delete", "persistentvolumes,storageclasses", f"--selector=lab={_MARK}")
    release(lab)
    for file in lab.disks.glob(f"{_prefix(lab)}*.img"):
        if device := _device(lab, file):
            proc.run(["losetup", "--detach", device])
        file.unlink()
    for node in nodes:
        podman.run("exec", lab.container(node), "sh", "-ec", f"rm -rf {FOLDERS}; {_ONLY_OWN_DISKS}")
        hosts.rescan_disks(lab, node)


def release(lab: Lab) -> None:
    """Detach the loop devices that the kubelets have attached to block volumes.

    Otherwise these devices would remain after the nodes are removed.
    """
    if not any(lab.disks.glob(f"{_prefix(lab)}*.img")):
        return
    listed = proc.run(["losetup", "--list", "--json", "--output", "NAME,BACK-FILE"])
    for loop in disks.parse(listed):
        if f"/volumeDevices/{_prefix(lab)}" in loop.file:
            proc.run(["losetup", "--detach", f"/dev/{loop.name}"])


def _prefix(lab: Lab) -> str:
    return f"{lab.id}-volume-"


def _full_name(lab: Lab, node: str, name: str) -> str:
    return f"{_prefix(lab)}{node}-{name}"


def _device(lab: Lab, file: Path) -> str:
    loops = (one for one in disks.attached(lab) if one.file == str(file) and not one.deleted)
    return next((f"/dev/{one.name}" for one in loops), "")


def apply(kubeconfig: Path, name: str, node: str, storage_class: str, **source: Any) -> None:  # noqa: ANN401 - JSON
    here = {"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}
    spec = {
        "storageClassName": storage_class,
        "capacity": {"storage": SIZE},
        "accessModes": ["ReadWriteOnce"],
        "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [here]}]}},
        **source,
    }
    volume = {
        "apiVersion": "v1",
        "kind": "PersistentVolume",
        "metadata": _metadata(name),
        "spec": spec,
    }
    listed = {"apiVersion": "v1", "kind": "List", "items": [_storage_class(storage_class), volume]}
    kubectl.run(kubeconfig, "apply", "--filename", "-", stdin=json.dumps(listed))


def _storage_class(name: str) -> dict[str, Any]:
    return {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": _metadata(name),
        "provisioner": "kubernetes.io/no-provisioner",
        "volumeBindingMode": "WaitForFirstConsumer",
        "allowVolumeExpansion": True,
    }


def _metadata(name: str) -> dict[str, Any]:
    return {"name": name, "labels": {"lab": _MARK}}
