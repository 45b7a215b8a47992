"""Stores daemons' keyrings as Secrets without showing their keys."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_keyring
short_description: Store Ceph keyrings as Secrets
version_added: 0.1.0
extends_documentation_fragment:
  [ceph_orchestrator.ceph.kubernetes, ceph_orchestrator.ceph.changing.keys]
description:
  - Writes a Secret with Rook's name for each entity's keyring. The Secret of a CSI driver's user
    has the user's name and key instead of a keyring.
  - A Secret with the right key is not changed.
  - Never removes the keys of C(mon.) and C(client.admin), keys that all nodes share, or a Secret
    that the CephCluster does not own.
options:
  keyrings:
    description: The keyrings. Results don't show their keys.
    type: list
    elements: dict
    required: true
    suboptions:
      path:
        description: The file on a host. It has no effect in Kubernetes.
        type: path
        default: ""
      service:
        description: The service that reads the file on a host. It has no effect in Kubernetes.
        type: str
        default: ""
      entity:
        description: The user whose key it has, such as C(mgr.a).
        type: str
        required: true
      key:
        description: The key. It is not needed if O(keyrings[].state) is V(absent).
        type: str
        default: ""
      object:
        description:
          - The object whose daemon uses the key, such as a CephFilesystem, with its C(kind),
            C(name) and C(uid). It owns the Secret. By default the CephCluster does.
        type: dict
      state:
        description: Whether the Secret must exist.
        type: str
        choices: [present, absent]
        default: present
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Store the mgr's keyring
  ceph_orchestrator.ceph.ceph_kubernetes_keyring:
    cluster: "{{ daemon_cluster }}"
    keyrings: [{entity: mgr.a, key: "{{ mgr_keys['mgr.a'] }}"}]
  no_log: true
"""

RETURN = r"""
written:
  description: Secrets that were written.
  returned: always
  type: list
  elements: str
  sample: [rook-ceph-mgr-a-keyring]
rekeyed:
  description: Users of daemons that had another key. These daemons must restart.
  returned: always
  type: list
  elements: str
  sample: []
removed:
  description: Secrets that were removed.
  returned: always
  type: list
  elements: str
  sample: []
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import keyring
from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes import identity as kubernetes_identity
from ..module_utils.kubernetes.clients import csi as kubernetes_csi

_PERMANENT_USERS = ("mon.", "client.admin", "client.crash", "client.ceph-exporter")
"""The Ceph users whose Secrets stay until the cluster is deleted.

Some of these Secrets belong to the whole cluster. The others are shared by pods on
several nodes.
"""


class Keyrings:
    def __init__(self, cluster: kubernetes_cluster.Cluster, *, check: bool) -> None:
        self._cluster, self._check = cluster, check
        self._api = kubernetes_api.Api(cluster.namespace)
        self.rekeyed: list[str] = []

    def write(self, entry: dict[str, Any]) -> bool:
        """Write the user's Secret unless it has the key. Return whether a write was needed.

        Add the user to `rekeyed` if its daemon must restart to get the new key.
        """
        entity, key = entry["entity"], entry["key"]
        name = kubernetes_identity.keyring_name(entity)
        stored = kubernetes_identity.secret_values(self._api.get("Secret", name))
        is_csi_user = bool(kubernetes_csi.secret_name(entity))  # its Secret has another format
        if is_csi_user:
            has_key = kubernetes_csi.secret_has_user(stored, entity, key)
        else:
            has_key = keyring.key_of(stored.get("keyring", ""), entity) == key
        if has_key:
            return False
        if keyring.needs_restart_for_key(stored.get("keyring", ""), entity, key):
            self.rekeyed.append(entity)
        # The Secret is owned by the daemon's resource (`object`), such as a CephFilesystem.
        cluster = self._cluster.for_daemon({"type": "", "object": entry.get("object")})
        if is_csi_user:
            values = kubernetes_csi.user_secret_data(entity, key)
            wanted = kubernetes_identity.secret(self._cluster, name, values)
        else:
            text = keyring.render(entity, key)
            wanted = kubernetes_identity.keyring_secret(cluster, name, text)
        if not self._check:
            self._api.ensure(wanted)
        return True

    def remove(self, entry: dict[str, Any]) -> bool:
        """Delete the user's Secret if the cluster owns it. Return whether it was deleted."""
        name = kubernetes_identity.keyring_name(entry["entity"])
        secret = self._api.get("Secret", name)
        if (
            entry["entity"] in _PERMANENT_USERS
            or secret is None
            or not self._is_owned_by_cluster(secret)
        ):
            return False
        return self._check or self._api.delete("Secret", name)

    def _is_owned_by_cluster(self, secret: dict[str, Any]) -> bool:
        owners = secret["metadata"].get("ownerReferences") or []
        uids = {str(owner["uid"]) for owner in owners}
        if not self._cluster.uid:  # without a uid we create Secrets without owners
            return not uids
        return self._cluster.uid in uids


def _reconcile(parameters: dict[str, Any], *, check: bool) -> dict[str, Any]:
    cluster = kubernetes_cluster.parse(parameters["cluster"])
    secrets = Keyrings(cluster, check=check)
    names = {
        entry["entity"]: kubernetes_identity.keyring_name(entry["entity"])
        for entry in parameters["keyrings"]
    }
    present = [entry for entry in parameters["keyrings"] if entry["state"] == "present"]
    absent = [entry for entry in parameters["keyrings"] if entry["state"] == "absent"]
    written, removed = [], []
    for entry in present:
        was_written = secrets.write(entry)
        if was_written:
            written.append(names[entry["entity"]])
    for entry in absent:
        was_removed = secrets.remove(entry)
        if was_removed:
            removed.append(names[entry["entity"]])
    return {
        "changed": bool(written or removed),
        "written": written,
        "rekeyed": secrets.rekeyed,
        "removed": removed,
    }


def main() -> None:
    entry = {
        "path": {"type": "path", "default": ""},
        "service": {"type": "str", "default": ""},
        "entity": {"type": "str", "required": True},
        "key": {"type": "str", "default": "", "no_log": True},
        "object": {"type": "dict"},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    }
    module = AnsibleModule(
        argument_spec={
            "cluster": {"type": "dict", "required": True},
            "keyrings": {
                "type": "list",
                "elements": "dict",
                "required": True,
                "options": entry,
                "no_log": False,
            },
        },
        supports_check_mode=True,
    )
    entries = module.params["keyrings"]
    empty = [
        entry["entity"] for entry in entries if entry["state"] == "present" and not entry["key"]
    ]
    if empty and not module.check_mode:
        module.fail_json(msg=f"no key given for {', '.join(empty)}")
    kubernetes_api.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
