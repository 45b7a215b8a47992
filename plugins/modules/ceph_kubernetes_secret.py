"""Stores the keys of Ceph users in Secrets for applications. The output never shows a key."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_secret
short_description: Give applications the keys of their users as Secrets
version_added: 0.2.0
extends_documentation_fragment:
  [ceph_orchestrator.ceph.kubernetes, ceph_orchestrator.ceph.changing.keys]
description:
  - Writes a Secret for each user of an application. It belongs to the object that describes the
    user, such as a CephClient, and Kubernetes deletes it with that object.
  - A Secret that does not belong to this object is never changed or removed. The other Secrets are
    still written. The module then fails and names each Secret that it skipped.
options:
  secrets:
    description: The Secrets. Results don't show their values.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The Secret's name.
        type: str
        required: true
      owner:
        description: The C(kind), C(name) and C(uid) of the object to which it belongs.
        type: dict
        required: true
      namespace:
        description: The namespace of that object, if it is not the cluster's.
        type: str
        default: ""
      texts:
        description: Values that are not secret, such as the user's name.
        type: dict
        default: {}
      keys:
        description: Secret values. The Secret contains only these and the values in
          O(secrets[].texts).
        type: dict
        default: {}
      labels:
        description: Labels, besides the one with the cluster's namespace.
        type: dict
        default: {}
      state:
        description: Whether the Secret must exist.
        type: str
        choices: [present, absent]
        default: present
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Give an application the key of its user
  ceph_orchestrator.ceph.ceph_kubernetes_secret:
    cluster: "{{ daemon_cluster }}"
    secrets:
      - name: rook-ceph-client-app
        owner: {kind: CephClient, name: app, uid: 0a1b2c3d-1111-4222-8333-444455556666}
        texts: {userID: app}
        keys: {userKey: "{{ auth['keys']['client.app'] }}"}
  no_log: true
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: Secret rook-ceph-client-app, code: Failed, message: Forbidden}]
written:
  description: Secrets that were written.
  returned: always
  type: list
  elements: str
  sample: [rook-ceph-client-app]
removed:
  description: Secrets that were removed.
  returned: always
  type: list
  elements: str
  sample: []
"""


from functools import cache
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure import ANY_ERROR, Failure
from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes.clients import user_secrets as kubernetes_user_secrets

if TYPE_CHECKING:
    from collections.abc import Mapping


class Secrets:
    """Writes and removes Secrets, and keeps lists of the changed Secrets and of the failures."""

    def __init__(self, cluster: kubernetes_cluster.Cluster, *, check: bool) -> None:
        self._cluster, self._check = cluster, check
        self._api_of = cache(kubernetes_api.Api)
        self._api = self._api_of(cluster.namespace)
        self.written: list[str] = []
        self.removed: list[str] = []
        self.failures: list[Failure] = []

    def reconcile(self, entry: Mapping[str, Any]) -> None:
        name = entry["name"]
        present = entry["state"] == "present"
        try:
            self._api = self._api_of(entry["namespace"] or self._cluster.namespace)
            existing = self._api.get("Secret", name)
            if existing and kubernetes_user_secrets.owner_uid(existing) != entry["owner"]["uid"]:
                if present:
                    self.failures.append(Failure(f"Secret {name}", _name_conflict_message(entry)))
            elif present:
                self._write(entry, existing)
            elif existing:
                self._remove(name)
        except ANY_ERROR as error:
            self.failures.append(Failure(f"Secret {name}", error))

    def _write(self, entry: Mapping[str, Any], existing: dict[str, Any] | None) -> None:
        wanted = kubernetes_user_secrets.secret(self._cluster, entry)
        if existing:
            wanted = kubernetes_user_secrets.build_replacement(existing, wanted)
            if not kubernetes_user_secrets.differs(existing, wanted):
                return
        if not self._check:
            write = self._api.replace if existing else self._api.create
            write(wanted)
        self.written.append(entry["name"])

    def _remove(self, name: str) -> None:
        if not self._check:
            self._api.delete("Secret", name)
        self.removed.append(name)


def _name_conflict_message(entry: Mapping[str, Any]) -> str:
    owner = entry["owner"]
    return (
        f"it does not belong to {owner['kind']} {owner['name']}, so it stays as it is. "
        "Delete it, or choose another name"
    )


def _reconcile(parameters: dict[str, Any], *, check: bool) -> dict[str, Any]:
    secrets = Secrets(kubernetes_cluster.parse(parameters["cluster"]), check=check)
    for entry in parameters["secrets"]:
        secrets.reconcile(entry)
    if secrets.failures:
        raise kubernetes_api.ObjectsError(secrets.failures)
    done = {"written": secrets.written, "removed": secrets.removed}
    return {"changed": any(done.values()), **done}


def main() -> None:
    entry = {
        "name": {"type": "str", "required": True},
        "owner": {"type": "dict", "required": True},
        "namespace": {"type": "str", "default": ""},
        "texts": {"type": "dict", "default": {}},
        "keys": {"type": "dict", "default": {}, "no_log": True},
        "labels": {"type": "dict", "default": {}},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    }
    module = AnsibleModule(
        argument_spec={
            "cluster": {"type": "dict", "required": True},
            "secrets": {
                "type": "list",
                "elements": "dict",
                "required": True,
                "options": entry,
                "no_log": False,
            },
        },
        supports_check_mode=True,
    )
    kubernetes_api.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
