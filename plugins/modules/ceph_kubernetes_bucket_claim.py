"""Writes the Kubernetes objects that tell an application how to reach the bucket of its claim."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_bucket_claim
short_description: Write the Secret, ConfigMap and ObjectBucket of ObjectBucketClaims
version_added: 0.2.0
description:
  - The Secret and the ConfigMap have the name and the namespace of their claim. An object of that
    name is never changed if the claim does not own it.
  - If one claim fails, the others are still processed. The module then fails and names that claim.
extends_documentation_fragment:
  - ceph_orchestrator.ceph.changing
  - ceph_orchestrator.ceph.served_claims
options:
  claims:
    description: The claims whose objects are written.
    type: list
    elements: dict
    default: []
    suboptions:
      claim:
        description: The claim, as C(NAMESPACE/NAME).
        type: str
        required: true
      uid:
        description: The claim's uid.
        type: str
        required: true
      label:
        description: The value of the label C(bucket-provisioner).
        type: str
        required: true
      outdated:
        description: The kinds of objects to write, out of C(Secret) and C(ConfigMap).
        type: list
        elements: str
        default: [Secret, ConfigMap]
      storage_class:
        description: The name of the claim's StorageClass.
        type: str
        required: true
      reclaim_policy:
        description: The reclaim policy of a new ObjectBucket.
        type: str
        choices: [Delete, Retain]
        default: Retain
      config:
        description: The C(additionalConfig) that is applied.
        type: dict
        default: {}
      additional_state:
        description: The C(additionalState) of a new ObjectBucket. It names the user and the store.
        type: dict
        required: true
  released:
    description: The claims whose ObjectBucket gets the phase Released, each as C(NAMESPACE/NAME).
    type: list
    elements: str
    default: []
attributes:
  diff_mode:
    description: It shows which objects change.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Note that a claim has lost its bucket
  ceph_orchestrator.ceph.ceph_kubernetes_bucket_claim:
    released: [shop/photos]
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: bucket claim shop/photos, code: Failed, message: Forbidden}]
commands:
  description: What was written. In check mode it names the claims that would be worked on.
  returned: always
  type: list
  elements: str
  sample: ["shop/photos: Secret"]
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import commands
from ..module_utils.common.failure import ANY_ERROR, Failure
from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes.clients import bucket_claims

if TYPE_CHECKING:
    from collections.abc import Mapping

_CLAIM: dict[str, dict[str, Any]] = {
    "claim": {"type": "str", "required": True},
    "uid": {"type": "str", "required": True},
    "label": {"type": "str", "required": True},
    "outdated": {"type": "list", "elements": "str", "default": ["Secret", "ConfigMap"]},
    "storage_class": {"type": "str", "required": True},
    "reclaim_policy": {"type": "str", "choices": ["Delete", "Retain"], "default": "Retain"},
    "config": {"type": "dict", "default": {}},
    "additional_state": {"type": "dict", "required": True},
}


def _write(
    api: kubernetes_api.Api, claim: str, entry: Mapping[str, Any] | None, params: Mapping[str, Any]
) -> list[str]:
    """Write the Kubernetes objects for one bucket claim.

    If `entry` is None, only set the phase of the claim's ObjectBucket to Released.
    """
    if entry is None:
        return ["phase of ObjectBucket"] if bucket_claims.release(api, claim) else []
    writer = bucket_claims.ClaimObjectsWriter(api, entry)
    writer.write(params["secrets"][claim], params["variables"][claim])
    return writer.written


def _reconcile(params: dict[str, Any], *, check: bool) -> dict[str, Any]:
    # A claim without variables is skipped, because its bucket could not be created. A released
    # claim has the entry None.
    entries_by_claim = {
        obc["claim"]: obc for obc in params["claims"] if obc["claim"] in params["variables"]
    }
    entries_by_claim.update(dict.fromkeys(params["released"]))
    if check or not entries_by_claim:
        return commands.result(list(entries_by_claim))
    api = kubernetes_api.Api(namespace="")
    done: list[str] = []
    failures: list[Failure] = []
    for claim, entry in entries_by_claim.items():
        try:
            done += [f"{claim}: {kind}" for kind in _write(api, claim, entry, params)]
        except ANY_ERROR as error:  # noqa: PERF203 - continue with the others
            failures.append(Failure(f"bucket claim {claim}", error))
    if failures:
        raise kubernetes_api.ObjectsError(failures)
    return commands.result(done)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "claims": {"type": "list", "elements": "dict", "default": [], "options": _CLAIM},
            "released": {"type": "list", "elements": "str", "default": []},
            "secrets": {"type": "dict", "default": {}, "no_log": True},
            "variables": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    kubernetes_api.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
