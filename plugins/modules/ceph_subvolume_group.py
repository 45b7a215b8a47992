"""Creates, updates and removes CephFS subvolume groups.

An `OwnerMark`, also called a record, is a config-key entry that marks a group as ours. It stores
the hash of the applied manifest, which the task passes as the group's option `record`.

Further options of a group:

- `ours`: the group counts as ours even if it exists already
- `take_over`: we may change a group that somebody else created
- `exact`: pinnings of another type and an unwanted quota are removed too
- `pinning`, `pinned`: the type of the MDS pin, and its value
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_subvolume_group
short_description: Manage CephFS subvolume groups
version_added: 0.2.0
description:
  - Creates subvolume groups in existing filesystems, and sets their quota and their MDS pinning.
  - Groups that are not listed are not changed. Only those in O(removed) are deleted.
  - If one group fails, the others are still processed. The module then fails and names each one
    that failed.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  groups:
    description: The groups that the filesystems must have.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The group's name.
        type: str
        required: true
      filesystem:
        description: The name of its filesystem.
        type: str
        required: true
      size:
        description: The quota in bytes. With 0 the current quota is not changed.
        type: int
        default: 0
      pool:
        description: The pool for data of new subvolumes. Empty is the filesystem's default one.
        type: str
        default: ""
      pinning:
        description: How its directories are spread over the active MDS.
        type: str
        choices: [distributed, export, random]
        default: distributed
      pinned:
        description: The value for O(groups[].pinning).
        type: str
        default: "1"
      record:
        description: A hash of the desired configuration. It is stored in the cluster, so that later
          runs can detect changes.
        type: str
        default: ""
      take_over:
        description:
          - Whether to change a group that somebody else created. Otherwise it is refused if its
            settings differ. This is checked only if I(record) is given.
        type: bool
        default: false
      exact:
        description: Whether to also remove other kinds of pinning, and to remove the quota if
          O(groups[].size) is 0.
        type: bool
        default: false
      ours:
        description: Whether to treat the group as ours even if it already exists, as the group
          C(csi) does.
        type: bool
        default: false
  removed:
    description: Groups to delete. A group with subvolumes is not deleted, and the module fails.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The group's name.
        type: str
        required: true
      filesystem:
        description: The name of its filesystem.
        type: str
        required: true
      hint:
        description: A text that is added to the message if the group has subvolumes.
        type: str
        default: ""
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Make a group of at most 20 GiB
  ceph_orchestrator.ceph.ceph_subvolume_group:
    groups:
      - {name: team-a, filesystem: files, size: 21474836480}
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: group csi of filesystem files, code: Failed, message: timed out}]
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [fs subvolumegroup create vol_name=files group_name=team-a]
"""

import errno
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephError
from ..module_utils.cluster import cluster, commands, managed_resources
from ..module_utils.cluster.cephfs import subvolume_groups
from ..module_utils.cluster.pool import pool_removal
from ..module_utils.common.failure import ANY_ERROR, Failure, NotEmptyError

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping

    from ..module_utils.ceph.ceph_client import CephClient

KIND = "CephFilesystemSubVolumeGroup"
_INFO = "fs subvolumegroup info"
_GROUP: dict[str, dict[str, Any]] = {
    "name": {"type": "str", "required": True},
    "filesystem": {"type": "str", "required": True},
    "size": {"type": "int", "default": 0},
    "pool": {"type": "str", "default": ""},
    "pinning": {
        "type": "str",
        "choices": ["distributed", "export", "random"],
        "default": "distributed",
    },
    "pinned": {"type": "str", "default": "1"},
    "record": {"type": "str", "default": "", "no_log": False},
    "take_over": {"type": "bool", "default": False},
    "exact": {"type": "bool", "default": False},
    "ours": {"type": "bool", "default": False},
}
_REMOVED = {
    "name": _GROUP["name"],
    "filesystem": _GROUP["filesystem"],
    "hint": {"type": "str", "default": ""},
}


