"""Creates, updates and removes CephFS filesystems."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_filesystem
short_description: Manage the filesystems of a Ceph cluster
version_added: 0.2.0
description:
  - Creates filesystems on pools that exist, and updates settings that differ.
  - Then it waits until their MDS serve them, and creates the group C(csi) for subvolumes.
  - Filesystems that are not listed are not changed, and no pool is ever removed from a filesystem.
  - Deletes those in O(removed), if they have no subvolumes.
  - If one filesystem fails, the others are still processed. The module then fails and names each
    one that failed.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  filesystems:
    description: The filesystems that the cluster must have.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The filesystem's name.
        type: str
        required: true
      metadata_pool:
        description: The pool for metadata. It is never changed for an existing filesystem.
        type: str
        default: ""
      data_pools:
        description:
          - The pools for data. The first is the default data pool, and must be replicated.
          - With an empty list, the filesystem must already exist.
        type: list
        elements: str
        default: []
      max_mds:
        description: How many MDS are active.
        type: int
        default: 1
      confirm_max_mds:
        description:
          - Whether to change the number of active MDS even while an MDS has a health warning.
            Without it, Ceph 20 refuses that.
        type: bool
        default: false
      standby_replay:
        description: Whether standbys follow the active MDS, so that they can take over at once.
        type: bool
        default: false
      standbys_wanted:
        description: Ceph warns if there are fewer standbys.
        type: int
        default: 1
      taken_over:
        description: Whether to store in the cluster that this filesystem existed before and was
          adopted.
        type: bool
        default: false
  removed:
    description: Filesystems to delete with all their files. A filesystem with subvolumes is not
      deleted, and the module fails.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The filesystem's name. It may be gone already.
        type: str
        required: true
      pools:
        description: The pools to delete after it.
        type: list
        elements: str
        default: []
      preserve:
        description: Delete nothing. Only fail if MDS serve the filesystem and it has subvolumes.
        type: bool
        default: false
  wait:
    description: Seconds to wait until the MDS serve all filesystems that changed.
    type: int
    default: 60
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Make a filesystem
  ceph_orchestrator.ceph.ceph_filesystem:
    filesystems:
      - name: files
        metadata_pool: files-metadata
        data_pools: [files-data0]
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: filesystem files, code: Failed, message: timed out}]
serving:
  description: The MDS that are active or stand by.
  returned: if the cluster exists
  type: list
  elements: str
  sample: [mds.files-a]
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [fs set fs_name=files var=max_mds val=2]
"""

import errno
import time
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import failed_modules
from ..module_utils.ceph.ceph_client import CephError, read_until
from ..module_utils.cluster import cluster, commands, managed_resources
from ..module_utils.cluster.cephfs import filesystem_removal, filesystems
from ..module_utils.cluster.pool import pools
from ..module_utils.common.failure import ANY_ERROR, Failure, NotEmptyError
from ..module_utils.shared import polling
from ..module_utils.shared.stored import TAKEN_PREFIX

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..module_utils.ceph.ceph_client import CephClient

_PAUSE_SECONDS = 0.5
_MGR_TRIES = 10

_SERVING_STATES = ("up:active", "up:standby")
_FILESYSTEM_OPTIONS: dict[str, dict[str, Any]] = {
    "name": {"type": "str", "required": True},
    "metadata_pool": {"type": "str", "default": ""},
    "data_pools": {"type": "list", "elements": "str", "default": []},
    "max_mds": {"type": "int", "default": 1},
    "confirm_max_mds": {"type": "bool", "default": False},
    "standby_replay": {"type": "bool", "default": False},
    "standbys_wanted": {"type": "int", "default": 1},
    "taken_over": {"type": "bool", "default": False},
}


