"""Finds out which cluster a Kubernetes namespace belongs to, before anything is created in it."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_identity_info
short_description: Read which Ceph cluster a namespace belongs to
version_added: 0.1.0
extends_documentation_fragment: [ceph_orchestrator.ceph.kubernetes, ceph_orchestrator.ceph.reading]
description:
  - Reads the fsid and the keys of C(mon.) and C(client.admin) from the Secret C(rook-ceph-mon), and
    the mons of a node from the ConfigMap C(rook-ceph-mon-endpoints).
  - Fails if the namespace belongs to another cluster than the wanted one.
  - Generates a new fsid and keys as RV(offer). They have no effect until the module
    M(ceph_orchestrator.ceph.ceph_kubernetes_identity) writes them.
  - The result contains keys. Use it with C(no_log).
options:
  node:
    description: The node whose mons are listed.
    type: str
    required: true
  fsid:
    description: The fsid of the expected cluster. It is empty if that is not known yet.
    type: str
    default: ""
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Read to which cluster the namespace belongs
  ceph_orchestrator.ceph.ceph_kubernetes_identity_info:
    cluster: "{{ daemon_cluster }}"
    node: node-1
  register: held
  no_log: true
"""

RETURN = r"""
fsid:
  description: The fsid of the namespace's cluster. It is empty if there is none.
  returned: always
  type: str
  sample: 0a1b2c3d-1111-4222-8333-444455556666
mon_key:
  description: The key of C(mon.), if the namespace has it.
  returned: always
  type: str
  sample: VALUE_SPECIFIED_IN_NO_LOG_PARAMETER
admin_key:
  description: The key of C(client.admin), if the namespace has it.
  returned: always
  type: str
  sample: VALUE_SPECIFIED_IN_NO_LOG_PARAMETER
mons:
  description: Mons of the node. The epoch is 0 if the cluster never had a quorum.
  returned: always
  type: list
  elements: dict
  sample: [{id: a, path: "", fsid: 0a1b2c3d-1111-4222-8333-444455556666, epoch: 1, problem: ""}]
formed:
  description: Whether the cluster ever had a quorum.
  returned: always
  type: bool
  sample: true
osd_fsids:
  description: Always empty, because this module does not read disks.
  returned: always
  type: list
  elements: str
  sample: []
offer:
  description: A newly generated fsid, and a newly generated value for each key that the namespace
    lacks.
  returned: always
  type: dict
  sample: {fsid: 9c0d3c54-6d3c-4b0a-8a1e-0a8f0a3c2b11, mon_key: "********", admin_key: "********"}
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import keyring
from ..module_utils.common import managed_file
from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes import identity as kubernetes_identity
from ..module_utils.kubernetes.clients import client_conf as kubernetes_client_conf
from ..module_utils.kubernetes.pods import versions as kubernetes_versions
from ..module_utils.shared.well_known import DETECT_VERSION, MON_SECRET


def conflict_message(identity: kubernetes_identity.Identity, wanted_fsid: str) -> str:
    if not wanted_fsid or identity.fsid in ("", wanted_fsid):
        return ""
    return (
        f"the Secret {MON_SECRET} belongs to {identity.fsid}, not to {wanted_fsid}. "
        "Nothing was changed. If that cluster is gone, remove the Secret by hand"
    )


def result(
    identity: kubernetes_identity.Identity,
    mon_map: kubernetes_identity.MonMap,
    node: str,
    new_identity: dict[str, str],
) -> dict[str, Any]:
    """Return the same fields as `ceph_identity_info` does for a host.

    `formed` means that the mons have had a quorum. `offer` is an identity for a new cluster. The
    real monmap epoch is not read here: 1 only stands for "had a quorum", and 0 for "never had one".
    """
    epoch = 1 if mon_map.formed else 0
    mons = [
        {"id": mon.name, "path": "", "fsid": identity.fsid, "epoch": epoch, "problem": ""}
        for mon in mon_map.mons.values()
        if mon.node == node and identity.fsid
    ]
    return {
        "fsid": identity.fsid,
        "mon_key": identity.mon_key,
        "admin_key": identity.admin_key,
        "mons": mons,
        "formed": mon_map.formed and bool(identity.fsid),
        "osd_fsids": [],
        "offer": new_identity,
    }


def _gather_identity(parameters: dict[str, Any]) -> dict[str, Any]:
    cluster = kubernetes_cluster.parse(parameters["cluster"])
    api = kubernetes_api.Api(cluster.namespace)
    identity, mon_map = kubernetes_client_conf.load_and_write_conf(api)
    problem = conflict_message(identity, parameters["fsid"].lower())
    if problem:
        raise managed_file.HostError(problem)
    version_config_map = api.get("ConfigMap", DETECT_VERSION)
    only_aes = kubernetes_versions.supports_only_aes_keys(cluster.image, version_config_map)
    offer = keyring.generate_identity(identity.mon_key, identity.admin_key, only_aes=only_aes)
    return result(identity, mon_map, parameters["node"], offer)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "cluster": {"type": "dict", "required": True},
            "node": {"type": "str", "required": True},
            "fsid": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(changed=False, **_gather_identity(module.params))
    except (managed_file.HostError, kubernetes_api.KubernetesError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