def observe(client: CephClient, group: Mapping[str, Any]) -> Mapping[str, Any] | None:
    """Return the output of `fs subvolumegroup info`, or None if the group does not exist."""
    group_arguments = {"vol_name": group["filesystem"], "group_name": group["name"]}
    try:
        info: Mapping[str, Any] = client.command(_INFO, target="mgr", **group_arguments)
    except CephError as error:
        if error.errno != errno.ENOENT:
            raise
        return None
    return info


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    wanted, check = module.params["groups"], module.check_mode
    if check and cluster.lacks_connection_files():
        return commands.result(
            [
                command.command_line
                for group in wanted
                for command in subvolume_groups.commands(group, None)
            ]
        )
    command_log: list[str] = []
    with cluster.connect(module.params) as client:
        filesystem_ids = {
            filesystem["mdsmap"]["fs_name"]: filesystem["id"]
            for filesystem in client.command("fs dump")["filesystems"]
        }
        failures: list[Failure] = []
        for group in wanted:
            failures += _ensure_group(client, group, filesystem_ids, command_log, check=check)
        for group in module.params["removed"]:
            failures += _remove_group(client, group, filesystem_ids, command_log, check=check)
    return commands.result_or_fail(module, command_log, failures)


def _ensure_group(
    client: CephClient,
    group: Mapping[str, Any],
    filesystem_ids: Mapping[str, int],
    command_log: list[str],
    *,
    check: bool,
) -> Iterator[Failure]:
    """Create or update one subvolume group.

    Stop at the first failure and yield it. The Ceph commands for this change are logged in
    the list `command_log`.
    """
    try:
        # In check mode the filesystem may not be there yet.
        existing = (
            None if check and group["filesystem"] not in filesystem_ids else observe(client, group)
        )
        name = f"{group['filesystem']}/{group['name']}"
        filesystem_id = filesystem_ids.get(group["filesystem"], 0)
        owner_mark = managed_resources.OwnerMark(client, KIND, name, filesystem_id, check=check)
        if group["record"] and not group["ours"]:
            differing = list(subvolume_groups.differences(group, existing)) if existing else []
            # This raises an error if somebody else created the group and it differs.
            owner_mark.claim(
                exists=existing is not None, differences=[] if group["take_over"] else differing
            )
        if group["record"] and group["exact"] and existing:
            # Replace the stored hash first. If a command then fails and the user goes back to the
            # earlier manifest, its hash no longer matches, so it is applied again.
            owner_mark.write("changing")
        for command in subvolume_groups.commands(group, existing):
            if not check:
                client.command(command.prefix, target="mgr", **command.arguments)
            command_log.append(command.command_line)
        if group["record"]:
            owner_mark.write(group["record"])
    except ANY_ERROR as error:
        yield Failure(f"group {group['name']} of filesystem {group['filesystem']}", error)


def _remove_group(
    client: CephClient,
    group: Mapping[str, Any],
    filesystems: Collection[str],
    command_log: list[str],
    *,
    check: bool,
) -> Iterator[Failure]:
    """Remove a subvolume group and our record of it. Yield an error if it has subvolumes."""
    name, filesystem = group["name"], group["filesystem"]
    group_arguments = {"vol_name": filesystem, "group_name": name}
    try:
        if filesystem in filesystems and observe(client, group) is not None:
            if subvolumes := client.command("fs subvolume ls", target="mgr", **group_arguments):
                names = pool_removal.abbreviate_names(
                    [str(subvolume["name"]) for subvolume in subvolumes]
                )
                why = NotEmptyError(f"subvolumes: {names}{group['hint']}")
                yield Failure(f"group {name} of filesystem {filesystem}", why)
                return
            removal = commands.Command("fs subvolumegroup rm", group_arguments)
            if not check:
                client.command(removal.prefix, target="mgr", **group_arguments)
            command_log.append(removal.command_line)
        if not check:
            managed_resources.delete_record(client, KIND, f"{filesystem}/{name}")
    except ANY_ERROR as error:
        yield Failure(f"group {name} of filesystem {filesystem}", error)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "groups": {"type": "list", "elements": "dict", "default": [], "options": _GROUP},
            "removed": {"type": "list", "elements": "dict", "default": [], "options": _REMOVED},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
