"""Annotates an OSD's Deployment with the stage of the OSD's replacement.

Depending on the stage, the Deployment is also scaled to 0 or back to 1.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_replacement
short_description: Mark the Deployments of OSDs that are replaced
version_added: 0.2.0
description:
  - Sets Rook's annotations C(osd.rook.io/replace-in-progress) and
    C(osd.rook.io/replace-ready-for-swap), and scales the Deployment of the old OSD to zero.
options:
  cluster:
    description: The CephCluster that the OSDs belong to.
    type: dict
    required: true
  osds:
    description: The OSDs. An OSD without a Deployment is skipped.
    type: list
    elements: dict
    required: true
    suboptions:
      id:
        description: The id of the OSD.
        type: str
        required: true
      stage:
        description: How far the replacement is. V(none) lets the OSD run as before.
        type: str
        required: true
        choices: [none, in-progress, stopped, ready-for-swap]
  wait:
    description: Seconds to wait until the pod of a stopped OSD has ended.
    type: float
    default: 60
attributes:
  check_mode:
    description: Shows which Deployments would change.
    support: full
  diff_mode:
    description: There is no diff.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Show that the disk of osd.3 can be pulled
  ceph_orchestrator.ceph.ceph_kubernetes_replacement:
    cluster: "{{ daemon_cluster }}"
    osds:
      - {id: "3", stage: ready-for-swap}
"""

RETURN = r"""
actions:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [change Deployment rook-ceph-osd-3]
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes import replacement as kubernetes_replacement

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..module_utils.shared.removal_arguments import ReplacedOsd


def _reconcile(parameters: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    api = kubernetes_api.Api(kubernetes_cluster.parse(parameters["cluster"]).namespace)
    actions, stopped_pod_selectors = [], []
    osds: list[ReplacedOsd] = parameters["osds"]
    for osd in osds:
        name = kubernetes_cluster.deployment_name("osd", osd["id"])
        deployment = api.get("Deployment", name)
        if deployment is None:
            continue
        wanted = kubernetes_replacement.deployment_for_stage(deployment, osd["stage"])
        if wanted != deployment:
            actions.append(f"change Deployment {name}")
            if not check:
                api.replace(wanted)
        if osd["stage"] == "stopped" and not check:
            stopped_pod_selectors.append(
                kubernetes_cluster.format_selector(deployment["spec"]["selector"]["matchLabels"])
            )
    kubernetes_api.wait_until(
        lambda: not any(api.list("Pod", selector) for selector in stopped_pod_selectors),
        parameters["wait"],
    )
    return {"changed": bool(actions), "actions": actions}


def main() -> None:
    osd = {
        "id": {"type": "str", "required": True},
        "stage": {"type": "str", "required": True, "choices": list(kubernetes_replacement.STAGES)},
    }
    module = AnsibleModule(
        argument_spec={
            "cluster": {"type": "dict", "required": True},
            "osds": {"type": "list", "elements": "dict", "required": True, "options": osd},
            "wait": {"type": "float", "default": 60.0},
        },
        supports_check_mode=True,
    )
    kubernetes_api.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
