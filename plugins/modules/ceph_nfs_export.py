"""Creates, changes and removes NFS exports of CephFS directories."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_nfs_export
short_description: Manage the exports of NFS clusters
version_added: 0.2.0
description:
  - Uses the commands C(ceph nfs export), so it needs the mgr module C(nfs). Running servers get
    the changes without a restart.
  - Exports that are not listed are not changed. An export that somebody else created is never
    removed.
  - If one export fails, the others are still processed. The module then fails and names that
    export. If an update fails, the export remains as it was. If a new export cannot be created, no
    export is removed.
  - For an export below another one, it creates the directory in which the export appears.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  exports:
    description: The exports.
    type: list
    elements: dict
    required: true
    suboptions:
      cluster:
        description: The NFS cluster. M(ceph_orchestrator.ceph.ceph_nfs) prepares it.
        type: str
        required: true
      pseudo_path:
        description: The path that clients mount.
        type: str
        required: true
      filesystem:
        description: The filesystem. It is not needed to remove an export.
        type: str
        default: ""
      path:
        description: The directory in the filesystem. It is created if it is missing.
        type: str
        default: /
      read_only:
        description: Whether clients may only read.
        type: bool
        default: false
      squash:
        description: Which users of the clients become the anonymous user.
        type: str
        choices: [none, root, rootid, all]
        default: none
      clients:
        description: The addresses, networks or host names that have access. Empty allows all.
        type: list
        elements: str
        default: []
      security_types:
        description: How clients may identify users, such as C(sys) or C(krb5p).
        type: list
        elements: str
        default: []
      record:
        description: A hash of the desired configuration. It is stored in the cluster, so that later
          runs can detect changes.
        type: str
        default: ""
      take_over:
        description:
          - Whether to change an export that somebody else created. Otherwise it is refused if its
            settings differ.
        type: bool
        default: false
      servers:
        description: How many running servers must mount its filesystem. The module waits for them.
        type: int
        default: 0
      lost_watch:
        description:
          - Whether a server no longer watches the list of exports. After a change, a restart
            request is then stored for the servers.
        type: bool
        default: false
      new_filesystem:
        description:
          - Whether the export's filesystem was deleted and recreated. A restart request is then
            stored for the servers.
        type: bool
        default: false
      state:
        description: Whether the export must exist. Its files always stay.
        type: str
        choices: [present, absent]
        default: present
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Export a whole filesystem
  ceph_orchestrator.ceph.ceph_nfs_export:
    exports: [{cluster: shares, pseudo_path: /files, filesystem: files}]
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: export /files of shares, code: Failed, message: timed out}]
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [nfs export apply shares /files]
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster, commands
from ..module_utils.cluster.cephfs import export_changes
from ..module_utils.common.failure import ANY_ERROR, Failure

_EXPORT: dict[str, dict[str, Any]] = {
    "cluster": {"type": "str", "required": True},
    "pseudo_path": {"type": "str", "required": True},
    "filesystem": {"type": "str", "default": ""},
    "path": {"type": "str", "default": "/"},
    "read_only": {"type": "bool", "default": False},
    "squash": {"type": "str", "choices": ["none", "root", "rootid", "all"], "default": "none"},
    "clients": {"type": "list", "elements": "str", "default": []},
    "security_types": {"type": "list", "elements": "str", "default": []},
    "record": {"type": "str", "default": ""},
    "take_over": {"type": "bool", "default": False},
    "servers": {"type": "int", "default": 0},
    "lost_watch": {"type": "bool", "default": False},
    "new_filesystem": {"type": "bool", "default": False},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    wanted = module.params["exports"]
    if module.check_mode and cluster.lacks_connection_files():
        lines = (
            f"nfs export apply {export['cluster']} {export['pseudo_path']}" for export in wanted
        )
        return commands.result(list(lines))
    command_log: list[str] = []
    failures: list[Failure] = []
    with cluster.connect(module.params) as client:
        for nfs_cluster in dict.fromkeys(export["cluster"] for export in wanted):
            try:
                cluster_exports = export_changes.Exports(
                    client, nfs_cluster, check=module.check_mode
                )
                failures += cluster_exports.reconcile(
                    [export for export in wanted if export["cluster"] == nfs_cluster]
                )
                command_log += cluster_exports.change_log
            except ANY_ERROR as error:  # noqa: PERF203 - continue with the others
                failures.append(Failure(f"NFS cluster {nfs_cluster}", error))
    return commands.result_or_fail(module, command_log, failures)


def main() -> None:
    exported = {"type": "list", "elements": "dict", "required": True, "options": _EXPORT}
    module = AnsibleModule(
        argument_spec={**cluster.ARGUMENTS, "exports": exported}, supports_check_mode=True
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
