"""Creates, changes and removes NFS exports of CephFS directories."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_nfs_export
short_description: Keep the exports of NFS clusters
version_added: 0.2.0
description:
  - Uses the commands C(ceph nfs export), so it needs the mgr module C(nfs). Running servers get
    the changes without a restart.
  - Exports that are not named stay as they are. An export that somebody else created is never
    removed.
  - If one export fails, the others are still made. The module then fails and names that export.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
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
        description: A text that the cluster stores for the export. Later runs compare it.
        type: str
        default: ""
      take_over:
        description:
          - Whether to change an export that somebody else created. Otherwise it is refused if its
            settings differ.
        type: bool
        default: false
      state:
        description: Whether the export must exist. Its files always stay.
        type: str
        choices: [present, absent]
        default: present
attributes:
  diff_mode:
    description: It shows the commands.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Export a whole filesystem
  ceph_orchestrator.ceph.ceph_nfs_export:
    exports: [{cluster: shares, pseudo_path: /files, filesystem: files}]
"""

RETURN = r"""
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [nfs export apply shares /files]
"""

import errno
import json
from functools import partial
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import config_keys
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import (
    cluster,
    commands,
    made_objects,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.nfs import (
    exports,
    ganesha_conf,
)

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
        CephClient,
    )

KIND = "NfsExport"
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
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}


class Exports:
    """Changes NFS exports with mgr commands. The attribute `done` lists these commands."""

    def __init__(self, client: CephClient, *, check: bool) -> None:
        self._client, self._check = client, check
        pools = {one["poolname"]: one["poolnum"] for one in client.command("osd lspools")}
        self._pool = int(pools.get(ganesha_conf.POOL, 0))
        self.done: list[str] = []

    def reconcile(self, export: Mapping[str, Any]) -> Iterator[str]:
        """Create, update or remove one NFS export. Yield an error message if that fails."""
        try:
            (self._ensure if export["state"] == "present" else self._remove)(export)
        except (CephError, made_objects.ForeignError) as error:
            yield f"export {export['pseudo_path']} of {export['cluster']}: {error}"

    def _ensure(self, export: Mapping[str, Any]) -> None:
        listed, wanted = self._list(export["cluster"]), exports.document(export)
        found = listed.get(export["pseudo_path"])
        differing = exports.differences(found, wanted) if found else []
        record = made_objects.Record(
            self._client, KIND, _name(export), self._pool, check=self._check
        )
        record.claim(exists=bool(found), differences=[] if export["take_over"] else differing)
        if found is None or exports.moves(found, wanted):
            self._create(export, listed)
        elif differing:
            self._apply(export, {**found, "sectype": None, **wanted})
        record.write(export["record"])

    def _create(self, export: Mapping[str, Any], listed: Mapping[str, Mapping[str, Any]]) -> None:
        """Create an export, or replace an existing export whose directory has changed.

        The export always gets a new id. With the old id, a running NFS server would refuse to
        switch to the new directory.
        """
        if export["path"] != "/" and not self._check:
            place = {"filesystem": export["filesystem"], "path": export["path"]}
            self._client.call(partial(exports.create_directory, **place))
        if export["pseudo_path"] in listed:
            self._delete(export)
        highest = max((int(one["export_id"]) for one in listed.values()), default=0)
        self._apply(export, {**exports.document(export), "export_id": highest + 1})

    def _remove(self, export: Mapping[str, Any]) -> None:
        key = f"{made_objects.PREFIX}{KIND}/{_name(export)}"
        record = str(config_keys.get(self._client, key) or "").strip('"')
        ours = record.rpartition("-")[2] == str(self._pool)
        created = ours and not record.startswith(made_objects.TAKEN)
        if created and export["pseudo_path"] in self._list(export["cluster"]):
            self._delete(export)
        if not self._check:
            made_objects.delete_record(self._client, KIND, _name(export))

    def _list(self, name: str) -> dict[str, Mapping[str, Any]]:
        try:
            found = self._client.command(
                "nfs export ls", target="mgr", cluster_id=name, detailed=True
            )
        except CephError as error:
            if not (self._check and error.errno == errno.ENOENT):
                raise
            return {}  # check mode has not prepared the NFS cluster
        return {one["pseudo"]: one for one in found or ()}

    def _apply(self, export: Mapping[str, Any], document: Mapping[str, Any]) -> None:
        self._send("nfs export apply", export, inbuf=json.dumps(document).encode())

    def _delete(self, export: Mapping[str, Any]) -> None:
        self._send("nfs export rm", export, pseudo_path=export["pseudo_path"])

    def _send(self, prefix: str, export: Mapping[str, Any], **more: Any) -> None:  # noqa: ANN401 - each command has its own
        if not self._check:
            self._client.command(prefix, target="mgr", cluster_id=export["cluster"], **more)
        self.done.append(f"{prefix} {export['cluster']} {export['pseudo_path']}")


def _name(export: Mapping[str, Any]) -> str:
    return f"{export['cluster']}{export['pseudo_path']}"


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    wanted = module.params["exports"]
    if module.check_mode and cluster.lacks_connection_files():
        shown = (f"nfs export apply {one['cluster']} {one['pseudo_path']}" for one in wanted)
        return commands.result(list(shown))
    with cluster.connect(module.params) as client:
        keeper = Exports(client, check=module.check_mode)
        failures = [text for one in wanted for text in keeper.reconcile(one)]
    return commands.result_or_fail(module, keeper.done, failures)


def main() -> None:
    exported = {"type": "list", "elements": "dict", "required": True, "options": _EXPORT}
    module = AnsibleModule(
        argument_spec={**cluster.ARGUMENTS, "exports": exported}, supports_check_mode=True
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
