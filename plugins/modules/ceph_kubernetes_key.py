"""Writes rotated cephx keys into Secrets, and restarts the pods of the given daemons."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_key
short_description: Replace rotated keys in the Secrets of a cluster
version_added: 0.2.0
extends_documentation_fragment:
  [ceph_orchestrator.ceph.kubernetes, ceph_orchestrator.ceph.changing.keys]
description:
  - Replaces the keys of daemons, services, C(mon.) and C(client.admin) in Rook's Secrets.
  - Replaces the pods of a Deployment one after the other. The Deployment is not changed.
options:
  new_keys:
    description: The new key of each user.
    type: dict
    default: {}
  restarts:
    description: The daemons that restart afterwards, such as C(mgr.a) or C(client.rgw.store.a).
    type: list
    elements: str
    default: []
  wait:
    description: Seconds to wait for a new pod before the next one of its Deployment is replaced.
    type: float
    default: 300.0
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Give a mgr its new key
  ceph_orchestrator.ceph.ceph_kubernetes_key:
    cluster: "{{ daemon_cluster }}"
    new_keys: "{{ begun.new_keys }}"
    restarts: [mgr.a]
  no_log: true
"""

RETURN = r"""
written:
  description: Secrets that were written.
  returned: always
  type: list
  elements: str
  sample: [rook-ceph-mgr-a-keyring]
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.conf import ceph_conf
from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes import identity
from ..module_utils.kubernetes.clients import client_conf
from ..module_utils.kubernetes.updates import one_by_one
from ..module_utils.shared.well_known import MON_SECRET

if TYPE_CHECKING:
    from collections.abc import Mapping

# The users whose keys are also in the operator's own Secret (MON_SECRET), with their fields there.
_IDENTITY_FIELDS = {"mon.": ("mon-secret",), identity.ADMIN: ("ceph-secret", "admin-secret")}


def secret_names(user: str) -> list[str]:
    """List the Secrets that contain a Ceph user's key, in the order in which to update them.

    The old key stops working as soon as anyone uses the new key. So the operator's own Secret is
    updated first. Otherwise the operator could lose its access to Ceph.

    Return [] for an OSD, because its pod gets the key from Ceph.
    """
    keyring_secret = identity.keyring_name(user)
    if user in _IDENTITY_FIELDS:
        return list(dict.fromkeys((MON_SECRET, keyring_secret, identity.keyring_name("mon."))))
    return [] if user.startswith("osd.") else [keyring_secret]


def with_key(values: Mapping[str, str], user: str, key: str) -> dict[str, str]:
    """Return a Secret's values with the user's new key, in its keyring or in the user's fields."""
    if "keyring" in values:
        return {**values, "keyring": ceph_conf.edit(values["keyring"], {user: {"key": key}})}
    return {**values, **{name: key for name in _IDENTITY_FIELDS.get(user, ()) if name in values}}


def _reconcile(parameters: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    cluster = kubernetes_cluster.parse(parameters["cluster"])
    api = kubernetes_api.Api(cluster.namespace)
    written: list[str] = []
    for user, key in parameters["new_keys"].items():
        for name in secret_names(user):
            secret = api.get("Secret", name)
            values = with_key(identity.secret_values(secret), user, key)
            if secret and values != identity.secret_values(secret):
                written.append(name)
                if not check:
                    api.replace({**secret, "data": identity.secret(cluster, name, values)["data"]})
    if not check:
        client_conf.load_and_write_conf(api)  # the next task may need the admin's new key
        for daemon in parameters["restarts"]:
            one_by_one.restart(api, daemon, parameters["wait"])
    return {"changed": bool(written or parameters["restarts"]), "written": written}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "cluster": {"type": "dict", "required": True},
            "new_keys": {"type": "dict", "default": {}, "no_log": True},
            "restarts": {"type": "list", "elements": "str", "default": []},
            "wait": {"type": "float", "default": 300.0},
        },
        supports_check_mode=True,
    )
    kubernetes_api.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