def observe(client: CephClient) -> dict[str, Mapping[str, Any]]:
    listed = filesystems.filesystems(client.command("fs dump"), client.command("osd dump"))
    return {filesystem["name"]: filesystem for filesystem in listed}


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    wanted = module.params["filesystems"]
    if module.check_mode and cluster.lacks_connection_files():
        lines: list[str] = []
        for filesystem in wanted:
            creation = [*filesystems.commands(filesystem, existing=None)]
            creation.append(_csi_group_command(filesystem["name"]))
            lines += [command.command_line for command in creation]
        return commands.result(lines)
    command_log: list[str] = []
    with cluster.connect(module.params) as client:
        existing = observe(client)
        deadline = None if module.check_mode else time.monotonic() + module.params["wait"]
        failures: list[Failure] = []
        for filesystem in wanted:
            failures += _ensure_filesystem(client, filesystem, existing, command_log, deadline)
        for filesystem in module.params["removed"]:
            failures += _remove_filesystem(client, filesystem, existing, command_log, deadline)
        serving = _serving(client) if wanted and not (failures or module.check_mode) else []
    return {**commands.result_or_fail(module, command_log, failures), "serving": serving}


def _serving(client: CephClient) -> list[str]:
    with suppress(CephError):  # the list is only used to display progress
        states = filesystems.mds_states(client.command("fs dump"))
        return [
            f"mds.{name}" for name, state in states.items() if state.startswith(_SERVING_STATES)
        ]
    return []


def _ensure_filesystem(
    client: CephClient,
    wanted: Mapping[str, Any],
    existing: Mapping[str, Mapping[str, Any]],
    command_log: list[str],
    deadline: float | None,
) -> Iterator[Failure]:
    """Create or update one CephFS filesystem.

    Stop at the first failure and yield it. Append the Ceph commands to `command_log`.
    An MDS must become active before `deadline`. In check mode, `deadline` is None and no
    command is sent.
    """
    try:
        if wanted["taken_over"] and wanted["name"] in existing:
            # Note in the mons that we adopted the filesystem with this id, as in `taken-3`.
            text = f"{TAKEN_PREFIX}{existing[wanted['name']]['id']}"
            if deadline is not None:
                managed_resources.write_record(client, "CephFilesystem", wanted["name"], text)
            command_log.append(f"take over filesystem {wanted['name']}")
        for command in filesystems.commands(wanted, existing.get(wanted["name"])):
            if deadline is not None:
                client.command(command.prefix, **command.arguments)
            command_log.append(command.command_line)
        if deadline is not None:
            _wait_until_served(client, wanted, deadline)
        if _lacks_csi_group(client, wanted["name"], existing, check=deadline is None):
            command = _csi_group_command(wanted["name"])
            if deadline is not None:
                client.command(command.prefix, target="mgr", **command.arguments)
            command_log.append(command.command_line)
    except ANY_ERROR as error:
        yield Failure(f"filesystem {wanted['name']}", error)


def _remove_filesystem(
    client: CephClient,
    filesystem: Mapping[str, Any],
    existing: Mapping[str, Mapping[str, Any]],
    command_log: list[str],
    deadline: float | None,
) -> Iterator[Failure]:
    """Delete a filesystem and its pools. If that is not possible, yield the reason.

    Nothing is deleted in check mode (`deadline=None`). With the option `preserve`, nothing is
    deleted either, but subvolumes still cause a failure if the filesystem has an active MDS.
    """
    name = filesystem["name"]
    if filesystem["preserve"] and not existing.get(name, {}).get("active"):
        return
    try:
        contents = _contents(client, existing[name], deadline) if name in existing else ""
        if contents:
            yield Failure(f"filesystem {name}", NotEmptyError(contents))
        if contents or filesystem["preserve"]:
            return
        rules = client.command("osd crush rule dump")
        existing_pools = {
            pool["name"]: pool for pool in pools.pools(client.command("osd dump"), rules, df={})
        }
        for command in filesystem_removal.commands(
            name, existing, filesystem["pools"], existing_pools
        ):
            if deadline is not None:
                client.command(command.prefix, **command.arguments)
            command_log.append(command.command_line)
    except ANY_ERROR as error:
        yield Failure(f"filesystem {name}", error)


