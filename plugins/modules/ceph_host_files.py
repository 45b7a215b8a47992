"""Removes a cluster's configuration from a host, and optionally its data and keys."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_host_files
short_description: Remove a Ceph cluster's files from a host
version_added: 0.1.0
extends_documentation_fragment: [ceph_orchestrator.ceph.changing, ceph_orchestrator.ceph.daemons]
description:
  - Removes the lines that this collection's roles wrote into C(ceph.conf), and restores lines that
    they had replaced. If nothing else is in the file, it is removed.
  - Removes the programs that the roles installed.
  - With O(data) also removes the data of the listed daemons, data that was put aside, the cluster's
    keyrings and its crash reports.
  - Files of another cluster stay. C(ceph.conf) is removed last, because it says to which cluster
    the host belongs.
options:
  fsid:
    description: The cluster's fsid.
    type: str
    required: true
  data:
    description: Whether to remove data and keys too.
    type: bool
    default: false
  daemons:
    description: Daemons whose data is removed.
    default: []
  state:
    description: The files must be absent. Other modules create them.
    type: str
    choices: [absent]
    default: absent
attributes:
  diff_mode:
    description: Shows C(ceph.conf), never keys.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Remove the cluster's configuration from the host
  ceph_orchestrator.ceph.ceph_host_files:
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
"""

RETURN = r"""
removed:
  description: Files and folders that were removed, in order.
  returned: always
  type: list
  elements: str
  sample: [/var/lib/ceph/mon/ceph-a, /etc/ceph/ceph.client.admin.keyring]
kept:
  description: Files that stay because they belong to another cluster.
  returned: always
  type: list
  elements: str
  sample: []
"""


import contextlib
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster
from ..module_utils.common import as_found, layout, managed_file
from ..module_utils.common.managed_file import ManagedFile
from ..module_utils.conf import ceph_conf, conf_record
from ..module_utils.daemon import container_setup, daemon_description, found_daemons, removal
from ..module_utils.host import bucket_files, client_keyrings, file_paths
from ..module_utils.mon import mon_store
from ..module_utils.osd import prepare_records
from ..module_utils.shared import daemon_types
from ..module_utils.systemd import systemctl

if TYPE_CHECKING:
    from collections.abc import Iterator

    from ..module_utils.shared.removal_arguments import DaemonName


_DROP_INS = "ceph-*@*.service.d/orchestrator.conf"
_SYSTEMD = Path(systemctl.FOLDER)


@dataclass(frozen=True)
class State:
    """The cluster's files on this host.

    - `conf`: the text of ceph.conf
    - `folders`: the daemons' data directories, and the paths that their containers share
    - `keyrings`: the keyrings and our state files; see `_keyrings_and_state_files`
    - `crashes`: the crash reports
    - `tools`: our helper programs and the links to them, if no unit needs them any more
    - `records`: the notes about unfinished OSD preparations
    """

    conf: str = ""
    conf_fsid: str = ""
    has_other_cluster: bool = False
    folders: tuple[str, ...] = ()
    keyrings: tuple[str, ...] = ()
    crashes: tuple[str, ...] = ()
    tools: tuple[str, ...] = ()
    records: tuple[prepare_records.PrepareRecord, ...] = ()


@dataclass(frozen=True)
class Changes:
    """The changes that remove the cluster's files from the host.

    `conf` is the text of ceph.conf without the lines that we added. If this text is empty,
    ceph.conf is deleted.
    """

    folders: tuple[str, ...] = ()
    keyrings: tuple[str, ...] = ()
    crashes: tuple[str, ...] = ()
    records: tuple[prepare_records.PrepareRecord, ...] = ()
    tools: tuple[str, ...] = ()
    conf: ManagedFile | None = None
    conf_record_path: str = ""  # the file that lists our lines in ceph.conf

    def removed(self) -> list[str]:
        records = [str(record.path) for record in self.records]
        data = (*self.folders, *self.keyrings, *self.crashes)
        return [*data, *records, *self.tools, *self._conf()]

    def _conf(self) -> list[str]:
        return [self.conf.path] if self.conf else []


def observe(fsid: str, daemons: list[daemon_description.Daemon]) -> State:
    """Find the cluster's files. `daemons` are those whose data directories are to be deleted.

    Data directories that an earlier removal kept under the prefix `removed-` are included.
    """
    text = managed_file.read(cluster.CONF)
    set_aside_data_dirs = layout.DATA.glob(f"*/{found_daemons.ASIDE_PREFIX}*-{fsid}-*")
    folders = [Path(daemon.data_dir) for daemon in daemons] + sorted(set_aside_data_dirs)
    folders += container_setup.deletable_shared_paths(
        fsid, without={daemon.data_dir for daemon in daemons}
    )
    are_tools_in_use = any(_SYSTEMD.glob(_DROP_INS))
    tools = (*map(str, container_setup.command_symlinks()), *file_paths.TOOLS)
    return State(
        conf=text,
        conf_fsid=ceph_conf.parse(text).get("global", {}).get("fsid", "").lower(),
        has_other_cluster=any(other not in ("", fsid) for other in _local_fsids()),
        folders=tuple(str(path) for path in folders if path.is_symlink() or path.exists()),
        keyrings=tuple(path for path in _keyrings_and_state_files() if Path(path).exists()),
        crashes=tuple(file_paths.crash_dumps()),
        tools=tuple(path for path in tools if Path(path).exists() and not are_tools_in_use),
        records=tuple(record for record in prepare_records.all_records() if record.fsid == fsid),
    )


