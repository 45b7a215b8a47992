"""Records that mons have reached quorum, by raising maxMonId in the mon endpoints ConfigMap.

Later runs then know that the namespace has an existing cluster, which they must protect.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_quorum
short_description: Record that mons are in quorum
version_added: 0.1.0
extends_documentation_fragment: [ceph_orchestrator.ceph.kubernetes]
description:
  - Raises C(maxMonId) in the ConfigMap C(rook-ceph-mon-endpoints) to the highest id that was in
    quorum, so that no id is used twice. With C(-1) there was never a quorum.
options:
  mons:
    description: Ids of mons that are in quorum.
    type: list
    elements: str
    required: true
attributes:
  check_mode:
    description: Shows whether the ConfigMap would change.
    support: full
  diff_mode:
    description: RV(highest) has the only value that changes.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Record that the mons are in quorum
  ceph_orchestrator.ceph.ceph_kubernetes_quorum:
    cluster: "{{ daemon_cluster }}"
    mons: [a, b, c]
"""

RETURN = r"""
highest:
  description: The index of the highest id. 0 stands for C(a).
  returned: always
  type: int
  sample: 2
"""


from dataclasses import replace
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes import identity as kubernetes_identity
from ..module_utils.shared import letters
from ..module_utils.shared.well_known import MON_ENDPOINTS


def with_raised_max_mon_id(
    mon_map: kubernetes_identity.MonMap, mons: list[str]
) -> kubernetes_identity.MonMap:
    """Return the mon map with maxMonId (`highest`) raised to the highest index of these mons."""
    indexes = [letters.index_of(name) for name in mons]  # "a" is 0, "b" is 1
    return replace(mon_map, highest=max([mon_map.highest, *indexes]))


def _record_quorum(parameters: dict[str, Any], *, check: bool) -> dict[str, Any]:
    cluster = kubernetes_cluster.parse(parameters["cluster"])
    api = kubernetes_api.Api(cluster.namespace)
    stored = api.get("ConfigMap", MON_ENDPOINTS) or {}
    mon_map = kubernetes_identity.parse_mon_map(stored.get("data"))
    wanted = with_raised_max_mon_id(mon_map, parameters["mons"])
    if wanted != mon_map and not check:
        api.ensure(kubernetes_identity.endpoints_config_map(cluster, wanted))
    return {"changed": wanted != mon_map, "highest": wanted.highest}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "cluster": {"type": "dict", "required": True},
            "mons": {"type": "list", "elements": "str", "required": True},
        },
        supports_check_mode=True,
    )
    kubernetes_api.run_and_exit(module, _record_quorum)


if __name__ == "__main__":
    main()