def _observe_until(deadline: float, client: CephClient) -> Mapping[str, Any]:
    return read_until(deadline, client, lambda: observe(client))


def _contents(client: CephClient, existing: Mapping[str, Any], deadline: float | None) -> str:
    """Describe the contents of an existing filesystem. Return "" if it is empty.

    Reading the contents needs an active MDS. An earlier attempt to remove the filesystem may have
    stopped all MDS daemons. In that case, make the filesystem joinable and wait for an MDS.

    A filesystem that never had an MDS is empty.
    """
    if not existing["ranks"] and not _has_stopped_ranks(client, existing["name"]):
        return ""
    if not existing["active"] and deadline is not None:
        name = existing["name"]
        client.command("fs set", fs_name=name, var="joinable", val="true")
        seconds_left = deadline - time.monotonic()
        if not polling.wait_until(
            lambda: _observe_until(deadline, client)[name]["active"], seconds_left, _PAUSE_SECONDS
        ):
            raise CephError(errno.ETIMEDOUT, "no MDS is active, which could tell what is in it")
    return filesystem_removal.describe_contents(client, existing["name"])


def _has_stopped_ranks(client: CephClient, name: str) -> bool:
    """Return whether the filesystem has stopped MDS ranks.

    For example, `ceph fs set NAME down true` stops the ranks.
    """
    maps = [filesystem["mdsmap"] for filesystem in client.command("fs dump")["filesystems"]]
    return any(mdsmap["fs_name"] == name and mdsmap.get("stopped") for mdsmap in maps)


def _wait_until_served(client: CephClient, wanted: Mapping[str, Any], deadline: float) -> None:
    name = wanted["name"]

    def blocker() -> str:
        return filesystems.not_ready_reason(wanted, _observe_until(deadline, client).get(name))

    if why := polling.wait_while(blocker, deadline - time.monotonic(), _PAUSE_SECONDS):
        raise CephError(errno.ETIMEDOUT, why)


def _csi_group_command(name: str) -> commands.Command:
    return commands.Command("fs subvolumegroup create", {"vol_name": name, "group_name": "csi"})


def _lacks_csi_group(
    client: CephClient, name: str, existing: Mapping[str, Mapping[str, Any]], *, check: bool
) -> bool:
    """Return whether to create the group `csi`. Creating it again would reset its owner and mode.

    Check mode neither waits for an MDS nor replaces the mgr, so it may not find out.
    """
    if "volumes" in failed_modules.load_errors(client.command("mgr dump")):
        return False  # only CSI needs the group
    if not check:
        groups = _list_groups(client, name)
    elif name not in existing or not existing[name]["active"]:
        return name not in existing
    else:
        try:
            groups = client.command("fs subvolumegroup ls", target="mgr", vol_name=name)
        except CephError:
            return False
    return not any(group["name"] == "csi" for group in groups or ())


def _list_groups(client: CephClient, name: str) -> Any:  # noqa: ANN401 - JSON
    """List the subvolume groups of a filesystem.

    When a filesystem goes down, it evicts the mgr's client session. The mgr keeps using that dead
    session as long as it gets requests, so on ESHUTDOWN we fail the mgr over and retry.
    """
    list_groups = partial(client.command, "fs subvolumegroup ls", target="mgr", vol_name=name)
    try:
        return list_groups()
    except CephError as error:
        if error.errno != errno.ESHUTDOWN:
            raise
    client.command("mgr fail")
    for __ in range(_MGR_TRIES):
        with suppress(CephError):
            client.reconnect()
            return list_groups()
        time.sleep(4 * _PAUSE_SECONDS)
    return list_groups()


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "filesystems": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": _FILESYSTEM_OPTIONS,
            },
            "removed": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {
                    "name": {"type": "str", "required": True},
                    "pools": {"type": "list", "elements": "str", "default": []},
                    "preserve": {"type": "bool", "default": False},
                },
            },
            "wait": {"type": "int", "default": 60},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
