"""Removes the data of a deleted cluster from a node's folder."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_host_data
short_description: Remove a Ceph cluster's data from a node
version_added: 0.1.0
extends_documentation_fragment: [ceph_orchestrator.ceph.changing]
description:
  - Removes the stores of the cluster's mons, the folders of its OSDs, its logs and crash reports
    from the node's C(dataDirHostPath).
  - Removes a mon's store only if its keyring has the cluster's key, and an OSD's folder only if its
    name begins with the cluster's fsid. Everything else stays.
  - Logs, crash reports and state files do not show which cluster they belong to. They are not
    removed if another cluster has a mon or an OSD below the same root.
  - Fails if files of a mon's store or of an OSD's folder cannot be removed.
options:
  root:
    description: The path where C(dataDirHostPath) is mounted.
    type: path
    required: true
  namespace:
    description: The cluster's namespace.
    type: str
    required: true
  fsid:
    description: The cluster's fsid.
    type: str
    required: true
  mon_key:
    description: The key of C(mon.).
    type: str
    required: true
attributes:
  diff_mode:
    description: RV(removed) lists the same.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Remove the cluster's data from the node
  ceph_orchestrator.ceph.ceph_kubernetes_host_data:
    root: /rook-data
    namespace: rook-ceph
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
    mon_key: "{{ mon_key }}"
  no_log: true
"""

RETURN = r"""
removed:
  description: Folders that were removed.
  returned: always
  type: list
  elements: str
  sample: [/rook-data/mon-a, /rook-data/rook-ceph/log]
kept:
  description:
    - Stores of mons with another key, and folders of other clusters' OSDs.
    - Also mount points that are empty now, and logs or reports that could not be removed.
  returned: always
  type: list
  elements: str
  sample: []
"""

import re
import shutil
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import keyring
from ..module_utils.common import managed_file

if TYPE_CHECKING:
    from collections.abc import Mapping

_SHARED_FOLDERS = ("log", "crash", "orchestrator")
"""The folders whose content cannot be assigned to one cluster."""
_OSD_FOLDER = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}_.+")
"""The name of an OSD's folder: the cluster's fsid, an underscore, and a suffix."""
_MON_FOLDER = re.compile(r"mon-[a-z]+")


def mon_store_folders(root: Path) -> list[Path]:
    """List the folders that contain mons' stores."""
    entries = root.iterdir() if root.is_dir() else iter(())
    return sorted(path for path in entries if _MON_FOLDER.fullmatch(path.name) and path.is_dir())


def belongs_to_cluster(store: Path, mon_key: str) -> bool:
    """Return whether a mon's store belongs to this cluster.

    An empty store always counts as ours. Any other store must have `mon_key` in its keyring.
    An empty `mon_key` matches no keyring.
    """
    text = managed_file.read(str(store / "data" / "keyring"))
    if not text:
        return not any((store / "data").glob("*"))
    return mon_key != "" and keyring.key_of(text, "mon.") == mon_key


def _folders(namespace_dir: Path) -> list[Path]:
    return sorted(namespace_dir.iterdir()) if namespace_dir.is_dir() else []


def _osd_folders(namespace_dir: Path, fsid: str) -> tuple[list[Path], list[Path]]:
    """Return the folders of this cluster's OSDs, and the folders of other clusters' OSDs."""
    folders = [path for path in _folders(namespace_dir) if _OSD_FOLDER.fullmatch(path.name)]
    our_folders = [path for path in folders if path.name.startswith(f"{fsid}_")]
    return our_folders, [path for path in folders if path not in our_folders]


def _remove_cluster_data(parameters: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    """Remove this cluster's mon stores and OSD folders.

    Logs and crash reports are removed only if no other cluster has data on the node.
    """
    root = Path(parameters["root"])
    namespace_dir = root / parameters["namespace"]
    is_ours_by_store = {
        store: belongs_to_cluster(store, parameters["mon_key"]) for store in mon_store_folders(root)
    }
    osds, foreign_osds = _osd_folders(namespace_dir, parameters["fsid"])
    our_stores = [store for store, is_ours in is_ours_by_store.items() if is_ours]
    foreign_stores = [store for store, is_ours in is_ours_by_store.items() if not is_ours]
    to_keep = [*foreign_stores, *foreign_osds]
    to_remove = [*our_stores, *osds]
    if not to_keep:
        to_remove += [path for path in _folders(namespace_dir) if path.name in _SHARED_FOLDERS]
    if not check:
        for path in to_remove:
            _remove(path)
        _remove_if_empty(namespace_dir)
        to_keep += [path for path in to_remove if path.exists()]
        to_remove = [path for path in to_remove if path not in to_keep]
    paths = {"removed": [str(path) for path in to_remove], "kept": [str(path) for path in to_keep]}
    return {"changed": bool(to_remove), **paths}


def _remove(path: Path) -> None:
    """Remove a folder. Raise OSError if that fails.

    Errors are ignored for folders that hold only logs, crash reports or empty mount points.
    """
    if path.name in _SHARED_FOLDERS:
        shutil.rmtree(path, ignore_errors=True)
        return
    if path.is_symlink():
        raise OSError(f"{path} is a symbolic link: remove it and its data by hand")
    try:
        _remove_tree(path)
    except OSError as error:
        raise OSError(f"{path} could not be removed: {error}") from error


def _remove_tree(path: Path) -> None:
    """Remove a file or a folder, without following links.

    The keyring is deleted last. After a failure, the next run needs it to tell which cluster a mon
    store belongs to.
    """
    if path.is_symlink() or not path.is_dir():
        path.unlink(missing_ok=True)
        return
    for entry in sorted(path.iterdir(), key=lambda child: child.name == "keyring"):
        _remove_tree(entry)
    try:
        path.rmdir()
    except OSError:
        # Tolerate the error if only empty folders are left, such as mount points.
        if not all(child.is_dir() for child in path.rglob("*")):
            raise


def _remove_if_empty(namespace_dir: Path) -> None:
    if namespace_dir.is_dir() and not any(namespace_dir.iterdir()):
        namespace_dir.rmdir()


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "root": {"type": "path", "required": True},
            "namespace": {"type": "str", "required": True},
            "fsid": {"type": "str", "required": True},
            "mon_key": {"type": "str", "required": True, "no_log": True},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(**_remove_cluster_data(module.params, check=module.check_mode))
    except (managed_file.HostError, OSError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