def _keyrings_and_state_files() -> list[str]:
    """List the paths of the keyrings to remove, and of related files.

    - the cluster's keyrings
    - the application keyrings that we are allowed to delete
    - our index of application keyrings
    - the files of bucket claims, and the notes of an unfinished recovery
    - the two files in which we saved the host's state before we adopted the host
    """
    records = (client_keyrings.RECORD, as_found.record_path(), as_found.conf_copy_path())
    state_files = map(
        str, (*records, file_paths.RECOVERY, file_paths.CEPHADM_STATE, *bucket_files.paths())
    )
    return [*file_paths.KEYRINGS, *client_keyrings.deletable_paths(), *state_files]


def _local_fsids() -> Iterator[str]:
    """Yield the fsid of each container, mon store and OSD on this host, or "" if it is unknown."""
    # cephadm's layout is /var/lib/ceph/<fsid>/<daemon>/unit.run.
    yield from (path.parents[1].name for path in layout.DATA.glob("*-*/*.*/unit.run"))
    yield from (store.fsid for store in mon_store.observe())
    for path in layout.DATA.glob("osd/*/ceph_fsid"):
        with contextlib.suppress(OSError):
            yield path.read_text("utf-8", "replace").strip()


def difference(state: State, fsid: str, *, data: bool) -> Changes:
    """Decide which of the cluster's files to remove from this host.

    Data, keyrings and crash reports are removed only if `data` is true.

    Keyrings and crash reports contain no fsid. They count as this cluster's files in two cases:

    - ceph.conf has this cluster's fsid.
    - ceph.conf has no fsid, and this is the only cluster with data on the host.

    We keep a file that lists our own lines in ceph.conf. That file stays as long as ceph.conf does.
    """
    is_ours = state.conf_fsid == fsid or (not state.conf_fsid and not state.has_other_cluster)
    reverted_conf = conf_record.revert_our_lines(state.conf) if is_ours else state.conf
    changed = reverted_conf != state.conf
    return Changes(
        folders=state.folders if data else (),
        keyrings=state.keyrings if data and is_ours else (),
        crashes=state.crashes if data and is_ours else (),
        records=state.records if data else (),
        tools=state.tools,
        conf=ManagedFile(cluster.CONF, reverted_conf, keep_attributes=True) if changed else None,
        conf_record_path=conf_record.PATH if is_ours and not reverted_conf else "",
    )


def apply(changes: Changes) -> None:
    for path in (*changes.folders, *changes.crashes, *changes.tools):
        removal.delete_tree(Path(path))
    for path in changes.keyrings:
        Path(path).unlink(missing_ok=True)
    for record in changes.records:
        prepare_records.delete(record)
    if changes.conf and changes.conf.content:
        managed_file.write(changes.conf)
    elif changes.conf:
        Path(changes.conf.path).unlink(missing_ok=True)
    if changes.conf_record_path:
        Path(changes.conf_record_path).unlink(missing_ok=True)
    for folder in (str(prepare_records.FOLDER), str(as_found.FOLDER), file_paths.RECORDS):
        with contextlib.suppress(OSError):
            Path(folder).rmdir()  # this fails if anything is left in it


def _daemon(entry: DaemonName) -> daemon_description.Daemon:
    """Describe a daemon whose data is to be deleted. Only its name and data directory matter."""
    path = str(found_daemons.data_dir(entry["type"], entry["id"]))
    return daemon_description.Daemon(
        entry["type"],
        entry["id"],
        config_hash="",
        program="",
        data_dir=path,
        data_on_removal=removal.DELETE,
    )


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    fsid, data = module.params["fsid"].lower(), module.params["data"]
    daemons = [_daemon(entry) for entry in module.params["daemons"]] if data else []
    removal.check(daemons, fsid)
    state = observe(fsid, daemons)
    changes = difference(state, fsid, data=data)
    diff = managed_file.diff([changes.conf]) if changes.conf else []
    if not module.check_mode:
        apply(changes)
    is_foreign_conf = state.conf_fsid not in ("", fsid)
    kept_files = [f"{cluster.CONF} of the cluster {state.conf_fsid}"] if is_foreign_conf else []
    removed = changes.removed()
    return {"changed": bool(removed), "removed": removed, "kept": kept_files, "diff": diff}


def main() -> None:
    entry = {
        "type": {"type": "str", "choices": list(daemon_types.TYPES), "required": True},
        "id": {"type": "str", "required": True},
    }
    module = AnsibleModule(
        argument_spec={
            "fsid": {"type": "str", "required": True},
            "data": {"type": "bool", "default": False},
            "daemons": {"type": "list", "elements": "dict", "default": [], "options": entry},
            "state": {"type": "str", "choices": ["absent"], "default": "absent"},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
