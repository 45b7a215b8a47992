"""Writes and removes the files that tell applications how to reach their S3 buckets.

There is one file for each ObjectBucketClaim (`claim`), with its keys (`secrets`) and its address
(`variables`). A claim without variables is skipped, because its bucket could not be created.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_bucket_file
short_description: Write the files from which applications read how to reach their buckets
version_added: 0.2.0
description:
  - The file of a claim is C(/etc/ceph/buckets/NAMESPACE/NAME.env). Only root can read it.
extends_documentation_fragment:
  - ceph_orchestrator.ceph.changing
  - ceph_orchestrator.ceph.served_claims
options:
  claims:
    description: The claims that have a file on this host, each as C(NAMESPACE/NAME).
    type: list
    elements: str
    default: []
  removed:
    description: The claims whose file is removed.
    type: list
    elements: str
    default: []
attributes:
  diff_mode:
    description: It shows the names of the files.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Write the file of a claim
  ceph_orchestrator.ceph.ceph_bucket_file:
    claims: [shop/photos]
    secrets: "{{ served.secrets }}"
    variables: "{{ served.variables }}"
  no_log: true
"""

RETURN = r"""
commands:
  description: What was done, or would be done in check mode.
  returned: success
  type: list
  elements: str
  sample: [write /etc/ceph/buckets/shop/photos.env]
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import commands
from ..module_utils.common import managed_file
from ..module_utils.common.failure import Failure, collect_failure
from ..module_utils.host import bucket_files

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping


def _write(claim: str, params: Mapping[str, Any], *, check: bool) -> Iterator[str]:
    text = bucket_files.content({**params["secrets"][claim], **params["variables"][claim]})
    wanted = managed_file.ManagedFile(str(bucket_files.path_of(claim)), text, bucket_files.MODE)
    for file in managed_file.outdated_files([wanted]):
        if not check:
            managed_file.write(file)
        yield f"write {file.path}"


def _remove(claim: str, *, check: bool) -> Iterator[str]:
    if (path := bucket_files.path_of(claim)).exists():
        if not check:
            path.unlink()
        yield f"remove {path}"


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params = module.params
    actions: list[str] = []
    failures: list[Failure] = []
    for claim in params["claims"]:
        if claim not in params["variables"]:
            continue
        with collect_failure(f"bucket claim {claim}", failures):
            actions += _write(claim, params, check=module.check_mode)
    for claim in params["removed"]:
        with collect_failure(f"bucket claim {claim}", failures):
            actions += _remove(claim, check=module.check_mode)
    return commands.result_or_fail(module, actions, failures)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "claims": {"type": "list", "elements": "str", "default": []},
            "removed": {"type": "list", "elements": "str", "default": []},
            "secrets": {"type": "dict", "default": {}, "no_log": True},
            "variables": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    module.exit_json(**_reconcile(module))


if __name__ == "__main__":
    main()
